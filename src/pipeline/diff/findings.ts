import { reasonSuffix } from '../../analysis/views/summary/accepted-gaps.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import type { Versions } from '../../base/versions.ts';
import type { Finding, Severities } from '../../findings/finding.ts';
import { headlineOf, mentionTwins } from '../../findings/words/findings.ts';
import { onOneLine } from '../../findings/words/grammar.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import { nameCopies } from '../copies/shown-findings.ts';
import { groupTwins } from '../copies/twins.ts';
import { fitted, type LocalChange, paired } from './change.ts';

type Level = Severities[string];

/** From the least to the most severe. */
export const levels: readonly Level[] = ['off', 'hint', 'information', 'warning', 'error'];

/** A finding, with what identifies it in both versions. */
export interface KnownFinding {
  readonly finding: Finding;
  /** Its severity after `dsys.json` has been applied. */
  readonly level: Level;
  /** What it is about. Only findings with the same code and subject can be the same. */
  readonly subject: string;
  /** The fault model under which it happens, or null if it always does. */
  readonly faults: number | null;
}

export type LeveledFinding = Pick<KnownFinding, 'finding' | 'level'>;

/** `label` says how the finding has changed, as in "New error". */
type FindingChange = LocalChange & { readonly label: string };

/** Whether the problem behind a finding that exists in both versions has grown. `unknown` counts as worse. */
export type Growth = (pair: Versions<KnownFinding>) => 'worse' | 'unknown' | 'no';

/** Equal for findings that measure the same. */
export function figuresOf({ figures, numbers = {} }: Finding): string {
  return `${figures ?? Object.entries(numbers).sort()}`;
}

/** The findings that are new, gone, newly accepted or more serious. Hints are left out. */
export function findingChanges(
  findings: Versions<readonly KnownFinding[]>,
  growthOf: Growth,
  persists: (old: Finding) => boolean = () => false,
  codes?: Versions<SystemCode>,
): LocalChange[] {
  const key = ({ finding, subject }: KnownFinding): string => `${finding.code} ${subject} ${finding.requirementKind}`;
  const full = (each: KnownFinding): string => `${key(each)} ${each.faults} ${each.finding.outcomes}`;
  const isShown = ({ finding, level }: KnownFinding): boolean => finding.severity !== 'hint' || levels.indexOf(level) > 1;
  const exact = paired({ old: findings.old.filter(isShown), now: findings.now.filter(isShown) }, [
    (each) =>
      `${full(each)} ${each.finding.requirementIndex} ${each.finding.severity} ${figuresOf(each.finding)} ${each.finding.expected !== undefined}`,
    (each) => `${full(each)} ${each.finding.requirementIndex}`,
    full,
  ]);
  // A problem is milder if it has fewer outcomes, or needs faults where it needed none.
  const { pairs, deleted, added } = fitted(
    { old: exact.deleted, now: exact.added },
    (old, now) =>
      key(old) === key(now) &&
      (old.faults === null || old.faults === now.faults) &&
      (now.finding.outcomes ?? []).every((outcome) => old.finding.outcomes?.includes(outcome)),
  );
  const changes = [
    ...added.map((now) => ({ known: now, change: addition(now) })),
    ...[...exact.pairs, ...pairs].map((pair) => ({ known: pair.now, change: difference(pair, growthOf) })),
    ...deleted.map((old) => ({
      known: old,
      change: old.level === 'off' || persists(old.finding) ? null : changeOf('better', 'finding', 'Gone', old),
    })),
  ].flatMap(({ known, change }) => (change === null ? [] : [{ finding: known.finding, change }]));
  // As in a report, the findings with one cause are shown as the one that explains it best.
  const ranked = changes.toSorted((a, b) => (b.finding.sharedRank ?? 0) - (a.finding.sharedRank ?? 0));
  const shown = new Set(
    uniqueBy(ranked, (each) => {
      const { finding, change } = each;
      return finding.sharedCause === undefined ? each : `${change.label} ${finding.sharedCause}`;
    }),
  );
  const kept = changes.filter((each) => shown.has(each));
  return codes ? foldTwinChanges(kept, codes) : kept.map(({ change }) => change);
}

