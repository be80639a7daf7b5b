import { formatDuration, listed } from '../../../base/units.ts';
import type { Finding, Fix } from '../../../findings/finding.ts';
import { gapId } from '../../../findings/gap-names.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import { type Engine, type Gap, isWorkLimit } from '../../engine/index.ts';
import { canRunsDecide } from '../../harms/for-runs.ts';
import { gapReason, serviceDoubt } from '../../harms/gap-words.ts';
import { type GapItem, gapUnder, leftToRuns } from '../../scorecard/sheet.ts';
import { isAboutSequences } from './cases.ts';

export const riskedStopsOf: string = 'the stops that are listed as risks of';

/** The stops that a claim to stay up doesn't cover, in parentheses, or ''. */
export function apartFrom(risky: readonly string[] = [], briefStop?: number): string {
  const stops = [
    ...(briefStop === undefined ? [] : [`stops of up to ${formatDuration(briefStop)}`]),
    ...(risky.length > 0 ? [`${riskedStopsOf} ${listed(risky)}`] : []),
  ];
  return stops.length > 0 ? ` (apart from ${stops.join(', and from ')})` : '';
}

/** Why it is unknown whether a service stops, or whether it comes back. */
export function describeStopGap(engine: Engine, kind: 'stop' | 'restart', model: FaultModel | null, gap: Gap): GapItem {
  const doubt = serviceDoubt(engine, model, gap, kind) ?? `${kind}: ${gapReason(engine.graph, gap)}`;
  const words = { lead: 'whether', rest: ` can ${doubt}` };
  if (gap.kind === 'traffic' || gap.kind === 'surges') return { ...words, id: leftToRuns(gapId('service-load'), canRunsDecide(gap)) };
  const id = gapUnder(isAboutSequences(gap) ? 'service-sequence' : `service-${kind}`, model);
  return { ...words, id: leftToRuns(id, kind === 'stop' && canRunsDecide(gap)), isLimit: isWorkLimit(gap) || gap.kind === 'requirement' };
}

/** Says which data fixes save, if they are shown under the headline of another harm. */
export function captionFixes(fixes: readonly Fix[], fixed: Finding, shown: Finding): readonly Fix[] {
  const outcome = fixed.explanation?.outcome;
  if (outcome?.kind !== 'loss' || fixed.service !== shown.service || shown.explanation?.outcome.kind === 'loss') return fixes;
  return fixes.map((fix) => ({ ...fix, caption: `For the data of \`${outcome.store}\`: ${fix.caption ?? fix.title}` }));
}
