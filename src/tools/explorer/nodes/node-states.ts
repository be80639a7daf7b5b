import type { Instance, Program } from '../../../compiler/program.ts';
import type { System } from '../../../language/model/system.ts';
import type { Type } from '../../../language/model/types.ts';
import { type NodeClock, nodeClockKey } from '../environment/node-clocks.ts';
import { NodeStatus } from '../environment/node-status.ts';
import type { Interner } from '../states/interner.ts';
import type { HandlerRunner, NodeInstances } from './handler-runner.ts';
import { type LocalQueue, localQueueKey } from './local-queue.ts';

/** `initial` is the state before a node's first step. `unstarted` means that a fault has kept the node from starting with the others. */
type Phase = 'initial' | 'unstarted' | 'started';
/** By deployment, the result of `Instance.save`. */
type Snapshot = readonly (readonly unknown[] | null)[];

const isIn = (mask: number, variable: number): boolean => ((mask >>> Math.min(variable, 31)) & 1) !== 0;

/** Interns the states of single nodes. Each array is indexed by the id of a node state. */
export class NodeStateTable {
  readonly nodeIndex: number[] = [];
  /** The armed timers, encoded as in `StepEffects.timers`. */
  readonly timers: (readonly number[])[] = [];
  readonly localQueue: LocalQueue[] = [];
  readonly nodeClock: NodeClock[] = [];
  /** A `NodeStatus`. */
  readonly status: number[] = [];
  /** An id for the part of the state that properties read. A step that keeps it can't change the value of any property. */
  readonly view: number[] = [];
  readonly isUnstarted: boolean[] = [];
  /** See `HandlerRunner`. */
  readonly behavior: number[] = [];

  private readonly snapshots: Snapshot[] = [];
  private readonly ids = new Map<string, number>();
  private readonly viewIds = new Map<string, number>();
  /** By deployment, the indexes of the durable variables. */
  private readonly durable: readonly (readonly number[])[];
  private readonly initialStates: readonly number[];
  private readonly types: (readonly Type[])[] = [];
  /** By deployment and variable; see `mergeUnread`. */
  private unread: readonly (readonly boolean[])[] = [];

  constructor(
    private readonly system: System,
    private readonly programs: readonly Program[],
    private readonly nodes: readonly number[],
    /** By deployment, the mask of the state variables that some property reads, in the bits of `Instance.dirty`. */
    private readonly reads: readonly number[],
    private readonly interner: Interner,
    private readonly runner: HandlerRunner,
  ) {
    this.durable = programs.map(({ state }) => state.flatMap(({ durable }, at) => (durable ? [at] : [])));
    this.initialStates = nodes.map((_, nodeIndex) => this.intern(nodeIndex, NodeStatus.up, 0, 'initial'));
  }

  get count(): number {
    return this.nodeIndex.length;
  }

  /** The state of a node before its first step. */
  initial(nodeIndex: number): number {
    return this.initialStates[nodeIndex] as number;
  }

  /** The node of the system that a state belongs to. */
  nodeOf(state: number): number {
    return this.nodes[this.nodeIndex[state] as number] as number;
  }

  isUp(state: number): boolean {
    return this.status[state] === NodeStatus.up;
  }

  isCrashed(state: number): boolean {
    return !this.isUp(state) && !this.isByzantine(state);
  }

  isByzantine(state: number): boolean {
    return this.behavior[state] !== 0 || this.status[state] === NodeStatus.byzantine;
  }

  /** Whether the node is up, but was paused before it could start. */
  isDelayed(state: number): boolean {
    return this.isUnstarted[state] === true && this.isUp(state);
  }

  /** The index of a node whose local queue is not empty, or -1. No other step is enabled until that queue is drained. */
  busyIn(vector: Int32Array): number {
    if (!this.runner.dispatcher.isUsed) return -1;
    return this.nodes.findIndex((_, nodeIndex) => (this.localQueue[vector[nodeIndex] as number] as LocalQueue).queue.length > 0);
  }

