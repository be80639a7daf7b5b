import { expect, test } from 'vitest';
import { listOpenGaps, notCheckedIn } from '../../../src/pipeline/summary.ts';
import { checked } from './fixes/fixing.ts';

function check(budget: string, scenario: string) {
  const [system] = checked(`import KafkaControllers from "dsys/products"
    system S {
      node n[3]
      faults F { crash 1 of n }
      faults G { ${budget} }
      run KafkaControllers on n
      service Shop { needs KafkaControllers  requires downtime <= 10s }
      scenario X under G (duration: 60s, seeds: 1) { ${scenario} }
    }`).systems;
  const gaps = notCheckedIn(system!, 'run').map(({ text }) => text);
  return { gaps: gaps.join('\n'), names: listOpenGaps(system!).map(({ name }) => name), service: system!.services[0]! };
}

const deaf = 'omission 1 of n with (side: receive)';
const measured = 'expect downtime(Shop) <= 10s';

test.each([
  [deaf, 'at 10s omission(n[0], side: receive, share: 1%)', 'deaf-member'],
  [deaf, 'at 10s omission(n[0], side: receive)', 'deaf-member'],
  ['skew 1 of n with (offset: 5s)', 'at 1s skew(n[0], offset: 5s)', 'uncovered-fault'],
  ['duplicate 20%', 'at 1s duplicate(probability: 20%)', 'uncovered-fault'],
])('no scenario of the user closes the gap of %s: %s', (budget, action, gap) => {
  expect(check(budget, `${action} ${measured}`).names).toContain(gap);
});

test('a service claims nothing under a fault whose pause is unknown', () => {
  const { gaps, service } = check(deaf, measured);
  expect(service.claim).toBe('Shop stays up under `F`');
  expect(gaps).toContain('the downtime goal of `Shop`: the pause of `KafkaControllers` is unknown');
});
