import * as fc from 'fast-check';
import { stringify } from 'yaml';
import { captured } from './audited.ts';

/* Generates repositories with a secret wherever a setting can have one. Every secret starts with `mark`. */

export const mark = 'zq7x';

const starts = ['', '', '-', '$', 'a$', 'a@', 'a/', '*'];

const secrets = fc
  .tuple(fc.constantFrom(...starts), fc.stringMatching(/^[a-zA-Z0-9]{6,20}$/), fc.constantFrom('', '=', '=='))
  .map(([start, middle, end]) => `${start}${mark}${middle}${end}`);

const addresses = (host: string, secret: string): string[] => [
  `postgres://shop:${secret}@${host}:5432/shop`,
  `https://${secret}@${host}/`,
  `http://${host}:8080/?key=${secret}`,
  `http://${host}:8080/hooks/${secret}`,
  `http://${host}:8080#${secret}`,
  `jdbc:oracle:thin:shop/${secret}@${host}:1521/shop`,
  `shop:${secret}@tcp(${host}:3306)/shop`,
  `host=${host} pass = ${secret}`,
  `Server=${host};Key=${secret}`,
];

const peers = (secret: string) => [`https://u:${secret}@HOST:2390`, `http://HOST:2390/${secret}`, `http://HOST:2390?key=${secret}`];

const stores = (secret: string) => [`s3://id:${secret}@bucket/data`, `postgres://db/data?key=${secret}`];

const flags = (secret: string): string[][] => [['--auth', secret], [`--auth=${secret}`], ['-a', secret], [`-Dauth=${secret}`]];

const files = (secret: string): Record<string, string> => ({
  'app.conf': `auth ${secret}\nupstream = http://u:${secret}@db:80\n`,
  'app.yaml': `auth:\n  signing: |\n    ${secret}\n`,
  'app.json': JSON.stringify({ auth: secret, url: `http://db:80/${secret}` }),
  'signing.pem': `-----BEGIN KEY-----\n${secret}\n-----END KEY-----\n`,
  phrase: `${secret} and more words\n`,
  'users.csv': `${secret},admin,1\n`,
  plain: secret,
});

/** Each of these would show in some message: as an unknown host, a wrong URL, a missing volume or an unread setting. */
const plantings = secrets.chain((secret) =>
  fc.record({
    secret: fc.constant(secret),
    known: fc.constantFrom(...addresses('db', secret)),
    unknown: fc.constantFrom(...addresses('elsewhere', secret)),
    words: fc.constantFrom(...flags(secret)),
    peer: fc.constantFrom(...peers(secret)),
    store: fc.constantFrom(...stores(secret)),
    style: fc.constantFrom('block', 'flow', 'json'),
  }),
);

type Planting = typeof plantings extends fc.Arbitrary<infer Value> ? Value : never;

function workload(kind: string, name: string, replicas: number, container: object): object[] {
  const labels = { app: name };
  const volumes = [{ name: 'files', configMap: { name: 'files' } }];
  const containers = [{ name, image: `example/${name}`, volumeMounts: [{ name: 'files', mountPath: '/etc/app' }], ...container }];
  const template = { metadata: { labels }, spec: { containers, volumes } };
  return [
    { apiVersion: 'apps/v1', kind, metadata: { name }, spec: { replicas, serviceName: name, selector: { matchLabels: labels }, template } },
    { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: { selector: labels, type: name === 'web' ? 'NodePort' : 'ClusterIP' } },
  ];
}

