import { expect, it } from 'vitest';
import { withEdits } from '../../src/findings/edits.ts';
import { parseText } from '../../src/language/frontend/parser.ts';
import { nameAcceptedItems } from '../../src/stored/text/accepted-items.ts';

const systemWith = (line: string): string => `system S {
  workload asks { }
  workload pays { }
  scenario A (duration: 1s) { }
  ${line}
}`;

function upgrade(text: string): string {
  const file = parseText('test:///a.dsys', text);
  expect(file.findings).toEqual([]);
  return withEdits(text, nameAcceptedItems(file));
}

const accepting = (item: string): string => systemWith(`accept unchecked ${item} because "Known."`);

it.each([
  ['"the scenarios"', '"skipped-runs"'],
  ['"the scenarios, which `dsys test` runs."', '"skipped-runs"'],
  ['"how Greeting copes with crashes"', '"uncovered-fault: Greeting, crash"'],
  ['"how Log copes with pauses, which no requirement covers"', '"uncovered-fault: Log, slow, pause"'],
  ['"the failure of etcd and postgres"', '"node-failure: etcd, postgres"'],
  ['"the failure of etcd[3], which no fault model allows to crash (no outage budget includes zone d)"', '"node-failure: etcd[3]"'],
  ['"the nodes of app, which no protocol, workload or service uses"', '"idle-nodes: app"'],
  ['"which faults Lead on west survives"', '"no-requirements: Lead, west"'],
  ['"whether Register stays safe when disks are lost"', '"lost-disks: Register"'],
  ['"the property Up of P under Restart and Cache, whose faults no scenario injects"', '"untested-properties: Up, P, Restart, Cache"'],
  ['"service-fault: timing"', '"service-fault: slow"'],
  ['"`node-failure`, a, b."', '"node-failure: a, b"'],
  ['"what the runs did" in A', '"no-property" in A'],
  ['"always Up before the last fault" in A', '"early-violation: Up" in A'],
  ['"uplink: 8kbps of web" in A', '"left-out-value: uplink, web" in A'],
  ['"omit(a): it met no message in any run" in A', '"idle-action: omission(a)" in A'],
  ['"a handler of P that never ran: on Ping in front" in A', '"idle-handlers: P, on Ping in front" in A'],
  ['"the timing faults of F, because of pauses: 0" in A', '"untried-faults: F, slow" in A'],
  ['"Elected, because eventually needs liveness: true" in A', '"skipped-property: Elected" in A'],
])('%s becomes %s, which then stays', (old, name) => {
  expect(upgrade(accepting(old))).toBe(accepting(name));
  expect(upgrade(accepting(name))).toBe(accepting(name));
});

it.each([
  '"work-limit: timing"',
  '"open-expectation: downtime(W) <= 5s" in A',
  '"the explorations"',
  '"the failure of 4 nodes of db"',
  '"the failure of a, b, c, d, e, f and 2 more"',
  '"in change Move, every step"',
  '"cut-off-clients: nobody"',
  '"something else"',
])('%s stays as it is', (item) => {
  expect(upgrade(accepting(item))).toBe(accepting(item));
});

it.each([
  ['"cut-off-clients: asks"', 'accept stops of asks because "Known."'],
  ['"whether workload `pays` keeps running, because requirements cover only members"', 'accept stops of pays because "Known."'],
  ['"cut-off-clients"', 'accept stops of asks because "Known." accept stops of pays because "Known."'],
  ['"unused-dependencies: validator"', ''],
  ['"the dependencies of `validator`, which no service needs"', ''],
])('the closed gap %s is replaced within its line', (item, line) => {
  expect(upgrade(accepting(item))).toBe(systemWith(line));
});
