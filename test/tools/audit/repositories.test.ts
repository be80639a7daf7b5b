import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { audited } from './audited.ts';
import { set } from './manifests.ts';
import { dsys, reported, repository } from './repository.ts';

const read = (name: string) => readFileSync(join(reported, name), 'utf8');

test.each([
  ['standalone-postgres', /Set up replication/, /Run 3/],
  ['three-unrelated-postgres', /3 pods are separate databases/, /holds/],
  ['shared-claim', /Only one machine can mount/, /Spread them/],
  ['shared-claim-apart', /share the claim/, /holds/],
  ['postgres-deployment-emptydir', /DS6010/, /holds/],
  ['own-postgres-image-emptydir', /DS6010/, /holds/],
  ['web-needs-one-database', /`web` has 1 single point of failure: `db`/, /holds/],
  ['address-without-service', /`db`, used by `web`/, /not-checked/],
  ['flux', /helm get manifest/, /Grafana|Cilium/],
  ['quoted-annotation', /no workload/, /invalid/],
])('%s', (name, wanted, unwanted) => {
  const { text, findings } = audited(read(`${name}.yaml`));
  expect(text + JSON.stringify(findings)).toMatch(wanted);
  expect(text + JSON.stringify(findings)).not.toMatch(unwanted);
});

test.each([
  ['audit --strict overlay-scales-down', 1, /^Not checked: the changes made by the Kustomize overlay.*--render/],
  ['audit overlay-patch', 0, /^Not checked: the changes made by the Kustomize overlay `overlay-patch\/prod`, /],
  ['audit overlay-patch/prod', 0, /^Not checked: the changes made by the Kustomize overlay/],
  ['audit overlay-patch/prod/spread.yaml', 0, /^Not checked: the changes made by the Kustomize overlay/],
  ['audit overlay-scales-down/base --strict', 0, /`web` survives/],
  ['audit chart-beside-manifests', 0, /reach them\nNot checked: the Helm chart .*\n1 file/],
  ['audit overlay-patch --fail-on warning', 1, /DS6013.*--render/],
  ['audit chart-beside-manifests --fail-on warning', 1, /DS6013.*--render/],
  ['audit compose-only', 0, /^warning.*2 single points.*`web` needs `db` \(DATABASE_URL\) at compose-only\/compose.yaml:6/s],
  ['audit compose-only --fail-on warning', 1, /because of --fail-on warning/],
  ['audit flux.yaml --fail-on warning', 0, /Not checked/],
  ['diff scale-to-two/old.yaml scale-to-two/new.yaml --fail-if-worse', 0, /nothing got worse/],
  ['diff new-dependency/old.yaml new-dependency/new.yaml --fail-if-worse', 1, /`db` is a new single point of failure/],
  ['import kubernetes plain-application.yaml', 0, /needs web\n +needs db/],
  ['import kubernetes web-needs-one-database.yaml', 0, /needs db +\/\/ DATABASE_URL, web-needs-one-database.yaml:29/],
  ['import kubernetes standalone-postgres.yaml', 0, /Needed = atleast\(n, members\)/],
  ['import compose compose-only', 0, /faults ContainerLoss/],
])('dsys %s', async (command, code, wanted) => {
  expect(await dsys(reported, command)).toEqual({ code, text: expect.stringMatching(wanted) });
});

test("broken links, templates, unrelated files and variants don't stop the rest", async () => {
  const folder = repository({
    'dev/a.yaml': read('plain-application.yaml'),
    'prod/a.yaml': read('web-needs-one-database.yaml'),
    'a.json': '{}',
    'b.yml': 'a: 1',
    'c.yaml': 'kind: Pod\nmetadata: {{ x }}',
  });
  symlinkSync('missing', join(folder, 'gone.json'));
  const { code, text } = await dsys(folder, 'audit .');
  expect(code).toBe(0);
  for (const part of ['2 single points', '1 single point', '`gone.json`', '`c.yaml`', '2 files in other formats'])
    expect(text).toContain(part);
});

test('no output has the value of a Secret or a password', async () => {
  const secret = { kind: 'Secret', metadata: { name: 's' }, stringData: { a: 'http://hunter2' }, data: { b: btoa('hunter2') } };
  const reader = {
    metadata: { name: 'x' },
    kind: 'Deployment',
    spec: { replicas: 2, template: { spec: { containers: [{ envFrom: [{ secretRef: { name: 's' } }] }] } } },
  };
  const folder = repository({
    'old/a.yaml': read('new-dependency/old.yaml'),
    'new/a.yaml': read('new-dependency/new.yaml').replace('//db', '//me:hunter2@db'),
    'new/b.json': JSON.stringify({ kind: 'List', items: [secret, reader] }),
    'new/compose.yaml': read('compose-only/compose.yaml').replace('postgres://db', 'Password=hunter2;Host=db'),
  });
  const formats = ['json', 'sarif', 'junit', 'github', 'markdown', 'html'];
  const outputs: string[] = [];
  for (const command of [
    'import kubernetes new',
    'diff old new --verbose',
    `audit new --verbose ${formats.map((each) => `--report ${each}=${each}.report`).join(' ')}`,
  ])
    outputs.push((await dsys(folder, command)).text);
  for (const text of [...outputs, ...formats.map((each) => readFileSync(join(folder, `${each}.report`), 'utf8'))]) {
    expect(/single point|needs db/.test(text)).toBe(true);
    expect(text.match(/.{0,40}(hunter2|aHVudGVy)/)).toBeNull();
  }
});

