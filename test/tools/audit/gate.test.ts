// What a team that runs `audit` and `diff --fail-if-worse` on a whole repository sees. Needs git, helm and kustomize.
import { spawnSync } from 'node:child_process';
import { afterAll, expect, test } from 'vitest';
import { Package } from '../../apps/cli/dsys.ts';
import { repository } from './repository.ts';

type Files = Record<string, string>;

const dsys = new Package();
afterAll(() => dsys.remove());

async function run(command: string, folder: string) {
  const { code, stdout, stderr } = await dsys.runNext(command.split(' '), folder);
  return { code, text: stdout + stderr };
}

/** `«a|b»` in a path or text is `a` in the old version, and `b` in the new one. */
function compared(files: Files, flags: string = '') {
  const side = (name: string, choice: string) =>
    Object.entries(files).map(([path, text]) => [`${name}/${path}`, text].map((each) => each.replace(/«(.*?)\|(.*?)»/gs, choice)));
  return run(`diff old new --fail-if-worse${flags}`, repository(Object.fromEntries([...side('old', '$1'), ...side('new', '$2')])));
}

function commit(cwd: string, ...more: string[]): void {
  for (const command of ['init', 'add -f .', ...more, '-c user.name=a -c user.email=a@example.com commit -m a'])
    expect(spawnSync('git', command.split(' '), { cwd }).status).toBe(0);
}

const object = (apiVersion: string, kind: string, name: string, spec: string): string =>
  `---\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: { name: ${name} }\nspec:\n  ${spec}\n`;
const service = (name: string, spec: string): string => object('v1', 'Service', name, spec);
const workload = (name: string, replicas: number | string, container: string = 'image: own', pod: string = ''): string =>
  object(
    'apps/v1',
    'Deployment',
    name,
    `replicas: ${replicas}\n  template: { metadata: { labels: { app: ${name} } }, spec: { containers: [{ name: main, ${container} }], ${pod} } }`,
  ) + service(name, `selector: { app: ${name} }`);
const calling = (host: string): string => workload('web', 3, `env: [{ name: URL, value: "http://${host}" }]`);
const budget = object('policy/v1', 'PodDisruptionBudget', 'web', '{ maxUnavailable: 1, selector: { matchLabels: { app: web } } }');
const postgres = (name: string, count: number | string): string => object('postgresql.cnpg.io/v1', 'Cluster', name, `instances: ${count}`);
const flux = (path: string, more: string = ''): string =>
  object('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', path, `{ path: ./${path}, ${more} }`);
const argo = (path: string, source: string = '', destination: string = ''): string =>
  object('argoproj.io/v1alpha1', 'Application', path, `{ source: { path: ${path}, ${source} }, destination: { ${destination} } }`);
const release = (spec: string): Files => ({ 'a.yaml': object('helm.toolkit.fluxcd.io/v2', 'HelmRelease', 'shop', spec) });
const overlay = (more: string, manifest: string = calling('api') + workload('api', 3)): Files => ({
  'app/kustomization.yaml': `resources: [a.yaml]\n${more}`,
  'app/a.yaml': manifest,
});
const chart = (values: string): Files => ({
  'shop/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0',
  'shop/values.yaml': values,
  'shop/templates/db.yaml': postgres('db', '{{ .Values.db.many }}'),
});
const block = (header: string, ...lines: string[]): string => `${header} {\n${lines.join('\n')}\n}\n`;
const resource = (type: string, ...lines: string[]): string => block(`resource "${type}" "main"`, ...lines);
const remote = (...lines: string[]): string => block('module "db"', 'source = "example/db/aws"', ...lines);
const tf = (...blocks: string[]): Files => ({ 'infra/main.tf': blocks.join('\n') });
const compose = (services: string, more: string = ''): Files => ({
  'compose.yaml': `services: { ${services} }\nvolumes: { data: }\n${more}`,
});
const database = 'db: { image: "postgres:17", volumes: ["data:/var/lib/postgresql/data"] }';
const scaling = (count: string): string =>
  `patches: [{ target: { name: api, kind: Deployment }, patch: '[{"op": "replace", "path": "/spec/replicas", "value": ${count}}]' }]`;

