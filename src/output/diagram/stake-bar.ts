import { Ballot } from './ballot.ts';
import type { Stake } from './diagram.ts';
import { type PlacedBox, sizes } from './layout.ts';
import { fittedLines, type Palette, type Shape, shape, textWidth } from './shapes.ts';
import type { Frame } from './story.ts';

const [partyHeight, meterY, meterHeight] = [22, 26, 8];

/** The votes of each party, and below them the share that has failed, marked where it blocks a quorum and where it is one. */
export function stakeBar(box: PlacedBox, stake: Stake, frame: Frame, palette: Palette): Shape {
  const { quorum, parties } = stake;
  const width = box.width - 2 * sizes.padding;
  const ballot = new Ballot(box, stake);
  const { total } = ballot;
  const xOf = (weight: number): number => (width * weight) / total;
  let before = 0;
  const segments = parties.map(({ label, nodes }): Shape => {
    const weight = ballot.sum(nodes);
    const [x, length] = [xOf(before), xOf(weight)];
    before += weight;
    const isFailed = nodes.every((node) => frame.nodes.has(node));
    const text = ballot.listLabels(`${isFailed ? '✗ ' : ''}${label}`, weight).find((each) => textWidth(each) <= length - 6) ?? '';
    const colors = isFailed ? { fill: palette.badTint, stroke: palette.bad } : { fill: palette.soft, stroke: palette.muted };
    return shape(
      'g',
      {},
      shape('title', {}, `${label}, ${ballot.format(weight)} of the votes in ${box.name}`),
      shape('rect', { x, width: length, height: partyHeight, ...colors }),
      shape('text', { x: x + length / 2, y: 15, 'text-anchor': 'middle', fill: isFailed ? palette.bad : palette.text }, text),
    );
  });
  const [spare, needed] = [xOf(total - quorum), xOf(quorum)];
  const mark = (x: number, text: string, isLeft: boolean): Shape[] => {
    const fits = textWidth(text) + 4 <= (isLeft ? x : width - x);
    const place = { x: x + (isLeft ? -4 : 4), y: meterY + 22, 'text-anchor': isLeft ? 'end' : 'start', fill: palette.muted };
    return [shape('path', { d: `M${x} ${meterY - 2}v26`, stroke: palette.text }), ...(fits ? [shape('text', place, text)] : [])];
  };
  const faults = ballot.describeFaults(frame);
  const [caption = ''] = fittedLines(faults.text, width, 1);
  return shape(
    'g',
    { transform: `translate(${sizes.padding} ${box.stakeY})` },
    ...segments,
    shape(
      'g',
      { 'pointer-events': 'none' },
      shape('rect', { y: meterY, width, height: meterHeight, fill: palette.paper, stroke: palette.muted }),
      shape('rect', { y: meterY, width: xOf(faults.weight), height: meterHeight, fill: palette.bad }),
      ...mark(spare, `halts above ${ballot.format(total - quorum)}`, spare <= needed),
      ...mark(needed, `quorum ${ballot.format(quorum)}`, spare > needed),
      shape('text', { y: meterY + 42, fill: faults.weight > 0 ? palette.bad : palette.muted }, caption),
    ),
  );
}
