// The faults that a click can add to a run, as lines of its scenario.

import type { Box } from '../../../output/diagram/diagram.ts';
import type { TopologyView } from '../../../output/editor-api/view-model.ts';
import type { Faults } from './faults.ts';

export type Target =
  | { readonly kind: 'node'; readonly node: number }
  | { readonly kind: 'link'; readonly from: number; readonly to: number }
  | { readonly kind: 'zone'; readonly zone: number }
  | { readonly kind: 'domain'; readonly name: string }
  | { readonly kind: 'box'; readonly box: Box };

export interface Offer {
  readonly title: string;
  readonly line: string;
}

/** The fault comes just after this time, so that what the picture shows still happens. */
export function offerFaults(target: Target, timeMs: number, { nodes, zones }: TopologyView, faults: Faults): Offer[] {
  const at = `at ${(Math.floor(timeMs) + 1) / 1000}s`;
  const offer = (title: string, action: string): Offer => ({ title, line: `${at} ${action}` });
  if (target.kind === 'zone') {
    const zone = zones[target.zone]?.name;
    return [offer('Fail this zone', `outage(${zone})`), offer('Cut it off', `isolate(${zone})`)];
  }
  if (target.kind === 'domain') return [offer('Fail all its nodes', `outage(${target.name})`)];
  if (target.kind === 'box') {
    if (target.box.nodes.length === 0) return [];
    const own = writeNodes(target.box.nodes, nodes);
    if (target.box.nodes.every((node) => faults.conditionOf(node) === 'crash')) return [offer('Restart its nodes', `recover(${own})`)];
    return [
      offer('Crash its nodes', `crash(${own})`),
      offer('Cut them off', `isolate(${own})`),
      offer('Slow them down', `slow(${own}, factor: 10)`),
    ];
  }
  if (target.kind === 'link') {
    const ends = `${nodes[target.from]?.name}, ${nodes[target.to]?.name}`;
    if (faults.stateOfLink(target.from, target.to) === 'cut') return [offer('Heal all cuts', 'heal()')];
    return [offer('Cut this link', `cut(${ends})`), offer('Slow it down', `slow(${ends}, factor: 10)`)];
  }
  const node = nodes[target.node]?.name;
  if (faults.conditionOf(target.node) === 'crash') return [offer('Restart it', `recover(${node})`)];
  return [
    offer('Crash it', `crash(${node})`),
    offer('Cut it off', `isolate(${node})`),
    offer('Slow it down', `slow(${node}, factor: 10)`),
    offer('Make it Byzantine', `byzantine(${node}, equivocate)`),
  ];
}

/** Whole groups go by their names. */
function writeNodes(chosen: readonly number[], all: TopologyView['nodes']): string {
  const sets = [...Map.groupBy(chosen, (node) => all[node]?.group)].map(([group, own]) => {
    const isWhole = own.length > 1 && own.length === all.filter((node) => node.group === group).length;
    return isWhole ? group : `{${own.map((node) => all[node]?.name).join(', ')}}`;
  });
  return sets.join(' | ');
}
