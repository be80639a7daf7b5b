import { expect, test } from 'vitest';
import { emptyLibrary } from '../../../src/language/frontend/library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../src/pipeline/check.ts';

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
])('`link %s` is refused, and nothing is said about the network without it', (link, code) => {
  const uri = 'file:///large.dsys';
  const workspace = new Workspace({ readText: () => undefined, library: emptyLibrary });
  workspace.setText(uri, `system Large {\n  node a[6000]\n  node b[2000]\n  link ${link}\n  requires stays_connected\n}\n`);
  expect(checkFile(workspace, uri).findings.map((finding) => finding.code)).toEqual([code]);
});