function etcd(name: string, changed: Record<string, string>, container: object = {}): object[] {
  const settings = {
    name: '$(POD)',
    'data-dir': '/data',
    'listen-peer-urls': 'http://0.0.0.0:2380',
    'listen-client-urls': 'http://0.0.0.0:2379',
    'initial-advertise-peer-urls': `http://$(POD).${name}:2380`,
    'initial-cluster': [0, 1, 2].map((at) => `${name}-${at}=http://${name}-${at}.${name}:2380`).join(),
    ...changed,
  };
  return workload('StatefulSet', name, 3, {
    image: 'quay.io/coreos/etcd:v3.5.17',
    env: [{ name: 'POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }],
    command: ['etcd', ...Object.entries(settings).map(([key, value]) => `--${key}=${value}`)],
    ...container,
  });
}

function manifests({ secret, known, unknown, words, peer, store, style }: Planting, replicas: number): string {
  const env = Object.entries({ DB_URL: known, OTHER_URL: unknown, AUTH: secret, OPTIONS: words.join(' ') }).map(([name, value]) => ({
    name,
    value,
  }));
  const peerAt = (host: string): string => peer.replace('HOST', host);
  const items = [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'files', annotations: { note: secret } }, data: files(secret) },
    { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'vault' }, stringData: { a: `http://${secret}` }, data: { b: btoa(secret) } },
    ...workload('Deployment', 'web', replicas, { env, args: ['--host', 'db', ...words], envFrom: [{ secretRef: { name: 'vault' } }] }),
    ...workload('StatefulSet', 'db', 1, { command: ['sh', '-c', `serve ${words.join(' ')} --store=${replicas > 1 ? store : '/data'}`] }),
    ...workload('StatefulSet', 'zk', 3, { image: 'zookeeper:3.9', env: [...env, { name: 'STORAGE_PATH', value: store }], args: words }),
    ...etcd('advertised', { 'initial-advertise-peer-urls': peerAt('$(POD).advertised') }),
    ...etcd('same', { 'initial-advertise-peer-urls': peerAt('same') }),
    ...etcd('listening', { 'listen-peer-urls': peerAt('0.0.0.0') }),
    ...etcd('repeated', { 'initial-cluster': ['a', 'b', 'c'].map((name) => `${name}=${peerAt('repeated')}`).join() }),
    ...etcd('stored', { 'data-dir': store }),
    ...etcd('probed', {}, { readinessProbe: { httpGet: { port: 2379, path: `/ready/${secret}` } } }),
    {
      apiVersion: 'postgresql.cnpg.io/v1',
      kind: 'Cluster',
      metadata: { name: 'orders' },
      spec: { instances: 3, env, postgresql: { parameters: { primary_conninfo: known } }, custom: secret },
    },
  ];
  if (style === 'json') return JSON.stringify({ kind: 'List', items });
  const options = { collectionStyle: style, lineWidth: 0, aliasDuplicateObjects: false };
  return items.map((item) => `---\n${stringify(item, options)}`).join('');
}

function compose({ secret, known, unknown, words }: Planting, replicas: number): string {
  const web = {
    image: 'example/web',
    ports: ['80:80'],
    scale: replicas,
    environment: { DB_URL: known, OTHER_URL: unknown, AUTH: secret, CACHE_URL: 'redis://:$FROM_FILE@cache' },
    env_file: 'web.env',
    command: `serve --host queue ${words.join(' ')}`,
    entrypoint: ['wait', '-h', 'cache', ...words],
    volumes: ['./app.conf:/etc/app.conf'],
    labels: { note: secret },
  };
  const others = Object.fromEntries(['db', 'cache', 'queue'].map((name) => [name, { image: name, environment: [`AUTH=${secret}`] }]));
  return stringify({ include: [`https://u:${secret}@git.example/a.git`], services: { web, ...others } });
}

/** The secret is a value, a part of a module's address, a name that lacks its quotes, and a syntax error. */
function terraform({ secret, known }: Planting, replicas: number): Record<string, string> {
  const [text, word] = [JSON.stringify(secret), secret.replace(/\W/g, '')];
  const database = (name: string, lines: string): string => `resource "aws_db_instance" "${name}" {\n${lines}\n}\n`;
  return {
    'main.tf': [
      `variable "password" { default = ${text} }\nvariable "other" {}\nlocals { url = ${JSON.stringify(known)} }\n`,
      `provider "aws" {\n region = "eu-west-1"\n secret_key = ${text}\n}\n`,
      `module "remote" {\n source = "git::https://u:${secret}@git.example/a.git"\n password = ${text}\n}\n`,
      `module "missing" { source = "./${word}" }\n`,
      database('orders', `multi_az = ${replicas > 1}\n password = var.password\n tags = { url = local.url }\n username = var.other`),
      database('text', `multi_az = ${text}`),
      database('bare', `multi_az = ${word}.a`),
      database('local', `multi_az = local.${word}`),
      database('key', `multi_az = { a = 1 }[${text}]`),
      database('argument', `multi_az = sha256(${text}) == data.vault_generic_secret.a.data[${text}]`),
      database('replica', `replicate_source_db = ${text}\n password = <<END\n${secret}\nEND`),
      `resource "aws_mq_broker" "queue" {\n user {\n password = ${text}\n}\n}\n`,
    ].join(''),
    'terraform.tfvars': `other = ${text}\n`,
    'a.auto.tfvars.json': JSON.stringify({ password: secret }),
    'invalid/main.tf': `password = = ${text}\n`,
    'invalid/terraform.tfvars': `password = "${secret}\n`,
    'invalid/a.auto.tfvars.json': `{"password": ${secret}}`,
  };
}

