// For every product, a run of the engine's witness must show what the engine has predicted.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Assessment, type FaultWitness, witnessOf } from '../../../src/analysis/engine/assessment.ts';
import { Engine } from '../../../src/analysis/engine/engine.ts';
import { staysUp } from '../../../src/analysis/goals/staying-up/cases.ts';
import { componentOf } from '../../../src/analysis/needs/service-graph.ts';
import { modelOf, nodeBudget } from '../../../src/analysis/rules/fault-models.ts';
import { typicalFaults } from '../../../src/analysis/views/overview/columns.ts';
import { outcomesOf } from '../../../src/findings/outcomes.ts';
import { exampleFile } from '../../../src/language/frontend/product-comment.ts';
import type { Deployment, System } from '../../../src/language/model/system.ts';
import { noFaults } from '../../../src/theory/quorums/fault-sets.ts';
import { type LibraryProduct, libraryProducts } from '../../support/products.ts';
import { allOf, casesOf, generatorSeed, scaleToSample } from '../../support/tries.ts';
import { prepared } from '../services/runs.ts';
import { check } from './commands.ts';
import { designs, textOf } from './generated-systems.ts';

/** In seconds. By then, every product has finished its cold start. */
const start = 40;
/** A run of the same faults can take a step more than the 99th percentile, such as a second election. */
const limitOf = ({ pause }: Assessment) => Math.ceil((2 * pause.least) / 1e9) + (pause.time === 'unknown' ? 20 : 2);
/** In seconds, for products with no predicted pause that are slower than that. IPFS's last peer skips its contacts, then a seed. */
const slowRecoveries: Record<string, number> = { IPFSRouting: 41 };

/** Injects the faults for good, and measures the longest outage of a service in seconds. NaN if it can't be probed. */
function downtimeAfter(text: string, system: System, service: string, { faults }: FaultWitness, seconds: number): number {
  const actions = [
    ...faults.outages.map((zone) => `outage(${system.zones[zone]?.name})`),
    ...faults.crashed.map((node) => `crash(${system.nodes[node]?.name})`),
  ];
  const scenario = `scenario Witness (duration: ${start + seconds}s, seeds: 1) {
    ${actions.map((action) => `at ${start}s ${action}`).join('\n')}
    expect downtime(${service}) <= 0s
  }`;
  const [[run] = []] = prepared(text.replace(/\}\s*$/, `${scenario} }`)).runs();
  return (run?.expectations[0]?.measured ?? Number.NaN) / 1e9;
}

/** The assessments of a service that needs the product, as more and more members crash in this order. */
async function crashing(product: LibraryProduct, orderOf: (deployment: Deployment) => readonly number[] | Promise<readonly number[]>) {
  const plain = check(exampleFile(product, [])).system;
  const deployment = plain.deployments.findLast(({ protocol }) => plain.protocols[protocol]?.product?.name === product.name)!;
  const text = exampleFile(product, [`service Watched { needs ${deployment.called} }`]);
  const { system } = check(text);
  const engine = new Engine(system);
  const order = await orderOf(deployment);
  return Array.from({ length: order.length + 1 }, (_, count) => {
    const crashed = order.slice(0, count).sort((a, b) => a - b);
    const model = modelOf(system, [nodeBudget(system, 'crash', crashed, crashed.length)]);
    const assessment = engine.assess(0, model);
    return {
      assessment,
      risksStop: () => outcomesOf(engine.assess(componentOf(system, deployment), model).harms).includes('stops'),
      run: (seconds: number) =>
        downtimeAfter(
          text,
          system,
          'Watched',
          (assessment.stop && witnessOf(assessment.stop)) ?? { faults: { ...noFaults, crashed } },
          seconds,
        ),
    };
  });
}

describe.each(allOf(libraryProducts()))('$name', (product) => {
  test('recovers in time from the most crashes that it is said to survive', async () => {
    const shuffled = async ({ members }: Deployment) =>
      (await fc.sample(fc.shuffledSubarray([...members], { minLength: members.length }), { seed: generatorSeed, numRuns: 1 }))[0]!;
    const steps = await crashing(product, shuffled);
    const survived = steps.findLast(({ assessment, risksStop }) => staysUp(assessment) === true && !risksStop()) ?? steps[0]!;
    const limit = slowRecoveries[product.name] ?? limitOf(survived.assessment);
    expect(survived.run(limit + 5)).toBeLessThanOrEqual(limit);
  });

  test('stays down after the fewest crashes that are said to stop it', async () => {
    // A run has one partition, and starts with the first member as its leader.
    const steps = await crashing(product, ({ members, sharding }) => [...new Set([...(sharding?.replicas ?? []), ...members])]);
    expect(steps.find(({ assessment }) => assessment.keepsQuorum === false)?.run(70)).toBeGreaterThan(40);
  });
});

test('in generated systems, the witness stops the service, or pauses it for no longer than predicted', async () => {
  await fc.assert(
    fc.property(designs, (of) => {
      const text = textOf({ ...of, shop: 'both' });
      const { system } = check(text);
      for (const model of system.faultModels) {
        const assessment = new Engine(system).assess(0, model);
        const { stop, pause } = assessment;
        if (stop?.cause.kind === 'sequence') continue;
        const witness = (stop ? witnessOf(stop) : pause.witness) ?? typicalFaults(system, model, []);
        const downtime = downtimeAfter(text, system, 'Api', witness, 20);
        if (stop) expect(downtime).toBeGreaterThan(19);
        else expect(downtime).toBeLessThanOrEqual(limitOf(assessment));
      }
    }),
    casesOf(scaleToSample(150), scaleToSample(15)),
  );
});
