import { jsonText, printableLine } from '../../base/printable.ts';
import { counted, listed } from '../../base/units.ts';
import type { Versions } from '../../base/versions.ts';
import type { Change, Effect, Uncompared } from '../../pipeline/diff/change.ts';
import { listDetails, listEntries } from './diff-entries.ts';
import type * as json from './json-report.ts';
import { markdownCode, markdownText } from './markdown.ts';
import type { SourceLocation } from './sources.ts';
import type { Style } from './style.ts';

/** The result of `dsys diff`, independent of the output format. */
export interface DiffReport {
  /** Version of dsys. */
  readonly version: string;
  readonly names: Versions<string>;
  /** The worse ones first. */
  readonly changes: readonly LocatedChange[];
  /** What has changed, but wasn't judged. */
  readonly uncompared?: readonly Uncompared[];
  /** Whether a manifest or a listing differs between the versions. */
  readonly hasEditedManifests?: boolean;
  /** Whether a chart or overlay that may have changed wasn't rendered. */
  readonly isIncomplete?: boolean;
  /** What is never compared. */
  readonly notCompared: readonly string[];
}

export interface LocatedChange extends Change {
  readonly location: SourceLocation | null;
}

const headings: Readonly<Record<Effect, string>> = { worse: 'Worse', better: 'Better', neutral: 'Other changes' };

/** Without `--verbose`, the text shows this many changes of each effect. */
const maxLines: Readonly<Record<Effect, number>> = { worse: 12, better: 5, neutral: 5 };

function verdictOf({ changes, uncompared = [], hasEditedManifests, isIncomplete }: DiffReport): string {
  if (isIncomplete)
    return `${changes.some(({ effect }) => effect === 'worse') ? `${tallyOf(changes)}, and ` : ''}the comparison is incomplete; see "Not compared"`;
  if (!hasEditedManifests && uncompared.length === 0) return changes.length === 0 ? 'no change in what dsys compares' : tallyOf(changes);
  const rest = uncompared.length > 0 ? ', so review the changes under "Not compared"' : '';
  return `${tallyOf(changes)}; only availability and data safety were compared${rest}`;
}

/** "2 changes for the worse, 1 for the better" */
function tallyOf(changes: readonly Change[]): string {
  const entries = listEntries(changes);
  const [worse = 0, better = 0] = (['worse', 'better'] as const).map((wanted) => entries.filter(({ effect }) => effect === wanted).length);
  if (worse === 0) return better === 0 ? 'nothing got worse' : `nothing got worse, ${counted(better, 'change')} for the better`;
  return `${counted(worse, 'change')} for the worse${better === 0 ? '' : `, ${better} for the better`}`;
}

/** @param most how many objects are named, and how many fields of each. */
function notComparedOf({ uncompared = [], notCompared }: DiffReport, most: number): string[] {
  const named = uncompared
    .slice(0, most)
    .map(({ subject, fields }) => (fields.length > 0 ? `${listed(fields, most)} of ${subject}` : subject));
  return [...named, ...(uncompared.length > most ? [`${uncompared.length - most} more, which --verbose shows`] : []), ...notCompared];
}

/** Null unless all of these changes are in one system, which their heading then names. */
function findSystem(changes: readonly Change[]): string | null {
  const first = changes[0]?.system ?? null;
  return changes.every(({ system }) => system === first) ? first : null;
}

