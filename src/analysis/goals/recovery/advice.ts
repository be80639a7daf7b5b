import { durationLiteral, formatTime, listed } from '../../../base/units.ts';
import { phraseReasons } from '../../../findings/words/facts.ts';
import { uncapitalised } from '../../../findings/words/grammar.ts';
import { listRunning } from '../../../language/model/network-goal.ts';
import type { RecoveryGoal } from '../../../language/model/service.ts';
import type { Deployment } from '../../../language/model/system.ts';
import { type Course, type Engine, exceeds, type Harm, type LostData } from '../../engine/index.ts';
import { acceptHead } from '../../harms/accept-lines.ts';
import { findLastingCongestion } from '../../harms/congestion.ts';
import { findStandby } from '../../harms/copies.ts';
import { adviseOnSettings, dependsOnPlacement } from '../../harms/settings.ts';
import { adviseSharing } from '../../harms/shared-load.ts';
import { deploymentAt } from '../../needs/service-graph.ts';
import { explainChain } from '../../services/chain-facts.ts';
import { componentAt, type ServiceGraph, type Source } from '../../services/graph.ts';
import { copiesOf, primaryOf, standbysOf } from '../../services/stores.ts';
import { openEnded } from '../../services/timeline/incident.ts';
import { chainOf, criticalPath, findAwaitedStart, outageAtStart } from '../../services/timeline/steps.ts';
import type { Jam } from '../../services/traffic/queues.ts';
import type { Reason } from '../../services/what-if.ts';
import { stationText } from '../../wording/load-words.ts';
import { conditionText } from '../../wording/recovery-words.ts';
import { nameOf, nodesText } from '../../wording/service-words.ts';
import { failoverSettings } from '../downtime/findings.ts';
import { adviseOnCatchUp } from './catch-up-advice.ts';
import { adviseOnLastingOutage } from './lasting-advice.ts';

export type GoalHarm = Harm & { readonly cause: { readonly kind: 'rto' | 'rpo' } };

interface Trace {
  /** Undefined for a miss of the `rto`. */
  readonly loss: LostData | undefined;
  /** What is missing at the end of the chain of needs. */
  readonly root: Reason | undefined;
  /** The components on that chain, or the store that loses data. */
  readonly parts: readonly number[];
}

export function traceMiss(graph: ServiceGraph, service: number, { cause: { kind, goal, course } }: GoalHarm): Trace {
  const loss = kind === 'rpo' ? course.losses.find((each) => exceeds(each, goal)) : undefined;
  if (loss) return { loss, root: undefined, parts: [loss.store] };
  const chain = course.details ? chainOf(course.details().timeline, service, course.line) : [];
  const root = chain.at(-1)?.reason;
  const groups = root?.kind === 'nodes' ? root.nodes.map((node) => graph.nodes[node]?.component ?? -1) : [];
  return { loss, root, parts: [...chain.map(({ component }) => component), ...groups] };
}

export function adviseOnMiss(engine: Engine, service: number, harm: GoalHarm): string {
  const { graph } = engine;
  const { goal, course } = harm.cause;
  const { loss, root, parts } = traceMiss(graph, service, harm);
  const ofStandby = loss?.copies?.some((copy) => copy.kind === 'standby') ? null : standbyHelp(engine, course, parts);
  if (ofStandby !== null) return ofStandby;
  if (loss) return lossHelp(graph, loss, goal);
  const congestion =
    course.time === Infinity && !course.line && course.details && findLastingCongestion(course.details().timeline, service);
  const ofLoad = congestion && adviseOnCongestion(graph, congestion, root !== undefined);
  if (ofLoad) return ofLoad;
  if (root?.kind === 'nodes' && root.load && root.load.capacity > 0)
    return `${adviseSharing(graph, service, root.nodes) ?? `Add capacity to ${nodesText(graph, root.nodes)} in a place that survives this`}.`;
  const help =
    catchUpHelp(engine, course, goal, parts) ??
    adviseOnLastingOutage(engine, service, course) ??
    timeHelp(engine, course, goal, plainGroupOf(engine, root));
  const awaited = course.details && findAwaitedStart(course.details().timeline, service, course);
  if (!awaited) return help;
  return `Let ${nameOf(graph, awaited.user)} start without ${conditionText(graph, awaited.need)} (\`starts_after\`). Or ${uncapitalised(help)}`;
}

