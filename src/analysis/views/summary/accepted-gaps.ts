import type { GapId, GapName } from '../../../base/gap-names.ts';
import { stringLiteral } from '../../../base/source-text.ts';
import type { Statement } from '../../../base/statement.ts';
import { formatBinarySize } from '../../../base/units.ts';
import { oldWords } from '../../../language/frontend/old-words.ts';
import type { AcceptedGap } from '../../../language/model/system-code.ts';
import { nameBudget } from '../../../language/model/text/fault-verbs.ts';
import { onOneLine } from '../../../words/grammar.ts';

/** Backticks, line breaks and a final full stop make no difference when a sentence is quoted. */
export function normalized(text: string): string {
  return text.replaceAll('`', '').replace(/\s+/g, ' ').trim().replace(/\.$/, '');
}

/** Up to 0.7, every size had a binary unit. */
function unifySizes(text: string): string {
  return text.replace(/\b([\d.]+)([KMGT])B\b/g, (_, amount: string, prefix: string) =>
    formatBinarySize(Number(amount) * 1_000 ** ('KMGT'.indexOf(prefix) + 1)),
  );
}

/** A "Not checked" sentence without its explanation or sequence of faults. A comma alone doesn't end it, because lists have commas. */
function itemOf(sentence: string): string {
  return normalized(sentence).replace(
    /(, (which|(mostly |partly )?because|whose|requests pile up) |; | if (?!.* if ).*, (and )?then ).*/,
    '',
  );
}

/** The sentences that a line quotes, in full or without their explanation, which a later release may have reworded. */
export function quotedBy({ item }: Pick<AcceptedGap, 'item'>, sentences: readonly string[]): string[] {
  // These two items may be quoted without their first word.
  const quote = normalized(item).replace(/^(\S+ exercises the protocol|relays drop messages):/, 'whether $&');
  const readings = [normalized, itemOf, unifyVerbs, (text: string): string => itemOf(unifyVerbs(text))];
  const matches = readings.map((read) => sentences.filter((sentence) => read(unifySizes(sentence)) === read(unifySizes(quote))));
  return [...new Set(matches.find(({ length }) => length > 0))];
}

/** Gives all spellings of a fault one word, because a line may quote an earlier release. */
function unifyVerbs(sentence: string): string {
  return normalized(sentence)
    .replace(/\b(?:timing|pause|skew)(?= faults)/g, 'slow')
    .replace(/\w+(?=\(| faults)/g, (word) => oldWords.get(word) ?? word);
}

type Item = Pick<Statement, 'text' | 'briefText' | 'gap'>;

/** The sentences of the items that a line names, as in "node-failure: a, b", or else quotes. */
export function matchedBy(line: Pick<AcceptedGap, 'item'>, items: readonly Item[]): string[] {
  const [name, ...subjects] = splitName(line);
  const named = items.filter(({ gap }) => gap !== undefined && gap.name === name);
  const shown = items.filter(({ briefText }) => briefText !== undefined && normalized(briefText) === normalized(line.item));
  if (named.length === 0) return shown.length > 0 ? sentencesOf(shown) : quotedBy(line, sentencesOf(items));
  if (subjects.length === 0) return sentencesOf(named);
  const keyOf = (words: readonly string[]): string => words.map(respellSubject).toSorted().join();
  return sentencesOf(named.filter(({ gap }) => keyOf(gap?.subjects ?? []) === keyOf(subjects)));
}

/** Subjects keep the model's name of a budget, which programs read. A line may have either word. */
function respellSubject(subject: string): string {
  return subject === 'timing' ? nameBudget({ kind: subject }) : subject;
}

export function namesGap(line: AcceptedGap, name: GapName): boolean {
  return splitName(line)[0] === name;
}

/** Up to 0.7, dependencies that no service needed were a gap, which lines may still name or quote. */
export function namesClosedGap(line: AcceptedGap): boolean {
  return splitName(line)[0] === 'unused-dependencies' || normalized(line.item).startsWith('the dependencies of ');
}

function splitName({ item }: Pick<AcceptedGap, 'item'>): string[] {
  return normalized(item).split(/ ?[:,] ?/);
}

function sentencesOf(items: readonly Item[]): string[] {
  return [...new Set(items.map(({ text }) => text))];
}

/** A sentence shortens a longer list, so a quotation is easier to read. */
const maxSubjects = 10;

/** The string literal that identifies one of these items: its name and subjects if they are enough, or else the shortest quotation. */
export function literalFor({ text, gap }: Item, items: readonly Item[]): string {
  const names = gap && gap.subjects.length <= maxSubjects ? [writtenName(gap)] : [];
  const unique = [...names, itemOf(text)].find((item) => matchedBy({ item }, items).length === 1);
  return stringLiteral(unique ?? normalized(text));
}

function writtenName({ name, subjects }: GapId): string {
  const words = name === 'work-limit' ? subjects : subjects.map(respellSubject);
  return words.length === 0 ? name : `${name}: ${words.join(', ')}`;
}

/** Turns the statements of one system or scenario that these lines match into accepted ones. An ambiguous line accepts nothing. */
export function withAcceptedGaps(statements: readonly Statement[], lines: readonly AcceptedGap[]): Statement[] {
  const open = statements.filter(({ kind }) => kind === 'not-checked');
  const reasons = new Map<string | undefined, string>();
  for (const line of lines) {
    const matched = matchedBy(line, open);
    if (matched.length === 1) reasons.set(matched[0], line.because);
  }
  return statements.map((each) => (each.kind === 'not-checked' ? acceptedFor(each, reasons.get(each.text)) : each));
}

/** Accepts a statement if there is a reason. */
export function acceptedFor(statement: Statement, because: string | undefined): Statement {
  if (!because || statement.kind === 'holds' || statement.kind === 'breaks') return statement;
  const { kind, text, lacksVerdict: _, ...rest } = statement;
  const lead = kind === 'not-checked' ? 'not checking ' : '';
  return { ...rest, kind: 'accepted', text: `${lead}${text}${reasonSuffix(because)}`, openText: text, because };
}

/** How the user's reason follows something that was accepted. */
export function reasonSuffix(because: string): string {
  return `. Reason: "${onOneLine(because).replace(/\.$/, '')}"`;
}