test.each<[string, Files]>([
  ['a comment beside a remote module', tf('«|# Orders»', remote())],
  ["a remote module's tags and minor version", tf(remote('version = "1.«0|1».0"', 'tags = { team = "«a|b»" }'))],
  [
    'a value beside an unknown one',
    tf('locals { db = { standby = data.a.b.c, size = «5|9» } }', resource('aws_db_instance', 'multi_az = local.db.standby')),
  ],
  ['more tasks', tf(resource('aws_ecs_service', 'desired_count = «2|3»'))],
  ['new tasks', tf(remote(), `«|${resource('aws_ecs_service', 'desired_count = 3')}»`)],
  ['an image below an overlay', overlay(scaling('3'), workload('api', 3, 'image: "own:«1|2»"'))],
  ['an image in an overlay', overlay('images: [{ name: own, newTag: "«1|2»" }]')],
  ['an image in a release', release('values: { replica: { image: { tag: «3|1» } } }')],
  ['an image in a chart', chart('image: { tag: «a|b» }')],
  ['an image in one of two variants', { 'a/web.yaml': workload('web', 2), 'b/web.yaml': workload('web', 3, 'image: "own:«1|2»"') }],
  ['a comment in Terragrunt', { ...tf(remote()), 'terragrunt.hcl': '«|# Live»\ninputs = {}' }],
  ['a new input in Terragrunt', { ...tf(remote()), 'terragrunt.hcl': 'a«|  » = "v1.«2|3».0" # «|new»\n«|key = local.key»' }],
  ['a new password', compose('a: { image: a, environment: [«|"A=${DB_PASSWORD}"»] }')],
  ['a text that is named like a switch', tf(remote('on_create_command = "«a|b»"'))],
  ['deleting an optional log group', tf(remote(), `«${resource('aws_cloudwatch_log_group', 'count = data.a.b.c')}|»`)],
  ['a new mount in a fragment', { ...compose(database), 'a.yml': 'services: { a: { labels: [], volumes: [/a«|, /b»] } }' }],
  ['a move into an overlay', { '«|app/»a.yaml': postgres('db', 3), 'app/«none|kustomization.yaml»': 'resources: [a.yaml]' }],
  ['a comment beside a volume', compose(database, '«|# Shop»')],
  ['a file for development', { ...compose(database), 'compose.dev.yaml': 'services: { «a|b»: { image: «a|b» } }' }],
])('%s passes', async (_, files) => {
  expect(await compared(files)).toEqual({ code: 0, text: expect.not.stringContaining('Better') });
});

const standby = block('dynamic "high_availability"', 'for_each = [«1|»]', 'content { mode = "ZoneRedundant" }');
const unknownCount = resource('aws_rds_cluster_instance', 'count = var.many');

