import type { Finding } from '../../../base/finding.ts';
import { formatDuration, formatRatio, listed } from '../../../base/units.ts';
import type { Goal, Service } from '../../../language/model/service.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { shareText } from '../../../theory/probability/downtime.ts';
import { yearNs } from '../../../theory/probability/durability.ts';
import { hasFaults } from '../../../theory/quorums/fault-sets.ts';
import type { Engine, LongOutage, LongPause } from '../../assess/index.ts';
import { mentioned, withDependencies } from '../../facts/mentions.ts';
import { componentAt } from '../../services/graph.ts';
import type { Interval } from '../../services/unavailability.ts';
import { pathText, timeText } from '../../wording/recovery-words.ts';
import { nameOf } from '../../wording/service-words.ts';
import { faultSetWitness } from '../../wording/witnesses.ts';
import { capitalised, faultPhrase, finiteOnes, joined } from '../../wording/words.ts';
import { breachOf } from '../course-words.ts';
import { replayNote, yearlyReplay } from '../replay/replays.ts';
import { sequenceText, sequenceWitness } from './sequence-findings.ts';
import { breachPhrase, breachText, breachWitness, disruptionCause, modelLabels } from './stop-findings.ts';
import type { YearlyCause } from './yearly-words.ts';

/** "down 53 min a year (99.99%)". Bounds that differ by more than 1% are shown as bounds. */
export function yearlyText({ low, high }: Interval, isComplete: boolean): string {
  const share = (down: number): string => shareText({ up: 1 - down, down });
  if (!isComplete) return `down at least ${timeText(low * yearNs)} a year (available at most ${share(low)})`;
  if (high > 0 && high * yearNs < 1e9) return `down less than 1 s a year (${high <= 1.01 * low ? '' : 'at least '}${share(high)})`;
  if (high <= 1.01 * low) return `down ${timeText(high * yearNs)} a year (${share(high)})`;
  if (high > 10 * low) return `down at most ${timeText(high * yearNs)} a year (at least ${share(high)})`;
  return `down between ${timeText(low * yearNs)} and ${timeText(high * yearNs)} a year (at least ${share(high)})`;
}

/** The same for a missed goal, for which the lower bound matters. */
export function missedText(down: Interval, isComplete: boolean): string {
  return yearlyText(down, isComplete && down.high <= 1.01 * down.low);
}

/** "99.99% allows 52 min 34 s" */
export function allowanceText(goal: number): string {
  return `${formatRatio(goal)} allows ${goal === 1 ? 'no downtime' : timeText((1 - goal) * yearNs)}`;
}

/** DS3903: the service is down for longer than its availability goal allows. */
export function availabilityFinding(
  { graph }: Engine,
  causes: readonly YearlyCause[],
  service: Service,
  { limit, span }: Goal<number>,
  down: Interval,
  isComplete: boolean,
): Finding {
  const allowed = (1 - limit) * yearNs;
  const [external] = causes.flatMap(({ failures: { components = [], nodes = [] }, time }) =>
    components.length === 1 && nodes.length === 0 && time > allowed ? components : [],
  );
  const [largest] = causes;
  const reason =
    external !== undefined
      ? `: it needs ${nameOf(graph, external)}, which is only ${formatRatio(componentAt(graph, external).chance?.up ?? 1)} available`
      : largest === undefined
        ? ''
        : `: ${largest.text} cause ${largest.time > 0.99 * down.high * yearNs ? `${causes.length === 1 ? '' : 'nearly '}all` : timeText(largest.time)} of it`;
  const help =
    limit === 1
      ? 'Lower the goal. Nothing that can fail is up all the time.'
      : external !== undefined
        ? `No change to your own nodes can meet this goal. Add an alternative to ${nameOf(graph, external)}, move it to \`prefers\`, or lower the goal.`
        : '`dsys analyze --verbose` ranks the causes and the fixes.';
  return {
    code: 'DS3903',
    severity: 'error',
    span,
    message: `${service.name} is ${missedText(down, isComplete)}, but ${allowanceText(limit)}${reason}.`,
    service: service.name,
    why: 'Yearly downtime is the time during which a need is down, plus the failovers. Nodes and zones are assumed to fail independently.',
    help,
    notes: causes.slice(1, 3).map(({ text, time }) => `${capitalised(text)} cause ${timeText(time)} a year.`),
    replay: yearlyReplay,
    numbers: { availability: 1 - down.low, goal: limit, downtime: down.low * yearNs },
  };
}

