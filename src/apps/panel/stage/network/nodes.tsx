// The nodes of a network, with their state and captions.

import type { VNode } from 'preact';
import { statusText } from '../../shared/fault-words.ts';
import { anchorX } from '../captions.ts';
import { ofFacts } from '../fact-mark.tsx';
import type { Condition } from '../faults.ts';
import { type Point, translate } from '../geometry.ts';
import { icons, lookOfCamp } from '../icons.tsx';
import { classes } from '../page.ts';
import { asButton, type PictureProps } from '../picture.ts';
import type { Label } from '../shown.ts';
import { lineHeight, type NetworkLabels, type NodeCaption } from './labels.ts';
import type { NetworkLayout } from './layout.ts';
import { listSharedLabels } from './parts.tsx';

/** With more nodes, the Tab key would be trapped. The list in the state view reaches them all. */
export const maxTabStops = 30;

export const conditionIcons: Readonly<Record<Exclude<Condition, 'byzantine'>, string>> = {
  crash: icons.cross,
  pause: icons.pause,
  omission: icons.warning,
  slow: icons.hourglass,
  clock: icons.warning,
};

export interface NodeState {
  readonly condition: Condition | undefined;
  readonly isStranded: boolean;
  readonly leads: boolean;
  readonly camp: number;
  readonly labels: readonly Label[];
}

export function drawNodes({ film, timeMs, moment, selected, choose }: PictureProps, layout: NetworkLayout, texts: NetworkLabels): VNode[] {
  const { faults, shown, camps, culprits } = moment;
  const { nodes } = film.topology;
  const shared = new Map(
    texts.plates.flatMap((plate) => {
      const labels = listSharedLabels(plate, moment);
      return plate.standing.nodes.map((node) => [node, labels] as const);
    }),
  );
  const drawn = nodes.map(({ name, isSinglePoint }, node) => {
    const condition = faults.conditionOf(node);
    const isSilent = condition === 'crash' || condition === 'byzantine';
    const state = {
      condition,
      leads: condition !== 'crash' && shown.leads(node),
      isStranded: faults.stranded.has(node),
      camp: camps.get(node) ?? -1,
      labels: isSilent ? [] : film.listLabels(node, timeMs),
    };
    const look = classes('stage-node', condition, state.leads && 'leader', state.camp >= 0 && lookOfCamp(state.camp).hue);
    const caption = texts.ofNodes.get(node);
    const isCrossed = condition === 'crash' && texts.named.has(node) && layout.innerTexts[node] !== name;
    const own = state.labels
      .slice(0, caption?.labels)
      .filter((label) => !shared.get(node)?.some((each) => each.name === label.name && each.text === label.text));
    return (
      <g
        key={name}
        {...ofFacts(texts.factsOf([node]))}
        class={classes(
          look,
          texts.named.has(node) && 'named',
          node === selected && 'selected',
          culprits.includes(node) && 'culprit',
          state.isStranded && 'stranded',
          isSinglePoint && !condition && 'single-point',
        )}
      >
        <g
          transform={translate(layout.points[node] as Point)}
          {...asButton(describeNode(name, state), { kind: 'node', node }, choose)}
          tabindex={nodes.length <= maxTabStops || node === Math.max(0, selected) ? 0 : -1}
        >
          {drawBody(isCrossed ? '' : (layout.innerTexts[node] ?? ''), state, layout.radius)}
          <title>{describeNode(name, state)}</title>
        </g>
        {caption && drawCaption(caption, own, layout.points[node] as Point)}
      </g>
    );
  });
  // In a crowd, a name can lie on other nodes.
  const isOnTop = (node: number): boolean => nodes.length > maxTabStops && texts.named.has(node);
  return [...drawn.filter((_, node) => !isOnTop(node)), ...drawn.filter((_, node) => isOnTop(node))];
}

export function describeNode(name: string, { condition, isStranded, leads, camp, labels }: NodeState): string {
  const parts = [
    statusText(condition ?? 'up'),
    isStranded && 'cut off',
    leads && 'leader',
    camp >= 0 && `decided ${lookOfCamp(camp).letter}`,
    ...labels.map((label) => `${label.name} ${label.text}`),
  ];
  return `${name}: ${parts.filter(Boolean).join(', ')}`;
}

export function drawBody(name: string, state: NodeState, radius: number): VNode {
  const lies = state.condition === 'byzantine';
  const corners = [0, 1, 2, 3, 4, 5].map(
    (at) => `${1.12 * radius * Math.sin((at * Math.PI) / 3)} ${1.12 * radius * Math.cos((at * Math.PI) / 3)}`,
  );
  return (
    <>
      <circle class="halo" r={radius + Math.min(6, radius / 2 + 1)} />
      {lies ? <path class="body" d={`M${corners.join('L')}Z`} /> : <circle class="body" r={radius} />}
      {lies && radius >= 9 && (
        <path
          class="mask"
          d={icons.mask}
          transform={name ? `translate(0 ${-radius / 2}) scale(${radius / 27})` : `scale(${radius / 16})`}
        />
      )}
      {name && (
        <text class="name" y={lies ? 4 : 0}>
          {name}
        </text>
      )}
      {state.condition === 'crash' && !name && radius >= 11 ? (
        <path class="cut-mark" d={icons.cross} transform={`scale(${radius / 14})`} />
      ) : (
        drawBadges(state, radius)
      )}
    </>
  );
}

function drawBadges({ condition, leads, camp }: NodeState, radius: number): VNode {
  const isSmall = radius < 11;
  const size = Math.max(0.55, Math.min(1, radius / 22));
  const corner = (x: number, y: number): string => `${translate({ x: x * (radius + 4), y: y * (radius + 4) })} scale(${size})`;
  const { shape, letter } = lookOfCamp(Math.max(0, camp));
  return (
    <>
      {condition && condition !== 'byzantine' && (
        <g class="sign condition" transform={isSmall ? `scale(${Math.max(0.4, radius / 11)})` : corner(-0.72, -0.72)}>
          <circle r="11" />
          <path d={conditionIcons[condition]} />
        </g>
      )}
      {leads && (
        <g class="sign crown" transform={corner(0.72, -0.72)}>
          <circle r="11" />
          <path d={icons.crown} transform="scale(.8)" />
        </g>
      )}
      {camp >= 0 && radius >= 20 && (
        <g class="sign camp" transform={translate({ x: 0.62 * radius, y: 0.75 * radius })}>
          <path d={shape} transform="scale(2)" />
          <text>{letter}</text>
        </g>
      )}
      {camp >= 0 && radius < 20 && <path class="camp-shape" d={shape} transform={`scale(${radius / 8})`} />}
    </>
  );
}

function drawCaption(caption: NodeCaption, labels: readonly Label[], node: Point): VNode {
  // With fewer lines than it has room for, it stays close to its node.
  const spare = Math.max(0, caption.labels - labels.length) * lineHeight;
  const top = caption.y + spare * Math.max(0, Math.min(1, (node.y - caption.y) / caption.height));
  const x = anchorX(caption);
  const lineAt = (line: number): number => top + (line + 0.5) * lineHeight;
  return (
    <g class="caption" text-anchor={caption.anchor}>
      {caption.title && (
        <text class="title" x={x} y={lineAt(0)}>
          {caption.title}
        </text>
      )}
      {labels.map(({ name, text }, at) => (
        <text key={name} x={x} y={lineAt(at + (caption.title ? 1 : 0))}>
          {name} <tspan>{text}</tspan>
        </text>
      ))}
    </g>
  );
}
