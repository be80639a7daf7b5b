import { Random } from '../../../base/random.ts';
import { doubledKey, type Resource } from '../load-search.ts';
import { Sampler } from '../random/sampler.ts';
import type { NodeGroup, SystemNode } from '../system.ts';
import type { Distribution } from '../values.ts';
import type { ExpandContext } from './context.ts';

type Direction = 'uplink' | 'downlink';
type ZoneDefaults = readonly Readonly<Record<Direction, Distribution | null>>[];

/** Gives each node the uplink and downlink of its group, or else of its map or its innermost zone. The system's seed decides draws. */
export function expandAccess(context: ExpandContext, defaults: ZoneDefaults): void {
  for (const direction of ['uplink', 'downlink'] as const) {
    const ofZones: (Sampler | undefined)[] = [];
    for (const { index, parent } of context.zones) {
      const own = defaults[index]?.[direction];
      ofZones.push(own ? new Sampler(own) : ofZones[parent]);
    }
    const hasDefaults = ofZones.some(Boolean);
    for (const group of context.groups) {
      if (hasDefaults || group.attributes[direction] || listMapped(context, group, direction))
        drawGroup(context, group, direction, ofZones);
    }
  }
}

function listMapped({ code }: ExpandContext, { index }: NodeGroup, direction: Direction): readonly number[] | undefined {
  return code.groups[index]?.map?.[`${direction}s`];
}

function drawGroup(context: ExpandContext, group: NodeGroup, direction: Direction, ofZones: readonly (Sampler | undefined)[]): void {
  const written = group.attributes[direction];
  const own = written && new Sampler(written);
  const mapped = listMapped(context, group, direction);
  const random = new Random(context.seed, `${direction} ${group.index}`);
  for (let index = group.first; index < group.first + group.size; index++) {
    const node = context.nodes[index] as SystemNode;
    const drawn = own ? own.draw(random) : mapped?.[node.position] || ofZones[node.zone]?.draw(random);
    if (drawn === 0) {
      context.report('DS2002', 'error', group.nameSpan, `\`${direction}\` must be more than 0, but \`${node.name}\` draws 0bps.`, {
        help: 'Use a distribution that has only positive values, such as `lognormal`.',
      });
      return;
    }
    if (drawn !== undefined) Object.assign(node, { [direction]: drawn });
  }
}

/** For a search that looks for the bottleneck. */
export function doubleResource({ overrides, groups, nodes }: ExpandContext): void {
  const resource = overrides.constants?.[doubledKey] as Resource | undefined;
  if (resource === 'cores') for (const { attributes } of groups) Object.assign(attributes, { cores: 2 * (attributes.cores ?? 1) });
  if (resource !== 'uplinks') return;
  for (const node of nodes)
    Object.assign(node, node.uplink && { uplink: 2 * node.uplink }, node.downlink && { downlink: 2 * node.downlink });
}
