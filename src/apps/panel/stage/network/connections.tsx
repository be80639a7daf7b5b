// The connections of the layer that has split, in place of the links, and the members that they leave out.

import type { VNode } from 'preact';
import type { LayerHistory } from '../../../../findings/explanation/layer-history.ts';
import type { TopologyView } from '../../../../output/editor-api/view-model.ts';
import { ofFacts } from '../fact-mark.tsx';
import type { Film } from '../film.ts';
import { pathOf } from '../geometry.ts';
import { icons, Key } from '../icons.tsx';
import { classes } from '../page.ts';
import type { Evidence } from './evidence.tsx';
import type { NetworkLayout } from './layout.ts';
import { isCrowded } from './shape.ts';

/** A network with every connection that there has been as a link. It gives the nodes their places. */
export function withConnections(topology: TopologyView, history: LayerHistory | undefined): TopologyView {
  if (!history) return topology;
  const ends = new Map(history.connections.map(([from, to]) => [`${from} ${to}`, { from, to, directed: false, label: '' }]));
  return { ...topology, complete: false, omitsLinks: undefined, links: [...ends.values()] };
}

export function drawConnections({ account }: Film, layout: NetworkLayout, timeMs: number): Evidence[] {
  const history = account.explanation?.layerHistory;
  if (!history) return [];
  const last = history.connections.reduce((latest, [, , , to]) => Math.max(latest, to), history.cutOff.at(-1)?.[2] ?? 0);
  const time = Math.min(timeMs * 1e6, last - 1);
  const cutOff = history.cutOff.flatMap(([node, from, to]) => (from <= time && time < to ? node : []));
  const current = history.connections.filter(([, , from, to]) => from <= time && time < to);
  // In a crowd, only those of the members that are cut off can be told apart.
  const outside = new Set(cutOff);
  const drawn = isCrowded(layout.input.topology) ? current.filter(([one, other]) => outside.has(one) || outside.has(other)) : current;
  const lines: Evidence = {
    shape: (
      <g class={classes('connections', layout.radius < 9 && 'thin', drawn.length > 300 && 'faint')}>
        <g class="stage-link whole">
          <path d={drawn.map(([one, other]) => pathOf(layout.curveOf(one, other))).join('')} />
        </g>
      </g>
    ),
    key: <Key path={icons.line} text={`a connection of ${history.layer}`} />,
  };
  return cutOff.length === 0 ? [lines] : [lines, markCutOff(account, layout, cutOff)];
}

function markCutOff({ facts }: Film['account'], { points, radius }: NetworkLayout, nodes: readonly number[]): Evidence {
  const told = facts.flatMap(({ fact, number }) => (fact.kind === 'split-layer' ? number : []));
  const shape: VNode = (
    <g class="evidence bad cut-off" {...ofFacts(told)}>
      {nodes.map((node) => (
        <circle cx={points[node]?.x} cy={points[node]?.y} r={radius + 4} />
      ))}
    </g>
  );
  return { shape, key: <Key path={icons.dot} look="bad" text="up, but cut off" /> };
}
