import { numbered } from '../../base/numbered.ts';
import { Work } from '../../base/work.ts';
import type { Deployment, FaultModel, System } from '../../language/model/system.ts';
import { withDomains } from '../../theory/quorums/domain-faults.ts';
import { FaultFamily, type FaultSet, goneNodes, noFaults, unresponsive } from '../../theory/quorums/fault-sets.ts';
import { defaultLimit } from './facts.ts';
import { findLongestRow } from './failed-turns.ts';
import { NodeSubset } from './node-subset.ts';
import { type Interruption, longestPause, pauseSignatures } from './pause-times.ts';
import { type Pause, pauseLength, pausesOf, turnsInARow, withUsedDeployments } from './pauses.ts';
import { mostFailing } from './quorum-facts.ts';

export interface WorstPause extends Interruption {
  /** An allowed fault set that can cause it. */
  readonly faults: FaultSet;
}

/**
 * The longest pause (99th percentile) that the outages and node faults of a fault model can cause in any of these deployments.
 * Partitions and slow nodes are left out. Report `unknownPauses` with it. Throws OutOfWork.
 */
export function worstPause(
  system: System,
  deployments: readonly Deployment[],
  model: FaultModel | null,
  work = new Work(defaultLimit),
): WorstPause {
  let worst: WorstPause = { time: 0, parts: [], faults: noFaults };
  for (const deployment of deployments) {
    const pauses = withUsedDeployments(system, [deployment]).flatMap((each) => pausesOf(system, each).pauses);
    const ordered = pauses.filter(({ isInOrder }) => isInOrder);
    const rows = new Map(ordered.map((pause) => [pause, findLongestRow(system, model, pause.nodes, work)]));
    const consider = (faults: FaultSet): void => {
      const pause = longestPause(system, [deployment], faults, rows);
      if (pause.time > worst.time) worst = { ...pause, faults: withDomains(system, model, faults) };
    };
    // The rows come first, because other faults are only counted as if they were one.
    for (const { faults } of rows.values()) consider(faults);
    for (const faults of candidateFaults(system, deployment, model, work)) consider(faults);
  }
  return worst;
}

/** An upper bound on `worstPause` under any faults, which needs no search: all pauses at their longest, one after the other. */
export function pauseBound(system: System, deployment: Deployment): number {
  return withUsedDeployments(system, [deployment]).reduce((sum, each) => sum + ownPauseBound(system, each), 0);
}

/** The same without the deployments that it uses. */
function ownPauseBound(system: System, deployment: Deployment): number {
  const longest = (pause: Pause): number =>
    Math.max(pauseLength(pause, 'killed', Infinity).p99, pauseLength(pause, 'silent', Infinity).p99);
  return pausesOf(system, deployment).pauses.reduce((sum, pause) => sum + longest(pause), 0);
}

/** The longest pause that a single failed member causes, after that of each deployment that it uses. */
export function boundSingleFailover(system: System, deployment: Deployment): number {
  const listLengths = (each: Deployment): number[] => pausesOf(system, each).pauses.map((pause) => pauseLength(pause, 'silent', 1).p99);
  return withUsedDeployments(system, [deployment]).reduce((sum, each) => sum + Math.max(0, ...listLengths(each)), 0);
}

/** No protocol states how long it takes to elect its first leaders, so its longest failover stands in. Background pauses alone are none. */
export function boundElection(system: System, deployment: Deployment): number {
  const failsOver = pausesOf(system, deployment).pauses.some(({ isBackground }) => !isBackground);
  return failsOver ? ownPauseBound(system, deployment) : 0;
}

/** The part of a fault model that consists of crashes and zone outages. */
export function crashesOf(model: FaultModel): FaultModel {
  return { ...model, budgets: model.budgets.filter(({ kind }) => kind === 'crash' || kind === 'outage') };
}

/**
 * Each of the pauses that add up needs one failed node of the right class. The rest of the budgets goes to further nodes of those
 * classes first, because a pause may grow with their number.
 */
