/* The second judge. Runs decide what the calculation leaves open, and in `dsys test` they can also refute what it has decided. */

import type { Finding, Severities } from '../../findings/finding.ts';
import { fateOf } from '../../findings/gap-fates.ts';
import { type GapId, identifyGap, type RunObstacle } from '../../findings/gap-names.ts';
import { externalRuns } from '../../language/model/external-runs.ts';
import { hasLayers } from '../../language/model/layers.ts';
import type { FaultModel, System } from '../../language/model/system.ts';
import type { CheckedSystem, CheckReport, RunJudgment } from '../api.ts';
import { reportOf } from '../check.ts';
import type { SystemSource } from '../replay/choose-scenario.ts';
import type { Case } from '../scenario-goals.ts';
import { listOpenGaps } from '../summary.ts';
import { concernsModel } from './attribution.ts';
import { elaborateRuns } from './elaborate.ts';
import { Evidence } from './evidence.ts';
import { planRuns } from './plan.ts';
import { countSeeds, generatedLimits, type Play, type Playable, type Played, type RunBudget, RunPlayer } from './play.ts';
import { findWitness, reportWitness } from './witnesses.ts';

/** The events that the runs of one file may still take: for cells that are open, and for those that the calculation has decided. */
interface RunBudgets {
  /** Runs that seem to take at most this many are left to `dsys test`. */
  readonly postponable: number;
  readonly open: RunBudget;
  readonly decided: RunBudget;
}

/** A million events take up to a second. Users of `test` would rather wait than get no answer. */
const budgetedEvents = { check: { open: 5e6, decided: 0 }, test: { open: 150e6, decided: 1.5e6 } } as const;

/** Layers add two kinds of runs to each fault model, and nothing else can decide their promises. */
const layersFactor = 3;

/** An estimate of the cost of runs may be this much too high. */
const estimateMargin = 1.5;

function createBudgets(command: RunOptions['command'], { systems }: CheckReport): RunBudgets {
  const { open, decided } = budgetedEvents[command];
  const factor = systems.some(({ system }) => system && hasLayers(system)) ? layersFactor : 1;
  return {
    postponable: command === 'check' ? estimateMargin * factor * budgetedEvents.test.open : -1,
    open: { events: command === 'test' ? factor * open : open, needsAllSeeds: true },
    decided: { events: decided, needsAllSeeds: false },
  };
}

export interface RunOptions extends Pick<SystemSource, 'constants' | 'fileAs'> {
  readonly command: 'check' | 'test';
  readonly severities?: Severities | undefined;
  readonly play: Play;
}

/** The report with what the generated runs of its systems have shown. A file with errors has failed already. */
export async function addRuns(report: CheckReport, { command, severities, play, ...source }: RunOptions): Promise<CheckReport> {
  const { uri, text, ownFindings } = report;
  if (report.findings.some(({ severity }) => severity === 'error')) return report;
  const budgets = createBudgets(command, report);
  const systems: CheckedSystem[] = [];
  for (const checked of report.systems) {
    const runs = await judgeSystem({ ...source, text, code: checked.code }, checked, budgets, play);
    systems.push(runs ? { ...checked, runs, findings: [...checked.findings, ...runs.findings] } : checked);
  }
  return systems.some(({ runs }) => runs) ? reportOf(uri, text, ownFindings, systems, severities) : report;
}

/** Null if there is nothing to run. A user's program is never started unasked. */
async function judgeSystem(source: SystemSource, checked: CheckedSystem, budgets: RunBudgets, play: Play): Promise<RunJudgment | null> {
  const { code, system } = checked;
  if (!system || externalRuns(code).length > 0) return null;
  const gaps = listOpenGaps(checked).filter((gap) => fateOf(gap) === 'runs');
  const isOpen = (model: FaultModel | null): boolean => gaps.some((gap) => concernsModel(gap, model?.name ?? null));
  const models = [null, ...system.faultModels].filter((model) => isOpen(model) || budgets.decided.events > 0);
  const planned = models.flatMap((model) => planRuns(code, system, model));
  if (planned.length + gaps.length === 0) return null;

  const elaborated = elaborateRuns(source, system, planned);
  const playable = planned.flatMap((run): Playable | [] => {
    const expanded = elaborated.scenarios.get(run.scenario.name);
    return expanded ? { ...run, expanded } : [];
  });
  const caseOf = (model: FaultModel | null): Case => ({ code, system, model: model ?? undefined });
  const isHarmful = (each: Played): boolean => findWitness(caseOf(each.run.model), each) !== null;
  const player = new RunPlayer(system, { code: elaborated.code, constants: source.constants ?? {} }, play);
  const ofOpen = await player.playAll(
    playable.filter(({ model }) => isOpen(model)),
    budgets.open,
    isHarmful,
  );
  const others = ofOpen.some(isHarmful) ? [] : takeTurns(playable.filter(({ model }) => !isOpen(model)));
  const played = [...ofOpen, ...(await player.playAll(others, budgets.decided, isHarmful))];

  const found: Finding[] = [];
  for (const each of played.filter(isHarmful)) {
    const judged = caseOf(each.run.model);
    const witness = findWitness(judged, each)!;
    const described = await player.playSeeds(each.run, {
      seed: witness.verdict.seed ?? 1,
      runs: 1,
      limits: generatedLimits,
      summary: true,
    });
    found.push(reportWitness(judged, witness, described, listOpenGaps(checked).length === 0));
  }
  const evidence = models.filter(isOpen).map((model) => {
    const own = played.filter(({ run }) => run.model === model);
    return { model, runs: new Evidence(caseOf(model), own, planned.filter((run) => run.model === model).length) };
  });
  const findObstacle = (gap: GapId): RunObstacle | null => {
    const [first] = evidence.flatMap(({ model, runs }) => (concernsModel(gap, model?.name ?? null) && runs.findObstacle(gap)) || []);
    if (first !== 'budget') return first ?? null;
    if (ofOpen.some(isHarmful)) return 'interrupted';
    if (player.isCancelled) return 'cancelled';
    const needed = player.estimateCost(playable.filter(({ model }) => concernsModel(gap, model?.name ?? null)));
    return needed <= budgets.postponable ? 'postponed' : 'budget';
  };
  return {
    findings: found,
    obstacles: new Map(gaps.map((gap) => [identifyGap(gap), findObstacle(gap)])),
    counts: countRuns(system, played),
  };
}

/** The first run of each fault model comes before the second of any, and the one without faults after those. */
function takeTurns(runs: readonly Playable[]): Playable[] {
  const rankOf = (run: Playable): number => runs.filter(({ model }) => model === run.model).indexOf(run) + Number(run.model === null) / 2;
  return runs
    .map((run) => ({ run, rank: rankOf(run) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ run }) => run);
}

function countRuns({ faultModels }: System, played: readonly Played[]): RunJudgment['counts'] {
  return [null, ...faultModels].map((model) => ({
    faultModel: model?.name ?? null,
    runs: played.reduce((sum, each) => sum + (each.run.model === model ? countSeeds(each) : 0), 0),
  }));
}
