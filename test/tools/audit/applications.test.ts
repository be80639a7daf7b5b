import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { catalogue, entryNamed } from '../../../src/tools/audit/catalogue.ts';
import { Judge } from '../../../src/tools/audit/judge.ts';
import { manifestsOf } from '../../../src/tools/audit/kubernetes/manifests.ts';
import { writeSystems } from '../../../src/tools/audit/kubernetes/write-system.ts';
import { check } from '../../analysis/engine/commands.ts';
import { seedFrom } from '../../support/tries.ts';
import { audited } from './audited.ts';
import { library, set, survivedIn } from './manifests.ts';

const judge = new Judge(library);

function workload(
  name: string,
  {
    replicas = 1,
    env = {},
    annotations = {},
    type = 'ClusterIP',
    kind = 'Deployment',
    container = {},
    volumes = [] as object[],
    namespace = 'shop',
  } = {},
) {
  const labels = { app: name };
  const containers = [{ name, image: `example/${name}`, env: Object.entries(env).map(([name, value]) => ({ name, value })), ...container }];
  return [
    {
      kind,
      metadata: { name, namespace, annotations },
      spec: { replicas, template: { metadata: { labels }, spec: { containers, volumes } } },
    },
    { kind: 'Service', metadata: { name, namespace }, spec: { type, selector: labels } },
  ];
}
const web = (more: Parameters<typeof workload>[1] = {}) => workload('web', { replicas: 2, type: 'LoadBalancer', ...more });
const list = (...items: object[]) => JSON.stringify({ kind: 'List', items: items.flat() }, null, 1);
const points = (...texts: string[]) =>
  audited(...texts)
    .applications.flatMap(({ singlePoints }) => singlePoints?.map(({ name }) => name) ?? 'no answer')
    .sort();

test.each([
  ['X', 'postgres://cache:1234@db/cache'],
  ['X', 'postgres://u:a@cache/b@db'],
  ['DB_HOST', 'db'],
  ['X', 'db:5432'],
  ['X', 'db.shop.svc.cluster.local'],
  ['X', 'db-0.db:80'],
  ['X', 'Host=db;User=cache'],
  ['X', 'cache://db'],
  ['X', 'u:p@tcp(db:3306)/cache'],
  ['X', '# http://cache\nserver db;'],
])('%s=%j names `db` and not `cache`', (key, value) => {
  expect(points(list(web({ env: { [key]: value } }), workload('db'), workload('cache')))).toEqual(['db']);
});

test.each([
  ['NO_PROXY', 'db:80'],
  ['DB_NAME', 'db'],
  ['X', 'http://db.other'],
  ['X', 'http://db.example.com'],
  ['X', '/var/db'],
  ['X', 's3://db'],
  ['OTEL_EXPORTER_OTLP_ENDPOINT', 'http://db'],
  ['SERVERS', 'db:80,cache:80'],
  ['CORS_ORIGIN', 'http://db'],
])('%s=%j shows no stop', (key, value) => {
  expect(points(list(web({ env: { [key]: value } }), workload('db'), workload('cache')))).toEqual([]);
});

test.each([
  { container: { envFrom: [{ configMapRef: { name: 'c' } }] } },
  { container: { env: [{ name: 'X', valueFrom: { secretKeyRef: { name: 's', key: 'url' } } }] } },
  { container: { args: ['--host', '$(NAME)'] }, env: { NAME: 'db' } },
  { volumes: [{ name: 'v', configMap: { name: 'c' } }] },
  { annotations: { 'dsys-needs': 'db' } },
])('an edge from %j', (more) => {
  const map = { kind: 'ConfigMap', metadata: { name: 'c' }, data: { URL: 'http://db' } };
  expect(
    points(list(web(more), workload('db'), map, { kind: 'Secret', metadata: { name: 's' }, data: { url: btoa('http://db') } })),
  ).toEqual(['db']);
});

test('an Ingress is an entry point, and a narrow NetworkPolicy is an edge', () => {
  const ingress = { kind: 'Ingress', spec: { rules: [{ http: { paths: [{ backend: { service: { name: 'api' } } }] } }] } };
  const policy = {
    kind: 'NetworkPolicy',
    spec: { podSelector: { matchLabels: { app: 'db' } }, ingress: [{ from: [{ podSelector: { matchLabels: { app: 'api' } } }] }] },
  };
  expect(points(list(workload('api'), workload('db'), workload('batch', { env: { X: 'db:80' } }), ingress, policy))).toEqual(['api', 'db']);
});

