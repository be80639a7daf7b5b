// What a check has found, where no fault shows it: two quorums that share too little, or a path that is too long.

import type { VNode } from 'preact';
import { counted } from '../../../../base/units.ts';
import { makeGraph, reach } from '../../../../theory/graphs/graph.ts';
import type { NumberedFact } from '../account.ts';
import { ofFacts } from '../fact-mark.tsx';
import type { Faults } from '../faults.ts';
import type { Film } from '../film.ts';
import { coordinates, type Point, pathOf } from '../geometry.ts';
import { icons, Key } from '../icons.tsx';
import { angleOf, type NetworkLayout } from './layout.ts';

export interface Evidence {
  readonly shape: VNode;
  readonly key: VNode;
}

export function listEvidence(film: Film, layout: NetworkLayout, faults: Faults): Evidence[] {
  return [...drawQuorums(film, layout), ...drawLongPath(film, layout, faults)];
}

function drawQuorums({ system, account, topology }: Film, { points, center, radius }: NetworkLayout): Evidence[] {
  const quorums = (account.explanation && system?.overview.headline.quorums) || [];
  return quorums.slice(0, 2).map((names, at) => {
    const own = topology.nodes.flatMap(({ name }, node) => (names.includes(name) ? (points[node] as Point) : []));
    const corners = own.sort((a, b) => angleOf(center, a) - angleOf(center, b)).map(coordinates);
    const look = `camp-${at}`;
    return {
      shape: (
        <g class={`evidence ${look}`} {...ofFacts(account.facts.map(({ number }) => number))}>
          <path d={corners.length > 0 ? `M${corners.join('L')}Z` : ''} stroke-width={radius / 2} />
          {own.map(({ x, y }) => (
            <circle cx={x} cy={y} r={radius * (1.2 + 0.25 * at)} />
          ))}
        </g>
      ),
      key: <Key path={icons.dot} look={look} text={at === 0 ? 'one quorum' : 'another, which can decide otherwise'} />,
    };
  });
}

function drawLongPath(film: Film, layout: NetworkLayout, faults: Faults): Evidence[] {
  const told = film.account.facts.find(({ fact }) => fact.kind === 'too-far');
  if (!told) return [];
  const indexOf = (wanted: string): number => film.topology.nodes.findIndex(({ name }) => name === wanted);
  const hops = told.fact.links?.map(([from, to]): Hop => [indexOf(from), indexOf(to)]) ?? findFewestHops(film, told, faults);
  if (hops.length === 0 || hops.flat().includes(-1)) return [];
  const shape = (
    <g class="evidence bad" {...ofFacts([told.number])}>
      <path d={hops.map((hop) => pathOf(layout.curveOf(...hop))).join('')} stroke-width="9" />
      {told.nodes.map((node) => (
        <circle cx={layout.points[node]?.x} cy={layout.points[node]?.y} r={layout.radius + 3} />
      ))}
    </g>
  );
  const text = `${told.fact.links ? 'their route' : 'the shortest path'}, ${counted(hops.length, 'hop')}`;
  return [{ shape, key: <Key path={icons.line} look="bad" text={text} /> }];
}

type Hop = [from: number, to: number];

function findFewestHops({ topology: { nodes, links } }: Film, { fact, nodes: [start, end] }: NumberedFact, faults: Faults): Hop[] {
  if (fact.kind !== 'too-far' || fact.unit !== 'hops' || start === undefined || end === undefined) return [];
  const whole = links.filter((link) => faults.carries(link));
  const back = whole.filter(({ directed }) => !directed).map(({ from, to }) => [to, from] as const);
  const graph = makeGraph(nodes.length, [...whole.map(({ from, to }) => [from, to] as const), ...back]);
  const hosts = Uint8Array.from(nodes, ({ isHost }) => Number(isHost ?? false));
  const { from, distance } = reach({ ...graph, hosts }, start, new Uint8Array(nodes.length).fill(1));
  if (distance[end] !== fact.distance) return [];
  const hops: Hop[] = [];
  for (let node = end; node !== start; node = from[node] as number) hops.push([from[node] as number, node]);
  return hops;
}
