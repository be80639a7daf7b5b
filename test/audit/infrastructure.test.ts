// Inputs that dsys doesn't read never cause a pass, and an import agrees with its own input.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { Package } from '../cli/dsys.ts';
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
  ['audit terraform-source/new --strict', 1, /main.tf`, because dsys doesn't read Terraform source/],
  ['audit cloudformation', 0, /Not checked: .*stack.yaml`, because dsys doesn't read CloudFormation/],
  ['audit vendored', 0, /^.*`pricing`[\s\S]*below `vendor\/`/],
  ['audit vendored', 0, /Of 3 input files: 1 judged, 2 irrelevant, 0 not read/],
  ['audit cloudformation', 0, /Of 2 input files: 1 judged, 0 irrelevant, 1 not read/],
  ['audit managed-database', 0, /`Deployment\/web` needs `aws_db_instance.orders`/],
  ['audit managed-database/web.yaml', 0, /rds.amazonaws.com`, which `Deployment\/web` calls/],
  ['audit vendored/api/testdata/broken.yaml', 2, /broken.yaml:\d/],
  ['audit argo --fail-on warning', 1, /Application `shop` makes to `base`/],
  ['audit workloads-301 --fail-on warning', 3, /Not checked[\s\S]*has a single point of failure/],
  ['audit compose-vanishes --strict', 1, /`ledger`/],
  ['audit compose-required --fail-on warning', 1, /`pricing`/],
  ['audit compose-file-variable --env-file compose-file-variable/live.env --fail-on warning', 1, /`storefront`/],
  ['audit compose-profile', 2, /whose profile is off/],
  ['audit compose-container-name', 2, /`container_name`/],
  ['audit healthy --fail-on warning', 0, /survives/],
  ['diff terraform-source/old terraform-source/new --fail-if-worse', 3, /`main.tf`, because dsys doesn't read Terraform source/],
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
  const files = { ...Object.fromEntries(drift), 'tf/main.tf': '', 'tf/web.yaml': textOf('healthy/web.yaml') };
  const folder = repository({ ...files, 'dsys.json': JSON.stringify(config) });
  expect(await run('audit tf --strict', folder)).toEqual({ code: 0, text: expect.stringContaining('only DNS') });
  expect(await run('audit --environment live', folder)).toEqual({ code: 0, text: expect.stringContaining('Checkout meets') });
  expect(await run('audit --environment test', folder)).toEqual({ code: 2, text: expect.stringContaining('choose from `live`') });
});

test('a diff is complete if dsys.json accepts the unread file that has changed', async () => {
  const files = ['old', 'new'].flatMap((side) =>
    ['main.tf', 'web.yaml'].map((name) => [`${side}/${name}`, textOf(`terraform-source/${side}/${name}`)]),
  );
  const folder = repository({ ...Object.fromEntries(files), 'dsys.json': JSON.stringify({ acceptUnread: { 'new/main.tf': 'only DNS' } }) });
  expect((await run('diff old new --fail-if-worse', folder)).code).toBe(0);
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
  expect([code, text.match(/^error.*/gm)]).toEqual([1, [expect.stringMatching(/Checkout .* \(in `k8s\/test`\)/)]]);
});

test('an imported plan has its standbys and backups, and passes', async () => {
  const folder = repository({ 'plan.json': textOf('drift/plan.json') });
  await run('import terraform plan.json --out model.dsys', folder);
  expect(readFileSync(join(folder, 'model.dsys'), 'utf8')).toMatch(/standby orders_us of orders .*TODO[\s\S]*backup invoices_backup/);
  expect(await run('audit model.dsys plan.json --strict', folder)).toEqual({ code: 0, text: expect.stringContaining('Orders meets') });
});

const filesIn = (folder: string, names: RegExp): string[] =>
  readdirSync(join(here, folder), { recursive: true, encoding: 'utf8' }).flatMap((name) => (names.test(name) ? `${folder}/${name}` : []));

test.each([
  ['kubernetes', filesIn('reported', /(?<!compose[^/]*)\.yaml$/)],
  ['compose', filesIn('reported', /compose\.ya?ml$/)],
  ['terraform', ['captured/aws-plan.txt', ...filesIn('reported/infrastructure', /\.json$/)]],
])('an import from %s has no difference from its input', async (format, inputs) => {
  const model = join(repository({}), 'model.dsys');
  let imported = 0;
  for (const input of inputs) {
    if ((await dsys.runNext(['import', format, input, '--out', model, '--force'], here)).code !== 0) continue;
    imported++;
    expect.soft(readFileSync(model, 'utf8'), input).toContain('source: "');
    const { stdout } = await dsys.runNext(['audit', model, input, '--verbose'], here);
    expect.soft(stdout, input).toMatch(/files checked/);
    expect.soft(stdout.match(/^\w+\[(DS601[567]|DS[12]\d+)\].*/gm)?.filter((line) => !/^warning\[DS2/.test(line)) ?? [], input).toEqual([]);
  }
  expect(imported).toBeGreaterThan(3);
});
