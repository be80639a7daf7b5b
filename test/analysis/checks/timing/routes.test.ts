import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { legParts, pairGroups } from '../../../../src/analysis/facts/pairs.ts';
import { slowest } from '../../../../src/analysis/facts/slowest.ts';
import { Work } from '../../../../src/base/work.ts';
import { Links } from '../../../../src/execution/simulator/network/links.ts';
import type { Deployment, System } from '../../../../src/language/model/system.ts';
import { Paths } from '../../../../src/theory/paths/paths.ts';
import { DelaySum } from '../../../../src/theory/probability/delay-sum.ts';
import { nowhere, sketch } from '../systems.ts';

const work = (): Work => new Work(1e8);
const latencies = [1e6, 5e6, 20e6, 100e6];

/** A network whose links have latencies of several classes. */
const networks = fc
  .integer({ min: 2, max: 8 })
  .chain((nodes) =>
    fc.record({
      nodes: fc.constant(nodes),
      links: fc.array(
        fc.tuple(fc.integer({ min: 0, max: nodes - 1 }), fc.integer({ min: 0, max: nodes - 1 }), fc.integer({ min: 0, max: 3 })),
        { minLength: 1, maxLength: 16 },
      ),
      directed: fc.boolean(),
    }),
  )
  .map(({ nodes, links, directed }): System => {
    const kept = links.filter(([from, to]) => from !== to);
    const system = sketch({ nodes, links: kept.map(([from, to]): [number, number] => [from, to]), directed });
    const [first] = system.network.classes;
    return {
      ...system,
      network: {
        ...system.network,
        linkClass: Int32Array.from(kept, ([, , of]) => of),
        copy: Int32Array.from(kept.keys()),
        classes: latencies.map((value) => ({ ...first!, latency: { kind: 'constant', value } as const })),
      },
    };
  });

function everyone(system: System): Deployment {
  const members = system.nodes.map(({ index }) => index);
  return { index: 0, called: 'P', protocol: 0, span: nowhere, nameSpan: nowhere, members, roles: [], arguments: [], uses: [], quorums: [] };
}

/** The way that a message takes in a run. */
function wayInRun(system: System, from: number, to: number): number[] | null {
  const route = new Paths(system.network, system.nodes.length).findRoute(from, to);
  return route && [from, ...route.map((hop) => hop.to)];
}

describe('routes', () => {
  it('are those of a run, and delays are what they add up to', async () => {
    await fc.assert(
      fc.property(networks, (system) => {
        const all = system.nodes.map(({ index }) => index);
        const links = new Links(system);
        const length = (path: readonly number[] | null): number =>
          path === null
            ? Number.POSITIVE_INFINITY
            : path.slice(1).reduce((sum, node, i) => sum + (latencies[links.arcs.classOf(path[i] as number, node)] as number), 0);
        const groups = pairGroups(system, all, all, work());
        expect(groups.reduce((sum, { count }) => sum + count, 0)).toBe(all.length * (all.length - 1));
        let longest = 0;
        for (const from of all) {
          for (const to of all) {
            if (from === to) continue;
            const path = wayInRun(system, from, to);
            const route = new Paths(system.network, system.nodes.length).findRoute(from, to);
            expect(route && [from, ...route.map((hop) => hop.to)]).toEqual(path);
            longest = Math.max(longest, length(path));
          }
        }
        for (const { from, to, there, back } of groups) {
          const time = (leg: typeof there): number =>
            leg === null ? Number.POSITIVE_INFINITY : new DelaySum(legParts(system, leg)).quantile(0.5, work()).value;
          expect(time(there)).toBe(length(wayInRun(system, from, to)));
          expect(time(back)).toBe(length(wayInRun(system, to, from)));
        }
        expect(slowest(system, everyone(system), 'message', 0.001, work())?.time).toBe(longest);
      }),
    );
  });

  it('tells a question about nobody from one about the members themselves', () => {
    const system = sketch({ nodes: 3 });
    const all = system.nodes.map(({ index }) => index);
    expect(pairGroups(system, all, [], work())).toEqual([]);
    expect(pairGroups(system, all, all, work()).reduce((sum, { count }) => sum + count, 0)).toBe(6);
  });
});
