import { countedMessages } from '../../../analysis/checks/lint/counted-messages.ts';
import { isLibraryUri } from '../../../base/source.ts';
import type { ScenarioResult } from '../../../execution/simulator/result.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { System } from '../../../language/model/system.ts';
import { defaultLimits, type RunLimits, type RunReport, type RunRequest } from '../../../pipeline/api.ts';
import { PreparedSystem } from '../../../pipeline/prepared-system.ts';
import type { WorkerCoordinator } from '../../../pipeline/workers/exploration/worker-group.ts';
import { CannotExplore } from '../environment/cannot-explore.ts';
import { protocolsOf } from '../environment/explored-code.ts';
import { unsupportedFeatures } from '../environment/unsupported.ts';
import { explore } from '../explore.ts';
import { resultOf } from '../output/result.ts';
import { startingAfter } from '../output/step-through.ts';
import type { CheckpointStore } from '../search/checkpoint.ts';
import { excessiveFanOut } from '../search/fan-out.ts';

export type ExploreRequest = Pick<RunRequest, 'code' | 'constants' | 'scenarios' | 'hunt' | 'after'> & {
  /** Replaces the seed of a hunt. */
  readonly seed?: number | null;
  readonly trace?: boolean;
  readonly maxStates?: number;
  readonly limits?: Pick<RunLimits, 'statesMb'>;
  /** Provides more workers for a large search. */
  readonly coordinator?: WorkerCoordinator | null;
  readonly checkpoints?: CheckpointStore | null;
};

/** Model-checks the explorations that a request names, in the calling thread. */
export function runExplorations(
  request: ExploreRequest,
  shouldStop: (states: number) => boolean = () => false,
  prepared: PreparedSystem = new PreparedSystem({ code: request.code }, request.constants),
): RunReport {
  const { scenarios, trace = false, maxStates, coordinator = null, checkpoints = null, limits = defaultLimits, after = [] } = request;
  const { system, findings, programs } = prepared;
  if (!system || 'code' in programs) return { results: [], findings: 'code' in programs ? [programs] : findings, stopped: 'no' };
  const wanted = system.explorations
    .filter(({ name }) => scenarios.length === 0 || scenarios.includes(name))
    .map((each) => ({ ...each, hunt: request.hunt || each.hunt, seed: request.seed ?? each.seed }));
  const refused = wanted.flatMap((exploration) => unsupportedFeatures(system, exploration));
  if (refused.length > 0) return { results: [], findings: refused, stopped: 'no' };
  const results: ScenarioResult[] = [];
  const unsupported: Finding[] = [];
  for (const exploration of wanted) {
    try {
      const tooLarge = excessiveFanOut(system, programs, exploration);
      unsupported.push(...tooLarge);
      if (tooLarge.length > 0) continue;
      const { exploration: searched, prefixIn } =
        after.length > 0 ? startingAfter(system, programs, exploration, after) : { exploration, prefixIn: undefined };
      const options = { shouldStop, maxStates, coordinator, checkpoints, maxBytes: limits.statesMb * 1e6, prefixIn };
      const explored = explore(system, programs, searched, options);
      const result = resultOf(system, searched, explored, trace);
      results.push(explored.limits.duplicates === 0 ? assumingNoDuplicates(system, result) : result);
    } catch (error) {
      if (!(error instanceof CannotExplore)) throw error;
      const message = `\`${exploration.name}\` can't be explored: ${error.message}`;
      unsupported.push({ code: 'DS1090', severity: 'error', span: exploration.nameSpan, message });
    }
  }
  return { results, findings: unsupported, stopped: results.find(({ stopped }) => stopped !== 'no')?.stopped ?? 'no' };
}

/** Most explorations have no duplicates, so a pass mentions that only if the user's protocol counts messages (DS4027). */
function assumingNoDuplicates(system: System, result: ScenarioResult): ScenarioResult {
  const { explored, passed } = result;
  if (!passed || explored?.ending !== 'all') return result;
  if (
    protocolsOf(system)
      .flatMap(countedMessages)
      .every(({ span }) => isLibraryUri(span.uri))
  )
    return result;
  return { ...result, explored: { ...explored, assumed: [...(explored.assumed ?? []), 'no message arrives twice (see DS4027)'] } };
}
