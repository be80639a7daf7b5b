import { counted, enumerated, formatQuantity, formatRatio, formatShare, formatTime, listed, type Unit } from '../../base/units.ts';
import type { Explanation, Fact } from '../explanation/explanation.ts';
import type { MeasuredOutage } from '../explanation/measured-outage.ts';
import {
  type Attack,
  attackOf,
  type DurationMeasure,
  type LoadMeasure,
  type Measure,
  type NetworkMeasure,
  predictsHarm,
  type Replay,
} from '../replay.ts';
import type { Judged, Replayed } from '../replayed.ts';
import { phraseReasons } from './facts.ts';
import { quote } from './grammar.ts';

/* The sentences about a replay, without their full stops. */

/** What the checks predict: "`Checkout` is down for 10min, and its goal is 6min". */
export function predictionText({ measure, isOpen, trial }: Replay): string {
  if (trial?.drill) return `\`${trial.deployment}\` violates \`${trial.drill.expectation ?? trial.drill.property}\``;
  if (measure.kind === 'none' && trial) return `\`${trial.deployment}\` breaks a guarantee`;
  if (measure.kind === 'none') return 'nothing that a run measures';
  const name = quote(measure.subject.name);
  if (measure.kind === 'spread')
    return enumerated(measure.estimates.map(({ text, value, unit }) => `${quote(text)} is about ${formatFigure(value, unit, 2)}`));
  if (measure.kind === 'network') return networkText(name, measure, isOpen === true);
  if (!isOpen) return claimText(name, measure);
  if (measure.kind !== 'downtime' && measure.kind !== 'lost_data')
    return `nothing, because the checks leave open whether ${name} keeps its invariants`;
  if (measure.predicted !== null) return `${claimText(name, measure)}, but the checks don't rule out worse`;
  const ending = measure.goal === null ? '' : `; its goal is ${formatTime(measure.goal)}`;
  return `nothing, because the checks leave open whether ${name} ${measure.kind === 'downtime' ? 'stays up' : 'loses writes'}${ending}`;
}

function networkText(name: string, { expectations, isHarm }: NetworkMeasure, isOpen: boolean): string {
  if (isOpen) return `nothing, because the checks leave open whether ${name} meets ${listed(expectations)}`;
  return `${name} ${isHarm ? 'misses' : 'meets'} ${listed(expectations)}`;
}

function claimText(name: string, measure: Exclude<Measure, { readonly kind: 'none' | 'network' | 'spread' }>): string {
  const attack = attackOf(measure);
  if (attack && measure.kind !== 'downtime')
    return `${name} ${attack.property ? `violates \`${attack.property}\`` : 'loses'}${chanceText(attack, attack.property ? ' in ' : ' ')}`;
  if (measure.kind === 'load') return loadText(name, measure);
  if (measure.kind === 'backlog')
    return `${name} gets ${formatShare(measure.utilization)} of the work that it can do, and calls go unanswered`;
  if (measure.kind === 'invariants' && !predictsHarm(measure)) return `${name} keeps its invariants`;
  if (measure.kind !== 'downtime' && measure.kind !== 'lost_data')
    return `${name} ${measure.kind === 'lost_writes' ? 'loses acknowledged writes' : 'violates an invariant'}`;
  return durationText(name, measure);
}

function durationText(name: string, measure: DurationMeasure): string {
  const { kind, predicted, goal, isHarm } = measure;
  const ending = goal === null ? '' : `, and its goal is ${formatTime(goal)}`;
  if (typeof predicted === 'number' && kind === 'lost_data') return `${name} loses ${formatTime(predicted)} of writes${ending}`;
  const store = measure.store === undefined ? 'a store' : `\`${measure.store}\``;
  if (kind === 'lost_data') return `${name} loses ${predicted === null ? 'writes' : `all data of ${store}`}${ending}`;
  if (predicted === 0) return `${name} stays up${ending}`;
  if (typeof predicted === 'number')
    return `${name} is down for ${isHarm || measure.range ? '' : 'up to '}${formatTime(predicted)}${describeRange(measure)}${ending}`;
  if (predicted === 'unbounded') return `${name} stays down${ending}`;
  return `${name} ${isHarm ? 'stops' : 'stays up, apart from pauses of unknown length'}${ending}`;
}

function describeRange({ range }: DurationMeasure): string {
  if (range === undefined) return '';
  return ` (with bad luck ${range.most === null ? 'for good' : formatTime(range.most)})`;
}

function chanceText({ chance }: Attack, prefix: string): string {
  return chance === null ? '' : `${prefix}${formatRatio(chance.value)} ${chance.unit}`;
}

function loadText(name: string, { metric, predicted, goal }: LoadMeasure): string {
  if (metric === 'downtime' || predicted === null) return `${name} stays down after the faults have ended`;
  if (metric === 'success') return `about ${formatShare(predicted)} of the requests to ${name} succeed`;
  const unit = metric === 'utilization' ? 'ratio' : 'duration';
  const figure = Number.isFinite(predicted) ? `about ${formatFigure(predicted, unit)}` : 'unbounded';
  return `the ${nameMetric(metric)} of ${name} is ${figure}, and its goal is ${formatFigure(goal ?? 0, unit)}`;
}