function writeHeading(effect: Effect, system: string | null): string {
  return `${headings[effect]}${system === null ? '' : ` in \`${system}\``}`;
}

function writeChange({ text, system }: Change, understood: string | null): string {
  return `${system === understood ? '' : `${system}: `}${text}.`;
}

function referenceOf({ code, location, effect }: LocatedChange): string {
  return [...(code ? [code] : []), ...(location && effect === 'worse' ? [`${location.path}:${location.line}`] : [])].join(' ');
}

export function renderDiffText(report: DiffReport, { style, verbose }: { readonly style: Style; readonly verbose: boolean }): string {
  const colors = { worse: style.red, better: style.green, neutral: style.bold };
  const sections = [...Map.groupBy(listEntries(report.changes), ({ effect }) => effect)].flatMap(([effect, all]) => {
    const system = findSystem(all);
    const shown = verbose || all.length <= maxLines[effect] + 1 ? all : all.slice(0, maxLines[effect]);
    return [
      colors[effect](printableLine(`${writeHeading(effect, system)}:`)),
      ...shown.flatMap((change) => {
        const reference = printableLine(referenceOf(change));
        const head = `  ${printableLine(writeChange(change, system))}${reference && style.dim(` [${reference}]`)}`;
        return [head, ...change.details.map((detail) => `    ${printableLine(detail)}`)];
      }),
      ...(shown.length < all.length ? [`  … and ${all.length - shown.length} more, which --verbose shows.`] : []),
    ];
  });
  const foot = printableLine(`Not compared: ${notComparedOf(report, verbose ? Infinity : 6).join('; ')}.`);
  return `${[...sections, report.uncompared?.length ? foot : style.dim(foot), style.bold(verdictOf(report))].join('\n')}\n`;
}

/** Markdown folds the changes of one effect beyond this many. */
const maxUnfolded = 12;
/** A longer sentence is cut, so that one of them can't displace the others from a comment. */
const maxSentence = 1_000;

function toMarkdown(sentence: string): string {
  return markdownText(sentence.length > maxSentence ? `${sentence.slice(0, maxSentence)}…` : sentence);
}

/** @param limit the most bytes in UTF-8. The least important changes are left out to meet it. */
export function renderDiffMarkdown(report: DiffReport, limit = Infinity): string {
  const head = `## dsys diff: ${verdictOf(report)}`;
  const foot = markdownText(
    `Not compared: ${notComparedOf(report, maxUnfolded)
      .join('; ')
      .slice(0, 10 * maxSentence)}.`,
  );
  const bytesOf = (text: string): number => new TextEncoder().encode(text).length;
  // The reserve is for headings and the like.
  let left = limit - bytesOf(head + foot) - 1_000;
  const sections = [...Map.groupBy(listEntries(report.changes), ({ effect }) => effect)].flatMap(([effect, all]) => {
    const system = findSystem(all);
    const items: string[] = [];
    for (const change of all) {
      const reference = referenceOf(change);
      const first = `- ${toMarkdown(writeChange(change, system))}${reference && ` ${markdownCode(reference)}`}`;
      const item = [first, ...change.details.map((detail) => `  - ${toMarkdown(detail)}`)].join('\n');
      left -= bytesOf(item) + 1;
      if (left < 0) break;
      items.push(item);
    }
    const rest = items.slice(maxUnfolded);
    return [
      `**${markdownText(writeHeading(effect, system))}**`,
      ...(items.length > 0 ? [items.slice(0, maxUnfolded).join('\n')] : []),
      ...(rest.length > 0 ? [`<details><summary>${rest.length} more</summary>`, rest.join('\n'), '</details>'] : []),
      ...(items.length < all.length ? [`${all.length - items.length} more didn't fit here. Run \`dsys diff --verbose\` to see them.`] : []),
    ];
  });
  return `${[head, ...sections, foot].join('\n\n')}\n`;
}

export function renderDiffJson(report: DiffReport): string {
  const { version, names, changes } = report;
  const document: json.Diff = {
    format: 'dsys-diff',
    version: 1,
    tool: { name: 'dsys', version },
    old: names.old,
    new: names.now,
    isWorse: changes.some(({ effect }) => effect === 'worse'),
    changes: changes.map((change) => {
      const { effect, kind, text, system, code = null, location } = change;
      const details = listDetails(change);
      return {
        effect,
        kind,
        text,
        system,
        code,
        path: location?.path ?? null,
        line: location?.line ?? null,
        ...(details.length > 0 && { details }),
      };
    }),
    notCompared: notComparedOf(report, Infinity),
  };
  return `${jsonText(document, 2)}\n`;
}
