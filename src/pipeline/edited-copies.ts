import type { ExpandEdited } from '../analysis/fixes/fixes.ts';
import { once } from '../base/once.ts';
import type { Finding, TextEdit } from '../findings/finding.ts';
import { type ElaboratedFile, soundSystems } from '../language/frontend/check-file.ts';
import { allowances, editTexts, FixGate, type Texts } from '../language/frontend/try-fixes.ts';
import { Workspace, type WorkspaceSnapshot } from '../language/frontend/workspace.ts';
import { type Expansion, expand, type Overrides } from '../language/model/expand/expand.ts';
import type { System } from '../language/model/system.ts';
import type { SystemCode } from '../language/model/system-code.ts';

/* Tries the fixes that only an expanded system can judge, in a copy of its text. */

export type { WorkspaceSnapshot };

/** A worker only parses the files once it has a fix to try. */
export function openLazily(files: WorkspaceSnapshot): () => Workspace {
  return once(() => Workspace.fromSnapshot(files));
}

/** The findings of an expansion, or some of them, with the fixes that pass. */
export function tryExpansionFixes(
  getWorkspace: () => Workspace,
  code: SystemCode,
  overrides: Overrides,
  original: Expansion,
  findings: readonly Finding[] = original.findings,
): readonly Finding[] {
  if (!findings.some(({ fixes }) => fixes?.length)) return findings;
  const workspace = getWorkspace();
  const check = (texts: Texts): readonly Finding[] => expandCopy(workspace, code, overrides, texts).findings;
  const gate = new FixGate({ textOf: (uri) => workspace.text(uri), check, copiesOfParts: code.copies?.length ?? 0 }, allowances.asked);
  const known = [...workspace.check(code.uri).proposed, ...original.findings];
  return findings.map((finding) => gate.offer(finding, known));
}

/** For the fixes of an analysis. An edited text must not have more errors than the original. */
export function expandingEdits(getWorkspace: () => Workspace, code: SystemCode, overrides: Overrides, original: Expansion): ExpandEdited {
  const countErrors = (findings: readonly Finding[]): number => findings.filter(({ severity }) => severity === 'error').length;
  return (edits): System | null => {
    const workspace = getWorkspace();
    const texts = editTexts(edits, (uri) => workspace.text(uri));
    if (!texts) return null;
    const files = [...new Set([code.uri, ...texts.keys()])].map((uri) => workspace.check(uri));
    const known = countErrors([...files.flatMap(({ proposed }) => proposed), ...original.findings]);
    const { system, findings } = expandCopy(workspace, code, overrides, texts);
    return countErrors(findings) > known ? null : system;
  };
}

/** The code of a system after some edits. It is only valid until the next trial, and undefined if the edits cause an error. */
export function elaborateEdited(workspace: Workspace, code: SystemCode, edits: readonly TextEdit[]): SystemCode | undefined {
  const texts = editTexts(edits, (uri) => workspace.text(uri));
  return texts ? findEdited(workspace.checkEdited(code.uri, texts), code.name) : undefined;
}

function findEdited([file]: readonly ElaboratedFile[], name: string): SystemCode | undefined {
  return file && soundSystems(file).find((each) => each.name === name);
}

/** Its findings include those of syntax, names and types. */
function expandCopy(workspace: Workspace, { uri, name }: SystemCode, overrides: Overrides, texts: Texts): Expansion {
  const files = workspace.checkEdited(uri, texts);
  const mistakes = files.flatMap(({ proposed }) => proposed);
  const code = findEdited(files, name);
  if (!code) return { system: null, findings: mistakes };
  const { system, findings } = expand(code, overrides);
  return { system, findings: [...mistakes, ...findings] };
}
