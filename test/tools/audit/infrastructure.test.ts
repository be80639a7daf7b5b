// Inputs that dsys doesn't read never cause a pass, and an import agrees with its own input.
import { readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { Package } from '../../apps/cli/dsys.ts';
import { repository } from './repository.ts';

const dsys = new Package();
afterAll(() => dsys.remove());

const here = fileURLToPath(new URL('.', import.meta.url));
const reported = join(here, 'reported/infrastructure');
const textOf = (path: string): string => readFileSync(join(reported, path), 'utf8');

async function run(command: string, folder: string = reported) {
  const { code, stdout, stderr } = await dsys.runNext(command.split(' '), folder);
  return { code, text: stdout + stderr };
}

test.each([
  ['audit drift/shop.dsys drift/k8s drift/plan.json --strict', 0, /Checkout meets its goals/],
  ['audit drift/shop.dsys drift/changes/harmless-web.yaml drift/k8s/locks.yaml drift/plan.json', 0, /`web\[9\]`/],
  [
    'audit drift/shop.dsys drift/changes/01-web.yaml drift/k8s/locks.yaml drift/plan.json --format github',
    1,
    /01-web.yaml,line=7,.*Checkout/,
  ],
  ['audit drift/shop.dsys', 2, /name the infrastructure too/],
  ['check drift/shop.dsys --strict', 0, /the model matches its sources/],
  ['audit terraform-source/new --strict', 1, /^error.*`aws_db_instance.orders`: it has only one member.*\n.*main.tf:2/],
  ['audit terraform-source/old --strict', 0, /`aws_db_instance.orders` survives/],
  ['audit secrets --verbose', 0, /^(?![\s\S]*not-a-secret)[\s\S]*`web` needs `theta`/],
  ['audit secrets --fail-on warning --quiet', 1, /^(?![\s\S]*not-a-secret)[\s\S]*`theta`/],
  ['audit validator', 0, /Never run a second copy/],
  ['diff validator-scaled/old.yaml validator-scaled/new.yaml --fail-if-worse', 1, /^(?![\s\S]*Better)[\s\S]*DS6014/],
  ['audit ../rabbitmq-no-cookie.yaml --strict', 1, /^(?![\s\S]*`rabbitmq` survives the)[\s\S]*cookie/],
  ['import terraform managed-database/state.json', 0, /source: "aws_db_instance.orders"/],
  ['audit cloudformation', 0, /Not checked: .*stack.yaml`, because dsys doesn't read CloudFormation/],
  ['audit vendored', 0, /^.*`pricing`[\s\S]*below `vendor\/`/],
  ['audit vendored', 0, /Of 3 input files: 1 judged, 2 irrelevant, 0 not read/],
  ['audit cloudformation', 0, /Of 2 input files: 1 judged, 0 irrelevant, 1 not read/],
  ['audit managed-database', 0, /`Deployment\/web` needs `aws_db_instance.orders`/],
  ['audit managed-database/web.yaml', 0, /rds.amazonaws.com`, which `Deployment\/web` calls/],
  ['audit vendored/api/testdata/broken.yaml', 2, /broken.yaml:\d/],
  ['audit argo --fail-on warning', 1, /^error.*`storefront`: it has only one member.*\n.*argo\/application.yaml:11/],
  ['audit workloads-301 --fail-on warning', 3, /Not checked[\s\S]*has a single point of failure/],
  ['audit compose-vanishes --strict', 1, /`ledger`/],
  ['audit compose-required --fail-on warning', 1, /`pricing`/],
  ['audit compose-file-variable --env-file compose-file-variable/live.env --fail-on warning', 1, /`storefront`/],
  ['audit compose-profile', 2, /whose profile is off/],
  ['audit compose-container-name', 2, /`container_name`/],
  ['audit healthy --fail-on warning', 0, /survives/],
  ['diff terraform-source/old terraform-source/new --fail-if-worse', 1, /`aws_db_instance.orders`.*DS6002.*main.tf:2/],
  ['diff terraform-source/old terraform-source/old --fail-if-worse', 0, /no change/],
  ['diff flux/old flux/new --fail-if-worse', 3, /incomplete/],
  ['diff chart/old chart/new --fail-if-worse', 3, /incomplete/],
  ['diff replica/old.json replica/new.json --fail-if-worse', 1, /^(?![\s\S]*Better)[\s\S]*replica .* is gone/i],
])('%s exits with %i', async (command, code, expected) => {
  expect(await run(command)).toEqual({ code, text: expect.stringMatching(expected) });
});

test('nothing is said to survive in a folder that Argo CD changes', async () => {
  expect((await run('audit argo')).text).not.toMatch(/`storefront` survives/);
});

test('dsys.json accepts unread files, and names environments', async () => {
  const config = { acceptUnread: { tf: 'only DNS' }, environments: { live: ['shop.dsys', 'k8s', 'plan.json'] } };
  const drift = ['shop.dsys', 'k8s/web.yaml', 'k8s/locks.yaml', 'plan.json'].map((path) => [path, textOf(`drift/${path}`)]);
  const files = {
    ...Object.fromEntries(drift),
    'tf/main.tf': 'module "dns" { source = "example/dns/aws" }',
    'tf/web.yaml': textOf('healthy/web.yaml'),
  };
  const folder = repository({ ...files, 'dsys.json': JSON.stringify(config) });
  expect(await run('audit tf --strict', folder)).toEqual({ code: 0, text: expect.stringContaining('only DNS') });
  expect(await run('audit --environment live', folder)).toEqual({ code: 0, text: expect.stringContaining('Checkout meets') });
  expect(await run('audit --environment test', folder)).toEqual({ code: 2, text: expect.stringContaining('choose from `live`') });
});

const orders = (lines: string): string => `resource "aws_db_instance" "orders" {\n  backup_retention_period = 7\n  ${lines}\n}\n`;

/** Compares two folders that have `common`, and differ in the files of `old` and `now`. */
function compared(common: object, old: object, now: object, config: object = {}) {
  const below = (side: string, files: object) => Object.entries({ ...common, ...files }).map(([path, text]) => [`${side}/${path}`, text]);
  const folder = repository({ ...Object.fromEntries([...below('old', old), ...below('new', now)]), 'dsys.json': JSON.stringify(config) });
  return run('diff old new --fail-if-worse', folder);
}

test("an edit of Terraform's source that dsys can't evaluate makes a diff incomplete, unless dsys.json accepts the file", async () => {
  const [old = {}, now = {}] = [3, 1].map((size) => ({ 'main.tf': `module "db" {\n source = "example/db/aws"\n size = ${size}\n}` }));
  expect(await compared({}, old, now)).toEqual({ code: 3, text: expect.stringMatching(/`module.db`[\s\S]*incomplete/) });
  expect((await compared({}, old, old)).code).toBe(0);
  expect((await compared({}, old, now, { acceptUnread: { 'new/main.tf': 'only DNS' } })).code).toBe(0);
  expect((await compared({}, old, { 'main.tf': orders('multi_az = true') })).text).not.toContain('Better');
});

test('a `moved` block renames a resource', async () => {
  const old = { 'main.tf': orders('multi_az = true') };
  const call = 'module "db" { source = "./db" }\n';
  const moved = 'moved {\n from = aws_db_instance.orders\n to = module.db.aws_db_instance.orders\n}';
  expect((await compared({}, old, { 'main.tf': call + moved, 'db/main.tf': old['main.tf'] })).code).toBe(0);
  expect((await compared({}, old, { 'main.tf': call, 'db/main.tf': old['main.tf'] })).code).toBe(1);
});

test('each root module is an environment, and no module or link leads out of the repository', async () => {
  const call = (source: string, standby: boolean): string => `module "db" {\n source = "${source}"\n standby = ${standby}\n}`;
  const module = `variable "standby" {}\n${orders('multi_az = var.standby')}`;
  const folder = repository({
    'outside/main.tf': module,
    'inside/.git/HEAD': '',
    'inside/db/main.tf': module,
    'inside/live/main.tf': call('../db', true),
    'inside/test/main.tf': call('../db', false),
    'inside/test/broken.tf': '\na = = 1',
    'inside/up/main.tf': call('../../outside', true),
    'inside/linked/main.tf': call('../link', true),
  });
  symlinkSync('../outside', join(folder, 'inside/link'));
  const { code, text } = await run('audit . --verbose', join(folder, 'inside'));
  expect([code, text.match(/survives .*/g)]).toEqual([0, [expect.stringContaining('(in `live`)')]]);
  expect(text).toMatch(/^warning.*only one member.*\n.*test\/main.tf:3/m);
  expect(text).toMatch(/outside the repository.*\(in `linked` and `up`\)/);
  expect(text.match(/broken.tf`, which has an error in line 2: this isn't valid HCL/g)).toHaveLength(1);
  expect((await run('audit live --strict', join(folder, 'inside'))).code).toBe(0);
  expect((await run('audit test/broken.tf', join(folder, 'inside'))).code).toBe(2);
});

const shop = Object.fromEntries(['shop.dsys', 'k8s/web.yaml', 'k8s/locks.yaml'].map((path) => [path, textOf(`drift/${path}`)]));

test.each([
  ['', '', 0, /Checkout meets its goals/],
  ['multi_az = true # orders', 'multi_az = false', 1, /`Checkout` misses its `rto`.*\n.*main.tf:\d+[\s\S]*down for 15min/],
  ['provider = aws.us', '', 1, /`OrderRecords` loses all of `orders`/],
  ['backup_retention_period = 7 # invoices', 'backup_retention_period = 0', 1, /`Billing` loses all of `invoices`/],
  ['multi_az = true # orders', 'multi_az = data.a.b.c', 1, /^(?![\s\S]*Checkout meets)[\s\S]*the data source/],
])("a model is judged on Terraform's source, in which `%s` becomes `%s`", async (line, other, code, expected) => {
  const folder = repository({ ...shop, 'infra/main.tf': textOf('drift/infra/main.tf').replace(line, other) });
  expect(await run('audit shop.dsys k8s infra --strict', folder)).toEqual({ code, text: expect.stringMatching(expected) });
});

test("a workload's database is found in Terraform's source by its identifier", async () => {
  const { text } = await run('audit drift/k8s drift/infra --verbose');
  expect(text).toContain('`Deployment/web` needs `aws_db_instance.orders`');
});

test.each(readdirSync(join(reported, 'drift/changes')))('a diff judges the goals of the model on %s', async (name) => {
  const path = name.endsWith('plan.json') ? 'plan.json' : `k8s/${name.replace(/.*-/, '')}`;
  const result = await compared({ ...shop, 'plan.json': textOf('drift/plan.json') }, {}, { [path]: textOf(`drift/changes/${name}`) });
  if (name.startsWith('harmless')) expect(result).toEqual({ code: 0, text: expect.not.stringContaining('shop.dsys') });
  else expect(result).toEqual({ code: 1, text: expect.stringMatching(/^Worse( in `\w+`)?:[\s\S]*(Checkout|OrderRecords|Billing)/) });
});

test('a diff is incomplete if a source that it lacks may have changed', async () => {
  const model = shop['shop.dsys'] as string;
  const incomplete = { code: 3, text: expect.stringMatching(/^(?![\s\S]*nothing got worse)[\s\S]*the goals of `shop.dsys`/) };
  expect(await compared({}, { 'shop.dsys': model }, { 'shop.dsys': model.replace('Deployment/web', 'Deployment/other') })).toEqual(
    incomplete,
  );
  expect(await compared(shop, {}, { 'k8s/web.yaml': textOf('drift/changes/harmless-web.yaml') })).toEqual(incomplete);
  const unchanged = await compared({ 'shop.dsys': model }, {}, {});
  expect(unchanged).toEqual({ code: 0, text: expect.stringMatching(/Not compared: the goals of `shop.dsys`/) });
});

test("a diff takes a model's inputs from the environments in dsys.json", async () => {
  const environments = { live: ['shop.dsys', 'k8s', 'infra', 'infra/live.tfvars'] };
  const source = `variable "standby" {}\n${textOf('drift/infra/main.tf').replace('true # orders', 'var.standby')}`;
  const common = { ...shop, 'infra/main.tf': source, 'dsys.json': JSON.stringify({ environments }) };
  const result = await compared(common, { 'infra/live.tfvars': 'standby = true' }, { 'infra/live.tfvars': 'standby = false' });
  expect(result).toEqual({ code: 1, text: expect.stringMatching(/Checkout.*DS3906.*live.tfvars:1.*\n.*15min/) });
});

test('a model says how many pods are enough', async () => {
  const web = textOf('drift/k8s/web.yaml').replace('annotations: {dsys-quorum: "1"}', '');
  const folder = repository({ ...shop, 'k8s/web.yaml': web, 'plan.json': textOf('drift/plan.json') });
  expect((await run('audit k8s', folder)).text).toContain('whether one pod is enough');
  expect(await run('audit shop.dsys k8s plan.json --strict', folder)).toEqual({
    code: 0,
    text: expect.not.stringContaining('one pod is enough'),
  });
});

test('each overlay with the sources of a model is judged', async () => {
  const files = {
    'shop.dsys': textOf('drift/shop.dsys'),
    'plan.json': textOf('drift/plan.json'),
    ...Object.fromEntries(
      Object.entries({ live: 'k8s/web.yaml', test: 'changes/01-web.yaml' }).flatMap(([name, web]) => [
        [`k8s/${name}/kustomization.yaml`, 'resources: [web.yaml, locks.yaml]'],
        [`k8s/${name}/web.yaml`, textOf(`drift/${web}`)],
        [`k8s/${name}/locks.yaml`, textOf('drift/k8s/locks.yaml')],
      ]),
    ),
  };
  const { code, text } = await run('audit shop.dsys k8s plan.json', repository(files));
  expect([code, text.match(/^error.*/gm)]).toEqual([1, [expect.stringMatching(/`Checkout` in `k8s\/test` /)]]);
});

test('an import invents no times, so no goal passes on its standbys and backups until they are measured', async () => {
  const folder = repository({ 'plan.json': textOf('drift/plan.json') });
  await run('import terraform plan.json --out model.dsys', folder);
  expect(await run('audit model.dsys plan.json', folder)).toEqual({ code: 0, text: expect.stringContaining('Orders meets') });
  const goals = `faults Region { outage 1 of [eu_west_1] }  faults Migration { corrupt invoices }
    service Promoted { needs orders  survives Region with (rto: 30d, rpo: 30d) }
    service Restored { needs invoices  survives Migration with (rto: 30d, rpo: 30d) }\n}\n`;
  const model = readFileSync(join(folder, 'model.dsys'), 'utf8').replace(/\}\n$/, goals);
  writeFileSync(join(folder, 'model.dsys'), model);
  expect(await run('check model.dsys', folder)).toEqual({
    code: 1,
    text: expect.stringMatching(/^(?=[\s\S]*^error.*Promoted)[\s\S]*^error.*Restored/m),
  });
  writeFileSync(join(folder, 'model.dsys'), model.replace(/\/\/ (node|run|standby|backup)/g, '$1').replaceAll('?', '1h'));
  expect(await run('audit model.dsys plan.json --strict', folder)).toEqual({
    code: 0,
    text: expect.stringMatching(/Promoted meets[\s\S]*Restored meets/),
  });
});

const filesIn = (folder: string, names: RegExp): string[] =>
  readdirSync(join(here, folder), { recursive: true, encoding: 'utf8' }).flatMap((name) => (names.test(name) ? `${folder}/${name}` : []));

// The other importers read networks of validators, which `dsys audit` doesn't take, so they write no `source`.
test.each([
  ['kubernetes', filesIn('reported', /(?<!compose[^/]*)\.yaml$/)],
  ['compose', filesIn('reported', /compose\.ya?ml$/)],
  [
    'terraform',
    [
      'captured/aws-plan.txt',
      'captured/aws',
      'reported/infrastructure/drift/infra',
      ...filesIn('reported', /\.tf$/),
      ...filesIn('reported/infrastructure', /\.json$/),
    ],
  ],
])('an import from %s has no difference from its input', async (format, inputs) => {
  const model = join(repository({}), 'model.dsys');
  let imported = 0;
  for (const input of inputs) {
    const { code, stderr } = await dsys.runNext(['import', format, input, '--out', model, '--force'], here);
    expect.soft(stderr, input).not.toContain('bug in dsys');
    if (code !== 0) continue;
    imported++;
    expect.soft(readFileSync(model, 'utf8'), input).toContain('source: "');
    const { stdout } = await dsys.runNext(['audit', model, input, '--verbose'], here);
    expect.soft(stdout, input).toMatch(/files checked/);
    // The model only fails where the input has a problem of its own, or is too large for its own audit.
    if (/^error/m.test(stdout)) expect.soft(stdout, input).toMatch(/^(\w+\[DS60|Risk: `)|workloads together/m);
    expect.soft(stdout.match(/^\w+\[(DS601[567]|DS[12]\d+)\].*/gm)?.filter((line) => !/^warning\[DS2/.test(line)) ?? [], input).toEqual([]);
  }
  expect(imported).toBeGreaterThan(3);
});
