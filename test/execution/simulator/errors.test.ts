import { expect, test } from 'vitest';
import { sampleKey } from '../../../src/execution/simulator/verdicts/metrics.ts';
import { librarySystem, simulate } from '../../analysis/checks/simulated.ts';

function requests(run: string, action: string): { calls: number; succeeded: number } {
  const system = librarySystem(`
    import Bulkhead from "dsys/service/bulkhead"
    import CircuitBreaker from "dsys/service/circuit_breaker"
    import Retry from "dsys/service/retry"
    system Shop {
      node front
      node back (cpu: 10ms)
      node user
      run ${run}
      workload buying on user {
        call Request(${run.startsWith('Bulkhead') ? 'dependency: 0, ' : ''}key: unique) to front with (rate: 1/s, arrival: constant, timeout: 5s, limit: 10)
      }
      scenario Run (duration: 20s) { ${action} }
    }`);
  return simulate(system, 1).sample.operations.get(sampleKey(0, 'Request'))!;
}

test.each([
  'Retry on client: front, server: back',
  'CircuitBreaker on client: front, server: back',
  'Bulkhead on caller: front, dependency: back',
])('the errors of %s are failures', (run) => {
  expect(requests(run, '')).toMatchObject({ calls: 10, succeeded: 10 });
  expect(requests(run, 'at 0s crash(back)')).toMatchObject({ calls: 10, succeeded: 0 });
});

test('a late answer counts unless its attempt is canceled', () => {
  const slow = (cancels: boolean) =>
    requests(`Retry(timeout: 100ms, budget: 2.0, cancels: ${cancels}) on client: front, server: back`, 'at 0s slow(back, factor: 15)');
  expect(slow(false)).toMatchObject({ calls: 10, succeeded: 10 });
  expect(slow(true)).toMatchObject({ calls: 10, succeeded: 0 });
});

test('`false` is a good answer unless the operation says otherwise', () => {
  const succeeded = (attributes: string) => {
    const system = librarySystem(`
      protocol Asked { operation Ask(): Bool? ${attributes}  on op: Ask { reply false } }
      system S { node a  run Asked on a  workload w on a { call Ask() with (rate: 9/s, limit: 3) }  scenario Run (duration: 9s) {} }`);
    return simulate(system, 1).sample.operations.get(sampleKey(0, 'Ask'))?.succeeded;
  };
  expect(['', 'with (fails: none)', 'with (fails: false)'].map(succeeded)).toEqual([3, 3, 0]);
});
