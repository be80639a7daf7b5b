// Building elements without a framework, and without a string that is parsed as HTML: texts of a specification stay text.

type Attribute = string | number | boolean | undefined | ((event: never) => void);

/**
 * An element with attributes, listeners (`onclick: (event) => …`) and children. An attribute that is `false` or
 * undefined is left out, one that is `true` is present without a value.
 */
export function h<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  attributes: Readonly<Record<string, Attribute>> = {},
  ...children: readonly (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const element = document.createElement(tag);
  apply(element, attributes);
  element.append(...children);
  return element;
}

/** Text whose parts in backticks become `code` elements. */
export function withCode(text: string): (Node | string)[] {
  return text.split(/`([^`]*)`/).map((part, at) => (at % 2 === 1 ? h('code', {}, part) : part));
}

/** Text with names in backticks. It is never parsed as HTML. */
export function rich(text: string): (Node | string)[] {
  const unbroken = (part: string): string => part.replace(/(?<=\d) (?=(?:ms|s|min|h)\b)/g, '\u00a0');
  return withCode(text).map((part) => (typeof part === 'string' ? unbroken(part) : part));
}

/** As {@link h}, for a button that submits nothing. */
export function button(attributes: Readonly<Record<string, Attribute>>, ...children: readonly (Node | string)[]): HTMLButtonElement {
  return h('button', { type: 'button', ...attributes }, ...children);
}

/** As {@link h}, for SVG. */
export function svg<Tag extends keyof SVGElementTagNameMap>(
  tag: Tag,
  attributes: Readonly<Record<string, Attribute>> = {},
  ...children: readonly (Node | string)[]
): SVGElementTagNameMap[Tag] {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  apply(element, attributes);
  element.append(...children);
  return element;
}

function apply(element: Element, attributes: Readonly<Record<string, Attribute>>): void {
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') element.addEventListener(name.slice(2), value as EventListener);
    else if (value === true) element.setAttribute(name, '');
    else if (value !== undefined && value !== false) element.setAttribute(name, String(value));
  }
}

/** A canvas sized in CSS pixels and sharp on screens with more device pixels than that. */
export function sizeCanvas(canvas: HTMLCanvasElement, width: number, height: number): CanvasRenderingContext2D {
  const ratio = window.devicePixelRatio || 1;
  const [deviceWidth, deviceHeight] = [Math.round(width * ratio), Math.round(height * ratio)];
  if (canvas.width !== deviceWidth) canvas.width = deviceWidth;
  if (canvas.height !== deviceHeight) canvas.height = deviceHeight;
  canvas.style.width = `${width}px`;
  canvas.style.height = `${height}px`;
  const context = canvas.getContext('2d');
  if (!context) throw new Error("this browser can't draw on a canvas");
  context.setTransform(ratio, 0, 0, ratio, 0, 0);
  context.clearRect(0, 0, width, height);
  return context;
}

/** A collapsible table that is built when it is opened, and rebuilt by `refresh` while it is open. */
export function tableBesideChart(
  summary: string,
  head: readonly string[],
  rows: () => readonly (readonly string[])[],
): { readonly element: HTMLElement; readonly refresh: () => void } {
  const holder = h('div', { class: 'table-holder', tabindex: 0, role: 'region', 'aria-label': summary });
  const refresh = (): void => {
    if (!element.open) return;
    holder.replaceChildren(
      h(
        'table',
        {},
        h('thead', {}, h('tr', {}, ...head.map((text) => h('th', { scope: 'col' }, text)))),
        h('tbody', {}, ...rows().map((row) => h('tr', {}, ...row.map((text) => h('td', {}, text))))),
      ),
    );
  };
  const element = h('details', { class: 'as-table', ontoggle: refresh }, h('summary', {}, summary), holder);
  return { element, refresh };
}
