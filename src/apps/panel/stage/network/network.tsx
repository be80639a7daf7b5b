// The picture of a network of up to some hundred nodes: each node, each link, and the messages on them.

import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import type { LinkView, TopologyView } from '../../../../output/editor-api/view-model.ts';
import { FactMarks } from '../fact-mark.tsx';
import type { Film } from '../film.ts';
import { translate } from '../geometry.ts';
import { icons, Key } from '../icons.tsx';
import { Legend } from '../legend.tsx';
import { classes, prefersStillness } from '../page.ts';
import type { PictureProps } from '../picture.ts';
import { listToldStandings } from '../standings.ts';
import { drawSubjectKey, listFaultKeys } from '../subject-keys.tsx';
import { drawArrows, listArrowKeys } from './arrows.tsx';
import { drawBacking } from './backing.tsx';
import { drawBlamed, drawBlamedKey, listBlamed } from './blamed.tsx';
import { drawConnections, withConnections } from './connections.tsx';
import { listEvidence } from './evidence.tsx';
import { NetworkLabels } from './labels.ts';
import { Land } from './land.tsx';
import { NetworkLayout } from './layout.ts';
import { drawLinkLabels, drawLinks, drawRift, drawZoneNames, drawZones } from './links.tsx';
import { drawMessages, mergeFlights } from './messages.tsx';
import { drawNodes } from './nodes.tsx';
import { drawHulls, drawNewLinks, drawPlate, listNewLinks } from './parts.tsx';
import { chooseShape, followsArrows, isCrowded } from './shape.ts';

/** The links of a larger mesh would only be a gray area. */
const maxMeshDrawn = 12;

