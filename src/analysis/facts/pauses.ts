import { getOrInsert } from '../../base/get-or-insert.ts';
import { WeakMemo } from '../../base/memo.ts';
import { findReachable } from '../../base/reachable.ts';
import { contains, type Span } from '../../base/source.ts';
import { listed } from '../../base/units.ts';
import { OutOfWork, Work } from '../../base/work.ts';
import type { Expression, PauseCode, PausesCode } from '../../language/model/code.ts';
import { deploymentEnvironment } from '../../language/model/environment.ts';
import { type Environment, EvaluationError, evaluate } from '../../language/model/evaluate/evaluate.ts';
import { displayName } from '../../language/model/product.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import type { QuorumSystem, SetValue } from '../../language/model/values.ts';
import { originalOf } from './alike.ts';
import { electionTime } from './election-time.ts';
import { defaultLimit, Facts } from './facts.ts';
import { mentions } from './mentions.ts';
import { partitionOf } from './shards/partitions.ts';
import { pauseCauses } from './shards/pause-causes.ts';
import { type Journey, slowest, tailOf } from './slowest.ts';
import { boundTransfer } from './transfers.ts';

/* Evaluates a protocol's `pauses` lines for one deployment. `pause-times.ts` turns them into the downtime that failures cause. */

/** Times in nanoseconds, from a failure until new calls succeed again. */
export interface PauseLength {
  readonly mean: number;
  readonly p99: number;
}

/** `killed`: a process has died on a machine that still refuses connections. `silent`: any other failure. */
export type FailureKind = 'killed' | 'silent';

export interface Pause {
  readonly deployment: Deployment;
  /** A noun phrase without an article, such as "leader election". */
  readonly name: string;
  readonly scope: PauseCode['scope'];
  /** The nodes whose failure can cause it, ascending. */
  readonly nodes: readonly number[];
  /** The probability that the failure of one of these nodes causes it. Each is assumed equally likely to hold an office. */
  readonly chance: number;
  /** Its length by the number of `nodes` that fail at once, ascending. Read it with `pauseLength`. */
  readonly lengths: readonly ({ readonly crashed: number } & Readonly<Record<FailureKind, PauseLength>>)[];
  /** The period with which it recurs while the node is down, in nanoseconds. Null if it happens once. */
  readonly every: number | null;
  /** How much longer it can take if a partition makes the first attempt fail, in nanoseconds. */
  readonly retry?: number;
  /** Set if the nodes take turns in proportion to their weight: each node's share of the turns. */
  readonly shares?: ReadonlyMap<number, number>;
  /** Set if the nodes take turns in the order of `nodes`. */
  readonly isInOrder?: true;
  /** Whether calls continue meanwhile, so that it only prolongs other pauses. */
  readonly isBackground: boolean;
  /** How calls are still impaired after it, as a clause. */
  readonly afterwards?: string;
  readonly span: Span;
}

/** A deployment that another one uses. Its pauses stop the user too, if they exceed `tolerated` nanoseconds. */
export interface PauseDependency {
  readonly deployment: Deployment;
  readonly tolerated: number;
  /** The user keeps serving without it while this quorum is up, but can't start or fail over. Null if it stops. */
  readonly fallback: QuorumSystem | null;
}

export interface DeploymentPauses {
  readonly pauses: readonly Pause[];
  readonly dependencies: readonly PauseDependency[];
  /** Why its own pauses aren't known, as a clause. If this is null and `pauses` is empty, the deployment has none. */
  readonly unknown: string | null;
  /** Set if a pause says `known: false`, so that its length in a run proves nothing. */
  readonly hasPlaceholder?: true;
  /** The parameters without a value that would make them known. */
  readonly unset?: readonly string[];
}

const known = new WeakMemo<Deployment, DeploymentPauses & { readonly system: System }>();

export function pausesOf(system: System, deployment: Deployment): DeploymentPauses {
  return known.get(
    deployment,
    () => ({ system, ...withAssumedFailover(deployment, evaluatePauses(system, deployment)) }),
    (found) => found.system === system,
  );
}

/** The length of a pause if up to `crashed` of its nodes fail. Fewer failures can take longer, since a sole candidate has no rival. */
export function pauseLength({ lengths }: Pause, kind: FailureKind, crashed = 1): PauseLength {
  let mean = 0;
  let p99 = 0;
  for (const length of crashed > 0 ? lengths : []) {
    mean = Math.max(mean, length[kind].mean);
    p99 = Math.max(p99, length[kind].p99);
    if (length.crashed >= crashed) break;
  }
  return { mean, p99 };
}

/** These deployments and all that they use, directly or not, each once. */
export function withUsedDeployments(system: System, deployments: readonly Deployment[]): Deployment[] {
  return [...findReachable(deployments, (each) => pausesOf(system, each).dependencies.map(({ deployment }) => deployment))];
}

