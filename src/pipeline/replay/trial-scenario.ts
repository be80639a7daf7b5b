import { nodesHitBy } from '../../analysis/replay/witness-faults.ts';
import { durationLiteral } from '../../base/units.ts';
import { probePlan } from '../../execution/simulator/services/probes.ts';
import type { Proposal, Replay, Trial } from '../../findings/replay.ts';
import type { OperationCode } from '../../language/model/code.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import type { FieldType, Type } from '../../language/model/types.ts';
import type { Draft } from './scenario-text.ts';
import { findAffordableTime } from './workloads.ts';

const second = 1e9;

export const manyMembers = 12;
const manyKeys = 8;
/** A fork leaves little to chance. In every other seed, its twins listen to both sides. */
const seedsOfForks = 4;

/** The scenario in which a deployment is called before, during and after the faults, until the deadlines of its properties. */
export function draftTrial(system: System, replay: Replay, trial: Trial): Omit<Draft, 'name' | 'under'> {
  const { faults, wait = 0 } = replay;
  const { start, calm, pace, properties, hasChaos } = trial;
  const deployment = system.deployments.find(({ called }) => called === trial.deployment) as Deployment;
  const affordable = findAffordableTime(system);
  const successes = properties === 'liveness' && !hasChaos ? expectSuccess(system, deployment, replay, pace) : [];
  // Most calls have to come after the faults and the failover, or those alone would fail half of them.
  const shortest = successes.length > 0 ? 5 * (calm + pace) : calm + 2 * pace;
  const duration = Math.ceil(Math.max(shortest, Math.min(calm + wait, affordable)) / second) * second;
  const isCostly = deployment.members.length > manyMembers || duration > 30 * pace;
  const usual = trial.proposals ? seedsOfForks : 10;
  const wanted = isCostly || (properties === 'liveness' && !hasChaos) ? 2 : usual;
  const chaos = hasChaos ? [`chaos(rate: ${Math.ceil((3 * 3600 * second) / pace)}/h, until: ${durationLiteral(calm)})`] : [];
  const operation = chooseOperation(system, deployment);
  const isStored = system.protocols[deployment.protocol]?.stores.some((line) => line.operation === operation?.name);
  const losses = replay.measure.kind === 'lost_writes' && isStored ? [`lost_writes(${deployment.called}.${operation?.name}) == 0`] : [];
  return {
    start,
    duration,
    faults,
    seeds: Math.max(1, Math.min(wanted, Math.floor(affordable / duration))),
    options: system.deployments.length > 1 && operation ? ['deployments: affected'] : [],
    actions: [...chaos, ...(operation && successes.length === 0 ? writeCalls(system, deployment, operation, replay, trial) : [])],
    expectations: [...successes, ...losses],
  };
}

/** Only for steady workloads between nodes that stay up, because other calls fail without a stop. */
function expectSuccess(system: System, { index, called }: Deployment, { faults }: Replay, pace: number): string[] {
  const lasting = faults.filter(({ lasts }) => typeof lasts !== 'number');
  const hit = nodesHitBy(system, lasting);
  const calls = system.workloads.flatMap(({ clients, calls: all }) =>
    all.filter(({ deployment }) => deployment === index).map((call) => ({ ...call, ends: [...clients, ...call.targets] })),
  );
  const areSteady = calls.every(({ rate, limit, start }) => (rate ?? 0) * pace >= second && limit === null && start <= pace);
  const isCut = lasting.some(({ kind }) => kind === 'partition' || kind === 'cut');
  if (!areSteady || isCut || calls.some(({ ends }) => nodeNames(system, ends).some((name) => hit.includes(name)))) return [];
  const judged = calls.filter(({ timeout }) => (timeout ?? 0) <= 3 * pace);
  return [...new Set(judged.map(({ operation }) => `success(${called}.${operation}) >= 50%`))];
}

/** The operation that probes call, or else the first that takes values. */
function chooseOperation(system: System, deployment: Deployment): OperationCode | undefined {
  const plan = probePlan(system, deployment);
  const probed = typeof plan === 'string' ? undefined : plan.keys[0]?.call.operation;
  const { operations = [] } = system.protocols[deployment.protocol] ?? {};
  const isPlain = ({ type }: FieldType): boolean => ['Int', 'String', 'Data', 'Bool'].includes(type.kind);
  const isWritable = (field: FieldType): boolean => isPlain(field) || field.type.kind === 'Optional';
  const asProbed = operations.find(({ name, fields }) => name === probed && fields.every(isWritable));
  return asProbed ?? operations.find(({ fields }) => fields.length > 0 && fields.every(isPlain));
}

/** A faulty server and a healthy one from each half call themselves, with one key and different values. */
function writeCalls(system: System, deployment: Deployment, { name, role, fields }: OperationCode, replay: Replay, trial: Trial): string[] {
  const { start, calm, pace, hasChaos } = trial;
  const servers = nodeNames(system, deployment.roles.find((each) => each.name === role)?.nodes ?? deployment.members);
  const hit = nodesHitBy(system, replay.faults);
  const healthy = servers.filter((server) => !hit.includes(server));
  const faulty = servers.find((server) => hit.includes(server));
  const callers = new Set([faulty, healthy[0], healthy.at(-1)].flatMap((server) => server ?? []));
  const calls = trial.proposals?.every(({ to }) => servers.includes(to)) ? trial.proposals : [...callers].map((to) => ({ from: to, to }));
  const begins = [start, ...replay.faults.map(({ at }) => start + at)];
  const steady = hasChaos ? [2, 3, 4, 5].map((step) => step * pace) : [];
  const around = begins.flatMap((time) => [time - pace / 4, time + 10e6, time + pace]);
  const times = [...new Set([...around, ...steady, calm + pace])].filter((time) => time > 0).sort((a, b) => a - b);
  const write = (time: number, { from, to }: Proposal, turn: number, key = 0): string => {
    const last = fields.findLast(({ type }) => type.kind !== 'Optional');
    const textOf = (field: FieldType): string =>
      field.type.kind === 'Optional' ? 'none' : writeValue(field.type, field === last, turn, key);
    const values = fields.map((field) => `${field.name}: ${textOf(field)}`);
    return `at ${durationLiteral(time)} call ${deployment.called}.${name}(${values.join(', ')}) from ${from} to ${to}`;
  };
  // Only some keys may belong to the faulty server, and only its last writes may be lost.
  const keys = Array.from({ length: fields.length > 1 && replay.measure.kind === 'lost_writes' ? manyKeys : 1 }, (_, key) => key);
  const last = Math.max(...begins) - 20e6;
  const ofFaulty = faulty !== undefined && last > 0 ? keys.map((key) => write(last, { from: faulty, to: faulty }, 0, key)) : [];
  return [...times.flatMap((time) => calls.map((call, turn) => write(time, call, turn))), ...ofFaulty];
}

function writeValue({ kind }: Type, isWritten: boolean, turn: number, key: number): string {
  if (kind === 'Bool') return `${turn % 2 === 0}`;
  if (isWritten) return 'unique';
  return kind === 'String' ? `"key${key}"` : `${key}`;
}
