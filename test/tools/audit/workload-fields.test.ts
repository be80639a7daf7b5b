import { expect, it } from 'vitest';
import { audited } from './audited.ts';
import { apart, budget, cluster, findingsIn, fixed, imported, set, together } from './manifests.ts';

const object = (kind: string, spec: object, apiVersion = 'apps/v1') => JSON.stringify({ apiVersion, kind, metadata: { name: 'db' }, spec });
const term = (app: string) => ({ topologyKey: 'topology.kubernetes.io/zone', labelSelector: { matchLabels: { app } } });
const mounts = (more = {}) => ({ volumeMounts: [{ name: 'data', mountPath: '/data', ...more }] });
const hook = (command: string) => ({ container: { lifecycle: { preStop: { exec: { command: ['sh', '-c', command] } } } } });
const init = (command: string) => ({ pod: { initContainers: [{ name: 'init', command: ['sh', '-c', command], ...mounts() }] } });

function manifest({ set = {}, pod = {}, container = {}, budget = {}, more = [] as object[] } = {}) {
  const args = ['--data-dir=/data', '--initial-cluster=a=http://a,b=http://b,c=http://c'];
  const containers = [{ name: 'db', image: 'etcd', args, readinessProbe: { exec: { command: ['check'] } }, ...mounts(), ...container }];
  const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term('db')] } };
  const template = { metadata: { labels: { app: 'db' } }, spec: { affinity, containers, ...pod } };
  const volumeClaimTemplates = [{ metadata: { name: 'data' }, spec: { storageClassName: 'db' } }];
  return [
    object('StatefulSet', { replicas: 3, template, volumeClaimTemplates, ...set }),
    object('PodDisruptionBudget', { maxUnavailable: 1, selector: {}, ...budget }, 'policy/v1'),
    ...more.map((each) => JSON.stringify({ metadata: { name: 'db' }, ...each })),
  ].join('\n---\n');
}

const nats = (conf: string, replicas = 3) => ({
  set: { replicas },
  container: { image: 'nats', args: ['--config', '/etc/nats.conf'] },
  pod: { volumes: [{ name: 'conf', configMap: { name: 'db' } }] },
  more: [{ kind: 'ConfigMap', data: { 'nats.conf': conf } }],
});
const cockroach = (mountPath: string, ...args: string[]) => ({
  container: { image: 'cockroachdb/cockroach:v24', args: ['start', '--join=db-0', ...args], ...mounts({ mountPath }) },
});
const seeded = (value: string) => ({ container: { image: 'example/cassandra', args: [], env: [{ name: 'CASSANDRA_SEEDS', value }] } });
const unmounted = { set: { volumeClaimTemplates: [{ metadata: { name: 'other' } }] }, container: { image: 'example/rabbitmq', args: [] } };
const pool = (spec: object) =>
  object('CephBlockPool', { replicated: { size: 3, requireSafeReplicaSize: true }, ...spec }, 'ceph.rook.io/v1');

it.each([
  [{ container: { readinessProbe: null } }, /DS6002: .*no readiness probe/],
  [{ container: { readinessProbe: null }, set: { minReadySeconds: 60 } }, /DS6002: .*no readiness probe/],
  [{ container: { readinessProbe: null }, budget: { selector: null } }, /^(?=.*no disruption budget)(?=.*no readiness probe)/s],
  [{ ...unmounted, pod: { volumes: [{ name: 'data', emptyDir: {} }] } }, /DS6010: .*is deleted with its pod/],
  [cockroach('/cockroach/data'), /DS6010: .*`\/cockroach\/cockroach-data`/],
  [{ container: { image: 'opensearchproject/opensearch:2', args: [] } }, /DS6010: .*opensearch\/data/],
  [seeded('localhost'), /not-checked: .*only seed/],
  [hook('nodetool decommission'), /not-checked: .*`preStop`/],
  [hook('etcdctl member remove $ID'), /not-checked: .*`preStop`/],
  [init('rm -rf /data/*'), /not-checked: .*`initContainers`/],
  [{ pod: { terminationGracePeriodSeconds: 0 } }, /not-checked: .*`terminationGracePeriodSeconds`/],
  [{ pod: { nodeSelector: { 'karpenter.sh/capacity-type': 'spot' } } }, /not-checked: .*spot machines/],
  [{ container: mounts({ readOnly: true }) }, /not-checked: .*`readOnly`/],
  [{ set: { volumeClaimTemplates: [] }, pod: { volumes: [{ name: 'data', nfs: { path: '/' } }] } }, /not-checked: .*`nfs`/],
  [{ container: { image: 'docker.elastic.co/elasticsearch/elasticsearch:8', args: [] } }, /DS6010/],
  [nats('jetstream {\n  store_dir: /data\n}\n'), /not-checked: .*no `routes`/],
  [nats('jetstream {\n  max_mem: 1G\n}\n', 1), /DS6010: .*\/tmp\/nats/],
  [pool({ parameters: { min_size: '3' } }), /DS600[24]/],
  [object('Cluster', { instances: 3, failoverDelay: 3600 }, 'postgresql.cnpg.io/v1'), /not-checked: .*`failoverDelay`/],
  [object('postgresql', { numberOfInstances: 2, patroni: { pause: true } }, 'acid.zalan.do/v1'), /not-checked: .*`pause`/],
])('%j does not survive drains', (change, expected) => {
  const { text } = audited(typeof change === 'string' ? change : manifest(change));
  expect(text).toMatch(expected);
  expect(text).not.toContain('survives drains');
});

