import { expect, it } from 'vitest';
import { audited } from './audited.ts';

const [peerUrls, clientUrls] = ['--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379'];
const metricsUrls = '--listen-metrics-urls=http://0.0.0.0:2381';
const http = (port: number | string, path = '/readyz', more = {}) => ({ readinessProbe: { httpGet: { path, port, ...more } } });
const [name, advertised] = ['--name=$(POD_NAME)', '--initial-advertise-peer-urls=http://$(POD_NAME).db:2380'];
const podName = { name: 'POD_NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } };
const tcp = { readinessProbe: { tcpSocket: { port: 2379 } } };

/** An etcd that passes `--strict`, unless one of its parts is replaced. */
function etcd({
  listen = [peerUrls, clientUrls],
  domain = '.db',
  scheme = 'http',
  identity = undefined as string[] | undefined,
  env = [] as object[],
  container = {},
  sidecars = [] as object[],
  spec = {},
  metadata = {},
  term = {},
  more = [] as object[],
} = {}): string {
  const peers = [0, 1, 2].map((at) => `db-${at}=${scheme}://db-${at}${domain}:2380`);
  const own = identity ?? [name, `--initial-advertise-peer-urls=${scheme}://$(POD_NAME)${domain}:2380`];
  const args = ['--data-dir=/data', `--initial-cluster=${peers}`, ...own, ...listen];
  const volumeMounts = [{ name: 'data', mountPath: '/data' }];
  const main = {
    name: 'db',
    image: 'quay.io/coreos/etcd:v3.5.17',
    args,
    env: [podName, ...env],
    volumeMounts,
    ...http(2379),
    ...container,
  };
  const apart = { topologyKey: 'topology.kubernetes.io/zone', labelSelector: { matchLabels: { app: 'db' } }, ...term };
  const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [apart] } };
  const template = { metadata: { labels: { app: 'db' } }, spec: { affinity, containers: [main, ...sidecars] } };
  const volumeClaimTemplates = [{ metadata: { name: 'data' } }];
  return [
    { apiVersion: 'apps/v1', kind: 'StatefulSet', spec: { replicas: 3, serviceName: 'db', template, volumeClaimTemplates, ...spec } },
    { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', spec: { maxUnavailable: 1, selector: {} } },
    ...more,
  ]
    .map((each) => JSON.stringify({ metadata: { name: 'db', ...metadata }, ...each }))
    .join('\n---\n');
}

/** Nothing but the claim and the assumptions that every audit makes. */
const clean =
  /^holds: .*survives drains and the loss of any one machine or zone\nassumed: a pod that is ready.*\nassumed: the pods start.*$/;
const assumes = (text: string) => new RegExp(`^holds: .*survives drains and .*zone(\nassumed: .*)*\nassumed: .*${text}.*(\nassumed: .*)*$`);
const doubts = (text: string) => new RegExp(`^not-checked: whether \`db\` survives a failure, because .*${text}`);
const early = /^warning DS6002: Drains can stop writes to `db`: .*only shows that the process is running/;

it.each([
  [{}, clean],
  [{ container: tcp }, early],
  [{ container: { ...tcp, livenessProbe: http(2379).readinessProbe } }, early],
  [{ container: { ...tcp, startupProbe: http(2379).readinessProbe } }, clean],
  [{ listen: [peerUrls, clientUrls, metricsUrls], container: http(2381, '/livez') }, early],
  [{ listen: [peerUrls, clientUrls, metricsUrls], container: http(2381, '/health?serializable=true') }, early],
  [{ listen: [peerUrls, clientUrls, metricsUrls], container: http(2381, '/health') }, clean],
  [
    { container: { ...tcp, image: 'example/rabbitmq', args: [], envFrom: [{ secretRef: { name: 'peers' } }] } },
    assumes('only opens its port once it has rejoined'),
  ],
  [{ container: http(9999) }, doubts('`readinessProbe` can never succeed: nothing listens on port 9999')],
  [{ container: { livenessProbe: { grpc: { port: 237 } } } }, doubts('`livenessProbe` can never succeed')],
  [{ listen: [peerUrls] }, doubts('nothing listens on port 2379')],
  [{ listen: [peerUrls, '--listen-client-urls=http://127.0.0.1:2379'] }, doubts('nothing listens on port 2379')],
  [{ listen: [peerUrls, '--listen-client-urls=http://127.0.0.1:2379,http://$(POD_IP):2379'] }, clean],
  [
    { listen: [peerUrls, '--listen-client-urls=http://127.0.0.1:2379'], container: http(2379, '/readyz', { host: '127.0.0.1' }) },
    doubts('for clients only on `localhost`'),
  ],
  [{ container: http('client') }, doubts('no port named `client`')],
  [{ container: { ...http('client'), ports: [{ name: 'client', containerPort: 2379 }] } }, clean],
  [{ listen: [peerUrls, '--listen-client-urls=http://0.0.0.0:$(PORT)'] }, assumes('listen on port 2379')],
  [{ container: http(9999), sidecars: [{ name: 'health', image: 'own' }] }, assumes('listen on port 9999')],
  [{ container: { ...http(9999), image: 'example/etcd' } }, assumes('listen on port 9999')],
  [{ container: { ...http(9999), envFrom: [{ secretRef: { name: 'more' } }] } }, assumes('listen on port 9999')],
])('compares the probes with what the product listens on (%#)', (parts, expected) => {
  expect(audited(etcd(parts)).text).toMatch(expected);
});

