/* No fix is offered untried. The judge of the law marks the new text with characters, and shares no code with the gate. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import type { Finding, Fix } from '../../../src/findings/finding.ts';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { allowances, FixGate } from '../../../src/language/frontend/try-fixes.ts';
import { Workspace, type WorkspaceHost } from '../../../src/language/frontend/workspace.ts';
import { checkFile, checkSystem } from '../../../src/pipeline/check.ts';
import { tryWithheldFixes } from '../../../src/pipeline/withheld-fixes.ts';
import { tokensOf } from '../../fuzz/mutated-tokens.ts';
import { readMap } from '../../support/map-files.ts';
import { place } from '../../support/mutations.ts';
import { casesOf, moreCasesThan } from '../../support/tries.ts';
import { textOf } from '../../systems/print.ts';
import { systems } from '../../systems/systems.ts';

const uri = 'file:///draft.dsys';
const host: WorkspaceHost = { readText: readMap, library: nodeLibrary(import.meta.url) };
const workspace = new Workspace(host);

function check(text: string, within = workspace) {
  within.setText(uri, text);
  return within.check(uri).findings;
}

const titlesOf = (findings: readonly (Finding | undefined)[]) => findings.flatMap((each) => each?.fixes ?? []).map(({ title }) => title);

describe('an offered fix, with its successors, leaves no error in its text', () => {
  /** Each character, and whether a fix has written it. */
  type Marked = readonly { readonly character: string; readonly isNew: boolean }[];
  const mark = (text: string, isNew: boolean): Marked => text.split('').map((character) => ({ character, isNew }));
  const read = (marked: Marked) => marked.map(({ character }) => character).join('');
  const errorsIn = (marked: Marked) => check(read(marked)).filter(({ severity }) => severity === 'error');

  function apply(marked: Marked, { edits }: Fix): Marked {
    const lastFirst = edits.toReversed().sort((a, b) => b.span.start - a.span.start);
    return lastFirst.reduce((now, { span, text }) => now.toSpliced(span.start, span.end - span.start, ...mark(text, true)), marked);
  }

  function findLeftover(text: string, fix: Fix, message: string) {
    let marked = apply(mark(text, false), fix);
    const others = check(text).map((each) => each.message);
    others.splice(others.indexOf(message), 1);
    for (let steps = 1; ; steps++) {
      const left = errorsIn(marked).find(
        ({ span, message }) => !others.includes(message) && marked.slice(span.start, span.end).some(({ isNew }) => isNew),
      );
      if (!left?.fixes?.[0] || steps === 10) return left && `${left.message} in\n${read(marked)}`;
      marked = apply(marked, left.fixes[0]);
    }
  }

  const example = (name: string) => readFileSync(new URL(`../../../examples/${name}.dsys`, import.meta.url), 'utf8');
  const samples = fc.oneof(fc.constantFrom(example('etcd-three-zones'), example('file-search')), systems.map(textOf));
  const slips: readonly ((word: string, other: string) => string)[] = [
    () => '',
    (word) => word.slice(0, -1),
    (word) => `${word}s`,
    (word) => word.toUpperCase(),
    (word) => `${word} for 5s`,
    (word) => `any ${word}`,
    (word) => `any(${word})`,
    (word) => `${word},`,
    (_, other) => other,
    (_, other) => other.slice(1),
    () => '=',
  ];

  test('in systems with one slip', async () => {
    let [offered, dropped] = [0, 0];
    const slip = fc.tuple(place, place, place);
    const property = fc.property(samples, fc.array(slip, { minLength: 5, maxLength: 5 }), (sample, choices) => {
      const tokens = tokensOf(sample);
      for (const [at, other, how] of choices) {
        const { start, end, word } = tokens[at % tokens.length]!;
        const text = sample.slice(0, start) + slips[how % slips.length]!(word, tokens[other % tokens.length]!.word) + sample.slice(end);
        const findings = structuredClone(check(text));
        offered += titlesOf(findings).length;
        dropped += titlesOf(workspace.check(uri).proposed).length - titlesOf(findings).length;
        for (const { fixes = [], message } of findings) for (const fix of fixes) expect(findLeftover(text, fix, message)).toBeUndefined();
      }
    });
    await fc.assert(property, casesOf(150, 15));
    if (offered <= 10 || dropped <= 2) await fc.assert(property, moreCasesThan(casesOf(150, 15)));
    expect(offered).toBeGreaterThan(10);
    expect(dropped).toBeGreaterThan(2);
  });
});