  /** The `NodeStatus` of each node in a state vector. A Byzantine node counts as up, because it uses no crash budget. */
  crashStatusesIn(vector: Int32Array): readonly number[] {
    return this.nodes.map((_, nodeIndex) => {
      const status = this.status[vector[nodeIndex] as number] as number;
      return status === NodeStatus.byzantine ? NodeStatus.up : status;
    });
  }

  isReadByProperty(deployment: number, variable: number): boolean {
    return isIn(this.reads[deployment] as number, variable);
  }

  /** A canonical text for what a condition sees of a state if it reads these variables, which are given as masks by deployment. */
  viewText(state: number, reads: readonly number[]): string {
    if (this.isByzantine(state)) return 'byzantine';
    const texts = (this.snapshots[state] as Snapshot).flatMap((values, deployment) => {
      const program = this.programs[deployment] as Program;
      const isRead = (at: number): boolean => isIn(reads[deployment] as number, at);
      return values ? program.state.map(({ type }, at) => (isRead(at) ? program.canonical(values[at], type) : '')) : [];
    });
    return `${this.isUp(state)};${texts.join(';')}`;
  }

  /** From now on, states that differ only in these variables get the same id. Earlier ids stay valid, but aren't handed out again. */
  mergeUnread(unread: readonly (readonly boolean[])[]): void {
    this.unread = unread;
    this.ids.clear();
  }

  /** Loads a state into the instances of its node. */
  load(state: number): NodeInstances {
    const instances = this.runner.instancesOf(this.nodeOf(state), this.behavior[state] as number);
    const snapshot = this.snapshots[state] as Snapshot;
    for (let i = 0; i < instances.length; i++) instances[i]?.restore(snapshot[i] as readonly unknown[]);
    return instances;
  }

  /** Loads a state, and enters the instances into a table by deployment and node, which is the form that properties read. */
  loadInto(state: number, table: (Instance | undefined)[][]): void {
    const node = this.nodeOf(state);
    const instances = this.load(state);
    for (let deployment = 0; deployment < instances.length; deployment++) {
      const instance = instances[deployment];
      if (instance) (table[deployment] as (Instance | undefined)[])[node] = instance;
    }
  }

  /** The image of a state under a permutation of the nodes. It belongs to the renamed node, and all nodes in its variables are renamed. */
  renamed(state: number, names: readonly number[]): number {
    const behavior = this.behavior[state] as number;
    const node = names[this.nodeOf(state)] as number;
    const to = this.nodes.indexOf(node);
    if (state === this.initial(this.nodeIndex[state] as number)) return this.initial(to);
    const instances = this.runner.instancesOf(node, behavior);
    for (const [deployment, values] of (this.snapshots[state] as Snapshot).entries()) {
      if (values === null) continue;
      const program = this.programs[deployment] as Program;
      const types = this.typesOf(deployment, behavior);
      const synced = (this.durable[deployment] as readonly number[]).map((at) => types[at] as Type);
      instances[deployment]?.restore(
        values.map((value, at) => {
          if (at < types.length) return program.renamed(value, types[at] as Type, names);
          return (value as readonly unknown[] | null)?.map((each, i) => program.renamed(each, synced[i] as Type, names)) ?? null;
        }),
      );
    }
    this.runner.effects.begin(this.timers[state] as readonly number[], this.localQueue[state] as LocalQueue);
    return this.intern(to, this.status[state] as number, behavior, this.isUnstarted[state] ? 'unstarted' : 'started');
  }

  /** The same state with another clock. */
  withClock(state: number, nodeClock: NodeClock): number {
    const { effects } = this.runner;
    this.load(state);
    effects.begin(this.timers[state] as readonly number[], this.localQueue[state] as LocalQueue);
    effects.nodeClock = nodeClock;
    const phase = this.isUnstarted[state] ? 'unstarted' : 'started';
    return this.intern(this.nodeIndex[state] as number, this.status[state] as number, this.behavior[state] as number, phase);
  }

