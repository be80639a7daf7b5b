/* One chart for each figure of a scenario, with all its alternatives and cells on the same axes. */

import { uniqueBy } from '../../../base/unique-by.ts';
import { counted, formatQuantity, formatRatio } from '../../../base/units.ts';
import type { ChartAxis, ChartPoint, ChartSeries, ChartSheet, LineChart } from '../../../findings/chart.ts';
import { type Coordinate, describeCell, type FigureSummary } from '../../../findings/figure-summary.ts';
import { describeEstimate, describeMethod } from '../../../findings/words/estimates.ts';
import { formatLoad, nameBottleneck } from '../../../findings/words/load-search.ts';
import type { LoadSearchReport, ScenarioResult } from '../result.ts';
import { frequency } from '../verdicts/frequency.ts';
import { resultOfScenario } from '../verdicts/not-checked.ts';
import { listLoadSearches, listTrials } from './joined-results.ts';

/** The results of one alternative, one for each cell. Its title is empty if there is no other. */
export interface StudyColumn {
  readonly title: string;
  readonly results: readonly ScenarioResult[];
}

/** A result with its place in the charts. */
interface Placed {
  readonly result: ScenarioResult;
  readonly series: number;
  readonly x: number | string;
  readonly tip: string;
  /** Set at the largest load that holds. */
  readonly label: string | undefined;
}

/** Nobody can tell more lines apart. */
const maxSeries: number = 24;
/** A goal is left out if it would squeeze the curves by more than this factor. */
const maxGoalFactor: number = 4;

/** Null if there is nothing to draw. */
export function chartStudy(title: string, columns: readonly StudyColumn[]): ChartSheet | null {
  const study = new Study(columns);
  const { placed, series } = study;
  const figures = uniqueBy(
    placed.flatMap(({ result }) => result.figures ?? []),
    ({ text }) => text,
  );
  const hasFailures = placed.some(({ result }) => result.seeds.failing > 0 && result.seeds.failing < result.seeds.count);
  const charts = [
    ...figures.map((figure) => study.chartFigure(figure)),
    ...(hasFailures || figures.length === 0 ? [study.chartFailures()] : []),
  ];
  if (placed.length === 0 || (figures.length === 0 && placed.length === 1)) return null;
  return { title, notes: listNotes(study, charts), series: series.slice(0, maxSeries), charts };
}

class Study {
  readonly series: ChartSeries[] = [];
  readonly placed: Placed[] = [];
  /** The constant on the x axis. Without one, that axis has the alternatives. */
  private readonly across: Coordinate | undefined;
  /** The other constants that have several values. */
  private readonly others: ReadonlySet<string>;

  constructor(columns: readonly StudyColumn[]) {
    const results = columns.flatMap((column) => column.results);
    const coordinates = results.flatMap(listTrials).flatMap(({ cell = [] }) => cell);
    const lines = [...Map.groupBy(coordinates, ({ constant }) => constant).values()];
    const varied = lines.filter((same) => same.some(({ text }) => text !== same[0]!.text)).map(([first]) => first!);
    // Each search tries rates of its own, so they can't be series.
    const searched = results.find(({ search }) => search)?.search?.constant;
    this.across = varied.find(({ constant }) => constant === searched) ?? varied[0];
    this.others = new Set(varied.filter((each) => each !== this.across).map(({ constant }) => constant));
    const styles = [...new Set(results.map((result) => this.describeOthers(result)))];
    for (const [at, column] of columns.entries()) {
      for (const [others, own] of Map.groupBy(column.results, (result) => this.describeOthers(result))) {
        const look = columns.length > 1 && styles.length > 1 ? { color: at, style: styles.indexOf(others) } : undefined;
        this.addSeries([column.title, others].filter(Boolean).join(', '), own, look ?? { color: this.series.length, style: 0 });
      }
    }
  }

  chartFigure({ text, unit }: FigureSummary): LineChart {
    const cells = this.placed.flatMap(
      (place) => place.result.figures?.filter((each) => each.text === text).map((figure) => ({ place, figure })) ?? [],
    );
    const points = cells.map(({ place, figure }): ChartPoint => {
      const { value, margin, worstSeed } = figure;
      const interval = value !== null && margin ? ([value - margin, value + margin] as const) : figure.interval;
      return { ...locate(place, describeEstimate(figure), worstSeed), y: value, interval };
    });
    const values = points.flatMap(({ y }) => y ?? []);
    const [least, most] = [Math.min(...values), Math.max(...values)];
    const scale = least > 0 && most > 30 * least ? 'log' : 'linear';
    const [goal = null, otherGoal] = new Set(cells.map(({ figure }) => figure.goal));
    const isNear = goal !== null && otherGoal === undefined && (scale === 'log' ? goal > 0 : goal <= maxGoalFactor * most);
    const rules = isNear ? [{ axis: 'y', value: goal, label: `goal ${formatQuantity(goal, unit)}` } as const] : [];
    return { x: this.buildAxis(), y: { label: text, unit, scale }, points, rules };
  }

