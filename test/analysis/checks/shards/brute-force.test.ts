/*
 * Compares the checks of sharded deployments with brute force. The policies are restated here as conditions on a finished
 * replica set, and every allowed set is checked as a deployment of its own, without `shards`.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Facts } from '../../../../src/analysis/facts/facts.ts';
import { placementRule } from '../../../../src/analysis/facts/shards/partitions.ts';
import { structureOf } from '../../../../src/analysis/facts/structure.ts';
import { findingWithShare } from '../../../../src/analysis/goals/requirements/affected-share.ts';
import { evaluateRequirement } from '../../../../src/analysis/rules/evaluate.ts';
import { livenessClauses } from '../../../../src/analysis/rules/liveness.ts';
import { placementPolicies } from '../../../../src/language/model/builtins/shards.ts';
import { expand } from '../../../../src/language/model/expand/expand.ts';
import type { System } from '../../../../src/language/model/system.ts';
import { holds } from '../../../../src/theory/quorums/formula.ts';
import { casesOf } from '../../../support/tries.ts';
import { codeOf } from './systems.ts';

const paths = [['a', 'a1'], ['a', 'a2'], ['b', 'b1'], ['b', 'b2'], ['c'], []];
const budgets = [
  'outage 1 of [a, b, c]',
  'outage 1 of [b]',
  'outage 2 of [a1, a2, b1, b2] with (recovers: true)',
  'crash 1 of pool',
  'crash 2 of {s0, s2}',
  'crash 1 of pool with (recovers: true, loses: unsynced)',
  'byzantine 1 of {s1, s2}',
  'slow 1 of {s0} with (factor: 100)',
  'partition',
];
const links = ['', '', 'link pool -- boss', 'link nodes -- nodes', 'channel a -- b with (latency: 40ms)'];

const cases = fc.record({
  zones: fc.array(fc.constantFrom(...paths), { minLength: 3, maxLength: 7 }),
  policy: fc.constantFrom(...Object.keys(placementPolicies)),
  level: fc.constantFrom(0, 1),
  copies: fc.integer({ min: 1, max: 5 }),
  needed: fc.integer({ min: 1, max: 3 }),
  faults: fc.subarray(budgets, { minLength: 1, maxLength: 2 }),
  links: fc.constantFrom(...links),
  isNamed: fc.boolean(),
  assignment: fc.option(fc.array(fc.uniqueArray(fc.nat(6), { minLength: 1, maxLength: 4 }), { minLength: 1, maxLength: 6 }), { freq: 2 }),
});
type Case = typeof cases extends fc.Arbitrary<infer Each> ? Each : never;

function subsets(count: number): number[][] {
  return Array.from({ length: 1 << count }, (_, mask) => [...Array(count).keys()].filter((node) => (mask >> node) & 1));
}

function grouped(nodes: number[], nameOf: (node: number) => string | undefined): number[][] {
  const name = (node: number) => nameOf(node) ?? `alone ${node}`;
  return [...new Set(nodes.map(name))].map((each) => nodes.filter((node) => name(node) === each));
}

/** Every combination of the sets that the policy allows within each outermost zone. */
function perSiteSets(given: Case): number[][] {
  const { zones } = given;
  const sites = grouped([...zones.keys()], (node) => zones[node]?.[0]);
  const copies = Math.max(1, Math.floor(given.copies / sites.length));
  const allowed = sites.map((site) =>
    replicaSets({ ...given, copies, zones: site.map((node) => zones[node]!) }).map((set) => String(set.map((at) => site[at]))),
  );
  return subsets(zones.length).filter((set) =>
    sites.every((site, at) => allowed[at]!.includes(String(site.filter((node) => set.includes(node))))),
  );
}

function replicaSets({ zones, policy, level, copies, assignment }: Case): number[][] {
  if (assignment) return assignment.map((set) => [...new Set(set.map((node) => node % zones.length))].sort());
  const all = [...zones.keys()];
  const racks = grouped(all, (node) => zones[node]?.at(level === 1 ? 0 : -1));
  const wanted = Math.min(copies, all.length);
  const fits = (set: number[]) => {
    const held = (group: number[]) => group.filter((node) => set.includes(node)).length;
    const isEven = (groups: number[][]) => groups.every((x) => groups.every((y) => held(y) === y.length || held(x) <= held(y) + 1));
    const used = racks.filter((rack) => held(rack) > 0);
    const most = Math.max(...racks.map(held));
    const outer = grouped(all, (node) => zones[node]?.[0]);
    if (policy === 'spread') return isEven(outer) && outer.every((zone) => isEven(grouped(zone, (node) => zones[node]?.[1])));
    if (policy === 'even') return isEven(racks);
    if (policy === 'capped') return most <= Math.ceil(copies / racks.length);
    if (policy === 'covering') return used.length === Math.min(set.length, racks.length);
    if (policy === 'distinct') return most <= 1;
    if (policy === 'any' || racks.length === 1 || set.length <= 1) return true;
    const isPaired = wanted !== 3 || most === 2 || used.some((rack) => rack.length === 1);
    return used.length > 1 && most <= Math.floor((wanted - 1) / racks.length) + 2 && isPaired;
  };
  const fitting = subsets(all.length).filter((set) => set.length <= wanted && fits(set));
  const size = Math.max(...fitting.map(({ length }) => length));
  return fitting.filter(({ length }) => length === size);
}

