import { expect, test } from 'vitest';
import { notCheckedIn } from '../../../src/pipeline/summary.ts';
import { checked } from './fixes/fixing.ts';

function check(budget: string, scenario: string, under = 'G') {
  const [system] = checked(`import KafkaControllers from "dsys/products"
    system S {
      node n[3]
      faults F { crash 1 of n }
      faults G { ${budget} }
      run KafkaControllers on n
      service Shop { needs KafkaControllers  requires downtime <= 10s }
      scenario X under ${under} (duration: 60s, seeds: 1) { ${scenario} }
    }`).systems;
  const gaps = notCheckedIn(system!, 'run').map(({ text }) => text);
  return { gaps: gaps.join('\n'), service: system!.services[0]! };
}

const deaf = 'omission 1 of n with (side: receive)';
const measured = 'expect downtime(Shop) <= 10s';

test.each([
  [deaf, `at 10s omission(n[0], side: receive, share: 1%) ${measured}`, '`X` injects only 1% of the allowed 100%'],
  [deaf, `at 10s omission(n[0], side: receive, for: 1ms) ${measured}`, '`X` injects the fault for only 1ms'],
  [deaf, `at 59s omission(n[0], side: receive) ${measured}`, '`X` injects the fault for only 1s'],
  [deaf, `at 0s chaos(rate: 1/s, until: 1s) ${measured}`, '`X` runs `chaos` for only 1s'],
  [deaf, 'at 10s omission(n[0], side: receive)', '`X` has no `expect` line'],
  ['skew 1 of n with (offset: 5s)', `at 1s skew(n[0], offset: 1ms) ${measured}`, '`X` injects only 1ms of the allowed 5s'],
])('a token scenario leaves the gap of %s open: %s', (budget, scenario, reason) => {
  expect(check(budget, scenario).gaps).toContain(reason);
});

test('a token duplication leaves the gap open, unless the fault model of the scenario supplies the rest', () => {
  expect(check('duplicate 20%', `at 1s duplicate(probability: 1%) ${measured}`, 'F').gaps).toContain(
    '`X` injects only 1% of the allowed 20%',
  );
  expect(check('duplicate 20%', measured).gaps).not.toContain('copes with duplicated messages');
});

test.each([
  [deaf, 'at 10s omission(n[0], side: receive)'],
  ['duplicate 20%', 'at 1s duplicate(probability: 20%)'],
])('the full fault of %s clears its own gap, but not that of a downtime goal', (budget, action) => {
  const { gaps, service } = check(budget, `${action} ${measured}`);
  expect(gaps).toMatch(/^the downtime goal of `Shop`: [^\n]*$/);
  expect(service.downtime?.holds).toBe('undecided');
});

test('a service claims nothing under a fault whose pause is unknown', () => {
  const { gaps, service } = check(deaf, measured);
  expect(service.claim).toBe('Shop stays up under `F`');
  expect(gaps).toContain('the downtime goal of `Shop`: the pause of `KafkaControllers` is unknown');
});

test('a fault covers only the budgets that include its node', () => {
  const gapsAfter = (node: string) =>
    check('omission 1 of n[0] with (side: receive)', `at 10s omission(${node}, side: receive) ${measured}`, 'F').gaps;
  expect(gapsAfter('n[1]')).toContain("can't receive disrupts");
  expect(gapsAfter('n[0]')).not.toContain("can't receive disrupts");
});
