import { Memo } from '../../../base/memo.ts';
import { ifDecided, OutOfWork, type Work } from '../../../base/work.ts';
import { compileDeployment } from '../../../compiler/compile.ts';
import type { Payload, Program } from '../../../compiler/program.ts';
import { declaredScaling, listBatchReceivers } from '../../../language/model/declared-scaling.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { takingPart } from '../../../language/model/uses.ts';
import { CallArguments } from './call-arguments.ts';
import { average, type CallKind, type CallProfile, callProfile, withLeadersInTurn } from './call-profile.ts';
import { codeSummaryOf } from './code-summary.ts';
import { codeContent } from './content.ts';
import { workloadsOf } from './known-nodes.ts';
import { type Pool, poolOf } from './pool.ts';
import type { PartSetting } from './reference-part.ts';
import { type Conditions, ReferenceRun } from './reference-run.ts';
import { route } from './routing.ts';
import type { Probe, Tally } from './tally.ts';

/*
 * Measures the cost of calls on a reference execution. The profiler lets the deployment start up, makes a first (cold)
 * call of each kind, measures the background traffic, and then probes a sample of the targets, one call at a time.
 * Each node's share of the calls comes from the protocol's `pool` (pool.ts), or else from the keys (routing.ts).
 */

/** The traffic of an idle deployment after start-up, per second. */
export interface BackgroundProfile {
  readonly messages: readonly { readonly kind: string; readonly rate: number; readonly bytes: number }[];
  readonly total: number;
  readonly arrivals: readonly number[];
  /** Bytes per second by line. */
  readonly lines: ReadonlyMap<number, number>;
}

export interface FlowProfile {
  /** One for each call of the workloads that goes to this deployment, in their order. */
  readonly calls: readonly CallProfile[];
  /** One for each operation that no workload calls, assuming that any member can be called. */
  readonly others: readonly CallProfile[];
  readonly background: BackgroundProfile;
}

/** What one more call adds to others that are in progress, as a share of what it costs alone. Batching and shedding lower it. */
export interface MarginalCost {
  readonly arrivals: number;
  readonly bytes: number;
  /** The nodes that the last calls still reached. Others may only serve the first ones, as a directory does. */
  readonly reached: readonly number[];
}

/** The number of calls that are made at once to find a marginal cost. */
const burstSize = 16;
/** The maximum number of targets to probe. Larger sets are sampled. */
const maxProbes = 8;
/** The maximum number of probe calls if a node spreads its work over others, as with round robin. */
const maxTurns = 256;
/** Probing stops after this many events. If the cold call alone is about this expensive, it is the only sample. */
const manyEvents = 6_000;
/** The limits on the further calls that find the nodes' shares: their number for one kind of call, and the work for all kinds. */
const maxRouted = 512;
const workOfRouting = 3_000_000;
/** Event limits for start-up and for measuring background traffic. */
const maxStartupEvents = 10_000;
const maxBackgroundEvents = 10_000;
/** The maximum number of events to wait for an answer that the call's own messages don't produce. */
const maxLateEvents = 3_000;
/** The maximum number of events to follow a payload after the answer. */
const maxTrailingEvents = 300;
/** The maximum number of clients, and of targets, over which the network delay is averaged. */
const maxEndpoints = 100;

/** About thirty programs. Reusing one also saves the time that V8 needs to optimize new code. */
const programs = new Memo<Program>(150);

/** The program of a deployment without properties and adversaries, which a reference run doesn't need. */
function programOf(system: System, deployment: Deployment): Program {
  return programs.get(codeContent(system, deployment), () => {
    const protocols = system.protocols.map((protocol) => codeSummaryOf(protocol).code);
    return compileDeployment({ ...system, protocols, adversaries: [], scenarios: [], explorations: [] }, deployment.index);
  });
}

/**
 * A deployment followed by the deployments that it uses, with the message kinds of all of them. Messages of a used
 * protocol have qualified names, such as `Raft.Append`, which all deployments of that protocol share.
 */
export function partsOf(
  system: System,
  deployment: Deployment,
): { readonly parts: PartSetting[]; readonly kinds: readonly { readonly name: string }[] } {
  const kinds: { readonly name: string }[] = [];
  const first = new Map<number, number>();
  const parts = takingPart(system, deployment).map((each): PartSetting => {
    const program = programOf(system, each);
    const known = first.get(each.protocol);
    const firstKind = known ?? kinds.length;
    first.set(each.protocol, firstKind);
    const isOwn = each === deployment;
    if (known === undefined) kinds.push(...program.messages.map(({ name }) => ({ name: isOwn ? name : `${program.protocol}.${name}` })));
    return { program, deployment: each, firstKind };
  });
  return { parts, kinds };
}

