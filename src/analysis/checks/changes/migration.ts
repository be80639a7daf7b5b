import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Span } from '../../../base/source.ts';
import { listed } from '../../../base/units.ts';
import { headlineOf } from '../../../findings/words/findings.ts';
import { uncapitalised } from '../../../findings/words/grammar.ts';
import { countAmount } from '../../../language/model/amounts.ts';
import type { StepAttribute, StepKind } from '../../../language/model/builtins/steps.ts';
import type { Expression } from '../../../language/model/code.ts';
import { deploymentEnvironment, systemEnvironment } from '../../../language/model/environment.ts';
import { type Environment, EvaluationError, evaluate } from '../../../language/model/evaluate/evaluate.ts';
import type { JoinedDomain } from '../../../language/model/expand/change-domains.ts';
import { ChangeStates, type Configuration, coveringNewNodes } from '../../../language/model/expand/change-states.ts';
import { limitByStake } from '../../../language/model/stake.ts';
import type { Deployment, FaultModel, System } from '../../../language/model/system.ts';
import type { ChangeCode, SystemCode } from '../../../language/model/system-code.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { nodesOf } from '../../../language/model/value-operations.ts';
import type { ListValue, Value } from '../../../language/model/values.ts';
import { Stakes } from './stakes.ts';

/** Thrown if a change can't be carried out as it is written. The message is a sentence without a full stop. */
export class ImpossibleChange extends Error {
  constructor(
    message: string,
    readonly span: Span,
    readonly help?: string,
  ) {
    super(message);
  }
}

/** A product's `step` line with its values; see `stepAttributes`. */
export interface AllowedStep {
  readonly kind: StepKind;
  readonly run: readonly string[];
  readonly ifDown: readonly string[];
  readonly verify: string;
  readonly caughtUp: boolean;
  readonly limit: number;
  readonly needsAllUp: boolean;
  readonly settings: readonly string[];
  readonly keys: readonly string[];
  readonly restarts: boolean;
  readonly assumes: string;
  readonly calls: readonly string[];
  readonly initial: string;
  /** Not evaluated, because it depends on the members. */
  readonly voters: Expression | undefined;
}

/** Wherever stake counts, its owners can move it. A product's `step set_stake` comes first, and only has better instructions. */
const plainStakeStep: AllowedStep = {
  kind: 'set_stake',
  run: ['Change the stake of {node} to {stake}.'],
  ifDown: [],
  verify: '{node} votes with a stake of {stake}.',
  caughtUp: false,
  limit: Number.POSITIVE_INFINITY,
  needsAllUp: false,
  settings: [],
  keys: [],
  restarts: false,
  assumes: '',
  calls: [],
  initial: '',
  voters: undefined,
};

const maxJoining = 500;

/** A change with its nodes and fault models evaluated. The constructor throws `ImpossibleChange`. */
export class Migration {
  readonly states: ChangeStates;
  /** The system at the start, with the nodes that the change declares. */
  readonly system: System;
  readonly goal: readonly number[] | null;
  readonly down: readonly number[];
  /** The nodes that aren't members at the start, but that the change declares or names. */
  readonly joining: readonly number[];
  /** The fault models that the final state must survive, and those of them that apply to every step. */
  readonly allModels: readonly FaultModel[];
  readonly models: readonly FaultModel[];
  readonly stakes: Stakes;
  private readonly systems = new Map<string, System | string>();
  private readonly allowed = new Map<string, readonly AllowedStep[]>();

  constructor(
    readonly code: SystemCode,
    original: System,
    readonly change: ChangeCode,
  ) {
    this.states = new ChangeStates(code, original, change);
    this.system = this.expandStart();
    if (change.domains.length > 0) {
      this.states = new ChangeStates(code, original, change, this.evaluateDomains());
      this.system = this.expandStart();
    }
    const { system } = this;
    const { voters } = this.states.start;
    this.goal = change.goal && this.nodes(change.goal);
    this.down = change.down ? this.nodes(change.down) : [];
    const outsider = this.down.find((node) => !this.states.deployment.members.includes(node));
    if (change.down && outsider !== undefined) throw new ImpossibleChange(`${this.quote(outsider)} isn't a member`, change.down.span);
    const named = change.steps.flatMap(({ kind, nodes, value }) => {
      const joins = kind === 'move' ? value : kind === 'add' || kind === 'add_learner' ? nodes : null;
      return joins ? this.nodes(joins) : [];
    });
    const declared = system.nodes.slice(original.nodes.length).map(({ index }) => index);
    this.joining = [...new Set([...declared, ...named, ...(this.goal ?? [])])]
      .filter((node) => !voters.includes(node))
      .sort((a, b) => a - b);
    if (this.joining.length > maxJoining) throw new ImpossibleChange(`a change can bring at most ${maxJoining} new nodes`, change.nameSpan);
    const isPlaced = (node: number): boolean => system.nodes[node]?.zone !== -1;
    const homeless = voters.every(isPlaced) ? this.joining.find((node) => !isPlaced(node)) : undefined;
    if (homeless !== undefined) {
      const { nameSpan = change.nameSpan } = system.groups[system.nodes[homeless]?.group ?? -1] ?? {};
      throw new ImpossibleChange(`${this.quote(homeless)} is in no zone, so no outage could affect it`, nameSpan, 'Add `in` and its zone.');
    }
    this.allModels = system.faultModels.map((model) => coveringNewNodes(system, model, voters, this.joining));
    this.models = this.allModels.filter(({ name }) => name === (change.faults ?? name));
    this.stakes = new Stakes(system, this.states, this.joining);
  }

