import type { CallHandle, Program } from '../../../compiler/program.ts';
import type { Data } from '../../../compiler/runtime/data.ts';
import type { ScenarioCall } from '../../../language/model/scenario.ts';
import type { Value } from '../../../language/model/values.ts';
import type { Calls } from './calls.ts';

/**
 * Converts the calls of a run into scenario calls, with the arguments that were drawn and the target of each attempt. A
 * scenario that has these calls instead of the workloads repeats the run, unless two events fall on the same
 * nanosecond.
 */
export function loggedCalls(calls: Calls): ScenarioCall[] {
  return [...Map.groupBy(calls.attempts ?? [], ({ call }) => call)].map(([call, attempts]) => {
    const nodes = attempts.map(({ target }) => target);
    const { host, client, call: asked } = call.caller;
    return {
      at: call.invokedAt,
      span: asked.span,
      clients: [client],
      operation: host.program.operations[call.operation]?.name ?? '',
      deployment: call.deployment,
      arguments: givenArguments(host.program, call, asked),
      // Targets are used in turn, so a single entry is enough if all attempts went to the same node.
      targets: nodes.every((node) => node === nodes[0]) ? nodes.slice(0, 1) : nodes,
      inTurn: !nodes.every((node) => node === nodes[0]),
      timeout: asked.timeout,
      retries: asked.retries,
      ...(asked.fails && { fails: asked.fails }),
    };
  });
}

/** The actual arguments of a call, as constants. */
export function givenArguments(
  program: Program,
  { operation, fields }: CallHandle,
  asked: Pick<ScenarioCall, 'arguments'>,
): ScenarioCall['arguments'] {
  const values = program.fieldsOfOperation(operation, fields);
  return (program.operations[operation]?.fields ?? []).map(({ name }, at) => {
    const written = asked.arguments.find((argument) => argument.name === name)?.generator;
    // Generated arguments are numbers or strings, which have the same representation as constants and at run time.
    const value: Value =
      written?.kind === 'data' ? { kind: 'data', type: written.type, value: (values[at] as Data).value as Value } : (values[at] as Value);
    return { name, generator: written?.kind === 'constant' ? written : { kind: 'constant', value } };
  });
}
