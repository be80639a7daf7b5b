import { type CompletionItem, CompletionItemKind, InsertTextFormat } from 'vscode-languageserver';
import { contains } from '../../src/base/source.ts';
import type { Declaration } from '../../src/language/frontend/elaborate/context.ts';
import { type ExpectationWord, expectationWord, expectationWords } from '../../src/language/frontend/elaborate/metrics.ts';
import { isNetworkName } from '../../src/language/frontend/elaborate/network-goals.ts';
import { isCriterion } from '../../src/language/model/builtins/criteria.ts';
import { metricTable, statistics } from '../../src/language/model/builtins/metrics.ts';
import { declarationItem } from './arguments.ts';
import type { CompletionContext } from './context.ts';
import { beginnings, faultActions, type KeywordEntry } from './keywords.ts';
import type { NamesAt } from './names.ts';
import { fit } from './ranking.ts';
import { choiceOf, snippetOf, writeCall } from './snippets.ts';

/** Blocks in which clients call operations. */
const calling: ReadonlySet<CompletionContext['block']> = new Set(['scenario', 'exploration', 'workload']);

/** After these words, a time or condition is still incomplete. */
const unfinished = new Set(['at', 'when', 'after', 'and', 'or', 'not', 'implies', 'in', 'mod', 'then', 'else', 'if']);

/** What may follow the time of an `at` or the condition of a `when`; null elsewhere. */
export function afterTime({ block, statement, parentheses, previousWord }: CompletionContext): readonly KeywordEntry[] | null {
  if (block !== 'scenario' || parentheses || (statement !== 'at' && statement !== 'when') || unfinished.has(previousWord)) return null;
  const also = statement === 'at' ? ['when', 'call'] : [];
  return [...beginnings.scenario.filter(({ label }) => also.includes(label)), ...faultActions];
}

/** After `call`, the operations that can be called, each with its arguments, and in a workload the services. Null elsewhere. */
export function calledItems({ block, previousWord }: CompletionContext, names: NamesAt): CompletionItem[] | null {
  if (previousWord !== 'call' || !calling.has(block)) return null;
  const services = (block === 'workload' ? names.ownServices() : []).map((service) => ({
    ...declarationItem(service, CompletionItemKind.Interface),
    insertText: `${service.name} with (rate: \${1:100/s}, timeout: \${0:1s})`,
    insertTextFormat: InsertTextFormat.Snippet,
  }));
  return [...services, ...calls(names.ofProtocols('operation'), names)];
}

/** The members of the deployment before the dot that are valid here, or what the workload there calls. Null for other names. */
export function runMembers(text: string, context: CompletionContext, names: NamesAt): CompletionItem[] | null {
  const { block, statement, parentheses, dot } = context;
  const qualifier = /\w+$/.exec(text.slice(0, dot))?.[0] ?? '';
  const protocol = names.protocolCalled(qualifier);
  const takesWorkload = metricTable.get(parentheses?.callee ?? '')?.subjects?.includes('workload');
  if (!protocol && takesWorkload) return names.calledBy(qualifier).map((each) => declarationItem(each, CompletionItemKind.Reference));
  if (!protocol || !calling.has(block)) return null;
  if (statement === 'call') return calls(names.within(protocol, 'operation'), names);
  const word = expectationWords().find(({ declaration }) => declaration.name === parentheses?.callee);
  const offered = [...subjects(word?.of ?? null, names), ...listTurns(parentheses?.callee, names)];
  const inRun = offered.filter(({ uri, span }) => uri === protocol.uri && contains(protocol.span, span));
  return inRun.map((each) => declarationItem(each, CompletionItemKind.Reference));
}

function calls(operations: readonly Declaration[], names: NamesAt): CompletionItem[] {
  return operations.map((operation) => {
    return {
      ...declarationItem(operation, CompletionItemKind.Method),
      insertText: snippetOf(writeCall(operation.name, names.within(operation, 'field'))),
      insertTextFormat: InsertTextFormat.Snippet,
    };
  });
}

