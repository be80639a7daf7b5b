import type { Span } from '../../../base/source.ts';
import { type CallHandle, type Instance, type Payload, type Program, RuntimeFailure, type UsedAnswer } from '../../../compiler/program.ts';
import { FIRST_NODE_CALL } from '../../../compiler/runtime/values.ts';
import type { System } from '../../../language/model/system.ts';
import { usedHeight } from '../../../language/model/uses.ts';

/** The calls, answers and events between the protocols on one node. They are part of the node's state. */
export interface LocalQueue {
  /** Each entry is handled in a step of its own, before any other step of the system. */
  readonly queue: readonly LocalEvent[];
  /** The calls from one protocol to another, in the order in which they were made. */
  readonly calls: readonly NodeCall[];
}

interface NodeCall {
  readonly handle: CallHandle;
  readonly caller: number;
  readonly use: number;
  readonly text: string;
  readonly isOpen: boolean;
}

/** `deployment` handles the entry. `text` is a canonical key, which is equal only for equal entries. */
type LocalEvent = { readonly deployment: number; readonly text: string } & (
  | { readonly kind: 'call'; readonly call: CallHandle }
  | { readonly kind: 'event'; readonly trigger: number; readonly payload: Payload }
  | { readonly kind: 'answer'; readonly call: CallHandle; readonly value: unknown }
);

/** Describes the step that handled an entry of the queue. */
export interface LocalStep {
  readonly deployment: number;
  readonly text: string;
  /** The operation, event or answer, as a handler names it. */
  readonly trigger?: string | undefined;
}

export const emptyLocalQueue: LocalQueue = { queue: [], calls: [] };

export function localQueueKey({ queue, calls }: LocalQueue): string {
  if (calls.length === 0 && queue.length === 0) return '';
  return JSON.stringify([queue.map(({ text }) => text), calls.map(({ text, isOpen }) => `${isOpen} ${text}`)]);
}

/** A crash empties the queue and closes the open calls. Their ids stay reserved, because durable state may still refer to them. */
export function afterCrash({ calls }: LocalQueue, forgets: (deployment: number) => boolean = () => true): LocalQueue {
  return { queue: [], calls: calls.map((call) => (forgets(call.caller) ? { ...call, isOpen: false } : call)) };
}

/** Routes calls, answers and events between the protocols on one node. */
export class LocalDispatcher {
  /** The order in which a node starts its deployments. A used protocol starts before its users. */
  readonly order: readonly number[];
  readonly isUsed: boolean;

  constructor(
    private readonly system: System,
    private readonly programs: readonly Program[],
  ) {
    const { deployments } = system;
    const height = (index: number): number => usedHeight(deployments[index]?.protocol ?? -1, deployments);
    this.order = deployments.map(({ index }) => index).sort((a, b) => height(a) - height(b) || a - b);
    this.isUsed = deployments.some(({ uses }) => uses.length > 0);
  }

  /** The deployment that a `use` of another deployment refers to on this node. */
  usedBy(node: number, deployment: number, use: number): number {
    const { deployments } = this.system;
    const bound = deployments[deployment]?.uses[use];
    const first = bound?.bound[node] ?? -1;
    if (deployments[first]?.members.includes(node)) return first;
    const running = deployments.filter(({ protocol, members }) => protocol === bound?.protocol && members.includes(node));
    const [only] = running;
    if (only && running.length === 1) return only.index;
    const words = running.length === 0 ? 'runs no' : 'runs more than one';
    const span = deployments[deployment]?.nameSpan as Span;
    throw new RuntimeFailure(`\`${this.nameOf(node)}\` ${words} \`${this.system.protocols[bound?.protocol ?? -1]?.name}\``, span);
  }

  called(localQueue: LocalQueue, node: number, caller: number, use: number, operation: number, fields: Payload, span: Span): LocalQueue {
    const deployment = this.usedBy(node, caller, use);
    const program = this.programs[deployment] as Program;
    const { name, role, fields: types } = program.operations[operation] as Program['operations'][number];
    if (role !== null && !this.system.deployments[deployment]?.roles.some((each) => each.name === role && each.nodes.includes(node))) {
      throw new RuntimeFailure(`\`${name}\` is an operation of the role \`${role}\`, which \`${this.nameOf(node)}\` does not play`, span);
    }
    const handle = { id: FIRST_NODE_CALL + localQueue.calls.length + 1, operation, fields, client: node, deployment };
    const values = program
      .fieldsOfOperation(operation, fields)
      .map((value, at) => program.canonical(value, (types[at] as (typeof types)[number]).type));
    const text = `${caller} ${use} ${deployment} ${operation} ${values.join()}`;
    return {
      queue: [...localQueue.queue, { kind: 'call', deployment, call: handle, text: `call ${handle.id}` }],
      calls: [...localQueue.calls, { handle, caller, use, text, isOpen: true }],
    };
  }