/** What Flux and Argo CD add to a chart or a folder. */
function deliveries({ secret, known }: Planting): string {
  const values = { auth: { password: secret }, url: known, replicaCount: secret };
  const helm = { valuesObject: values, parameters: [{ name: 'auth', value: secret }], valueFiles: [`https://u:${secret}@git.example/a`] };
  const source = { repoURL: `https://u:${secret}@git.example/a.git`, path: 'k8s', helm };
  return [
    { apiVersion: 'helm.toolkit.fluxcd.io/v2', kind: 'HelmRelease', metadata: { name: 'release' }, spec: { values } },
    { apiVersion: 'argoproj.io/v1alpha1', kind: 'Application', metadata: { name: 'shop' }, spec: { source } },
  ]
    .map((item) => `---\n${stringify(item, { aliasDuplicateObjects: false })}`)
    .join('');
}

function version(planting: Planting, replicas: number): Record<string, string> {
  const { secret, known } = planting;
  const attributes = `"password":${JSON.stringify(secret)},"tags":{"url":${JSON.stringify(known)}},"multi_az":`;
  return {
    'k8s/all.yaml': manifests(planting, replicas),
    'compose/compose.yaml': compose(planting, replicas),
    'compose/.env': `FROM_FILE=${secret}\n`,
    'compose/web.env': `URL=http://${secret}\n`,
    'compose/app.conf': `server db:80 ${secret}\n`,
    'plan.json': captured('aws-plan.txt').replaceAll('"multi_az":', () => attributes),
    'graph.json': JSON.stringify([{ parent: 'web', child: `http://u:${secret}@elsewhere/${secret}`, callCount: 1 }]),
  };
}

/** Files in which the secret is the syntax error. */
function broken({ secret }: Planting): Record<string, string> {
  const values = ['*', '|', '>', '@', '!a!', '"a" ', '"\\U', '"', ']', '{', 'a: '].map((start) => start + secret);
  const texts = [
    ...values.map((value) => `kind: Secret\nstringData:\n  a: ${value}\n`),
    ...values.map((value) => `services:\n  a:\n    image: ${value}\n`),
    ...[secret, `"\\u${secret}"`, `"a" "${secret}"`].flatMap((value) => [
      `{"kind": "Secret", "data": {"a": ${value}}}`,
      `{"format_version": "1.0", "values": {"a": ${value}}}`,
    ]),
    stringify({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'a' }, spec: { replicas: secret } }),
  ];
  return Object.fromEntries(texts.map((text, at) => [`${at}/a.yaml`, text]));
}

const below = (folder: string, texts: Record<string, string>): [string, string][] =>
  Object.entries(texts).map(([name, text]) => [`${folder}/${name}`, text]);

/** The folders `old`, `new` and `broken`, `old-tf` and `new-tf` with Terraform's source, and `delivered`. */
export const repositories: fc.Arbitrary<Record<string, string>> = fc
  .tuple(plantings, plantings)
  .map(([old, now]) =>
    Object.fromEntries([
      ...below('old', version(old, 2)),
      ...below('new', version(now, 1)),
      ...below('broken', broken(now)),
      ...below('old-tf', terraform(old, 2)),
      ...below('new-tf', terraform(now, 1)),
      ...below('delivered', { 'all.yaml': deliveries(now), 'k8s/a.yaml': 'kind: Namespace' }),
    ]),
  );

/** Each start of a secret in each form of a setting. The few repositories of one run have only some of these pairs. */
export function listPairwiseManifests(): string[] {
  return [...new Set(starts)].flatMap((start) => {
    const secret = `${start}${mark}word`;
    return addresses('db', secret).map((known, at) => {
      const pick = <Form>(forms: Form[]) => forms[at % forms.length]!;
      const forms = { words: pick(flags(secret)), peer: pick(peers(secret)), store: pick(stores(secret)) };
      return manifests({ secret, known, unknown: pick(addresses('elsewhere', secret)), style: 'json', ...forms }, 2);
    });
  });
}
