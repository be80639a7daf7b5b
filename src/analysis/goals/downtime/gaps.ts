import { formatSpacedTime, listed } from '../../../base/units.ts';
import { type GapId, gapId } from '../../../findings/gap-names.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import type { Engine, OutageDoubt } from '../../engine/index.ts';
import { acceptHead } from '../../harms/accept-lines.ts';
import { canRunsDecideOutage } from '../../harms/for-runs.ts';
import { gapReason, serviceDoubt } from '../../harms/gap-words.ts';
import { openSequenceText } from '../../harms/sequence.ts';
import { type GapItem, gapUnder, leftToRuns } from '../../scorecard/sheet.ts';
import { nameOf } from '../../wording/service-words.ts';
import { goalGapText } from '../recovery/findings.ts';
import { describeStopGap, riskedStopsOf } from '../staying-up/words.ts';
import type { DowntimeGap } from './verdict.ts';

/** The zones of all services share one item, which names no service. */
export function describeDowntimeGap(engine: Engine, found: Exclude<DowntimeGap, { readonly kind: 'zones' }>): GapItem {
  switch (found.kind) {
    case 'outage':
      return outageItem(engine, found.model, found.doubt);
    case 'instant-switch': {
      const reason = `nothing says how long a switch among ${listed(found.choices, 3)} takes; write \`failover(…, after: …)\`, or \`serving(…)\` if all are active`;
      return downtimeItem(gapId('downtime-switch'), `: ${reason}`);
    }
    case 'external': {
      const { name, external } = found.external;
      const length = external?.mttr ? `last ${formatSpacedTime(external.mttr)} and so may miss it` : 'have no `mttr`';
      const rest = ` during outages of \`${name}\`, which ${length}; to leave them out, write \`${acceptHead('stops', name)} because "…"\``;
      return downtimeItem(gapId('downtime-externals', [name]), rest);
    }
    case 'risks': {
      const rest = ` during ${riskedStopsOf} ${listed(found.deployments)}, which outlast it, because no alternative may be up meanwhile`;
      return downtimeItem(gapId('downtime-risks', found.deployments), rest);
    }
  }
}

function downtimeItem(id: GapId, rest: string): GapItem {
  return { id, lead: 'the downtime goal of', rest };
}

function outageItem(engine: Engine, model: FaultModel | null, doubt: OutageDoubt): GapItem {
  // The item that asks whether the service stops covers its goal too.
  if (doubt.kind === 'may-stop' && serviceDoubt(engine, model, doubt.gap, 'stop') !== null)
    return describeStopGap(engine, 'stop', model, doubt.gap);
  const separator = doubt.kind === 'stuck' ? ' ' : ': ';
  const item = downtimeItem(
    leftToRuns(gapUnder('downtime-goal', model), canRunsDecideOutage(doubt)),
    `${separator}${doubtText(engine, model, doubt)}`,
  );
  return { ...item, isLimit: !lastingDoubts.includes(doubt.kind) };
}

/** The doubts that no search is behind. */
const lastingDoubts: readonly OutageDoubt['kind'][] = ['no-faults', 'may-stop', 'overloaded', 'stuck', 'uncovered'];

function doubtText(engine: Engine, model: FaultModel | null, doubt: OutageDoubt): string {
  const { system, graph } = engine;
  switch (doubt.kind) {
    case 'no-faults':
      return 'no fault model says what can fail';
    case 'may-stop':
      return gapReason(graph, doubt.gap);
    case 'timeline':
      return goalGapText(engine, doubt.gap);
    case 'overloaded':
      return 'nothing says when an overload ends';
    case 'stuck':
      return "while members are up but can't work";
    case 'uncovered': {
      const { kind, origin, fault } = doubt.gap;
      const cause = kind === 'deafness' ? "if a member sends but can't receive" : `with ${fault}`;
      return `the pause of ${nameOf(graph, origin)} is unknown ${cause} (\`${model?.name}\`)`;
    }
    case 'work-limit':
      return doubt.limit.reason;
    case 'sequence':
      return openSequenceText(system, model as FaultModel, doubt.result, 'it is down for longer');
    case 'cut-link':
      return 'a cut link can last for any time, and its effect is unknown';
    case 'slow-recovery':
      return 'the fault ends within the goal, but the recovery that follows it may take longer';
    case 'long-recovery':
      return `the fault ends within the goal, but ${riskedStopsOf} ${listed(doubt.deployments)} may follow it; raise the goal to their sum`;
    case 'waiting-alternative':
      return `a slow failover may have no alternative while ${nameOf(graph, doubt.component)} waits to start`;
    case 'start-wait':
      return `it is unknown how long ${nameOf(graph, doubt.component)} can wait for its \`starts_after\` items`;
    case 'slow-reroute':
      return 'the time to `reroute`, with any failover after it, may be longer; a run can decide';
    case 'slow-failover':
      return 'a failover may take longer, and no alternative may be up meanwhile';
  }
}
