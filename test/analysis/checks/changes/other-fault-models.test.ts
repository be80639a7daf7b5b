import { expect, test } from 'vitest';
import { told } from '../../../support/told.ts';
import { checked } from './support.ts';

const replaced = (zone: string, more = '', places = 'a, b, c') =>
  checked(`import Etcd from "dsys/products"
system S {
  zone a, b, c
  node etcd[3] in [${places}]
  faults ZoneLoss { outage 1 of [a, b, c] }
  faults OneCrash { crash 1 of etcd }
  run Etcd on etcd
  service Checkout { needs Etcd }
  ${more}
  change Replace under OneCrash { add node fresh in ${zone} as learner  promote fresh  remove etcd[2] }
}`);

test('the final state must survive the fault models that `under` leaves out', () => {
  const { findings, verdict } = replaced('a');
  expect(findings.map(told)).toEqual([
    'After `Replace`, `Checkout` stops if zone `a` fails. `Checkout` needs `Etcd`. `Etcd` has 1 of 3 nodes left, and 2 are needed.',
  ]);
  expect(verdict).toMatchObject({ isSafe: false, claim: null });
});

test('the steps need not survive them', () => {
  expect(replaced('c')).toMatchObject({ findings: [], verdict: { isSafe: true } });
});

test('a change is not blamed for a problem that the system already has, or accepts', () => {
  expect(replaced('b', '', 'a, a, b').verdict.isSafe).toBe(true);
  const accepted = ['stops of Etcd', 'lost_writes of Etcd', 'stops of Checkout'].map((what) => `accept ${what} because "We know."`);
  expect(replaced('a', accepted.join('  ')).verdict.isSafe).toBe(true);
});