/** The first of the changes that equal copies share stands for all. */
function foldTwinChanges(
  changes: readonly { readonly finding: Finding; readonly change: FindingChange }[],
  codes: Versions<SystemCode>,
): LocalChange[] {
  const folded = new Map<LocalChange, LocalChange[]>();
  for (const same of Map.groupBy(changes, ({ change }) => change.label).values()) {
    const code = same[0]?.change.effect === 'better' ? codes.old : codes.now;
    const byFinding = new Map(same.map(({ finding, change }) => [finding, change]));
    for (const twins of code.copies ? groupTwins(code, [...byFinding.keys()]) : []) {
      const all = twins.flatMap((finding) => byFinding.get(finding) ?? []);
      const [first, ...others] = all as [FindingChange];
      const text = `${first.text}${mentionTwins(nameCopies(code, twins))}`;
      folded.set(first, [{ ...first, text, about: all.flatMap(({ about = [] }) => about) }]);
      for (const other of others) folded.set(other, []);
    }
  }
  return changes.flatMap(({ change }) => folded.get(change) ?? change);
}

function changeOf(
  effect: LocalChange['effect'],
  kind: LocalChange['kind'],
  label: string,
  { finding }: KnownFinding,
  end = '',
): FindingChange {
  const span = effect === 'better' ? null : finding.span;
  return {
    effect,
    kind,
    label,
    text: `${label}: ${onOneLine(headlineOf(effect === 'better' ? keepOwnGoal(finding) : finding))}${end}`,
    span,
    code: finding.code,
    ...(effect === 'worse' && { finding }),
    about: [finding.deployment ?? [], finding.workloads ?? []].flat(),
  };
}

function acceptance(now: KnownFinding): FindingChange {
  const because = now.finding.expected?.because;
  return changeOf('worse', 'accepted', 'Newly accepted', now, because === undefined ? '' : reasonSuffix(because));
}

function addition(now: KnownFinding): FindingChange {
  // What a reader leaves out is no part of the system, so it makes nothing worse.
  if (now.finding.code === 'DS1284' && levels.indexOf(now.level) <= 2) return changeOf('neutral', 'finding', 'New note', now);
  if (now.finding.expected) return acceptance(now);
  if (levels.indexOf(now.level) < 2) return changeOf('worse', 'accepted', 'New, but hidden by dsys.json', now);
  return changeOf('worse', 'finding', `New ${now.level === 'information' ? 'note' : now.level}`, now);
}

function difference(pair: Versions<KnownFinding>, growthOf: Growth): FindingChange | null {
  const { old, now } = pair;
  if (now.finding.expected && !old.finding.expected) return acceptance(now);
  const rises = (level: (each: KnownFinding) => Level): boolean => levels.indexOf(level(now)) > levels.indexOf(level(old));
  if (rises(({ level }) => level) || rises(({ finding }) => finding.severity)) {
    const label = old.finding.expected ? 'No longer accepted' : now.level === 'error' ? 'Now an error' : 'Now more severe';
    return changeOf('worse', 'finding', label, now);
  }
  if (old.level === 'warning' && now.level === old.finding.severity && now.level !== 'error' && now.level !== 'warning')
    return changeOf('worse', 'settings', 'No longer a warning in dsys.json', now);
  const growth = growthOf(pair);
  if (growth === 'no') return null;
  return {
    ...changeOf('worse', 'finding', growth === 'worse' ? 'Worse than before' : 'Changed, and possibly worse', now),
    before: old.finding,
  };
}

/** A finding can be gone although another goal in its headline is still missed. */
function keepOwnGoal(finding: Finding): Finding {
  const { explanation } = finding;
  if (explanation?.outcome.kind !== 'missed-goal' || !explanation.outcome.own) return finding;
  return { ...finding, explanation: { ...explanation, outcome: { kind: 'missed-goal', goals: explanation.outcome.own } } };
}
