// The time at which a run opens.

import { findFact } from '../../../findings/explanation/explanation.ts';
import type { Cause } from '../../../output/diagram/causes.ts';
import { isOut } from '../../../output/diagram/story.ts';
import { findFailures } from '../../../output/editor-api/call-counts.ts';
import type { BandView } from '../../../output/editor-api/view-model.ts';
import type { Film } from './film.ts';
import { findCountedTime, isCountedAt } from './members/sides.ts';
import { listCalls, listStale, listStrips } from './timeline/lanes.ts';

type Period = Pick<BandView, 'fromMs' | 'toMs'>;

/** The picture must open on the members that the words count, also if the harm lasts longer. */
export function findOpeningTime(film: Film): number {
  const timeMs = findTellingTime(film);
  if (film.pictures[0] !== 'Members' || film.run.breach || isCountedAt(film, timeMs)) return timeMs;
  const countedMs = findCountedTime(film);
  return countedMs === undefined ? timeMs : findMiddle(film, findSteadySpell(film, countedMs));
}

/** The violation, the harm that the words tell or told, the middle of a wave, or else a busy moment of a lesser harm or the fault. */
function findTellingTime(film: Film): number {
  const { wave, isWaveStuck, isOnlyLate, violationMs, playback, run } = film;
  if (run.breach?.error) return run.breach.timeMs;
  // What has stopped a wave may be gone by the deadline.
  if (wave && isWaveStuck) return wave.timesMs.at(-1) as number;
  if (violationMs !== null && !isOnlyLate) return violationMs;
  const lossMs = findLossTime(film);
  if (lossMs !== undefined) return lossMs;
  const worstMs = playback?.hasServices ? playback.findOpeningTime(run.durationMs) : null;
  const told = findToldHarm(film);
  if (told && !wave) return worstMs !== null && showsOnCards(film, told, worstMs) ? worstMs : findMiddle(film, told);
  const fixed = !wave && violationMs === null && findFixedHarm(film);
  if (fixed) return findMiddle(film, fixed);
  if (worstMs !== null) return worstMs;
  if (violationMs !== null) return violationMs;
  if (wave) return wave.timesMs[Math.floor(wave.timesMs.length * 0.55)] as number;
  return findBusyTime(film);
}

/** While the writes that will be lost are answered, but not before a rival leads; or else just after the fault. */
function findLossTime(film: Film): number | undefined {
  const { playback, run } = film;
  const { outcome, trigger } = film.account.explanation ?? {};
  const isTold = outcome?.kind === 'loses-writes';
  const lost = isTold && listCalls(film).find(({ lostSteps }) => lostSteps)?.lostSteps;
  const losing = lost && findWorstSpell(film, lost);
  const rivals = run.summary?.countsLostWrites && run.summary.result === 'breaks' ? playback?.findRivalLeaders() : undefined;
  const rivalMs = playback && rivals ? playback.toMs(rivals.time) + run.durationMs / 100 : undefined;
  // Writes that a crash loses come before it.
  if (losing && losing.toMs - losing.fromMs > run.durationMs / 20) return Math.max(findMiddle(film, losing), rivalMs ?? 0);
  if (rivalMs !== undefined) return rivalMs;
  const fault = isTold ? trigger?.faults.at(-1)?.at : undefined;
  return fault === undefined ? undefined : Math.min(run.durationMs, fault / 1e6 + run.durationMs / 100);
}

/** That of the previous run, if a fault still lasts then. */
function findFixedHarm({ previous, run }: Film): Period | null {
  const harm = previous && findToldHarm(previous);
  return harm && run.bands.some(({ fromMs, toMs }) => fromMs <= harm.fromMs && harm.toMs <= toMs) ? harm : null;
}

function findBusyTime(film: Film): number {
  const { flights, run } = film;
  const [stale] = listStale(film);
  const repair = stale && findWorstSpell(film, stale.counts);
  // By then, some arrows have moved on.
  if (repair) return repair.fromMs + 0.75 * (repair.toMs - repair.fromMs);
  const { bands, scene } = run;
  const { fromMs, toMs } = findOtherHarm(film) ?? bands[0] ?? { fromMs: 0, toMs: scene.knownMs };
  const early = fromMs + (toMs - fromMs) / (bands.length > 0 ? 20 : 3);
  return flights.findBusyTime(early, (fromMs + toMs) / 2) ?? (bands.length > 0 ? early : (flights.findBusyTime(-1, toMs) ?? 0));
}

