import { toneSigns } from '../../analysis/overview/signs.ts';
import { componentAt, hasWorkingSite } from '../../analysis/services/graph.ts';
import { waitOf } from '../../analysis/services/timeline/steps.ts';
import type { Answer, Selection, Tone, WhatIfResult } from '../../analysis/services/what-if-answers.ts';
import { failedNodesOf } from '../../analysis/services/what-if-answers.ts';
import type { WhatIfMap } from '../../analysis/services/what-if-map.ts';
import { type Layout, type NodeRun, type PlacedBox, type Point, sizes, titleBaseline } from './layout.ts';
import { type ClickTarget, fittedLines, type Palette, type Shape, shape } from './shapes.ts';

type Status = Pick<Answer, 'tone' | 'text'>;

const lineLength = Math.floor((sizes.box - sizes.padding) / sizes.character);

/** Draws a layout while some things have failed. */
export class Picture {
  private readonly statuses: ReadonlyMap<string, Status>;
  private readonly failed: ReadonlySet<number>;

  constructor(
    private readonly map: WhatIfMap,
    private readonly layout: Layout,
    private readonly selection: Selection,
    private readonly result: WhatIfResult,
    private readonly palette: Palette,
  ) {
    this.failed = failedNodesOf(map, selection);
    this.statuses = new Map(layout.boxes.map((box) => [box.id, this.statusOf(box)]));
  }

  draw(): Shape {
    const { width, height, places, arrows, boxes } = this.layout;
    const parts = [
      ...places.map((place) => this.place(place)),
      ...arrows.map((arrow) => this.arrow(arrow)),
      ...boxes.map((box) => this.box(box)),
    ];
    return shape('svg', { viewBox: `0 0 ${width} ${height}`, width, height, 'font-size': 11, fill: this.palette.text }, ...parts);
  }

  private statusOf({ component, nodes, copy }: PlacedBox): Status {
    const { map, result } = this;
    const isUsed = map.rows.some(
      (row) => copy && waitOf(result.timeline, row.component).steps.some((step) => step.kind === 'copy' && step.copy === copy),
    );
    if (isUsed) return { tone: 'pause', text: copy?.kind === 'backup' ? 'is restored' : 'takes over' };
    if (copy?.kind === 'backup')
      return hasWorkingSite(copy.sites, this.selection.domains ?? []) ? { tone: 'ok', text: 'up' } : { tone: 'stops', text: 'down' };
    const left = nodes.filter((node) => !this.failed.has(node)).length;
    const answer = result.answers[map.rows.findIndex((row) => row.component === component)];
    // A node group counts as up while its own needs are.
    if (answer && (componentAt(map.graph, component).kind !== 'group' || answer.tone !== 'ok')) return answer;
    if (left === nodes.length) return { tone: 'ok', text: 'up' };
    return left === 0 ? { tone: 'stops', text: 'down' } : { tone: 'degraded', text: `degraded (${left}/${nodes.length})` };
  }

  private colorsOf(tone: Tone | undefined): { readonly line: string; readonly fill: string } {
    const { bad, badTint, warn, warnTint, muted, paper } = this.palette;
    if (tone === 'stops' || tone === 'unsafe') return { line: bad, fill: badTint };
    return tone === 'ok' || tone === 'unknown' ? { line: muted, fill: paper } : { line: warn, fill: warnTint };
  }

  private place({ domain, x, y, width, height }: Layout['places'][number]): Shape {
    const { bad, muted, soft, text } = this.palette;
    const name = this.map.graph.domains[domain]?.name ?? '';
    const isFailed = this.selection.domains?.includes(domain) === true;
    const outline = shape('rect', { x, y, width, height, rx: 8, fill: soft, stroke: isFailed ? bad : muted, 'stroke-dasharray': '4 3' });
    const label = shape(
      'text',
      { x: x + sizes.padding, y: y + 12, 'font-weight': 700, fill: isFailed ? bad : text },
      `${isFailed ? '✗ ' : ''}${name}`,
    );
    return { ...shape('g', {}, outline, label), target: { kind: 'domains', indices: [domain], label: `place ${name}`, isFailed } };
  }