test.each<[string, number, Files]>([
  ['ZONAL instead of REGIONAL', 1, tf(resource('google_sql_database_instance', 'settings { availability_type = "«REGIONAL|ZONAL»" }'))],
  [
    'unset instead of ZoneRedundant',
    1,
    tf(
      resource(
        'azurerm_postgresql_flexible_server',
        standby,
        'lifecycle { ignore_changes = [high_availability[0].standby_availability_zone] }',
      ),
    ),
  ],
  ['`desired_count` is now 0', 1, tf(resource('aws_ecs_service', 'desired_count = «3|0»'))],
  ['`desired_count` of', 3, tf(resource('aws_ecs_service', '«desired_count = 3|»'))],
  ['the deleted `aws_ecs_service.main`', 3, tf(remote(), `«${resource('aws_ecs_service')}|»`)],
  [
    'same region as its primary',
    1,
    tf(resource('aws_db_instance', 'replicate_source_db = "arn:aws:rds:eu-west-1:1:db:a"', 'region = "«us|eu»-west-1"')),
  ],
  ['`count` of', 3, { ...tf('variable "many" {}', unknownCount), 'live.tfvars': 'many = «3|1»' }],
  ['`count` of', 3, { ...tf(unknownCount), 'env/all.tf': 'variable "many" {}', 'env/live.tfvars': 'many = «3|1»' }],
  ['`multi_az` of `module.db`', 3, tf('locals { safe = «true|false» }', remote('multi_az = local.safe'))],
  ['`version` of `module.db`', 3, tf(remote('version = "«1|2».0.0"'))],
  [
    '`min_size` of `module.a.',
    3,
    {
      ...tf(block('module "a"', 'source = "./a"', 'count = data.a.b.c')),
      'infra/a/main.tf': resource('aws_autoscaling_group', 'min_size = «3|1»'),
    },
  ],
  ['`set` of `helm_release.main`', 3, tf(resource('helm_release', block('set', 'name = "replicaCount"', 'value = «3|1»')))],
  ['`values.a.b.replicas` of', 3, release('values: { a: { b: { replicas: «3|1» } } }')],
  ['`values.persistence` of', 3, release('values: { a: 1, «persistence: { enabled: true }|» }')],
  ['`source.helm.values` of', 3, { 'a.yaml': argo('far', 'helm: { values: "architecture: «replication|standalone»" }') }],
  ['Terragrunt', 3, { ...tf(remote()), 'terragrunt.hcl': '«|many = 1»' }],
  ['Terragrunt', 3, { ...tf(remote()), 'terragrunt.hcl': 'plan = "«big|small»"' }],
  ['nothing seems to deploy', 3, { ...tf(remote()), ...compose('a: { build: ., scale: «1|2» }') }],
  ['the deleted Application', 3, { 'a.yaml': `«${argo('web')}|»`, 'web/a.yaml': workload('web', 3) }],
  ["doesn't start by default", 3, { ...compose(database), 'a.yml': 'services: { a: { labels: [], volumes: ["data:/«a|b»"] } }' }],
  ['makes of `shop`', 3, chart('db: { many: «3|1» }')],
  ['makes of `app`', 3, overlay(scaling('«3|1»'))],
  ['no longer finds its data', 1, compose(database.replace('ql/data', '«ql/data|»'))],
  ['no longer finds its data', 1, compose(database, 'name: «shop|store»')],
  [
    'sign with the same keys',
    1,
    compose('a: { image: own, scale: «1|2», command: nimbus_validator_client --data-dir=/a, volumes: ["data:/a"] }'),
  ],
  ['share a writable volume', 3, compose('a: { image: own, scale: «1|2», volumes: ["data:/a"] }')],
  [
    "doesn't start by default",
    3,
    { ...compose(database), '.env': 'COMPOSE_FILE=compose.yaml', 'a.yml': 'services: { a: { image: a«|, scale: 2» } }' },
  ],
  ['runs `accounts` never finishes', 1, { 'a.yaml': postgres('accounts', '«3|1»'), 'b.yaml': postgres('wiki', 1) }],
  ['`db` no longer survives', 1, { 'a/db.yaml': postgres('db', 5), 'b/db.yaml': postgres('db', '«3|1»') }],
  [
    '`api` is a new single point',
    1,
    { 'a.yaml': flux('web') + flux('api'), 'web/a.yaml': calling('api'), 'api/a.yaml': workload('api', '«2|1»') },
  ],
  ['no disruption budget', 1, { 'a.yaml': argo('web'), 'web/a.yaml': workload('web', 3), 'web/«|below/»b.yaml': budget }],
])('a diff says "%s", and exits with %i (%#)', async (reason, code, files) => {
  const result = await compared(files);
  expect(result).toEqual({ code, text: expect.stringContaining(reason) });
  expect(result.text).not.toContain('Better');
});