function findToldHarm(film: Film): Period | null {
  const { explanation } = film.account;
  if (!explanation || film.run.summary?.seed !== undefined) return null;
  const facts = [...explanation.facts, ...(explanation.asides ?? [])];
  const outage = findFact(facts, 'outage-period');
  if (outage) return narrowToFault(film, outage.from / 1e6, outage.to / 1e6);
  const measuredAt = explanation.subject.kind === 'network' ? facts[0]?.at : undefined;
  if (measuredAt !== undefined) return findSteadySpell(film, measuredAt / 1e6);
  const calls = listCalls(film).find(({ name }) => name === explanation.subject.name);
  return calls?.failed.some(Boolean) ? findWorstSpell(film, calls.failed) : null;
}

/** Until the next fault begins or ends. */
function findSteadySpell({ run }: Film, fromMs: number): Period {
  const changes = run.bands.flatMap((band) => [band.fromMs, band.toMs]).filter((timeMs) => timeMs > fromMs);
  return { fromMs, toMs: changes.reduce((first, timeMs) => Math.min(first, timeMs), run.durationMs) };
}

/** The bins in a row with the largest sum. */
function findWorstSpell(film: Film, all: readonly number[]): Period {
  const binMs = film.run.durationMs / all.length;
  // Calls count at their start, which may be before the fault that fails them.
  const later = all.map((count, bin) => ((bin + 1) * binMs > (film.run.bands[0]?.fromMs ?? 0) ? count : 0));
  const counts = later.some(Boolean) ? later : all;
  let spell = { first: 0, end: 0, count: 0 };
  let worst = spell;
  for (const [bin, count] of counts.entries()) {
    spell = count > 0 ? { ...spell, end: bin + 1, count: spell.count + count } : { first: bin + 1, end: bin + 1, count };
    if (spell.count > worst.count) worst = spell;
  }
  return narrowToFault(film, worst.first * binMs, worst.end * binMs);
}

/** The longest wait of any calls, or else the time in which some fail. */
function findOtherHarm(film: Film): Period | null {
  const strips = listStrips(film);
  const waits = strips.flatMap(({ outages }) => outages).sort((a, b) => b.to - b.from - (a.to - a.from));
  const [harm] = [...waits, ...strips.flatMap((strip) => findFailures(strip, film.run.durationMs * 1e6) ?? [])];
  return harm ? narrowToFault(film, harm.from / 1e6, harm.to / 1e6) : null;
}

function narrowToFault({ run: { bands } }: Film, fromMs: number, toMs: number): Period {
  const during = bands.filter((each) => each.fromMs < toMs && each.toMs > fromMs);
  const band = during.findLast((each) => each.fromMs < (fromMs + toMs) / 2) ?? during[0];
  return { fromMs: Math.max(fromMs, band?.fromMs ?? 0), toMs: Math.min(toMs, band?.toMs ?? toMs) };
}

/** Whether cards come first, and at this time of the harm, the subject's is out, but none for a passing reason of its own. */
function showsOnCards({ pictures: [first], playback, account }: Film, { fromMs, toMs }: Period, timeMs: number): boolean {
  const box = playback?.diagram.boxes.find(({ name }) => name === account.explanation?.subject.name);
  if (!playback || !box || first !== 'Services') return false;
  const later = playback.situationAt((fromMs + toMs) / 2);
  const { statusOf, causes } = playback.situationAt(timeMs);
  const distracts = (cause: Cause): boolean =>
    cause.box !== box && !cause.victims.includes(box.id) && cause.status.tone === 'stops' && !isOut(later.statusOf(cause.box.id));
  return fromMs <= timeMs && timeMs < toMs && isOut(statusOf(box.id)) && !causes.some(distracts);
}

/** A round time, or one with messages if the picture has them. */
function findMiddle({ pictures, flights, run }: Film, { fromMs, toMs }: Period): number {
  const { knownMs } = run.scene;
  const lengthMs = (knownMs > fromMs ? Math.min(knownMs, toMs) : toMs) - fromMs;
  if (lengthMs <= 0) return fromMs;
  const unit = 10 ** Math.floor(Math.log10(lengthMs / 4));
  const middleMs = unit * Math.round((fromMs + lengthMs / 2) / unit);
  return (pictures[0] === 'Network' ? flights.findBusyTime(fromMs + lengthMs / 20, middleMs) : null) ?? middleMs;
}
