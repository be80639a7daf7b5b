import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import type { Finding } from '../../src/findings/finding.ts';
import { ManifestError, resourcesOf } from '../../src/tools/audit/kubernetes/documents.ts';
import { InputError } from '../../src/tools/audit/reader.ts';
import { expectPlainSource } from '../support/generated-source.ts';
import { awkwardTexts, fuzz, mutatedFiles, resultOrError } from '../support/mutations.ts';
import { audited, findingsIn, imported } from '../tools/audit/manifests.ts';

const uri = 'file:///manifest.yaml';
const zone = 'topology.kubernetes.io/zone';
const labels = { app: 'db' };
const selector = { matchLabels: labels, matchExpressions: [{ key: 'app', operator: 'In', values: ['db'] }] };
const required = 'requiredDuringSchedulingIgnoredDuringExecution';

const statefulSet = (pod: object, name = 'db', image = 'etcd:3.5', annotations = {}) => ({
  kind: 'StatefulSet',
  metadata: { name, annotations },
  spec: { replicas: 3, selector, template: { metadata: { labels }, spec: { containers: [{ image }], ...pod } } },
});
const budget = (spec: object) => ({ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name: 'db' }, spec });
const running = (zoneName: string) =>
  [0, 1, 2].flatMap((at) => [
    { kind: 'Node', metadata: { name: `m${at}`, labels: { [zone]: at === 0 ? zoneName : 'b' } } },
    {
      kind: 'Pod',
      metadata: { name: `db-${at}`, labels },
      spec: { nodeName: `m${at}` },
      status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
    },
  ]);
const list = (...items: unknown[]) => ({ kind: 'List', items });

const samples = [
  list(
    statefulSet({
      nodeSelector: { 'topology.kubernetes.io/region': 'eu' },
      affinity: {
        nodeAffinity: { [required]: { nodeSelectorTerms: [{ matchExpressions: [{ key: zone, operator: 'In', values: ['a', 'b'] }] }] } },
        podAntiAffinity: { [required]: [{ topologyKey: 'kubernetes.io/hostname', labelSelector: selector }] },
      },
      topologySpreadConstraints: [
        { topologyKey: zone, maxSkew: 2, minDomains: 3, whenUnsatisfiable: 'DoNotSchedule', labelSelector: selector },
      ],
    }),
    budget({ selector, minAvailable: '67%' }),
    { kind: 'HorizontalPodAutoscaler', metadata: { name: 'db' }, spec: { scaleTargetRef: { kind: 'StatefulSet', name: 'db' } } },
  ),
  list(
    statefulSet({}, 'db', 'own', { 'dsys-quorum': '2', 'dsys-service': 'store' }),
    budget({ selector, maxUnavailable: 2 }),
    ...running('a'),
  ),
  list(statefulSet({}, 'db', 'mongo'), statefulSet({}, 'db-arbiter', 'mongo')),
  list(
    {
      apiVersion: 'kafka.strimzi.io/v1beta2',
      kind: 'Kafka',
      metadata: { name: 'k' },
      spec: {
        kafka: {
          config: { 'min.insync.replicas': 3, 'default.replication.factor': 3 },
          template: { podDisruptionBudget: { maxUnavailable: 2 } },
        },
        zookeeper: { replicas: 4 },
      },
    },
    { kind: 'KafkaNodePool', metadata: { name: 'p', labels: { 'strimzi.io/cluster': 'k' } }, spec: { replicas: 3, roles: ['broker'] } },
    {
      kind: 'K8ssandraCluster',
      metadata: { name: 'c' },
      spec: { cassandra: { datacenters: [{ metadata: { name: 'dc' }, size: 3, racks: [{ name: 'a' }, { name: 'b' }] }] } },
    },
  ),
];

