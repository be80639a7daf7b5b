/*
 * Some examples now run products instead of bare protocols, which changed their digests. The runs of their released texts must
 * stay the same, so released-digests.json keeps the digests of seeds 1 and 2. Nothing rewrites that file.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { compileDeployment } from '../../../../src/compiler/compile.ts';
import { runOnce } from '../../../../src/execution/simulator/run-once.ts';
import { expand } from '../../../../src/language/model/expand/expand.ts';
import { workspace } from '../../../support/library.ts';
import { tries } from '../../../support/tries.ts';
import { releasedText } from '../../../upgrade/releases.ts';

const golden: Record<string, Record<string, string[]>> = JSON.parse(
  readFileSync(new URL('released-digests.json', import.meta.url), 'utf8'),
);

test.each(Object.entries(golden))('%s of 5fc7739b', (path, expected) => {
  const uri = `file:///released/${path}`;
  workspace.setText(uri, releasedText('5fc7739b', path)!);
  const seeds = [1, 2].slice(0, tries(2, 1));
  const digests = workspace.check(uri).systems.flatMap((code) => {
    const system = expand(code, { isForRuns: true }).system!;
    const programs = system.deployments.map(({ index }) => compileDeployment(system, index));
    return system.scenarios.map((scenario) => [
      `${system.name}.${scenario.name}`,
      seeds.map((seed) => runOnce(system, programs, scenario, seed, { trace: false }).digest),
    ]);
  });
  expect(digests).toEqual(Object.entries(expected).map(([name, all]) => [name, all.slice(0, seeds.length)]));
});
