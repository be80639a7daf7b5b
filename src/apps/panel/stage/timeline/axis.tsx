// The parts of a time axis: its ticks, marks and controls.

import type { VNode } from 'preact';
import { momentText } from '../../shared/moment-text.ts';
import { translate } from '../geometry.ts';
import { Icon, icons } from '../icons.tsx';
import { measure } from '../page.ts';
import type { PlacedMark } from './marks.ts';
import { type Player, speeds } from './player.ts';

export const markHeight = 20;
export const axisHeight = 26;
/** The column of the names and controls. */
export const gutter = 124;
/** The usual steps of a time axis, in ms. */
const tickSteps: readonly number[] = [
  ...[0.01, 0.1, 1, 10, 100, 1000].flatMap((unit) => [unit, 2 * unit, 5 * unit]),
  ...[1_000, 60_000].flatMap((unit) => [10 * unit, 30 * unit, 60 * unit, 120 * unit, 300 * unit]),
  ...[12, 24, 120, 720, 8_760].map((hours) => hours * 3_600_000),
].sort((a, b) => a - b);

export function drawControls(player: Player): VNode {
  return (
    <div class="controls">
      <button type="button" aria-label="Step back" title="Step back (←)" onClick={() => player.step(-1, false)}>
        <Icon path={icons.back} look="solid small" />
      </button>
      <button
        type="button"
        class="play"
        aria-label={player.isPlaying ? 'Pause' : 'Play'}
        title="Play or pause (Space)"
        onClick={player.toggle}
      >
        <Icon path={player.isPlaying ? icons.stop : icons.play} look="solid small" />
      </button>
      <button type="button" aria-label="Step forward" title="Step forward (→)" onClick={() => player.step(1, false)}>
        <Icon path={icons.forward} look="solid small" />
      </button>
      <select
        aria-label="Speed"
        title="Speed"
        value={player.speed}
        onChange={(event) => player.setSpeed(Number(event.currentTarget.value))}
      >
        {speeds.map((speed) => (
          <option key={speed} value={speed}>{`${speed}×`}</option>
        ))}
      </select>
    </div>
  );
}

export function drawMark({ kind, text, x, textX }: PlacedMark): VNode {
  return (
    <g class={`time-mark ${kind}`} transform={translate({ x, y: 10 })}>
      <title>{text}</title>
      {kind === 'violation' && <circle r="7" />}
      <path d={{ violation: icons.cross, fault: icons.bolt, event: icons.diamond }[kind]} />
      {textX !== null && <text x={textX}>{text}</text>}
    </g>
  );
}

export function listTicks(
  zeroMs: number,
  fromMs: number,
  toMs: number,
  width: number,
  room: number = 80,
): { x: number; half: number; text: string }[] {
  const scale = width / (toMs - fromMs);
  const step = tickSteps.find((each) => each * scale > room) ?? toMs;
  const first = Math.ceil(fromMs / step);
  const ticks = Array.from({ length: Math.floor((toMs - zeroMs) / step + 1e-9) + 1 - first }, (_, at) => {
    const text = momentText((first + at) * step, step);
    const half = measure(text) / 2;
    return { text, half, x: Math.max(half, Math.min(width - half, (zeroMs + (first + at) * step - fromMs) * scale)) };
  });
  // The last one moves inward to stay whole.
  return ticks.filter(({ x, half }, at) => ticks.slice(at + 1, at + 2).every((next) => x + half < next.x - next.half));
}
