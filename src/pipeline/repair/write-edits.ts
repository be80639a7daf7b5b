import { fixedSpan } from '../../base/source.ts';
import { joinArguments } from '../../findings/copy-arguments.ts';
import { overlap } from '../../findings/edits.ts';
import type { TextEdit } from '../../findings/finding.ts';
import { textKey } from '../../language/model/span-key.ts';
import type { Choice } from './decision.ts';

const comment = /\/\/.*|\/\*[\s\S]*?\*\//g;

/** The edits of a choice, which keep comments and line breaks. Null if they contradict each other. */
export function listEdits(source: string, choice: Choice): TextEdit[] | null {
  const edits: TextEdit[] = [];
  const written = new Set<string>();
  for (const edit of joinArguments([...choice.values()].flatMap((option) => option.edits))) {
    // The decisions of several copies can make the same change to their part.
    if (edit.span.copy !== undefined && written.has(`${textKey(edit.span)} ${edit.text}`)) continue;
    written.add(`${textKey(edit.span)} ${edit.text}`);
    if (edits.some((other) => overlap(edit, other))) return null;
    // Two settings of a `run` without arguments each bring their own parentheses.
    const at = edits.findIndex(({ span, text }) => span.start === edit.span.start && text.startsWith('(') && edit.text.startsWith('('));
    if (at < 0) edits.push(edit);
    else edits[at] = { span: edit.span, text: `${edits[at]?.text.slice(0, -1)}, ${edit.text.slice(1)}` };
  }
  const fitted = edits.map((edit) => fitIntoFile(source, edit));
  return fitted.map(({ span, text }) => ({ span: fixedSpan(span), text: keepLayout(source.slice(span.start, span.end), text) }));
}

/** New lines get the file's line endings, and follow the comment of the line before them. */
export function fitIntoFile(source: string, edit: TextEdit): TextEdit {
  const { uri, start, end } = edit.span;
  const code = edit.text.replace(/\r?\n/g, /\r\n?/.exec(source)?.[0] ?? '\n');
  if (!/^[\r\n]/.test(code) || start !== end) return { ...edit, text: code };
  const at = end + (/^[ \t]*\/\/.*/.exec(source.slice(end))?.[0].length ?? 0);
  return { span: { uri, start: at, end: at }, text: code };
}

function keepLayout(old: string, replacement: string): string {
  const layout = old.match(/[ \t]*(?:\/\/.*|\/\*[\s\S]*?\*\/)|(?:\r\n?|\n)[ \t]*/g);
  if (layout === null) return replacement;
  const code = old.replace(comment, (each) => ' '.repeat(each.length));
  const [open, close] = [code.indexOf('['), code.lastIndexOf(']')];
  const [, lead = '', list] = /^(in )?\[?([^[\]()]*)\]?$/.exec(replacement) ?? [];
  if (open < 0 || list === undefined) return replacement + layout.join('');
  const items = replaceItems(old.slice(open, close), code.slice(open, close), list.split(', '));
  return `${lead}${keepLayout(old.slice(0, open), '')}${items}]${keepLayout(old.slice(close), '')}`;
}

/**
 * An item that the new list has too stays in its place, and so with its comment.
 * @param code the old list with blanks in place of its comments.
 */
function replaceItems(old: string, code: string, items: readonly string[]): string {
  const slots = [...code.matchAll(/[^\s,[]+/g)];
  // A placement repeats, so the list can keep its length.
  const wanted = Array.from({ length: Math.max(slots.length, items.length) }, (_, at) => items[at % items.length] as string);
  const isKept = slots.map(([name]) => wanted.includes(name) && wanted.splice(wanted.indexOf(name), 1).length > 0);
  let [result, from] = ['', 0];
  for (const [at, { 0: name, index }] of slots.entries()) {
    result += old.slice(from, index) + (isKept[at] ? name : wanted.shift());
    from = index + name.length;
  }
  if (wanted.length === 0) return result + old.slice(from);
  const rest = `${code.includes(',', from) ? '' : ','}${old.slice(from)}`;
  return `${result}${rest}${/\s$/.test(rest) ? '' : ' '}${wanted.join(', ')}`;
}
