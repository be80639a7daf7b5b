import stringWidth from 'fast-string-width';
import { coalitionLists, sumUpCoalitions } from '../../analysis/views/overview/coalition-words.ts';
import { loadTable } from '../../analysis/views/overview/load.ts';
import { describeReason, drawPromiseTable } from '../../analysis/views/overview/promise-words.ts';
import type { Headline, OverviewCell, SystemOverview } from '../../analysis/views/overview/system-overview.ts';
import { wordTopology } from '../../analysis/views/overview/topology-words.ts';
import { alignColumns } from '../../base/columns.ts';
import { isMapStandIn } from '../../base/map-stand-in.ts';
import { printable } from '../../base/printable.ts';
import type { AnalysisTextOptions } from './analysis-text.ts';
import {
  byVerdict,
  causeRows,
  causeSentence,
  downtimeSentence,
  headlineSentence,
  type Limits,
  listDowntimes,
  noLimits,
  otherCause,
  otherFix,
  otherProblems,
  premiseLists,
  redundantColumns,
  remainderSentence,
  shortLimits,
  tableOf,
  tightLimits,
  verdictMarks,
} from './overview-parts.ts';
import { tableLines } from './service-overview-text.ts';
import type { SourceLocator } from './sources.ts';
import { wrapped } from './wrap.ts';

export interface OverviewTextOptions extends AnalysisTextOptions {
  readonly places: SourceLocator;
  /** Whether everything that makes `--strict` fail must be shown. */
  readonly strict: boolean;
}

/** If the systems of a file take more lines than this, only the worst is shown in full. */
const screenLines = 40;

/** The overviews of the systems of one file, the worst first. Each block ends with an empty line. */
export function overviewsText(overviews: readonly SystemOverview[], options: OverviewTextOptions): string {
  const sorted = byVerdict(overviews);
  const { verbose, strict } = options;
  const limits = verbose ? noLimits : strict ? { ...shortLimits, others: Infinity, premises: Infinity } : shortLimits;
  const whole = sorted.flatMap((overview) => new OverviewPrinter(overview, sorted.length > 1, limits, options).blocks());
  const fits = verbose || strict || sorted.length < 2 || whole.reduce((sum, block) => sum + block.length + 1, 1) <= screenLines;
  const printers = sorted.map((overview) => new OverviewPrinter(overview, true, tightLimits, options));
  const blocks = fits ? whole : [...(printers[0]?.blocks() ?? []), printers.slice(1).flatMap((printer) => printer.summary())];
  return blocks.map((block) => `${block.join('\n')}\n\n`).join('');
}

type Paint = (text: string) => string;

class OverviewPrinter {
  constructor(
    private readonly overview: SystemOverview,
    private readonly namesSystem: boolean,
    private readonly limits: Limits,
    private readonly options: OverviewTextOptions,
  ) {}

  blocks(): string[][] {
    const { shown, notes } = otherProblems(this.overview, this.limits);
    const head = [
      ...this.headline(),
      ...shown.flatMap((problem) => [
        ...this.marked(problem, false),
        ...[...otherCause(this.overview, problem), ...otherFix(this.overview, problem)].flatMap((text) => this.lines('  ', text)),
      ]),
      ...notes.flatMap(this.note),
    ];
    return [
      head,
      ...this.promises(),
      this.table(),
      this.topology(),
      ...this.loads(),
      this.coalitions(),
      this.downtime(),
      this.premises(),
    ].filter((block) => block.length > 0);
  }

  summary(): string[] {
    return [...this.marked(this.overview.headline, true), ...this.note(remainderSentence(this.overview))];
  }

  /** Wraps a text after a prefix, and indents its further lines. */
  private lines(prefix: string, text: string, paint: Paint = String): string[] {
    const indent = ' '.repeat(stringWidth(prefix));
    const room = Math.max(24, this.options.width - indent.length);
    return wrapped(printable(text), room).map((line, at) => paint(`${at === 0 ? prefix : indent}${line}`));
  }

  private readonly note = (text: string): string[] => this.lines('  ', text, this.options.style.dim);

  private marked(headline: Headline, isFirst: boolean): string[] {
    const { style } = this.options;
    const colour = headline.verdict === 'breaks' ? style.red : headline.verdict === 'holds' ? style.green : style.yellow;
    const sentence = headlineSentence(this.overview, headline, this.namesSystem && isFirst);
    return this.lines(`${verdictMarks[headline.verdict]} `, sentence, (line) => colour(isFirst ? style.bold(line) : line));
  }

  private headline(): string[] {
    const { headline } = this.overview;
    const { fix, help } = headline;
    const edit = fix?.edits[0];
    // The specification that stands for a map has no lines to look at.
    const place = edit && !isMapStandIn(edit.span.uri) ? this.options.places.of(edit.span) : undefined;
    const where = place === undefined ? '' : ` (${edit?.span.uri === this.overview.span.uri ? 'line ' : `${place.path}:`}${place.line})`;
    const advice = fix === null ? (help ?? []) : `Fix: ${fix.title}${where}.`;
    return [...this.marked(headline, true), ...[causeSentence(headline), advice].flat().flatMap((text) => this.lines('  ', text))];
  }

  private promises(): string[][] {
    const { promises } = this.overview;
    if (!promises) return [];
    const { yellow } = this.options.style;
    const reasons = promises.reasons.flatMap((reason, at) =>
      this.lines(`  ?${at + 1} `, [describeReason(reason), reason.help ?? []].flat().join(' '), yellow),
    );
    return [drawPromiseTable(promises).map((row) => `  ${printable(row)}`), reasons];
  }

