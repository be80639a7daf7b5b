import type { Span } from '../../../base/source.ts';
import type { Expression } from '../../model/code.ts';
import { type ExplorationRules, type InFlightType, inFlightName, type StateCondition } from '../../model/exploration-rules.ts';
import { sentFieldName } from '../../model/lemmas.ts';
import type { ExpectationCode } from '../../model/system-code.ts';
import type { Constraint, Expect, ExplorationRule, Invariant, ScenarioMember, StepName, TimerBudget } from '../generated/ast.ts';
import { didYouMean, nearest } from '../suggestions.ts';
import { nameSpanOf, spanOf, textOf } from '../syntax.ts';
import { INT, listOf } from '../types/type.ts';
import { builtinDeclaration, type Declaration, withExample } from './context.ts';
import { elaborateExpression } from './expressions.ts';
import { elaborateCondition } from './fault-states.ts';
import { endpointFields, messageArgument } from './lemmas.ts';
import { isNamed, plainFields } from './members.ts';
import { expectationWord } from './metrics.ts';
import type { ElaboratedProtocol } from './protocol.ts';
import type { NamedSymbol, UseSite } from './scope.ts';
import { runMember, type SystemContext } from './system-context.ts';

export const inFlightDeclaration: Declaration = builtinDeclaration(
  'in_flight',
  'in_flight(Message): List<Message>',
  withExample(
    'The messages of this type that were sent and have neither arrived nor been lost, in no particular order. Each has `from`, `to`, and the fields of the message. Only the conditions of an exploration can read it.',
    'constraint Few { in_flight(Vote).size <= 3 }',
  ),
);
const unlimitedDeclaration = builtinDeclaration('unlimited', 'unlimited', 'The timer may fire any number of times in a run.');

export const ruleKeywords: Readonly<Record<ExplorationRule['$type'], string>> = {
  Constraint: 'constraint',
  Invariant: 'invariant',
  InstantMessages: 'instant',
  TimerBudgets: 'timeouts',
  FairnessChoice: 'fairness',
};

export const isRule = (member: ScenarioMember): member is ExplorationRule => member.$type in ruleKeywords;

type StepKind = 'messages' | 'timers';
const nouns: Readonly<Record<StepKind, string>> = { messages: 'message', timers: 'timer' };

/** Elaborates the lines that only an exploration can have. */
export class RulesElaborator {
  /** `in_flight`, for the scopes of this exploration's conditions. */
  readonly inFlight: NamedSymbol = {
    name: 'in_flight',
    declaration: inFlightDeclaration,
    callable: true,
    isBuiltin: true,
    use: (site) => this.messagesInFlight(site),
  };
  private readonly rules: { readonly [Key in keyof ExplorationRules]: ExplorationRules<Expression>[Key][number][] } = {
    constraints: [],
    invariants: [],
    instant: [],
    timeouts: [],
    fairness: [],
    inFlight: [],
  };
  private readonly conditions = new Map<string, Declaration>();
  /** The protocols that run, and those that they use. */
  private readonly protocols: ReadonlySet<ElaboratedProtocol>;

  constructor(private readonly system: SystemContext) {
    const protocols = new Set(system.deployments.map(({ protocol }) => protocol));
    for (const { environment } of protocols) for (const { protocol } of environment.uses.values()) if (protocol) protocols.add(protocol);
    this.protocols = protocols;
  }

  /** Undefined if the exploration has no rules. */
  get code(): ExplorationRules<Expression> | undefined {
    return Object.values(this.rules).some(({ length }) => length > 0) ? this.rules : undefined;
  }

  add(node: ExplorationRule): void {
    const { instant, timeouts, fairness } = this.rules;
    if (node.$type === 'Constraint' || node.$type === 'Invariant') this.addCondition(node);
    else if (node.$type === 'InstantMessages') {
      for (const each of node.names) if (this.resolve(each, ['messages'])) this.addOnce(instant, placeOf(each), 'is instant');
    } else if (node.$type === 'TimerBudgets') {
      for (const each of node.budgets.filter(({ timer, count }) => timer && count)) {
        const count = this.countOf(each);
        if (this.resolve(each.timer, ['timers'])) this.addOnce(timeouts, { ...placeOf(each.timer), count }, 'has a budget');
      }
    } else {
      const named = node.names.filter((each) => this.resolve(each, ['messages', 'timers'])).map(placeOf);
      for (const each of node.names.length > 0 ? named : [{ name: null, span: spanOf(node) }])
        this.addOnce(fairness, { ...each, level: node.level }, 'has a `fairness`');
    }
  }

