import { nodesHitBy } from '../../analysis/replay/witness-faults.ts';
import { isLibraryUri } from '../../base/source.ts';
import { durationLiteral } from '../../base/units.ts';
import { type Drill, isCall, type Replay, type Trial } from '../../findings/replay.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import type { Draft, WrittenScenario } from './scenario-text.ts';

const maxKeys = 8;
const minCalls = 20;

/** When reads follow a write, as shares of the time until the next one. */
const readDelays: readonly number[] = [0.002, 0.1, 0.9];

/** The scenario that tests the promise of a requirement. Null if it would have nothing to measure. */
export function draftDrill(
  system: System,
  replay: Replay,
  trial: Trial,
  drill: Drill,
): (Omit<Draft, 'name' | 'under'> & Pick<WrittenScenario, 'imports'>) | null {
  const deployment = system.deployments.find(({ called }) => called === trial.deployment) as Deployment;
  const calls = drill.write === null ? drill.steps : new DrillCalls(system, deployment, replay, trial, drill).list(drill.write);
  const hasCalls = calls.some(isCall);
  const duration = trial.calm + (replay.wait ?? 0);
  if (!hasCalls && lacksWorkload(system, deployment, drill, duration)) return null;
  return {
    start: trial.start,
    duration,
    faults: replay.faults,
    seeds: drill.seeds,
    options: hasCalls ? ['workloads: none'] : [],
    actions: [...calls, ...drill.faults],
    expectations: drill.expectation === null ? [] : [drill.expectation],
    imports: listImports(system, drill),
  };
}

/** A metric of an operation fails if no call of it ends in the run. */
function lacksWorkload(system: System, { index, called, protocol }: Deployment, { expectation }: Drill, duration: number): boolean {
  const measured = system.protocols[protocol]?.operations.filter(({ name }) => expectation?.includes(`(${called}.${name})`)) ?? [];
  const calls = system.workloads.flatMap((workload) => workload.calls).filter(({ deployment }) => deployment === index);
  const frequent = calls.filter(({ start, rate }) => start < duration / 2 && (rate === null || rate * duration >= minCalls * 1e9));
  return measured.some(({ name }) => !frequent.some(({ operation }) => operation === name));
}

function listImports({ specifications }: System, { imported, expectation }: Drill): string[] {
  const [wanted] = imported?.split(' ') ?? [];
  if (wanted === undefined || !expectation?.includes(`(${wanted})`)) return [];
  return specifications.some(({ name, span }) => name === wanted && isLibraryUri(span.uri)) ? [] : [`import ${imported}`];
}

/** Servers call themselves, so that no call depends on a client's links. */
class DrillCalls {
  private readonly hit: readonly string[];

  constructor(
    private readonly system: System,
    private readonly deployment: Deployment,
    replay: Replay,
    private readonly trial: Trial,
    private readonly drill: Drill,
  ) {
    this.hit = [...drill.hit, ...nodesHitBy(system, replay.faults)];
  }

  list(write: string): string[] {
    if (this.trial.properties === 'liveness') return this.listAfterFaults(write);
    return this.hit.length > 0 ? this.listAroundFaults(write) : this.listTurns(write);
  }

  /** Only calls that come after the failover have to succeed. */
  private listAfterFaults(write: string): string[] {
    const { calm, pace } = this.trial;
    const { read } = this.drill;
    const late = this.writeCalls(calm + pace, write, this.chooseHealthy(write).slice(-1));
    return read === null ? late : [...late, ...this.writeCalls(calm + 2 * pace, read, this.chooseHealthy(read).slice(-1))];
  }

  /** No write comes after the faults, because it would hide the loss of an earlier one. */
  private listAroundFaults(write: string): string[] {
    const { start, calm, pace } = this.trial;
    const read = this.drill.read ?? write;
    if (start === 0)
      return [
        ...this.writeCalls(pace, write, this.chooseHealthy(write).slice(0, 1)),
        ...this.writeCalls(2 * pace, read, this.chooseHealthy(read)),
      ];
    const { lag } = this.drill;
    const servers = this.listServers(write);
    const writer = servers.find((name) => this.hit.includes(name)) ?? (servers[0] as string);
    const times = lag === 0 ? [start / 2] : [start + lag / 10, start + lag * 0.9];
    const readers = [...this.chooseHealthy(read), ...this.listServers(read).filter((name) => name === writer)];
    return [
      ...times.flatMap((time) => this.writeCalls(time, write, [writer])),
      ...[start + lag + pace, calm + 2 * pace].flatMap((time) => this.writeCalls(time, read, [...new Set(readers)])),
    ];
  }

  /** The servers write in turn, and all of them read before the next turn. */
  private listTurns(write: string): string[] {
    const { start, calm, pace } = this.trial;
    const read = this.drill.read ?? write;
    const writers = this.chooseHealthy(write);
    const readers = this.chooseHealthy(read);
    const turns = [...writers, ...writers];
    const step = (calm - start || pace) / (turns.length + 1);
    const during = turns.flatMap((writer, turn) => {
      const time = start + (turn + 0.5) * step;
      const reads = readDelays.flatMap((share) => readers.map((reader) => this.writeCall(time + share * step, read, reader)));
      return [this.writeCall(time, write, writer), ...reads];
    });
    return [...during, ...readers.map((reader) => this.writeCall(calm + 2 * pace, read, reader))];
  }

  /** Keys can belong to different members, so there is one for each. */
  private writeCalls(time: number, call: string, servers: readonly string[]): string[] {
    const length = call.includes('$key') ? Math.min(maxKeys, this.deployment.members.length) : 1;
    return servers.flatMap((server) => Array.from({ length }, (_, key) => this.writeCall(time, call, server, key)));
  }

  private writeCall(time: number, call: string, server: string, key = 0): string {
    const { pace, properties } = this.trial;
    const limit = properties === 'liveness' ? ` with (timeout: ${durationLiteral(Math.ceil(1.5 * pace))})` : '';
    const operation = `${this.deployment.called}.${call.replaceAll('$key', `${key}`)}`;
    return `at ${durationLiteral(Math.ceil(time / 1e3) * 1e3)} call ${operation} from ${server} to ${server}${limit}`;
  }

  /** The first, a middle one and the last. If the faults hit all servers, they are chosen among those. */
  private chooseHealthy(call: string): string[] {
    const servers = this.listServers(call);
    const healthy = servers.filter((name) => !this.hit.includes(name));
    const some = healthy.length > 0 ? healthy : servers;
    return some.filter((_, at) => [0, Math.floor(some.length / 2), some.length - 1].includes(at));
  }

  private listServers(call: string): string[] {
    const { system, deployment } = this;
    const operation = system.protocols[deployment.protocol]?.operations.find(({ name }) => call.startsWith(`${name}(`));
    return nodeNames(system, deployment.roles.find(({ name }) => name === operation?.role)?.nodes ?? deployment.members);
  }
}
