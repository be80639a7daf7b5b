import { counted, enumerated, listed } from '../../base/units.ts';
import { isOpenPromise, type Mark, markOfStatement } from '../../findings/mark.ts';
import type { RecoveryRow } from '../../findings/recovery-row.ts';
import type { ByKind, Statement, StatementKind } from '../../findings/statement.ts';

/** One sentence of a human-readable summary. It may combine several statements. */
export interface StatementLine {
  readonly kind: StatementKind;
  readonly text: string;
  /** Absent or null for a hint or a premise. */
  readonly mark?: Mark | null;
  /** The ways to close the open promises that it names. */
  readonly help?: readonly string[];
  /** The table that follows the claim about a service with a `survives` line. */
  readonly recovery?: readonly RecoveryRow[];
  /** Set if the sentence is too long for one line. Formats that can show a list show these parts instead. */
  readonly list?: { readonly title: string; readonly items: readonly string[] };
}

/** The labels in display order. Statements of the kinds `holds` and `breaks` are full sentences and need no label. */
const labels: ByKind<string | null> = {
  breaks: null,
  holds: null,
  risk: 'Risk',
  accepted: 'Accepted',
  assumed: 'Assumed',
  'not-checked': 'Not checked',
};
const order = Object.keys(labels) as readonly StatementKind[];

/** A single statement as a sentence, for formats that show it at its source location. */
export function statementSentence({ kind, text, subject }: Pick<Statement, 'kind' | 'text' | 'subject'>): string {
  return sentence(kind, text, subject === null ? '' : ` in \`${subject}\``);
}

/** The same, followed by the ways to close an open promise. */
export function adviseInSentences(statement: Statement): string {
  return [statementSentence(statement), statement.help ?? []].flat().join(' ');
}

function sentence(kind: StatementKind, text: string, scope: string): string {
  const label = labels[kind];
  return `${label === null ? '' : `${label}${scope}: `}${text}.`;
}

/**
 * The human-readable summary. A sentence that applies to several systems appears once, and a system's assumptions share
 * a line. `pathOf` names the files, and is null if there is only one.
 */
export function statementLines(statements: readonly Statement[], pathOf: ((uri: string) => string) | null): StatementLine[] {
  const subjects = new Subjects(statements, pathOf);
  return order.flatMap((kind): StatementLine[] => {
    const own = statements.filter((statement) => statement.kind === kind);
    if (labels[kind] === null) {
      return own.map((statement) => {
        const { text, span, recovery } = statement;
        const file = pathOf ? `${pathOf(span.uri)}: ` : '';
        return { kind, mark: markOfStatement(statement), ...(recovery && { recovery }), text: `${file}${sentence(kind, text, '')}` };
      });
    }
    const merged = [...Map.groupBy(kind === 'risk' ? withSameRisksOnce(own) : own, ({ text }) => text)].map(([text, same]) => ({
      text,
      same,
      scope: subjects.scopeOf(same),
    }));
    if (kind !== 'assumed')
      return merged.map(({ text, same, scope }) => ({ kind, text: sentence(kind, text, scope), ...markMerged(same) }));
    return [...Map.groupBy(merged, ({ same }) => same.map(subjectKey).join('\n')).values()].map((group) => {
      const [items, scope] = [group.map(({ text }) => text), group[0]?.scope ?? ''];
      const text = sentence(kind, items.join('; '), scope);
      return { kind, text, ...(items.length > 1 && text.length > maxLineLength && { list: { title: `${labels[kind]}${scope}:`, items } }) };
    });
  });
}

const maxLineLength = 120;

function markMerged(same: readonly Statement[]): Pick<StatementLine, 'mark' | 'help'> {
  if (!same.some((each) => markOfStatement(each) === 'not-checked')) return {};
  return { mark: 'not-checked', help: [...new Set(same.flatMap(({ help }) => help ?? []))] };
}

export function withSameRisksOnce(risks: readonly Statement[]): Statement[] {
  const groups = Map.groupBy(risks, (risk) => (risk.parts ? `${subjectKey(risk)} ${risk.parts.predicate}` : risk));
  return [...groups.values()].flatMap(([first, ...others]) => {
    if (first?.parts === undefined || others.length === 0) return first ?? [];
    const names = [first, ...others].flatMap(({ parts }) => parts?.subject ?? []);
    const triggers = new Set([first, ...others].flatMap(({ trigger }) => trigger ?? []));
    const trigger = [...triggers].join(' or ');
    return { ...first, trigger, text: `each of ${enumerated(names, Infinity)} ${first.parts.predicate}` };
  });
}

