import { readFileSync } from 'node:fs';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { audit } from '../../../src/tools/audit/audit.ts';
import type { InputFile } from '../../../src/tools/audit/input.ts';
import { Judge } from '../../../src/tools/audit/judge.ts';

const library = nodeLibrary(import.meta.url);
const judge = new Judge(library);

/** The output of a real tool; see captured/README.md. */
export const captured = (name: string): string => readFileSync(new URL(`captured/${name}`, import.meta.url), 'utf8');

/** Audits texts, and returns one line for each error, finding and statement. */
export function audited(...texts: string[]) {
  return auditedFiles(texts.map((text, index) => ({ uri: `test:${index}`, text })));
}

export function auditedFiles(files: readonly InputFile[]) {
  const result = audit(files, library, judge);
  const lines = [
    ...result.errors.map(({ line, message }) => `invalid ${line}: ${message}`),
    ...result.findings.map(({ severity, code, message }) => `${severity} ${code}: ${message}`),
    ...result.statements.map(({ kind, text }) => `${kind}: ${text}`),
  ];
  return { ...result, lines, text: lines.join('\n') };
}