/** @param lacksNeed whether the chain of needs shows a cause, which then explains a plain overload too. */
function adviseOnCongestion(graph: ServiceGraph, found: Jam | Source, lacksNeed: boolean): string | null {
  if (!('station' in found)) return 'Raise the `timeout`, make fewer calls, or shorten their `cpu` or their links.';
  const nodes = stationText(graph, found.station);
  if (found.cause.kind === 'retries') return `Retry less often, or give ${nodes} the capacity for all attempts.`;
  return lacksNeed ? null : `Give ${nodes} the capacity for all calls.`;
}

/** A failover includes those of the deployments that it uses. Each part that is too long by itself is named, or else the longest. */
function failoverHelp({ system, graph }: Engine, course: Course, component: number, length: number, rto: number): string {
  const used = componentAt(graph, component).uses.flatMap((each) => {
    const pause = course.details?.().timeline.log.pauses.get(each);
    return pause ? { part: each, time: pause.end - pause.start } : [];
  });
  const own = { part: component, time: length - Math.max(0, ...used.map(({ time }) => time)) };
  const slow = [own, ...used].sort((a, b) => b.time - a.time).filter(({ time }, at) => at === 0 || (time > rto && time > length / 10));
  const waits = slow.flatMap(({ part, time }) =>
    part === component ? [] : `${nameOf(graph, component)} waits ${formatTime(time)} for ${nameOf(graph, part)}. `,
  );
  const deployments = slow.map(({ part }) => deploymentAt(system, part) as Deployment);
  const { index, assumed } = deployments[0] as Deployment;
  const settings = slow.length > 1 || assumed?.failover ? '' : failoverSettings(system, index);
  return `${waits.join('')}Make ${listed(deployments.map(({ called }) => called))} fail over faster, or raise the \`rto\`.${settings}`;
}

/** The node group that a chain ends in, if no deployment runs on it and it has no copy. */
function plainGroupOf({ system, graph }: Engine, root: Reason | undefined): string | undefined {
  const [first = -1] = root?.kind === 'nodes' ? root.nodes : [];
  const node = graph.nodes[first];
  if (node === undefined || copiesOf(graph, primaryOf(graph, node.component)).length > 0) return undefined;
  return listRunning(system).some(({ members }) => members.includes(first)) ? undefined : node.group;
}

/** Null unless the standbys of one of these stores, or of a restored one, fail together with it. Corruption always reaches them. */
function standbyHelp({ system, graph }: Engine, course: Course, stores: readonly number[]): string | null {
  const outage = course.details && outageAtStart(course.details().timeline);
  if (!outage || course.faults.outages.some((zone) => system.zones[zone]?.fault?.kind === 'corruption')) return null;
  const restored = criticalPath(course).flatMap((step) => (step.kind === 'copy' ? step.copy.original : []));
  const lost = [...stores, ...restored].filter((store) => ![store, ...standbysOf(graph, store)].some(outage.isUp));
  const [standby] = lost.flatMap((store) => standbysOf(graph, store));
  if (standby === undefined) return null;
  return `The standby ${nameOf(graph, standby)} can't take over: ${phraseReasons(explainChain(graph, outage.chainOf(standby)))}. Put it and its needs in a place that survives this.`;
}

/** Null unless the service waits for a standby that has to catch up, or that never does. */
function catchUpHelp({ system, graph }: Engine, course: Course, { rto }: RecoveryGoal, stores: readonly number[]): string | null {
  const awaited = criticalPath(course).flatMap((step) => (step.kind === 'copy' ? step.copy : []));
  const tooSlow = stores.flatMap((store) => copiesOf(graph, store)).filter(({ time }) => time > (rto ?? Infinity));
  const standbys = [...(rto === null ? [] : awaited), ...tooSlow].filter(({ kind }) => kind === 'standby');
  return standbys.flatMap(({ name }) => adviseOnCatchUp(name, findStandby(system, name)?.catchUp) ?? [])[0] ?? null;
}

