/* Repairs of a store that a service only needs through a leader or a restart. */
import { expect, test } from 'vitest';
import { repaired } from './support.ts';

const textWith = (zones: string, lines: string) => `
protocol Pair {
  quorum Enough = atleast(1, members)
  requires liveness available(Enough)
  pauses "election" when one of members fails with (mean: 1s, p99: 1s)
  durable stored = 0
  operation Put(key: Int)
  on op: Put { stored = max(stored, op.key)  reply }
}
system S {
  ${zones}
  node web[2] in c
  node db[2] in a
  run Pair as store on db
  run Pair as front on web
  ${lines}
}`;

test('a certain stop may turn into one that is not checked', () => {
  const lines = `faults Zone { outage 1 of [a] }
    service Shop { needs front  survives Zone with (rto: 1min, rpo: 1min) }
    dependencies of web { leader needs store }
    dependencies of db { needs front }`;
  expect(repaired(textWith('zone a, b, c', lines))).toMatchObject({ outcome: 'repaired', addedNodes: 0 });
});

test.each([
  ['prefers store', '', true],
  ['starts_after store', '', false],
  ['', 'dependencies of web { leader needs store }', false],
])('only the loss of a preferred store is proposed: %s%s', (line, dependencies, isProposed) => {
  const lines = `faults Region { outage 1 of [eu] }
    service Shop { needs front  ${line}  survives Region with (rto: 1min, rpo: 1min) }
    ${dependencies}`;
  const { proposals } = repaired(textWith('zone eu { zone a, b }  zone us { zone c }', lines));
  expect(proposals).toMatchObject([{ kind: isProposed ? 'disposable' : 'standby', store: 'store' }]);
});

test('a group grows until a service can start again', () => {
  const repair = repaired(`system S { zone eu, us  node web[1] in us  node db in eu
    faults Bad { outage 1 of [eu] with (for: 9s) }
    service Shop { starts_after atleast(2, web)  needs db  survives Bad with (rto: 1min) } }`);
  expect(repair).toMatchObject({ outcome: 'repaired', addedNodes: 1 });
});
