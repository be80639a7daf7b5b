import { WeakMemo } from '../../base/memo.ts';
import { type FunctionName, functions, isRunFunction } from './builtins/functions.ts';
import type { Expression, ProtocolCode } from './code.ts';
import { deploymentEnvironment } from './environment.ts';
import { EvaluationError, evaluate } from './evaluate/evaluate.ts';
import { accessOf } from './network/access.ts';
import { payloadText } from './network/message-size.ts';
import type { Deployment, System } from './system.ts';
import { someExpression, walkStatements } from './walk.ts';
import type { Generator, WorkloadCall } from './workload.ts';

/** The value of `unique` or `payload(…)` with this number. */
export function uniqueValue({ of, bytes, cpu }: Extract<Generator, { kind: 'unique' }>, number: number): number | string {
  if (bytes !== undefined) return payloadText(number, bytes, cpu);
  return of === 'Int' ? number : `v${number}`;
}

/** The `payload(…)` arguments of a call. */
export function listPayloads(call: Pick<WorkloadCall, 'arguments'>): Extract<Generator, { kind: 'unique' }>[] {
  return call.arguments.flatMap(({ generator }) => {
    const inner = generator.kind === 'data' ? generator.of : generator;
    return inner.kind === 'unique' && inner.bytes !== undefined ? inner : [];
  });
}

/** The bytes of the `payload(…)` arguments of a call. */
export function payloadBytesOf(call: Pick<WorkloadCall, 'arguments'>): number {
  return listPayloads(call).reduce((sum, { bytes = 0 }) => sum + bytes, 0);
}

/** Whether the `payload` of a message is known before a run. */
export function isFixedSize(payload: Expression): boolean {
  const needsRun = (name: string): boolean => Object.hasOwn(functions, name) && isRunFunction(name as FunctionName);
  return !someExpression(payload, (part) => part.kind === 'local' || (part.kind === 'intrinsic' && needsRun(part.name)));
}

type Code = Pick<ProtocolCode, 'handlers' | 'functions'>;

const made = new WeakMemo<Code, (readonly Expression[])[]>();

/** The size of each `payload(…)` in handlers and functions. */
export function payloadsMadeBy(code: Code): readonly Expression[] {
  return listPayloadArguments(code).map(([size]) => size!);
}

function listPayloadArguments(code: Code): (readonly Expression[])[] {
  return made.get(code, () => {
    const found: (readonly Expression[])[] = [];
    const visit = (part: Expression): void => {
      if (part.kind === 'intrinsic' && part.name === 'payload') found.push(part.arguments);
    };
    for (const { body } of [...code.handlers, ...code.functions]) walkStatements(body, () => {}, visit);
    return found;
  });
}

/** Whether a call or a handler of the system uses `payload(…)`. */
function hasPayloadValues({ workloads, scenarios, protocols }: System): boolean {
  const isCalled = [...workloads, ...scenarios].some(({ calls }) => calls.some((call) => payloadBytesOf(call) > 0));
  return isCalled || protocols.some((protocol) => payloadsMadeBy(protocol).length > 0);
}

/** Whether calls and answers are as large as their values. Without payloads and uplinks, each value counts as a scalar. */
export function measuresCalls(system: System): boolean {
  return accessOf(system).isLimited || hasSchemes(system) || hasPayloadValues(system);
}

const withSchemes = new WeakMemo<System['groups'], boolean>();

export function hasSchemes({ groups }: System): boolean {
  return withSchemes.get(groups, () => groups.some(({ attributes }) => attributes.signatures !== undefined));
}

export function hasBundles({ workloads }: System): boolean {
  return workloads.some(({ calls }) => calls.some(({ bundle }) => bundle !== undefined));
}

export function hasPayloadCpu({ workloads, scenarios, protocols }: System): boolean {
  const isCalled = [...workloads, ...scenarios].some(({ calls }) => calls.flatMap(listPayloads).some(({ cpu }) => cpu !== undefined));
  return isCalled || protocols.some((protocol) => listPayloadArguments(protocol).some(({ length }) => length > 1));
}

/** Whether signatures, payloads or messages take time on the `cores` of nodes. */
export function usesCores(system: System): boolean {
  return coreUsers.get(
    system,
    () => hasSchemes(system) || hasPayloadCpu(system) || system.deployments.some((each) => hasMessageCpu(system, each)),
  );
}

const coreUsers = new WeakMemo<System, boolean>();

function hasMessageCpu(system: System, deployment: Deployment): boolean {
  return system.protocols[deployment.protocol]!.messages.some(({ cpu }) => cpu !== undefined && !isZero(cpu, system, deployment));
}

function isZero(cpu: Expression, system: System, deployment: Deployment): boolean {
  if (!isFixedSize(cpu)) return false;
  try {
    return evaluate(cpu, deploymentEnvironment(system, deployment)) === 0;
  } catch (error) {
    if (error instanceof EvaluationError) return false;
    throw error;
  }
}