/** "`etcd[0]` freezes for 4s" */
function pausePhrase(system: System, { faults, silence }: LongPause): string {
  if (silence.kind === 'omission') return faultPhrase(system, faults);
  const others = { ...faults, omitting: [], domains: faults.domains?.filter(({ kind }) => kind !== 'omission') ?? [] };
  const [isCut, freezes] = faults.omitting.length === 1 ? ['is cut off', 'freezes'] : ['are cut off', 'freeze'];
  const verb = silence.kind === 'freeze' ? `${freezes} for ${formatDuration(silence.length)}` : isCut;
  return joined([...(hasFaults(others) ? [faultPhrase(system, others)] : []), `${listed(nodeNames(system, faults.omitting))} ${verb}`]);
}

function waitText({ length, silence }: LongPause, name: string): string {
  if (silence.kind !== 'freeze' || silence.failover <= length) return `up to ${timeText(length)} for ${name} to fail over`;
  return `${timeText(length)} for the freeze to end, and up to ${timeText(silence.failover)} if ${name} starts to fail over`;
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

/** DS3904: one outage can last longer than the downtime goal. */
export function downtimeFinding(
  engine: Engine,
  service: Service,
  { limit, span }: Goal<number>,
  model: FaultModel | null,
  verdict: LongOutage,
): Finding {
  const { system, graph } = engine;
  const { length } = verdict;
  const finding = {
    code: 'DS3904',
    severity: 'error',
    span,
    service: service.name,
    ...(model && { faultModel: model.name }),
    labels: modelLabels(model),
    numbers: finiteOnes({ downtime: length, goal: limit }),
  } as const;
  const missed = `${service.name} misses its downtime goal of ${formatDuration(limit)}`;
  if (verdict.kind === 'switch') {
    const { course } = verdict;
    return {
      ...finding,
      message: `${missed} if ${breachPhrase(system, breachOf(course), model)}: it waits ${timeText(length)} until ${pathText(graph, course)}.`,
      help: `Shorten that ${course.stops ? 'outage' : 'failover'}, or relax the goal.`,
      witness: breachWitness(system, model, breachOf(course)),
    };
  }
  if (verdict.kind === 'pause') {
    const name = nameOf(graph, verdict.deployment);
    return {
      ...finding,
      message: `${missed} if ${pausePhrase(system, verdict)}: it waits ${waitText(verdict, name)}.`,
      why: 'A service is down while a deployment that it needs fails over. The figure is the 99th percentile.',
      help: `Make ${name} fail over faster, or relax the goal.${failoverSettings(system, componentAt(graph, verdict.deployment).index)}`,
      notes: [replayNote],
      witness: breachWitness(system, model, { faults: verdict.faults, how: 'too-few', sides: [] }),
      sharedCause: `${system.name} ${model?.name} failover ${verdict.deployment} ${limit}`,
    };
  }
  const lasts = Number.isFinite(length) ? `for ${timeText(length)}` : 'with no time limit';
  if (verdict.kind === 'wait' || verdict.kind === 'sequence') {
    const when = verdict.kind === 'wait' ? faultPhrase(system, verdict.breach.faults) : sequenceText(system, verdict.sequence);
    return {
      ...finding,
      message: `${missed}. It stops ${lasts} if ${when}: the restart has to wait until a \`starts_after\` item is back.`,
      why: 'A stopped component restarts only while its `starts_after` items are up, so the outage lasts until they have been repaired too.',
      help: 'Give the `starts_after` item an alternative that survives these faults, or raise the goal.',
      witness: verdict.kind === 'wait' ? faultSetWitness(system, verdict.breach.faults) : sequenceWitness(system, verdict.sequence),
      notes: [replayNote],
    };
  }
  const { breach } = verdict;
  return {
    ...finding,
    message: `${missed}. It stops ${lasts}${breach === null ? '' : ` ${breachText(engine, service.index, breach, model)}`}.`,
    why: 'An outage lasts until the first repair (`mttr`), or until the partition heals. Without an `mttr`, or with `recovers: false`, it can last for any time.',
    help: 'Make the service survive these faults, or raise the goal.',
    ...(breach && { witness: breachWitness(system, model, breach), sharedCause: disruptionCause(system, model, breach) }),
  };
}
