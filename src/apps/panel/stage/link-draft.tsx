// Drawing and deleting links in any picture of nodes, with the pointer or the keyboard.

import type { RefObject, VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { coordinates, distance, type Point } from './geometry.ts';
import type { LinkEditor } from './host.ts';
import { readEnds } from './picture.ts';

/** In the coordinates of the frame. */
type Line = readonly [Point, Point];

/** A shorter move is a click. */
const minDrag = 8;

export function LinkDraft({ frame, editor }: { readonly frame: RefObject<HTMLElement | null>; readonly editor: LinkEditor }): VNode | null {
  const [line, setLine] = useState<Line | null>(null);
  useEffect(() => new Gestures(frame.current as HTMLElement, editor, setLine).listen(), [editor]);
  if (!line) return null;
  return (
    <svg class="link-draft" aria-hidden="true">
      <path class="new-link proposed bold" d={`M${line.map(coordinates).join('L')}`} />
    </svg>
  );
}

class Gestures {
  /** `pressed` is where the pointer went down. */
  private start: { readonly node: number; readonly center: Point; readonly pressed: Point | null } | null = null;
  private ends: readonly [number, number] | null = null;

  constructor(
    private readonly frame: HTMLElement,
    private readonly editor: LinkEditor,
    private readonly draw: (line: Line | null) => void,
  ) {}

  /** Returns the function that stops it. */
  listen(): () => void {
    const { frame } = this;
    const abort = new AbortController();
    const options: AddEventListenerOptions = { signal: abort.signal, capture: true };
    frame.addEventListener('mousedown', (event) => this.press(event), options);
    frame.addEventListener('focusin', ({ target }) => this.start?.pressed === null && this.aim(target, centerOf(target)), options);
    frame.addEventListener('keydown', (event) => this.type(event), options);
    addEventListener('mousemove', (event) => this.move(event), options);
    addEventListener('mouseup', () => this.finish(Boolean(this.start?.pressed)), options);
    return () => {
      abort.abort();
      this.draw(null);
    };
  }

  private press(event: MouseEvent): void {
    if (event.button !== 0) return;
    this.begin(event.target, event);
    // The picture would pan.
    if (this.start) event.stopPropagation();
  }

  private move(event: MouseEvent): void {
    const pressed = this.start?.pressed;
    if (pressed && distance(pressed, event) >= minDrag) this.aim(event.target, event);
  }

  private type(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === 'Escape') this.finish(false);
    if (event.key === 'Delete' || event.key === 'Backspace') this.remove(event.target as Element);
    if (event.key.toLowerCase() !== 'l') return;
    if (this.start) this.finish(true);
    else this.begin(event.target, null);
  }

  /** The menu of a link without a line of its own offers to cut it instead. */
  private remove(element: Element): void {
    const [from, to] = readEnds(element, 'link');
    if (from === undefined || to === undefined) return;
    const removal = this.editor.offerRemoval(from, to);
    if (removal) removal.act();
    else element.dispatchEvent(new MouseEvent('click'));
  }

  private begin(element: EventTarget | null, pressed: Point | null): void {
    const [node] = readEnds(element, 'node');
    this.finish(false);
    if (node !== undefined) this.start = { node, center: centerOf(element), pressed };
  }

  private aim(element: EventTarget | null, pointer: Point): void {
    if (!this.start) return;
    const [node] = readEnds(element, 'node');
    const corner = this.frame.getBoundingClientRect();
    const inFrame = ({ x, y }: Point): Point => ({ x: x - corner.x, y: y - corner.y });
    this.ends = node === undefined || node === this.start.node ? null : [this.start.node, node];
    this.editor.preview(this.ends);
    this.draw([inFrame(this.start.center), inFrame(this.ends ? centerOf(element) : pointer)]);
  }

  private finish(adds: boolean): void {
    if (!this.start) return;
    if (adds && this.ends) this.editor.add(this.ends);
    this.start = null;
    this.ends = null;
    this.editor.preview(null);
    this.draw(null);
  }
}

function centerOf(element: EventTarget | null): Point {
  const { x, y, width, height } = ((element as Element).closest('[data-target]') ?? (element as Element)).getBoundingClientRect();
  return { x: x + width / 2, y: y + height / 2 };
}
