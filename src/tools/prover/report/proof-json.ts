import { locationOf } from '../../../output/report/json.ts';
import type { Proofs, Stopped } from '../../../output/report/json-report.ts';
import type { SourceLocator } from '../../../output/report/sources.ts';
import type { ProofResult, Suggestion } from '../result.ts';

/** The document of `dsys prove --format json`. */
export function proofsJson(
  results: readonly ProofResult[],
  suggestions: readonly Suggestion[],
  stopped: Stopped,
  version: string,
  places: SourceLocator,
): Proofs {
  const proofs = results.map(({ span, failures, refusal, sizeWarning: _, ...result }) => ({
    ...result,
    ...locationOf(span, places),
    failures: failures.map(({ claim, step, span: at, counterexample: found, run }) => ({
      claim,
      step,
      ...locationOf(at, places),
      counterexample: found && { ...found, approximated: found.approximated.map((each) => locationOf(each, places)) },
      ...(run && { run }),
    })),
    refusal: refusal && { message: refusal.message, ...locationOf(refusal.span, places) },
  }));
  return { format: 'dsys-proofs', version: 1, tool: { name: 'dsys', version }, stopped, proofs, suggestions };
}