const prod = { namespace: 'prod' };

it.each([
  [{ listen: [clientUrls] }, doubts('without `--listen-peer-urls`')],
  [{ listen: [clientUrls], env: [{ name: 'ETCD_LISTEN_PEER_URLS', value: 'http://0.0.0.0:2380' }] }, clean],
  [{ listen: [clientUrls], container: { image: 'example/etcd' } }, assumes('form one cluster')],
  [{ listen: [clientUrls], container: { command: ['/start.sh'] } }, assumes('form one cluster')],
  [{ domain: '.other' }, doubts('`db-0.other`.* has `serviceName: db`')],
  [{ domain: '.other.prod.svc.cluster.local' }, doubts('has `serviceName: db`')],
  [{ domain: '.other.$(NAMESPACE).svc' }, doubts('has `serviceName: db`')],
  [{ domain: '.other.prod', metadata: prod }, doubts('has `serviceName: db`')],
  [{ spec: { serviceName: undefined } }, doubts('has no `serviceName`')],
  [{ domain: '.db.test.svc', metadata: prod }, doubts('is in the namespace `prod`')],
  [{ domain: '.db.prod.svc.cluster.local', metadata: prod }, clean],
  [{ domain: '.db.$(NAMESPACE).svc', metadata: prod }, clean],
  [{ domain: '.prod', metadata: prod }, clean],
  [{ domain: '.prod', more: [{ apiVersion: 'v1', kind: 'Service', metadata: { name: 'db-0' } }] }, clean],
  [{ domain: '.prod.svc.cluster.local' }, clean],
  [{ domain: '.example.com' }, clean],
])('checks that the members can reach each other (%#)', (parts, expected) => {
  expect(audited(etcd(parts)).text).toMatch(expected);
});

it.each([
  [{ term: { namespaces: ['other'] } }, doubts('only counts pods in `other`, and it has no `metadata.namespace`')],
  [{ term: { namespaces: ['other'] }, metadata: prod }, /^warning DS6003/],
  [{ term: { namespaces: ['other', 'prod'] }, metadata: prod }, clean],
  [{ term: { namespaces: ['other'], namespaceSelector: {} } }, clean],
  [{ term: { namespaces: ['default'] } }, assumes('is applied to a namespace that its `podAntiAffinity` lists')],
])("only relies on anti-affinity that covers the pods' own namespace (%#)", (parts, expected) => {
  expect(audited(etcd(parts)).text).toMatch(expected);
});

const securePeers = peerUrls.replace('http', 'https');

