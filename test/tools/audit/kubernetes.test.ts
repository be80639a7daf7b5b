import { describe, expect, it } from 'vitest';
import type { Finding } from '../../../src/findings/finding.ts';
import { audit } from '../../../src/tools/audit/audit.ts';
import { apart, audited, budget, clustersOf, findingsIn, fixed, found, library, set, survivedIn, together, uri } from './manifests.ts';

const one = budget('maxUnavailable: 1');
const zoneKey = 'topology.kubernetes.io/zone';
const messages = (...texts: string[]) => findingsIn(...texts).map(({ code, message }) => `${code} ${message.replace(/:.*/, '')}`);

describe('fixes never guess a quorum', () => {
  it('allow one eviction of an unknown product', () => {
    const [finding] = findingsIn(together(set({ image: 'own', replicas: 5, spec: apart }), budget('maxUnavailable: 0')));
    expect(finding?.fixes).toMatchObject([{ title: 'Set `maxUnavailable` to 1', preferred: false }]);
  });

  it.each(['etcd', 'own'])('allow no eviction of two members of %s', (image) => {
    const blocked = findingsIn(together(set({ image, replicas: 2, spec: apart }), budget('maxUnavailable: 0'))).find(
      ({ code }) => code === 'DS6005',
    );
    expect([blocked?.fixes, blocked?.help]).toEqual([undefined, expect.stringMatching(/run 3 members/i)]);
  });
});

it('a service that is too large to check still gets the findings of an unknown product, and no promise', () => {
  const text = set({ replicas: 1001 });
  const [drains] = findingsIn(text);
  expect([found(text), survivedIn(text)]).toEqual([['DS6002 warning db', 'DS6003 warning db'], []]);
  expect(drains?.fixes?.[0]?.title).toContain('`maxUnavailable: 1`');
  expect(audited(text).statements.map((each) => each.text)).toContainEqual(expect.stringContaining('more than 1000 members'));
});

describe('what a manifest allows', () => {
  const withSpec = (line: string) => set({ spec: apart }).replace('  replicas: 3', `  replicas: 3\n  ${line}`);
  const storage = `kind: StorageClass\nmetadata: { name: fast }\nallowedTopologies: [{ matchLabelExpressions: [{ key: ${zoneKey}, values: [a] }] }]\n`;
  const perRevision = `\n      topologySpreadConstraints: [{ maxSkew: 1, topologyKey: ${zoneKey}, labelSelector: {}, matchLabelKeys: [controller-revision-hash] }]`;

  it.each([
    ['no budget', [set({ spec: apart })], ['DS6002 warning db']],
    ['a budget without a number', [set({ spec: apart }), budget('unhealthyPodEvictionPolicy: AlwaysAllow')], ['DS6005 error db-budget']],
    ['null beside zero', [set({ spec: apart }), budget('minAvailable: null\n  maxUnavailable: 0')], ['DS6005 error 0']],
    ['an update that takes two', [withSpec('updateStrategy: { rollingUpdate: { maxUnavailable: 2 } }'), one], ['DS6002 warning 2']],
    ['an unknown product without rules', [set({ image: 'own' }), one], ['DS6003 warning db']],
    ['an unknown product that drains may empty', [set({ image: 'own', spec: apart }), budget('minAvailable: 0')], ['DS6002 warning 0']],
  ])('%s has an edit that fixes it', (_, documents, expected) => {
    const text = together(...documents);
    expect(found(text)).toEqual(expected);
    expect(found(fixed(text, findingsIn(text)[0] as Finding))).toEqual([]);
  });

  it.each([
    ['both numbers', [set({ spec: apart }), budget('minAvailable: 2\n  maxUnavailable: 1')], ['DS6002 error 1', 'DS6002 warning db']],
    [
      'a rule for another namespace',
      [set({ metadata: '\n  namespace: prod', spec: apart.replace('- { ', '- { namespaces: [test], ') }), one],
      ['DS6003 warning db'],
    ],
    ['a rule for each revision', [set({ spec: perRevision }), one], ['DS6003 warning db']],
    [
      'a rule for racks that machines may lack',
      [set({ spec: apart.replace('kubernetes.io/hostname', 'example.com/rack') }), one],
      ['DS6003 warning db'],
    ],
    [
      'a rule for racks',
      [
        set({ spec: apart.replace('kubernetes.io/hostname', 'example.com/rack') }),
        one,
        'kind: Node\nmetadata: { name: a, labels: { example.com/rack: r } }',
      ],
      [],
    ],
    ['a host port', [set().replace('name: main,', 'name: main, ports: [{ hostPort: 2379 }],'), one], []],
    ['a label with the word zone', [set({ spec: `${apart}\n      nodeSelector: { example.com/security-zone: inner }` }), one], []],
    ['volumes in one zone', [withSpec('volumeClaimTemplates: [{ spec: { storageClassName: fast } }]'), one, storage], ['DS6001 error db']],
    ['an affinity to itself', [set({ spec: apart.replace('AntiAffinity', 'Affinity') }), one], ['DS6001 error db', 'DS6003 warning db']],
    ['an unknown product on one machine', [set({ image: 'own', spec: '\n      nodeName: m1' }), one], ['DS6001 warning db']],
    ['a budget alone that allows nothing', [budget('maxUnavailable: 0')], ['DS6005 error 0']],
  ])('%s', (_, documents, expected) => expect(found(together(...documents))).toEqual(expected));

  it('finds members that can never start', () => {
    const zones = `\n        nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: ${zoneKey}, operator: In, values: [a, b, c] }] }] } }`;
    const text = together(set({ replicas: 5, spec: apart.replace('kubernetes.io/hostname', zoneKey) + zones }), one);
    expect(messages(text)).toEqual(['DS6001 2 of the 5 pods of `db` can never start, so the next failure stops writes to `db`']);
    expect(survivedIn(text)).toEqual([]);
  });

  it("takes KEDA's minimum", () => {
    const web = set({ name: 'web', image: 'nginx', spec: apart.replace('[db]', '[web]') })
      .replace('StatefulSet', 'Deployment')
      .replace('  replicas: 3\n', '');
    const keda =
      'apiVersion: keda.sh/v1alpha1\nkind: ScaledObject\nmetadata: { name: web }\nspec: { scaleTargetRef: { name: web }, minReplicaCount: 4 }\n';
    expect(found(together(web, budget('minAvailable: 2', 'web'), keda))).toEqual([]);
  });

  it('joins the sets of one service, and keeps shards apart', () => {
    const inZone = (name: string) =>
      set({ name: `zk-${name}`, image: 'zookeeper', replicas: 1, spec: `\n      nodeSelector: { ${zoneKey}: ${name} }` });
    const all = one.replace(/selector: .*/, 'selector: {}');
    expect(survivedIn(together(...['east', 'west', 'north'].map(inZone), all))).toEqual(['drains', 'the loss of any one machine or zone']);
    const shards = ['s0-data', 's0-arbiter', 's1-data', 's1-arbiter'].map((name) =>
      set({ name, image: 'mongo', replicas: name.endsWith('data') ? 2 : 1 }),
    );
    expect(clustersOf(together(...shards)).map(({ name, members }) => `${name} ${members.length}`)).toEqual(['s0 3', 's1 3']);
  });
});