it.each([
  [{ pod: { schedulerName: 'default-scheduler', terminationGracePeriodSeconds: 30 } }, undefined],
  [{ set: { persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Retain', whenScaled: 'Retain' } } }, undefined],
  [
    { set: { persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Retain', whenScaled: 'Delete' } } },
    '`persistentVolumeClaimRetentionPolicy`',
  ],
  [cockroach('/cockroach/cockroach-data', '--logtostderr', '--http-addr=0.0.0.0'), undefined],
  [cockroach('/data', '--store=path=/data'), undefined],
  [seeded('localhost,db-0'), '`CASSANDRA_SEEDS`'],
  [hook('sleep 5'), '`preStop`'],
  [init('rm -rf /data/lost+found'), 'its start scripts'],
  [{ pod: { schedulerName: 'mine', futureField: 1 } }, '`schedulerName` and `futureField`'],
  [{ pod: { tolerations: [{ operator: 'Exists' }] } }, '`tolerations`'],
  [{ container: mounts({ subPathExpr: '$(UID)' }) }, '`subPathExpr`'],
  [{ budget: { unhealthyPodEvictionPolicy: 'AlwaysAllow' } }, '`unhealthyPodEvictionPolicy`'],
  [{ more: [{ kind: 'StorageClass', provisioner: 'rancher.io/local-path' }] }, '`provisioner: rancher.io/local-path`'],
])('%j survives, with %s unread', (change, unread) => {
  const { text } = audited(manifest(change));
  expect(text).toMatch(/survives drains.*assumed: a pod that is ready has rejoined/s);
  expect(/harmless to `db`: (.*)/.exec(text)?.[1]).toBe(unread);
});

const claimed = (...accessModes: string[]) => ({
  pod: { volumes: [{ name: 'shared', persistentVolumeClaim: { claimName: 'db' } }] },
  more: [{ kind: 'PersistentVolumeClaim', spec: { accessModes } }],
});
const scaled = (kind: string, minimum: object) => ({
  more: [{ kind, spec: { scaleTargetRef: { kind: 'StatefulSet', name: 'db' }, ...minimum } }],
});

it.each([
  [claimed('ReadWriteOnce'), /not-checked: .*share the claim `db`/],
  [claimed('ReadWriteOncePod'), /not-checked: .*share the claim `db`/],
  [claimed('ReadWriteOnce', 'ReadWriteMany'), undefined],
  [scaled('HorizontalPodAutoscaler', { minReplicas: 2 }), /not-checked: .*autoscaler's minimum/],
  [scaled('ScaledObject', { minReplicaCount: 1 }), /not-checked: .*autoscaler's minimum/],
  [scaled('HorizontalPodAutoscaler', { minReplicas: 3 }), undefined],
])('%j raises the doubt %s, with or without `dsys-quorum`', (change, doubt) => {
  const plain = manifest(change);
  for (const input of [plain, plain.replace('"metadata":{', '$&"annotations":{"dsys-quorum":"2"},')]) {
    const { text } = audited(input);
    expect(text).toMatch(doubt ?? 'survives drains');
    expect(text).not.toContain(doubt ? 'survives drains' : 'not-checked');
  }
});

it("doesn't take the extra pod of an update for a replica above the autoscaler's minimum", () => {
  const text = manifest(scaled('HorizontalPodAutoscaler', { minReplicas: 3 }));
  expect(audited(text, cluster(['a/x', 'b/y', 'c/z', 'd/w'])).text).not.toContain("autoscaler's minimum");
});

it.each([
  ['http://127.0.0.1:2380', true],
  ['https://localhost:2380,https://[::1]:2380', true],
  ['http://0.0.0.0:2380', false],
  ['http://127.0.0.1:2380,http://$(POD_IP):2380', false],
  ['http://$(POD_IP):2380,http://127.0.0.1:2380', false],
])('doubts an etcd that listens for peers on %s: %s', (value, isLoopback) => {
  const inputs = [
    manifest().replace('"--data-dir', (next) => `"--listen-peer-urls=${value}",${next}`),
    manifest({ container: { env: [{ name: 'ETCD_LISTEN_PEER_URLS', value }] } }),
  ];
  for (const input of inputs) {
    const { text } = audited(input);
    expect(/not-checked: .*listens for peers only/.test(text)).toBe(isLoopback);
    expect(text.includes('survives drains')).toBe(!isLoopback);
  }
});

it("reads Rook's failure domain, and calls an audit without zones incomplete", () => {
  expect(audited(pool({ failureDomain: 'zone' })).text).toContain('any one machine or zone');
  expect(audited(pool({ failureDomain: 'host' })).statements.at(-1)).toMatchObject({
    text: expect.stringContaining('losing a zone'),
    lacksVerdict: true,
  });
});

it('says that a preference selects other pods', () => {
  const podAntiAffinity = { preferredDuringSchedulingIgnoredDuringExecution: [{ podAffinityTerm: term('other') }] };
  expect(audited(manifest({ pod: { affinity: { podAntiAffinity } } })).text).toContain("doesn't select these pods");
});

it.each([
  ['cockroachdb/cockroach', 5],
  ['etcd', 3],
])('spreads 5 members of %s over %i machines, and states the price', (image, machines) => {
  const text = together(set({ image, replicas: 5 }), budget('maxUnavailable: 1'));
  const finding = findingsIn(text)[0]!;
  expect(finding.fixes?.[0]?.title).toMatch(new RegExp(`${machines} machines.*Pending`));
  expect(audited(fixed(text, finding)).lines[0]).toMatch(/survives drains and the loss of any one machine$/);
  const fewer = fixed(text, finding).replace(/minDomains: \d/, 'minDomains: 2');
  expect(audited(fewer).lines[0]).toMatch(
    `survives drains. It also survives the loss of any one machine if its pods can run on at least ${machines}`,
  );
});

it('advises narrowing a budget that counts other pods', () => {
  const exporter = set({ image: 'exporter', replicas: 1 }).replace('name: db', 'name: exporter');
  const finding = findingsIn(together(set({ spec: apart }), exporter, budget('minAvailable: 2'))).find(({ code }) => code === 'DS6002');
  expect(finding?.help).toContain("Narrow the budget's `selector` to the pods of `db`");
  expect(finding?.fixes).toBeUndefined();
});

const nested = (mountPath: string, source: object = { emptyDir: {} }) => ({
  pod: { volumes: [{ name: 't', ...source }] },
  container: { volumeMounts: [...mounts().volumeMounts, { name: 't', mountPath }] },
});
const probe = (...command: string[]) => ({ container: { readinessProbe: { exec: { command } } } });
const peers = (list: string) => ({ container: { args: ['--data-dir=/data', `--initial-cluster=${list}`] } });
const sidecar = [
  { name: 'db', image: 'etcd', args: ['--data-dir=/data'] },
  { name: 'copy', image: 'busybox', ...mounts() },
];

it.each([
  [nested('/data/member/wal'), /DS6010: .*`t` is mounted at `\/data\/member\/wal`/],
  [nested('/data/member', {}), /DS6010/],
  [nested('/data/member', { emptyDir: null }), /DS6010/],
  [nested('/data/member', { hostPath: { path: '/x' } }), /DS6010: .*hostPath/],
  [nested('/data/other'), /not-checked: .*`t` is mounted/],
  [{ ...nested('/data/x'), container: { ...nested('/data/x').container, args: ['/start.sh'] } }, /not-checked: .*`t` is mounted/],
  [nested('/data/tmp'), /^holds: .*drains/],
  [nested('/database'), /^holds: .*drains/],
  [{ pod: { containers: sidecar } }, /not-checked: .*only a sidecar/],
  [probe('/bin/true'), /DS6002: .*always succeeds/],
  [probe('sh', '-c', 'etcdctl endpoint health || exit 0'), /DS6002: .*always succeeds/],
  [probe('sh', '-c', 'echo ruok | nc localhost 2181'), /^holds: .*drains/],
  [peers('a=http://a,b=http://a,c=http://c'), /not-checked: .*the address `a` twice/],
  [peers('a=http://db-0:1,a=http://db-1:1,b=http://db-2:1,c=http://db-3:1'), /not-checked: .*the name `a` to two pods/],
])('tells effective volumes, probes and peers from ineffective ones (%#)', (parts, expected) => {
  expect(audited(manifest(parts)).text).toMatch(expected);
});

const withArgs = (path: string, container: object, source?: object) => {
  const parts = nested(path, source);
  return { ...parts, container: { ...parts.container, ...container } };
};

it.each([
  [withArgs('/data/logs', { image: 'example/kafka', args: [] }), /not-checked: .*`\/data\/logs`/],
  [
    withArgs('/data/logs', { image: 'example/zookeeper', args: ['/start.sh'] }, { hostPath: { path: '/x' } }),
    /^not-checked: .*`\/data\/logs`/,
  ],
  [withArgs('/data/logs', { envFrom: [{ secretRef: { name: 'db' } }] }), /^not-checked: .*`\/data\/logs`/],
  [nested('/data/logs'), /^holds: .*assumed: `db` keeps no data in `\/data\/logs`/s],
  [nested('/data/cache'), /^holds: .*assumed: `db` keeps no data in `\/data\/cache`/s],
  [nested('/data/conf', { configMap: { name: 'db' } }), /^holds: (?!.*keeps no data)/s],
])('never takes a volume for scratch space without saying so (%#)', (parts, expected) => {
  expect(audited(manifest(parts)).text).toMatch(expected);
});

const required = 'requiredDuringSchedulingIgnoredDuringExecution';
const [hostKey, zoneKey] = ['kubernetes.io/hostname', 'topology.kubernetes.io/zone'];
const over = (topologyKey: string) => ({ [required]: [{ ...term('db'), topologyKey }] });
const within = (key: string, ...values: string[]) => ({
  [required]: { nodeSelectorTerms: [{ matchExpressions: [{ key, operator: 'In', values }] }] },
});
const spreadOver = (topologyKey: string) => [{ ...term('db'), topologyKey, maxSkew: 1 }];

it.each([
  [{ affinity: { podAntiAffinity: over(zoneKey), nodeAffinity: within(hostKey, 'a', 'b') } }, 'one machine', 'drains'],
  [{ affinity: { podAffinity: over(hostKey) }, topologySpreadConstraints: spreadOver(zoneKey) }, 'one machine', 'drains'],
  [
    { affinity: { podAffinity: over(zoneKey), podAntiAffinity: over(hostKey) }, topologySpreadConstraints: spreadOver(zoneKey) },
    'one zone',
    'drains and the loss of any one machine',
  ],
])('does not claim to survive a loss that it reports (%#)', (pod, lost, survived) => {
  const { text } = audited(manifest({ pod }));
  expect(text).toContain(`DS6001: Losing ${lost} stops`);
  expect(/^holds: .*? survives (.*)/m.exec(text)?.[1]).toBe(survived);
});

it('does not claim that running pods survive the loss of a machine if they may share one', () => {
  const { text } = audited(together(set(), budget('maxUnavailable: 1')), cluster(['m1/a', 'm2/b', 'm3/c']));
  expect(text).toContain('DS6003');
  expect(text).toContain('survives drains and the loss of any one zone with the current placement');
});

it.each([
  ['http://db-0:2380', /^not-checked: .*all its pods advertise the same address, `http:\/\/db-0:2380`/],
  ['http://$(POD_NAME).db:2380', /^holds/],
])('checks the advertised peer URL %s', (url, expected) => {
  const args = ['--data-dir=/data', '--initial-cluster=a=http://a,b=http://b,c=http://c', `--initial-advertise-peer-urls=${url}`];
  expect(audited(manifest({ container: { args } })).text).toMatch(expected);
});

it('says that an imported system has no zones', () => {
  expect(imported([manifest()])).toContain("// The loss of a zone isn't checked");
});
