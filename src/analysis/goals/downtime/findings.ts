import type { Finding } from '../../../base/finding.ts';
import { formatDuration, listed } from '../../../base/units.ts';
import type { Goal, Service } from '../../../language/model/service.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { type FaultSet, hasFaults } from '../../../theory/quorums/fault-sets.ts';
import { type Breach, breachOf, type Course, type Engine, type Overrun } from '../../engine/index.ts';
import { mentioned, withDependencies } from '../../facts/mentions.ts';
import { describeHarm } from '../../harms/harm-words.ts';
import { failuresIn } from '../../needs/what-if.ts';
import { replayNote } from '../../replay/replays.ts';
import { componentAt } from '../../services/graph.ts';
import { openEnded } from '../../services/timeline/incident.ts';
import { criticalPath, waitsToStart } from '../../services/timeline/steps.ts';
import { pathText, timeText } from '../../wording/recovery-words.ts';
import { nameOf } from '../../wording/service-words.ts';
import { faultPhrase, finiteOnes, joined } from '../../wording/words.ts';
import { breachPhrase, breachText, breachWitness, disruptionCause, modelLabels } from '../staying-up/findings.ts';
import { sequenceText, sequenceWitness } from '../staying-up/sequence-findings.ts';

/** The message continues "… misses its downtime goal of 5s". */
type Explanation = Pick<Finding, 'message' | 'why' | 'help' | 'notes' | 'witness' | 'sharedCause'>;

/** DS3904: one outage can last longer than the downtime goal. */
export function downtimeFinding(engine: Engine, service: Service, goal: Goal<number>, model: FaultModel | null, outage: Overrun): Finding {
  const explanation = explain(engine, service.index, goal.limit, model, outage);
  return {
    code: 'DS3904',
    severity: 'error',
    span: goal.span,
    service: service.name,
    ...(model && { faultModel: model.name }),
    labels: modelLabels(model),
    numbers: finiteOnes({ downtime: outage.length, goal: goal.limit }),
    ...explanation,
    message: `${service.name} misses its downtime goal of ${formatDuration(goal.limit)}${explanation.message}.`,
  };
}

/** Whether the last thing that the service waits for is a failover, a switch or a backlog, rather than the end of a fault. */
export function endsByFailover(course: Course): boolean {
  const kind = criticalPath(course).at(-1)?.kind;
  return course.time < openEnded && (kind === 'failover' || kind === 'switch' || kind === 'backlog');
}

function explain(engine: Engine, service: number, limit: number, model: FaultModel | null, { cause, length }: Overrun): Explanation {
  const { system } = engine;
  if (cause.kind === 'sequence') return waitWords(length, sequenceText(system, cause.sequence), sequenceWitness(system, cause.sequence));
  if (cause.kind !== 'timeline') return stopWords(engine, service, model, length, model && cause.kind === 'needs' ? cause.breach : null);
  const { course } = cause;
  if (endsByFailover(course)) return failoverWords(engine, limit, model, course);
  const breach = breachOf(course);
  const when = breachPhrase(system, breach, model);
  if (when === null) return stopWords(engine, service, model, length, null);
  const timeline = course.details?.().timeline;
  if (timeline && waitsToStart(timeline, service)) return waitWords(length, when, breachWitness(system, model, breach));
  const words = stopWords(engine, service, model, length, breach);
  const lacksNeeds = course.time < Infinity && !engine.outageOf(failuresIn(system, course.faults)).isUp(service);
  if (lacksNeeds || course.sides) return words;
  if (course.time < openEnded && criticalPath(course).at(-1)?.kind === 'reconnect') {
    const message = ` if ${pausePhrase(system, model, course)}: it waits ${timeText(length)} for the freeze to end, and longer if a failover starts`;
    return { message, help: 'Make that failover faster, or relax the goal.', witness: words.witness };
  }
  const { detail } = describeHarm(engine, service, model, { outcomes: ['stops'], origin: service, cause });
  return { ...words, message: `. It stops ${lengthText(length)} if ${when}: ${detail}` };
}