function* candidateFaults(system: System, deployment: Deployment, model: FaultModel | null, work: Work): Generator<FaultSet> {
  const signatures = pauseSignatures(system, [deployment]);
  if (signatures.size === 0) return;
  const heaviest = worstByWeight(system, deployment, model, work);
  if (heaviest !== null) return yield heaviest;
  const whole = new FaultFamily(system, model);
  if (whole.hasCases(unresponsive)) {
    for (const each of whole.cases(unresponsive, work)) yield* candidateFaults(system, deployment, each.model, work);
    return;
  }
  const subset = NodeSubset.of([...signatures.keys()].sort((a, b) => a - b));
  const local = new Map(Array.from(signatures, ([node, signature]) => [subset.localIndex(node) as number, signature]));
  const family = subset.family(system, model, unresponsive, system.network);
  const selection = family.newSelection(unresponsive);
  const numbers = new Map<string, number>();
  const classOf = new Int32Array(local.size);
  for (const [node, signature] of local) classOf[node] = numbered(numbers, `${signature}/${selection.type[node]}`);
  const isWeighed = withUsedDeployments(system, [deployment]).some((each) => pausesOf(system, each).pauses.some(({ shares }) => shares));
  const weightOf = (node: number): number => system.nodes[subset.nodes[node] as number]?.weight ?? 1;
  const heaviestFirst = (nodes: number[]): number[] => (isWeighed ? nodes.sort((a, b) => weightOf(b) - weightOf(a)) : nodes);
  const weighed = new Map<string, number>();
  const alike = isWeighed ? classOf.map((own, node) => numbered(weighed, `${own} ${weightOf(node)}`)) : classOf;
  for (const outages of family.outageChoices(unresponsive, alike, selection, work)) {
    const down = family.nodesOf(outages);
    const classes: number[][] = Array.from(numbers, () => []);
    for (const node of local.keys()) if (!down[node] && selection.type[node] !== 0) classes[classOf[node] as number]?.push(node);
    const fallible = classes.filter((nodes) => nodes.length > 0).map(heaviestFirst);
    for (const chosen of sequences(fallible, fallible.length === 0 ? 0 : mostParts(system, deployment))) {
      work.spend(200 + 10 * signatures.size + system.nodes.length);
      selection.clear();
      for (const node of [
        ...chosen.flatMap((nodes) => nodes.slice(0, 1)),
        ...(isWeighed ? [] : chosen.flat()),
        ...heaviestFirst(fallible.flat()),
      ])
        selection.add(node);
      yield subset.faultsToGlobal(family.faultSet(outages, selection));
    }
  }
}

/** The faults with the most weight, if a deployment's only pause follows the weight and no more numerous faults can prolong it. */
function worstByWeight(system: System, deployment: Deployment, model: FaultModel | null, work: Work): FaultSet | null {
  const { pauses, dependencies } = pausesOf(system, deployment);
  const [pause] = pauses;
  if (!pause?.shares || pauses.length + dependencies.length > 1 || pause.lengths.some(({ killed, silent }) => killed !== silent))
    return null;
  const subject = { system, model, members: NodeSubset.of(pause.nodes) };
  const { value, faults, atMost = value } = mostFailing(subject, unresponsive, true, work);
  const shares = goneNodes(system, faults).flatMap((node) => pause.shares?.get(node) ?? []);
  const failed = shares.reduce((sum, share) => sum + share, 0);
  const turns = turnsInARow(failed);
  if (atMost > value && turnsInARow((failed * atMost) / value) > turns) return null;
  return shares.length >= turns || shares.length >= mostFailing(subject, unresponsive, false, work).value ? faults : null;
}

/** The largest number of pauses that can add up to one interruption. */
function mostParts(system: System, deployment: Deployment): number {
  const { pauses, dependencies } = pausesOf(system, deployment);
  const background = pauses.some(({ isBackground }) => isBackground) ? 1 : 0;
  return 1 + background + Math.max(0, ...dependencies.map((used) => mostParts(system, used.deployment)));
}

function* sequences<T>(items: readonly T[], length: number): Generator<readonly T[]> {
  if (length === 0) yield [];
  else for (const rest of sequences(items, length - 1)) for (const item of items) yield [item, ...rest];
}
