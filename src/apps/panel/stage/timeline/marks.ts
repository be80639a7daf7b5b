// The moments of a run that the timeline names.

import { uniqueBy } from '../../../../base/unique-by.ts';
import { formatInstant } from '../../../../base/units.ts';
import { isOut } from '../../../../output/diagram/story.ts';
import { describeLinksBriefly, describePeriod, groupBands } from '../../../../output/editor-api/band-words.ts';
import type { Film } from '../film.ts';
import { measure } from '../page.ts';

export interface Mark {
  readonly timeMs: number;
  readonly kind: 'violation' | 'fault' | 'event';
  /** Empty if a lane shows it, so that it is only a stop for the keys. */
  readonly text: string;
  /** For the left of its sign, where `text` would seem to name an earlier fault. */
  readonly textBefore?: string | undefined;
  /** If there is no room for `text`. */
  readonly shortText?: string | undefined;
  /** The end of a fault. */
  readonly untilMs?: number | undefined;
}

/** More marks of a kind would be a smear. */
const maxMarks = 40;
/** If there are no more faults and violations than this, no text hides the sign of one. */
const maxReserved = 4;
/** In pixels. The text of a narrower band begins after it. */
const maxNarrowBand = 48;

/** The most important first. */
export function listMarks(film: Film): Mark[] {
  const { verdicts, bands, durationMs, breach } = film.run;
  const groups = groupBands(bands).slice(0, maxMarks);
  const violations = verdicts.flatMap(({ timeMs, broken }): Mark | [] =>
    timeMs === null ? [] : { timeMs, kind: 'violation', text: `${broken} broken`, shortText: broken },
  );
  const onsets = groups.map(
    (same): Mark => ({
      timeMs: same[0]?.fromMs ?? 0,
      untilMs: same[0]?.toMs,
      kind: 'fault',
      text: describePeriod(same, film.run).replaceAll('`', ''),
      shortText: same[0] && describeLinksBriefly(same[0], film.run.topology)?.replaceAll('`', ''),
    }),
  );
  const ends = groups.flatMap(([band]): Mark | [] =>
    band && band.toMs < durationMs ? { timeMs: band.toMs, kind: 'event', text: '' } : [],
  );
  return [
    ...violations.sort((a, b) => a.timeMs - b.timeMs),
    ...(breach?.error ? [{ timeMs: breach.timeMs, kind: 'violation', text: 'error' } as const] : []),
    ...onsets,
    ...listRivals(film),
    ...listAftermath(film),
    ...listRecoveries(film),
    ...listReturns(film),
    ...listWaveEnd(film),
    ...(film.playback?.hasServices ? [] : listNewLeaders(film)),
    ...ends,
  ];
}

function listRivals({ playback, fork }: Film): Mark[] {
  const rivals = fork ? undefined : playback?.findRivalLeaders();
  return playback && rivals ? [{ timeMs: playback.toMs(rivals.time), kind: 'fault', text: 'two leaders' }] : [];
}

/** A harm that outlasts all faults, as a retry storm does. */
function listAftermath({ playback, run: { bands, durationMs } }: Film): Mark[] {
  const timeMs = bands.reduce((last, { toMs }) => Math.max(last, toMs), 0);
  if (!playback || timeMs === 0 || timeMs > 0.8 * durationMs) return [];
  const cause = playback.situationAt(durationMs).causes.find(({ status }) => status.tone === 'stops');
  return cause ? [{ timeMs, kind: 'event', text: `over, but ${cause.box.name} doesn't recover` }] : [];
}

function listRecoveries({ run: { summary, durationMs } }: Film): Mark[] {
  const strips = summary?.picture?.kind === 'timeline' ? summary.picture.strips : [];
  return strips.flatMap(({ name, shows, outages: [longest] }): Mark | [] => {
    if (!longest || longest.to / 1e6 >= durationMs) return [];
    return { timeMs: longest.to / 1e6, kind: 'event', text: shows === 'service' ? `${name} is back` : 'answers again' };
  });
}

/** When a copy has taken over, or something that was out works again for more than a flicker. */
function listReturns({ playback, isPredicted }: Film): Mark[] {
  if (!playback || !(playback.hasServices || isPredicted)) return [];
  const { diagram, story } = playback;
  const first = story.steps[0]?.time ?? Infinity;
  const storesFirst = diagram.boxes.toSorted((a, b) => Number(a.isService) - Number(b.isService));
  const marks = storesFirst.flatMap(({ id, name, replaces }) =>
    (story.tracks[id] ?? []).flatMap((change, at, track): Mark | [] => {
      const before = track[at - 1];
      if (change.time <= first || !before || !isOut(before) || isOut(change) || change.tone === 'degraded') return [];
      const relapse = track.slice(at).find(isOut);
      if (relapse && relapse.time - change.time < story.end / 20) return [];
      return { timeMs: playback.toMs(change.time), kind: 'event', text: `${name} ${replaces ? 'is ready' : 'is back'}` };
    }),
  );
  return uniqueBy(marks, ({ timeMs }) => `${timeMs}`).slice(0, maxMarks);
}

