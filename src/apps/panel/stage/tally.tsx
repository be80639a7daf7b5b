// The votes that some nodes have towards a quorum: "4 of 7, needs 5", above a cell for each voter.

import type { VNode } from 'preact';
import { formatCount, formatShare } from '../../../base/units.ts';
import type { Votes } from '../../../output/diagram/diagram.ts';
import { type Point, type Size, translate } from './geometry.ts';
import { classes, measure } from './page.ts';

export interface Count {
  /** The weights of the voters that count, and of the others. */
  readonly present: readonly number[];
  readonly absent: readonly number[];
  readonly needed: number;
  readonly isMet: boolean;
  /** "4 of 7" and "needs 5" */
  readonly has: string;
  readonly needs: string;
}

const font = '600 15px';
/** More voters are one bar. */
const maxCells = 40;

export function countVotes({ voters, weights, needed }: Votes, counts: (node: number) => boolean): Count {
  const listWeights = (wanted: boolean): number[] =>
    voters.flatMap((node, at) => (counts(node) === wanted ? (weights?.[at] ?? 1) : [])).sort((a, b) => b - a);
  const present = listWeights(true);
  const absent = listWeights(false);
  const left = sum(present);
  const total = left + sum(absent);
  const base = { present, absent, needed, isMet: left >= needed };
  if (!weights) return { ...base, has: `${formatCount(left)} of ${formatCount(total)}`, needs: `needs ${formatCount(needed)}` };
  const has = formatShare(left / total, 3);
  const needs = formatShare(needed / total, 3);
  return { ...base, has, needs: has === needs && !base.isMet ? 'needs more' : `needs ${needs}` };
}

export function measureTally({ has, needs }: Count): Size {
  return { width: Math.ceil(measure(`${has}, ${needs}`, font)) + 2, height: 38 };
}

/** The point is its top left corner. With `isNeutral`, enough votes aren't green, because something else is wrong. */
export function Tally({ count, isNeutral, ...corner }: { readonly count: Count; readonly isNeutral?: boolean } & Point): VNode {
  const { present, absent, needed, isMet } = count;
  const left = sum(present);
  const scale = measureTally(count).width / (left + sum(absent));
  const lacking = Math.max(0, needed - left);
  const cells = present.length + absent.length <= maxCells ? [...present, ...absent] : [left, lacking, sum(absent) - lacking];
  let before = 0;
  const drawCell = (weight: number): VNode => {
    const look = classes(before < left && 'given', before >= left && before < needed && 'missing');
    const x = before * scale;
    before += weight;
    return <rect class={look} x={x} y="25" width={Math.max(0.6 * weight * scale, weight * scale - 3)} height="8" rx="2" />;
  };
  return (
    <g class={classes('tally', isMet ? !isNeutral && 'good' : 'bad')} transform={translate(corner)}>
      <text y="10">
        {`${count.has}, `}
        <tspan>{count.needs}</tspan>
      </text>
      {cells.map(drawCell)}
      <path d={`M${needed * scale - 1.5} 21v16`} />
    </g>
  );
}

function sum(weights: readonly number[]): number {
  return weights.reduce((total, weight) => total + weight, 0);
}