test('Kustomize is only started with --render, and never on an overlay that downloads or needs a plugin', async () => {
  const url = 'http://example.invalid/a';
  const refused = [
    `resources: ["${url}"]`,
    'bases: ["git@example.invalid:a/b"]',
    'resources: [../0]',
    `Resources: ["${url}"]`,
    `patches: [{ Path: "${url}" }]`,
    `configMapGenerator: [{ files: ["a=${url}"] }]`,
    `crds: [!!binary ${btoa(url)}]`,
    'helmCharts: [{ name: a }]',
    'generators: [../plugin.txt]',
    'transformers: [../remote.txt]',
    'resources: [missing]',
    '[',
  ];
  const folder = repository({
    ...Object.fromEntries(refused.map((text, at) => [`${at}/kustomization.yaml`, text])),
    'plugin.txt': 'apiVersion: example/v1\nkind: OwnTransformer',
    'remote.txt': `apiVersion: builtin\nkind: PatchTransformer\npath: ${url}`,
    'a; b/kustomization.yaml': 'namePrefix: a',
    'bin/kubectl': '#!/bin/sh\necho "$1|$2|$TOKEN" >> "$0.log"\necho hunter2 >&2\nexit 1',
  });
  const env = { PATH: join(folder, 'bin'), TOKEN: 'inherited' };
  await dsys(folder, 'audit .', env);
  await dsys(folder, 'diff . .', env);
  expect(await dsys(folder, 'diff --render 0 1', env)).toEqual({ code: 2, text: expect.stringContaining('would be downloaded') });
  const { code, text } = await dsys(folder, 'audit --render .', env);
  expect(readFileSync(join(folder, 'bin/kubectl.log'), 'utf8')).toBe(`kustomize|${folder}/a; b|\n`);
  expect(code).toBe(2);
  expect(text).not.toContain('hunter2');
});

test('an unrendered overlay hides neither errors nor the workloads that it leaves alone', async () => {
  const folder = repository({
    'base/kustomization.yaml': 'resources: [a.yaml, b.yaml, c.yaml]',
    'base/a.yaml': set({ name: 'kept', replicas: 1 }),
    'base/b.yaml': set({ name: 'scaled', replicas: 1 }),
    'base/c.yaml':
      'kind: PodDisruptionBudget\nmetadata: { name: c }\nspec: { maxUnavailable: 0, selector: { matchLabels: { app: scaled } } }',
    'prod/kustomization.yaml': 'resources: [../base]\nreplicas: [{ name: scaled, count: 3 }]',
  });
  const { code, text } = await dsys(folder, 'audit .');
  expect(code).toBe(1);
  expect(text).toMatch(/^error\[DS6005.*An overlay may change this.*`kept`: it has only one member/s);
  expect(text).not.toContain('`scaled`: it has only one member');
  expect((await dsys(folder, 'audit prod')).code).toBe(0);
});

test('a mixed repository leads with its manifests, counts what is accepted, and assumes nothing about generated Secrets', async () => {
  const folder = repository({
    'compose.yaml': read('compose-only/compose.yaml'),
    'k8s/kustomization.yaml': 'resources: [a.yaml, b.yaml]\nsecretGenerator: [{ name: s, literals: [URL=amqp://queue] }]',
    'k8s/a.yaml': read('web-needs-one-database.yaml'),
    'k8s/b.yaml':
      'kind: StatefulSet\nmetadata: { name: queue, annotations: { dsys-accept: "stops: a demo" } }\nspec: { template: { spec: { containers: [{ image: rabbitmq }] } } }',
  });
  const { text } = await dsys(folder, 'audit .');
  expect(text).toMatch(/--> k8s.*--> compose.*only production.*1 accepted decision/s);
  expect(text).not.toMatch(/Accepted|no address leads/);
  expect((await dsys(folder, 'import compose .')).text).not.toContain('render');
});

test('diff names the values that changed, even if they now equal the defaults', async () => {
  const chart = (side: string, count: number) => ({
    [`${side}/a.yaml`]: set(),
    [`${side}/shop/Chart.yaml`]: 'name: shop',
    [`${side}/shop/values.yaml`]: 'replicas: 1',
    [`${side}/shop/values-prod.yaml`]: `replicas: ${count}`,
  });
  const { text } = await dsys(repository({ ...chart('old', 3), ...chart('new', 1) }), 'diff old new');
  expect(text).toMatch(/`shop` \(run `dsys diff --render old new`\).*values-prod.*incomplete/s);
  expect(text).not.toMatch(/values\.yaml|nothing got worse/);
});