type Pair = readonly [client: number, called: number];

/** Counts the messages that calls cause in a reference run. */
export class Profiler {
  private readonly program: Program;
  /** The message kinds of all participating deployments. */
  private readonly kinds: readonly { readonly name: string }[];
  private readonly run: ReferenceRun;
  private readonly down: Uint8Array;
  private readonly live: readonly number[];
  private readonly batch: number | null;
  private readonly pool: Pool | null;

  constructor(
    private readonly system: System,
    private readonly deployment: Deployment,
    private readonly conditions: Conditions,
    work: Work,
  ) {
    const { parts, kinds } = partsOf(system, deployment);
    this.program = (parts[0] as PartSetting).program;
    this.kinds = kinds;
    this.batch = conditions.countsBytes ? declaredScaling(system, deployment).batch : null;
    this.run = new ReferenceRun({ parts, kinds: kinds.length, batch: this.batch, nodeCount: system.nodes.length, conditions }, work);
    this.down = this.run.isDown;
    this.live = this.up(this.deployment.members);
    this.pool = poolOf(system, deployment, conditions);
  }

  profile(): FlowProfile {
    this.settle();
    const called = this.called();
    const sources = called.map((subject) => this.source(subject));
    const cold = called.map((subject, i) => this.firstCall(subject, sources[i] as CallArguments));
    const background = this.background();
    const calls = called.map((subject, i) => this.probe(subject, sources[i] as CallArguments, cold[i] ?? null));
    // Probe these last and one at a time, because they may change the cost of other calls, for example by removing a
    // member.
    const others = this.uncalled().map((subject) => {
      const source = this.source(subject);
      return this.probe(subject, source, this.firstCall(subject, source));
    });
    const marked = calls.map((call, i): CallProfile => this.withHit(called[i] as CallKind, call));
    return { calls: marked, others, background };
  }

  /** @param at the position of the call among those to this deployment. */
  measureBurst(at: number): MarginalCost {
    this.settle();
    const subject = this.called()[at] as CallKind;
    const { operation, clients, targets } = subject;
    const source = this.source(subject);
    this.firstCall(subject, source);
    const [one, half, all] = [1, burstSize / 2, burstSize].map((length) => {
      const burst = Array.from({ length }, () => source.next());
      return this.run.call(operation, burst, clients[0] as number, targets[0] as number, this.patience(), maxLateEvents);
    });
    const compare = (column: 'arrivals' | 'bytes'): number => {
      const total = (tally?: Tally): number => tally?.[column].reduce((sum, count) => sum + count, 0) ?? 0;
      const added = (total(all) - total(half)) / (burstSize / 2);
      return added >= total(one) ? 1 : Math.max(0, added / total(one));
    };
    const reached = [...targets, ...all!.visits.flatMap((count, node) => (count > 0 ? node : []))];
    return {
      arrivals: compare('arrivals'),
      // The lines of a profile already assume full batches.
      bytes: this.batch === null ? compare('bytes') : 1,
      reached: [...reached, ...(this.pool?.nodes ?? []), ...listBatchReceivers(this.system, this.deployment)],
    };
  }

  private source({ operation, call }: CallKind): CallArguments {
    return new CallArguments(this.program, operation, call, this.live[0] ?? 0);
  }

  /**
   * Lets the deployment start up for longer than its longest timer, so that idle timeouts such as election timers have
   * fired. If nodes are down, it waits longer, because the others need several health checks to detect that.
   */
  private settle(): void {
    let events = 0;
    const timers = this.live.length < this.deployment.members.length ? 8 : 2.2;
    for (let rounds = 0; rounds < 20 && events < maxStartupEvents; rounds++) {
      const until = timers * this.run.longestTimer + 1e9;
      if (this.run.time >= until) break;
      events += this.run.advance(until, maxStartupEvents - events);
    }
  }

  private up(nodes: readonly number[]): number[] {
    return nodes.filter((node) => this.down[node] === 0);
  }

  /** The calls of workloads. */
  private called(): CallKind[] {
    const { system, deployment, program } = this;
    const subjects: CallKind[] = [];
    for (const workload of workloadsOf(system, deployment)) {
      for (const call of workload.calls) {
        const operation = program.operations.findIndex(({ name }) => name === call.operation);
        subjects.push({ operation, call, clients: this.up(workload.clients), targets: this.up(call.targets) });
      }
    }
    return subjects;
  }