/** @param stateless a node group that the service lacks, and that may hold no data. */
function timeHelp(engine: Engine, course: Course, { rto }: RecoveryGoal, stateless: string | undefined): string {
  const { system, graph } = engine;
  if (course.time === Infinity && stateless !== undefined)
    return `Give \`${stateless}\` an alternative elsewhere. If it holds no data, write \`rebuild ${stateless} (takes: …)\`.`;
  if (course.time === Infinity) return 'Add an alternative or a `standby` in a place that survives this.';
  if (course.time >= openEnded) return 'Add a `standby` in a place that survives this, or state the time of the repair with `mttr`.';
  if (rto === null)
    return `Without an \`rto\`, only automatic failovers count. If this is soon enough, add \`rto: ${durationLiteral(course.time)}\`.`;
  const [step] = criticalPath(course).sort((a, b) => b.end - b.start - (a.end - a.start));
  if (step?.kind === 'failover' && deploymentAt(system, step.component))
    return failoverHelp(engine, course, step.component, step.end - step.start, rto);
  if (step?.kind === 'switch') return 'Shorten the switch (`after`), or raise the `rto`.';
  if (step?.kind === 'reroute') return 'Lower `reroute` on these links, or raise the `rto`.';
  if (step?.kind === 'backlog') return 'Add capacity there, give the callers a `timeout`, or raise the `rto`.';
  if (step?.kind !== 'copy') return 'Add a `standby` in a place that survives this, or raise the `rto`.';
  if (step.copy.kind === 'rebuild')
    return `Keep nodes running in a place that survives this, rebuild \`${step.copy.name}\` faster, or raise the \`rto\`.`;
  if (step.copy.kind === 'standby')
    return `Let ${nameOf(graph, step.copy.original)} survive this by itself, promote \`${step.copy.name}\` ${course.time === step.end - step.start ? `within ${formatTime(rto, 6)}` : 'sooner'}, or raise the \`rto\`.`;
  const isCorrupt = course.faults.outages.some((zone) => system.zones[zone]?.fault?.kind === 'corruption');
  return `${isCorrupt ? 'Restore' : 'Add a `standby` in a place that survives this, restore'} faster, or raise the \`rto\`.`;
}

function adviseOnStore(name: string, { cause }: Harm): string {
  const setting = adviseOnSettings(cause);
  if (setting) return setting;
  return dependsOnPlacement(cause)
    ? `Spread the nodes of \`${name}\` over more zones`
    : `Replace \`${name}\` with a store that keeps its writes`;
}

function lossHelp(graph: ServiceGraph, { store, amount, copies = [], cutOff }: LostData, { rpo }: RecoveryGoal): string {
  const { name, kind } = componentAt(graph, store);
  const isAll = typeof amount === 'number' ? amount === Infinity : amount.outcomes.includes('data_loss');
  const accept = `\`${acceptHead(isAll ? 'data_loss' : 'lost_writes', name)} because "…"\``;
  if (typeof amount !== 'number') return `${adviseOnStore(name, amount)}, or write ${accept}.`;
  const apart = 'If these faults never come together, move the `partition` to a fault model of its own.';
  if (cutOff === Infinity) return `Say how long a partition lasts, as in \`partition with (for: 1min)\`. ${apart}`;
  if (cutOff && rpo !== null) return `End partitions sooner (\`for\`), or raise the \`rpo\` to ${durationLiteral(amount)}. ${apart}`;
  if (amount < Infinity) {
    const fetched = copies[0]?.kind === 'standby' ? ' If the standby fetches it from others, as in a chain, give it a `catch_up`.' : '';
    if (rpo === null)
      return `Without an \`rpo\`, no write may be lost. If this loss is acceptable, add \`rpo: ${durationLiteral(amount)}\`.${fetched}`;
    if (copies[0]?.kind !== 'backup') return `Lower the lag${copies.length > 1 ? '' : ` to ${formatTime(rpo, 6)}`}, or raise the \`rpo\`.`;
    if (copies.length > 1) return 'Back up more often, lower the lag, or raise the `rpo`.';
    const stateless =
      kind === 'group' && standbysOf(graph, store).length === 0
        ? ` If \`${name}\` holds no data, replace its backup with \`rebuild ${name} (takes: ${durationLiteral(copies[0].time)})\`.`
        : '';
    return `Back up more often, or raise the \`rpo\`.${stateless}`;
  }
  const own = copiesOf(graph, store);
  if (own.some((copy) => copy.kind === 'backup'))
    return 'Keep a backup, and everything that its restore needs, in a place that survives this.';
  return `Add \`backup NAME of ${name} in PLACE (every: …, restore: …)\`${kind === 'deployment' && own.length === 0 ? `, or write ${accept}` : ''}.`;
}