test("an address reaches an operator's cluster, whose Services aren't in the input", () => {
  expect(
    points(
      list(web({ env: { DB_HOST: 'db-rw' } }), {
        apiVersion: 'postgresql.cnpg.io/v1',
        kind: 'Cluster',
        metadata: { name: 'db' },
        spec: { instances: 1 },
      }),
    ),
  ).toEqual(['db']);
});

test('annotations remove and accept, and a misspelled name is reported', () => {
  const env = { X: 'db:80' };
  expect(points(list(web({ env, annotations: { 'dsys-ignores': 'db' } }), workload('db')))).toEqual([]);
  const { text } = audited(
    list(web({ env, annotations: { 'dsys-needs': 'bd' } }), workload('db', { annotations: { 'dsys-accept': 'stops: a demo' } })),
  );
  expect(text).toMatch(/accepted: `db` is a single point.*not-checked: the dependencies on `bd`/s);
  expect(text).not.toContain('DS6012');
});

test.each(
  [
    {
      data: [
        { parent: 'web', child: 'DB', callCount: 3 },
        { parent: 'web', child: 'cache', callCount: 0 },
      ],
    },
    [{ parent: 'web', child: 'db', callCount: 3 }],
    { data: { resultType: 'vector', result: [{ metric: { client: 'web', server: 'db' }, value: [1, '2'] }] } },
    { data: { resultType: 'vector', result: [{ metric: { source_workload: 'web', destination_workload: 'db' }, value: [1, '2'] }] } },
  ].map((graph) => JSON.stringify(graph)),
)('the service graph %s', (graph) => {
  expect(points(list(web(), workload('db'), workload('cache')), graph)).toEqual(['db']);
});

test('the audit, a walk through the graph and a check of the imported file agree', async () => {
  const names = ['web', 'service', 'needs', 'list', 'x-1', 'x1', 'int', 'all'];
  const parts = fc.array(
    fc.record({
      replicas: fc.constantFrom(1, 2, 2, 3),
      isAccepted: fc.boolean(),
      calls: fc.subarray(names, { maxLength: 3 }),
      optional: fc.subarray(names, { maxLength: 1 }),
    }),
    { minLength: 8, maxLength: 8 },
  );
  await fc.assert(
    fc.property(parts, (all) => {
      const text = list(
        ...all.map(({ replicas, calls, optional, isAccepted }, at) =>
          workload(names[at] as string, {
            replicas,
            type: at === 0 ? 'NodePort' : 'ClusterIP',
            env: Object.fromEntries(calls.map((to, i) => [`X${i}`, `http://${to}`])),
            annotations: { 'dsys-prefers': optional.join(), ...(isAccepted && { 'dsys-accept': 'stops: a demo' }) },
          }),
        ),
      );
      const of = (name: string) => all[names.indexOf(name)] as (typeof all)[number];
      const reached = new Set(['web']);
      for (const name of reached) for (const to of of(name).calls) if (!of(name).optional.includes(to)) reached.add(to);
      fc.pre(reached.size > 1 || of('web').replicas === 1);
      const expected = [...reached].filter((name) => of(name).replicas === 1).sort();
      expect(points(text)).toEqual(expected);
      const { applications, statements } = audited(text);
      expect(statements.map(({ kind }) => kind)).not.toContain('holds');
      const { findings } = check(
        writeSystems(manifestsOf([]), 'here', judge, { applications, format: 'kubernetes', cite: () => '' }) ?? '',
      ).report;
      expect([...new Set(findings.filter(({ severity }) => severity === 'error').map(({ code }) => code))]).toEqual(
        expected.some((name) => !of(name).isAccepted) ? ['DS3901'] : [],
      );
    }),
    { numRuns: 40, seed: seedFrom(1) },
  );
});

test.each(catalogue.filter((entry) => entryNamed(entry.name) === entry && entry.product !== null).map(({ name }) => name))(
  '%s is a single point exactly if it has no spare member',
  (product) => {
    const store = (name: string, replicas: number) =>
      workload(name, { replicas, kind: 'StatefulSet', annotations: { 'dsys-product': product } });
    const [application] = audited(list(web({ env: { A: 'two:80', B: 'six:80' } }), store('two', 2), store('six', 6))).applications;
    const fragile = application?.environment.filter(({ clusters }) => clusters.some((cluster) => judge.tolerance(cluster) < 1));
    expect(application?.singlePoints?.map(({ name }) => name) ?? 'no answer').toEqual(fragile?.map(({ name }) => name));
  },
);

