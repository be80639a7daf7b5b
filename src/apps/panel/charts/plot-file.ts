/* The entry point of plot.cjs, which only `--plot` loads. */

import { parseHTML } from 'linkedom';
import type { ChartSheet } from '../../../findings/chart.ts';
import { type Shape, shape } from '../../../output/diagram/shapes.ts';
import type { ChartLook } from './draw-chart.ts';
import { drawSheet, stack } from './draw-sheet.ts';

/** Those of Okabe and Ito, without their yellow, which is too pale on white. */
const series: readonly string[] = ['#0072b2', '#d55e00', '#009e73', '#cc79a7', '#e69f00', '#56b4e9', '#000000'];
const colors: ChartLook['colors'] = { text: '#1f2328', muted: '#57606a', paper: '#ffffff' };
const border: number = 16;

/** An SVG file with the sheets below each other. */
export function drawPlotFile(sheets: readonly ChartSheet[]): Shape {
  const { document } = parseHTML('<html></html>');
  const look: ChartLook = { document, width: sheets.some(({ charts }) => charts.length > 1) ? 980 : 640, height: 340, colors, series };
  const drawn = stack(
    sheets.map((sheet) => drawSheet(sheet, look)),
    look,
  );
  const [width, height] = [look.width + 2 * border, drawn.height + 2 * border];
  const page = { xmlns: 'http://www.w3.org/2000/svg', width, height, viewBox: `0 0 ${width} ${height}`, 'font-family': 'sans-serif' };
  const content = shape('g', { transform: `translate(${border} ${border})` }, toShape(drawn.element));
  return shape('svg', page, shape('rect', { width, height, fill: colors.paper }), content);
}

/** The document would write HTML, which lets characters through that XML forbids. */
function toShape(element: Element): Shape {
  const attributes = Object.fromEntries([...element.attributes].map(({ name, value }) => [name, value]));
  const children = [...element.childNodes].map((child) =>
    child.nodeType === child.ELEMENT_NODE ? toShape(child as Element) : (child.textContent ?? ''),
  );
  return shape(element.localName as Shape['tag'], attributes, ...children);
}
