import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { systemLoad } from '../../../src/analysis/facts/load.ts';
import { worstOutages } from '../../../src/analysis/facts/outage.ts';
import type { FaultModel, System } from '../../../src/language/model/system.ts';
import { casesOf } from '../../support/tries.ts';
import { librarySystem } from '../checks/simulated.ts';

const zones = ['a', 'b', 'c'];
const places = (most: number) => fc.array(fc.constantFrom(...zones), { minLength: 1, maxLength: most });

const shops = fc
  .record({
    balancers: places(3),
    servers: places(5),
    others: places(4),
    users: places(4),
    rate: fc.integer({ min: 10, max: 60 }),
    retries: fc.constantFrom(0, 1, 5),
  })
  .map(
    ({ balancers, servers, others, users, rate, retries }) => `
      import LoadBalancer from "dsys/service/load_balancer"
      protocol Serve { operation Ask on op: Ask { reply } }
      system Shop {
        zone a  zone b  zone c
        node balancer[${balancers.length}] in [${balancers}]
        node server[${servers.length}] in [${servers}] (cpu: 5ms)
        node other[${others.length}] in [${others}] (cpu: 5ms)
        node user[${users.length}] in [${users}]
        timing partially_synchronous(delay: 50ms)
        faults OneZone { outage 1 of [a, b, c] }
        run LoadBalancer on balancer: balancer, backend: server
        run Serve on other
        workload visits on user { call Request(key: 1) to any(balancer) with (rate: ${rate}/s, timeout: 1s, retries: ${retries}) }
        workload asking on user { call Ask() to any(other) with (rate: ${rate}/s, timeout: 1s, retries: ${retries}) }
      }`,
  );

/** How busy the busiest node of a group is without the nodes of a zone. */
function busiest(system: System, group: string, down: readonly number[]): number {
  const loads = systemLoad(system, { down }).nodes.filter(({ node }) => system.nodes[node]?.name.startsWith(group));
  return Math.max(0, ...loads.map(({ utilisation }) => utilisation));
}

describe('the worst outages', () => {
  it('leave each group of nodes with as much work as any other', async () => {
    await fc.assert(
      fc.property(shops, (text) => {
        const system = librarySystem(text);
        const found = worstOutages(system, system.faultModels[0] as FaultModel, 1);
        for (const group of ['server', 'other']) {
          const mostWork = (all: readonly (readonly number[])[]) => Math.max(...all.map((down) => busiest(system, group, down)));
          const all = mostWork([[], ...system.zones.map(({ nodes }) => nodes)]);
          // Where a zone takes all of them, there is no work for those left: other checks say so.
          const named = system.nodes.filter(({ name }) => name.startsWith(group));
          if (system.zones.some(({ index }) => named.every(({ zone }) => zone === index))) continue;
          expect(mostWork([[], ...found.map(({ down }) => down)]), group).toBeCloseTo(all, 6);
        }
      }),
      casesOf(200),
    );
  });
});
