import { expect, test } from 'vitest';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { library } from '../../support/library.ts';

function checked(requirement: string, timing: string) {
  const workspace = new Workspace({ readText: () => undefined, library });
  workspace.setText(
    'file:///numbers.dsys',
    `protocol P { requires liveness ${requirement} }
     system S {
       node x[6]
       link ring(x) with (latency: 1ms, loss: 25%)
       timing ${timing}
       faults Two { crash 2 of x }
       run P on x
     }`,
  );
  const { findings, systems } = checkFile(workspace, 'file:///numbers.dsys');
  return { errors: findings.filter(({ severity }) => severity === 'error'), numbers: systems[0]?.cards[0]?.numbers };
}

const always = { n: 6, crashed: 2, omitting: 0, byzantine: 0, faulty: 2, timing: 0, message_loss: 0.25, lost: 0, wiped: 0 };

test('fault counts, delay and loss are reported even if no requirement names them', () => {
  expect(checked('n > 1', 'synchronous(delay: 20ms)').numbers).toEqual({ ...always, delay: 20e6 });
});

test('an unbounded delay is left out', () => {
  expect(checked('n > 1', 'asynchronous').numbers).toEqual(always);
});

test('a protocol that must stay connected reports its connectivity, for the deployment and in the finding', () => {
  const { errors, numbers } = checked('stays_connected', 'asynchronous');
  expect(numbers).toEqual({ ...always, connectivity: 2 });
  expect(errors.map((finding) => finding.numbers)).toEqual([numbers]);
});
