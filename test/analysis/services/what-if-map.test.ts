// The what-if map answers clicks without the checks. These tests ask the checks the same questions.

import { readdirSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Engine } from '../../../src/analysis/engine/engine.ts';
import { Facts } from '../../../src/analysis/facts/facts.ts';
import { whatIf } from '../../../src/analysis/needs/what-if.ts';
import { evaluateRequirement } from '../../../src/analysis/rules/evaluate.ts';
import { memberBudget, withBudget } from '../../../src/analysis/rules/fault-models.ts';
import { answersTo, failedNodesOf, resultOf, type Selection } from '../../../src/analysis/services/what-if-answers.ts';
import type { WhatIfMap } from '../../../src/analysis/services/what-if-map.ts';
import type { Budget, Deployment, System } from '../../../src/language/model/system.ts';
import { mappedOverview } from '../../../src/pipeline/mapped-overview.ts';
import { checkedFile } from '../../support/library.ts';
import { casesOf, isSoak, seedFrom, someOf } from '../../support/tries.ts';
import { architectures, textOf } from './architectures.ts';

/** Each system of a file with its map, as a page gets it. */
function mapsOf(path: string, text?: string) {
  const report = checkedFile(path, text);
  return report.systems.flatMap((checked) => {
    const { map } = mappedOverview(report, checked, { mostDowntimes: 0 });
    return checked.system && map ? [{ system: checked.system, map: JSON.parse(JSON.stringify(map)) as WhatIfMap }] : [];
  });
}

/** The answers by the name of the row, after a click on each of these nodes and zones. */
function click(text: string, names: string[], isByzantine = false) {
  const [{ map }] = mapsOf('clicked.dsys', text) as [{ system: System; map: WhatIfMap }];
  const indices = (items: readonly { name: string }[]) => items.flatMap(({ name }, at) => (names.includes(name) ? [at] : []));
  const answers = answersTo(map, { nodes: indices(map.graph.nodes), domains: indices(map.graph.domains), isByzantine });
  return Object.fromEntries(map.rows.map(({ name }, at) => [name, `${answers[at]?.tone}: ${answers[at]?.text}`]));
}

/** The rows whose answer contradicts the checks under a fault model that allows exactly these failures. */
function contradictions(system: System, map: WhatIfMap, selection: Selection): string[] {
  const nodes = [...failedNodesOf(map, selection)].sort((a, b) => a - b);
  const first = system.deployments[0] as Deployment;
  const crash = system.faultModels
    .flatMap(({ budgets }) => budgets)
    .filter((budget) => budget.kind === 'crash' || budget.kind === 'outage');
  const recovers = !selection.isByzantine && crash.some((budget) => 'recovers' in budget && budget.recovers);
  const one = memberBudget(system, first, selection.isByzantine ? 'byzantine' : 'crash', 1);
  const budgets = system.groups
    .map(({ index }) => nodes.filter((node) => system.nodes[node]?.group === index))
    .flatMap((own) => (own.length === 0 ? [] : [{ ...one, count: own.length, nodes: own, recovers } as Budget]));
  const model = nodes.length === 0 ? null : { ...withBudget(null, first, one), budgets };
  const { survivals } = new Engine(system);
  const { answers, goalOf } = resultOf(map, selection);
  return answers.flatMap(({ tone, text }, at) => {
    const { component, name } = map.rows[at] as WhatIfMap['rows'][number];
    const { kind, index } = map.graph.components[component] as WhatIfMap['graph']['components'][number];
    const deployment = kind === 'deployment' ? system.deployments[index] : undefined;
    const requirements = system.protocols[deployment?.protocol ?? -1]?.requirements ?? [];
    const facts = deployment && new Facts(system, deployment, model);
    const unmet = requirements.filter((requirement) => facts && evaluateRequirement(requirement, facts).holds !== true);
    const survival = survivals.of(component, model).kind;
    const isBroken = unmet.length > 0 || survival === 'breach' || survival === 'violation';
    const rto = goalOf(component)?.rto ?? null;
    const isRecovered = () => tone === 'pause' && rto !== null && new Engine(system).assess(component, model).recovery!.slowest.time <= rto;
    const isFalseSafe = ['ok', 'pause', 'degraded'].includes(tone) && isBroken && !isRecovered();
    const isFalseAlarm = tone === 'stops' && !selection.isByzantine && survival === 'holds' && unmet.length === 0;
    return isFalseSafe || isFalseAlarm
      ? [`${system.name}.${name} after ${JSON.stringify(selection)}: "${text}", but ${unmet[0]?.text ?? survival}`]
      : [];
  });
}

test('on generated systems, the map has the states of the checks', async () => {
  await fc.assert(
    fc.property(
      architectures,
      fc.array(fc.tuple(fc.subarray([0, 1, 2, 3, 4, 5, 6]), fc.subarray([0, 1, 2])), { minLength: 6 }),
      (of, clicks) => {
        for (const { system, map } of mapsOf('generated.dsys', textOf(of))) {
          for (const [nodes, domains] of clicks) {
            const selection = { nodes: nodes.filter((node) => node < system.nodes.length), domains };
            const states = whatIf(system, selection);
            const stopped = answersTo(map, selection).map(({ tone }) => tone === 'stops');
            expect(stopped).toEqual(map.rows.map(({ component }) => states[component]?.state === 'down'));
            expect(contradictions(system, map, selection)).toEqual([]);
          }
        }
      },
    ),
    casesOf(100, 10),
  );
});

