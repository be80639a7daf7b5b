// The lines that clicks in the panel add to a scenario: for one run, or for good.

import type { AddLinesParams, AddLinesResult, RunParams, RunResult } from '../../src/output/editor-api/messages.ts';
import { rangeIn } from '../../src/output/editor-api/system-view.ts';
import { refuse } from '../host/refuse.ts';
import { type Run, runEditedCopy } from './edited-copy.ts';
import type { Session } from './session.ts';

export async function runWithLines(session: Session, params: RunParams, run: Run): Promise<RunResult> {
  const { lines = [] } = params;
  if (lines.length === 0) return run(params);
  const { text, brace } = findScenario(session, params);
  return runEditedCopy(session, params, `${text.slice(0, brace)} ${lines.join(' ')} ${text.slice(brace)}`, run);
}

/** The edit that puts the lines at the end of the scenario. */
export function addLines(session: Session, params: AddLinesParams): AddLinesResult {
  const { uri, lines } = params;
  const { text, start, brace } = findScenario(session, params);
  const newline = text.includes('\r\n') ? '\r\n' : '\n';
  const indent = /^[ \t]*/.exec(text.slice(text.lastIndexOf('\n', start) + 1))?.[0] ?? '';
  const added = lines.map((line) => `${newline}${indent}  ${line}`).join('');
  const span = { uri, start: text.slice(0, brace).trimEnd().length, end: brace };
  return { span: rangeIn(session.linesOf(uri), span), text: `${added}${newline}${indent}` };
}

function findScenario(
  session: Session,
  { uri, system, scenario }: Pick<RunParams, 'uri' | 'system' | 'scenario'>,
): { readonly text: string; readonly start: number; readonly brace: number } {
  const systems = session.file(uri).systems.filter(({ name }) => system === undefined || name === system);
  const span = systems.flatMap(({ scenarios }) => scenarios).find(({ name }) => name === scenario)?.span;
  const text = session.workspace.text(uri) ?? '';
  if (span?.uri !== uri || text[span.end - 1] !== '}') throw refuse(`this file has no scenario ${scenario} to add to`);
  return { text, start: span.start, brace: span.end - 1 };
}
