import { expect, it } from 'vitest';
import { type Anchor, AnchoredSpan, type Span, spanAfter } from '../../src/base/source.ts';
import { emptyLibrary } from '../../src/language/frontend/library.ts';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import { checkFile, checkInSteps } from '../../src/pipeline/check.ts';
import { FindingCache } from '../../src/pipeline/finding-cache.ts';

const uri = 'file:///cached.dsys';
const text = `const crashes = 2
protocol Lock {
  quorum Most = majority(members)
  requires liveness available(Most) because "{n} members are too few"
  var unused = 0
}
system Shop { node a[3]  faults F { crash crashes of a }  run Lock on a }
`;

function workspaceWith(first: string) {
  const workspace = new Workspace({ readText: () => undefined, library: emptyLibrary });
  workspace.setText(uri, first);
  return workspace;
}

it('reuses a result while the code, its positions and the options are equal', () => {
  const cache = new FindingCache<{ uri: string; name: string; value: number; span: Span }, { count: number; span: Span }>(1);
  let computed = 0;
  const check = (anchor: Anchor, start: number, { value = 1, name = 'P', options = '' } = {}) => {
    const span = new AnchoredSpan(anchor, start, start + 4);
    const code = { uri, name, value, span };
    return cache.peek(code, options) ?? cache.set(code, options, { count: ++computed, span: spanAfter(span) });
  };
  const anchor = { uri, movedBy: 0 };
  expect(check(anchor, 0)).toEqual({ count: 1, span: { uri, start: 4, end: 4 } });
  anchor.movedBy = 10;
  expect(check(anchor, 10)).toEqual({ count: 1, span: { uri, start: 14, end: 14 } });
  expect(check(anchor, 11)).toEqual({ count: 2, span: { uri, start: 15, end: 15 } });
  expect(check(anchor, 11, { value: 2 }).count).toBe(3);
  expect(check(anchor, 11, { value: 2, options: 'thorough' }).count).toBe(4);
  expect(check(anchor, 11, { name: 'Other' }).count).toBe(5);
  expect(check(anchor, 11, { value: 2, options: 'thorough' }).count).toBe(6);
});

it('checks nothing again after an edit that only moves declarations', () => {
  const workspace = workspaceWith(text);
  checkFile(workspace, uri);
  const moved = `// A line.\n${text}`;
  workspace.setText(uri, moved);
  const cached = checkInSteps(workspace, uri).next();
  expect(cached.done && cached.value.findings).toEqual(checkFile(workspaceWith(moved), uri, { shouldStop: () => false }).findings);
  workspace.setText(uri, moved.replace('a[3]', 'a[4]'));
  expect(checkInSteps(workspace, uri).next().done).toBe(false);
});

it('keeps the positions of reported findings when the text is edited later, also in another workspace', () => {
  const workspaces = [workspaceWith(text), workspaceWith(text)];
  const held = workspaces.map((workspace) => {
    const { findings, ownFindings, systems } = checkFile(workspace, uri);
    return [findings, ownFindings, systems[0]!.findings];
  });
  expect(held.flat().every((findings) => findings.length > 0)).toBe(true);
  const before = JSON.stringify(held);
  for (const workspace of workspaces) {
    workspace.setText(uri, `\n\n${text}`);
    checkFile(workspace, uri);
  }
  expect(JSON.stringify(held)).toBe(before);
});

it('gives a copy of code the offsets of the moment at which it is made', () => {
  const workspace = workspaceWith(text);
  const { protocols } = workspace.check(uri);
  const copy = structuredClone(protocols);
  const moved = `\n\n${text}`;
  workspace.setText(uri, moved);
  expect(workspace.check(uri).protocols[0]).toBe(protocols[0]);
  expect(structuredClone(protocols)).toEqual(workspaceWith(moved).check(uri).protocols);
  expect(copy).toEqual(workspaceWith(text).check(uri).protocols);
});
