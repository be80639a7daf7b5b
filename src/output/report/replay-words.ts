import { goalName, limitText, shareText } from '../../analysis/wording/load-words.ts';
import { hoursText } from '../../analysis/wording/recovery-words.ts';
import {
  type Attack,
  attackOf,
  type DurationMeasure,
  type LoadMeasure,
  type Measure,
  type NetworkMeasure,
  predictsHarm,
  type Replay,
} from '../../base/replay.ts';
import { formatRatio, listed } from '../../base/units.ts';
import type { Replayed } from '../../pipeline/replay/replays.ts';

/* The sentences about a replay, without their full stops. */

/** What the checks predict: "Checkout is down for 10 min, and its goal is 6 min". */
export function predictionText({ measure, isOpen, trial }: Replay): string {
  if (trial?.drill) return `\`${trial.deployment}\` violates \`${trial.drill.expectation ?? trial.drill.property}\``;
  if (measure.kind === 'none' && trial) return `\`${trial.deployment}\` breaks a guarantee`;
  if (measure.kind === 'none') return 'nothing that a run measures';
  const name = measure.subject.kind === 'service' ? measure.subject.name : `\`${measure.subject.name}\``;
  if (measure.kind === 'network') return networkText(name, measure, isOpen === true);
  if (!isOpen) return claimText(name, measure);
  if (measure.kind !== 'downtime' && measure.kind !== 'lost_data')
    return `nothing, because the checks leave open whether ${name} keeps its invariants`;
  if (measure.predicted !== null) return `${claimText(name, measure)}, but the checks don't rule out worse`;
  const ending = measure.goal === null ? '' : `; its goal is ${hoursText(measure.goal)}`;
  return `nothing, because the checks leave open whether ${name} ${measure.kind === 'downtime' ? 'stays up' : 'loses writes'}${ending}`;
}

function networkText(name: string, { expectations, isHarm }: NetworkMeasure, isOpen: boolean): string {
  if (isOpen) return `nothing, because the checks leave open whether ${name} meets ${listed(expectations)}`;
  return `${name} ${isHarm ? 'misses' : 'meets'} ${listed(expectations)}`;
}

function claimText(name: string, measure: Exclude<Measure, { readonly kind: 'none' | 'network' }>): string {
  const attack = attackOf(measure);
  if (attack && measure.kind !== 'downtime')
    return `${name} ${attack.property ? `violates \`${attack.property}\`` : 'loses'}${chanceText(attack, attack.property ? ' in ' : ' ')}`;
  if (measure.kind === 'load') return loadText(name, measure);
  if (measure.kind === 'backlog')
    return `${name} gets ${shareText(measure.utilization)} of the work that it can do, and calls go unanswered`;
  if (measure.kind === 'invariants' && !predictsHarm(measure)) return `${name} keeps its invariants`;
  if (measure.kind !== 'downtime' && measure.kind !== 'lost_data')
    return `${name} ${measure.kind === 'lost_writes' ? 'loses acknowledged writes' : 'violates an invariant'}`;
  const { kind, predicted, goal, isHarm } = measure;
  const ending = goal === null ? '' : `, and its goal is ${hoursText(goal)}`;
  if (typeof predicted === 'number' && kind === 'lost_data') return `${name} loses ${hoursText(predicted)} of writes${ending}`;
  const store = measure.store === undefined ? 'a store' : `\`${measure.store}\``;
  if (kind === 'lost_data') return `${name} loses ${predicted === null ? 'writes' : `all data of ${store}`}${ending}`;
  if (predicted === 0) return `${name} stays up${ending}`;
  if (typeof predicted === 'number') return `${name} is down for ${hoursText(predicted)}${describeRange(measure)}${ending}`;
  if (predicted === 'unbounded') return `${name} stays down${ending}`;
  return `${name} ${isHarm ? 'stops' : 'stays up, apart from pauses of unknown length'}${ending}`;
}

function describeRange({ range }: DurationMeasure): string {
  if (range === undefined) return '';
  return ` (with bad luck ${range.most === null ? 'for good' : hoursText(Number(range.most.toPrecision(3)))})`;
}

function chanceText({ chance }: Attack, prefix: string): string {
  return chance === null ? '' : `${prefix}${formatRatio(chance.value)} ${chance.unit}`;
}

function loadText(name: string, { metric, predicted, goal }: LoadMeasure): string {
  if (metric === 'downtime' || predicted === null) return `${name} stays down after the faults have ended`;
  if (metric === 'success') return `about ${shareText(predicted)} of the requests to ${name} succeed`;
  return `the ${goalName(metric)} of ${name} is about ${limitText(metric, predicted)}, and its goal is ${limitText(metric, goal ?? 0)}`;
}

const obstacles: Readonly<Record<NonNullable<Replayed['obstacle']>, string>> = {
  'no-faults': 'the fault model allows no fault that a run can inject',
  'no-invariant': 'the protocol has no invariant that could show it',
  'no-stores': 'no write can be followed, because the protocol has no `stores` line with plain values',
  'no-failing-server': 'no write can be followed, because the check names no failing member that takes writes',
  'brief-phase': 'the figure holds only during a part of the recovery, and a run measures it from its start',
  'uncounted-copies': "a run lets standbys, backups and rebuilds take over, and this finding doesn't count on them",
};

/** What the runs have measured, or why they couldn't. */
export function measurementText(measure: Measure, { verdict, outcome, obstacle }: Replayed): string {
  if (verdict === null) return obstacles[obstacle ?? 'no-invariant'];
  if (obstacle) return `${obstacles[obstacle]}: ${verdict.detail}`;
  if (verdict.kind === 'when') return `no fault had an effect; as for \`${verdict.text}\`, ${verdict.detail}`;
  const attack = verdict.kind === 'run' ? undefined : attackOf(measure);
  if (attack) return `${attack.property ? `${verdict.text} ` : ''}${verdict.detail}${chanceText(attack, '; predicted ')}`;
  if (outcome === 'not-checked' && verdict.notChecked) return `\`${verdict.text}\` is not checked: ${verdict.notChecked}`;
  if (verdict.property === undefined) return verdict.detail;
  return outcome === 'no-harm' && verdict.kind === 'invariant' ? `every invariant ${verdict.detail}` : `${verdict.text} ${verdict.detail}`;
}

/** What a scenario without workloads leaves out. */
export function describeOmission({ measure, trial }: Replay): string {
  if (measure.kind === 'downtime' && !trial) return 'the workloads, whose load can only make it worse';
  return measure.kind === 'lost_data' ? 'the workloads' : 'the workloads, so it counts only the calls of the scenario';
}

/** Why no scenario can show a harm. `error` is what the written one got wrong. */
export function obstacleText(measure: Measure | undefined, error: string | null): string {
  const attack = attackOf(measure);
  if (attack?.seeds === 'too-large') return 'one run of this attack would take minutes, so try the same shares with fewer nodes';
  if (attack?.seeds === 'too-rare') return `the risk is too rare to show in a quick replay of this system${chanceText(attack, ': ')}`;
  if (measure?.kind !== 'none') return `no scenario can measure this failure${error === null ? '' : `: ${error}`}`;
  if (measure.reason === 'yearly') return 'the figure is for a whole year, and a run shows one disaster';
  return 'it only shows in a history of calls, so write a scenario with a `specification` and a consistency criterion';
}
