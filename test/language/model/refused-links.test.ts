import { expect, test, vi } from 'vitest';
import { emptyLibrary } from '../../../src/language/frontend/library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../src/pipeline/check.ts';

vi.mock(import('../../../src/language/model/network/edges.ts'), async (importOriginal) => {
  const original = await importOriginal();
  class ShortList extends original.EdgeList {
    constructor(capacity?: number) {
      if ((capacity ?? 0) > 100_000) throw new Error(`room for ${capacity} links was reserved`);
      super(capacity);
    }

    override push(from: number, to: number): void {
      if (this.length > 100_000) throw new Error('the links are being drawn');
      super.push(from, to);
    }
  }
  return { ...original, EdgeList: ShortList };
});

test.each([
  ['erdos_renyi(a, probability: 50%)', 'DS2007'],
  ['mesh(a)', 'DS2007'],
  ['hypercube(a)', 'DS2007'],
  ['random(a, degree: 6000)', 'DS2007'],
  ['random(a, degree: 4000)', 'DS2008'],
  ['small_world(a, neighbors: 4000, rewire: 10%)', 'DS2008'],
  ['scale_free(a, attach: 2500)', 'DS2008'],
  ['a -- b', 'DS2008'],
  ['b -> a', 'DS2008'],
])('`link %s` is refused before it is drawn, and nothing is said about the network without it', (link, code) => {
  const uri = 'file:///large.dsys';
  const workspace = new Workspace({ readText: () => undefined, library: emptyLibrary });
  workspace.setText(uri, `system Large {\n  node a[6000]\n  node b[2000]\n  link ${link}\n  requires stays_connected\n}\n`);
  expect(checkFile(workspace, uri).findings.map((finding) => finding.code)).toEqual([code]);
});