/** In the arguments of a call, the operation's remaining fields and the value generators. Null elsewhere. */
export function fieldItems({ block, statement, parentheses }: CompletionContext, names: NamesAt): CompletionItem[] | null {
  if (statement !== 'call' || !calling.has(block) || !parentheses?.isOutermost) return null;
  const operation = names.ofProtocols('operation').find(({ name }) => name === parentheses.callee);
  if (!operation || !parentheses.isEmpty) return null;
  const drawn = ['unique', 'zipf(${1:1000}, ${2:1.1})', 'uniform_key(${1:1000})', 'random(${1:1..100})', 'payload(${1:128KB})'].map(
    (snippet) => ({
      label: /^\w+/.exec(snippet)?.[0] ?? snippet,
      kind: CompletionItemKind.Function,
      detail: 'a new one for each call',
      insertText: snippet,
      insertTextFormat: InsertTextFormat.Snippet,
    }),
  );
  if (parentheses.argument !== null) return drawn;
  const fields = names.within(operation, 'field').filter(({ name }) => !parentheses.names.has(name));
  return [
    ...fields.map((field) => ({
      ...declarationItem(field, CompletionItemKind.Field),
      insertText: `${field.name}: $0`,
      insertTextFormat: InsertTextFormat.Snippet,
    })),
    ...drawn,
  ];
}

export interface Expected {
  readonly items: readonly CompletionItem[];
  /** Whether an expression, such as a constant, is also allowed. */
  readonly orExpression: boolean;
}

const asksForOneRun = (name: string): boolean => name === 'violated' || name === 'reachable';

/** Explorations have no metrics, and no run measures a year. */
const wordsIn: Partial<Record<CompletionContext['block'], (name: string) => boolean>> = {
  system: (name) => !asksForOneRun(name),
  service: (name) => !asksForOneRun(name),
  scenario: (name) => name !== 'availability',
  exploration: (name) => asksForOneRun(name) || isCriterion(name),
};

/** The completions inside an `expect` or `measure` line, or a `requires` line of a system or service. Null elsewhere. */
export function expectedItems(context: CompletionContext, names: NamesAt): Expected | null {
  const { block, statement, parentheses, previousWord } = context;
  const isGoal = block === 'system' || block === 'service';
  const isMeasure = statement === 'measure' && block === 'scenario';
  if ((statement !== (isGoal ? 'requires' : 'expect') && !isMeasure) || !wordsIn[block]) return null;
  if (previousWord === 'on' || previousWord === 'serves') return null;
  const isOffered = (name: string): boolean => wordsIn[block]!(name) && !(isMeasure && (asksForOneRun(name) || isCriterion(name)));
  const words = expectationWords().filter(({ declaration }) => isOffered(declaration.name));
  if (isGoal && !parentheses) return previousWord === 'requires' || previousWord === 'and' ? listGoalItems(words, context, names) : null;
  if (parentheses) {
    const word = words.find(({ declaration }) => declaration.name === parentheses.callee);
    // A condition is completed like any other expression.
    if (!word || word.of === 'Bool') return null;
    if (word.of !== 'Durations')
      return { items: subjectsOf(word, names).map((each) => declarationItem(each, CompletionItemKind.Reference)), orExpression: false };
    return { items: ofMany(words).map((each) => wordItem(each, names)), orExpression: false };
  }
  if (previousWord === 'not') {
    return {
      items: words.filter(({ declaration }) => isCriterion(declaration.name)).map((each) => wordItem(each, names)),
      orExpression: true,
    };
  }
  // A series of durations can only be compared through a statistic, so don't offer it directly.
  const many = new Set(ofMany(words));
  const items = words.filter((each) => !many.has(each)).map((each) => wordItem(each, names));
  // The few words of an exploration all fit, even before there is a specification.
  if (block === 'exploration') for (const item of items) item.sortText = fit.expected;
  if (previousWord === 'expect') items.push({ label: 'not', kind: CompletionItemKind.Keyword, detail: 'some run must fail the criterion' });
  return { items, orExpression: true };
}

