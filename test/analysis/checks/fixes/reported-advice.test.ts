import { expect, test } from 'vitest';
import { listNotes } from '../../../../src/findings/words/findings.ts';
import { summaryOf } from '../../../../src/pipeline/summary.ts';
import { applied, checked } from './fixing.ts';

const errorsOf = (...given: Parameters<typeof checked>) => checked(...given).findings.filter(({ severity }) => severity === 'error');
const fixesOf = (text: string) => errorsOf(text)[0]?.fixes ?? [];
const gapsOf = (text: string) => summaryOf(checked(text), { scenarios: 'apart' }).flatMap(({ gap }) => gap?.name ?? []);

test('the smallest cluster is preferred and states its price, and the one that keeps all safety follows', () => {
  const fixes = fixesOf(`import Qbft from "dsys/consensus/qbft"
    const size = 5
    system S {
      node operator[size]
      timing partially_synchronous(delay: 120ms)
      faults Offline { crash 2 of operator }
      run Qbft on operator
    }`);
  expect(fixes.map(({ edits, preferred }) => `${edits[0]?.text} ${preferred}`)).toEqual(['6 true', '7 undefined']);
  expect(fixes[0]?.title).toContain('no longer staying safe with 2');
});

test('an overridden constant gets advice, but no edit', () => {
  const text = `import Bridge from "dsys/transaction/bridge"
    const signatures = 2
    system S {
      node home  node away  node key[3]
      faults Theft { byzantine 1 of key }
      run Bridge(k: signatures) on source: home, guardian: key, target: away
    }`;
  const [error] = errorsOf(text, { constants: { signatures: 1 } });
  expect(error?.help).toContain('`signatures` from 1 to 2');
  expect(error?.fixes).toBeUndefined();
});

test('a fix edits the constant behind a setting', () => {
  const text = `import Kafka from "dsys/products"
    const racks = false
    system S {
      zone a, b, c
      node controller[3] in [a, b, c]
      node broker[6] in [a, b, c]
      faults F { outage 1 of [a, b, c] }
      run Kafka(replication_factor: 3, min_insync_replicas: 2, rack_aware: racks) on broker: broker, controller: controller
    }`;
  expect(applied(text, fixesOf(text)[0]!)).toBe(text.replace('false', 'true'));
});

test.each([
  ['a, b', '[a, b, c]'],
  ['eu, us', '[eu, us, asia]'],
])('a budget for [%s] only gets zones of the same kind', (zones, first) => {
  const text = `import Etcd from "dsys/products"
    system S {
      zone eu { zone a, b }
      zone us { zone us_a }
      zone asia { zone asia_a, asia_b }
      node etcd[3] in [a, ${zones === 'a, b' ? 'b' : 'us_a'}]
      faults F { outage 1 of [${zones}] }
      run Etcd on etcd
    }`;
  const budgets = fixesOf(text).map((fix) => /outage 1 of (.*\])/.exec(applied(text, fix))?.[1]);
  expect(budgets[0]).toBe(first);
  expect(budgets.join()).not.toContain('_');
});

test.each([
  ['redis', true],
  ['redis: redis, sentinel: redis', false],
])('the stop of a service names a role that `on %s` hides: %s', (on, isNamed) => {
  const errors = errorsOf(`import Redis from "dsys/products"
    system S {
      zone a, b
      node redis[2] in [a, b]
      faults F { outage 1 of [a, b] }
      run Redis as cache on ${on}
      service Login { needs cache }
    }`);
  const stop = errors.find(({ service }) => service);
  expect(listNotes(stop!).filter((note) => note.includes('role `sentinel`'))).toHaveLength(Number(isNamed));
});

test.each([
  ['QUORUM', 'East or West', true],
  ['EACH_QUORUM', 'East or West', true],
  ['EACH_QUORUM', 'East, West', false],
  ['LOCAL_QUORUM', 'East or West', false],
])('%s with `needs %s` is in doubt: %s', (level, needs, isOpen) => {
  const gaps = gapsOf(`import Cassandra from "dsys/products"
    system S {
      node e[3]  node w[3]
      run Cassandra(replication_factor: 3, write_consistency: "${level}") as East on e
      run Cassandra(replication_factor: 3, write_consistency: "${level}") as West on w
      service Lock { needs ${needs} }
    }`);
  expect(gaps.includes('product-limit')).toBe(isOpen);
});

test('a power cut loses messages of JetStream, until it syncs them', () => {
  const text = `import NatsJetStream from "dsys/products"
    system S {
      node nats[3]
      faults PowerCut { crash 1 of nats with (recovers: true, loses: unsynced) }
      run NatsJetStream(num_replicas: 3) on nats
    }`;
  expect(errorsOf(text).map(({ outcome }) => outcome)).toEqual(['lost_writes']);
  const fixed = applied(text, fixesOf(text)[0]!);
  expect(fixed).toContain('sync_always: true');
  expect([checked(fixed).findings, gapsOf(fixed)]).toEqual([[], []]);
});

test("a managed database isn't said to fail over to another region, and no fix moves it there", () => {
  const textWith = (zones: string) => `import RDS from "dsys/products"
    system S {
      zone eu { zone a, b }
      zone us
      node db[2] in [${zones}]
      faults F { outage 1 of [eu, us] }
      run RDS(multi_az: true) on db
    }`;
  expect(gapsOf(textWith('a, us'))).toEqual(['product-limit']);
  expect(errorsOf(textWith('a, b')).map(({ fixes }) => fixes)).toEqual([undefined]);
});
