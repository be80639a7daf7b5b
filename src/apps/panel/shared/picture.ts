// Exports parts of the page as a standalone SVG with their current colors, fonts and texts.

import { svg } from './dom.ts';

/** Space around the content, in pixels. */
const margin = 12;

/** The style properties that are copied for each SVG element. */
const drawn = [
  ...['fill', 'fill-opacity', 'stroke', 'stroke-width', 'stroke-dasharray', 'opacity', 'visibility', 'marker-end'],
  ...['font-family', 'font-size', 'font-weight', 'text-anchor', 'paint-order', 'dominant-baseline'],
  ...['stroke-linecap', 'stroke-linejoin', 'stroke-opacity', 'fill-rule'],
];

/** Renders elements to SVG in their positions on the page, omitting hidden ones. */
export function pictureOf(elements: readonly Element[]): string {
  const boxes = elements.map((element) => element.getBoundingClientRect()).filter(({ width }) => width > 0);
  const left = Math.min(...boxes.map((box) => box.left)) - margin;
  const top = Math.min(...boxes.map((box) => box.top)) - margin;
  const width = Math.max(...boxes.map((box) => box.right)) + margin - left;
  const height = Math.max(...boxes.map((box) => box.bottom)) + margin - top;
  const picture = svg('svg', { width, height, viewBox: `0 0 ${width} ${height}` });
  picture.append(svg('rect', { width, height, fill: getComputedStyle(document.body).backgroundColor }));
  for (const element of elements) copy(element, picture, -left, -top);
  return new XMLSerializer().serializeToString(picture);
}

/** Adds an element and its descendants to the picture, offset by (dx, dy). */
function copy(element: Element, picture: SVGElement, dx: number, dy: number): void {
  const style = getComputedStyle(element);
  const box = element.getBoundingClientRect();
  const isClosed = element instanceof HTMLDetailsElement && !element.open;
  const isControl = element.matches('.tab, .stage-tools');
  if (isClosed || isControl || style.display === 'none' || style.visibility === 'hidden' || box.width === 0) return;
  const place = { x: box.left + dx, y: box.top + dy, width: box.width, height: box.height };
  if (element instanceof SVGSVGElement) {
    picture.append(drawing(element, place));
    return;
  }
  // A drawing that scrolls is saved whole, in the room of its frame.
  if (element.matches('.sheet, .served-rows')) {
    const content = (element.firstElementChild as Element).getBoundingClientRect();
    const scale = Math.min(1, box.width / content.width, box.height / content.height);
    const at = { x: Math.max(content.left, box.left) + dx, y: Math.max(content.top, box.top) + dy };
    for (const layer of [...element.querySelectorAll('svg')].reverse())
      picture.append(drawing(layer, { ...at, width: scale * layer.clientWidth, height: scale * layer.clientHeight }));
    return;
  }
  if (element instanceof HTMLCanvasElement) {
    picture.append(svg('image', { ...place, href: element.toDataURL() }));
    return;
  }
  frame(style, place, picture);
  for (const child of element.childNodes) {
    if (child instanceof Element) copy(child, picture, dx, dy);
    else if (child instanceof Text) lines(child, style, picture, dx, dy);
  }
}

type Place = Readonly<Record<'x' | 'y' | 'width' | 'height', number>>;

/** Clones an SVG with its computed styles inlined, because the style sheet isn't exported. */
function drawing(original: SVGSVGElement, place: Place): SVGElement {
  const clone = original.cloneNode(true) as SVGSVGElement;
  const sources = [original, ...original.querySelectorAll('*')];
  const targets = [clone, ...clone.querySelectorAll('*')];
  sources.forEach((source, at) => {
    const style = getComputedStyle(source);
    const target = targets[at] as SVGElement;
    target.removeAttribute('class');
    target.removeAttribute('style');
    // Use attributes, because the page's content security policy forbids inline styles.
    for (const name of drawn) target.setAttribute(name, style.getPropertyValue(name));
    if (style.display === 'none') target.setAttribute('display', 'none');
  });
  for (const [name, value] of Object.entries(place)) clone.setAttribute(name, String(value));
  return clone;
}

function frame(style: CSSStyleDeclaration, { x, y, width, height }: Place, picture: SVGElement): void {
  const border = Number.parseFloat(style.borderBottomWidth);
  const isFilled = !/^(?:transparent|rgba\(.*, 0\))$/.test(style.backgroundColor);
  if (border > 0 || isFilled) {
    const rx = Math.min(height / 2, Number.parseFloat(style.borderBottomLeftRadius) || 0);
    const fill = isFilled ? style.backgroundColor : 'none';
    const stroke = border > 0 ? style.borderBottomColor : 'none';
    picture.append(svg('rect', { x, y, width, height, rx, fill, stroke, 'stroke-width': border }));
  } else if (Number.parseFloat(style.borderTopWidth) > 0) {
    picture.append(svg('path', { d: `M${x} ${y}h${width}`, stroke: style.borderTopColor }));
  }
}

/** Copies a text node line by line, as the page wraps it. */
function lines(node: Text, style: CSSStyleDeclaration, picture: SVGElement, dx: number, dy: number): void {
  const range = document.createRange();
  let line: { text: string; box: DOMRect; right: number } | undefined;
  const end = (): void => {
    if (!line || line.text.trim() === '') return;
    const { box, right, text } = line;
    const place = { x: box.left + dx, y: box.top + box.height / 2 + dy, textLength: right - box.left, 'dominant-baseline': 'central' };
    const font = { 'font-family': style.fontFamily, 'font-size': style.fontSize, 'font-weight': style.fontWeight };
    const element = svg('text', { ...place, ...font, fill: style.color });
    element.textContent = text.trimEnd();
    picture.append(element);
  };
  for (const { index, 0: word } of node.data.matchAll(/\S+\s*/g)) {
    range.setStart(node, index);
    range.setEnd(node, index + word.trimEnd().length);
    const [box] = range.getClientRects();
    if (!box) continue;
    if (line && Math.abs(line.box.top - box.top) < 2) line = { text: line.text + word, box: line.box, right: box.right };
    else {
      end();
      line = { text: word, box, right: box.right };
    }
  }
  end();
}
