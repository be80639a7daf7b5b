import { outageAtStart, waitOf } from '../../analysis/services/timeline/steps.ts';
import { resultOf } from '../../analysis/services/what-if-answers.ts';
import { counted } from '../../base/units.ts';
import type { MappedOverview } from '../../pipeline/mapped-overview.ts';
import { diagramOf, focusedOn } from '../diagram/boxes.ts';
import { layoutOf, sizes } from '../diagram/layout.ts';
import { openingComponent, openingFailure, selectionOf } from '../diagram/opening.ts';
import { Picture } from '../diagram/picture.ts';
import { fittedLines, type Palette, type Shape, shape } from '../diagram/shapes.ts';
import { recoveryTimeline } from '../diagram/timeline.ts';
import { headlineSentence, verdictMarks } from './overview-parts.ts';
import { escapeXml } from './xml.ts';

const palette: Palette = {
  text: '#333333',
  muted: '#666666',
  paper: '#ffffff',
  soft: '#f6f6f6',
  dot: '#4f739b',
  good: '#276e23',
  warn: '#7d5100',
  warnTint: '#fff3d6',
  bad: '#b5270b',
  badTint: '#fde9e5',
};

const margin = 12;

/** One picture with the headline, the diagram and the recovery of each system. It shows the failure of the headline. */
export function diagramSvg(systems: readonly MappedOverview[]): string {
  let y = margin;
  const parts = systems.flatMap(partsOf).map((part): Shape => {
    const placed = { ...part, attributes: { ...part.attributes, x: margin, y } };
    y += Number(part.attributes.height) + margin;
    return placed;
  });
  const size = { width: Math.max(0, ...parts.map(({ attributes }) => Number(attributes.width))) + 2 * margin, height: y };
  const root = { xmlns: 'http://www.w3.org/2000/svg', viewBox: `0 0 ${size.width} ${y}`, ...size, 'font-family': 'sans-serif' };
  return `${written(shape('svg', root, shape('rect', { ...size, fill: palette.paper }), ...parts))}\n`;
}

function partsOf({ overview, map }: MappedOverview): Shape[] {
  const title = paragraph(`${verdictMarks[overview.headline.verdict]} ${headlineSentence(overview, overview.headline, false)}`, 700);
  if (map === null) return [title];
  const selection = selectionOf(map, openingFailure(overview, map));
  const [result, root] = [resultOf(map, selection), openingComponent(overview)];
  const diagram = focusedOn(diagramOf(map), root, outageAtStart(result.timeline));
  const timeline = recoveryTimeline(map.graph, waitOf(result.timeline, root), result.rtoOf(root), palette);
  return [
    title,
    new Picture(map, layoutOf(map.graph, diagram), selection, result, palette).draw(),
    ...(diagram.omitted > 0 ? [paragraph(`The system has ${counted(diagram.omitted, 'more part')}.`, 400)] : []),
    ...(timeline ? [timeline] : []),
  ];
}

function paragraph(text: string, weight: number): Shape {
  const lines = fittedLines(text, 72, 4).map((line, at) => shape('text', { y: 14 + 18 * at }, line));
  return shape(
    'svg',
    { width: sizes.column, height: 18 * lines.length, 'font-size': 13, 'font-weight': weight, fill: palette.text },
    ...lines,
  );
}

function written(part: Shape | string): string {
  if (typeof part === 'string') return escapeXml(part);
  const attributes = Object.entries(part.attributes).map(([name, value]) => ` ${name}="${escapeXml(`${value}`)}"`);
  return `<${part.tag}${attributes.join('')}>${part.children.map(written).join('')}</${part.tag}>`;
}