function nameMetric(metric: LoadMeasure['metric']): string {
  return metric === 'utilization' ? metric : `${metric} latency`;
}

function formatFigure(value: number, unit: Unit, digits?: number): string {
  if (unit === 'duration') return formatTime(value, digits);
  return unit === 'ratio' ? formatShare(value, digits) : formatQuantity(value, unit);
}

const obstacles: Readonly<Record<NonNullable<Replayed['obstacle']>, string>> = {
  'no-faults': 'the fault model allows no fault that a run can inject',
  'no-invariant': 'the protocol has no invariant that could show it',
  'few-correct-members': 'runs only compare correct members, and the Byzantine ones have fewer than two such peers',
  'no-stores': "runs can't tell which writes this protocol has kept",
  'no-failing-server': 'no write can be followed, because the check names no failing member that takes writes',
  'brief-phase': 'the figure holds only during a part of the recovery, and a run measures it from its start',
  'uncounted-copies': "a run lets standbys, backups and rebuilds take over, and this finding doesn't count on them",
};

/** What the runs have measured, or why they couldn't. */
export function measurementText(replay: Replay, { verdict, outcome, obstacle }: Replayed): string {
  if (verdict === null) return obstacles[obstacle ?? 'no-invariant'];
  if (obstacle) return `${obstacles[obstacle]}: ${verdict.detail}`;
  if (verdict.kind === 'when') return `no fault had an effect; as for \`${verdict.text}\`, ${verdict.detail}`;
  const attack = verdict.kind === 'run' ? undefined : attackOf(replay.measure);
  if (verdict.explanation?.facts.some(comparesNodes)) return phraseViolation(verdict, verdict.explanation, attack);
  if (attack) return `${attack.property ? `${verdict.text} ` : ''}${verdict.detail}${chanceText(attack, '; predicted ')}`;
  if (outcome === 'not-checked' && verdict.notChecked)
    return verdict.kind === 'expectation' ? verdict.notChecked : `${quote(verdict.text)} is not checked: ${verdict.notChecked}`;
  const figure = outcome === 'not-checked' ? null : phraseFigure(replay, verdict);
  if (figure !== null) return `${figure}${phraseSeeds(verdict)}`;
  if (verdict.property === undefined) return verdict.detail;
  return outcome === 'no-harm' && verdict.kind === 'invariant' ? `every invariant ${verdict.detail}` : `${verdict.text} ${verdict.detail}`;
}

/** The counterexample of such a property has only the names of the nodes. */
function comparesNodes(fact: Fact): boolean {
  return fact.kind === 'difference' || fact.kind === 'equivocation' || (fact.kind === 'state' && fact.names.length === 2);
}

function phraseViolation({ property = '', seed, rate }: Judged, { facts }: Explanation, attack: Attack | undefined): string {
  const seeds = rate ? ` in ${rate.seen} of ${counted(rate.runs, 'seed')}` : '';
  return `${quote(property)} breaks${seeds}${attack ? chanceText(attack, '; predicted ') : ''}. In seed ${seed}, ${phraseReasons(facts)}`;
}

/** Null if the verdict has no figure, or says more than its figure. */
function phraseFigure({ measure, trial }: Replay, { measured = [], outage }: Judged): string | null {
  const [only, other] = measured;
  if (!only || other || !measure.subject || measure.kind === 'network') return null;
  const name = quote(measure.subject.name);
  const { text, value, unit } = only;
  if (outage) return phraseDowntime(name, outage);
  if (measure.kind === 'lost_data' && value === null)
    return `${name} loses all data of ${measure.store ? quote(measure.store) : 'a store'}`;
  if (value === null) return null;
  if (measure.kind === 'lost_data')
    return value === 0 ? `${name} loses no writes` : `${name} loses ${formatTime(value)} of writes, by the declared times`;
  if (trial) return `${quote(text)} is ${formatFigure(value, unit)}`;
  if (measure.kind === 'lost_writes') return `${name} loses ${counted(value, 'acknowledged write')}`;
  const metric = measure.kind === 'load' ? measure.metric : measure.kind;
  if (metric === 'downtime') return value === 0 ? `${name} stays up` : `${name} is down for ${formatTime(value)}`;
  if (metric === 'success') return `${formatShare(value)} of the requests to ${name} succeed`;
  return `${measure.kind === 'load' ? `the ${nameMetric(measure.metric)} of ${name}` : quote(text)} is ${formatFigure(value, unit)}`;
}

function phraseDowntime(name: string, { from, to, isUnfinished, declared }: MeasuredOutage): string {
  if (isUnfinished) return `${name} is still down after ${formatTime(to - from)}`;
  const down = `${name} is down for ${formatTime(to - from)}`;
  if (declared === undefined) return down;
  return declared >= to - from ? `${down}, by the declared times` : `${down}, of which ${formatTime(declared)} are declared times`;
}

function phraseSeeds({ seed, rate }: Judged): string {
  if (seed === null) return '';
  return rate && rate.runs > 1 ? ` (seed ${seed}, the worst of ${rate.runs})` : ` (seed ${seed})`;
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
