// The menu of a node, link or zone.

import type { VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Point } from './geometry.ts';

export interface MenuItem {
  readonly title: string;
  /** The line that it adds to the scenario. */
  readonly line?: string;
  readonly act: () => void;
}

interface MenuProps {
  readonly items: readonly MenuItem[];
  /** In the coordinates of the window. */
  readonly place: Point;
  readonly close: () => void;
}

export function Menu({ items, place, close }: MenuProps): VNode {
  const self = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const menu = self.current as HTMLDivElement;
    const opener = document.activeElement as HTMLElement | null;
    menu.style.left = `${Math.max(4, Math.min(place.x + 6, document.documentElement.clientWidth - menu.offsetWidth - 4))}px`;
    menu.style.top = `${Math.max(4, Math.min(place.y, innerHeight - menu.offsetHeight - 4))}px`;
    menu.querySelector('button')?.focus({ preventScroll: true });
    return () => opener?.focus({ preventScroll: true });
  }, [place]);
  const onKeyDown = (event: KeyboardEvent): void => {
    event.stopPropagation();
    if (event.key === 'Escape' || event.key === 'Tab') close();
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const buttons = [...(self.current?.querySelectorAll('button') ?? [])];
    buttons.at((buttons.indexOf(event.target as HTMLButtonElement) + step) % buttons.length)?.focus();
  };
  return (
    <div class="stage-menu" role="menu" ref={self} onKeyDown={onKeyDown}>
      {items.map(({ title, line, act }) => (
        <button key={title} type="button" role="menuitem" onPointerEnter={(event) => event.currentTarget.focus()} onClick={act}>
          {title}
          {line && <code>{line}</code>}
        </button>
      ))}
    </div>
  );
}
