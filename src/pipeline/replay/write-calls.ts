import { replicationLag as lag } from '../../analysis/replay/trials.ts';
import { nodesHitBy } from '../../analysis/replay/witness-faults.ts';
import { setText } from '../../base/set-text.ts';
import { durationLiteral } from '../../base/units.ts';
import { probePlan } from '../../execution/simulator/services/probes.ts';
import type { Leader, ReplayFault } from '../../findings/replay.ts';
import type { OperationCode } from '../../language/model/code.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import type { Type } from '../../language/model/types.ts';

/** Above the values that workloads write with `unique`. */
const firstValue = 1_000_000;

export interface LastWrites {
  readonly actions: readonly string[];
  readonly expectation: string;
}

/**
 * Lines that write to each failing member just before it fails. Messages that a node has sent outlive its crash, so a short
 * cut stands for the replication lag. Null if no member fails, or if the protocol doesn't say where it stores writes.
 * @param earlier how many writes the scenario has made before. Those may be lost for another reason, so they must not decide.
 */
export function lastWrites(
  system: System,
  deployment: Deployment,
  faults: readonly ReplayFault[],
  start: number,
  earlier: number = 0,
): LastWrites | null {
  const write = findWrite(system, deployment);
  if (write === null) return null;
  const hit = nodesHitBy(system, faults);
  const isCutOff = faults.some(({ kind }) => kind === 'partition' || kind === 'omission');
  const servers = deployment.roles.find(({ name }) => name === write.role)?.nodes ?? deployment.members;
  const members = nodeNames(system, servers).filter((name) => isCutOff || hit.includes(name));
  if (members.length === 0) return null;
  const operation = `${deployment.called}.${write.name}`;
  const time = isCutOff ? start + lag / 2 : start - lag / 2;
  const writers = members.flatMap((member) => Array<string>(1 + earlier).fill(member));
  const calls = writers.map((member, at) => writeCall(deployment, write, member, time, earlier + at));
  const sides = [true, false].map((isHit) => nodeNames(system, deployment.members).filter((name) => hit.includes(name) === isHit));
  const lagging = `at ${durationLiteral(start - lag)} cut(${sides.map((side) => `{${side.join(', ')}}`).join(', ')}, for: ${durationLiteral(lag)})`;
  // A member that loses its disk loses writes without any lag.
  const lags = !isCutOff && sides.every(({ length }) => length > 0) && !faults.some((fault) => 'loses' in fault && fault.loses === 'all');
  return {
    actions: [...(lags ? [lagging] : []), ...calls],
    expectation: `lost_writes(${operation}) ${earlier > 0 ? '<=' : '=='} ${earlier}`,
  };
}

/** Lines that give each absent member a write, just before it leaves, which the rivals that stay don't get. */
export function leaveBehind(system: System, deployment: Deployment, { absent, behind }: Leader, time: number): string[] {
  const write = findWrite(system, deployment);
  if (!write || !behind) return [];
  return [
    `at ${durationLiteral(time - lag)} cut(${setText(absent)}, ${setText(behind)}, for: ${durationLiteral(lag)})`,
    ...absent.map((member, at) => writeCall(deployment, write, member, time - lag / 2, at)),
  ];
}

function writeCall({ called }: Deployment, write: OperationCode, member: string, time: number, number: number): string {
  const values = write.fields.map(({ name, type }) => `${name}: ${valueText(type, number)}`);
  return `at ${durationLiteral(time)} call ${called}.${write.name}(${values.join(', ')}) from ${member} to ${member}`;
}

/** The operation of the protocol's `stores` line, if its values are plain. */
export function findWrite(system: System, deployment: Deployment): OperationCode | null {
  const protocol = system.protocols[deployment.protocol];
  const write = protocol?.operations.find(({ name }) => name === protocol.stores?.[0]?.operation);
  return write?.fields.every(({ type }) => ['Int', 'String', 'Data'].includes(type.kind)) ? write : null;
}

/** Lines in which every server is called at each of these times, for a deployment that no workload calls. */
export function writesOfAll(system: System, deployment: Deployment, times: readonly number[]): string[] {
  const plan = probePlan(system, deployment);
  const call = typeof plan === 'string' ? undefined : plan.keys[0]?.call;
  if (typeof plan === 'string' || call === undefined) return [];
  const servers = `{${nodeNames(system, plan.servers).join(', ')}}`;
  const values = call.arguments.map(({ name }) => `${name}: unique`).join(', ');
  return times.map(
    (time) => `at ${durationLiteral(time)} call ${deployment.called}.${call.operation}(${values}) from ${servers} to any(${servers})`,
  );
}

function valueText({ kind }: Type, at: number): string {
  if (kind === 'Data') return 'unique';
  return kind === 'Int' ? `${firstValue + at}` : `"last${at}"`;
}