const system = (lines: string) => `import Raft from "dsys/consensus/raft"
system Lab {
  node server[5]
  domain provider aws = server[0]
  link ring(server)
  run Raft on server
  ${lines}
}`;
const scenario = (action: string) => system(`scenario S (duration: 20s) { at 5s ${action} }`);

describe("a newcomer's guess", () => {
  test.each([
    system('faults F { outage any provider }'),
    system('faults F { cut 1 link }'),
    scenario('partition(leader + server[0], for: 5s)'),
    scenario('partition(server[0] + any(server), for: 5s)'),
  ])('is valid: %#', (text) => {
    expect(check(text)).toEqual([]);
  });

  test('`restart` is not turned into a `recover`, which would inject nothing', () => {
    const findings = check(scenario('restart(server[0])'));
    expect(findings).toHaveLength(1);
    expect(titlesOf(findings).join()).not.toContain('recover');
  });

  test.each([
    ['const chosen = any provider', 'any(provider)'],
    ['const first = leader', 'Role.Leader'],
    ['const ones = [1]  const some = any(ones)', 'ones.any'],
    ['run Raft any as second on server', 'any(as)'],
    ['faults F { loss 5% for 5s }', 'with (for: 5s)'],
  ])('%j is not told to write %j', (line, guess) => {
    const findings = check(system(line));
    expect(titlesOf(workspace.check(uri).proposed).join()).toContain(guess);
    expect(findings).toHaveLength(1);
    expect(JSON.stringify(findings)).not.toContain(guess);
  });
});

test("the parser's plain message remains of a dropped fix", () => {
  expect(check(system('faults F { outage nowhere }'))).toMatchObject([{ message: expect.stringMatching(/^expected /) }]);
  expect(check(system('faults F { outage aws }'))).toMatchObject([{ message: 'write `outage 1 of aws` instead of `outage aws`' }]);
});

test('a fix may need two more, and is only preferred if the text then parses', () => {
  expect(check(system('faults F { outage awz }'))[0]?.fixes).toMatchObject([{ title: 'Change to `outage 1 of awz`', preferred: true }]);
  expect(check('protocol P { function f(): Int => 1 }')[0]?.fixes).toMatchObject([{ title: 'Change to `fun`', preferred: false }]);
});

describe('the number of trials', () => {
  const typos = (count: number) => `const size = 1\n${Array.from({ length: count }, (_, at) => `const a${at} = sise\n`).join('')}`;

  test('is 50 for a command, and the others have no advice', () => {
    const findings = check(typos(60));
    expect(findings.map(({ fixes }) => fixes?.length)).toEqual([...Array(50).fill(1), ...Array(10).fill(undefined)]);
    expect(findings.at(-1)?.help ?? '').not.toContain('size');
  });

  test.each([
    [9000, 2],
    [20_000, 0],
  ])('depends on the length while typing, and the editor can ask for the rest: %i', (length, count) => {
    const editor = new Workspace({ ...host, fixAllowance: allowances.typing });
    const findings = check(`// ${'x'.repeat(length)}\n${typos(3)}`, editor);
    expect(titlesOf(findings)).toHaveLength(count);
    expect(titlesOf([...tryWithheldFixes(editor, uri, findings).values()])).toEqual(Array(3 - count).fill('Change to `size`'));
  });

  test('is zero for imports and for the versions of a repair', () => {
    const files = new Workspace({ ...host, readText: () => typos(1) });
    const trials = vi.spyOn(Workspace.prototype, 'checkEdited');
    check('import size from "./other"\nconst a = size', files);
    expect(titlesOf(check(typos(1), files.fork()))).toEqual([]);
    expect(trials).not.toHaveBeenCalled();
    trials.mockRestore();
  });
});

