import type { SignatureHelp, SignatureInformation } from 'vscode-languageserver';
import { baseScope } from '../../src/language/frontend/elaborate/symbols.ts';
import { faultActionEntries } from '../../src/language/model/builtins/fault-action-entries.ts';
import { isFaultAction } from '../../src/language/model/builtins/fault-actions.ts';
import { declarationsFor } from '../completion/completion.ts';
import { type CompletionContext, completionContext, type Parentheses } from '../completion/context.ts';
import { NamesAt } from '../completion/names.ts';
import { isRunLine, parametersOf } from '../completion/parameters.ts';
import type { Session } from '../runs/session.ts';

/** The parameters of what is being called, with the one at the cursor; null outside of a call. */
export function signatureHelp(session: Session, uri: string, offset: number): SignatureHelp | null {
  const file = session.file(uri);
  const context = completionContext(file.text, offset);
  const { parentheses } = context;
  if (!parentheses?.callee) return null;
  const signature = signatureOf(context, parentheses, new NamesAt(file, declarationsFor(session, file), offset));
  if (!signature) return null;
  const names = signature.parameters?.map(({ label }) => /^\w+/.exec(String(label))?.[0]) ?? [];
  const named = parentheses.argument === null ? parentheses.index : names.indexOf(parentheses.argument);
  return { signatures: [signature], activeSignature: 0, activeParameter: named < 0 ? names.length : named };
}

function signatureOf(context: CompletionContext, { callee, isOutermost }: Parentheses, names: NamesAt): SignatureInformation | null {
  if (isRunLine(context) && isOutermost) {
    const parameters = parametersOf(callee, names);
    return parameters.length === 0
      ? null
      : {
          label: `${callee}(${parameters.map(({ detail }) => detail).join(', ')})`,
          parameters: parameters.map(({ detail, documentation }) => ({ label: detail, documentation })),
        };
  }
  if (context.block === 'scenario' && isOutermost && isFaultAction(callee)) {
    const { signature, summary } = faultActionEntries[callee];
    return { label: signature, documentation: summary, parameters: partsOf(signature) };
  }
  const declared = names.called(callee) ?? [...baseScope('handler').visible()].find(({ name }) => name === callee)?.declaration;
  if (!declared?.detail.includes(`${callee}(`)) return null;
  const label = declared.detail.slice(declared.detail.indexOf(`${callee}(`));
  const documentation = { kind: 'markdown' as const, value: declared.documentation };
  return { label, documentation, parameters: partsOf(label) };
}

/** Splits a signature's parameter list at its top-level commas. */
function partsOf(signature: string): { label: string }[] {
  const parts: string[] = [];
  let depth = 0;
  let from = signature.indexOf('(') + 1;
  for (let at = from; at < signature.length; at++) {
    const mark = signature[at] as string;
    if ('([{<'.includes(mark)) depth += 1;
    const closes = ')]}>'.includes(mark);
    if ((mark === ',' || closes) && depth === 0) {
      parts.push(signature.slice(from, at).trim());
      from = at + 1;
    }
    if (closes && --depth < 0) break;
  }
  return parts.filter((label) => label !== '').map((label) => ({ label }));
}
