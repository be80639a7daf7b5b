// The picture of a network of up to some hundred nodes: each node, each link, and the messages on them.

import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import type { LinkView } from '../../../../output/editor-api/view-model.ts';
import type { Film } from '../film.ts';
import { translate } from '../geometry.ts';
import { Legend } from '../legend.tsx';
import { measure, prefersStillness } from '../page.ts';
import type { PictureProps } from '../picture.ts';
import { NetworkLayout } from './layout.ts';
import { drawLinkLabels, drawLinks, drawRift, drawZoneNames, drawZones } from './links.tsx';
import { drawMessages, mergeFlights } from './messages.tsx';
import { drawNodes } from './nodes.tsx';
import { chooseShape } from './shape.ts';

export function Network(props: PictureProps): VNode {
  const { film, timeMs, moment, size, view, selected, choose } = props;
  const { topology, shown, flights } = film;
  const { faults } = moment;
  const shape = useMemo(() => chooseShape(topology, firstFaultOf(film)), [film]);
  const links = useMemo(() => listLinks(film), [film]);
  const layout = useMemo(() => {
    const room = { width: size.width * view.k, height: size.height * view.k };
    return new NetworkLayout({ topology, shape, room, widestLabelsOf: (node) => shown.widestLabelsOf(node), measure });
  }, [shape, size, view.k]);
  const ground = useMemo(
    () => [drawZones(layout, faults), drawRift(layout, faults), drawLinks(topology, links, layout, faults, choose)],
    [layout, faults, choose],
  );
  const nodes = useMemo(
    () => [drawLinkLabels(layout), drawZoneNames(layout, choose), drawNodes(props, layout)],
    [layout, moment, selected, choose, film.wave && timeMs],
  );
  const isStill = prefersStillness();
  const flying = mergeFlights(flights.at(timeMs), isStill);
  return (
    <>
      <svg class="picture" {...size} role="group" aria-label={`The network of ${topology.system}`}>
        <g transform={translate(view)}>
          <g>{ground}</g>
          <g>{drawMessages(flying, flights.types, layout, isStill)}</g>
          <g>{nodes}</g>
        </g>
      </svg>
      <Legend {...props} flying={flying} usualLabel={layout.usualLabel} />
    </>
  );
}

/** Byzantine nodes that begin together are one fault. */
function firstFaultOf({ run: { bands } }: Film): Film['run']['bands'][number] | undefined {
  const [first] = bands;
  if (first?.kind !== 'byzantine') return first;
  return {
    ...first,
    nodes: bands.filter(({ kind, fromMs }) => kind === first.kind && fromMs === first.fromMs).flatMap(({ nodes }) => nodes),
  };
}

/** Where every two nodes are linked, only the links that the run uses are drawn. */
function listLinks({ topology, flights }: Film): readonly LinkView[] {
  return topology.complete ? flights.listPairs().map(([from, to]) => ({ from, to, directed: false, label: '' })) : topology.links;
}
