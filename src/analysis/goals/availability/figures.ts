import { formatSpacedTime } from '../../../base/units.ts';
import { joined } from '../../../findings/words/grammar.ts';
import { yearNs } from '../../../theory/probability/durability.ts';
import { YearlyDowntime } from '../../engine/index.ts';
import { type Comparison, type FigureChange, leastDifference } from '../../scorecard/compare.ts';
import type { GoalChange } from '../../scorecard/goal-kind.ts';
import type { Figure, MeasuredComponent, Scorecard } from '../../scorecard/scorecard.ts';
import { yearlyOmissions } from './words.ts';

/** How the yearly downtime differs, with or without a goal. */
export function describeYearlyChanges(comparison: Comparison<MeasuredComponent>): GoalChange[] {
  const { cards, subject } = comparison;
  const say = (effect: GoalChange['effect'], predicate: string): GoalChange[] => [{ effect, kind: 'downtime', predicate }];
  const changes = comparison.compareFigures(measureYear);
  const findWorse = (part: YearlyFigure['part']): FigureChange<YearlyFigure> | undefined =>
    changes.find(({ now, trend }) => now.part === part && trend === 'worse');
  const time = findWorse('low') ?? changes.find(({ now }) => now.part === 'high');
  if (changes.some(({ old }) => !old.isKnown)) {
    const { high } = cards.now.use(YearlyDowntime).of(subject.now.component);
    return high > 0 ? say('neutral', `(is|are) down ${formatSpacedTime(high * yearNs)} a year, which wasn't known`) : [];
  }
  // Deleting a failure rate lowers the figure, but not the downtime.
  if (time?.trend !== 'worse' && (findWorse('omissions') || (time && findWorse('unrated')))) {
    const omitted = joined(yearlyOmissions(cards.now.use(YearlyDowntime), subject.now.component)) || 'the failure rates of some zones';
    return say('worse', `may be down longer than estimated, because the yearly downtime now leaves out ${omitted}`);
  }
  return time
    ? say(time.trend, `(is|are) now down ${formatSpacedTime(time.now.value)} a year instead of ${formatSpacedTime(time.old.value)}`)
    : [];
}

interface YearlyFigure extends Figure {
  /** The bounds in ns a year, and counts of what they leave out. */
  readonly part: 'low' | 'high' | 'unknown' | 'omissions' | 'unrated';
  readonly isKnown: boolean;
}

function measureYear(card: Scorecard, { component, nodes }: MeasuredComponent): YearlyFigure[] {
  const { graph } = card.engine;
  const yearly = card.use(YearlyDowntime);
  const { low, high } = yearly.of(component);
  const omissions = yearlyOmissions(yearly, component).length;
  const unratedGroups = new Set(nodes.flatMap((node) => (graph.nodes[node]?.chance === null ? graph.nodes[node].group : [])));
  const common = { faults: null, isKnown: high > 0 || omissions === 0 };
  return [
    { ...common, part: 'low', value: low * yearNs, noise: leastDifference.downtime },
    { ...common, part: 'high', value: high * yearNs, noise: leastDifference.downtime },
    { ...common, part: 'unknown', value: Number(!common.isKnown) },
    { ...common, part: 'omissions', value: omissions },
    { ...common, part: 'unrated', value: unratedGroups.size },
    { ...common, part: 'unrated', value: yearly.perfectDomains(component).length },
  ];
}
