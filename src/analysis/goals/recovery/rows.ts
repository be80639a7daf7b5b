import { formatSpacedTime, listed } from '../../../base/units.ts';
import type { RecoveryFigure, RecoveryRow } from '../../../findings/recovery-row.ts';
import { asAnswer, gapsOf, type Verdict } from '../../../findings/verdict.ts';
import { joined } from '../../../findings/words/grammar.ts';
import type { Service } from '../../../language/model/service.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import type { Gap, LostData, Recovery } from '../../engine/index.ts';
import { conditionOf } from '../../harms/gap-words.ts';
import type { Scorecard } from '../../scorecard/scorecard.ts';
import { componentAt, type ServiceGraph } from '../../services/graph.ts';
import { openEnded } from '../../services/timeline/incident.ts';
import { amountText, downText, pathText, provisoText, stepText } from '../../wording/recovery-words.ts';

/** One row for each fault model. */
export function listRecoveryRows({ system, engine }: Scorecard, { index }: Service): RecoveryRow[] {
  return system.faultModels.map((model) => {
    const recovery = engine.assess(index, model).recovery as Recovery;
    return addWaitOfCallers(recoveryRow(engine.graph, model, recovery), recovery, engine.waitOfCallers(index, model, Infinity));
  });
}

/** The callers' own goal reports a wait that is too long. */
function addWaitOfCallers(row: RecoveryRow, { goal, slowest }: Recovery, wait: number): RecoveryRow {
  if (goal === null || wait <= slowest.time) return row;
  const meetsGoal = wait <= (goal.rto ?? Infinity) && row.downtime.meetsGoal;
  return { ...row, downtime: { ...timeFigure(wait, meetsGoal === 'undecided'), meetsGoal }, how: 'its callers wait' };
}

export function recoveryRow(graph: ServiceGraph, model: FaultModel, recovery: Recovery): RecoveryRow {
  const { goal, slowest, downtime, loss, untimed } = recovery;
  const judged = (verdict: Verdict<unknown, Gap>, figure: Figure): RecoveryFigure => {
    const [gap, ...others] = verdict.kind === 'open' ? verdict.gaps : [];
    const meetsGoal = goal && asAnswer(verdict);
    if (gap?.kind !== 'condition' || others.length > 0) return { ...figure, meetsGoal };
    const metIf = conditionOf(graph, gap);
    return { ...figure, text: `met if ${provisoText(gap.figure, metIf)}`, meetsGoal, metIf };
  };
  const acceptedStores = acceptedAmong(graph, recovery.losses);
  const failovers = untimed.map((component) => stepText(graph, { kind: 'failover', component }));
  return {
    faultModel: model.name,
    goal: goal && { rto: goal.rto, rpo: goal.rpo },
    downtime: judged(downtime, timeFigure(slowest.time, gapsOf(downtime).length + untimed.length > 0)),
    loss: {
      ...judged(loss, lossFigure(graph, recovery, gapsOf(loss).length > 0)),
      ...(isOnlyAcceptedLoss(recovery) && { isAccepted: true }),
      ...(acceptedStores.length > 0 && { acceptedStores }),
    },
    how: slowest.time < openEnded ? pathText(graph, slowest) || joined(failovers) : '',
  };
}

type Figure = Pick<RecoveryFigure, 'value' | 'text'>;

function timeFigure(time: number, isOpen: boolean): Figure {
  if (time >= openEnded) return { value: 'unbounded', text: downText(time) };
  if (isOpen) return { value: 'unknown', text: time === 0 ? 'not checked' : `${formatSpacedTime(time)} or more` };
  return { value: time, text: formatSpacedTime(time) };
}

function acceptedAmong(graph: ServiceGraph, losses: readonly LostData[]): string[] {
  return losses.flatMap(({ store, isAccepted }) => (isAccepted ? componentAt(graph, store).name : []));
}

function lossFigure(graph: ServiceGraph, { lossiest: { losses }, losses: all }: Recovery, isOpen: boolean): Figure {
  const [worst] = losses;
  if (worst === undefined) return isOpen ? { value: 'unknown', text: 'not checked' } : { value: 0, text: 'nothing' };
  const { isAccepted } = worst;
  const alike = losses.filter((each) => amountText(each) === amountText(worst) && each.isAccepted === isAccepted);
  const others = new Set(
    losses
      .filter((each) => !each.isAccepted && !alike.some(({ store }) => store === each.store))
      .map(({ store }) => componentAt(graph, store).name),
  );
  const accepted = acceptedAmong(graph, all);
  const rest = [
    ...(others.size > 0 ? [`, less of ${listed([...others], 2)}`] : []),
    ...(accepted.length > 0 ? [`, besides accepted losses of ${listed(accepted, 2)}`] : []),
  ].join('');
  const text = `${amountText(worst)} of ${listed([...new Set(alike.map(({ store }) => componentAt(graph, store).name))], 3)}${isAccepted ? ' (accepted)' : rest}`;
  const { amount } = all[0] ?? worst;
  if (amount === Infinity) return { value: 'unbounded', text };
  return { value: typeof amount === 'number' && !isOpen ? amount : 'unknown', text };
}

/** Whether the `rpo` is missed or open, but only through losses that `accept` lines cover. */
export function isOnlyAcceptedLoss({ loss, missesData, gaps }: Recovery): boolean {
  const isAboutLoss = (gap: Gap): boolean => gap.kind === 'loss-amount' || (gap.kind === 'condition' && gap.figure === 'lag');
  return loss.kind !== 'holds' && !missesData && gapsOf(loss).every(isAboutLoss) && !gaps.some(isAboutLoss);
}

/** What a row's goals are met apart from, or on condition of. Null if they are simply met, or not met. */
export function provisoOf({ downtime, loss }: RecoveryRow): string | null {
  const isNearlyMet = [downtime, loss].every(({ meetsGoal, metIf, isAccepted }) => meetsGoal === true || metIf || isAccepted);
  const conditions = [
    ...(downtime.metIf ? [provisoText('failover', downtime.metIf)] : []),
    ...(loss.metIf && !loss.isAccepted ? [provisoText('lag', loss.metIf)] : []),
  ];
  const proviso = `${loss.isAccepted ? ' (apart from accepted losses)' : ''}${conditions.length > 0 ? ` if ${conditions.join(' and ')}` : ''}`;
  return (isNearlyMet && proviso) || null;
}
