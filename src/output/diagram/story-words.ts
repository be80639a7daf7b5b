import type { Copy, ServiceGraph } from '../../analysis/services/graph.ts';
import { openEnded } from '../../analysis/services/timeline/incident.ts';
import type { RecoveryAction } from '../../analysis/services/timeline/steps.ts';
import { conditionText, downText, stepText } from '../../analysis/wording/recovery-words.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import { counted, enumerated, formatSpacedHours } from '../../base/units.ts';
import { type Tone, tones } from '../../findings/tone.ts';
import { quote } from '../../findings/words/grammar.ts';
import { boxIdOf } from './diagram.ts';
import type { Change, Ending, Fault, Status, Step } from './story.ts';

/* The sentences and statuses that predictions and runs share. */

export type TimedAction = RecoveryAction & { readonly start: number; readonly end: number };

/** A figure of a service, and its limit. */
export interface Figure {
  readonly kind: 'downtime' | 'lost_data';
  readonly name: string;
  readonly value: number;
  readonly limit: number;
  /** A scenario's limit need not be a goal of the service. */
  readonly noun: 'goal' | 'limit';
  /** The store of which nothing is left. */
  readonly store?: string | undefined;
}

export function figureEnding(figure: Figure, isMissed: boolean): Ending {
  const { kind, value, limit } = figure;
  const drawn = value < openEnded && limit < openEnded && Math.max(value, limit) > 0 ? { figure: { kind, value, limit } } : {};
  return { tone: isMissed ? 'stops' : 'ok', text: figureText(figure, isMissed), ...drawn };
}

/** "Checkout loses 2 min of writes, and misses its goal of 1 min by 1 min" */
function figureText({ kind, name, value, limit, noun, store }: Figure, isMissed: boolean): string {
  const isBounded = value < openEnded;
  const lost = isBounded
    ? `loses ${value === 0 ? 'no' : `${formatSpacedHours(value)} of`} writes`
    : `loses all data of ${store ? quote(store) : 'a store'}`;
  const down = value === 0 ? 'stays up' : `is down ${downText(value)}`;
  const harm = `${name} ${kind === 'downtime' ? down : lost}`;
  if (!isMissed) return `${harm}, within its ${noun} of ${formatSpacedHours(limit)}`;
  return `${harm}, and misses its ${noun} of ${formatSpacedHours(limit)}${isBounded && value > limit ? ` by ${formatSpacedHours(value - limit)}` : ''}`;
}

/** "Login and Basket are down" */
export function clauseOf(names: readonly string[], one: string, several: string): string {
  return `${enumerated(names, 4)} ${names.length === 1 ? one : several}`;
}

export function actionStep(graph: ServiceGraph, action: TimedAction): Step {
  const lost = action.kind === 'copy' && action.copy.loss > 0 ? `, without the last ${formatSpacedHours(action.copy.loss)} of writes` : '';
  const target = action.kind === 'switch' && action.among.failover?.active === 'first' ? action.to : null;
  const text = target ? `traffic switches to ${conditionText(graph, target)}` : `${stepText(graph, action)}${lost}`;
  return { time: action.end, tone: 'pause', text };
}

export const boxOfCopy = (copy: Copy): string => {
  if (copy.kind === 'standby') return boxIdOf(copy.component);
  return copy.kind === 'backup' ? `backup ${copy.name}` : boxIdOf(copy.original);
};

const copyWords: Readonly<Record<Copy['kind'], readonly [during: string, after: string]>> = {
  standby: ['is taking over', 'has taken over'],
  backup: ['is being restored', 'is restored'],
  rebuild: ['is being rebuilt', 'is rebuilt'],
};

/** The status of a box that is a copy in use, or whose store has been replaced. Null for any other box. */
export function copyStatus(box: string, actions: readonly TimedAction[], time: number): Status | null {
  const begun = actions.filter((action) => action.kind === 'copy').filter(({ start }) => start <= time);
  const own = begun.findLast(({ copy }) => boxOfCopy(copy) === box);
  if (own && time < own.end) return { tone: 'pause', text: copyWords[own.copy.kind][0] };
  if (own) return { tone: 'ok', text: copyWords[own.copy.kind][1] };
  const replaced = begun.findLast(({ copy, end }) => boxIdOf(copy.original) === box && end <= time);
  return replaced ? { tone: 'degraded', text: `replaced by \`${replaced.copy.name}\`` } : null;
}

/** The status of nodes that aren't known to need a quorum. */
export function nodesStatus(nodes: readonly number[], failed: ReadonlyMap<number, Fault['kind']>): Status {
  const left = nodes.filter((node) => failed.get(node) !== 'down').length;
  if (left === nodes.length) return { tone: 'ok', text: 'up' };
  return left === 0 ? { tone: 'stops', text: 'down' } : { tone: 'degraded', text: `degraded (${left}/${nodes.length})` };
}

/** The statuses at these times, without repetitions. */
export function trackOf(times: readonly number[], statusAt: (time: number) => Status): Change[] {
  const changes = times.map((time): Change => {
    const { tone, text, isOut } = statusAt(time);
    return { time, tone, text, isOut };
  });
  return changes.filter(
    ({ tone, text, isOut }, at) => tone !== changes[at - 1]?.tone || text !== changes[at - 1]?.text || isOut !== changes[at - 1]?.isOut,
  );
}

const [maxSteps, maxClauses, maxEndings] = [6, 3, 3];

/** Steps that are closer than this are one: a hundredth of a second, and from 10 min on a second. */
function findTick(time: number): number {
  if (time < 0) return -1;
  const hundredths = Math.round(time / 1e7);
  return time < 600e9 ? hundredths : hundredths - (hundredths % 100);
}

/** One step for each tick. Of too many, it keeps the first ones and the last. */
export function joinedSteps(all: readonly Step[]): Step[] {
  const distinct = uniqueBy(all, ({ time, text }) => `${time} ${text}`).toSorted((a, b) => a.time - b.time);
  const steps = Array.from(
    Map.groupBy(distinct, ({ time }) => findTick(time)).values(),
    (same): Step => ({ time: same.at(-1)?.time ?? 0, tone: worstOf(same), text: shortened(same, maxClauses, 'event').join('; ') }),
  );
  const [next, last] = [steps[maxSteps - 2], steps.at(-1)];
  if (steps.length <= maxSteps || !next || !last) return steps;
  const rest = steps.slice(maxSteps - 1, -1);
  const text = `${next.text}, and ${counted(rest.length, 'more step')} ${rest.length === 1 ? 'follows' : 'follow'}`;
  return [...steps.slice(0, maxSteps - 2), { ...next, text }, last];
}

/** The worst first. Goals that are met are left out beside one that is missed. */
export function chosenEndings(all: readonly Ending[]): Ending[] {
  const sorted = all.toSorted((a, b) => tones.indexOf(a.tone) - tones.indexOf(b.tone));
  const missed = sorted.filter(({ tone }) => tone !== 'ok');
  if (missed.length === 0) return sorted.slice(0, 2);
  const rest = missed.slice(maxEndings);
  if (rest.length <= 1) return missed;
  return [...missed.slice(0, maxEndings), { tone: worstOf(rest), text: `dsys finds ${rest.length} more problems` }];
}

function shortened(parts: readonly Status[], most: number, noun: string): string[] {
  const texts = parts.map(({ text }) => text);
  return texts.length <= most + 1 ? texts : [...texts.slice(0, most), counted(texts.length - most, `more ${noun}`)];
}

function worstOf(statuses: readonly Status[]): Tone {
  return tones.find((tone) => statuses.some((status) => status.tone === tone)) ?? 'ok';
}