/** Replaces what the models of products leave out, which can fill a screen, with one last item that names the products. */
export function withProductsFolded<Item extends Pick<Statement, 'text' | 'product'>>(items: readonly Item[]): readonly Item[] {
  const folded = items.filter(({ product }) => product !== undefined);
  const names = folded.map(({ product }) => product ?? '');
  const text = `the ${names.length === 1 ? 'model' : 'models'} of ${listed(names, Infinity)} ${names.length === 1 ? 'has' : 'have'} limits, which \`--verbose\` lists`;
  const [first] = folded;
  if (first === undefined || (folded.length === 1 && first.text.length <= text.length)) return items;
  return [...items.filter(({ product }) => product === undefined), { ...first, text }];
}

/** Applies `withProductsFolded` to the assumptions of each system. */
export function foldedStatements(statements: readonly Statement[]): Statement[] {
  const assumed = statements.filter(({ kind }) => kind === 'assumed');
  const folded = [...Map.groupBy(assumed, subjectKey).values()].flatMap((own) => withProductsFolded(own));
  return [...statements.filter(({ kind }) => kind !== 'assumed'), ...folded];
}

/**
 * Summarizes many files in a few lines, with counts and the sentences that apply to the most systems. With
 * `listsNotChecked`, all risks and unchecked items are still listed. Open promises always are.
 */
export function compactLines(statements: readonly Statement[], pathOf: (uri: string) => string, listsNotChecked: boolean): StatementLine[] {
  const subjects = new Subjects(statements, pathOf, 3);
  const merged = (kind: StatementKind, most: number): StatementLine[] => {
    const own = statements.filter((statement) => statement.kind === kind);
    const groups = [...Map.groupBy(own, ({ text }) => text)].sort(([, a], [, b]) => b.length - a.length);
    const more = groups.slice(most).flatMap(([, same]) => same);
    return [
      ...groups.slice(0, most).map(([text, same]) => ({ kind, text: sentence(kind, text, subjects.scopeOf(same)), ...markMerged(same) })),
      ...(more.length === 0 ? [] : [{ kind, text: sentence(kind, `${more.length} more`, '') }]),
    ];
  };
  const systems = (kind: StatementKind, text: (count: number) => string): StatementLine[] => {
    const count = new Set(statements.filter((statement) => statement.kind === kind && !statement.isPartial).map(subjectKey)).size;
    return count === 0 ? [] : [{ kind, text: text(count) }];
  };
  const lines: ByKind<StatementLine[]> = {
    breaks: systems('breaks', (count) => `${counted(count, 'system has', 'systems have')} errors or failing runs.`),
    holds: systems(
      'holds',
      (count) => `${counted(count, 'system meets its', 'systems meet their')} requirements, within the limits below.`,
    ),
    risk: merged('risk', listsNotChecked ? Number.POSITIVE_INFINITY : 5),
    accepted: merged('accepted', 3),
    assumed: merged('assumed', 1),
    'not-checked': merged('not-checked', listsNotChecked || statements.some(isOpenPromise) ? Number.POSITIVE_INFINITY : 5),
  };
  return order.flatMap((kind) => lines[kind]);
}

export function subjectKey({ subject, span }: Statement): string {
  return `${span.uri} ${subject}`;
}

/** Says which systems, scenarios or files a sentence is about. */
class Subjects {
  /** For each name, the files that have a subject of that name. */
  private readonly files = new Map<string | null, Set<string>>();
  /** The only system of the only file, if the first line names it. Later lines then omit its name. */
  private readonly understood: string | null;

  constructor(
    statements: readonly Statement[],
    private readonly pathOf: ((uri: string) => string) | null,
    private readonly maxNames = Number.POSITIVE_INFINITY,
  ) {
    for (const { subject, span } of statements) this.files.set(subject, (this.files.get(subject) ?? new Set<string>()).add(span.uri));
    const head = statements.find(({ kind }) => labels[kind] === null)?.subject ?? null;
    const isAlone = [...this.files.keys()].every((name) => name === null || name === head || name.startsWith(`${head}.`));
    this.understood = pathOf === null && isAlone ? head : null;
  }

  /** " in `Bank` and `Shop`" */
  scopeOf(same: readonly Statement[]): string {
    const names = [...new Set(same.flatMap((statement) => this.nameOf(statement) ?? []))];
    return names.every((name) => name === this.understood) ? '' : ` in ${listed(names, this.maxNames)}`;
  }

  private nameOf({ subject, span }: Statement): string | null {
    const path = this.pathOf?.(span.uri) ?? null;
    if (subject === null) return path;
    return (this.files.get(subject)?.size ?? 0) > 1 ? `${path}: ${subject}` : subject;
  }
}
