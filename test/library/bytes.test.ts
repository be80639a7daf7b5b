// How often each consensus protocol sends a command, which its page states.
import { expect, test } from 'vitest';
import { library, libraryFile } from '../support/library.ts';
import { checkOne, runScenarioOf } from '../support/one-system.ts';

const n = 7;
/** The file, the start of a call, the formula on the page, and the copies if the best and the worst member is called. */
const cases: readonly (readonly [string, string, string, number, number])[] = [
  ['raft', 'Submit(', 'n − 1', n - 1, n],
  ['raft_etcd', 'Put("k", ', 'n − 1', n - 1, n],
  ['zab', 'Submit(', 'n − 1', n - 1, n],
  ['multi_paxos', 'Submit(', '2(n − 1)', 2 * (n - 1), 2 * n - 1],
  ['paxos', 'Propose(', '2(n − 1)', 2 * (n - 1), 2 * (n - 1)],
  ['majority_vote', 'Decide(', 'n² − 1', n * n - 1, n * n - 1],
  ['pbft', 'Submit(', 'n − 1', n - 1, 2 * (n - 1)],
  ['qbft', 'Submit(', '(n + 2)(n − 1)', (n + 2) * (n - 1), (n + 2) * (n - 1)],
  ['hotstuff', 'Submit(', '2(n − 1)', 2 * (n - 1), 2 * (n - 1)],
  ['tendermint', 'Submit(', '2(n − 1)', 2 * (n - 1), 2 * (n - 1)],
  ['jolteon', 'Submit(', 'n − 1', n - 1, n - 1],
  ['minimmit', 'Submit(', 'n − 1', n - 1, n - 1],
  ['mysticeti', 'Submit(', 'n − 1', n - 1, n - 1],
  ['dolev_strong', 'Broadcast(', '(n − 1)(2n − 3)', (n - 1) * (2 * n - 3), (n - 1) * (2 * n - 3)],
  ['flooding_consensus', 'Propose(', '(fn + 1)(n − 1)', (2 * n + 1) * (n - 1), (2 * n + 1) * (n - 1)],
];

test('every protocol whose values can have a size has a case', () => {
  const others = library.list().filter((path) => path.startsWith('consensus/') && !cases.some(([file]) => path === `consensus/${file}`));
  expect(others.toSorted()).toEqual(['consensus/ben_or', 'consensus/raft_vault']);
});

test.each(cases)('%s sends the copies that its page states', (file, call, formula, least, most) => {
  const { name, documentation } = libraryFile(`consensus/${file}`).protocols[0]!;
  const [settings, start] = file === 'flooding_consensus' ? ['(faults: 2)', '0s'] : ['', '5s'];
  const scenarios = Array.from(
    { length: n },
    (_, at) => `scenario R${at} (duration: 15s) { at ${start} call ${call}payload(1GB)) from v[${at}] to v[${at}]  expect upload(v) > 0B }`,
  );
  const { system } = checkOne(`import ${name} from "dsys/consensus/${file}"
    system S { node v[${n}]  timing synchronous(delay: 10ms)  run ${name}${settings} on v  ${scenarios.join('\n')} }`);
  const copies = scenarios.map((_, at) => Math.round((n * runScenarioOf(system, at).expectations[0]!.measured!) / 1e9));
  expect([Math.min(...copies), Math.max(...copies)]).toEqual([least, most]);
  expect(documentation).toContain(`Bytes: ${formula} copies`);
});

test('nine copies of each command fit the uplink of the primary of Pbft, and backups finish what it began', () => {
  const { problems, system } = checkOne(`import Pbft from "dsys/consensus/pbft"
    system Leader {
      node replica[10] (uplink: 100Mbps)  node user
      timing partially_synchronous(delay: 50ms, gst: 0s)
      faults One { crash 1 of replica }
      run Pbft on replica
      workload pay on user { call Submit(payload(10KB)) to replica[0] with (rate: 100/s, timeout: 1s) }
      accept stops of pay because "The calls load the primary."
      scenario Calm (duration: 4s) { expect success(Submit) == 100% }
      scenario Crash under One (duration: 5s, workloads: none) {
        at 1s call Submit(payload(1MB)) from replica[0] to replica[0]
        at 1.45s crash(replica[0])
        expect count(Executed) == 9
      }
    }`);
  expect(problems).toEqual([]);
  expect([0, 1].map((at) => runScenarioOf(system, at).expectations[0]!.held)).toEqual([true, true]);
});
