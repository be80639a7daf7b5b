import { type Program, RuntimeFailure } from '../../compiler/program.ts';
import type { Scenario } from '../../language/model/scenario.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import { ProgramFailure } from './foreign-program.ts';
import { LimitReached } from './limits.ts';
import { handlerSpan } from './places.ts';
import type { RunError } from './result.ts';

/**
 * Converts the exception that ended a run into a reportable error. `actor` is the node that was running code of
 * `deployment`. An exception that isn't the specification's fault is a bug in dsys, and is rethrown.
 */
export function errorOf(failure: unknown, scenario: Scenario, actor: string, deployment: Deployment | null, time: number): RunError {
  const index = deployment?.index ?? -1;
  if (failure instanceof RuntimeFailure) {
    const { message, span, kind, missing } = failure;
    return { message, span, node: actor, time, kind, deployment: index, ...(missing && { missing }) };
  }
  if (failure instanceof ProgramFailure) {
    const { message, fault } = failure;
    const kind = fault === 'loops' || fault === 'floods' || fault === 'memory' ? 'limit' : 'error';
    return { message, span: deployment?.nameSpan ?? scenario.nameSpan, node: actor, time, kind, deployment: index, fault };
  }
  if (failure instanceof LimitReached) {
    const { message, span } = failure;
    // A limit of the whole run isn't the fault of the node that happens to act.
    if (!span) return { message, span: scenario.nameSpan, node: '', time, kind: 'limit', deployment: -1 };
    return { message, span, node: actor, time, kind: 'limit', deployment: index };
  }
  if (failure instanceof RangeError) {
    const span = deployment?.nameSpan ?? scenario.nameSpan;
    return { message: 'a handler ran out of memory or stack', span, node: actor, time, kind: 'limit', deployment: index };
  }
  throw failure;
}

/** Too many steps at the same instant; points to the handler that acted last, if there was one. */
export function endlessInstant(
  system: System,
  acting: { readonly deployment: Deployment; readonly program: Program } | null,
  trigger: 'message' | 'timeout' | 'operation' | 'local',
  index: number,
  steps: number,
): LimitReached {
  const causes = system.deployments.some(({ uses }) => uses.length > 0)
    ? 'messages to `self`, timers with no delay, or protocols on one node that keep calling each other'
    : 'messages to `self` or timers with no delay';
  const message = `time stands still after ${steps} steps at the same instant, caused by ${causes}`;
  if (!acting) return new LimitReached(message, null);
  const { deployment, program } = acting;
  const names = {
    message: program.messages,
    operation: program.operations,
    timeout: program.timers.map((name) => ({ name })),
    local: program.localTriggers,
  };
  const name = names[trigger][index]?.name ?? '';
  return new LimitReached(`${message} (last: \`${name}\`)`, handlerSpan(system, deployment, trigger, name));
}