test("an overlay that can't be rendered only fails the changes that reach it", async () => {
  const inflated = (values: string): Files => overlay(`helmCharts: [{ name: a, valuesInline: { ${values} } }]`);
  expect((await compared(inflated('logLevel: «info|debug»'), ' --render')).code).toBe(0);
  expect((await compared(inflated('replicas: «3|1»'), ' --render')).code).toBe(2);
  expect((await run('audit .', repository(inflated('')))).text).toContain('kustomize build --enable-helm app');
});

const two = { 'web/a.yaml': calling('api'), 'api/kustomization.yaml': 'resources: [a.yaml]', 'api/a.yaml': workload('api', 1) };
const below = { 'web/a.yaml': workload('web', 3), 'web/below/b.yaml': budget };
const [needsApi, noBudget, alone] = ['`web` needs `api`', 'no disruption budget', 'only one member'];
const building = compose('a: { build: . }');

test.each<[string, boolean, Files]>([
  [needsApi, true, { ...two, 'live/a.yaml': flux('web') + flux('live'), 'live/b.yaml': flux('api') }],
  [needsApi, false, { ...two, 'live/a.yaml': flux('web'), 'other/b.yaml': flux('api') }],
  [needsApi, false, { ...two, 'a.yaml': flux('web', 'targetNamespace: a') + flux('api', 'targetNamespace: b') }],
  [needsApi, true, { ...two, 'a.yaml': argo('web') + argo('api', '', 'name: in-cluster') }],
  [needsApi, false, { ...two, 'a.yaml': argo('web') + argo('api', '', 'name: far') }],
  [noBudget, true, { ...below, 'a.yaml': argo('web') }],
  [noBudget, false, { ...below, 'a.yaml': argo('web', 'directory: { recurse: true }') }],
  [noBudget, true, { ...below, 'a.yaml': argo('web', 'directory: { recurse: true, exclude: "{x,*b.yaml}" }') }],
  [noBudget, false, { ...below, 'a.yaml': flux('web') }],
  [noBudget, true, { ...below, 'a.yaml': flux('web'), '.sourceignore': 'below/' }],
  [
    needsApi,
    true,
    { ...overlay(''), 'a.yaml': argo('app'), 'app/.argocd-source.yaml': 'kustomize: { replicas: [{ name: api, count: 1 }] }' },
  ],
  [alone, true, { 'a.yaml': flux('db', 'postBuild: { substitute: { N: "1" } }'), 'db/a.yaml': postgres('db', '${N:=3}') }],
  [
    needsApi,
    true,
    {
      'a.yaml':
        calling('alias') + service('alias', '{ type: ExternalName, externalName: api.default.svc.cluster.local }') + workload('api', 1),
    },
  ],
  [needsApi, true, { 'a.yaml': workload('web', 3, 'envFrom: [{ secretRef: { name: api-app } }]') + postgres('api', 1) }],
  [
    needsApi,
    true,
    compose('web: { image: a, environment: { URL: "http://${COMPOSE_PROJECT_NAME}-api-1" } }, api: { image: b }', 'name: shop'),
  ],
  ['Only one container can bind', true, compose('web: { image: a, scale: 2, ports: ["80:80"] }')],
  ['nobody deploys `a.yml`', true, { ...compose(database), 'a.yml': 'services: { web: { ports: ["80:80"] } }' }],
  ['DS6012', true, building],
  ['DS6012', false, { ...building, ...tf(remote()) }],
  ['DS6012', true, { ...building, ...tf(remote()), 'compose.prod.yaml': 'services: { a: { restart: always } }' }],
  [alone, false, { ...below, 'examples/a.yaml': postgres('db', 1) }],
  [alone, true, { 'a.yaml': flux('examples'), 'examples/a.yaml': postgres('db', 1) }],
  [alone, false, { ...below, 'test/a.yaml': postgres('db', 1) }],
  ['dsys: ', false, { ...below, 'a.yaml': '- source: { kind: Deployment }' }],
  ['`a.b.replicas: 1`', true, release('values: { a: { b: { replicas: 1 } } }')],
])('whether an audit says "%s": %s (%#)', async (phrase, isSaid, files) => {
  const { text } = await run('audit . --verbose', repository(files));
  expect(text).toMatch(/files? checked/);
  expect(text.includes(phrase), text).toBe(isSaid);
});

