// Compares the evaluation of HCL with `terraform console`, which needs no provider and no network.
import { spawnSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { generatorSeed, tries } from '../../support/tries.ts';
import { auditedSource, evaluated, expressions } from './hcl.ts';
import { repository } from './repository.ts';

const env = { PATH: process.env.PATH, CHECKPOINT_DISABLE: '1' };
const hasTerraform = spawnSync('terraform', ['version'], { env }).status === 0;

function consoleValue(files: Record<string, string>, expression: string): unknown {
  const { stdout, stderr } = spawnSync('terraform', ['console'], {
    cwd: repository(files),
    env,
    input: `jsonencode(${expression})`,
    encoding: 'utf8',
  });
  expect(stderr).not.toContain('Error');
  return JSON.parse(
    JSON.parse(
      stdout
        .trim()
        .split('\n')
        .at(-1)
        ?.replace(/([$%])\1\{/g, '$1{') ?? '',
    ),
  );
}

function valuesOf(all: readonly string[]): unknown[] {
  const locals = all.map((expression, at) => `v${at} = ${expression}\n`).join('');
  return consoleValue({ 'main.tf': `locals {\n${locals}}\n` }, `[${all.map((_, at) => `local.v${at}`)}]`) as unknown[];
}

test.skipIf(!hasTerraform)('Terraform gives the listed expressions the same values', () => {
  expect(valuesOf(expressions.map(([expression]) => expression))).toEqual(expressions.map(([, value]) => value));
});

const { number, truth } = fc.letrec<{ number: string; truth: string }>((tie) => {
  const joined = (...parts: fc.Arbitrary<string>[]) => fc.tuple(...parts).map((all) => all.join(' '));
  const word = fc.constantFrom<string[]>;
  return {
    number: fc.oneof(
      { maxDepth: 4 },
      word('0', '1', '2', '7', '-3', '{ a = 4 }.a', '[5, 6][1]', '-[2][0]'),
      joined(tie('number'), word('+', '-', '*'), tie('number')),
      joined(
        word('(', 'abs(', 'max(1,'),
        tie('truth'),
        word('?'),
        tie('number'),
        word(':', ': false ? 9 :', ': true ? 8 :'),
        tie('number'),
        word(')'),
      ),
    ),
    truth: fc.oneof(
      { maxDepth: 4 },
      word('true', 'false', '!{ a = true }.a', '![false][0]'),
      joined(tie('number'), word('<', '>=', '==', '!='), tie('number')),
      joined(tie('truth'), word('&&', '||'), tie('truth')),
    ),
  };
});

test.skipIf(!hasTerraform)('generated operations are grouped as by Terraform', async () => {
  const all = await fc.sample(fc.oneof(number, truth), { seed: generatorSeed, numRuns: tries(3000, 300) });
  const values = valuesOf(all);
  expect(all.map((each) => [each, evaluated(each)])).toEqual(all.map((each, at) => [each, values[at] === 0 ? 0 : values[at]]));
});

test.skipIf(!hasTerraform)('variables get the same values from defaults, types, files and overrides', () => {
  const names = ['a', 'b', 'c', 'd', 'e', 'f'];
  const variables = {
    'variables.tf': `${names.map((name) => `variable "${name}" {\n  default = "default"\n  nullable = false\n}`).join('\n')}
      variable "o" { type = object({ p = optional(string, "optional"), q = set(string) }) }
      locals { all = join("-", concat([${names.map((name) => `var.${name}`)}, var.o.p], tolist(var.o.q), [local.l])) }
      locals { l = "base" }`,
    'a_override.tf': 'variable "f" { default = "override" }\nlocals { l = "override" }',
    'terraform.tfvars': 'a = "hcl"\nb = "hcl"\nc = "hcl"\nd = "hcl"\ne = null\no = { q = [2, 10, 2] }',
    'terraform.tfvars.json': '{"b": "json", "c": "json", "d": "json"}',
    'a.auto.tfvars.json': '{"c": "first", "d": "first"}',
    'b.auto.tfvars': 'd = "second"',
  };
  const { facts } = auditedSource({ ...variables, 'main.tf': 'resource "aws_db_instance" "a" { identifier = local.all }' });
  expect(facts()[0]?.identifier).toBe(consoleValue(variables, 'local.all'));
});