test('if nothing is exposed, stateless callers are the entry points, but stores and tools are not', () => {
  const env = { X: 'db:80' };
  expect(
    points(
      list(workload('api', { env }), workload('repair', { env, kind: 'StatefulSet' }), workload('db-exporter', { env }), workload('db')),
    ),
  ).toEqual(['api', 'db']);
});

test.each(['rabbitmq:3.13', 'redis:7', 'mongo:7', 'nats:2', 'quay.io/coreos/etcd:v3.5', 'zookeeper:3.9'])(
  'more pods or containers of a plain %s are still one single point of failure',
  (image) => {
    for (const replicas of [1, 3]) {
      const manifests = ['StatefulSet', 'Deployment'].map((kind) =>
        list(web({ env: { X: 'db:80' } }), workload('db', { replicas, kind, container: { image } })),
      );
      const compose = `services:\n  web: { image: a, scale: 2, depends_on: [db] }\n  db: { image: "${image}", scale: ${replicas} }`;
      for (const input of [...manifests, compose]) {
        const { findings, clusters, text } = audited(input);
        expect(clusters.filter((each) => each.name === 'db' && judge.tolerance(each) > 0)).toEqual([]);
        expect(points(input)).toEqual(['db']);
        expect(findings.find(({ code }) => code === 'DS6012')?.help).toMatch(/(cluster|replica).*dsys-accept/);
        expect(text).not.toMatch(/holds|Restarting or losing/);
      }
    }
  },
);

test.each([
  { env: [{ name: 'RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS', value: '-rabbit cluster_nodes x' }] },
  { lifecycle: { postStart: { exec: { command: ['join'] } } } },
  { envFrom: [{ secretRef: { name: 's' } }] },
  { command: ['/start'] },
  { image: 'example/rabbitmq' },
])('RabbitMQ with %j may form a cluster', (more) => {
  const queue = workload('db', { replicas: 3, kind: 'StatefulSet', container: { image: 'rabbitmq', ...more } });
  expect(points(list(web({ env: { X: 'db:80' } }), queue))).toEqual([]);
});

test.each([
  ['log.console = true', ['db']],
  ['cluster_formation.peer_discovery_backend = k8s', []],
])('with `%s` in rabbitmq.conf, the single points are %j', (line, expected) => {
  const container = { image: 'rabbitmq', volumeMounts: [{ name: 'v', mountPath: '/etc/rabbitmq' }] };
  const queue = workload('db', { replicas: 3, kind: 'StatefulSet', container, volumes: [{ name: 'v', configMap: { name: 'c' } }] });
  const both = [web({ env: { X: 'db:80' } }), queue];
  expect(points(list(...both, { kind: 'ConfigMap', metadata: { name: 'c' }, data: { 'rabbitmq.conf': line } }))).toEqual(expected);
  expect(points(list(...both))).toEqual([]);
});

test('an entry point with one pod and no calls is a single point of failure', () => {
  for (const only of [web({ replicas: 1 }), workload('web', { annotations: { 'dsys-entry': 'true' } })])
    expect(audited(list(only)).lines).toContain('warning DS6012: `web` is a single point of failure.');
});

test('a store may stop if all its callers only prefer it', () => {
  const both = [web({ annotations: { 'dsys-prefers': 'db' } }), workload('db', { container: { image: 'redis' } })];
  expect(audited(list(...both)).text).not.toMatch(/warning.*`db`/);
  expect(audited(list(...both, workload('worker', { env: { X: 'db:80' } }))).text).toMatch(/warning DS6002.*`db`/);
});

test.each([
  ['topology.kubernetes.io/zone', true],
  ['topology.ebs.csi.aws.com/zone', true],
  ['zone', false],
  ['topology.example.com/zone', false],
])('whether spreading or selecting by `%s` keeps pods in different zones: %s', (key, counts) => {
  const spread = set({
    spec: `\n      topologySpreadConstraints: [{ maxSkew: 1, minDomains: 3, topologyKey: ${key}, labelSelector: {} }]`,
  });
  const pinned = ['a', 'b', 'c'].map((zone) =>
    set({ name: `db-zone-${zone}`, replicas: 1, spec: `\n      nodeSelector: { ${key}: ${zone} }` }),
  );
  for (const texts of [[spread], pinned])
    expect(
      survivedIn(...texts)
        .join()
        .includes('zone'),
    ).toBe(counts);
});