/** The figures of the network come with the other names. In a service, its own metrics need no argument. */
function listGoalItems(words: readonly ExpectationWord[], { block }: CompletionContext, names: NamesAt): Expected {
  const offered = words.filter(({ isMany, declaration }) => !isMany && !isNetworkName(declaration.name));
  if (block === 'system') return { items: offered.map((each) => wordItem(each, names)), orExpression: true };
  const items = offered.flatMap(({ declaration }): CompletionItem | [] => {
    const isStatistic = Object.hasOwn(statistics, declaration.name);
    const entry = metricTable.get(isStatistic ? 'latency' : declaration.name);
    if (!entry?.subjects?.includes('service')) return [];
    const label = isStatistic ? `${declaration.name}(latency)` : declaration.name;
    const operator = entry.limit === 'lower' || entry.unit === 'rate' ? '>=' : '<=';
    const isUsual = isStatistic ? declaration.name === 'p99' : entry.limit !== undefined;
    const sortText = isUsual ? fit.expected : fit.suitable;
    return { ...declarationItem(declaration, CompletionItemKind.Property), label, insertText: `${label} ${operator} `, sortText };
  });
  return { items, orExpression: false };
}

/** The metrics that yield a series of values, which a statistic reduces to one number. */
function ofMany(words: readonly ExpectationWord[]): ExpectationWord[] {
  return words.filter(({ isMany }) => isMany);
}

function wordItem(word: ExpectationWord, names: NamesAt): CompletionItem {
  const { declaration, of, isOptional } = word;
  if (of === null || isOptional) return declarationItem(declaration, CompletionItemKind.Variable);
  const known = subjectsOf(of === 'Durations' ? expectationWord('latency') : word, names).map(({ name }) => name);
  const stop = of === 'Durations' ? `latency(${choiceOf(1, known, 'Operation')})` : choiceOf(1, known, of);
  const second: Record<string, string> = { time_to_reach: ', ${2:95%}', time_between: `, ${choiceOf(2, known, of)}` };
  return {
    ...declarationItem(declaration, CompletionItemKind.Function),
    sortText: known.length > 0 ? fit.expected : fit.suitable,
    insertText: `${declaration.name}(${stop}${second[declaration.name] ?? ''})`,
    insertTextFormat: InsertTextFormat.Snippet,
  };
}

function subjectsOf({ declaration, of }: ExpectationWord, names: NamesAt): Declaration[] {
  const kinds = metricTable.get(declaration.name)?.subjects;
  if (!kinds) return subjects(of, names);
  return [
    ...(kinds.includes('service') ? subjects('Service', names) : []),
    ...(kinds.includes('operation') ? subjects('Operation', names) : []),
    ...listTurns(declaration.name, names),
    ...(declaration.name === 'downtime' || declaration.name === 'lost_data' ? names.deployments() : []),
    ...(kinds.includes('workload') ? names.ofSystem('workload') : []),
  ];
}

/** The events that a metric takes besides calls. */
function listTurns(metric: string | null | undefined, names: NamesAt): Declaration[] {
  const hasTurns = (event: Declaration): boolean =>
    ['due', 'done'].every((wanted) => names.within(event, 'field').some(({ name }) => name === wanted));
  return metric === 'success' ? names.ofProtocols('event').filter(hasTurns) : [];
}

function subjects(of: ExpectationWord['of'], names: NamesAt): Declaration[] {
  switch (of) {
    case 'Property':
      return names.ofProtocols('invariant', 'eventuality', 'persistence');
    case 'Specification':
      return names.ofFile('specification');
    case 'Service':
      return names.ownServices();
    case 'Message':
      return names.ofProtocols('message');
    case 'Set':
      return names.ofSystem('group');
    case 'Event':
      return names.ofProtocols('event');
    case 'Operation':
      return names.ofProtocols('operation');
    default:
      return [];
  }
}
