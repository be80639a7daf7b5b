import type { ArgumentChange, ArgumentSlot } from './argument-slot.ts';
import type { TextEdit } from './finding.ts';

/** Equal for the copies that get their values from one argument. */
export function placeOfArgument({ span, before }: ArgumentSlot): string {
  return `${span.uri} ${span.start} ${span.end} ${before}`;
}

/** One edit for each argument. Copies that shared a value get a list, unless they all change alike, or have to. */
export function writeArguments(changes: readonly ArgumentChange[]): TextEdit[] {
  const places = Map.groupBy(changes, ({ slot }) => placeOfArgument(slot));
  return [...places.values()].map((same): TextEdit => {
    const [{ slot, text }] = same as [ArgumentChange];
    const values = Array.from({ length: slot.shared?.count ?? 1 }, () => slot.shared?.text ?? text);
    for (const each of same) values[each.slot.shared?.at ?? 0] = each.text;
    const written = slot.staysShared || new Set(values).size === 1 ? text : `[${values.join(', ')}]`;
    return { span: slot.span, text: `${slot.before}${written}${slot.after}`, arguments: same };
  });
}

/** Joins the edits that give several copies of one array their own values, which would otherwise overlap. */
export function joinArguments(edits: readonly TextEdit[]): TextEdit[] {
  return [...edits.filter((edit) => !edit.arguments), ...writeArguments(edits.flatMap((edit) => edit.arguments ?? []))];
}