  /** The operations that no workload calls. */
  private uncalled(): CallKind[] {
    const { system, deployment, program } = this;
    const isCalled = (operation: string): boolean =>
      workloadsOf(system, deployment).some(({ calls }) => calls.some((call) => call.operation === operation));
    const outside = system.nodes.find(({ index }) => this.down[index] === 0 && !deployment.members.includes(index));
    return program.operations.flatMap(({ name, role }, operation) => {
      if (isCalled(name)) return [];
      const targets = this.up(deployment.roles.find((each) => each.name === role)?.nodes ?? deployment.members);
      return { operation, call: null, clients: outside === undefined ? targets : [outside.index], targets };
    });
  }

  /** How long to wait for an answer, in ns. This is longer than the protocol's own timeouts. */
  private patience(): number {
    return 3 * this.run.longestTimer + 10e9;
  }

  /** Makes the cold call, which includes one-time setup costs. It is retried if unanswered, since start-up may not be over. */
  private firstCall(subject: CallKind, source: CallArguments): Probe | null {
    const [target] = subject.targets;
    if (subject.clients.length === 0 || target === undefined) return null;
    let first: Probe | null = null;
    for (let attempt = 0; attempt < 3; attempt++) {
      const probe = this.call(subject, source.next(), 0, target, attempt === 0 ? maxLateEvents : 0);
      first ??= probe;
      if (probe.tally.answeredAt >= 0) return probe;
      this.run.advance(this.run.time + 1.2 * this.run.longestTimer + 1e9, maxStartupEvents);
    }
    return first;
  }

  /** Makes a probe call, from a node other than the target if possible. Request and answer always count as one message delay each. */
  private call({ operation, clients }: CallKind, fields: Payload, turn: number, target: number, late: number): Probe {
    const own = clients[turn % clients.length] as number;
    const client = own === target ? (clients[(turn + 1) % clients.length] as number) : own;
    const began = this.run.time;
    const tally = this.run.call(operation, [fields], client, target, this.patience(), late);
    // A payload can also travel after the answer, with the next periodic message.
    if (this.conditions.countsBytes) this.run.advance(this.run.time + this.run.longestTimer, Math.min(late, maxTrailingEvents));
    if (client === target && tally.rounds >= 0) tally.rounds += 2;
    return { tally, client, began };
  }

  private background(): BackgroundProfile {
    const { run, system } = this;
    // Measure the difference in the counters, so that timers set before the measurement contribute too.
    const before = { time: run.time, sent: run.background.sent.slice(), bytes: run.background.bytes.slice() };
    const arrivals = run.background.arrivals.slice();
    const lines = new Map(run.background.lines);
    run.advance(run.time + Math.max(1e9, 2.2 * run.longestTimer), maxBackgroundEvents);
    const seconds = Math.max(1e-9, (run.time - before.time) / 1e9);
    const messages = this.kinds.map(({ name }, kind) => {
      const count = (run.background.sent[kind] as number) - (before.sent[kind] as number);
      const bytes = (run.background.bytes[kind] as number) - (before.bytes[kind] as number);
      return { kind: name, rate: count / seconds, bytes: count === 0 ? 0 : bytes / count };
    });
    const rates = system.nodes.map(({ index }) => ((run.background.arrivals[index] as number) - (arrivals[index] as number)) / seconds);
    const perSecond = new Map<number, number>();
    for (const [line, bytes] of run.background.lines) {
      const more = bytes - (lines.get(line) ?? 0);
      if (more > 0) perSecond.set(line, more / seconds);
    }
    return {
      messages: messages.filter(({ rate }) => rate > 0),
      total: messages.reduce((sum, { rate }) => sum + rate, 0),
      arrivals: rates,
      lines: perSecond,
    };
  }