  /** The id of the state that a node's instances and the runner's effects hold now. */
  intern(nodeIndex: number, status: number, behavior: number, phase: Phase = 'started'): number {
    const { key, view, snapshot } = this.serialize(nodeIndex, status, behavior, phase);
    const known = this.ids.get(key);
    if (known !== undefined) return known;
    this.interner.admit();
    const id = this.count;
    this.ids.set(key, id);
    if (!this.viewIds.has(view)) this.viewIds.set(view, this.viewIds.size);
    this.nodeIndex.push(nodeIndex);
    this.timers.push([...this.runner.effects.timers]);
    this.localQueue.push(this.runner.effects.localQueue);
    this.nodeClock.push(this.runner.effects.nodeClock);
    this.status.push(status);
    this.isUnstarted.push(phase === 'unstarted');
    this.behavior.push(behavior);
    this.view.push(this.viewIds.get(view) as number);
    this.snapshots.push(snapshot);
    return id;
  }

  /** Whether the instances of a node that is up still hold this state. It interns nothing. */
  isUnchanged(state: number): boolean {
    const { key } = this.serialize(this.nodeIndex[state] as number, NodeStatus.up, this.behavior[state] as number, 'started');
    return this.ids.get(key) === state;
  }

  /** Canonical texts for the node's whole state and for the part that properties read. */
  private serialize(
    nodeIndex: number,
    status: number,
    behavior: number,
    phase: Phase,
  ): { readonly key: string; readonly view: string; readonly snapshot: Snapshot } {
    const { timers, localQueue, nodeClock } = this.runner.effects;
    let key = `${phase} ${nodeIndex} ${status} ${behavior} ${timers}${localQueueKey(localQueue)}${nodeClockKey(nodeClock)}`;
    const isByzantine = behavior !== 0 || status === NodeStatus.byzantine;
    let view = `${nodeIndex} ${isByzantine ? 'byzantine' : status === NodeStatus.up}`;
    const snapshot = this.runner.instancesOf(this.nodes[nodeIndex] as number, behavior).map((instance) => instance?.save() ?? null);
    for (const [deployment, values] of snapshot.entries()) {
      if (!values) continue;
      const program = this.programs[deployment] as Program;
      const types = this.typesOf(deployment, behavior);
      for (let at = 0; at < types.length; at++) {
        if (this.unread[deployment]?.[at]) continue;
        const text = `;${program.canonical(values[at], types[at] as Type)}`;
        key += text;
        if (!isByzantine && this.isReadByProperty(deployment, at)) view += text;
      }
      if (values.length > types.length) key += this.syncedKey(program, values[types.length] as readonly unknown[] | null);
    }
    return { key, view, snapshot };
  }

  /** The types of the variables in a snapshot. If the protocol uses `sync`, one more entry follows them: the synced values. */
  private typesOf(deployment: number, behavior: number): readonly Type[] {
    const { types } = this;
    const key = behavior * this.programs.length + deployment;
    if (types[key]) return types[key];
    const { state, protocol } = this.programs[deployment] as Program;
    const adversary = this.system.adversaries[behavior - 1];
    types[key] = [...state, ...(adversary?.protocol === protocol ? adversary.state : [])].map(({ type }) => type);
    return types[key];
  }

  /** The synced values are part of the state, because a crash can bring them back. */
  private syncedKey(program: Program, synced: readonly unknown[] | null): string {
    if (synced === null) return ';-';
    const durable = this.durable[program.deployment] as readonly number[];
    const textOf = (at: number, i: number): string => program.canonical(synced[i], (program.state[at] as Program['state'][number]).type);
    return durable.map((at, i) => (this.unread[program.deployment]?.[at] ? '' : `;${textOf(at, i)}`)).join('');
  }
}
