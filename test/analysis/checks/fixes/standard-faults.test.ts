import { describe, expect, test } from 'vitest';
import { exampleFile } from '../../../../src/language/frontend/product-comment.ts';
import { libraryProducts } from '../../../support/products.ts';
import { isSoak } from '../../../support/tries.ts';
import { applied, checked } from './fixing.ts';

const fixesOf = (text: string) => checked(text).findings.flatMap(({ fixes = [] }) => fixes);
const titles = (product: string, body: string) =>
  fixesOf(`import ${product} from "dsys/products"\nsystem S {\n${body}\n}`)
    .map(({ title }) => title)
    .join('\n');
const crash = 'faults F { crash 1 of nodes }';

test.each([
  ['Pacemaker', `node n[3] ${crash} run Pacemaker on n`, /stonith_enabled/],
  ['Pacemaker', `node n[2] ${crash} run Pacemaker on n`, /stonith_enabled|two_node/],
  ['RedisCluster', `node n[6] ${crash} run RedisCluster on n`, /cluster_replicas/],
  ['RedisCluster', 'node n[6] faults F { crash 2 of n } run RedisCluster on n', /tolerating no crash/],
  [
    'Postgres, Etcd',
    `node n[2] node e[3] ${crash} run Etcd on e run Postgres(synchronous_mode: true, synchronous_mode_strict: true) on postgres: n, etcd: e`,
    /synchronous_mode_strict/,
  ],
  ['Elasticsearch', 'zone a, b  node n[4] in [a, b]  faults F { outage 1 of [a, b] } run Elasticsearch on n', /move `n\[3\]` there$/m],
  ['Cassandra', `node n[2] ${crash} run Cassandra(replication_factor: 3) on n`, /`replication_factor` to 2/],
  [
    'MySQLReplication',
    `node n[2] node o[3] ${crash} run MySQLReplication(semi_sync_source_enabled: true, semi_sync_source_timeout: 2d) on mysql: n, orchestrator: o`,
    /semi_sync_source_timeout/,
  ],
])('%s is not offered a harmful fix: %s', (product, body, harmful) => {
  expect(titles(product, body)).not.toMatch(harmful);
});

test('`two_node` is still offered if a device fences the other host', () => {
  expect(titles('Pacemaker', `node n[2] node pdu faults F { crash 1 of n } run Pacemaker on host: n, fence: pdu`)).toContain(
    '`two_node` to true',
  );
});

test('a price ends with its sentence', () => {
  expect(titles('GethClique', `node n[5] ${crash} run GethClique on n`)).toMatch(/at the cost of slower confirmations$/m);
});

describe.runIf(isSoak)('no changed setting brings a new kind of harm under the standard faults', () => {
  const standard = `faults Crash { crash 1 of nodes }
    faults Disk { crash 1 of nodes with (loses: all, recovers: true) }
    faults Split { partition }
    faults Freeze { pause 1 of nodes with (for: 10min) }`;
  /** The outcomes of the errors, for each standard fault on its own. Only one crash must not stop the system. */
  const harms = (text: string) =>
    standard.split('\n').flatMap((model, index) =>
      checked(text.replace(/faults F \{.*\}/, model))
        .findings.filter(({ severity }) => severity === 'error')
        .flatMap(({ outcomes = [] }) => outcomes.filter((name) => name !== 'stops' || index === 0))
        .map((name) => `${model.trim()}: ${name}`),
    );
  test.each(libraryProducts().map((product) => [product.name, product] as const))('%s', (name, product) => {
    const defaults = product.example.replace(new RegExp(`(run ${name})\\([^()]*\\)`), '$1');
    const broken = [
      [product.example.replace(/(node \w+)\[\d+\]/, '$1[2]'), 'crash 1 of nodes'],
      [defaults, 'crash 1 of nodes with (loses: all, recovers: true)'],
      [defaults, 'partition with (for: 1min)'],
    ] as const;
    for (const [example, faults] of broken) {
      const text = exampleFile({ ...product, example }, [`faults F { ${faults} }`]);
      const fixes = new Map(fixesOf(text).flatMap((fix) => (/\bset `/i.test(fix.title) ? [[fix.title, fix] as const] : [])));
      const before = fixes.size === 0 ? [] : harms(text);
      for (const [title, fix] of fixes) {
        expect(
          harms(applied(text, fix)).filter((harm) => !before.includes(harm)),
          title,
        ).toEqual([]);
      }
    }
  });
});
