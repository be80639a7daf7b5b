import { findCopy, foldNames } from '../../base/copy-names.ts';
import { contains } from '../../base/source.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import { listed } from '../../base/units.ts';
import type { ArgumentChange } from '../../findings/argument-slot.ts';
import { placeOfArgument, writeArguments } from '../../findings/copy-arguments.ts';
import type { Finding, Fix, TextEdit } from '../../findings/finding.ts';
import { countAll } from '../../findings/words/grammar.ts';
import type { PartCopy } from '../../language/model/parts.ts';
import type { System } from '../../language/model/system.ts';
import type { ConstantCode, SystemCode } from '../../language/model/system-code.ts';

/* The edits of fixes in systems with copies of parts. A line of a part changes all copies, and an argument only its own. */

type Change = Pick<Fix, 'title' | 'edits'>;

/** Gives a constant another value. For a parameter of a part, only that copy gets it. */
export function editConstant({ name, value, slot }: ConstantCode, text: string): TextEdit[] {
  return slot ? writeArguments([{ constant: name, slot, text }]) : [{ span: value.span, text }];
}

/** The copy whose line a finding is about, or else the one that declares its subject. */
export function copyOf({ copies }: Pick<SystemCode, 'copies'>, { span, deployment, service, caller }: Finding): PartCopy | undefined {
  return findCopy(copies, span.copy ?? deployment ?? service ?? caller ?? '');
}

/**
 * Extends a change to the arguments of those `failing` copies that are of the same family, and says in its title whom it changes.
 * For a problem of the whole system, which names no copy, a shared argument stays shared.
 */
export function spreadChange<Own extends Change>(code: SystemCode, change: Own, failing: readonly string[]): Own {
  const own = change.edits.flatMap((edit) => edit.arguments ?? []);
  const twins = own.flatMap((each) => listTwins(code, each, failing));
  const together = [...own, ...twins].filter(({ slot }) => slot.shared && (slot.staysShared || failing.length === 0));
  const sharing = uniqueBy(together, ({ slot }) => placeOfArgument(slot)).flatMap((each) => listSharing(code, each));
  const all = uniqueBy([...own, ...twins, ...sharing], ({ constant }) => constant);
  const others = change.edits.filter((edit) => !edit.arguments);
  const reach = describeReach(code, others, all.slice(own.length));
  if (reach === null) return change;
  return { ...change, title: `${change.title}, ${reach}`, edits: [...others, ...writeArguments(all)] };
}

function listTwins({ copies, constants }: SystemCode, { constant, text }: ArgumentChange, failing: readonly string[]): ArgumentChange[] {
  const owner = findCopy(copies, constant) as PartCopy;
  const parameter = constant.slice(owner.name.length);
  const isAround = (copy: PartCopy): boolean => failing.some((name) => name === copy.name || name.startsWith(`${copy.name}.`));
  if (!isAround(owner)) return [];
  const names = new Set(copies?.filter((copy) => copy.body === owner.body && isAround(copy)).map(({ name }) => `${name}${parameter}`));
  return constants.flatMap(({ name, slot }) => (slot && names.has(name) ? { constant: name, slot, text } : []));
}

function listSharing({ constants }: SystemCode, { slot: own, text }: ArgumentChange): ArgumentChange[] {
  const place = placeOfArgument(own);
  return constants.flatMap(({ name, slot }) => (slot && placeOfArgument(slot) === place ? { constant: name, slot, text } : []));
}

function describeReach(
  { copies = [], bases = [] }: SystemCode,
  edits: readonly TextEdit[],
  twins: readonly ArgumentChange[],
): string | null {
  const isEdited = (span: TextEdit['span']): boolean => edits.some((edit) => contains(span, edit.span));
  const edited = copies.filter(({ body }) => isEdited(body));
  const base = bases.find(({ span }) => isEdited(span));
  const parts = [
    ...(edited.length > 1 ? [`in ${countAll(edited.length)} copies`] : []),
    ...(twins.length > 0
      ? [
          `and the same for ${listed(
            foldNames(
              copies,
              twins.map(({ constant }) => constant),
            ),
            3,
          )}`,
        ]
      : []),
    ...(base ? [`in \`${base.name}\` too`] : []),
  ];
  return parts.length > 0 ? parts.join(', ') : null;
}

/** A group such as `site.validator` has one node in each copy, so it grows by further copies. */
export function listCopyGrowth(
  { copies }: SystemCode,
  { groups }: System,
  group: number,
  most: number,
): (Change & { readonly added: number })[] {
  const { name = '', sizeSpan } = groups[group] ?? {};
  const copy = findCopy(copies, name);
  if (!copy?.count || sizeSpan) return [];
  const { array, value, constant, span } = copy.count;
  return Array.from({ length: most }, (_, at) => {
    const text = `${value + at + 1}`;
    const title = `Raise \`${array}\` from ${value} to ${text} copies${constant ? ` (the constant \`${constant}\`)` : ''}`;
    return { title, edits: [{ span, text }], added: at + 1 };
  });
}