function failoverWords({ system, graph }: Engine, limit: number, model: FaultModel | null, course: Course): Explanation {
  const breach = breachOf(course);
  const when = ` if ${pausePhrase(system, model, course)}`;
  const witness = breachWitness(system, model, breach);
  const path = criticalPath(course);
  const last = path.at(-1);
  if (last?.kind !== 'failover' || path.some(({ kind }) => kind !== 'failover')) {
    const help = `Shorten that ${course.stops ? 'outage' : 'failover'}, or relax the goal.`;
    return { message: `${when}: it waits ${timeText(course.time)} until ${pathText(graph, course)}`, help, witness };
  }
  const name = nameOf(graph, last.component);
  return {
    message: `${when}: it waits up to ${timeText(course.time)} for ${name} to fail over`,
    why: 'A service is down while a deployment that it needs fails over. The figure is the 99th percentile.',
    help: `Make ${name} fail over faster, or relax the goal.${failoverSettings(system, componentAt(graph, last.component).index)}`,
    notes: [replayNote],
    witness,
    sharedCause: `${system.name} failover ${last.component} ${limit} ${JSON.stringify([course.faults, course.sides])}`,
  };
}

/** "`etcd[0]` freezes for 4s". A failover needs only one node to be cut off, so that node is named. */
function pausePhrase(system: System, model: FaultModel | null, course: Course): string {
  const { faults, sides = [] } = course;
  const unreachable = course.details?.().timeline.incident.unreachable;
  const lone = sides.find(({ length }) => length === 1);
  const [frozen = -1, ...others] = faults.omitting;
  const freeze = sides.length === 0 && others.length === 0 ? (unreachable?.get(frozen) ?? Infinity) : Infinity;
  const after = (rest: FaultSet, nodes: readonly number[], verb: string): string =>
    joined([...(hasFaults(rest) ? [faultPhrase(system, rest)] : []), `${listed(nodeNames(system, nodes))} ${verb}`]);
  if (lone && faults.omitting.length === 0) return after(faults, lone, 'is cut off');
  if (freeze < Infinity) return after({ ...faults, omitting: [] }, [frozen], `freezes for ${formatDuration(freeze)}`);
  return breachPhrase(system, breachOf(course), model) ?? 'nothing fails';
}

function waitWords(length: number, when: string, witness: Finding['witness']): Explanation {
  return {
    message: `. It stops ${lengthText(length)} if ${when}: the restart has to wait until a \`starts_after\` item is back`,
    why: 'A stopped component restarts only while its `starts_after` items are up, so the outage lasts until they have been repaired too.',
    help: 'Give the `starts_after` item an alternative that survives these faults, or raise the goal.',
    witness,
    notes: [replayNote],
  };
}

function stopWords(engine: Engine, service: number, model: FaultModel | null, length: number, breach: Breach | null): Explanation {
  const { system } = engine;
  return {
    message: `. It stops ${lengthText(length)}${breach === null ? '' : ` ${breachText(engine, service, breach, model)}`}`,
    why: 'An outage lasts until the first repair (`mttr`), or until the partition heals. Without an `mttr`, or with `recovers: false`, it can last for any time.',
    help: 'Make the service survive these faults, or raise the goal.',
    ...(breach && { witness: breachWitness(system, model, breach), sharedCause: disruptionCause(system, model, breach) }),
  };
}

function lengthText(length: number): string {
  return Number.isFinite(length) ? `for ${timeText(length)}` : 'with no time limit';
}

/** A sentence that names the settings from which a deployment's failover time is computed, if it has any. */
export function failoverSettings({ protocols, deployments }: System, deployment: number): string {
  const protocol = protocols[deployments[deployment]?.protocol ?? -1];
  if (!protocol?.pauses) return '';
  const read = mentioned(
    withDependencies(
      protocol,
      protocol.pauses.own.map(({ attributes }) => attributes),
    ),
    'parameter',
  );
  const names = protocol.parameters.flatMap(({ name, isDerived }) => (read.has(name) && !isDerived ? [name] : []));
  return names.length > 0 ? ` Its failover time depends on ${listed(names, 8)}.` : '';
}
