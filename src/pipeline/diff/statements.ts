import { inBoth, type Versions } from '../../base/versions.ts';
import type { ByKind, NamedHarm, Statement, Topic } from '../../findings/statement.ts';
import { onOneLine } from '../../findings/words/grammar.ts';
import { fitted, type LocalChange } from './change.ts';

/** How a statement that comes or goes is introduced. Results are compared in more detail elsewhere. */
const labels: ByKind<{ readonly added: string; readonly gone?: string } | null> = {
  holds: null,
  breaks: null,
  assumed: { added: 'Newly assumed' },
  risk: { added: 'New risk', gone: 'No longer a risk' },
  accepted: { added: 'Newly accepted', gone: 'No longer accepted' },
  'not-checked': { added: 'Newly not checked', gone: 'Gone from "Not checked"' },
};

/** Statements that repeat a finding are compared as findings. */
function isCompared(statement: Statement): boolean {
  if (statement.kind === 'assumed') return statement.isCompared === true;
  return labels[statement.kind] !== null && statement.code === undefined;
}

/** Every compared statement of an audit has a topic. One of a specification that has no name is only equal to itself. */
function identityOf({ topic, gap, openText, text }: Statement): Topic {
  return topic ?? gap ?? { name: openText ?? text, subjects: [] };
}

/** Whether a new statement says the same as an old one, about no further subjects. */
function isWithin({ old, now }: Versions<Topic>, isSame: (old: string, now: string) => boolean): boolean {
  if (now.name !== old.name || `${now.figures}` !== `${old.figures}`) return false;
  if (now.subjects.length > old.subjects.length) return false;
  return now.subjects.every((name) => old.subjects.some((before) => isSame(before, name)));
}

/** If all equal copies have changed, the statement that stands for them says so once. */
function foldTwins(changed: readonly Statement[]): Statement[] {
  const texts = new Set(changed.map(({ text }) => text));
  const leaders = new Set(changed.filter(({ forTwins }) => forTwins?.others.every(({ text }) => texts.has(text))));
  const covered = new Set([...leaders].flatMap(({ forTwins }) => forTwins?.others.map(({ text }) => text) ?? []));
  return changed
    .filter(({ text }) => !covered.has(text))
    .map((each) => (leaders.has(each) ? { ...each, text: each.forTwins?.text ?? each.text } : each));
}

/** The risks, acceptances and gaps that are new or gone. */
export function statementChanges(
  statements: Versions<readonly Statement[]>,
  isSame: (old: string, now: string) => boolean,
  findings: readonly LocalChange[],
  persists: (old: Statement) => boolean = () => false,
  spreads: (old: NamedHarm, now: NamedHarm) => boolean = () => false,
): LocalChange[] {
  const covers = (old: Statement, now: Statement): boolean =>
    old.kind === now.kind && isWithin(inBoth({ old, now }, identityOf), isSame) && !(old.risk && now.risk && spreads(old.risk, now.risk));
  const { deleted, added } = fitted(
    inBoth(statements, (all) => all.filter(isCompared)),
    covers,
  );
  // A statement that has grown or was accepted is shown once, in its new form.
  const gone = fitted({ old: deleted, now: added }, (old, now) => identityOf(old).name === identityOf(now).name).deleted;
  // A gap is no improvement if it gives way to a problem that it may have hidden, or to another gap about the same subject.
  const hasProblem = findings.some(({ effect }) => effect === 'worse') || added.some(({ kind }) => kind === 'risk');
  const open = new Set(added.flatMap((each) => (each.kind === 'not-checked' ? identityOf(each).subjects.slice(0, 1) : [])));
  const isReplaced = (old: Statement): boolean => old.kind === 'not-checked' && (hasProblem || open.has(identityOf(old).subjects[0] ?? ''));
  const solved = gone.filter((each) => labels[each.kind]?.gone && !isReplaced(each) && !persists(each));
  const kindOf = ({ kind }: Statement): LocalChange['kind'] =>
    kind === 'accepted' ? 'accepted' : kind === 'risk' ? 'finding' : 'coverage';
  return [
    ...foldTwins(added).map(
      (each): LocalChange => ({
        effect: 'worse',
        kind: kindOf(each),
        text: `${labels[each.kind]?.added}: ${onOneLine(each.text)}`,
        span: each.span,
        about: identityOf(each).subjects,
        risk: each.risk,
      }),
    ),
    ...foldTwins(solved).map(
      (each): LocalChange => ({
        effect: 'better',
        kind: kindOf(each),
        text: `${labels[each.kind]?.gone}: ${onOneLine(each.text)}`,
        span: null,
        about: identityOf(each).subjects,
        risk: each.risk,
      }),
    ),
  ];
}
