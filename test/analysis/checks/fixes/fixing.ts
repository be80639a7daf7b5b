import type { Fix } from '../../../../src/findings/finding.ts';
import { nodeLibrary } from '../../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../../src/language/frontend/workspace.ts';
import type { CheckReport } from '../../../../src/pipeline/api.ts';
import { checkFile } from '../../../../src/pipeline/check.ts';

const uri = 'file:///fixing.dsys';
const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });

export function checked(text: string, options?: Parameters<typeof checkFile>[2]): CheckReport {
  workspace.setText(uri, text);
  return checkFile(workspace, uri, options);
}

export function applied(text: string, { edits, title }: Fix): string {
  if (edits.some(({ span }) => span.uri !== uri)) throw new Error(`"${title}" edits another file`);
  const lastFirst = [...edits].sort((a, b) => b.span.start - a.span.start);
  return lastFirst.reduce((result, { span, text: added }) => result.slice(0, span.start) + added + result.slice(span.end), text);
}