describe('a fix of the expansion', () => {
  const findingsOf = (lines: string, fixes = true) => {
    workspace.setText(uri, `system S { node a[3]  ${lines} }`);
    return checkFile(workspace, uri, { fixes }).findings.filter(({ code }) => code === 'DS2004');
  };

  test('is tried by expanding the copy', () => {
    expect(titlesOf(findingsOf('zone x, y  node b[1] in [x, y]'))).toEqual(['Raise `b` to 2 nodes']);
  });

  test('is withheld by a quick check, until the editor asks', () => {
    const findings = findingsOf('zone x, y  node b[1] in [x, y]', false);
    expect(titlesOf(findings)).toEqual([]);
    expect(titlesOf([...tryWithheldFixes(workspace, uri, findings).values()])).toEqual(['Raise `b` to 2 nodes']);
  });
});

describe('a fix that edits another file', () => {
  const other = 'file:///other.dsys';
  function offer(edited: string, text: string) {
    const files = new Workspace({ ...host, readText: () => 'const sise = 1' });
    const [missing] = check('import size from "./other"\nconst a = size', files);
    const finding = { ...missing!, fixes: [{ title: 'Rename', edits: [{ span: { uri: edited, start: 6, end: 10 }, text }] }] };
    return titlesOf(files.tryFixes(files.check(uri), [finding]));
  }

  test('is tried in both files', () => {
    expect(offer(other, 'size')).toEqual(['Rename']);
    expect(offer(other, 'sized')).toEqual([]);
    // Its new error could be fixed in turn, but it leaves two for one.
    expect(offer(other, 'size: Itn')).toEqual([]);
    expect(offer(other, 'size: Nonsense')).toEqual([]);
  });

  test('fails if that is in the library', () => {
    const span = { uri: 'dsys-library:/consensus/raft.dsys', start: 0, end: 0 };
    const finding: Finding = { code: 'DS1001', severity: 'error', span, message: '', fixes: [{ title: '', edits: [{ span, text: ' ' }] }] };
    expect(new FixGate({ textOf: () => '', check: () => [] }, allowances.asked).offer(finding, [finding]).fixes).toBeUndefined();
  });
});

test('a worker finds the same fixes in a snapshot, even if the host spells its URIs differently', () => {
  const canonicalUri = (each: string) => each.replace('/link/', '/real/');
  const files = new Workspace({ ...host, canonicalUri, readText: () => 'const size = 2' });
  const lines = 'node a[size]  faults F { crash 1 of a }  run Etcd() on a';
  files.setText(uri, `import Etcd from "dsys/products"\nimport size from "./link/sizes"\nsystem S { ${lines} }`);
  const copy = Workspace.fromSnapshot(structuredClone(files.snapshot(uri)));
  const { findings } = checkSystem(files.check(uri).systems[0]!, { getWorkspace: () => copy });
  expect(findings.flatMap(({ fixes = [] }) => fixes)).toMatchObject([{ edits: [{ span: { uri: 'file:///real/sizes.dsys' }, text: '3' }] }]);
});

test('the copies of parts count against what may be tried while typing', () => {
  const typing = new Workspace({ ...host, fixAllowance: allowances.typing });
  const withCopies = (count: number) => `part P { node n }\nsystem S { part p[${count}] = P()  node web (capacty: 5/s) }`;
  const [few, many] = [2, 200].map((count) => check(withCopies(count), typing).find(({ severity }) => severity === 'error')!);
  expect([few!.fixes?.length, many!.fixes, many!.untried?.fixes?.length]).toEqual([1, undefined, 1]);
});
