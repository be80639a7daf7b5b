import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { CheckedFile } from '../../../src/language/frontend/check-file.ts';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { casesOf } from '../../support/tries.ts';

/*
 * A workspace reads only what an edit may have changed. Whatever was typed before, it must say the same of a text as one that has
 * never seen another.
 */
const library = nodeLibrary(import.meta.url);
const uri = 'file:///edited.dsys';
const of = (path: string) => library.read(path) ?? '';

const text = `const few = 2
/** Counts. */
protocol Count(step: Int = few) { var total = 0  message Add(value: Int)  on m: Add { total += m.value * step } }
adversary Liar for Count { on m: Add { total = few } }
${of('consensus/majority_vote')}
/** Asks Count. */
protocol Ask { uses counts: Count  record Note(value: Int)  var note = Note(1)  on start { note = Note(few) } }
specification Cell { var value = 0  operation Read: Int { reply value } }
protocol Last { record Note(value: Int)  var few_notes: List<Note> = []  on start { let size = few_notes.size } }
adversary Odd for Last { on start { few_notes = [Note(few)] } }
system Small {
  node a[3]  run Count on a  run Last on a  faults One { crash 1 of a }
  scenario Chosen (duration: 1s) { at 0s crash(a.filter(m => m.few_notes.size > 0)) }
}
`;
const importer = 'file:///importer.dsys';
const importing = `import Last from "./edited"
adversary Other for Last { on start { few_notes = [] } }
protocol Above { uses last: Last  on start { let size = last.few_notes.size } }
`;
const words = [...text.matchAll(/\w+|[^\w\s]/g)].map(({ index, 0: word }) => ({ start: index, end: index + word.length, word }));

/** A word takes another's place, is left out or comes twice, a brace is lost, a comment begins, or a letter becomes another. */
const edit = fc.record({
  // What others refer to stands first.
  at: fc.oneof(fc.nat(12), fc.nat(words.length - 1)),
  put: fc.oneof(
    fc.nat(words.length - 1).map((other) => (words[other] as (typeof words)[number]).word),
    fc.constantFrom('', '}', '{', '/*', '"', 'few', 'Note', 'x y', '3', '44', 'size', ' \n'),
  ),
  sameLength: fc.boolean(),
});

function said({ findings, imports, declarations, uses, hovers, protocols, adversaries, specifications, systems }: CheckedFile): string {
  return JSON.stringify([findings, imports, declarations, uses, hovers, protocols, adversaries, specifications, systems]);
}

it('says of an edited text what it says of a new one', async () => {
  await fc.assert(
    fc.property(fc.array(edit, { minLength: 1, maxLength: 5 }), (edits) => {
      const workspace = new Workspace({ readText: () => undefined, library });
      workspace.setText(uri, text);
      workspace.setText(importer, importing);
      expect([...workspace.check(uri).findings, ...workspace.check(importer).findings]).toEqual([]);
      let now = text;
      for (const { at, put, sameLength } of edits) {
        const { start, end } = words[at] as (typeof words)[number];
        const word = sameLength ? put.slice(0, end - start).padEnd(end - start) : put;
        // Each is taken back too, so that texts come again.
        for (const edited of [now.slice(0, start) + word + now.slice(end), now]) {
          const fresh = new Workspace({ readText: () => undefined, library });
          workspace.setText(uri, edited);
          fresh.setText(uri, edited);
          fresh.setText(importer, importing);
          for (const each of [uri, importer]) expect(said(workspace.check(each)) === said(fresh.check(each)), edited).toBe(true);
        }
        if (sameLength) now = now.slice(0, start) + word + now.slice(end);
      }
    }),
    casesOf(100, 10),
  );
});
