import { WeakMemo } from '../../base/memo.ts';
import type { Expression, Parameter, ProtocolCode } from '../../language/model/code.ts';
import { deploymentEnvironment } from '../../language/model/environment.ts';
import { evaluate } from '../../language/model/evaluate/evaluate.ts';
import { isFixedSize, measuresCalls, payloadBytesOf, payloadsMadeBy } from '../../language/model/payloads.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import { ifEvaluable } from './expressions.ts';
import { mentioned, withDependencies } from './mentions.ts';

/** The sizes that a system gives to what a deployment sends. */
export interface StatedSizes {
  readonly isStated: boolean;
  /** The largest that is known before a run, in bytes. */
  readonly largest: number;
  /** Whether there are several, which can add up in one message. */
  readonly areMixed: boolean;
  /** Whether only the calls of scenarios have one. */
  readonly areOfScenarios: boolean;
}

const known = new WeakMemo<System, readonly StatedSizes[]>();

export function sizesOf(system: System, { index }: Deployment): StatedSizes {
  return known.get(system, () => system.deployments.map((deployment) => findSizes(system, deployment)))[index] as StatedSizes;
}

/** Whether the system has sizes or uplinks. */
export function countsBytes(system: System): boolean {
  return measuresCalls(system) || system.deployments.some((deployment) => sizesOf(system, deployment).isStated);
}

function listWrittenSizes(protocol: ProtocolCode): Expression[] {
  return [...protocol.messages.flatMap(({ payload }) => payload ?? []), ...payloadsMadeBy(protocol)];
}

const sizeParameters = new WeakMemo<ProtocolCode, readonly Parameter[]>();

/** The parameters that can give data a size. Those that only limit a block are left out. */
export function listSizeParameters(protocol: ProtocolCode): readonly Parameter[] {
  return sizeParameters.get(protocol, () => {
    const limits = mentioned(withDependencies(protocol, protocol.scaling), 'parameter');
    const sent = mentioned(withDependencies(protocol, listWrittenSizes(protocol)), 'parameter');
    return protocol.parameters.filter(({ name, type }) => type.kind === 'Size' && (sent.has(name) || !limits.has(name)));
  });
}

function findSizes(system: System, deployment: Deployment): StatedSizes {
  const protocol = system.protocols[deployment.protocol] as ProtocolCode;
  const written = listWrittenSizes(protocol);
  const fixed = written.flatMap((size) => fixedSize(system, deployment, size));
  const [ofWorkloads = [], ofScenarios = []] = [system.workloads, system.scenarios].map((owners) =>
    owners.flatMap(({ calls }) => calls.map((call) => (call.deployment === deployment.index ? payloadBytesOf(call) : 0))),
  );
  // A size that depends on a message is taken to come from the protocol's Size parameters, if it has any.
  const varies = fixed.length < written.length;
  const given = deployment.arguments.filter(({ name }) => varies && listSizeParameters(protocol).some((each) => each.name === name));
  const own = [...new Set([...fixed, ...given.map(({ value }) => value as number)]), ...ofWorkloads].filter((size) => size > 0);
  const sizes = [...own, ...ofScenarios.filter((size) => size > 0)];
  const areOfScenarios = own.length === 0 && sizes.length > 0;
  const largest = sizes.reduce((most, size) => Math.max(most, size), 0);
  return { largest, areMixed: sizes.length > 1, areOfScenarios, isStated: largest > 0 || (varies && given.length === 0) };
}

function fixedSize(system: System, deployment: Deployment, size: Expression): number[] {
  return isFixedSize(size) ? (ifEvaluable(() => [evaluate(size, deploymentEnvironment(system, deployment)) as number]) ?? []) : [];
}