test('a large report fits on a screen, with its error first', async () => {
  const many = Array.from({ length: 20 }, (_, at) => workload(`web${at}x`, 2) + object('example.com/v1', `Thing${at}`, 'a', '{}'));
  const { text } = await run('audit .', repository({ 'a.yaml': many.join(''), 'z.yaml': postgres('db', 1) }));
  expect(text.split('\n').length).toBeLessThanOrEqual(40);
  expect([text.slice(0, 5), text.match(/^Not checked/gm)?.length]).toEqual(['error', 1]);
});

const store = workload('api', 3, 'image: postgres');

test.skipIf(['helm', 'kustomize'].some((program) => spawnSync(program, ['version']).status !== 0)).each<[string, Files]>([
  ['app/a.yaml,line=6', overlay('namePrefix: live-', postgres('db', 1))],
  ['app/b.yaml,line=6', { ...overlay('patches: [{ path: b.yaml }]', postgres('db', 3)), 'app/b.yaml': postgres('db', 1) }],
  ['app/kustomization.yaml,line=2', overlay(scaling('1'), store)],
  ['app/kustomization.yaml,line=2', overlay('replicas: [{ name: api, count: 1 }]', store)],
  ['shop/values-live.yaml,line=3', { ...chart('db: { many: 3 }'), 'shop/values-live.yaml': 'other: 1\ndb:\n  many: 1' }],
])('an annotation of rendered output lands on %s (%#)', async (place, files) => {
  const { text } = await run('audit . --render --format github', repository(files));
  expect(text).toMatch(new RegExp(`file=${place},.*${alone}`));
  expect(text).not.toContain('(rendered)');
});

test("a submodule that isn't checked out only hides its own modules", async () => {
  const folder = repository(tf(block('module "a"', 'source = "../tools/a"'), resource('aws_ecs_service', 'desired_count = 3')));
  commit(folder, `update-index --add --cacheinfo 160000,${'1'.repeat(40)},tools`);
  expect((await run('diff HEAD --fail-if-worse', folder)).code).toBe(0);
});

test('a committed file counts although git would ignore it', async () => {
  const folder = repository({ 'a.yaml': workload('web', 1), 'db.yaml': postgres('db', 1), '.gitignore': 'db.yaml' });
  commit(folder);
  expect((await run('diff HEAD --fail-if-worse', folder)).code).toBe(0);
  expect((await run('audit .', folder)).text).toContain(alone);
});

test.each([
  [resource('aws_rds_cluster'), resource('aws_rds_cluster_instance', 'count = 3', 'cluster_identifier = aws_rds_cluster.main.id')],
  [
    resource(
      'aws_elasticache_replication_group',
      'num_cache_clusters = 2',
      'multi_az_enabled = true',
      'automatic_failover_enabled = true',
      'tags = { dsys-accept = "lost_writes: a cache" }',
    ),
  ],
])('an import passes like its input (%#)', async (...blocks) => {
  const folder = repository(tf(...blocks));
  await run('import terraform infra --out a.dsys', folder);
  for (const command of ['check a.dsys', 'audit a.dsys infra'])
    expect(await run(command, folder)).toEqual({ code: 0, text: expect.not.stringContaining('error') });
});

