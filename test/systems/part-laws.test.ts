// A copy of a part means the part's lines, written out, and a variant means its base with other constants.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isSpan } from '../../src/base/source.ts';
import { withEdits } from '../../src/findings/edits.ts';
import type { Finding } from '../../src/findings/finding.ts';
import { soundSystems } from '../../src/language/frontend/check-file.ts';
import { nodeLibrary } from '../../src/language/frontend/node-library.ts';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import { expand } from '../../src/language/model/expand/expand.ts';
import type { Constants } from '../../src/language/model/parts.ts';
import type { System } from '../../src/language/model/system.ts';
import { checkFile } from '../../src/pipeline/check.ts';
import { callsLineUseless } from '../../src/pipeline/copies/owners.ts';
import { showFindings } from '../../src/pipeline/copies/shown-findings.ts';
import { casesOf } from '../support/tries.ts';
import { flatten, type PartsDesign, partsDesigns } from './draw-parts.ts';

const library = nodeLibrary(import.meta.url);
const shared = new Workspace({ readText: () => undefined, library });
const uri = 'file:///laws/main.dsys';

function open(text: string, { parts }: Pick<PartsDesign, 'parts'>, constants: Constants = {}): Workspace {
  const workspace = shared.fork();
  workspace.setText('file:///laws/parts.dsys', parts);
  workspace.setText(uri, text);
  workspace.setConstants(constants);
  expect(
    workspace
      .check(uri)
      .proposed.filter(({ severity }) => severity === 'error')
      .map(({ message }) => message),
    text,
  ).toEqual([]);
  return workspace;
}

const unnamed = new Set(['protocols', 'adversaries', 'specifications', 'copies', 'constants', 'isImplicit', 'text', 'uri']);

/** A system without its places and quotations. */
function describeSystem(system: System | null, rename: (name: string) => string = flatten): unknown {
  const plain = (key: string, value: unknown): unknown => {
    if (unnamed.has(key) || isSpan(value) || /isLiteral$/i.test(key)) return undefined;
    return typeof value === 'string' ? rename(value) : value;
  };
  expect(system).not.toBeNull();
  return JSON.parse(JSON.stringify({ ...system, name: '' }, plain));
}

const expandFirst = (workspace: Workspace): System | null => expand(workspace.check(uri).systems[0]!).system;

function describeFinding({ code, severity, deployment, service, caller, faultModel, numbers }: Finding): string {
  return flatten(`${code} ${severity} ${deployment ?? service ?? caller} ${faultModel} ${JSON.stringify(numbers)}`);
}

/** A line that one copy needs isn't useless, so those findings differ by design. */
const isCompared = (finding: Finding): boolean => !callsLineUseless(finding);

function judge(workspace: Workspace, name = 'S', constants?: Constants) {
  const report = checkFile(workspace, uri, { fixes: false, constants });
  const { system, findings, cells = [] } = report.systems.find(({ code }) => code.name === name)!;
  const verdicts = { cells: flatten(JSON.stringify(cells)), findings: findings.filter(isCompared).map(describeFinding).sort() };
  return { report, system, verdicts };
}

const law = (cases: number, holds: (design: PartsDesign) => void) => async () => {
  await fc.assert(fc.property(partsDesigns, holds), casesOf(10 * cases, cases));
};

test(
  'a system equals its written-out text, and each shown finding stands for those of the copies that it names',
  law(6, (design) => {
    const [ofParts, flat] = (['array', 'flat'] as const).map((copies) => judge(open(design.print({ copies }), design)));
    expect(describeSystem(ofParts!.system)).toEqual(describeSystem(flat!.system));
    expect(ofParts!.verdicts).toEqual(flat!.verdicts);
    const count = ({ code, copies }: Finding): string[] => Array(copies?.length ?? 1).fill(code);
    const unmerged = showFindings(ofParts!.report).filter(isCompared).flatMap(count);
    expect(unmerged.sort()).toEqual(flat!.report.findings.filter(isCompared).flatMap(count).sort());
  }),
);

test(
  'a variant equals its base under --set',
  law(3, (design) => {
    const variant = judge(open(design.text, design), 'Other');
    const base = judge(open(design.print({ copies: 'array' }), design, design.changed), 'S', design.changed);
    expect(describeSystem(variant.system)).toEqual(describeSystem(base.system));
    expect(variant.verdicts).toEqual(base.verdicts);
  }),
);

test(
  'named copies, a part in another file and an unused name give the same system as the array',
  law(6, (design) => {
    const array = describeSystem(expandFirst(open(design.print({ copies: 'array' }), design)));
    const unused = ['const life = 1s', 'const spare = 0', 'const hosts = 9'].map((extra) => ({ copies: 'array', extra }) as const);
    for (const form of [{ copies: 'named' }, { copies: 'array', isImported: true }, ...unused] as const)
      expect(describeSystem(expandFirst(open(design.print(form), design))), JSON.stringify(form)).toEqual(array);
  }),
);

test(
  'wrapping a part in another changes no verdict',
  law(3, (design) => {
    const [plain, wrapped] = [false, true].map((isWrapped) => judge(open(design.print({ copies: 'array', isWrapped }), design)));
    expect(wrapped!.verdicts).toEqual(plain!.verdicts);
  }),
);

test(
  'renaming a declaration through the index changes only that name, and an edit gives what a fresh start gives',
  law(3, (design) => {
    const { text } = design;
    const first = open(text, design).check(uri);
    const fresh = 'renamed';
    const before = first.systems.map((code) => expand(code).system);
    const edited = open(text, design);
    for (const declaration of first.declarations.filter((_, at) => (at + text.length) % 3 === 0)) {
      const { nameSpan, name } = declaration;
      const uses = first.uses.filter((use) => use.declaration === declaration).map(({ span }) => span);
      const renamed = withEdits(
        text,
        [nameSpan, ...uses].map((span) => ({ span, text: fresh })),
      );
      const after = open(renamed, design).check(uri).systems;
      const restore = (each: string): string => each.replace(/\brenamed\b/g, name);
      expect(
        after.map((code) => describeSystem(expand(code).system, restore)),
        renamed,
      ).toEqual(before.map((system) => describeSystem(system, String)));
      edited.setText(uri, renamed);
      const places = (systems: typeof after): string =>
        JSON.stringify(systems.map((code) => ({ ...code, protocols: null, adversaries: null })));
      expect(places(edited.check(uri).systems)).toBe(places(after));
    }
  }),
);

test(
  'a text that is cut off or lacks a word never crashes the front end, and has no system with a hidden error',
  law(1, (design) => {
    const { text } = design;
    const workspace = open(text, design);
    for (const { 0: word, index } of text.matchAll(/\w+|\S/g).filter((_, at) => (at + text.length) % 4 === 0)) {
      for (const edited of [text.slice(0, index), text.slice(0, index) + text.slice(index + word.length)]) {
        workspace.setText(uri, edited);
        const sound = soundSystems(workspace.check(uri));
        expect(JSON.stringify(sound.map((code) => ({ ...code, protocols: null, adversaries: null }))), edited).not.toContain(
          '"kind":"Error"',
        );
      }
    }
  }),
);
