import { expect, it } from 'vitest';
import { audited } from './audited.ts';
import { apart, budget, imported, set, together } from './manifests.ts';

const workload = (image: string, more: string): string =>
  together(
    `${set({ image, spec: apart }).replace('" }]', `", volumeMounts: [{ name: data, mountPath: /data }], readinessProbe: { exec: { command: [check] } }, ${more} }]`)}  serviceName: db\n  volumeClaimTemplates: [{ metadata: { name: data } }]\n`,
    budget('maxUnavailable: 1'),
  );
const peers: string = [0, 1, 2].map((at) => `db-${at}=http://db-${at}.db:2380`).join();
const etcd = (flags: string): string => workload('etcd', `args: [--data-dir=/data, "--initial-cluster=${peers}", ${flags}]`);
const env = (name: string, value: string): string => `env: [{ name: ${name}, value: '${value}' }]`;

it.each([
  ['--heartbeat-interval=1000', /^error DS6001: .*etcd refuses to start/],
  ['--election-timeout=3600000', /^error DS6001: .*the limit is 50s/],
  ['--election-timeout=50000', /risk: `db` can stop for up to 9\d.*because of its timeouts/],
  ['--election-timeout=5000', /assumed: it is acceptable that `db` can stop for up to/],
  ['--election-timeout=5s', /doesn't interpret .*`--election-timeout`/],
  ['--election-timeout=1000, --election-timeout=50000', /doesn't interpret .*`--election-timeout`/],
])('reports etcd with %s', (flags, expected) => {
  expect(audited(etcd(flags)).text).toMatch(expected);
});

it.each(['--heartbeat-interval=150, --election-timeout=1500', '"--name=$(POD)"'])('says nothing more about etcd with %s', (flags) => {
  const said = (text: string): readonly string[] => audited(text).lines.map((line) => line.replace(' and `--name`', ''));
  expect(said(etcd(flags))).toEqual(said(etcd('')));
});

it.each([
  [etcd('--election-timeout=50000'), 'run Etcd(election_timeout: 50000ms)'],
  [workload('zookeeper', env('ZOO_TICK_TIME', '3000')), 'tick_time: 3000ms'],
  [workload('kafka', env('KAFKA_CFG_REPLICA_LAG_TIME_MAX_MS', '200000')), 'replica_lag_time_max: 200000ms'],
  [workload('redis', 'args: [--cluster-enabled, "yes", --cluster-node-timeout, "5000"]'), 'cluster_node_timeout: 5000ms'],
  [etcd('--snapshot-count=5'), 'leaves out the Secret `settings` and `--snapshot-count`'],
  [etcd('--snapshot-count=5').replace('replicas: 3', 'replicas: 1'), 'leaves out the Secret `settings` and `--snapshot-count`'],
])('imports a setting, or names it (%#)', (text, expected) => {
  expect(imported([text])).toContain(expected);
});

it.each([
  [etcd('--name=db-0'), 'the same identity, `--name=db-0`'],
  [workload('zookeeper', env('ZOO_MY_ID', '1')), 'the same identity'],
  [workload('kafka', env('KAFKA_NODE_ID', '0')), 'the same identity'],
  [etcd('').replace('replicas: 3', 'replicas: 3\n  ordinals: { start: 1 }'), "names `db-0`, which isn't one of its pods"],
  [etcd('').replaceAll('db-2', 'db-3'), "names `db-3`, which isn't one of its pods"],
])("doesn't vouch for pods that can't form their cluster (%#)", (manifest, expected) => {
  const { text } = audited(manifest);
  expect(text).toContain(expected);
  expect(text).not.toContain('holds:');
});

it('accepts peers that follow `ordinals.start`', () => {
  expect(audited(etcd('').replaceAll('db-0', 'db-3').replace('replicas: 3', 'replicas: 3\n  ordinals: { start: 1 }')).text).toMatch(
    /^holds:/,
  );
});
