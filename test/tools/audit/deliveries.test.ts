// Flux and Argo CD are followed to local folders, and their changes are applied.
// Needs helm and kustomize, which `.ci/run --tool audit` installs.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { dsys, repository } from './repository.ts';

const lacks = (program: string) => spawnSync(program, ['version']).status !== 0;

const storefront = readFileSync(new URL('reported/infrastructure/argo/base/storefront.yaml', import.meta.url), 'utf8');
const overlay = { 'apps/kustomization.yaml': 'resources: [storefront.yaml]', 'apps/storefront.yaml': storefront };
const chart = {
  'chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0',
  'chart/values.yaml': 'count: 3',
  'chart/templates/all.yaml': storefront.replace('replicas: 3', 'replicas: {{ .Values.count }}'),
};
const objectOf = (apiVersion: string, kind: string, spec: object): string =>
  stringify({ apiVersion, kind, metadata: { name: 'shop' }, spec });
const sourceRef = { kind: 'GitRepository', name: 'own' };
const flux = (spec: object): string => objectOf('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', { sourceRef, path: './apps', ...spec });
const release = (spec: object): string =>
  objectOf('helm.toolkit.fluxcd.io/v2', 'HelmRelease', { chart: { spec: { chart: './chart', sourceRef } }, ...spec });
const argo = (source: object): string =>
  objectOf('argoproj.io/v1alpha1', 'Application', { source: { repoURL: 'https://git.example/shop.git', ...source } });
const scaleTo = (count: number) => ({
  patches: [{ target: { kind: 'Deployment' }, patch: JSON.stringify([{ op: 'replace', path: '/spec/replicas', value: count }]) }],
});

const isAlone = /`storefront`: it has only one member/;
const survives = /`storefront` survives/;

async function audited(files: Record<string, string>, flags: string = ' --render') {
  return dsys(repository({ '.git/HEAD': '', ...files }), `audit cluster --verbose${flags}`);
}

test('a path is followed, and the object then needs no check of its own', async () => {
  const { code, text } = await audited({ ...overlay, 'cluster/shop.yaml': flux({}) }, ' --strict');
  expect([code, text]).toEqual([0, expect.stringMatching(survives)]);
  expect(text).toContain('takes `apps` from these files');
});

test('nothing survives a patch that was not applied', async () => {
  const { text } = await audited({ ...overlay, 'cluster/shop.yaml': flux(scaleTo(1)) }, '');
  expect(text).toContain('the changes that Kustomization `shop` makes to `apps`; run `dsys audit --render cluster`');
  expect(text).not.toMatch(survives);
});

test('no path leads out of the repository, or into another one', async () => {
  const folder = repository({ ...overlay, 'own/.git/HEAD': '', 'own/shop.yaml': flux({ path: '../apps' }) });
  expect((await dsys(join(folder, 'own'), 'audit . --render')).text).not.toContain('storefront');
  const remote = { '.git/config': '[remote "origin"]\n\turl = git@git.example:other.git' };
  expect((await audited({ ...overlay, ...remote, 'cluster/shop.yaml': argo({ path: 'apps' }) })).text).not.toContain('storefront');
});

test("a remote chart is unread, and the report says what its release's values set", async () => {
  const spec = { chart: { spec: { chart: 'shop', sourceRef: { kind: 'HelmRepository' } } }, values: { redis: { enabled: true } } };
  expect((await audited({ 'cluster/shop.yaml': release(spec) }, '')).text).toContain('`shop` enables `redis` and sets no replica count');
});

test.skipIf(lacks('kustomize')).each([
  ['Flux', { ...overlay, 'cluster/shop.yaml': flux(scaleTo(1)) }],
  ['Flux, without a kustomization', { 'apps/below/storefront.yaml': storefront, 'cluster/shop.yaml': flux(scaleTo(1)) }],
  ['Argo CD', { ...overlay, 'cluster/shop.yaml': argo({ path: 'apps', kustomize: scaleTo(1) }) }],
  [
    'a component',
    {
      ...overlay,
      'small/kustomization.yaml': stringify({ apiVersion: 'kustomize.config.k8s.io/v1alpha1', kind: 'Component', ...scaleTo(1) }),
      'cluster/shop.yaml': flux({ components: ['../small'] }),
    },
  ],
  [
    "the folder's own count, which comes after all patches",
    {
      ...overlay,
      'apps/kustomization.yaml': 'resources: [storefront.yaml]\nreplicas: [{name: storefront, count: 1}]',
      'cluster/shop.yaml': flux(scaleTo(3)),
    },
  ],
])('the patches of %s are applied', async (_, files) => {
  const { text } = await audited(files);
  expect(text).toMatch(isAlone);
  expect(text).not.toMatch(survives);
});

test.skipIf(lacks('helm') || lacks('kustomize')).each([
  ['a HelmRelease', { 'cluster/shop.yaml': release({ values: { count: 1 } }) }],
  ['a file', { 'small.yaml': 'count: 1', 'cluster/shop.yaml': argo({ path: 'chart', helm: { valueFiles: ['../small.yaml'] } }) }],
  [
    'a parameter',
    { 'cluster/shop.yaml': argo({ path: 'chart', helm: { values: 'count: 3', parameters: [{ name: 'count', value: '1' }] } }) },
  ],
  [
    'a patched HelmRelease',
    {
      'apps/shop.yaml': release({ values: { count: 3 } }),
      'cluster/shop.yaml': flux({ patches: [{ patch: release({ values: { count: 1 } }) }] }),
    },
  ],
])('a local chart gets the values of %s', async (_, files) => {
  const { text } = await audited({ ...chart, ...files });
  expect(text).toMatch(isAlone);
  expect(text).not.toMatch(survives);
});

test.skipIf(lacks('helm')).each([
  [release({ valuesFrom: [{ kind: 'Secret', name: 'a' }] }), 'it has `valuesFrom`'],
  [argo({ path: 'chart', helm: { valueFiles: ['../../elsewhere.yaml'] } }), 'missing or outside the repository'],
])("nothing survives values that dsys can't read: %#", async (object, reason) => {
  const { text } = await audited({ ...chart, 'cluster/shop.yaml': object });
  expect(text).toContain(reason);
  expect(text).not.toMatch(survives);
});

test.skipIf(lacks('kustomize'))('a diff compares the patched manifests', async () => {
  const side = (name: string, count: number) =>
    Object.entries({ ...overlay, 'shop.yaml': flux(scaleTo(count)) }).map(([path, text]) => [`${name}/${path}`, text]);
  const folder = repository(Object.fromEntries([...side('old', 3), ...side('new', 1)]));
  expect(await dsys(folder, 'diff old new --render --fail-if-worse')).toEqual({ code: 1, text: expect.stringMatching(isAlone) });
});