  chartFailures(): LineChart {
    const points = this.placed.map((place): ChartPoint => {
      const { failing, count, first } = place.result.seeds;
      const { low, high } = frequency('failures', failing, count);
      return { ...locate(place, `${formatRatio(failing / count)} fail`, first), y: failing / count, interval: [low, high] };
    });
    return { x: this.buildAxis(), y: { label: 'runs that fail', unit: 'ratio', scale: 'linear' }, points, rules: [] };
  }

  private describeOthers({ cell = [] }: ScenarioResult): string {
    return describeCell(cell.filter(({ constant }) => this.others.has(constant)));
  }

  private addSeries(name: string, results: readonly ScenarioResult[], look: Pick<ChartSeries, 'color' | 'style'>): void {
    const search = listLoadSearches(results).find((each) => each.search.constant === this.across?.constant)?.search;
    const series = this.series.push({ name, remark: search && describeBottleneck(search), ...look }) - 1;
    if (series >= maxSeries) return;
    const trials = results.flatMap(listTrials).filter(({ seeds }) => seeds.count > 0);
    const placed = trials.map((result): Placed => {
      const own = result.cell?.find(({ constant }) => constant === this.across?.constant);
      const isLimit = search !== undefined && own?.value === search.holdsUpTo;
      const label = isLimit ? `${formatLoad(search.holdsUpTo!)}${search.isOpen ? '?' : ''}` : undefined;
      return {
        result,
        series,
        x: own ? (own.value ?? own.text) : name,
        tip: [name, own && describeCell([own])].filter(Boolean).join(', '),
        label,
      };
    });
    this.placed.push(...placed.sort((a, b) => Number(a.x) - Number(b.x) || 0));
  }

  private buildAxis(): ChartAxis {
    const { constant: label = '', unit = 'number', value = null } = this.across ?? {};
    if (value === null) return { label, unit, scale: 'names' };
    const values = [...new Set(this.placed.map(({ x }) => Number(x)))].sort((a, b) => a - b);
    const isSearch = this.series.length > 0 && this.placed.some(({ result }) => result.busiest !== undefined);
    return { label, unit, scale: isSearch || growsByFactors(values) ? 'log' : 'linear', ticks: isSearch ? undefined : values };
  }
}

/** A cell that fails opens the run that shows why. */
function locate({ result, series, x, tip, label }: Placed, figure: string, worstSeed: number): Omit<ChartPoint, 'y'> {
  const isHollow = resultOfScenario(result) === 'breaks';
  const seed = isHollow && result.seeds.failing > 0 ? (result.shown?.seed ?? worstSeed) : worstSeed;
  const told = `${tip}${tip && ': '}${figure}${result.isPartial ? ' (partial: the run ended once a goal was lost)' : ''}`;
  return { series, x, tip: told, label, isHollow, run: { system: result.system, variant: result.variant ?? undefined, seed } };
}

function describeBottleneck({ holdsUpTo, limitedBy }: LoadSearchReport): string | undefined {
  if (holdsUpTo === null) return 'held at no load';
  return limitedBy?.length ? `limited by ${nameBottleneck(limitedBy)}` : undefined;
}

/** @param values ascending. */
function growsByFactors(values: readonly number[]): boolean {
  const steps = values.slice(1).map((value, at) => ({ factor: value / values[at]!, gap: value - values[at]! }));
  if (steps.length < 2 || !(values[0]! > 0)) return false;
  const growth = steps.at(-1)!.gap / steps[0]!.gap;
  return growth >= 10 || (growth >= 2 && steps.every(({ factor }) => factor >= 1.5));
}

function listNotes({ placed, series }: Study, charts: readonly LineChart[]): string[] {
  const counts = placed.map(({ result }) => result.seeds.count);
  const [fewest, most] = [Math.min(...counts), Math.max(...counts)];
  const points = charts.flatMap((chart) => chart.points);
  const figures = placed.flatMap(({ result }) => result.figures ?? []);
  const seeds = `${fewest < most ? `${fewest} to ` : ''}${counted(most, 'seed')}`;
  return [
    most === 1 ? 'One seed for each point.' : describeMethod(figures, seeds),
    points.some(({ isHollow }) => isHollow) && 'Hollow points fail.',
    points.some(({ y }) => y === null) && 'At ↑, the figure has no finite value, because some runs have none.',
    series.length > maxSeries && `Only ${maxSeries} of ${series.length} series are drawn; --set chooses among them.`,
  ].filter((note) => note !== false);
}