  /** If the columns don't fit, those that add nothing to another one are left out, and the rest continue below. */
  private table(): string[] {
    const { header, rows, notes } = tableOf(this.overview, this.limits);
    if (header.length === 0) return [];
    const title = 'If this fails:';
    const labels = rows.map(({ label }) => `  ${printable(label)}`);
    const labelWidth = Math.max(...[title, ...labels].map((label) => stringWidth(label)));
    const all = header.map((heading, at) => {
      const cells = rows.map(({ row }) => row.cells[at] as OverviewCell);
      const texts = cells.map(({ text, isAccepted }) => `${printable(text)}${isAccepted ? '*' : ''}`);
      const head = wrapped(printable(heading), Math.max(maxHeadingWidth, ...texts.map((text) => stringWidth(text))));
      return { heading, cells, texts, head, width: Math.max(...[...head, ...texts].map((text) => stringWidth(text))) };
    });
    let columns = all;
    for (const at of this.options.verbose ? [] : redundantColumns(this.overview)) {
      if (columns.reduce((sum, { width }) => sum + 2 + width, labelWidth) <= this.options.width) break;
      columns = columns.filter((column) => column !== all[at]);
    }
    const omitted = all.filter((column) => !columns.includes(column)).map(({ heading }) => heading);
    const parts: (typeof columns)[] = [];
    for (const column of columns) {
      const last = parts.at(-1);
      const used = [...(last ?? []), column].reduce((sum, { width }) => sum + 2 + width, labelWidth);
      if (last === undefined || used > this.options.width) parts.push([column]);
      else last.push(column);
    }
    const padding = (text: string, width: number): string => ' '.repeat(width - stringWidth(text) + 2);
    const lines = parts.flatMap((part) => {
      const line = (label: string, cellOf: (column: (typeof columns)[number]) => readonly [string, Paint]): string =>
        part
          .reduce(
            (text, column) => {
              const [cell, paint] = cellOf(column);
              return `${text}${paint(cell)}${padding(cell, column.width)}`;
            },
            `${label}${padding(label, labelWidth)}`,
          )
          .trimEnd();
      const height = Math.max(...part.map(({ head }) => head.length));
      return [
        ...Array.from({ length: height }, (_, at) => line(at === 0 ? title : '', ({ head }) => [head[at] ?? '', String])),
        ...labels.map((label, at) => line(label, ({ texts, cells }) => [texts[at] ?? '', this.paintOf(cells[at] as OverviewCell)])),
      ];
    });
    const hasAccepted = columns.some(({ cells }) => cells.some(({ isAccepted }) => isAccepted));
    return [
      ...lines,
      ...[
        ...(hasAccepted
          ? [`* accepted${this.overview.rows.some(({ recovery }) => recovery) ? ', or judged only by the `survives` lines' : ''}`]
          : []),
        ...(omitted.length > 0 ? [`No worse than these: ${omitted.join(', ')}.`] : []),
        ...notes,
      ].flatMap(this.note),
    ];
  }

  private paintOf({ status, isAccepted }: OverviewCell): Paint {
    const { red, yellow, green } = this.options.style;
    return status === 'fine' ? green : (status === 'stops' || status === 'unsafe') && !isAccepted ? red : yellow;
  }

  private topology(): string[] {
    if (!this.overview.topology) return [];
    const { title, rows } = wordTopology(this.overview.topology);
    if (rows.length === 0) return [];
    return [...this.lines('', title), ...alignColumns(rows).flatMap(([label, text]) => this.lines(`  ${label}  `, text))];
  }

  private loads(): string[][] {
    return (this.overview.load ?? []).map((load) => {
      const rows = loadTable(load).map(([label, ...cells], at) => [at === 0 ? `${label}:` : `  ${label}`, ...cells]);
      return tableLines(rows, 0, Infinity);
    });
  }

  private coalitions(): string[] {
    const { promises } = this.overview;
    if (promises && !this.options.verbose)
      return sumUpCoalitions(promises.coalitions).flatMap((sentence) => this.lines('', `${sentence}.`));
    return coalitionLists(this.overview).flatMap(({ title, items }) => [
      ...this.lines('', `${title}:`),
      ...items.flatMap((item) => this.lines('  ', item)),
    ]);
  }

  /** Without `--verbose`, only the first figure gets its causes. With it, the details of each service have theirs. */
  private downtime(): string[] {
    const { style, verbose } = this.options;
    const shown = listDowntimes(this.overview, this.limits).filter(({ row }) => !verbose || !row.startsWith('service:'));
    return shown.slice(0, this.limits.downtimes).flatMap((yearly, at) => {
      const sentence = this.lines('', downtimeSentence(yearly), yearly.goal?.holds === false ? style.red : String);
      if (at > 0 && !verbose) return sentence;
      const rows = alignColumns(causeRows(yearly, this.limits));
      return [
        ...sentence,
        ...rows.flatMap(([time, text]) => this.lines(`  ${time}  `, text)),
        // What the figure of a goal leaves out is listed as not checked.
        ...(yearly.omissions.length === 0 || yearly.goal ? [] : this.note(`This leaves out ${yearly.omissions.join('; ')}.`)),
      ];
    });
  }

  private premises(): string[] {
    const { style, strict, verbose } = this.options;
    const paints = { accepted: String, assumed: style.dim, 'not-checked': strict ? style.red : style.yellow };
    const brief = { ...this.overview, accepted: [], assumed: this.overview.assumed.filter(({ isSpecific }) => isSpecific) };
    return premiseLists(verbose ? this.overview : brief, this.limits).flatMap(({ kind, label, items }) =>
      items.length === 1
        ? this.lines(`${label}: `, `${items[0]}.`, paints[kind])
        : [paints[kind](`${label}:`), ...items.flatMap((item) => this.lines('  - ', item, paints[kind]))],
    );
  }
}

/** A longer heading of a column is wrapped. */
const maxHeadingWidth = 20;
