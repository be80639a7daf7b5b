// Inputs on which dsys once disagreed with an operator's source or manual, and the rule that unknown labels never help.

import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import operators from '../../../library/operators.json' with { type: 'json' };
import { audited } from './audited.ts';

const read = (name: string) => readFileSync(new URL(`reported/products/${name}`, import.meta.url), 'utf8');

test.each([
  'strimzi-role-label',
  'strimzi-own-label',
  'strimzi-rack-zone',
  'strimzi-rack-type',
  'eck-awareness-zone',
  'eck-zone-awareness-field',
  'cnpg-failover-quorum',
  'crunchy-quorum-commit',
  'rook-stretch',
])('%s survives a zone', (name) => {
  const { lines, text } = audited(read(`${name}.yaml`));
  expect(lines.filter((line) => !/^(holds|assumed)/.test(line))).toEqual([]);
  expect(text).toContain('survives drains and the loss of any one machine or zone');
});

test.each([
  ['cnpg-avoids-other-pods.yaml', /DS6003.*label `app`/, /survives.*machine/],
  ['strimzi-rack-is-hostname.yaml', /Losing zone `a`/, /`events` survives.*zone/],
  ['strimzi-rack-none.yaml', /Set `spec.kafka.rack.topologyKey`/, /at least 3 zones/],
  ['eck-awareness-not-on-masters.yaml', /on all masters/, /`logs` survives.*zone/],
  ['eck-voting-only.yaml', /all members but one are `voting_only`/, /`logs-masters` survives/],
  ['eck-one-hot-node.yaml', /`logs-hot`: it has only one member/, /`logs(-hot)?` survives/],
  ['eck-one-ingest-node.yaml', /error DS6005.*`ingest`/, /survives drains/],
  ['cockroach-affinity-gate.yaml', /not-checked.*AffinityRules/, /holds/],
  ['cass-no-budget.yaml', /no disruption budget/, /survives drains/],
  ['rook-no-managed-budgets.yaml', /Drains can stop writes to `pool`/, /survives drains|Rook manages/],
  ['zalando-sync.yaml', /survives drains/, /DS6002/],
  ['cnpg-min-sync-replicas.yaml', /risk: `db` can lose writes/, /DS6002/],
  ['other-clouds-destroyed.json', /(warning DS6011.*\n){4}/, /no data or service depends/],
  ['other-clouds-unlisted.json', /(not-checked.*only `dsys diff` reads.*\n){5}not-checked.*no rules for this type\n/, /DS60/],
])('%s', (name, wanted, unwanted) => {
  const { text, findings } = audited(read(name));
  const all = `${text}\n${findings.map(({ help }) => help).join('\n')}`;
  expect(all).toMatch(wanted);
  expect(all).not.toMatch(unwanted);
});

test.each([
  ['zalando-sync', 'mode: true', 'mode: true, synchronous_mode_strict: true', /survives drains/],
  ['rook-stretch', 'size: 4', 'size: 3', /survives.*zone/],
  ['rook-stretch', 'Domain: host', 'Domain: osd', /holds/],
  ['strimzi-rack-type', 'topology-label', 'environment-variable', /holds/],
  ['strimzi-rack-zone', 'topology.kubernetes.io/zone', 'example.com/row', /`events` survives.*zone/],
  ['eck-awareness-zone', 'k8s_node_name,zone', 'row', /`logs` survives.*zone/],
  ['eck-zone-awareness-field', 'zoneAwareness: {}', 'zoneAwareness: {topologyKey: row}', /`logs` survives.*zone/],
])('%s loses its claim if `%s` becomes `%s`', (name, from, to, claim) => {
  const text = read(`${name}.yaml`);
  expect(audited(text).text).toMatch(claim);
  expect(audited(text.replace(from, to)).text).not.toMatch(claim);
});

test("a failover quorum needs all standbys but those that a write doesn't wait for", () => {
  expect(audited(read('cnpg-failover-quorum.yaml').replace('instances: 3', 'instances: 5')).clusters[0]?.product).toEqual({ needs: 4 });
});

test('the monitors of a stretch cluster survive a zone', () => {
  const stretchCluster = { subFailureDomain: 'host', zones: [{ name: 'a', arbiter: true }, { name: 'b' }, { name: 'c' }] };
  expect(
    audited(JSON.stringify({ kind: 'CephCluster', metadata: { name: 'c' }, spec: { mon: { count: 5, stretchCluster } } })).text,
  ).toMatch(/holds.*machine or zone/);
});

function put(target: object, path: string, value: unknown) {
  const keys = path.replaceAll('*', '0').split('/').filter(Boolean);
  let inner = target as Record<string, unknown>;
  for (const [at, key] of keys.entries()) {
    inner[key] ??= at === keys.length - 1 ? value : keys[at + 1] === '0' ? [] : {};
    inner = inner[key] as Record<string, unknown>;
  }
}

const sets = (operators as { group: string; kind: string; sets?: { each: string; count: string; specs?: string[] }[] }[]).flatMap(
  ({ group, kind, sets = [] }) => sets.map((set) => ({ group, kind, ...set })),
);

function claims({ group, kind, each, count, specs: [spec = ''] = [] }: (typeof sets)[number], term?: object, selector?: object) {
  const resource = { apiVersion: `${group}/v1`, kind, metadata: { name: 'db' } };
  put(resource, `${each}/${count}`, 3);
  if (term) put(resource, `${each}/${spec}/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution`, [term]);
  const budgets = selector ? [{ kind: 'PodDisruptionBudget', metadata: { name: 'b' }, spec: { maxUnavailable: 1, selector } }] : [];
  return audited(...[resource, ...budgets].map((object) => JSON.stringify(object))).assessed.flatMap(({ survived }) =>
    survived.flatMap(({ failures }) => failures),
  );
}

test('for every operator, a rule or budget with an unknown label or topology key gains nothing', async () => {
  const zone = 'topology.kubernetes.io/zone';
  expect(sets.filter((set) => claims(set, { topologyKey: zone, labelSelector: {} }).includes('zone')).length).toBeGreaterThan(15);
  const keys = fc.constantFrom('tier', 'zone', 'example.com/rack', 'topology.example.com/zone');
  for (const set of sets) {
    const plain = claims(set);
    await fc.assert(
      fc.property(keys, fc.constantFrom('In', 'NotIn', 'Exists', 'DoesNotExist'), fc.constantFrom('db', 'web'), (key, operator, value) => {
        const selector = { matchExpressions: [{ key, operator, ...(operator.endsWith('In') && { values: [value] }) }] };
        expect(plain).toEqual(expect.arrayContaining(claims(set, { topologyKey: zone, labelSelector: selector }, selector)));
        expect(plain).toEqual(expect.arrayContaining(claims(set, { topologyKey: key, labelSelector: {} })));
      }),
      { numRuns: 8, seed: sets.indexOf(set) },
    );
  }
});
