import { type Tone, toneSigns } from '../../findings/tone.ts';
import { type Layout, type NodeRun, type PlacedBox, sizes } from './layout.ts';
import { type Mark, marksShape } from './marks.ts';
import type { RoutedArrow } from './routes.ts';
import { fittedLines, fontSize, type Palette, type Shape, shape } from './shapes.ts';
import { stakeBar } from './stake-bar.ts';
import type { Frame, Reading } from './story.ts';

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
      this.arrows(arrows),
      ...boxes.map((box) => this.box(box)),
      marksShape(
        boxes.flatMap((box) => this.marksOf(box)),
        this.palette,
      ),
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
    return shape('g', {}, outline, name);
  }

  /** An arrow has the color of its end if it passes a failure on. Those that look alike share their paths, with the plain ones below. */
  private arrows(all: readonly RoutedArrow[]): Shape {
    const { statusOf } = this.frame;
    const { muted } = this.palette;
    const colorOf = ({ from, to }: RoutedArrow): string => (statusOf(from).tone === 'ok' ? muted : this.colorsOf(statusOf(to).tone).line);
    const byColor = [...Map.groupBy(all, colorOf)].sort(([a], [b]) => Number(b === muted) - Number(a === muted));
    const groups = byColor.flatMap(([color, colored]) =>
      Array.from(
        Map.groupBy(colored, ({ kind }) => kind),
        ([kind, alike]) =>
          shape(
            'g',
            {},
            shape('title', {}, kind),
            shape('path', {
              d: alike.map(({ line }) => line).join(''),
              fill: 'none',
              stroke: color,
              'stroke-width': color === muted ? 1 : 1.6,
              'stroke-linejoin': 'round',
              'stroke-dasharray': kind === 'needs' ? 'none' : '4 3',
            }),
            shape('path', { d: alike.map(({ head }) => head).join(''), fill: color }),
          ),
      ),
    );
    return shape('g', {}, ...groups);
  }

  private box(box: PlacedBox): Shape {
    const { id, name, note, title, remark, detail, detailAt, x, y, width, height, runs, stake, readingYs, statusY, statusLines } = box;
    const { muted, good } = this.palette;
    const { tone, text } = this.frame.statusOf(id);
    const { line, fill } = this.colorsOf(tone);
    const status = fittedLines(`${toneSigns[tone][0]} ${text}`, width - sizes.padding - 2, statusLines);
    const readings = box.readings.map((kind) => this.frame.readingOf(id, kind));
    const facts = [[name, note].join(' ').trim(), detail, ...readings.map((reading) => reading?.text)];
    const label = `${facts.filter(Boolean).join(', ')}: ${text.replaceAll('`', '')}`;
    const body = shape('g', {}, shape('title', {}, label), shape('rect', { width, height, rx: 6, fill, stroke: line }));
    const titleLine = (words: string, at: number): Shape => {
      const noted = remark !== '' && at === title.length - 1 ? [shape('tspan', { fill: muted, 'font-weight': 400 }, ` ${remark}`)] : [];
      return shape('text', { x: sizes.padding, y: sizes.baseline + at * sizes.line, 'font-weight': 700 }, words, ...noted);
    };
    // These lines are wrapped and shortened, so screen readers get the label instead.
    const caption = shape(
      'g',
      { 'pointer-events': 'none', 'aria-hidden': 'true' },
      ...title.map(titleLine),
      ...(detail === undefined ? [] : [shape('text', { ...detailAt, fill: muted }, detail)]),
      ...readings.map((reading, at) => this.reading(reading, readingYs[at] ?? 0, width - 2 * sizes.padding)),
      ...status.map((words, at) =>
        shape('text', { x: sizes.padding, y: statusY + at * sizes.line, fill: tone === 'ok' ? good : line }, words),
      ),
    );
    return shape(
      'g',
      { transform: `translate(${x} ${y})` },
      body,
      caption,
      ...runs.flatMap((run) => this.run(run)),
      ...(stake ? [stakeBar(box, stake, this.frame, this.palette)] : []),
    );
  }

  /** A line of text above its bar. */
  private reading(reading: Reading | undefined, y: number, width: number): Shape {
    if (!reading?.text) return shape('g', {});
    const { palette } = this;
    const { tone, text, bar } = reading;
    const color = this.colorsOf(tone).line;
    const [plain = 0, toned = 0] = (bar ?? []).map((share) => share * width);
    const strip = { y: 4, height: sizes.bar - 3 };
    const bars = [
      shape('rect', { ...strip, width, fill: palette.paper, stroke: palette.muted, 'stroke-width': 0.5 }),
      shape('rect', { ...strip, width: plain, fill: palette.dot }),
      shape('rect', { ...strip, x: plain, width: toned, fill: color }),
    ];
    return shape(
      'g',
      { transform: `translate(${sizes.padding} ${y})` },
      shape('text', { x: 0, fill: color }, ...fittedLines(text, width, 1)),
      ...(bar ? bars : []),
    );
  }

  /** A dot is only the area of a tooltip. `marksOf` has its sign. */
  private run({ label, nodes, dots, x, y }: NodeRun): Shape[] {
    const failed = this.frame.nodes;
    const count = dots.length > 0 ? '' : ` ${nodes.filter((node) => !failed.has(node)).length}/${nodes.length}`;
    const areas = dots.map(({ node, x: cx, y: cy }) =>
      shape('circle', { cx, cy, r: sizes.dot / 2, 'fill-opacity': 0 }, shape('title', {}, this.layout.diagram.nodeNames[node] ?? '')),
    );
    if (label === '' && count === '') return areas;
    return [shape('text', { x, y, fill: this.palette.muted, 'pointer-events': 'none' }, `${label}${count}`), ...areas];
  }

  private marksOf({ x, y, runs }: PlacedBox): Mark[] {
    return runs.flatMap(({ dots }) => dots).map((dot) => ({ x: x + dot.x, y: y + dot.y, look: this.frame.nodes.get(dot.node) ?? 'up' }));
  }
}
