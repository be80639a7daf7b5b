import { type CompletionItem, CompletionItemKind } from 'vscode-languageserver';
import type { NextWord } from '../../src/language/frontend/syntax/next.ts';
import { type Fit, fit } from './ranking.ts';

/** The tokens that the grammar allows at the cursor, summarized for completion. */
export class NextTokens {
  /** Whether a name can continue the construct before the cursor. */
  readonly takesName: boolean;
  /** Whether a name may begin a statement here. */
  readonly mayBeginWithName: boolean;
  /** The grammar properties that a name here would begin, such as `Run.protocol` or `Link.from`. */
  readonly parts: ReadonlySet<string>;
  readonly takesType: boolean;

  constructor(private readonly words: readonly NextWord[]) {
    const names = words.filter(({ token, slot }) => token === 'ID' && !declaring.test(slot));
    this.takesName = names.some(({ begins }) => !begins);
    this.mayBeginWithName = names.some(({ begins }) => begins);
    this.takesType = names.some(({ slot }) => slot === 'Type.name');
    this.parts = new Set(names.map(({ part }) => part));
  }

  /** The allowed keywords. Those that continue the current construct, such as `with` and `from`, fit best. */
  keywords(expected: readonly string[] = []): CompletionItem[] {
    // Before a colon and after a dot any word is a name.
    return this.words
      .filter(
        ({ token, slot }) => /^[a-z]/.test(token) && !/^(?:Argument\.name|Attribute\.name|SendWord\.name|Postfix\.member)$/.test(slot),
      )
      .map((word) => ({
        label: word.token,
        kind: CompletionItemKind.Keyword,
        sortText: expected.includes(word.token) ? fit.expected : fitOfKeyword(word),
      }));
  }
}

function fitOfKeyword({ token, slot, begins }: NextWord): Fit {
  if (begins) return fit.known;
  if (ofExpressions.test(slot)) return fit.possible;
  return token === 'across' ||
    ['Run or', 'Run over', 'Scenario for'].includes(`${slot} ${token}`) ||
    (token === 'from' && slot.startsWith('NodeGroup'))
    ? fit.suitable
    : fit.expected;
}

/** Matches the grammar slots that belong to expressions rather than to statements or members. */
const ofExpressions = /\.operator$|^(?:Primary|Carried|Lambda|Binding)\b/;

/** Matches the grammar slots that declare a new name. */
const declaring =
  /^(?!Run\.|Workload\.|ScenarioCall\.|WorkloadCall\.|Primary\.|ZoneUse\.|OutcomeUse\.|Type\.|Argument\.|Attribute\.|Vary\.|StepName\.|SendWord\.|ImportedName\.)[A-Za-z]+\.(name|alias)$|^Domain\.noun$|^Run\.name$|^Workload\.name$/;