it.each([
  [{ identity: [advertised] }, doubts('without a `--name`')],
  [{ identity: [advertised], env: [{ ...podName, name: 'ETCD_NAME' }] }, clean],
  [{ identity: ['--name=member-$(POD_NAME)', advertised] }, doubts("`member-db-0` isn't in `--initial-cluster`")],
  [{ identity: [name] }, doubts('without `--initial-advertise-peer-urls`')],
  [{ identity: [name, advertised.replace('2380', '2390')] }, doubts('but `--initial-cluster` has `http://db-0.db:2380`')],
  [{ identity: [name, advertised.replace('.db', '.db.default.svc')] }, clean],
  [{ identity: [name, advertised, '--initial-cluster-token=$(POD_NAME)'] }, doubts('a different `--initial-cluster-token`')],
  [{ identity: [name, advertised, '--initial-cluster-token=db'] }, clean],
  [{ listen: [peerUrls.replace('2380', '2390'), clientUrls] }, doubts('but listens on `http://0.0.0.0:2390`')],
  [{ scheme: 'https' }, doubts('but listens on `http://0.0.0.0:2380`')],
  [{ scheme: 'https', listen: [securePeers, clientUrls] }, doubts('no certificate for `https://0.0.0.0:2380`')],
  [{ scheme: 'https', listen: [securePeers, clientUrls, '--cert-file=/tls/c'] }, doubts('no certificate')],
  [{ scheme: 'https', listen: [securePeers, '--peer-auto-tls', clientUrls] }, clean],
  [{ scheme: 'https', listen: [securePeers, clientUrls, '--peer-cert-file', '/tls/c', '--peer-key-file', '/tls/k'] }, clean],
  [{ listen: [peerUrls, metricsUrls], container: http(2381) }, doubts('for clients only on `localhost`')],
  [{ container: http(2379, '/ready') }, doubts('requests a path that isn.t one of the product.s health endpoints')],
  [{ scheme: '$(SCHEME)', env: [{ name: 'SCHEME', value: 'http' }] }, assumes('the pods start')],
  [{ scheme: '$(SCHEME)' }, doubts('without the value of `\\$\\(SCHEME\\)`')],
  [{ identity: [], container: { command: ['/start.sh'] } }, assumes('the pods start')],
])('checks that a new cluster can form (%#)', (parts, expected) => {
  expect(audited(etcd(parts)).text).toMatch(expected);
});

it('limits variables that double each other', () => {
  const env = Array.from({ length: 60 }, (_, at) => ({ name: `V${at + 1}`, value: `x$(V${at})$(V${at})` }));
  expect(audited(etcd({ env })).text).toMatch(/^holds/);
});

it.each(['localhost', '127.0.0.1', '0.0.0.0'])('does not count on a listed member at %s', (host) => {
  const lines = ['10.0.0.1', '10.0.0.2', host].map(
    (each, at) => `a${at}, started, m${at}, http://${each}:2380, http://${each}:2379, false`,
  );
  const { text } = audited(lines.join('\n'));
  expect(text).toContain("other machines can't reach `m2`");
  expect(text).not.toContain('holds:');
});

const timeout = (name: string) => [{ name, value: '1000' }];

it.each([
  [{ env: timeout('ELECTION_TIMEOUT') }, doubts('`ELECTION_TIMEOUT` .its image expects another prefix')],
  [{ env: timeout('ETCD_ELECTION_TIMEOUT') }, clean],
  [{ env: [...timeout('ELECTION_TIMEOUT'), { name: 'ETCD_ELECTION_TIMEOUT', value: '$(ELECTION_TIMEOUT)' }] }, /^holds/],
  [{ identity: ['--name=$POD_NAME', advertised] }, doubts("doesn't replace `.POD_NAME`")],
  [{ identity: ['--name=$(HOSTNAME)', advertised] }, doubts("doesn't replace `..HOSTNAME.`")],
  [{ term: { topologyKey: 'topology.kubernetes.io/hostname' } }, /^warning DS6003.*\nnot-checked: whether `db` survives.*looks misspelled/],
  [{ term: { topologyKey: 'kubernetes.io/zone' } }, /^warning DS6003.*\nnot-checked: whether `db` survives.*looks misspelled/],
  [
    { term: { topologyKey: 'topology.gke.io/zone' } },
    /^warning DS6003.*without the label `topology.gke.io\/zone`.\nholds: .*survives drains\n/,
  ],
])('notices variables and labels that have no effect (%#)', (parts, expected) => {
  expect(audited(etcd(parts)).text).toMatch(expected);
});

it.each([
  ['"maxUnavailable":1', '"maxUnavailable":"1"', doubts('remove the quotes')],
  ['"maxUnavailable":1', '"maxUnavailable":"33%"', clean],
  ['policy/v1', 'apps/v1', doubts('must be `policy/v1`')],
  ['policy/v1', 'policy/v1beta1', assumes('older than 1.25')],
  ['},"apiVersion":"policy', ',"annotations":{"helm.sh/hook":"test"}},"apiVersion":"policy', doubts('is a Helm hook')],
])("doesn't rely on a budget that may not be created (%#)", (before, after, expected) => {
  const text = etcd().replace('"selector":{}', '"selector":{"matchLabels":{"app":"db"}}');
  expect(audited(text.replace(before, after)).text).toMatch(expected);
});
