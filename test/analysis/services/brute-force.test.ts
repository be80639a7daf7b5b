import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { analyzeSystem } from '../../../src/analysis/checks/analyze.ts';
import { Engine } from '../../../src/analysis/engine/engine.ts';
import { serviceGraphOf } from '../../../src/analysis/needs/service-graph.ts';
import { whatIf } from '../../../src/analysis/needs/what-if.ts';
import { type CutSetGroup, CutSetSearch, groupCutSets } from '../../../src/analysis/services/cut-sets.ts';
import type { Failures, ServiceGraph } from '../../../src/analysis/services/graph.ts';
import { Unavailability } from '../../../src/analysis/services/unavailability.ts';
import { isStuckAtColdStart } from '../../../src/analysis/services/what-if.ts';
import { Work } from '../../../src/base/work.ts';
import { expand } from '../../../src/language/model/expand/expand.ts';
import { thorough } from '../../../src/pipeline/api.ts';
import { uncheckedSystems } from '../../support/library.ts';
import { casesOf, isSoak } from '../../support/tries.ts';
import { architectures, bruteForce, textOf } from './architectures.ts';

const namesOf = (graph: ServiceGraph, { nodes = [], domains = [], components = [] }: Failures) =>
  [...nodes.map((at) => graph.nodes[at]), ...domains.map((at) => graph.domains[at]), ...components.map((at) => graph.components[at])]
    .map((each) => each?.name)
    .sort()
    .join(' ');

const subsets = (items: readonly number[], count: number): number[][] =>
  count === 0 ? [[]] : items.flatMap((item, at) => subsets(items.slice(at + 1), count - 1).map((rest) => [item, ...rest]));

function ungrouped(graph: ServiceGraph, { choices, isApart }: CutSetGroup): Failures[] {
  let sets = [{ nodes: [] as number[], domains: [] as number[], components: [] as number[] }];
  for (const { kind, of, count } of choices) {
    sets = sets.flatMap((set) => subsets(of, count).map((chosen) => ({ ...set, [`${kind}s`]: [...set[`${kind}s`], ...chosen] })));
  }
  return sets.filter(({ nodes: [node = -1], domains: [domain = -1] }) => !isApart || !graph.domains[domain]?.nodes.includes(node));
}

test('verdicts, cut sets, availability and restart cycles agree with brute force', async () => {
  const seen = new Set<string>();
  const agrees = fc.property(architectures, fc.nat(), (architecture, pick) => {
    const [code] = uncheckedSystems('generated.dsys', textOf(architecture));
    const system = code && expand(code).system;
    if (!system) throw new Error(textOf(architecture));
    // Trying out fixes would take most of the time.
    const checked = analyzeSystem(code, system, () => null, { effort: thorough });
    const { services, states, smallest, namesIn } = bruteForce(architecture);
    const graph = serviceGraphOf(system);
    const [search, unavailability, survivals] = [new CutSetSearch(graph), new Unavailability(graph), new Engine(system).survivals];
    const state = states[pick % states.length] as (typeof states)[number];
    const among = (all: readonly { name: string }[]) => all.flatMap(({ name }, at) => (namesIn(state.mask).includes(name) ? [at] : []));
    const after = whatIf(system, { nodes: among(graph.nodes), domains: among(graph.domains), components: among(graph.components) });
    services.forEach((name, service) => {
      const { sets } = search.stopping(service, 3, new Work());
      const stopping = smallest(name, 'up', 3);
      expect(sets.map((set) => namesOf(graph, set)).sort()).toEqual(stopping);
      const regrouped = groupCutSets(graph, sets).flatMap((group) => ungrouped(graph, group));
      expect(regrouped.map((set) => namesOf(graph, set)).sort()).toEqual(stopping);
      const stranding = search.stranding(service, 3, new Work()).sets;
      expect(stranding.map((set) => namesOf(graph, set)).sort()).toEqual(smallest(name, 'back', 3));

      const down = states.reduce((sum, { up, chance }) => (up.has(name) ? sum : sum + chance), 0);
      const quick = new Unavailability(graph).of(service, new Work(), () => true);
      expect(quick.low <= down + 1e-12 && down <= quick.high + 1e-12).toBe(true);
      const { low, high } = unavailability.of(service, new Work());
      expect(low).toBe(high);
      expect(high).toBeCloseTo(down, 12);
      expect(unavailability.causes(service, new Work()).reduce((sum, { share }) => sum + share, 0)).toBeCloseTo(down, 12);

      const allowed = states.filter(({ isAllowed }) => isAllowed);
      const survives = allowed.every(({ up }) => up.has(name));
      expect(checked.services[service]?.faultModels).toEqual([{ name: 'F', survives }]);
      expect(survivals.of(service, system.faultModels[0] ?? null).kind).toBe(survives ? 'holds' : 'breach');
      const isStuck = states.some(({ back }) => !back.has(name));
      const severity = allowed.some(({ back }) => !back.has(name)) ? 'error' : 'warning';
      const cycles = checked.findings.filter((finding) => finding.code === 'DS3905' && finding.service === name);
      // Without any failure, a cycle can also keep a service from starting for the first time.
      if (isStuck) expect(cycles.map((finding) => finding.severity)).toEqual([severity]);
      else expect(cycles.length).toBe(Number(isStuckAtColdStart(graph, service)));
      seen.add(`${survives} ${isStuck && severity}`);

      const { state: found, comesBack, chain, cycle } = after[service] as (typeof after)[number];
      expect([found === 'up', comesBack]).toEqual([state.up.has(name), state.back.has(name)]);
      expect([chain.length === 0, cycle.length === 0]).toEqual([found === 'up', comesBack]);
      for (const { component } of chain) expect(after[component]?.state).toBe('down');
      for (const component of cycle) expect(graph.components[component]?.kind === 'group' || !after[component]?.comesBack).toBe(true);
    });
  });
  await fc.assert(agrees, casesOf(isSoak ? 2_000 : 400));
  expect(seen.size).toBeGreaterThan(2);
});
