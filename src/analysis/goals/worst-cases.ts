import { predictsHarm, type Replay, type ReplayFault } from '../../findings/replay.ts';
import { listOwnServices } from '../../language/model/service.ts';
import type { FaultModel } from '../../language/model/system.ts';
import type { Engine } from '../engine/index.ts';
import { anyFaults } from '../replay/any-faults.ts';
import { linksToCut } from '../replay/worst-cuts.ts';
import type { GoalKind, WorstCase } from '../scorecard/goal-kind.ts';
import { Scorecard } from '../scorecard/scorecard.ts';
import { goalKinds } from './index.ts';
import { listWorstNetworks } from './network/replays.ts';

/** The longest outage that a fault model allows, its largest loss of data, its attacks, and other missed goals. Throws OutOfWork. */
export function worstCasesOf(engine: Engine, model: FaultModel): Replay[] {
  const { system } = engine;
  const card = new Scorecard(engine, system.acceptances ?? []);
  const listCases = <Subject>(kinds: readonly GoalKind<Subject>[], subjects: readonly Subject[]): WorstCase[] =>
    subjects.flatMap((subject) => kinds.flatMap((kind) => kind.listWorstCases?.(card, subject, model) ?? []));
  const cases = [
    ...listCases(goalKinds.service, listOwnServices(system)),
    ...listCases(goalKinds.deployment, system.deployments),
    ...listCases(goalKinds.system, [system]),
  ];
  const worst = [...Map.groupBy(cases, ({ topic }) => topic).values()].flatMap(worstAmong);
  const networks = listWorstNetworks(engine, model, () => ({ ...anyFaults(system, model), cut: linksToCut(system, model, []) }));
  const linkFaults = linkFaultsOf(model);
  return [...worst, ...networks].map((replay) => ({ ...replay, ...(linkFaults.length > 0 && { linkFaults }) }));
}

function linkFaultsOf({ budgets }: FaultModel): ReplayFault[] {
  return budgets.flatMap((budget): ReplayFault[] => {
    if (!('probability' in budget) || budget.probability === 0) return [];
    return [{ kind: budget.kind === 'loss' ? 'loss' : 'duplicate', probability: budget.probability, at: 0, lasts: null }];
  });
}

/** A missed goal is worse than a longer time that meets its own. The checks can't rank the cases that depend on cut links, so all of them run. */
function worstAmong(cases: readonly WorstCase[]): Replay[] {
  const harmful = cases.filter(({ replay }) => predictsHarm(replay.measure));
  const unranked = cases.flatMap((each) => each.unranked ?? []);
  if (harmful.length === 0 && unranked.length > 0) return unranked;
  const missed = harmful.filter(({ isExempt }) => !isExempt);
  const [first, ...others] = [missed, harmful].find(({ length }) => length > 0) ?? cases;
  return first ? [others.reduce((worst, each) => (worst.size >= each.size ? worst : each), first).replay] : [];
}
