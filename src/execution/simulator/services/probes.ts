import type { Payload } from '../../../compiler/program.ts';
import type { OperationCode } from '../../../language/model/code.ts';
import type { Scenario } from '../../../language/model/scenario.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import type { Type } from '../../../language/model/types.ts';
import type { Generator, WorkloadCall } from '../../../language/model/workload.ts';
import { ArgumentSource } from '../clients/call-streams.ts';
import type { Call, Caller, Calls } from '../clients/calls.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import { AnswerTimes } from './answer-times.ts';

export type ProbeCall = Pick<WorkloadCall, 'operation' | 'arguments'>;

/** How to probe one key. */
export interface KeyPlan {
  readonly call: ProbeCall;
  /** A write that must be acknowledged before `call` has something to read. */
  readonly setup?: ProbeCall;
}

/** The calls with which a run finds out whether a deployment serves. */
export interface ProbePlan {
  readonly servers: readonly number[];
  /** The deployment serves only while it answers for all of them. */
  readonly keys: readonly KeyPlan[];
}

/** The usual names of an operation that changes state. Others can be harmful, like `Stop`, or too easy, like a local read. */
const writeNames: readonly string[] = ['Write', 'Put', 'Submit'];

/** The usual names of an operation that reads a key. */
const readNames: readonly string[] = ['Read', 'Get'];

/** A key with this name is used up by the first call, so probes with a fixed key would fail from then on. */
const singleUseKey = 'coin';

/** For an operation that takes only a Bool. A vote for `false` could be answered with `false`, which reports a failure. */
const vote: Generator = { kind: 'constant', value: true };

/** Keys can belong to different shards. One is probed for each node of the largest role, up to this limit. */
const maxKeys = 8;

/** How to probe a deployment, or why that is impossible. */
export function probePlan(system: System, deployment: Deployment): ProbePlan | string {
  const { operations = [], stores = [] } = system.protocols[deployment.protocol] ?? {};
  const name = `\`${deployment.called}\``;
  if (operations.length === 0) return `${name} has no operation that a probe could call`;
  const called = system.workloads.flatMap(({ calls }) => calls).filter((call) => call.deployment === deployment.index);
  const candidates = [
    ...stores.map((line) => line.operation),
    ...called.map((call) => call.operation),
    ...(operations.length === 1 ? operations.map((only) => only.name) : writeNames),
  ];
  for (const operation of candidates.flatMap((candidate) => operations.filter((each) => each.name === candidate))) {
    const servers = deployment.roles.find((role) => role.name === operation.role)?.nodes ?? deployment.members;
    const stored = stores.find((line) => line.operation === operation.name)?.field;
    const given = called.find((call) => call.operation === operation.name)?.arguments;
    const written = stored ?? operation.fields.at(-1)?.name;
    const isVote = stored === undefined && signatureOf(operation.fields) === `${written}: Bool`;
    const argumentsFor = (key: number): WorkloadCall['arguments'] =>
      operation.fields.flatMap(({ name, type }) => {
        const generator = name === written ? (uniqueValue(type) ?? (isVote ? vote : null)) : keyValue(type, key);
        return generator === null ? [] : [{ name, generator }];
      });
    const isComplete = argumentsFor(0).length === operation.fields.length;
    const isGiven = given !== undefined && (stored === undefined || !isComplete);
    if (!isGiven && !isComplete) continue;
    const keyFields = operation.fields.filter(({ name }) => name !== written);
    if (!isGiven && keyFields.some(({ name }) => name === singleUseKey)) continue;
    const hasKey = isComplete && keyFields.some(({ type }) => type.kind !== 'String');
    const shards = Math.max(servers.length, ...deployment.roles.map(({ nodes }) => nodes.length));
    const count = hasKey ? Math.min(shards, maxKeys) : 1;
    const writes = isGiven ? [given] : Array.from({ length: count }, (_, key) => argumentsFor(key));
    const keys: KeyPlan[] = writes.map((each) => ({ call: { operation: operation.name, arguments: each } }));
    const read = operations.find(
      ({ name, role, fields }) => readNames.includes(name) && role === operation.role && signatureOf(fields) === signatureOf(keyFields),
    );
    if (!hasKey || read === undefined) return { servers, keys };
    // A store can accept new values when it can no longer read old ones, so one more key is written at the start and then only read.
    const setup: ProbeCall = { operation: operation.name, arguments: argumentsFor(count) };
    const call: ProbeCall = { operation: read.name, arguments: setup.arguments.filter(({ name }) => name !== written) };
    return { servers, keys: [...keys, { call, setup }] };
  }
  return planBroadcast(operations, deployment) ?? `dsys doesn't know how to probe ${name}, so add a workload that calls it`;
}

/** For `Publish(data: Data)`, which broadcasts share. Further fields must be optional. */
function planBroadcast(operations: readonly OperationCode[], { members }: Deployment): ProbePlan | null {
  const [data, ...rest] = operations.find(({ name, role }) => name === 'Publish' && role === null)?.fields ?? [];
  if (data?.type.kind !== 'Data' || rest.some(({ type }) => type.kind !== 'Optional')) return null;
  const omitted = rest.map(({ name }) => ({ name, generator: { kind: 'constant', value: null } as const }));
  const call: ProbeCall = { operation: 'Publish', arguments: [{ name: data.name, generator: uniqueValue(data.type)! }, ...omitted] };
  return { servers: members, keys: [{ call }] };
}

