import { Memo } from '../../../base/memo.ts';
import { fingerprintOf } from '../../../language/model/fingerprint.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import { PreparedSystem } from '../../../pipeline/prepared-system.ts';
import type { StepThroughView } from '../../../pipeline/step-view.ts';
import { CannotExplore } from '../environment/cannot-explore.ts';
import { unsupportedFeatures } from '../environment/unsupported.ts';
import { stepViewAfter } from '../output/step-through.ts';
import { excessiveFanOut } from '../search/fan-out.ts';

/** Only the latest system is kept: stepping through an exploration asks for it at every step. */
const prepared = new Memo<PreparedSystem>(1);

/** The view after a path through an exploration, or before its last step. Null if the exploration is not supported. */
export function stepViewOf(code: SystemCode, exploration: string, path: readonly string[], stopsBefore = false): StepThroughView | null {
  const { system, programs } = prepared.get(fingerprintOf(code), () => new PreparedSystem({ code }, {}));
  const wanted = system?.explorations.find(({ name }) => name === exploration);
  if (!system || !wanted || 'code' in programs || unsupportedFeatures(system, wanted).length > 0) return null;
  try {
    if (excessiveFanOut(system, programs, wanted).length > 0) return null;
    return stepViewAfter(system, programs, wanted, path, stopsBefore);
  } catch (error) {
    if (error instanceof CannotExplore) return null;
    throw error;
  }
}