export function Network(props: PictureProps): VNode {
  const { film, timeMs, moment, size, view, selected, choose } = props;
  const { flights } = film;
  const history = film.account.explanation?.layerHistory;
  const topology = useMemo(() => withConnections(film.topology, history), [film]);
  const { faults } = moment;
  // Each edit and each click brings a new film, mostly of the same network.
  const key = useMemo(() => JSON.stringify([topology, film.pointers?.usual]), [film]);
  const shape = useMemo(
    () =>
      chooseShape(history ? topology : findFirstTopology(film), film.isPredicted ? undefined : firstFaultOf(film), film.pointers?.usual),
    [key],
  );
  const links = useMemo(() => (history ? [] : listLinks(film)), [film]);
  const newLinks = useMemo(() => listNewLinks(film), [film]);
  const layout = useMemo(
    () => new NetworkLayout({ topology, shape, room: { width: size.width * view.k, height: size.height * view.k } }),
    [shape, size, view.k],
  );
  const standings = useMemo(() => listToldStandings(film, timeMs), [faults, film.playback?.situationAt(timeMs)]);
  const labels = useMemo(
    () => new NetworkLabels(film, layout, faults, standings, [...newLinks, ...links]),
    [layout, faults, standings.map(({ isUp }) => isUp).join()],
  );
  const evidence = useMemo(() => listEvidence(film, layout, faults), [layout, faults]);
  const connections = useMemo(() => drawConnections(film, layout, timeMs), [layout, history && timeMs]);
  const ground = useMemo(
    () => [
      drawZones(layout, faults),
      drawHulls(links, layout, labels, faults),
      evidence.map(({ shape }) => shape),
      drawRift(layout, faults),
      <g class={classes(topology.complete && film.isPredicted && 'implied')}>{drawLinks(topology, links, layout, faults, choose)}</g>,
      drawNewLinks(film, newLinks, layout, faults),
    ],
    [labels, choose],
  );
  const backing = useMemo(() => drawBacking(props, layout), [layout, moment]);
  const arrows = useMemo(() => drawArrows(props, layout), [layout, moment]);
  const nodes = useMemo(
    () => [
      drawLinkLabels(labels),
      drawZoneNames(labels, choose),
      labels.plates.map((plate) => drawPlate(plate, moment)),
      drawNodes(props, layout, labels),
      labels.marks.map((mark) => <FactMarks {...mark} />),
    ],
    [labels, moment, selected, choose, film.sampleAt(timeMs)],
  );
  // Nodes and zones have captions.
  const ofDomains = faults.bands.filter(({ domain }) => topology.domains?.some(({ name }) => name === domain));
  const blamed = listBlamed(film, timeMs);
  const keys = [
    drawBlamedKey(blamed, film),
    drawSubjectKey(film, labels.listUnplacedFacts()),
    ...listFaultKeys(film, ofDomains),
    ...[...connections, ...evidence].map(({ key }) => key),
    ...listArrowKeys(props),
    layout.indexedGroup !== undefined && <span>{`[i] is ${layout.indexedGroup}[i]`}</span>,
    newLinks.length > 0 && <Key path={icons.line} look="good" text={film.isPredicted ? 'the fix adds it' : 'new link'} />,
    faults.stranded.size > 0 && <Key path={icons.dot} look="bad dotted" text="cut off" />,
    topology.nodes.some(({ isSinglePoint }, node) => isSinglePoint && !faults.conditionOf(node)) && (
      <Key path={icons.dot} look="warn" text="its loss alone splits the network" />
    ),
    links.some((link) => link.isSinglePoint && faults.carries(link)) && (
      <Key path={icons.line} look="warn" text="its cut alone splits the network" />
    ),
    moment.culprits.length > 0 && <Key path={icons.dot} look="bad" text="broke here" />,
    isCrowded(topology) && !topology.complete && <span>too many links to draw</span>,
    backing.length > 0 && <Key path={icons.arrow} text="led to this decision" />,
  ];
  const isStill = prefersStillness();
  const flying = blamed.length > 0 ? [] : mergeFlights(flights.at(timeMs), isStill);
  return (
    <>
      <svg class="picture" {...size} role="group" aria-label={`The network of ${topology.system}`}>
        <g transform={translate(view)}>
          {shape.isMap && <Land topology={topology} points={layout.points} width={size.width * view.k} height={size.height * view.k} />}
          <g>{ground}</g>
          <g>{connections.map(({ shape }) => shape)}</g>
          <g>{backing}</g>
          <g>{arrows}</g>
          <g>{drawMessages(flying, flights.types, layout, isStill)}</g>
          <g>{drawBlamed(blamed, layout, labels)}</g>
          <g>{nodes}</g>
        </g>
      </svg>
      <Legend {...props} flying={flying} keys={keys} usualLabel={topology.complete ? describeMesh(film) : labels.usualLabel} />
    </>
  );
}

/** The nodes keep the places of the previous run if it had the same ones. */
function findFirstTopology({ topology, previous }: Film): TopologyView {
  return previous && JSON.stringify(previous.topology.nodes) === JSON.stringify(topology.nodes) ? previous.topology : topology;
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

/** Where every two nodes are linked, a run has only the links that it uses, and a prediction shows only those under the pointer. */
function listLinks({ topology, flights, isPredicted, run, pointers }: Film): readonly LinkView[] {
  if (isCrowded(topology)) return [];
  if (followsArrows(topology, pointers?.usual) && run.bands.every(({ reach }) => !reach)) return [];
  if (!topology.complete) return topology.links;
  const nodes = [...topology.nodes.keys()];
  const cuts = run.bands.filter(({ reach }) => reach?.kind === 'links');
  const isTelling = (ends: readonly number[]): boolean =>
    nodes.length <= maxMeshDrawn || cuts.some((cut) => ends.every((end) => cut.nodes.includes(end)));
  const pairs = isPredicted
    ? nodes.flatMap((to) => nodes.slice(0, to).map((from) => [from, to] as const)).filter(isTelling)
    : flights.listTalks(-1, Infinity).map(({ ends }) => ends);
  return pairs.map(([from, to]) => ({ from, to, directed: false, label: '' }));
}

function describeMesh({ run: { topology } }: Film): string {
  return topology.nodes.length < 3 ? '' : ['all linked', topology.links[0]?.label].filter(Boolean).join(', ');
}