function listWaveEnd({ wave }: Film): Mark[] {
  if (!wave || wave.timesMs.length < wave.audience) return [];
  return [{ timeMs: wave.timesMs.at(-1) as number, kind: 'event', text: 'all have heard' }];
}

function listNewLeaders({ shown, run }: Film): Mark[] {
  const reigns = shown.listReigns(run);
  // Leaders that take turns are no event.
  return reigns.length > maxMarks / 4 ? [] : reigns.map(({ fromMs }) => ({ timeMs: fromMs, kind: 'event', text: '' }));
}

export interface PlacedMark extends Mark {
  readonly x: number;
  /** Where its text is, relative to `x`, or null if there is no room for it. */
  readonly textX: number | null;
}

/** The faults keep the first row. The other marks, and faults without room for their text, get a second one if that tells more. */
export function placeInRows(given: readonly Mark[], xOf: (timeMs: number) => number, width: number): PlacedMark[][] {
  const firstMs = Math.min(...given.flatMap(({ timeMs, untilMs }) => (untilMs === undefined ? [] : timeMs)));
  const marks = given.map((mark) =>
    mark.untilMs !== undefined && mark.timeMs > firstMs
      ? { ...mark, textBefore: `from ${formatInstant(mark.timeMs * 1e6)}, ${mark.text}` }
      : mark,
  );
  const together = placeMarks(marks, xOf, width);
  const bands = marks.filter(({ untilMs }) => untilMs !== undefined);
  const first = placeMarks(bands, xOf, width).filter(({ textX }) => textX !== null);
  const rest = marks.filter(
    (mark) => !first.some(({ text, timeMs }) => [mark.text, mark.textBefore, mark.shortText].includes(text) && timeMs === mark.timeMs),
  );
  const apart = [first, placeMarks(rest, xOf, width)];
  return rateMarks(apart.flat()) > rateMarks(together) ? apart : [together];
}

/** The text of a fault is best in its band. */
function rateMarks(placed: readonly PlacedMark[]): number {
  const told = placed.filter(({ kind, untilMs, textX }) => (kind === 'violation' || untilMs !== undefined) && textX !== null);
  return told.length + told.filter(({ untilMs, textX }) => untilMs !== undefined && (textX as number) > 0).length;
}

/** A text goes to the right of its mark, or else to the left. Marks under a more important text are left out. */
function placeMarks(marks: readonly Mark[], xOf: (timeMs: number) => number, width: number): PlacedMark[] {
  const taken: (readonly [number, number])[] = [];
  const take = (from: number, to: number): boolean => {
    const isFree = from >= -8 && to <= width + 8 && taken.every(([left, right]) => to <= left || right <= from);
    if (isFree) taken.push([from, to]);
    return isFree;
  };
  const grave = marks.filter(({ kind }) => kind !== 'event');
  // The sign of a fault lies in its band.
  const findX = ({ timeMs, untilMs = timeMs }: Mark): number => Math.min(xOf(timeMs) + 9, (xOf(timeMs) + xOf(untilMs)) / 2);
  const takeSign = (mark: Mark): boolean => mark.text !== '' && take(findX(mark) - 7, findX(mark) + 7);
  const reserved = new Set(grave.length <= maxReserved ? grave.filter(takeSign) : []);
  return marks.flatMap((mark) => {
    const x = findX(mark);
    if (!reserved.has(mark) && !takeSign(mark)) return [];
    const measureText = (text: string): number => measure(text, mark.kind === 'violation' ? '600 12px' : '12px') + 6;
    const before = mark.textBefore ?? mark.text;
    const bandEnd = xOf(mark.untilMs ?? mark.timeMs) - x;
    const versions = [
      ...(bandEnd > 11 && bandEnd < Math.min(maxNarrowBand, measureText(mark.text)) ? [{ text: mark.text, textX: bandEnd + 4 }] : []),
      { text: mark.text, textX: 11 },
      { text: before, textX: -5 - measureText(before) },
      ...(mark.shortText ? [11, -5 - measureText(mark.shortText)].map((textX) => ({ text: mark.shortText as string, textX })) : []),
    ];
    const placed = versions.find(({ text, textX }) => {
      const [from, to] = [x + textX, x + textX + measureText(text)];
      // A sign may reach into the margin, but a text may not.
      return from >= 0 && to <= width && take(from - 3, to - 3);
    });
    return !placed && mark.kind === 'event' ? [] : { ...mark, x, textX: null, ...placed };
  });
}