  /** Queues an event for each deployment on this node that uses the emitter and handles the event. */
  emitted(localQueue: LocalQueue, node: number, emitter: number, event: number, payload: Payload): LocalQueue {
    const program = this.programs[emitter] as Program;
    const listeners = this.system.deployments.flatMap(({ index, uses }) =>
      uses.flatMap(({ bound }, at) => {
        if (bound[node] !== emitter) return [];
        const triggers = this.programs[index]?.localTriggers ?? [];
        const trigger = triggers.findIndex(({ kind, use, index: eventIndex }) => kind === 'event' && use === at && eventIndex === event);
        return trigger < 0 ? [] : [{ deployment: index, trigger }];
      }),
    );
    if (listeners.length === 0) return localQueue;
    const types = program.events[event]?.fields ?? [];
    const values = program
      .fieldsOfEvent(event, payload)
      .map((value, at) => program.canonical(value, (types[at] as (typeof types)[number]).type));
    const items = listeners.map(
      (listener) =>
        ({ ...listener, kind: 'event', payload, text: `event ${listener.deployment} ${listener.trigger} ${values.join()}` }) as const,
    );
    return { ...localQueue, queue: [...localQueue.queue, ...items] };
  }

  answered(localQueue: LocalQueue, call: CallHandle, value: unknown): LocalQueue {
    const pending = localQueue.calls.find(({ handle }) => handle.id === call.id);
    if (!pending?.isOpen) return localQueue;
    const program = this.programs[call.deployment ?? 0] as Program;
    const { result } = program.operations[call.operation] as Program['operations'][number];
    const text = `answer ${call.id} ${value === undefined ? '' : program.canonical(value, result)}`;
    return {
      ...localQueue,
      queue: [...localQueue.queue, { kind: 'answer', deployment: pending.caller, call: pending.handle, value, text }],
    };
  }

  /** Removes the first entry. Returns the remaining queue, a function that runs the entry's handler, and a description of the step. */
  dequeue(
    localQueue: LocalQueue,
    instances: readonly (Instance | undefined)[],
  ): { readonly rest: LocalQueue; readonly run: () => void; readonly step: LocalStep } {
    const [item, ...queue] = localQueue.queue as readonly [LocalEvent, ...LocalEvent[]];
    const { deployment } = item;
    const instance = instances[deployment];
    const program = this.programs[deployment] as Program;
    if (item.kind === 'call') {
      const { call } = item;
      const name = program.operations[call.operation]?.name;
      const step = { deployment, text: `${program.protocol} takes the call of ${name}`, trigger: name };
      return { rest: { ...localQueue, queue }, run: () => instance?.operation(call.operation, call), step };
    }
    if (item.kind === 'event') {
      const { trigger, payload } = item;
      const name = program.localTriggers[trigger]?.name;
      const step = { deployment, text: `${program.protocol} hears ${name}`, trigger: name };
      return { rest: { ...localQueue, queue }, run: () => instance?.local?.(trigger, payload), step };
    }
    const { call, value } = item;
    const pending = localQueue.calls.find(({ handle }) => handle.id === call.id);
    const calls = localQueue.calls.map((each) => (each === pending ? { ...each, isOpen: false } : each));
    const answer: UsedAnswer = { call, value };
    const trigger = program.localTriggers.findIndex(
      ({ kind, use, index }) => kind === 'answer' && use === pending?.use && index === call.operation,
    );
    const name = this.programs[call.deployment ?? 0]?.operations[call.operation]?.name;
    return {
      rest: { queue, calls },
      run: () => {
        // Only the first answer counts.
        if (pending?.isOpen && trigger >= 0) instance?.local?.(trigger, answer);
      },
      step: { deployment, text: `${program.protocol} hears the answer of ${name}`, trigger: program.localTriggers[trigger]?.name },
    };
  }

  private nameOf(node: number): string {
    return this.system.nodes[node]?.name ?? String(node);
  }
}
