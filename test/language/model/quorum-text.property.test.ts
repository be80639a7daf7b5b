import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import type { System } from '../../../src/language/model/system.ts';
import { quorumText } from '../../../src/language/model/text/quorum-text.ts';
import type { QuorumSystem } from '../../../src/language/model/values.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { range } from '../../analysis/checks/systems.ts';
import { casesOf } from '../../support/tries.ts';
import { met } from '../../theory/brute-force.ts';

const uri = 'file:///quorum.dsys';
const workspace = new Workspace({
  readText: () => undefined,
  library: nodeLibrary(new URL('../../../package.json', import.meta.url).pathname),
});

function systemWith(text: string): System {
  workspace.setText(uri, `system Test {\n  node a\n  node b\n  node r[3]\n  node s[2]\n  quorum Q = ${text}\n}\n`);
  const report = checkFile(workspace, uri);
  expect(report.findings.filter(({ severity }) => severity === 'error')).toEqual([]);
  return report.systems[0]?.system as System;
}

const { tree } = fc.letrec<{ tree: QuorumSystem }>((tie) => ({
  tree: fc.oneof(
    { depthSize: 'small', withCrossShrink: true },
    fc.integer({ min: 0, max: 6 }).map((node): QuorumSystem => ({ kind: 'node', node })),
    fc
      .uniqueArray(tie('tree'), { minLength: 2, maxLength: 4, selector: (part) => JSON.stringify(part) })
      .chain((of) => fc.integer({ min: 1, max: of.length }).map((count): QuorumSystem => ({ kind: 'atleast', count, of }))),
  ),
}));

it('a quorum system as text means the same', async () => {
  const system = systemWith('a');
  await fc.assert(
    fc.property(tree, (quorum) => {
      const read = systemWith(quorumText(quorum, system)).quorums[0]?.system as QuorumSystem;
      for (const set of range(128)) expect(met(read, set)).toBe(met(quorum, set));
    }),
    casesOf(200),
  );
});

it('a sum beside a set of nodes is a choice, on either side', () => {
  const meanings = ['r[0..1] * (a + b)', '(a + b) * r[0..1]'].map((text) => systemWith(text).quorums[0]?.system as QuorumSystem);
  // a = 0, b = 1, r[0] = 2, r[1] = 3
  for (const quorum of meanings)
    expect([0b1101, 0b1110, 0b1100, 0b0111].map((set) => met(quorum, set))).toEqual([true, true, false, false]);
});
