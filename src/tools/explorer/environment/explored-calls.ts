import { hasPart } from '../../../compiler/layout.ts';
import type { CallHandle, Program } from '../../../compiler/program.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import { uniqueValue } from '../../../language/model/payloads.ts';
import type { ScenarioCall } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';
import type { Type } from '../../../language/model/types.ts';
import type { Generator } from '../../../language/model/workload.ts';
import { listTargets } from '../../../theory/paths/nearest.ts';

/** One client's call. */
export interface ExploredCall {
  readonly call: ScenarioCall;
  readonly handle: CallHandle;
  /** The calls that must be answered before this one is made. */
  readonly after: readonly number[];
}

/** The calls that an exploration makes, one for each client of each `call`. */
export function exploredCalls(system: System, { calls }: Exploration, programs: readonly Program[]): readonly ExploredCall[] {
  const made: ExploredCall[] = [];
  for (const [line, call] of calls.entries()) {
    const earlier = call.follows ? (calls[line - 1]?.clients.length ?? 0) : 0;
    const after = made.slice(made.length - earlier).map(({ handle }) => handle.id);
    const program = programs[call.deployment] as Program;
    const operation = program.operations.findIndex(({ name }) => name === call.operation);
    const { fields } = program.operations[operation] as Program['operations'][number];
    for (const client of call.clients) {
      const id = made.length;
      const values = fields.map(({ name, type }) => {
        const generator = call.arguments.find((argument) => argument.name === name)?.generator;
        return generator ? argumentOf(generator, type, id, program) : null;
      });
      const handle = { id, operation, fields: program.makeOperation(operation, values), client, deployment: call.deployment };
      made.push({ call: call.isNearest ? { ...call, targets: listTargets(system, call, client) } : call, handle, after });
    }
  }
  return made;
}

/** Whether the value of an argument is the same in every run. */
export function isFixed(generator: Generator): boolean {
  return generator.kind === 'data' ? isFixed(generator.of) : generator.kind === 'constant' || generator.kind === 'unique';
}

function argumentOf(generator: Generator, type: Type, id: number, program: Program): unknown {
  switch (generator.kind) {
    case 'constant':
      return program.fromValue(generator.value, type);
    case 'unique':
      return uniqueValue(generator, id + 1);
    case 'data': {
      const value = argumentOf(generator.of, generator.type, id, program) as number | string;
      return program.fromValue({ kind: 'data', type: generator.type, value }, type);
    }
    default:
      throw new Error(`the argument of an explored call is drawn (${generator.kind})`);
  }
}

/** Whether a message may carry a call to another node, which can then answer it. Records are not looked into, so they count too. */
export function passesCalls(programs: readonly Program[]): boolean {
  const mayCarry = (type: Type): boolean => hasPart(type, ({ kind }) => kind === 'Call' || kind === 'Record');
  return programs.some(({ messages }) => messages.some(({ fields }) => fields.some(({ type }) => mayCarry(type))));
}