  /** Elaborates `expect violated(Name)` if it names an invariant of this exploration. */
  violation(node: Expect): ExpectationCode | undefined {
    const { condition } = node;
    if (condition?.$type !== 'NameUse' || condition.name !== 'violated' || condition.arguments?.items.length !== 1) return undefined;
    const named = runMember(condition.arguments.items[0]?.value);
    const invariant = this.rules.invariants.find(({ name }) => name === named?.name);
    if (!named || named.of || !invariant) return undefined;
    this.system.context.use(nameSpanOf(condition), expectationWord('violated').declaration);
    this.system.context.use(named.span, this.conditions.get(named.name) as Declaration);
    const expect = { kind: 'violated', property: named.name, run: invariant.deployment } as const;
    return { text: textOf(condition), span: spanOf(node), expect };
  }

  private addCondition(node: Constraint | Invariant): void {
    const { system } = this;
    if (!isNamed(node) || !node.condition) return;
    const keyword = ruleKeywords[node.$type];
    const read = elaborateCondition(node.condition, system, this.inFlight);
    const taken = [...this.protocols].map(({ environment }) => environment.properties.get(node.name)).find(Boolean);
    if (taken) system.twice(node, 'property', taken);
    else if (system.declare('invariant', 'constraint or invariant', node, this.conditions, `${keyword} ${node.name}`) && read) {
      const { name } = node;
      const made: StateCondition = {
        name,
        span: spanOf(node),
        nameSpan: nameSpanOf(node),
        deployment: read.run,
        condition: read.condition,
      };
      (node.$type === 'Constraint' ? this.rules.constraints : this.rules.invariants).push(made);
    }
  }

  private countOf({ count }: TimerBudget): Expression | null {
    const { context, scope } = this.system;
    if (count.$type !== 'NameUse' || count.name !== 'unlimited' || count.arguments || scope.find(count.name))
      return elaborateExpression(count, INT, scope, context);
    context.use(nameSpanOf(count), unlimitedDeclaration);
    return null;
  }

  private addOnce<Entry extends { readonly name: string | null; readonly span: Span }>(entries: Entry[], entry: Entry, has: string): void {
    const earlier = entries.find(({ name }) => name === entry.name);
    if (!earlier) entries.push(entry);
    else {
      this.system.context.error('DS1210', entry.span, `${entry.name === null ? 'this exploration' : `\`${entry.name}\``} already ${has}`, {
        help: 'Remove one of them.',
        labels: [{ span: earlier.span, message: 'first declared here' }],
      });
    }
  }

  /** Whether some protocol has a message or timer with this name. Otherwise, it reports an error. */
  private resolve(node: StepName, kinds: readonly StepKind[]): boolean {
    const { context, incomplete } = this.system;
    if (!isNamed(node)) return false;
    const span = nameSpanOf(node);
    const tables = [...this.protocols].flatMap(({ environment }) => kinds.map((kind) => environment[kind]));
    const found = tables.map((table) => table.get(node.name)).find(Boolean);
    if (found) context.use(span, found.declaration);
    else if (!incomplete) {
      const what = kinds.map((kind) => nouns[kind]).join(' or ');
      const near = nearest(
        node.name,
        tables.flatMap((table) => [...table.keys()]),
      );
      const advice = didYouMean(near, span, `Name a ${what} that one of them declares.`);
      context.error('DS1090', span, `no protocol in this system has a ${what} \`${node.name}\``, advice);
    }
    return found !== undefined;
  }

  private messagesInFlight(site: UseSite): Expression {
    const { context, scope, span } = site;
    // A cached protocol's own `environment` is a copy, so only its scope identifies it.
    const { code, environment } = [...this.protocols].find((each) => each.scope.environment === scope.environment) as ElaboratedProtocol;
    const message = messageArgument(site, environment, 'DS1090');
    if ('kind' in message) return message;
    if (!code.handlers.some(({ trigger }) => trigger.kind === 'message' && trigger.message === message.name)) {
      return context.invalid('DS1090', span, `\`${message.name}\` is never in flight in an exploration, because it has no handler`, {
        help: `Add \`on m: ${message.name} { }\` to the protocol.`,
      });
    }
    const name = inFlightName(code.name, message.name);
    const fields = [...endpointFields, ...message.fields.map((each) => ({ ...each, name: sentFieldName(each.name) }))];
    const { declaration } = message;
    context.types.records.set(name, { name, fields, declaration });
    const record: InFlightType['record'] = { name, fields: plainFields(fields), span: declaration.span };
    if (!this.rules.inFlight.some((each) => each.record.name === name))
      this.rules.inFlight.push({ protocol: code.name, message: message.name, record });
    return { kind: 'local', name, type: listOf({ kind: 'Record', name }), span };
  }
}

function placeOf(node: StepName): { readonly name: string; readonly span: Span } {
  return { name: node.name, span: nameSpanOf(node) };
}
