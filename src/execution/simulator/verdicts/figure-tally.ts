import { clopperPearson, studentMargin } from '../../../base/confidence.ts';
import { NumberList } from '../../../base/number-list.ts';
import type { FigureSummary } from '../../../findings/figure-summary.ts';
import { findUnit } from '../../../language/model/figure.ts';
import type { Metric } from '../../../language/model/metric.ts';
import type { System } from '../../../language/model/system.ts';
import { evaluateOver, metricsOf } from './expectations.ts';
import type { ScenarioFigure } from './figures.ts';
import type { JudgedSeed } from './judged-seed.ts';
import { spreadsOverRuns } from './metrics.ts';
import { statistic } from './statistic.ts';

const confidence: number = 0.95;

/** Without a goal, these are worst where they are lowest. */
const gains: readonly Metric['kind'][] = ['throughput', 'success', 'reach', 'count', 'connected_share'];

/** Folds one figure of all seeds, in order, into its mean and interval, by Welford's method. */
export class FigureTally {
  private runs: number = 0;
  private missing: number = 0;
  private infinite: number = 0;
  private zeros: number = 0;
  private ones: number = 0;
  private mean: number = 0;
  private squares: number = 0;
  private doubt: string | undefined;
  private worst: { readonly seed: number; readonly badness: number } | undefined;
  private readonly sign: number;
  /** A percentile over runs needs all their values. */
  private readonly all: NumberList | undefined;

  /** @param index its place in `listFigures`. */
  constructor(
    private readonly figure: ScenarioFigure,
    private readonly index: number,
  ) {
    const { bound, value } = figure;
    const isGain = bound ? bound.operator.startsWith('>') : gains.some((kind) => kind === metricsOf(value)[0]?.kind);
    this.sign = isGain ? -1 : 1;
    if (value.kind === 'metric' && spreadsOverRuns(value.metric) && value.metric.statistic !== 'mean') this.all = new NumberList();
  }

  add(value: number, seed: JudgedSeed): void {
    this.runs += 1;
    const badness = Number.isNaN(value) ? Infinity : this.sign * value;
    if (!this.worst || badness > this.worst.badness) this.worst = { seed: seed.seed, badness };
    if (Number.isNaN(value)) {
      if (this.missing++ === 0) this.doubt = seed.outcome().figures?.doubts[this.index] ?? undefined;
      return;
    }
    this.all?.add(value);
    if (!Number.isFinite(value)) {
      this.infinite += 1;
      return;
    }
    this.zeros += Number(value === 0);
    this.ones += Number(value === 1);
    const deviation = value - this.mean;
    this.mean += deviation / (this.runs - this.missing - this.infinite);
    this.squares += deviation * (value - this.mean);
  }

  /** Null if no seed has added to it. */
  summarize(system: System): FigureSummary | null {
    const { runs, missing, infinite, doubt, worst, figure } = this;
    if (!worst) return null;
    const goal = figure.bound && evaluateOver(figure.bound.value, () => null, system).value;
    return {
      text: figure.text,
      unit: findUnit(figure.value),
      isMeasure: figure.isMeasure,
      runs,
      missing,
      infinite,
      ...this.estimate(),
      goal: typeof goal === 'number' ? goal : null,
      worstSeed: worst.seed,
      ...(doubt && { doubt }),
    };
  }

  private estimate(): Pick<FigureSummary, 'value' | 'margin' | 'interval' | 'isPercentile' | 'meanOfOthers'> {
    const { all, runs, missing, infinite, mean, ones } = this;
    const metric = this.figure.value.kind === 'metric' ? this.figure.value.metric : undefined;
    if (all && metric && spreadsOverRuns(metric)) {
      const value = statistic(all.values.toSorted(), metric.statistic);
      return { value: missing === 0 && Number.isFinite(value) ? value : null, margin: null, isPercentile: true };
    }
    if (missing + infinite > 0) return { value: null, margin: null, ...(missing + infinite < runs && { meanOfOthers: mean }) };
    if (runs < 2) return { value: mean, margin: null };
    // Student's t would claim certainty if all runs agree, and leave the range from 0 to 1 if most do.
    if (metric?.kind === 'count' && this.zeros + ones === runs) {
      const { low, high } = clopperPearson(ones, runs, confidence);
      return { value: ones / runs, margin: null, interval: [low, high] };
    }
    return { value: mean, margin: studentMargin(runs, this.squares, confidence) };
  }
}
