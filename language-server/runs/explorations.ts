import type { InlayHint, Range } from 'vscode-languageserver';
import type { Span } from '../../src/base/source.ts';
import { contains } from '../../src/base/source.ts';
import { toPlainText } from '../../src/findings/words/grammar.ts';
import type { SystemCode } from '../../src/language/model/system-code.ts';
import { markdownText } from '../../src/output/report/markdown.ts';
import { caveatsOf, type ExplorationOutcome, outcomesIn } from '../../src/pipeline/exploration-outcome.ts';
import { chooseFitting, limits } from '../host/limits.ts';
import type { BackgroundAnalysis } from '../state/background-analysis.ts';
import type { Session } from './session.ts';

/** The state of an exploration. It is `pending` while the model checker is running. */
type ExplorationState = ExplorationOutcome | 'pending' | undefined;

/** The outcome of the last exploration that the user started, or else that of the background exploration. */
function stateOf(session: Session, analysis: BackgroundAnalysis, uri: string, code: SystemCode, name: string): ExplorationState {
  const asked = session.runOf(uri, code.name, name)?.explored;
  if (asked) return asked;
  const cards = analysis.explored(code);
  return cards ? outcomesIn(cards).find((outcome) => outcome.name === name) : 'pending';
}

/** The names of the scenarios and explorations whose last run failed. */
export function failingRuns(session: Session, analysis: BackgroundAnalysis, uri: string, code: SystemCode): readonly string[] {
  const explored = code.explorations.filter(({ name }) => {
    const known = stateOf(session, analysis, uri, code, name);
    return known !== 'pending' && known?.passed === false;
  });
  const simulated = code.scenarios.filter(({ name }) => session.runOf(uri, code.name, name)?.mark === 'breaks');
  return [...simulated, ...explored].map(({ name }) => name);
}

/** Inlay hints with the result of each `explore`, at the end of its first line. */
export function explorationHints(session: Session, analysis: BackgroundAnalysis, uri: string, range: Range): InlayHint[] {
  const lines = session.linesOf(uri);
  if (!lines) return [];
  return session.report(uri).systems.flatMap(({ code, runnable }) =>
    code.explorations.flatMap(({ name, nameSpan }) => {
      const { line } = lines.position(nameSpan.start);
      if (!runnable || !contains(code.span, nameSpan) || line < range.start.line || line > range.end.line) return [];
      const known = stateOf(session, analysis, uri, code, name);
      if (known === undefined) return [];
      const position = { line, character: lines.line(line).length };
      if (known === 'pending') return [{ position, label: 'trying every run…', paddingLeft: true }];
      return [{ position, label: labelOf(known), paddingLeft: true, tooltip: { kind: 'markdown', value: claimsText(known) } }];
    }),
  );
}

function labelOf({ passed, brief, notChecked }: ExplorationOutcome): string {
  const verdict = marks[`${passed}`] + verdicts[`${passed}`];
  if (notChecked.length > 0) return chooseFitting(limits.hint, `${verdict} · ${notChecked.length} not checked`, verdict);
  return chooseFitting(limits.hint, marks[`${passed}`] + toPlainText(brief), verdict);
}

const verdicts = { true: 'holds', false: 'breaks', null: 'not proved' } as const;
const marks = { true: '✓ ', false: '✗ ', null: '' } as const;

/** The exploration's claims, as the command line prints them, in Markdown. */
function claimsText(outcome: ExplorationOutcome): string {
  return [...outcome.claims, ...caveatsOf(outcome)].map((claim) => `${markdownText(claim)}.`).join('\n\n');
}

/** The hover text for the name of an exploration. Empty elsewhere, or if there is no result yet. */
export function explorationAt(session: Session, analysis: BackgroundAnalysis, uri: string, offset: number): string[] {
  const holds = ({ uri: other, start, end }: Span): boolean => other === uri && start <= offset && offset <= end;
  for (const { code } of session.report(uri).systems) {
    const exploration = code.explorations.find(({ nameSpan }) => holds(nameSpan));
    const known = exploration && stateOf(session, analysis, uri, code, exploration.name);
    if (known && known !== 'pending') return [claimsText(known)];
  }
  return [];
}
