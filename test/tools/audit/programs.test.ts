// Needs helm, kustomize and docker-compose, which `.ci/run --tool audit` installs.

import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { AuditInput } from '../../../src/tools/audit/cli/audit-input.ts';
import { projectOf } from '../../../src/tools/audit/compose/project.ts';
import { child, fieldsOf, wordsOf } from '../../../src/tools/audit/compose/tree.ts';
import { dsys, reported, repository } from './repository.ts';

const lacks = (program: string) => spawnSync(program, ['version']).status !== 0;

test.skipIf(lacks('kustomize'))('each overlay is built and audited by itself', async () => {
  expect((await dsys(reported, 'audit --render overlay-scales-down')).text).toContain('`web`: it has only one member');
  expect(await dsys(reported, 'audit --render overlay-patch --fail-on warning')).toEqual({
    code: 0,
    text: expect.stringContaining('whether one pod is enough for `web`'),
  });
});

test.skipIf(lacks('helm'))('each values file is an environment, and Helm downloads neither schemas nor dependencies', async () => {
  let requests = 0;
  const server = createServer((_, response) => {
    requests++;
    response.end('{}');
  });
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  onTestFinished(() => void server.close());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const chart = 'apiVersion: v2\nname: shop\nversion: 1.0.0\n';
  const folder = repository({
    'shop/Chart.yaml': chart,
    'shop/values.yaml': 'replicas: 2',
    'shop/values-prod.yaml': 'replicas: 5',
    'shop/values.schema.json': JSON.stringify({ $ref: `${url}/schema.json` }),
    'shop/templates/api.yaml': readFileSync(join(reported, 'chart-beside-manifests/chart/templates/api.yaml'), 'utf8'),
    'more/Chart.yaml': `${chart}dependencies: [{ name: db, version: 1.0.0, repository: "${url}" }]`,
  });
  const { text } = await dsys(folder, 'audit --render .');
  for (const part of ['its 2 pods', 'its 5 pods', 'helm dependency build']) expect(text).toContain(part);
  expect(text).toContain('in the chart or overlay');
  expect(text).not.toContain('Insert before');
  expect((await dsys(folder, 'audit --render shop/values-prod.yaml')).text).toMatch(/^(?!.*its 2 pods).*its 5 pods/s);
  expect(requests).toBe(0);
});

test.skipIf(lacks('docker-compose'))('variables, overrides, extends, include and profiles agree with `docker-compose config`', async () => {
  const name = fc.constantFrom('A', 'EMPTY', 'UNSET', 'QUOTED', 'LITERAL');
  const simple = fc.oneof(
    fc.constantFrom('x', '$$A'),
    name.map((each) => `$${each}`),
    name.map((each) => `\${${each}}`),
  );
  const value = fc.oneof(
    simple,
    fc.tuple(name, fc.constantFrom('-', ':-', '+', ':+'), simple).map((parts) => `a\${${parts.join('')}}b`),
  );
  const environment = fc.dictionary(fc.constantFrom('A', 'K', 'L'), value).chain((all) =>
    fc.constantFrom<object>(
      all,
      Object.entries(all).map((pair) => pair.join('=')),
      ['A'],
    ),
  );
  const fields = fc.record(
    {
      environment,
      depends_on: fc.subarray(['db', 'other'], { minLength: 1 }),
      command: fc.tuple(value),
      profiles: fc.constantFrom(['yes1'], ['no1']),
      scale: fc.constantFrom(1, 3),
      env_file: fc.constant(['a.env']),
    },
    { requiredKeys: [] },
  );
  const services = async (seed: number, more: string, tags: string[]) =>
    (await fc.sample(fields, { seed, numRuns: 150 }))
      .map((each, at) => {
        const lines = Object.entries(each).map(
          ([key, item], index) => `\n    ${key}: ${key === 'scale' ? '' : tags[(at + index) % tags.length]} ${JSON.stringify(item)}`,
        );
        return `\n  s${at}:\n    ${more}${lines.join('')}`;
      })
      .join('');
  const folder = repository({
    '.env': 'A=a # note\nexport EMPTY=\nQUOTED="$A \\"b\\""\nLITERAL=\'$A\'\nCOMPOSE_PROFILES=yes1',
    'a.env': 'K=file\nM=$A',
    'common.txt': 'x-a: &a { image: a }\nservices:\n  base: { <<: *a, environment: { L: base } }',
    'sub/.env': 'A=inner\nB=b',
    'sub/more.txt': 'services:\n  other: { image: a, environment: [X=$A$B] }',
    'compose.yaml': `include: [sub/more.txt]\nservices:\n  db: { image: a }${await services(1, 'extends: { file: common.txt, service: base }', [''])}`,
    'compose.override.yaml': `services:${await services(2, 'image: b', ['', '', '!override', '', '!reset'])}`,
  });
  const { stdout, stderr, status } = spawnSync('docker-compose', ['config', '--format', 'json'], {
    cwd: folder,
    env: { PATH: process.env.PATH, HOME: folder },
    encoding: 'utf8',
  });
  expect(status, stderr.slice(-300)).toBe(0);
  const theirs = Object.entries<Record<string, object>>(JSON.parse(stdout.replaceAll('$$', '$')).services).map(
    ([key, { environment = {}, depends_on = {}, command, scale = 1 }]) => [
      key,
      [environment, Object.keys(depends_on), command ?? [], scale],
    ],
  );
  const [base, ...rest] = new AuditInput(['compose.yaml', 'compose.override.yaml'].map((file) => join(folder, file))).files;
  const ours = projectOf([base as NonNullable<typeof base>, ...rest], {}).services.map(({ name, environment, tree, replicas }) => [
    name,
    [
      Object.fromEntries(environment.map(({ key, value }) => [key, value])),
      fieldsOf(child(tree, 'depends_on'))
        .map(([key]) => key)
        .sort(),
      wordsOf(child(tree, 'command')),
      replicas,
    ],
  ]);
  expect(Object.fromEntries(ours)).toEqual(Object.fromEntries(theirs));
});

test.skipIf(lacks('kustomize'))('diff renders a revision, with the bases outside the given path', async () => {
  const folder = repository({
    'base/kustomization.yaml': 'resources: [a.yaml]',
    'base/a.yaml': readFileSync(join(reported, 'web-needs-one-database.yaml'), 'utf8'),
    'prod/kustomization.yaml': 'resources: [../base]',
  });
  for (const command of ['init', 'add .', '-c user.name=a -c user.email=a@example.com commit -m a'])
    expect(spawnSync('git', command.split(' '), { cwd: folder }).status).toBe(0);
  writeFileSync(join(folder, 'prod/kustomization.yaml'), 'resources: [../base]\nreplicas: [{ name: web, count: 1 }]');
  expect((await dsys(folder, 'diff HEAD')).text).toMatch(/^(?!.*format).*`prod`.*incomplete/s);
  expect(await dsys(folder, 'diff HEAD prod --render --fail-if-worse')).toEqual({
    code: 1,
    text: expect.stringContaining('`web` is a new single point of failure.'),
  });
});