function auditAndImport(text: string): void {
  const result = resultOrError(InputError, () => audited(text));
  if (!result) return;
  for (const { span, message } of result.findings) {
    expect(span.start >= 0 && span.start <= span.end && span.end <= text.length).toBe(true);
    expect(message).not.toMatch(/undefined|NaN|\[object/);
  }
  expectPlainSource(imported([text]));
}

function refusal(text: string): string {
  try {
    resourcesOf(uri, text);
  } catch (error) {
    if (error instanceof ManifestError) return `${error.line}: ${error.message}`;
    throw error;
  }
  return 'accepted';
}

const yaml = (value: unknown) => stringify(value, { aliasDuplicateObjects: false });
const indented = (value: unknown) => JSON.stringify(value, null, 1);

describe('mutated manifests are audited and imported, or refused', () => {
  it('JSON', async () => await fuzz(mutatedFiles(samples, indented), 600, auditAndImport));
  it('YAML', async () => await fuzz(mutatedFiles(samples, yaml), 300, auditAndImport));
});

describe('a field of the wrong type is refused with its line and its path', () => {
  const head = 'kind: PodDisruptionBudget\nmetadata: {name: db}\nspec:\n  selector:\n    matchExpressions:\n';
  it.each([
    [
      `${head}      key: app\n      operator: Exists`,
      '6: `spec.selector.matchExpressions` of PodDisruptionBudget `db` must be a list, not a mapping',
    ],
    [
      `${head}    - key: app\n      operator: In\n      values: db`,
      '8: `spec.selector.matchExpressions[0].values` of PodDisruptionBudget `db` must be a list',
    ],
    [
      `${head}    - key: app`,
      '6: `spec.selector.matchExpressions[0].operator` of PodDisruptionBudget `db` is missing; it must be one of In,',
    ],
    ['{"kind": "List", "items": [\n{"kind": "Node"},\nnull]}', '3: `items[1]` of List must be a Kubernetes object, not empty'],
    [
      '{"kind": "List", "items": [\n{"kind": "Node"},\n{"kind": "StatefulSet",\n"spec": {"replicas": "three"}}]}',
      '4: `spec.replicas` of StatefulSet must be a whole',
    ],
    ['kind: StatefulSet\nspec: {replicas: 2000000000}', '2: `spec.replicas` of StatefulSet must be a whole number from 0 to 150000'],
    [
      yaml(statefulSet({ topologySpreadConstraints: [null] })),
      'topologySpreadConstraints[0]` of StatefulSet `db` must be a mapping, not empty',
    ],
    ['apiVersion: apps/v1\nkind: Statefulset', '2: `kind` of Statefulset must be spelled `StatefulSet`'],
    ['apiVersion: apps/v1\nkind: StatefullSet', '2: `kind` of StatefullSet must be a kind of `apps/v1` (ControllerRevision,'],
    ['kind: PodDisruptionBudget\nspec: {}\nkind: StatefulSet', '3: this object has a second `kind`'],
    ['kind: StatefulSet\nspec: &a\n  x: *a', '3: this alias refers to a value that contains it'],
    [`{"kind": "Pod", "x": ${'['.repeat(600)}${']'.repeat(600)}}`, '1: this value is nested too deeply'],
    [`kind: Pod\nx: ${'['.repeat(550)}${']'.repeat(550)}`, 'nested too deeply'],
  ])('case %#', (text, message) => expect(refusal(text)).toContain(message));
});

describe('valid manifests', () => {
  const codes = (text: string) => findingsIn(text).map(({ code }) => code);

  it.each([[null], [''], [{}], [[]]])('%j stands for an empty field of any type, as Helm writes it', (empty) => {
    const pod = { affinity: { podAntiAffinity: empty, nodeAffinity: empty }, nodeSelector: empty, topologySpreadConstraints: empty };
    const selectors = [{ matchExpressions: empty }, { matchExpressions: [{ key: 'app', operator: 'Exists', values: empty }] }];
    for (const own of selectors) {
      const text = yaml(list(statefulSet(pod), null, budget({ selector: { matchLabels: labels, ...own }, maxUnavailable: 2 })));
      expect(codes(text)).toEqual(['DS6002', 'DS6003']);
    }
  });

  it('zeros in a comment or in a value are refused', () => {
    for (const text of ['kind: Service\n# Source: \0\0\0', 'kind: Service\nmetadata:\n  name: a\0\0']) {
      expect(() => resourcesOf(uri, text)).toThrow('contains zero bytes');
    }
  });

  it("objects that the audit doesn't read aren't validated", () => {
    const others = [
      { kind: 'Service', spec: { selector: 3 } },
      { apiVersion: 'other.io/v1', kind: 'Kafka', spec: { kafka: 'x' } },
      { kind: 'AllowList', items: ['a'] },
    ];
    expect(refusal(yaml(list(...others)))).toBe('accepted');
  });

  it('lists inside of lists are read, and so is a list behind another key called `items`', () => {
    const text = indented({ metadata: { items: [1] }, ...list(list(statefulSet({}), budget({ selector, maxUnavailable: 2 }))) });
    const [{ span }] = findingsIn(text) as [Finding];
    expect(text.slice(span.start - 18, span.end)).toBe('"maxUnavailable": 2');
  });

  it('names of services, zones and files stay text in an imported file', async () => {
    await fuzz(fc.string({ unit: fc.constantFrom(...awkwardTexts), maxLength: 3 }), 400, (name) => {
      const objects = list(statefulSet({}, name, 'own', { 'dsys-quorum': '2' }), ...running(name));
      expectPlainSource(imported([JSON.stringify(objects)], name));
    });
    const text = imported([JSON.stringify(statefulSet({}, 'a"\n\\', 'own', { 'dsys-quorum': '2' }))]);
    expect(text).toContain(String.raw`because "fewer stop a\"\n\\"`);
  });
});