  private probe(subject: CallKind, source: CallArguments, cold: Probe | null): CallProfile {
    const { run } = this;
    const { targets, clients } = subject;
    const count = Math.min(maxProbes, targets.length);
    const tallies: Probe[] = [];
    const large = cold !== null && cold.tally.answeredAt >= 0 && cold.tally.sent.reduce((sum, sent) => sum + sent, 0) > manyEvents / 2;
    if (large) tallies.push(cold);
    const before = run.events;
    const spent = run.work.spent;
    const backends = this.backends(targets);
    const cycle = count * (backends.length > 1 ? backends.length : this.largestGroup());
    const turns = Math.min(maxTurns, cycle);
    // Only its second call shows whether a target takes turns among the backends.
    const enough = backends.length > 1 ? 2 * count : Math.max(2, count);
    const late = cold !== null && cold.tally.answeredAt >= 0 ? maxLateEvents : 0;
    for (let i = 0; i < turns && clients.length > 0 && !large; i++) {
      if (run.events - before > manyEvents || (i === enough && this.pool === null && !uneven(tallies))) break;
      const target = targets[Math.floor(((i % count) * targets.length) / count)] as number;
      try {
        tallies.push(this.call(subject, source.next(), i, target, late));
      } catch (error) {
        // The probes made so far are a sufficient sample.
        if (!(error instanceof OutOfWork) || tallies.length === 0) throw error;
        break;
      }
    }
    for (const { tally } of tallies) this.redirectMissed(tally, targets);
    const workOfCall = large ? Number.POSITIVE_INFINITY : (run.work.spent - spent) / Math.max(1, tallies.length);
    const probes = this.routed(subject, source, tallies, workOfCall, late);
    const inside = this.inside(probes);
    const steady = probes.map(({ tally }) => tally);
    const { pool } = this;
    if (pool !== null) for (const tally of steady) tally.spreadOver(pool.nodes, pool.shares);
    const balanced = pool?.adapts ? pool.nodes : [];
    const first = cold === null ? 0 : shareOfFirst(subject);
    const pairs = pairsOf(subject);
    const toSelf = subject.call === null ? 0 : pairs.filter(([client, called]) => client === called).length / Math.max(1, pairs.length);
    const profile = callProfile(
      { operations: this.program.operations, messages: this.kinds },
      subject,
      {
        steady,
        cold: first > 0 ? (cold?.tally ?? null) : null,
        shareOfCold: first,
        latency: this.latency(pairs, inside),
        inside,
        toSelf,
        balanced,
      },
      this.conditions.ways,
    );
    return this.batch !== null ? withLeadersInTurn(profile, steady, this.conditions.ways, this.live) : profile;
  }

  /** Makes further calls to find the nodes' shares, unless they are declared or affect no load. */
  private routed(subject: CallKind, source: CallArguments, first: readonly Probe[], workOfCall: number, late: number): readonly Probe[] {
    const { system, deployment, conditions } = this;
    const { call, targets } = subject;
    if (call === null || this.pool !== null) return first;
    const hasLinks = first.some(({ tally }) => tally.lines.size > 0);
    const peers = takingPart(system, deployment)
      .flatMap(({ roles, members }) => (roles.length === 0 ? [members] : roles.map(({ nodes }) => nodes)))
      .map((nodes) => this.up(nodes))
      .filter((nodes) => hasLinks || nodes.some((node) => (conditions.capacities[node] as number) > 0));
    const budget = workOfRouting / this.called().length;
    const before = this.run.work.spent;
    const ask = (fields: Payload, turn: number): Probe => {
      // Calls can get more expensive as the state grows.
      if (this.run.work.spent - before > 2 * budget) throw new OutOfWork('routing the calls takes too long');
      const probe = this.call(subject, fields, turn, targets[turn % targets.length] as number, late);
      this.redirectMissed(probe.tally, targets);
      return probe;
    };
    const routed = (size: number): readonly Probe[] => route({ source, ask, targets: targets.length, peers, size }, first);
    return ifDecided(() => routed(Math.min(maxRouted, Math.floor(budget / workOfCall)))) ?? routed(0);
  }

  /**
   * A call that randomly picked only nodes that are down counts as if another node of their group had taken it. Otherwise the load
   * after an outage would depend on how many of these few calls happen to miss. The same goes for the nodes of a pool, where it
   * would depend on whether the health checks have noticed yet.
   */
  private redirectMissed(tally: Tally, targets: readonly number[]): void {
    const groupOf = (node: number): number | undefined => this.system.nodes[node]?.group;
    for (const missed of tally.missed) {
      const pool = this.pool?.down.includes(missed) ? this.pool.nodes : null;
      if (pool === null && !tally.drew) continue;
      const others = pool ?? this.live.filter((node) => groupOf(node) === groupOf(missed));
      const [other] = others;
      if (other !== undefined && others.every((node) => tally.arrivals[node] === 0 && !targets.includes(node))) tally.arrived(other);
    }
  }

  private way(client: number, target: number): number {
    const { ways } = this.conditions;
    return ways.delay(client, target) + ways.delay(target, client);
  }

  private inside(probes: readonly Probe[]): CallProfile['inside'] {
    const answered = probes.filter(({ tally }) => tally.answeredAt >= 0);
    const total = answered.reduce((sum, { tally }) => sum + tally.weight, 0);
    const times = answered.flatMap(({ tally, client, began }) => {
      const { called, answeredAt, weight } = tally;
      const time = answeredAt - began - this.way(client, called);
      return this.detours(tally).map(({ delay, share }) => ({ called, time: time + delay, weight: (share * weight) / total }));
    });
    return [...Map.groupBy(times, ({ called, time }) => `${called} ${Math.round(time)}`).values()].map((same) => ({
      ...(same[0] as CallProfile['inside'][number]),
      weight: same.reduce((sum, { weight }) => sum + weight, 0),
    }));
  }

