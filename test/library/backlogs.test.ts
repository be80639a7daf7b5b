/* What a protocol repeats while it works off a backlog must not keep it overloaded. */
import { expect, test } from 'vitest';
import { fileWith, resultsOf } from '../support/replays.ts';

test.each([
  ['Zab', 'zab', '50ms'],
  ['MultiPaxos', 'multi_paxos', '8ms'],
])('%s answers again after the calls of a pause', (name, file, cpu) => {
  const { systems } = fileWith(`import ${name} from "dsys/consensus/${file}"
    system S {
      node app  node db[3] (cpu: ${cpu})  timing partially_synchronous(delay: 100ms, gst: 0s)  run ${name} on db
      workload users on app { call Submit(command: unique) to db[0] with (rate: 1/s, arrival: constant, timeout: 2s, retries: 2) }
      scenario Paused (duration: 90s, seeds: 1) { at 20s pause(db[0], for: 15s)  expect downtime(Submit) <= 40s }
    }`);
  const { verdicts } = resultsOf(systems[0]!)[0]!;
  expect(verdicts.filter(({ kind }) => kind === 'expectation')).toMatchObject([{ passed: true }]);
});
