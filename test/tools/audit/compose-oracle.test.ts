// Compares the Compose reader with `docker-compose config`, which needs no daemon. `.ci/run --tool audit` installs it.
import { spawnSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { AuditInput } from '../../../src/tools/audit/cli/audit-input.ts';
import { projectOf } from '../../../src/tools/audit/compose/project.ts';
import { child, fieldsOf } from '../../../src/tools/audit/compose/tree.ts';
import { InputError, type InputFile } from '../../../src/tools/audit/input.ts';
import { generatorSeed, tries } from '../../support/tries.ts';
import { repository } from './repository.ts';

const program = 'docker-compose';
const isInstalled = spawnSync(program, ['version']).status === 0;
const names = ['web', 'api', 'db'];

/** A service only depends on later ones, so there are no cycles. */
function service(at: number) {
  const targets = fc.subarray(names.slice(at + 1));
  const how = fc.record({ condition: fc.constant('service_started'), required: fc.boolean() }, { requiredKeys: ['condition'] });
  const long = fc.tuple(targets, how).map(([others, each]) => Object.fromEntries(others.map((other) => [other, each])));
  const rarely = <T>(value: T) => fc.constantFrom(undefined, undefined, undefined, value);
  return fc.record(
    {
      depends_on: fc.oneof(targets, long),
      scale: fc.constantFrom(1, 2, 3, '${COUNT:-2}'),
      profiles: fc.oneof(rarely(['extra']), rarely([''])),
      container_name: rarely(`the-${names[at]}`),
      environment: fc.constantFrom(['URL=http://${HOST:-db}'], { URL: 'http://api', OTHER: '$HOST' }),
    },
    { requiredKeys: [] },
  );
}

const services = fc.tuple(...names.map((_, at) => service(at)));
const projects = fc.record({ base: services, override: services, env: fc.subarray(['COUNT=3', 'HOST=api', 'COMPOSE_PROFILES=extra']) });
const fileOf = (all: readonly object[], more: object): string =>
  `services:\n${all.map((each, at) => `  ${names[at]}: ${JSON.stringify({ ...more, ...each })}\n`).join('')}`;

interface Configured {
  readonly scale?: number;
  readonly depends_on?: Record<string, { readonly required: boolean }>;
  readonly environment?: Record<string, string>;
}

function byCompose(folder: string) {
  const env = { PATH: process.env.PATH, HOME: folder };
  const { status, stdout } = spawnSync(program, ['-p', 'test', 'config', '--format', 'json'], { cwd: folder, env, encoding: 'utf8' });
  if (status !== 0) return 'invalid';
  const all = Object.entries<Configured>(JSON.parse(stdout).services ?? {});
  return Object.fromEntries(
    all.map(([name, { scale = 1, depends_on = {}, environment = {} }]) => {
      const needs = Object.keys(depends_on).filter((other) => depends_on[other]?.required);
      return [name, { scale, needs: needs.sort(), environment }];
    }),
  );
}

function byDsys(folder: string) {
  const { files } = new AuditInput([`${folder}/compose.yaml`, `${folder}/compose.override.yaml`]);
  try {
    const project = projectOf(files as [InputFile, InputFile], {});
    if (project.refusal) return 'invalid';
    return Object.fromEntries(
      project.services.map(({ name, tree, replicas, environment }) => {
        const needs = fieldsOf(child(tree, 'depends_on')).flatMap(([other, how]) =>
          child(how, 'required')?.text === 'false' ? [] : other,
        );
        return [
          name,
          { scale: replicas, needs: needs.sort(), environment: Object.fromEntries(environment.map(({ key, value }) => [key, value])) },
        ];
      }),
    );
  } catch (error) {
    if (error instanceof InputError) return 'invalid';
    throw error;
  }
}

test.runIf(isInstalled)('generated projects have the services, dependencies and variables that Compose gives them', async () => {
  let valid = 0;
  for (const { base, override, env } of await fc.sample(projects, { seed: generatorSeed, numRuns: tries(400, 60) })) {
    const files = { 'compose.yaml': fileOf(base, { image: 'own' }), 'compose.override.yaml': fileOf(override, {}), '.env': env.join('\n') };
    const folder = repository(files);
    const expected = byCompose(folder);
    if (expected !== 'invalid') valid++;
    expect(byDsys(folder), Object.values(files).join('\n')).toEqual(expected);
  }
  expect(valid).toBeGreaterThan(5);
});

test
  .runIf(isInstalled)
  .each([
    'other: { ports: ["80:80"] }',
    'other: { profiles: [extra] }',
    'web: { depends_on: [gone] }',
    'web: { depends_on: [api] }, api: { depends_on: [web] }',
    'web: { volumes: ["data:/data"] }',
    'web: { volumes: ["./data:/data", /cache] }',
    'web: { networks: [back] }',
    'web: { networks: [default] }',
    'web: { networks: [default], network_mode: host }',
    'web: { secrets: [key] }',
    'web: { configs: [{ source: settings }] }',
    'web: { scale: 2, deploy: { replicas: 3 } }',
    'web: { container_name: same }, api: { container_name: same }',
  ])('Compose agrees on whether it can start %s', (override) => {
  const folder = repository({ 'compose.yaml': fileOf([{}, {}], { image: 'own' }), 'compose.override.yaml': `services: { ${override} }` });
  expect(byDsys(folder)).toEqual(byCompose(folder));
});