describe("Kafka's settings", () => {
  const brokers = set({ image: 'apache/kafka:4', spec: `${apart}\n      volumes: [{ name: config, configMap: { name: settings } }]` });
  const settings = (...lines: string[]) =>
    `kind: ConfigMap\nmetadata: { name: settings }\ndata:\n  server.properties: |\n    # min.insync.replicas=1\n${lines.map((line) => `    ${line}\n`).join('')}`;

  it('are read from a ConfigMap, and edited there', () => {
    const text = together(brokers, one, settings('default.replication.factor=3', 'min.insync.replicas=3'));
    expect(found(text)).toEqual(['DS6004 error 3']);
    expect(survivedIn(text)).toEqual([]);
    expect(found(fixed(text, findingsIn(text)[0] as Finding))).toEqual([]);
  });

  it('include the internal topics', () => {
    const text = together(
      brokers,
      one,
      settings('default.replication.factor=3', 'offsets.topic.replication.factor=1', 'transaction.state.log.min.isr=3'),
    );
    expect(findingsIn(text).map(({ message }) => /\((.*?)\)/.exec(message)?.[1])).toEqual([
      'the offsets of consumer groups',
      'transactions',
    ]);
  });

  it('are stated as assumed if the ConfigMap is missing', () => {
    const { findings, statements } = audited(together(brokers, one));
    expect([findings, statements.find(({ kind }) => kind === 'assumed')?.text]).toEqual([
      [],
      expect.stringContaining('`min.insync.replicas` is 2'),
    ]);
  });

  it("include Strimzi's topics, and its budget", () => {
    const object = (kind: string, name: string, spec: string) =>
      `apiVersion: kafka.strimzi.io/v1\nkind: ${kind}\nmetadata: { name: ${name}, labels: { strimzi.io/cluster: bus } }\nspec: { ${spec} }\n`;
    const text = together(
      object('Kafka', 'bus', 'kafka: { config: { default.replication.factor: 3, min.insync.replicas: 2 } }'),
      object('KafkaNodePool', 'mixed', 'replicas: 3, roles: [controller, broker]'),
      object('KafkaTopic', 'clicks', 'replicas: 2'),
      object('KafkaTopic', 'views', 'replicas: 3'),
      one.replace('app: db', 'strimzi.io/cluster: bus'),
    );
    expect(found(text)).toEqual(['DS6003 warning mixed', 'DS6004 error 2', 'DS6005 error db-budget']);
    const risksOf = (yaml: string) => audited(yaml).statements.filter((each) => each.kind === 'risk' && each.text.includes('unclean'));
    expect(risksOf(text)).toEqual([]);
    expect(risksOf(together(text, object('KafkaTopic', 'logs', 'config: { unclean.leader.election.enable: true }')))).toHaveLength(1);
  });
});

