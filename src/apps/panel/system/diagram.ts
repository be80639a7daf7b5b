// The diagram of places and dependencies, and the timeline of the recovery.

import { componentAt } from '../../../analysis/services/graph.ts';
import { outageAtStart, waitOf } from '../../../analysis/services/timeline/steps.ts';
import type { Selection, WhatIfResult } from '../../../analysis/services/what-if-answers.ts';
import type { WhatIfMap } from '../../../analysis/services/what-if-map.ts';
import { counted } from '../../../base/units.ts';
import { type Diagram, focusedOn, isTooLarge } from '../../../output/diagram/boxes.ts';
import { type Layout, layoutOf } from '../../../output/diagram/layout.ts';
import { Picture } from '../../../output/diagram/picture.ts';
import type { ClickTarget, Palette, Shape } from '../../../output/diagram/shapes.ts';
import { recoveryTimeline } from '../../../output/diagram/timeline.ts';
import { h, svg } from '../shared/dom.ts';
import type { SystemChoices } from './host.ts';

const palette: Palette = {
  text: 'var(--panel-foreground)',
  muted: 'var(--panel-muted)',
  paper: 'var(--panel-background)',
  soft: 'var(--soft)',
  dot: 'var(--dot)',
  good: 'var(--good)',
  warn: 'var(--warn)',
  warnTint: 'var(--warn-tint)',
  bad: 'var(--bad)',
  badTint: 'var(--bad-tint)',
};

/** A wider picture scrolls sideways, because smaller text can't be read. */
const leastScale = 0.75;

export class DiagramView {
  readonly element: HTMLElement;
  private readonly picture = h('div', { class: 'diagram sideways', role: 'group', 'aria-label': 'Diagram' });
  private readonly timeline = h('div', { class: 'recovery' });
  private readonly omitted = h('span', { class: 'note' });
  private layout: Layout | undefined;
  private redraw: () => void = () => undefined;
  private root: number;
  /** The shapes that can be clicked. They are one stop for the Tab key, and the arrow keys move between them. */
  private buttons: SVGElement[] = [];
  private current = 0;

  constructor(
    private readonly map: WhatIfMap,
    private readonly diagram: Diagram,
    opening: number,
    choices: SystemChoices,
    private readonly onClick: (target: ClickTarget) => void,
  ) {
    const services = map.rows.filter(({ component }) => componentAt(map.graph, component).kind === 'service');
    this.root = services.find(({ name }) => name === choices.service)?.component ?? opening;
    const onchange = (): void => {
      choices.service = chooser.value;
      this.root = services[chooser.selectedIndex]?.component ?? opening;
      this.layout = undefined;
      this.current = 0;
      this.redraw();
    };
    const chooser = h(
      'select',
      { onchange },
      ...services.map(({ name, component }) => h('option', { selected: component === this.root }, name)),
    );
    const choice = h('p', { class: 'chips' }, h('label', { hidden: services.length < 2 }, 'Service ', chooser), this.omitted);
    this.element = h('div', {}, ...(isTooLarge(diagram) ? [choice, this.picture] : [this.picture, choice]), this.timeline);
  }

  update(selection: Selection, result: WhatIfResult): void {
    const { map, root } = this;
    this.redraw = () => this.update(selection, result);
    this.layout ??= this.arrange(result);
    const hadFocus = this.picture.contains(document.activeElement);
    this.buttons = [];
    const picture = this.build(new Picture(map, this.layout, selection, result, palette).draw());
    picture.style.minWidth = `${leastScale * this.layout.width}px`;
    this.picture.replaceChildren(picture);
    this.moveTo(this.current, hadFocus);
    const timeline = selection.isByzantine ? null : recoveryTimeline(map.graph, waitOf(result.timeline, root), result.rtoOf(root), palette);
    this.timeline.replaceChildren(
      ...(timeline ? [h('b', {}, `How ${componentAt(map.graph, root).name} recovers`), this.build(timeline)] : []),
    );
  }

  private arrange({ timeline }: WhatIfResult): Layout {
    const shown = focusedOn(this.diagram, this.root, outageAtStart(timeline));
    this.omitted.textContent = shown.omitted === 0 ? '' : `The grid has ${counted(shown.omitted, 'more part')}.`;
    return layoutOf(this.map.graph, shown);
  }

  private moveTo(position: number, takesFocus: boolean): void {
    this.buttons[this.current]?.setAttribute('tabindex', '-1');
    this.current = (position + this.buttons.length) % this.buttons.length;
    this.buttons[this.current]?.setAttribute('tabindex', '0');
    if (takesFocus) this.buttons[this.current]?.focus();
  }

  private build({ tag, attributes, children, target }: Shape): SVGElement {
    const content = children.map((child) => (typeof child === 'string' ? child : this.build(child)));
    if (target === undefined) return svg(tag, attributes, ...content);
    const position = this.buttons.length;
    const onclick = (): void => {
      this.current = position;
      this.onClick(target);
    };
    const onkeydown = (event: KeyboardEvent): void => {
      const [next, previous] = [position + 1, position - 1];
      const goal = { ArrowRight: next, ArrowDown: next, ArrowLeft: previous, ArrowUp: previous, Home: 0, End: -1 }[event.key];
      if (goal === undefined && event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      if (goal === undefined) onclick();
      else this.moveTo(goal, true);
    };
    const role = { role: 'button', tabindex: -1, 'aria-label': target.label, 'aria-pressed': `${target.isFailed}` };
    const element = svg(tag, { ...attributes, ...role, onclick, onkeydown }, ...content);
    this.buttons.push(element);
    return element;
  }
}