  private expandStart(): System {
    const system = this.states.systemAt(this.states.start);
    if ('severity' in system) throw new ImpossibleChange(system.message.replace(/\.$/, ''), system.span, system.help);
    return system;
  }

  /** A line may repeat the nodes that its domain has, but a member keeps its domains. */
  private evaluateDomains(): JoinedDomain[] {
    const { original, start } = this.states;
    return this.change.domains.map((line) => {
      const present = original.zones.find(({ name }) => name === line.name)?.nodes ?? [];
      const nodes = this.nodes(line.nodes).filter((node) => !present.includes(node));
      const member = nodes.find((node) => start.voters.includes(node));
      if (member === undefined) return { line, nodes };
      const help = `Declare \`node fresh\`, put that into \`${line.name}\`, and write \`move ${this.nameOf(member)} to fresh\`.`;
      throw new ImpossibleChange(`${this.quote(member)} is already a member, so it can't get another ${line.noun}`, line.span, help);
    });
  }

  /** The name of the deployment, in backticks. */
  get subject(): string {
    return `\`${this.states.deployment.called}\``;
  }

  quote(...nodes: readonly number[]): string {
    return listed(nodeNames(this.system, nodes));
  }

  nameOf(node: number): string {
    return this.system.nodes[node]?.name ?? '';
  }

  value(expression: Expression, environment: Environment = systemEnvironment(this.system)): Value {
    try {
      return evaluate(expression, environment);
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      const span = expression.span.uri === this.code.uri ? expression.span : this.change.nameSpan;
      throw new ImpossibleChange(`this value can't be computed: ${error.message}`, span);
    }
  }

  nodes(expression: Expression): readonly number[] {
    const nodes = nodesOf(this.value(expression)) ?? [];
    if (nodes.length === 0) throw new ImpossibleChange('this set has no nodes', expression.span);
    return nodes;
  }

  /** The system in a configuration, or the reason why there is none. */
  systemAt(configuration: Configuration): System | string {
    return getOrInsert(this.systems, JSON.stringify([configuration.voters, configuration.settings, configuration.stakes]), () => {
      const system = this.states.systemAt(configuration);
      return 'severity' in system ? uncapitalised(headlineOf(system)) : system;
    });
  }

  /** A fault model in one state. A budget for a share of some nodes doesn't count those that have left or are still to join. */
  modelIn({ deployments, nodes }: System, model: FaultModel): FaultModel {
    const { members } = deployments[this.change.run] as Deployment;
    const outside = new Set([...this.states.start.voters, ...this.joining].filter((node) => !members.includes(node)));
    const exists = (node: number): boolean =>
      !outside.has(node) || (node < this.states.original.nodes.length && this.joining.includes(node));
    const budgets = model.budgets.map((budget) => {
      if (!('side' in budget)) return budget;
      const { share, stake } = budget;
      if (stake) return { ...budget, ...limitByStake(nodes, stake.holders.filter(exists), stake.share) };
      return share === undefined ? budget : { ...budget, count: countAmount({ share }, budget.nodes.filter(exists).length) };
    });
    return budgets.every((budget, at) => budget === model.budgets[at]) ? model : { ...model, budgets };
  }

  /** The `step` lines that apply to the role with these settings. */
  allowedSteps(configuration: Configuration): readonly AllowedStep[] {
    return getOrInsert(this.allowed, JSON.stringify(configuration.settings), () => {
      const system = this.systemAt(configuration);
      if (typeof system === 'string') return [];
      const environment = deploymentEnvironment(system, system.deployments[this.change.run] as Deployment);
      const declared = (this.states.protocol.product?.allowedSteps ?? []).flatMap(({ kind, role, attributes }): AllowedStep | [] => {
        const read = (name: StepAttribute): Value | undefined => attributes[name] && this.value(attributes[name], environment);
        const list = (name: StepAttribute): string[] => ((read(name) as ListValue | undefined)?.items ?? []).map(String);
        if (role !== this.change.role || read('when') === false) return [];
        return {
          kind,
          run: list('run'),
          ifDown: list('if_down'),
          verify: String(read('verify')),
          caughtUp: read('caught_up') === true,
          limit: Number(read('limit') ?? Number.POSITIVE_INFINITY),
          needsAllUp: read('needs_all_up') === true,
          settings: list('settings'),
          keys: list('keys'),
          restarts: read('restarts') === true,
          assumes: String(read('assumes') ?? ''),
          calls: list('calls'),
          voters: attributes.voters,
          initial: String(read('initial') ?? ''),
        };
      });
      return declared.length > 0 && this.stakes.areCounted ? [...declared, plainStakeStep] : declared;
    });
  }
}
