// The survivors of each fault model as a disc of dots, with the largest part innermost.

import type { VNode } from 'preact';
import { counted, formatCount } from '../../../../base/units.ts';
import { FactMarks, markSize, ofFacts } from '../fact-mark.tsx';
import type { Film } from '../film.ts';
import { type Box, coordinates, rotate, translate } from '../geometry.ts';
import { measure, wrap } from '../page.ts';
import type { ModelOutcome } from './outcomes.ts';

interface Swarm {
  readonly title: string;
  readonly note: string;
  readonly inner: number;
  readonly outer: number;
  readonly facts: readonly number[];
}

const minHeight = 160;
const lineHeight = 17;
/** Beyond this, a dot stands for several nodes. */
const maxDots = 2_500;
const goldenAngle = Math.PI * (3 - Math.sqrt(5));

/** Like their points, the better ones are higher up. Until there is an outcome, it draws all nodes. */
export function drawSwarms({ topology, account }: Film, outcomes: readonly ModelOutcome[], box: Box): VNode[] {
  const shown = outcomes.slice(0, Math.max(1, Math.floor(box.height / minHeight))).sort((a, b) => b.share - a.share);
  const swarms = shown.map(({ model, mean, sizes: [inner = 0], survivors, isTold, isExact }): Swarm => {
    const outer = survivors - inner;
    const kind = mean === null ? !isExact && 'one case' : 'a bad draw';
    const note = `${formatCount(outer)} of ${formatCount(survivors)} ${outer === 1 ? 'is' : 'are'} cut off`;
    return { title: kind ? `${model}, ${kind}` : model, note, inner, outer, facts: isTold ? account.numbersOf('split') : [] };
  });
  const { length } = topology.nodes;
  if (swarms.length === 0) swarms.push({ title: topology.system, note: counted(length, 'node'), inner: length, outer: 0, facts: [] });
  const height = box.height / swarms.length;
  return swarms.map((swarm, at) => drawSwarm(swarm, { ...box, y: box.y + at * height, height }));
}

function drawSwarm({ title, note, inner, outer, facts }: Swarm, { x, y, width, height }: Box): VNode {
  const above = wrap(title, width - 8, '600 12px');
  const below = wrap(note, width - markSize - 8);
  const radius = Math.max(10, Math.min(width - 12, height - lineHeight * (above.length + below.length) - 20) / 2);
  const [core = 0, rim = 0] = [inner, outer].map((count) => Math.ceil(count / Math.max(1, (inner + outer) / maxDots)));
  const step = Math.min(9, (radius - 6) / Math.sqrt(core + rim + 1));
  const trace = (first: number, count: number, gap: number): string =>
    Array.from(
      { length: count },
      (_, at) => `M${coordinates(rotate({ x: step * Math.sqrt(first + at + 0.5) + gap, y: 0 }, (first + at) * goldenAngle))}h0`,
    ).join('');
  const edge = step * Math.sqrt(core + rim + 1) + 18;
  const indent = (facts.length * markSize) / 2;
  return (
    <g
      class="survivors"
      transform={translate({ x: x + width / 2, y: y + (height + lineHeight * (above.length - below.length)) / 2 })}
      {...ofFacts(facts)}
    >
      {above.map((line, at) => (
        <text class="disc-name" y={-edge - lineHeight * (above.length - 1 - at)}>
          {line}
        </text>
      ))}
      <path stroke-width={1.35 * step} d={trace(0, core, 0)} />
      <path class="bad" stroke-width={Math.max(2.4, 1.35 * step)} d={trace(core, rim, 5)} />
      {below.map((line, at) => (
        <text x={indent} y={edge + lineHeight * at}>
          {line}
        </text>
      ))}
      <FactMarks numbers={facts} x={-Math.max(...below.map((line) => measure(line))) / 2 - 3} y={edge} />
    </g>
  );
}