const examples = readdirSync(new URL('../../../examples', import.meta.url)).filter((name) => name.endsWith('.dsys'));

test.each(isSoak ? examples : someOf(examples, 4).slice(0, 4))('no click in %s contradicts the checks', async (name) => {
  for (const { system, map } of mapsOf(`examples/${name}`).filter(({ system }) => system.deployments.length > 0)) {
    const all = [...system.nodes.keys()];
    const sets = await fc.sample(fc.subarray(all, { maxLength: Math.min(4, all.length) }), { numRuns: 10, seed: seedFrom(1) });
    const selections = [{}, ...sets.map((nodes) => ({ nodes })), ...system.zones.slice(0, 4).map(({ index }) => ({ domains: [index] }))];
    const both = [...selections, ...(map.hasByzantine ? selections.map((selection) => ({ ...selection, isByzantine: true })) : [])];
    expect(both.flatMap((selection) => contradictions(system, map, selection))).toEqual([]);
  }
});

describe('a click', () => {
  const system = (protocol: string, body: string) => `protocol P {\n${protocol}\n}\nsystem S {\n${body}\n}`;
  const majority = 'quorum Q = majority(members)\nrequires liveness available(Q)';

  test('counts the margin, and names the pause', () => {
    const text = system(`${majority}\npauses never`, 'zone a, b\nnode n[3] in [a, a, b]\nrun P on n\nservice Api { needs P }');
    expect(click(text, [])).toEqual({ Api: 'ok: up', P: 'ok: up (1 to spare)' });
    expect(click(text, ['b'])).toEqual({ Api: 'ok: up', P: 'ok: up (none to spare)' });
    expect(click(text, ['a'])).toEqual({ Api: 'stops: down (needs `P`)', P: 'stops: down (1 of 3 left, needs 2)' });
    const etcd = 'import Etcd from "dsys/products"\nsystem S {\nnode n[3]\nrun Etcd on n\n}';
    expect(click(etcd, ['n[0]']).Etcd).toMatch(/^pause: pauses [\d.]+ s$/);
  });

  test('shows a violated safety requirement in the deployment and in the services that need it', () => {
    const text = system(`${majority}\nrequires safety crashed <= 1 else lost_writes`, 'node n[5]\nrun P on n\nservice Api { needs P }');
    expect(click(text, ['n[0]']).P).toMatch(/^ok/);
    expect(click(text, ['n[0]', 'n[3]'])).toEqual({ Api: 'unsafe: `P` can lose writes', P: 'unsafe: can lose writes' });
  });

  test('is never green while the fault models make the deployment unsafe', () => {
    const text = system(
      `${majority}\nrequires safety longest_partition == 0s else split_brain`,
      'node n[3]\nfaults F { partition with (for: 5s) }\nrun P on n',
    );
    expect(click(text, []).P).toBe('risk: up (1 to spare), but risks split brain');
  });

  test('says "not checked" if no requirement says which members must be up', () => {
    const text = system('requires safety n > 1', 'node n[3]\nrun P on n\nservice Api { needs P }');
    expect(click(text, ['n[1]'])).toEqual({ Api: 'unknown: not checked (needs `P`)', P: 'unknown: not checked (2 of 3 left)' });
  });

  test('weighs stake, for crashes and for Byzantine nodes', () => {
    const ledger =
      'quorum Q = weighted(members, 67)\nrequires liveness available(Q)\nrequires safety 3 * byzantine_weight < weight(members) else split_brain';
    const text = system(ledger, 'node v[6] (weight: [30, 30, 10, 10, 10, 10])\nfaults F { byzantine 1 of v }\nrun P on v');
    expect(click(text, ['v[2]', 'v[3]', 'v[4]'], true).P).toMatch(/^ok: up \(70% of the weight left, needs 67%/);
    expect(click(text, ['v[0]', 'v[2]'], true).P).toBe('stops: down (60% of the weight left, needs 67%), and risks split brain');
    expect(click(text, ['v[0]', 'v[2]']).P).toBe('stops: down (60% of the weight left, needs 67%)');
  });

  test('follows the links of a ring', () => {
    const text = system('requires liveness faulty < n and stays_connected', 'node n[6]\nlink ring(n)\nrun P on n');
    expect(click(text, ['n[0]']).P).toMatch(/^ok/);
    expect(click(text, ['n[0]', 'n[1]']).P).toMatch(/^ok/);
    expect(click(text, ['n[0]', 'n[3]']).P).toBe('stops: down (at worst, with 4 of 6 left)');
  });
});

test('a row that stops keeps its unsafe outcome for the summary', () => {
  const text = `import Pbft from "dsys/consensus/pbft"
system Ledger {
  timing partially_synchronous(delay: 10ms)
  node v[4]
  faults OneByzantine { byzantine 1 of v }
  run Pbft as chain on v
  service Pay { needs chain }
}`;
  const [{ map }] = mapsOf('clicked.dsys', text) as [{ system: System; map: WhatIfMap }];
  expect(answersTo(map, { nodes: [0, 1], isByzantine: true }).map(({ tone, harm }) => [tone, harm])).toEqual([
    ['stops', undefined],
    ['stops', 'risks split brain'],
  ]);
});