/**
 * How much a partition can add to the failovers of a deployment, in nanoseconds.
 * @param canFail whether one of these nodes can fail as well. A node that is only cut off is back when the partition heals.
 */
export function boundRetries(system: System, deployment: Deployment, canFail: (nodes: readonly number[]) => boolean): number {
  const pauses = withUsedDeployments(system, [deployment]).flatMap((each) => pausesOf(system, each).pauses);
  return pauses.reduce((sum, { retry, nodes }) => (retry && canFail(nodes) ? sum + retry : sum), 0);
}

/** The figure of an `assume` line takes the place of the protocol's own, and applies to the failure of any member. */
function withAssumedFailover(deployment: Deployment, stated: DeploymentPauses): DeploymentPauses {
  const { assumed, members: nodes } = deployment;
  if (assumed === undefined || assumed.failover === null) return stated;
  const length = { mean: assumed.failover, p99: assumed.failover };
  const lengths = [{ crashed: 1, killed: length, silent: length }];
  const pause: Pause = {
    deployment,
    name: 'failover',
    scope: 'any',
    nodes,
    chance: 1,
    lengths,
    every: null,
    isBackground: false,
    span: assumed.span,
  };
  return { ...stated, pauses: [pause], unknown: null };
}

function evaluatePauses(system: System, deployment: Deployment): DeploymentPauses {
  const original = originalOf(system, deployment);
  if (original !== null) {
    const { pauses, ...rest } = pausesOf(system, original.deployment);
    const moved = (pause: Pause): Pause => {
      const nodes = pause.nodes.map(original.nodeFor);
      return { ...pause, deployment, nodes, ...(pause.shares && { shares: sharesOf(system, nodes) }) };
    };
    return { ...rest, pauses: pauses.map(moved) };
  }
  const protocol = system.protocols[deployment.protocol];
  const unknown = (reason: string): DeploymentPauses => ({
    pauses: [],
    dependencies: dependenciesOf(system, deployment, () => ({ tolerated: 0, fallback: null })),
    unknown: reason,
  });
  if (!protocol?.pauses) return unknown(`\`${protocol?.name}\` doesn't state its pauses`);
  try {
    return evaluateCode(system, deployment, protocol.pauses);
  } catch (error) {
    if (!(error instanceof EvaluationError || error instanceof OutOfWork)) throw error;
    return unknown(
      `the pauses of \`${displayName(protocol)}\` can't be computed (${error instanceof OutOfWork ? error.reason : error.message})`,
    );
  }
}

function evaluateCode(system: System, deployment: Deployment, { own, tolerated, outages }: PausesCode): DeploymentPauses {
  let crashed = 1;
  const environment = pauseEnvironment(system, deployment, () => crashed);
  const duration = (expression: Expression): number => {
    const time = Number(evaluate(expression, environment));
    if (!(time >= 0 && time < Infinity)) throw new EvaluationError('a time is negative or infinite', expression.span);
    return time;
  };
  const holds = (condition?: Expression | null): boolean => !condition || evaluate(condition, environment) === true;
  const applying = own.filter(({ condition }) => holds(condition));
  const pauses = applying.flatMap((code): Pause[] => {
    const { name, scope, nodes: written, attributes, span } = code;
    const nodes = (evaluate(written, environment) as SetValue).items as readonly number[];
    if (nodes.length === 0) return [];
    const { mean, p99, silent_mean: silentMean, silent_p99: silentP99, every: period, background } = attributes;
    if (!mean || !p99) throw new EvaluationError('a time is missing', span);
    const lengths = (mentions(attributes, 'given', 'crashed') ? countsUpTo(nodes.length) : [1]).map((count) => {
      crashed = count;
      const killed = { mean: duration(mean), p99: duration(p99) };
      return { crashed, killed, silent: silentMean && silentP99 ? { mean: duration(silentMean), p99: duration(silentP99) } : killed };
    });
    const every = period ? duration(period) : null;
    if (every === 0) throw new EvaluationError('`every` is 0s', span);
    const isBackground = background !== undefined && evaluate(background, environment) === true;
    const afterwards = attributes.afterwards && String(evaluate(attributes.afterwards, environment));
    const causes = pauseCauses(system, deployment, code, nodes);
    const turns = attributes.by_weight && holds(attributes.by_weight) && { shares: sharesOf(system, causes.nodes) };
    // Each partition has an order of its own.
    const isInOrder = attributes.in_order && holds(attributes.in_order) && !turns && !deployment.sharding;
    const retry = attributes.retry && duration(attributes.retry);
    const optional = { ...turns, ...(retry && { retry }), ...(isInOrder && { isInOrder }), ...(afterwards && { afterwards }) };
    return [{ deployment, name, scope, ...causes, ...optional, lengths, every, isBackground, span }];
  });
  const toleranceOf = (use: string): Tolerance => {
    const line = tolerated.find((each) => each.use === use);
    const outage = outages.find((each) => each.use === use && holds(each.condition));
    return { tolerated: line ? duration(line.limit) : 0, fallback: outage ? (evaluate(outage.quorum, environment) as QuorumSystem) : null };
  };
  const dependencies = dependenciesOf(system, deployment, toleranceOf);
  const untimed = applying.filter(({ attributes }) => !holds(attributes.known));
  if (!untimed[0]) return { pauses, dependencies, unknown: null };
  // An unknown pause in the background only adds to the others, so they remain a lower bound.
  const onlyAdds = untimed.every(({ attributes }) => attributes.background !== undefined && holds(attributes.background));
  const known = onlyAdds ? pauses.filter((pause) => !untimed.some(({ span }) => span === pause.span)) : [];
  return { pauses: known, dependencies, ...whyUntimed(system, deployment, untimed[0]), hasPlaceholder: true };
}