describe('listings', () => {
  const pod = (name: string, machine: string, kind: string, owner: string, metadata = {}, image = 'etcd:3.5') => ({
    kind: 'Pod',
    metadata: { name, labels: { app: 'db' }, ownerReferences: [{ kind, name: owner, controller: true }], ...metadata },
    spec: { nodeName: machine, containers: [{ image }] },
  });
  const nodes = ['a', 'a', 'b', 'c'].map((zone, at) => ({ kind: 'Node', metadata: { name: `m${at}`, labels: { [zoneKey]: zone } } }));
  const listing = (...items: object[]) => JSON.stringify({ kind: 'List', items: [...nodes, ...items] }, null, 1);
  const two = [pod('db-0', 'm1', 'StatefulSet', 'db'), pod('db-1', 'm2', 'StatefulSet', 'db')];
  const manifest = together(set({ spec: apart }), one);
  const blocking = (selected: object) => ({
    kind: 'PodDisruptionBudget',
    metadata: { name: 'guard' },
    spec: { minAvailable: 1, selector: { matchLabels: selected } },
    status: { expectedPods: 1, currentHealthy: 1, disruptionsAllowed: 0 },
  });

  it.each([
    ["a Job's pod", pod('backup-x', 'm3', 'Job', 'backup')],
    ['a pod that is being deleted', pod('db-2', 'm3', 'StatefulSet', 'db', { deletionTimestamp: '2026-01-01T00:00:00Z' })],
  ])("%s isn't a healthy member", (_, third) => {
    expect(messages(manifest, listing(...two, third))).toEqual(["DS6001 `db` can't lose any other machine now"]);
  });

  it('believe a status without pods', () => {
    const text = `${set({ spec: apart, metadata: '\n  uid: "1"' })}status: { replicas: 0 }\n---\n${one}`;
    expect([messages(text), survivedIn(text)]).toEqual([['DS6001 Too few members of `db` are up'], []]);
  });

  it("include the control plane's etcd", () => {
    const text = listing(...['m0', 'm1', 'm2'].map((machine) => pod(`etcd-${machine}`, machine, 'Node', machine)));
    expect(found(text)).toEqual(['DS6001 error "m0"']);
    expect(messages(text)).toEqual(['DS6001 Losing zone `a` stops writes to `etcd`']);
  });

  it("find a blocked drain in a budget's status, unless an operator moves the pod", () => {
    expect(found(listing(pod('web-5d8-x', 'm0', 'ReplicaSet', 'web-5d8', {}, 'nginx'), blocking({ app: 'db' })))).toEqual([
      'DS6005 error 1',
    ]);
    const instances = ['primary', 'replica'].map((role, at) =>
      pod(`pg-${at}`, `m${at + 1}`, 'Cluster', 'pg', { labels: { 'cnpg.io/cluster': 'pg', role } }, 'postgresql:17'),
    );
    expect(found(listing(...instances, blocking({ 'cnpg.io/cluster': 'pg', role: 'primary' }))).join()).not.toContain('DS6005');
  });

  it('name the namespace where a name occurs twice', () => {
    const both = ['prod', 'test'].map((namespace) => set({ metadata: `\n  namespace: ${namespace}` }));
    expect(clustersOf(together(...both)).map(({ name }) => name)).toEqual(['prod/db', 'test/db']);
  });

  it("may come from the API, whose lists don't repeat the kind", () => {
    const spec = { replicas: 4, template: { spec: { containers: [{ image: 'etcd' }] } } };
    expect(found(JSON.stringify({ kind: 'StatefulSetList', items: [{ metadata: { name: 'db' }, spec }] }))).toContain('DS6006 warning 4');
  });
});

it.each(['', 'replicaCount: 3\n', '[1, 2]', '{"name": "package"}', 'FROM node\nRUN x: {'])('%j is a file of another kind', (text) => {
  expect(audit([{ uri, text }], library)).toMatchObject({ foreign: [uri], errors: [], statements: [] });
});
