// Moves the time of the stage. Nothing plays by itself.

import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Film } from '../film.ts';
import { prefersStillness } from '../page.ts';
import { countUpTo } from '../sorted.ts';
import type { Mark } from './marks.ts';

export const speeds: readonly number[] = [0.001, 0.003, 0.01, 0.03, 0.1, 0.3, 1, 3, 10, 30, 100, 300, 1000, 10_000];

/** While no message is on its way, the whole run would take this long to play. */
const lullRunMs = 30_000;
/** A picture without messages takes about this long. */
const storyMs = 12_000;
/** A run that would take longer at the pace of its messages plays like one without them. */
const longestPlayMs = 3_600_000;
/** And an excerpt this long. */
const excerptMs = 6_000;
const stillFrameMs = 500;

/** The part of a run that a picture with its own axis shows. */
export interface Excerpt {
  readonly fromMs: number;
  readonly toMs: number;
  /** Where a step can stop, ascending. */
  readonly stopsMs: ArrayLike<number>;
}

export interface Player {
  readonly isPlaying: boolean;
  /** From `confine` until the time first moves, the picture shows all of its excerpt, whatever moment suits the other pictures. */
  readonly isResting: boolean;
  readonly speed: number;
  setSpeed(speed: number): void;
  toggle(): void;
  /** Stops, and goes to a time. */
  seek(timeMs: number): void;
  /** Goes to the next or previous message, or mark. */
  step(direction: 1 | -1, byMarks: boolean): void;
  /** Keeps the player within an excerpt, until it is called with null. */
  confine(excerpt: Excerpt | null): void;
}

/** @param showsMessages whether the picture has single messages, which then set the pace. */
export function usePlayer(
  film: Film,
  marks: readonly Mark[],
  showsMessages: boolean,
  timeMs: number,
  setTime: (timeMs: number, isPlaying: boolean) => void,
): Player {
  const { durationMs, scene } = film.run;
  const [isPlaying, setPlaying] = useState(false);
  const [chosenSpeed, setSpeed] = useState<number | null>(null);
  const isPaced = showsMessages && scene.flights.type.length > 0;
  const [excerpt, setExcerpt] = useState<Excerpt | null>(null);
  const [restMs, setRestMs] = useState<number | null>(null);
  const isResting = !isPlaying && timeMs === restMs;
  const { fromMs, toMs } = excerpt ?? { fromMs: 0, toMs: durationMs };
  const speed = excerpt ? (toMs - fromMs) / excerptMs : (chosenSpeed ?? chooseSpeed(film, isPaced));
  const shownMs = isResting ? toMs : timeMs;
  const now = useRef(timeMs);
  now.current = timeMs;
  const markTimes = useMemo(() => Float64Array.from(marks, (mark) => mark.timeMs).sort(), [marks]);
  const allTimes = useMemo(() => Float64Array.from([...scene.flights.startMs, ...scene.flights.endMs, ...markTimes]).sort(), [markTimes]);

  useEffect(() => {
    if (!isPlaying) return;
    let last = performance.now();
    let frame = requestAnimationFrame(function advance(clock: number): void {
      frame = requestAnimationFrame(advance);
      const elapsed = Math.max(0, clock - last);
      if (prefersStillness() && elapsed < stillFrameMs) return;
      last = clock;
      const lullEnd = (isPaced && film.flights.endOfLull(now.current)) || 0;
      const skipped = Math.min(lullEnd, now.current + (elapsed * durationMs) / lullRunMs);
      now.current = Math.min(toMs, Math.max(skipped, now.current + elapsed * speed));
      setTime(now.current, now.current < toMs);
      if (now.current >= toMs) setPlaying(false);
    });
    return () => cancelAnimationFrame(frame);
  }, [isPlaying, speed, isPaced, film, toMs]);

  const confine = (wanted: Excerpt | null): void => {
    setPlaying(false);
    setExcerpt(wanted);
    setRestMs(wanted && now.current);
  };
  const seek = (time: number): void => {
    setRestMs(null);
    setPlaying(false);
    setTime(Math.max(fromMs, Math.min(toMs, time)), false);
  };
  const toggle = (): void => {
    setRestMs(null);
    setTime(!isPlaying && (shownMs >= toMs || shownMs < fromMs) ? fromMs : timeMs, false);
    setPlaying(!isPlaying);
  };
  const step = (direction: 1 | -1, byMarks: boolean): void => {
    const times = byMarks ? markTimes : (excerpt?.stopsMs ?? (isPaced ? allTimes : markTimes));
    seek(direction > 0 ? (times[countUpTo(times, shownMs)] ?? toMs) : (times[countUpTo(times, shownMs - 1e-7) - 1] ?? fromMs));
  };
  return { isPlaying, isResting, speed, setSpeed, toggle, seek, step, confine };
}

/** A wave takes some seconds to watch, and a message most of one. */
function chooseSpeed({ wave, flights, run }: Film, isPaced: boolean): number {
  const ofMessages = Math.max(flights.typicalMs, wave ? 2 * wave.freshMs : 0) / 700;
  const isWatchable = wave !== null || run.durationMs / ofMessages <= longestPlayMs;
  const wanted = isPaced && isWatchable ? ofMessages : run.durationMs / storyMs;
  const error = (speed: number): number => Math.abs(Math.log(speed / wanted));
  return speeds.reduce((best, speed) => (error(speed) < error(best) ? speed : best));
}