function sharesOf(system: System, nodes: readonly number[]): Map<number, number> {
  const weightOf = (node: number): number => system.nodes[node]?.weight ?? 1;
  const total = nodes.reduce((sum, node) => sum + weightOf(node), 0);
  return new Map(nodes.map((node) => [node, total > 0 ? weightOf(node) / total : 1 / nodes.length]));
}

/** The 99th percentile of the number of failed turns in a row, if each turn after the first fails with this probability. */
export function turnsInARow(share: number): number {
  return share >= 1 ? Infinity : Math.max(1, Math.ceil(Math.log(0.01) / Math.log(share)));
}

function whyUntimed({ protocols }: System, deployment: Deployment, pause: PauseCode): Pick<DeploymentPauses, 'unknown' | 'unset'> {
  const protocol = protocols[deployment.protocol];
  const isUnset = (name: string): boolean => deployment.arguments.some((each) => each.name === name && each.value === null);
  const unset = (protocol?.parameters ?? []).filter(({ name, isDerived }) => !isDerived && isUnset(name)).map(({ name }) => name);
  const until = unset.length > 0 ? ` until you set ${listed(unset)}` : '';
  return { unknown: `the ${pause.name} time of \`${displayName(protocol)}\` is unknown${until}`, unset };
}

/** Every small count, and ever larger steps beyond them, so that large deployments stay cheap. */
function countsUpTo(most: number): number[] {
  const counts: number[] = [];
  for (let count = 1; count < most; count += Math.ceil(count / 16)) counts.push(count);
  return [...counts, most];
}

type Tolerance = Omit<PauseDependency, 'deployment'>;

function dependenciesOf(system: System, { uses }: Deployment, toleranceOf: (use: string) => Tolerance): PauseDependency[] {
  return uses.flatMap(({ name, bound }) =>
    [...new Set(bound)].flatMap((index) => {
      const deployment = system.deployments[index];
      return deployment ? [{ deployment, ...toleranceOf(name) }] : [];
    }),
  );
}

/** Answers the questions that the type checker allows in a pause. */
function pauseEnvironment(system: System, deployment: Deployment, crashed: () => number): Environment {
  const times = new Map<string, number>();
  return deploymentEnvironment(system, deployment.sharding ? partitionOf(system, deployment, deployment.sharding.replicas) : deployment, {
    given: (name) => (name === 'crashed' ? crashed() : undefined),
    ask: ({ name, arguments: values, expression }) => {
      if (name === 'transfer_time') return boundTransfer(new Facts(system, deployment, null), Number(values[0]));
      const timeOf = (journey: Journey, quantile: number): number => {
        const compute = (): number => slowest(system, deployment, journey, tailOf(quantile), new Work(defaultLimit))?.time ?? 0;
        const time = getOrInsert(times, `${journey} ${quantile}`, compute);
        if (time === Infinity) throw new EvaluationError("some members can't reach each other", expression.span);
        return time;
      };
      const quantile = values[name === 'election_time' ? 3 : 0];
      if (typeof quantile === 'number' && !(quantile > 0 && quantile < 1)) {
        throw new EvaluationError('a quantile must be between 0% and 100%', expression.span);
      }
      if (name === 'election_time') return electionTime(values, (of) => timeOf('message', of));
      return timeOf(name === 'round_trip' ? 'round trip' : 'message', Number(quantile));
    },
  });
}

/** The pauses that a product adds to its protocol. The protocol's handlers don't cause them, so no run shows them. */
export function unsimulatedPauses(system: System, deployment: Deployment): Pause[] {
  const product = system.protocols[deployment.protocol]?.product;
  return product ? pausesOf(system, deployment).pauses.filter(({ span }) => contains(product.span, span)) : [];
}