  /** It has the color of its end if it passes a failure on. */
  private arrow({ from, to, kind, label, points, labelAt }: Layout['arrows'][number]): Shape {
    const passesOn = this.statuses.get(from)?.tone !== 'ok' && this.statuses.get(to)?.tone !== 'ok';
    const { line } = this.colorsOf(passesOn ? this.statuses.get(to)?.tone : 'ok');
    const [before, end] = points.slice(-2) as [Point, Point];
    const angle = (180 * Math.atan2(end.y - before.y, end.x - before.x)) / Math.PI;
    const halo = { stroke: this.palette.paper, 'stroke-width': 4, 'paint-order': 'stroke' };
    return shape(
      'g',
      { fill: line },
      shape('title', {}, kind),
      shape('path', {
        d: curveThrough(points, this.layout.axis),
        fill: 'none',
        stroke: line,
        'stroke-width': passesOn ? 1.8 : 1,
        ...(kind !== 'needs' && { 'stroke-dasharray': '4 3' }),
      }),
      shape('path', { d: 'M0 0L-7 -3.5V3.5Z', transform: `translate(${end.x} ${end.y}) rotate(${angle})` }),
      shape('text', { x: labelAt.x, y: labelAt.y + 4, 'text-anchor': 'middle', ...halo }, label),
    );
  }

  private box(box: PlacedBox): Shape {
    const { id, name, note, x, y, width, height, runs, component } = box;
    const { muted, good } = this.palette;
    const { tone, text } = this.statuses.get(id) as Status;
    const { line, fill } = this.colorsOf(tone);
    const top = (runs.at(-1)?.y ?? titleBaseline) + sizes.line;
    const status = fittedLines(`${toneSigns[tone][0]} ${text}`, lineLength, component < 0 ? 1 : 2);
    const remark = 1.3 * name.length + note.length < lineLength ? ` ${note}` : '';
    const label = `${name}${remark}: ${text.replaceAll('`', '')}`;
    const body = shape('g', {}, shape('title', {}, label), shape('rect', { width, height, rx: 6, fill, stroke: line }));
    // These lines are wrapped and shortened, so screen readers get the label instead.
    const caption = shape(
      'g',
      { 'pointer-events': 'none', 'aria-hidden': 'true' },
      shape(
        'text',
        { x: sizes.padding, y: titleBaseline },
        shape('tspan', { 'font-size': 12, 'font-weight': 700 }, ...fittedLines(name, lineLength - 5, 1)),
        shape('tspan', { fill: muted }, remark),
      ),
      ...status.map((words, at) => shape('text', { x: sizes.padding, y: top + at * sizes.line, fill: tone === 'ok' ? good : line }, words)),
    );
    return shape(
      'g',
      { transform: `translate(${x} ${y})` },
      { ...body, target: this.targetOf(box, label) },
      caption,
      ...runs.flatMap((run) => this.run(run)),
    );
  }

  private targetOf({ component, nodes }: PlacedBox, label: string): ClickTarget | undefined {
    if (nodes.length > 0) return { kind: 'nodes', indices: nodes, label, isFailed: nodes.every((node) => this.failed.has(node)) };
    return component < 0
      ? undefined
      : { kind: 'components', indices: [component], label, isFailed: this.selection.components?.includes(component) === true };
  }

  private run({ label, nodes, hasDots, x, y }: NodeRun): Shape[] {
    const { muted, dot, bad } = this.palette;
    const count = hasDots ? '' : ` ${nodes.filter((node) => !this.failed.has(node)).length}/${nodes.length}`;
    const dots = (hasDots ? nodes : []).map((node, at): Shape => {
      const isFailed = this.failed.has(node);
      const name = this.map.graph.nodes[node]?.name ?? '';
      const mark = isFailed
        ? shape('path', { d: 'M-4 -4L4 4M4 -4L-4 4', stroke: bad, 'stroke-width': 2 })
        : shape('circle', { r: 4.5, fill: dot });
      const transform = `translate(${x + label.length * sizes.character + (at + 0.6) * sizes.dot} ${y - 4})`;
      const area = shape('circle', { r: sizes.dot / 2, 'fill-opacity': 0 });
      return {
        ...shape('g', { transform }, shape('title', {}, name), area, mark),
        target: { kind: 'nodes', indices: [node], label: name, isFailed },
      };
    });
    return [shape('text', { x, y, fill: muted, 'pointer-events': 'none' }, `${label}${count}`), ...dots];
  }
}

/** A curve that passes each point along the axis. */
function curveThrough(points: readonly Point[], axis: keyof Point): string {
  const segments = points.map((point, at) => {
    const last = points[at - 1];
    if (last === undefined) return `M${point.x} ${point.y}`;
    const middle = { [axis]: (last[axis] + point[axis]) / 2 };
    return `C${[{ ...last, ...middle }, { ...point, ...middle }, point].map(({ x, y }) => `${x} ${y}`).join(' ')}`;
  });
  return segments.join('');
}
