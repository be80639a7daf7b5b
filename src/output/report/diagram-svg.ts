import { resultOf } from '../../analysis/services/what-if-answers.ts';
import { counted } from '../../base/units.ts';
import { toneSigns } from '../../findings/tone.ts';
import type { MappedOverview } from '../../pipeline/mapped-overview.ts';
import { diagramOf } from '../diagram/boxes.ts';
import { focusedOn, openingFocus } from '../diagram/diagram.ts';
import { tellHeadline } from '../diagram/headline-story.ts';
import { layoutOf, sizes } from '../diagram/layout.ts';
import { addVerdicts, findFailureBeyondMap, openingComponent, openingFailure, selectionOf } from '../diagram/opening.ts';
import { Picture } from '../diagram/picture.ts';
import { pathToCause, predictedStory } from '../diagram/predicted-story.ts';
import { fittedLines, fontSize, type Palette, type Shape, shape } from '../diagram/shapes.ts';
import { clockText, frameAt } from '../diagram/story.ts';
import { headlineSentence, verdictMarks } from './overview-parts.ts';
import { writeShape } from './xml.ts';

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
  pause: '#17569c',
  pauseTint: '#e6f0fb',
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
  return `${writeShape(shape('svg', root, shape('rect', { ...size, fill: palette.paper }), ...parts))}\n`;
}

function partsOf({ overview, map }: MappedOverview): Shape[] {
  const title = paragraph(`${verdictMarks[overview.headline.verdict]} ${headlineSentence(overview, overview.headline, false)}`, true);
  if (map === null) return [title];
  const selection = selectionOf(map, openingFailure(overview, map));
  const [result, root] = [addVerdicts(overview, map, selection, resultOf(map, selection)), openingComponent(overview)];
  const whole = diagramOf(map);
  const diagram = focusedOn(whole, openingFocus(whole, root), pathToCause(result, root));
  const failure = findFailureBeyondMap(overview, map);
  const story = failure ? tellHeadline(overview, map, diagram, failure) : predictedStory(overview, map, diagram, selection, result);
  const steps = [
    ...story.steps.map(({ time, text }, at) => paragraph(`${at + 1}. ${clockText(time)} ${text}`, false)),
    ...story.endings.map(({ tone, text }) => paragraph(`${toneSigns[tone][0]} ${text}`, true)),
  ];
  return [
    title,
    new Picture(layoutOf(diagram), frameAt(story, 0), palette).draw(),
    ...(diagram.omitted > 0 ? [paragraph(`The system has ${counted(diagram.omitted, 'more part')}.`, false)] : []),
    ...steps,
  ];
}

function paragraph(text: string, isBold: boolean): Shape {
  const lines = fittedLines(text, sizes.column, 4, isBold).map((line, at) => shape('text', { y: 14 + 18 * at }, line));
  const font = { 'font-size': fontSize, 'font-weight': isBold ? 700 : 400, fill: palette.text };
  return shape('svg', { width: sizes.column, height: 18 * lines.length, ...font }, ...lines);
}