const backend = (name: string, port: string = '80'): string => `{ service: { name: ${name}, port: { number: ${port} } } }`;
const ingress = (spec: string): string => object('networking.k8s.io/v1', 'Ingress', 'door', spec);
const door = (name: string, port?: string): string => ingress(`defaultBackend: ${backend(name, port)}`);
const route = (refs: string): string => object('gateway.networking.k8s.io/v1', 'HTTPRoute', 'door', `rules: [{ backendRefs: [${refs}] }]`);
const routed = (routes: string, port: string = '80'): Files => ({
  'a.yaml': service('blue', `ports: [{ port: ${port} }]`) + service('green', 'ports: [{ port: 80 }]') + routes,
});
const shop = (web: string, more: string = ''): Files => ({
  'compose.yaml': `services:\n  web: { image: web, ports: ["80:80"], ${web} }\n  ${more}`,
});
const perWorkspace = (values: string, count: string = 'local.own.tasks'): Files =>
  tf(
    block('locals', `all = { production = { ${values} } }`, 'own = local.all[terraform.workspace]'),
    resource('aws_ecs_service', `desired_count = ${count}`),
  );

test.each<[string, number, Files]>([
  ['is the way in to `blue`, is gone', 1, routed(`«${door('blue')}|»`)],
  ["`bleu`, which isn't in these files", 1, routed(door('«blue|bleu»'))],
  ['the port `81`', 1, routed(door('blue', '«80|81»'))],
  ['the port `80`', 1, routed(route('{ name: blue, port: 80 }'), '«80|81»')],
  ['no longer leads to the Service `blue`', 1, routed(ingress(`rules: [{ http: { paths: [«{ backend: ${backend('blue')} }|»] } }]`))],
  ['nothing got worse', 0, routed(door('«blue|green»'))],
  ['nothing got worse', 0, routed(`«${door('blue')}|${route('{ name: blue }')}»`)],
  ['nothing got worse', 0, routed(route('«{ name: blue }, |»{ name: green }'))],
  ['its `hash_key` has changed', 1, tf(resource('aws_dynamodb_table', 'hash_key = "«a|b»"'))],
  ['its `name` has changed', 1, tf(resource('google_sql_database_instance', 'name = "«a|b»"'))],
  ['`name`', 3, tf(resource('aws_dynamodb_table', 'name = join("«-|_»", ["a", terraform.workspace])'))],
  ['`status` is a new single point', 0, shop('', '«|status: { image: status, ports: ["90:90"], depends_on: [web] }»')],
  ['`status` is a new single point', 1, shop('«|depends_on: [status]»', '«|status: { image: status, ports: ["90:90"] }»')],
  [
    '`proxy` is a new single point',
    1,
    { 'compose.yaml': 'services: { web: { image: web«| }, proxy: { image: proxy, depends_on: [web]», ports: ["80:80"] } }' },
  ],
  ['nothing got worse', 0, shop('«|environment: { TITLE: $TITLE }»')],
  ['nothing got worse', 0, shop('«|environment: [TITLE=$TITLE]»')],
  ['Newly not checked', 1, shop('«|environment: [DB_HOST=$A]»')],
  ['Newly not checked', 1, shop('«|environment: { A: "http://$A/b" }»')],
  ['Newly not checked', 1, shop('«|scale: $A»')],
  ['', 0, perWorkspace('tasks = 3, flag = «false|true»')],
  ['`desired_count`', 3, perWorkspace('tasks = «3|1», flag = true')],
  ['`desired_count`', 3, perWorkspace('a = 3, b = 1', 'local.all[terraform.workspace].«a|b»')],
])('the gate tells an outage from an addition: "%s", %i (%#)', async (reason, code, files) => {
  expect(await compared(files)).toEqual({ code, text: expect.stringContaining(reason) });
});

test('a long report starts with what others call, and counts only judged files as checked', async () => {
  const names = [...'abcdefghij', 'login'];
  const exposed = (name: string): string => workload(name, 1).replace('selector:', 'type: NodePort\n  selector:');
  const files = Object.fromEntries(names.map((name) => [`${name}.yaml`, exposed(name)]));
  const { text } = await run('audit .', repository({ ...files, 'web.yaml': calling('login'), 'terragrunt.hcl': 'inputs = {}' }));
  expect(text).toMatch(/^.*`login` is a single point/);
  expect(text).toMatch(/12 judged.*\n12 files checked/s);
});