  /** How much longer a call would have taken at the other nodes of the pool, in ns, with the share of the calls that go there. */
  private detours({ arrivals, called }: Tally): { readonly delay: number; readonly share: number }[] {
    const { pool, conditions } = this;
    const timeAt = (node: number): number =>
      this.way(called, node) + (conditions.service[node] as number) + (conditions.waits?.nodes[node] ?? 0);
    const taken = pool?.nodes.find((node) => node !== called && arrivals[node] !== 0);
    if (pool === null || taken === undefined) return [{ delay: 0, share: 1 }];
    const shares = new Map<number, number>();
    for (const [i, node] of pool.nodes.entries()) {
      const delay = timeAt(node) - timeAt(taken);
      const known = Number.isFinite(delay) ? delay : 0;
      shares.set(known, (shares.get(known) ?? 0) + (pool.shares[i] as number));
    }
    return [...shares].map(([delay, share]) => ({ delay, share }));
  }

  /**
   * The mean server-side time plus the mean round trip. The probes cover few pairs of client and target, perhaps all
   * within one region, so the round trip is averaged over all pairs.
   */
  private latency(pairs: readonly Pair[], inside: CallProfile['inside']): number | null {
    if (inside.length === 0) return null;
    const ways = pairs.map(([client, called]) => this.way(client, called)).filter(Number.isFinite);
    return inside.reduce((sum, { time, weight }) => sum + time * weight, 0) + average(ways);
  }

  /** The live nodes of the largest role that isn't called, such as the servers behind a balancer. */
  private backends(targets: readonly number[]): readonly number[] {
    const called = new Set(targets);
    const roles = this.deployment.roles.filter(({ nodes }) => !nodes.some((node) => called.has(node)));
    return roles.map(({ nodes }) => this.up(nodes)).sort((a, b) => b.length - a.length)[0] ?? [];
  }

  /** Marks a call that the workload can repeat, if its target then answers without the messages that the probes needed. */
  private withHit(subject: CallKind, profile: CallProfile): CallProfile {
    const { operation, call, clients, targets } = subject;
    const { latency, total } = profile;
    if (latency === null || total.mean === 0 || call?.arguments.some(({ generator }) => generator.kind === 'unique')) return profile;
    const fields = this.source(subject).next();
    const client = clients[0] as number;
    const ask = (): Probe => {
      const began = this.run.time;
      return { tally: this.run.call(operation, [fields], client, targets[0] as number, 2 * latency, 0), client, began };
    };
    const [first, second] = ifDecided(() => [ask(), ask()]) ?? [];
    const sends = ({ tally }: Probe): boolean => tally.sent.some((count) => count > 0);
    if (first === undefined || second === undefined || !sends(first) || sends(second)) return profile;
    const hitLatency = this.latency(pairsOf(subject), this.inside([second]));
    return hitLatency === null ? profile : { ...profile, isCached: true, hitLatency };
  }

  private largestGroup(): number {
    const sizes = new Map<number, number>();
    for (const node of this.live) {
      const { group } = this.system.nodes[node] as { readonly group: number };
      sizes.set(group, (sizes.get(group) ?? 0) + 1);
    }
    return Math.max(1, ...sizes.values());
  }
}

/** The pairs of client and target. An operation that no workload calls is called by another node, if there is one. */
function pairsOf({ call, clients, targets }: CallKind): Pair[] {
  const pairs = clients.slice(0, maxEndpoints).flatMap((client) => targets.slice(0, maxEndpoints).map((target): Pair => [client, target]));
  const apart = call === null ? pairs.filter(([client, target]) => client !== target) : [];
  return apart.length > 0 ? apart : pairs;
}

/** Whether repeated calls to one node reached different nodes, as with round robin. A few probes are then not representative. */
function uneven(probes: readonly Probe[]): boolean {
  const first = new Map<number, Tally>();
  return probes.some(({ tally }) => {
    const other = first.get(tally.called);
    if (!other) first.set(tally.called, tally);
    return other?.arrivals.some((count, node) => count !== tally.arrivals[node]);
  });
}

/** The cold call's share of all the calls that a workload makes. */
function shareOfFirst({ call, clients }: CallKind): number {
  return call === null || call.limit === null ? 0 : 1 / Math.max(1, call.limit * clients.length);
}
