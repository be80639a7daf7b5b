import { type Tone, toneSigns } from '../../base/tone.ts';
import { type Layout, type NodeRun, type PlacedBox, sizes } from './layout.ts';
import type { Point, RoutedArrow } from './routes.ts';
import { type ClickTarget, fittedLines, fontSize, type Palette, type Shape, shape, textWidth } from './shapes.ts';
import { stakeBar } from './stake-bar.ts';
import type { Fault, Frame } from './story.ts';

/** Draws a layout at one moment. */
export class Picture {
  constructor(
    private readonly layout: Layout,
    private readonly frame: Frame,
    private readonly palette: Palette,
  ) {}

  draw(): Shape {
    const { width, height, places, arrows, boxes } = this.layout;
    const parts = [
      ...places.map((place) => this.place(place)),
      ...arrows.map((arrow) => this.arrow(arrow)),
      ...boxes.map((box) => this.box(box)),
    ];
    return shape('svg', { viewBox: `0 0 ${width} ${height}`, width, height, 'font-size': fontSize, fill: this.palette.text }, ...parts);
  }

  private colorsOf(tone: Tone): { readonly line: string; readonly fill: string } {
    const { bad, badTint, warn, warnTint, pause, pauseTint, muted, paper } = this.palette;
    if (tone === 'stops' || tone === 'unsafe') return { line: bad, fill: badTint };
    if (tone === 'pause') return { line: pause, fill: pauseTint };
    return tone === 'ok' || tone === 'unknown' ? { line: muted, fill: paper } : { line: warn, fill: warnTint };
  }

  private place({ domain, title, x, y, width, height }: Layout['places'][number]): Shape {
    const { bad, muted, soft, text } = this.palette;
    const isFailed = this.frame.domains.has(domain);
    const outline = shape('rect', { x, y, width, height, rx: 8, fill: soft, stroke: isFailed ? bad : muted, 'stroke-dasharray': '4 3' });
    const name = shape(
      'text',
      { x: x + 22, y: y + 16, 'font-weight': 700, fill: isFailed ? bad : text },
      `${isFailed ? '✗ ' : ''}${title}`,
    );
    const label = `place ${this.layout.diagram.domainNames[domain]}`;
    return { ...shape('g', {}, outline, name), target: { kind: 'domains', indices: [domain], label, isFailed } };
  }

  /** It has the color of its end if it passes a failure on. */
  private arrow({ from, to, kind, points }: RoutedArrow): Shape {
    const { statusOf } = this.frame;
    const passesOn = statusOf(from).tone !== 'ok' && statusOf(to).tone !== 'ok';
    const { line } = this.colorsOf(passesOn ? statusOf(to).tone : 'ok');
    const [before, end] = points.slice(-2) as [Point, Point];
    const angle = (180 * Math.atan2(end.y - before.y, end.x - before.x)) / Math.PI;
    return shape(
      'g',
      { fill: line },
      shape('title', {}, kind),
      shape('path', {
        d: `M${points.map(({ x, y }) => `${x} ${y}`).join('L')}`,
        fill: 'none',
        stroke: line,
        'stroke-width': passesOn ? 1.6 : 1,
        'stroke-linejoin': 'round',
        'stroke-dasharray': kind === 'needs' ? 'none' : '4 3',
      }),
      shape('path', { d: 'M0 0L-6 -3.5V3.5Z', transform: `translate(${end.x} ${end.y}) rotate(${angle})` }),
    );
  }

  private box(box: PlacedBox): Shape {
    const { id, name, note, title, remark, lag, lagAt, x, y, width, height, runs, stake, statusY, statusLines } = box;
    const { muted, good } = this.palette;
    const { tone, text } = this.frame.statusOf(id);
    const { line, fill } = this.colorsOf(tone);
    const status = fittedLines(`${toneSigns[tone][0]} ${text}`, width - sizes.padding - 2, statusLines);
    const label = `${[name, note].join(' ').trim()}${lag === undefined ? '' : `, ${lag}`}: ${text.replaceAll('`', '')}`;
    const body = shape('g', {}, shape('title', {}, label), shape('rect', { width, height, rx: 6, fill, stroke: line }));
    const titleLine = (words: string, at: number): Shape =>
      shape(
        'text',
        { x: sizes.padding, y: sizes.baseline + at * sizes.line },
        shape('tspan', { 'font-weight': 700 }, words),
        shape('tspan', { fill: muted }, at === title.length - 1 ? ` ${remark}` : ''),
      );
    // These lines are wrapped and shortened, so screen readers get the label instead.
    const caption = shape(
      'g',
      { 'pointer-events': 'none', 'aria-hidden': 'true' },
      ...title.map(titleLine),
      ...(lag === undefined ? [] : [shape('text', { ...lagAt, fill: muted }, lag)]),
      ...status.map((words, at) =>
        shape('text', { x: sizes.padding, y: statusY + at * sizes.line, fill: tone === 'ok' ? good : line }, words),
      ),
    );
    return shape(
      'g',
      { transform: `translate(${x} ${y})` },
      { ...body, target: this.targetOf(box, label) },
      caption,
      ...runs.flatMap((run) => this.run(run)),
      ...(stake ? [stakeBar(box, stake, this.frame, this.palette)] : []),
    );
  }

  private targetOf({ id, component, nodes }: PlacedBox, label: string): ClickTarget | undefined {
    const { frame } = this;
    if (nodes.length > 0) return { kind: 'nodes', indices: nodes, label, box: id, isFailed: nodes.every((node) => frame.nodes.has(node)) };
    return component < 0
      ? undefined
      : { kind: 'components', indices: [component], label, box: id, isFailed: frame.components.has(component) };
  }

  private run({ label, nodes, hasDots, x, y }: NodeRun): Shape[] {
    const failed = this.frame.nodes;
    const count = hasDots ? '' : ` ${nodes.filter((node) => !failed.has(node)).length}/${nodes.length}`;
    const dots = (hasDots ? nodes : []).map((node, at): Shape => {
      const name = this.layout.diagram.nodeNames[node] ?? '';
      const transform = `translate(${x + textWidth(label) + (at + 0.6) * sizes.dot} ${y - 4})`;
      const area = shape('circle', { r: sizes.dot / 2, 'fill-opacity': 0 });
      return {
        ...shape('g', { transform }, shape('title', {}, name), area, this.markOf(failed.get(node))),
        target: { kind: 'nodes', indices: [node], label: name, isFailed: failed.has(node) },
      };
    });
    return [shape('text', { x, y, fill: this.palette.muted, 'pointer-events': 'none' }, `${label}${count}`), ...dots];
  }

  private markOf(fault: Fault['kind'] | undefined): Shape {
    const { dot, bad, warn } = this.palette;
    if (fault === 'down') return shape('path', { d: 'M-4 -4L4 4M4 -4L-4 4', stroke: bad, 'stroke-width': 2 });
    if (fault === 'byzantine') return shape('path', { d: 'M0 -6L6 5H-6Z', fill: bad });
    if (fault === 'impaired') return shape('circle', { r: 4, fill: 'none', stroke: warn, 'stroke-width': 2 });
    return shape('circle', { r: 4.5, fill: dot });
  }
}