/** The sharded deployment, followed by one plain deployment for each replica set. */
function systemOf(given: Case, sets: number[][], isPerSite: boolean): System {
  const { zones, policy, level, copies, needed, faults, isNamed, assignment } = given;
  const names = (set: number[]) => set.map((node) => `s${node}`).join(', ');
  const held = isNamed ? 'held' : 'store';
  const body = `role store { }  role chief { }
    quorum Enough = atleast(${needed}, ${held})
    requires liveness available(Enough)
    requires liveness available(majority(chief)) or available(atleast(${held}.size, ${held}))
    ${isPerSite ? `requires liveness available(atleast(1, by_zone(${held}).map(site => majority(site))))` : ''}
    requires safety intersect(majority(${held}), majority(${held}))
    requires safety keeps_writes(majority(${held})) and latest_up(${held}, 1)
    requires safety quorum_delay(Enough) < 200ms and faulty < 3`;
  const explicit = assignment
    ? `, assignment: ${JSON.stringify(sets.map((set) => set.map((node) => `#${node}`))).replace(/"#(\d)"/g, 'store.to_list()[$1]')}`
    : '';
  const plain = (set: number[], index: number) =>
    isNamed
      ? `run One(held: {${names(set)}}) as one${index} on store: pool, chief: boss + s0`
      : `run One as one${index} on store: {${names(set)}}, chief: boss + s0`;
  const [code] = codeOf(
    `
    protocol Many {
      shards store ${isNamed ? 'as held' : ''} with (copies: ${copies}, policy: ${policy}, level: ${level}, per_site: ${isPerSite}${explicit})
      ${body}
    }
    protocol One${isNamed ? '(held: Set<Node>)' : ''} { ${body} }
    system S {
      zone a { zone a1, a2 }  zone b { zone b1, b2 }  zone c
      ${zones.map((path, node) => `node s${node} ${path.length > 0 ? `in ${path.at(-1)}` : ''}`).join('\n')}
      node boss in c
      timing partially_synchronous(delay: 100ms, gst: 0s)
      ${given.links}
      faults F { ${faults.join('\n')} }
      run Many on store: pool, chief: boss + s0
      ${sets.map(plain).join('\n')}
    }`.replaceAll('pool', `{${names([...zones.keys()])}}`),
  );
  return expand(code!).system!;
}

const factsOf = (system: System, index: number, model = system.faultModels[0] ?? null) =>
  new Facts(system, system.deployments[index]!, model);

function upTest(facts: Facts) {
  const clauses = livenessClauses(facts);
  expect(clauses.filter(({ kind }) => kind === 'unknown')).toEqual([]);
  const complete = { ...facts.system, network: { ...facts.system.network, complete: true } };
  const of = clauses.flatMap((clause) => (clause.kind === 'condition' ? [clause.condition] : []));
  const { structure } = structureOf(complete, { kind: 'atleast', count: of.length, of });
  if (structure.kind !== 'formula') throw new Error('expected a formula');
  return (up: Uint8Array) => holds(structure.formula, up);
}

describe('sharded deployments', () => {
  it.each([false, true])('have the verdicts, replica sets and availability that brute force finds (per site: %s)', async (isPerSite) => {
    await fc.assert(
      fc.property(cases, (given) => {
        if (isPerSite) fc.pre(!given.assignment && new Set(given.zones.map(([outer]) => outer)).size > 1);
        const sets = isPerSite ? perSiteSets(given) : replicaSets(given);
        const system = systemOf(given, sets, isPerSite);
        const many = factsOf(system, 0);
        const ones = sets.map((_, index) => factsOf(system, index + 1));
        const sharding = many.deployment.sharding!;
        expect(sets).toContainEqual(sharding.replicas);
        const rule = placementRule(system, sharding);
        if (!given.assignment) expect(subsets(given.zones.length).filter((set) => rule.allows(set))).toEqual(sets);

        const requirementsOf = ({ deployment }: Facts) => system.protocols[deployment.protocol]!.requirements;
        requirementsOf(many).forEach((requirement, index) => {
          const failing = ones.map((one) => evaluateRequirement(requirementsOf(one)[index]!, one).holds !== true);
          const outcome = evaluateRequirement(requirement, many);
          expect(outcome.holds, requirement.text).toBe(!failing.includes(true));
          if (outcome.holds !== false || new Set(sets.map(String)).size === 1) return;
          const exposed = findingWithShare(requirement, outcome, many).numbers?.exposed_share;
          const share = failing.filter(Boolean).length / sets.length;
          if (given.assignment || given.policy === 'any' || share === 1) expect(exposed).toBeCloseTo(share, 8);
          else expect(exposed).toBeLessThan(1);
        });

        const [isUp, ...areUp] = [many, ...ones].map(upTest);
        for (const nodes of subsets(system.nodes.length)) {
          const up = Uint8Array.from(system.nodes, ({ index }) => Number(nodes.includes(index)));
          if (isUp!(up) !== areUp.every((each) => each(up))) throw new Error(`the formula is wrong if ${nodes} are up`);
        }
      }),
      casesOf(400, 30),
    );
  });
});