function signatureOf(fields: readonly { readonly name: string; readonly type: Type }[]): string {
  return fields.map(({ name, type }) => `${name}: ${type.kind}`).join();
}

function uniqueValue(type: Type): Generator | null {
  if (type.kind === 'Int' || type.kind === 'String') return { kind: 'unique', of: type.kind };
  return type.kind === 'Data' ? { kind: 'data', type: { kind: 'Int' }, of: { kind: 'unique', of: 'Int' } } : null;
}

function keyValue(type: Type, key: number): Generator | null {
  if (type.kind === 'Int' || type.kind === 'String') return { kind: 'constant', value: type.kind === 'Int' ? key : 'probe' };
  return type.kind === 'Data' ? { kind: 'data', type: { kind: 'Int' }, of: { kind: 'constant', value: key } } : null;
}

/** The time between two probes in ns, which is also the precision of the measurement. */
export function probeInterval({ duration, earliestEnd = duration, probe_interval }: Scenario): number {
  return probe_interval ?? Math.min(Math.max(Math.floor(earliestEnd / 1000), 1e7), 1e8);
}

/** One server that calls itself at a fixed interval. It needs no client node, and it shows on which side of a partition calls succeed. */
export class Probe implements Caller {
  readonly call: Caller['call'];
  readonly operation: number;
  /** What became of the latest call, or `resting` if it was answered and the calls since then were skipped. */
  state: 'unanswered' | 'answered' | 'resting' = 'unanswered';
  readonly answers: AnswerTimes;
  /** The shortest time that a call took, in ns, even if it reported a failure. */
  quickestReply = Number.POSITIVE_INFINITY;
  /** The time of the latest answer to one of its own calls. */
  answeredAt = -1;
  /** Whether the latest reply reported a failure. */
  isRefused = false;
  private quickestAnswer = Number.POSITIVE_INFINITY;
  private sentAt = -1;
  /** The servers that it calls for. Its answers count as theirs too. */
  spared: readonly Probe[] = [];
  private isSpared = false;
  /** When it began to call for itself again while it was being served, until its first answer. Otherwise -1. */
  private tookOverAt = -1;
  private readonly next: () => Payload;

  constructor(
    private readonly calls: Calls,
    readonly host: DeploymentHost,
    readonly client: number,
    call: ProbeCall,
    private readonly onAnswer?: () => void,
  ) {
    this.operation = host.program.operations.findIndex(({ name }) => name === call.operation);
    this.call = { span: host.deployment.nameSpan, timeout: null, retries: 0, arguments: call.arguments };
    this.answers = new AnswerTimes(probeInterval(calls.kernel.scenario));
    const random = calls.kernel.random(`probe ${host.index} ${client}`);
    const source = new ArgumentSource(host.program, this.operation, call, random, calls.unique);
    this.next = () => source.next();
  }

  send(): void {
    this.state = 'unanswered';
    this.sentAt = this.calls.kernel.now;
    if (this.isSpared) this.tookOverAt = this.answers.reaches(this.sentAt) ? this.sentAt : -1;
    this.isSpared = false;
    if (!this.calls.kernel.status.isDown(this.client)) this.calls.probe(this, this.next());
  }

  /** Skips a call, because another server makes it. */
  standBy(): void {
    this.state = 'resting';
    this.isSpared = true;
    this.spared = [];
  }

  /** Skips a call and counts it as answered. */
  rest(): void {
    this.state = 'resting';
    this.answers.add(this.calls.kernel.now);
  }

  target(): number {
    return this.client;
  }

  /** `false` and `none` are how operations report a failure. */
  ended({ invokedAt, answeredAt, result }: Call): void {
    this.quickestReply = Math.min(this.quickestReply, this.calls.kernel.now - invokedAt);
    const type = this.host.program.operations[this.operation]?.result;
    const hasFailed = result === false || (type?.kind === 'Optional' && result === null);
    this.isRefused = answeredAt < 0 || hasFailed;
    if (this.isRefused) return;
    if (this.isSeamless(answeredAt)) this.answers.extendTo(answeredAt);
    else this.answers.add(answeredAt);
    for (const other of this.spared) other.answers.add(answeredAt);
    this.answeredAt = answeredAt;
    this.tookOverAt = -1;
    this.quickestAnswer = Math.min(this.quickestAnswer, answeredAt - invokedAt);
    if (invokedAt === this.sentAt) this.state = 'answered';
    this.onAnswer?.();
  }

  /** A server that takes over has no calls on their way. Its wait for the first answer is no outage unless it is longer than usual. */
  private isSeamless(answeredAt: number): boolean {
    return this.tookOverAt >= 0 && answeredAt - this.tookOverAt <= 1.5 * this.quickestAnswer + this.answers.rhythm;
  }
}
