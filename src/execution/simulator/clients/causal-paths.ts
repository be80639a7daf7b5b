/*
 * Counts the message delays between a call and its answer, for the metric `rounds`.
 *
 * Each step has one trigger, so one chain of steps leads to the answer. In a pipeline, that chain is older than the call. It counts from
 * its first step that the call happened before (Lamport 1978), and the fewest messages from the call to that step are added.
 */

import { lastWhere } from '../../../base/bisect.ts';
import { grown } from '../../../base/grown.ts';
import type { Scenario } from '../../../language/model/scenario.ts';
import type { Kernel } from '../kernel.ts';
import { listAskedMetrics } from '../verdicts/asked-metrics.ts';
import type { Call } from './calls.ts';

enum Field {
  /** Where the step happened, or `none`. */
  node = 0,
  /** The step that sent its message or set its timer, or `none`. */
  trigger = 1,
  /** 1 if a message from another node triggered it, and otherwise 0. */
  delays = 2,
  /** The id of the first message that was sent since it began. */
  firstMessage = 3,
  count = 4,
}

export const none: number = -1;

/** The steps of an open call. */
interface Course {
  readonly call: Call;
  readonly invocation: number;
  /** Those in which an attempt has reached a node. */
  readonly arrivals: number[];
}

export function measuresRounds(scenario: Scenario): boolean {
  return listAskedMetrics(scenario).some(({ kind }) => kind === 'rounds');
}

/** The steps of a run since its oldest open call was made. */
export class CausalPaths {
  /** The number of the running step. */
  step: number = none;
  private oldest: number = 0;
  private fields: Int32Array = new Int32Array(Field.count * 64);
  /** By call, the oldest first. */
  private readonly courses: Map<unknown, Course> = new Map();

  constructor(private readonly kernel: Kernel) {}

  begin(node: number, trigger: number = none, delays: number = 0): void {
    this.step += 1;
    if (this.placeOf(this.step) === this.fields.length) this.makeRoom();
    const at: number = this.placeOf(this.step);
    this.fields[at + Field.node] = node;
    this.fields[at + Field.trigger] = trigger;
    this.fields[at + Field.delays] = delays;
    this.fields[at + Field.firstMessage] = this.kernel.network.numbers;
  }

  invoked(call: Call): void {
    this.courses.set(call, { call, invocation: this.step, arrivals: [] });
  }

  delivered(message: number, sender: number, node: number, payload: unknown): void {
    this.begin(node, this.findSending(message), sender === node ? 0 : 1);
    this.courses.get(payload)?.arrivals.push(this.step);
  }

  /** A message has reached a node that is down, whose machine may still refuse it. */
  missed(message: number): void {
    this.begin(none, this.findSending(message), 1);
  }

  /** The rounds of a call whose answer the running step delivers. Null for a probe. */
  countRounds(call: Call): number | null {
    const course: Course | undefined = this.courses.get(call);
    if (!course) return null;
    const chain: number[] = this.listChain(this.step, course);
    const first: number = course.arrivals[0] ?? this.step;
    const fewestByStep: number[] = [];
    const fewestByNode: Map<number, number> = new Map();
    for (let step = first; step <= this.step; step++) {
      const node: number = this.read(step, Field.node);
      const trigger: number = this.read(step, Field.trigger);
      const fewest: number = Math.min(
        course.arrivals.includes(step) ? this.sumDelays(this.listChain(step, course)) : Infinity,
        trigger < first ? Infinity : (fewestByStep[trigger - first] as number) + this.read(step, Field.delays),
        fewestByNode.get(node) ?? Infinity,
      );
      fewestByStep.push(fewest);
      if (fewest === Infinity) continue;
      if (node !== none) fewestByNode.set(node, fewest);
      while ((chain.at(-1) as number) < step) chain.pop();
      if (chain.at(-1) === step) return fewest + this.sumDelays(chain.slice(0, -1));
    }
    // Colluding nodes can answer a call of which no message has told them.
    return this.sumDelays(this.listChain(this.step, course));
  }

  /** A step and its triggers since the call was made, the latest first. */
  private listChain(last: number, { invocation }: Course): number[] {
    const chain: number[] = [];
    for (let step = last; step > invocation; step = this.read(step, Field.trigger)) chain.push(step);
    return chain;
  }

  private sumDelays(steps: readonly number[]): number {
    return steps.reduce((sum, step) => sum + this.read(step, Field.delays), 0);
  }

  /** For a message that is older than all kept steps, the result is too. */
  private findSending(message: number): number {
    return lastWhere(this.oldest - 1, this.step + 1, (step) => this.read(step, Field.firstMessage) <= message);
  }

  private makeRoom(): void {
    for (const { call } of this.courses.values()) if (call.state !== 'open') this.courses.delete(call);
    const [course] = this.courses.values();
    const needed: number = Math.max(this.oldest, course?.invocation ?? this.step);
    this.fields.copyWithin(0, this.placeOf(needed));
    this.oldest = needed;
    if (2 * this.placeOf(this.step) > this.fields.length) this.fields = grown(this.fields, 2 * this.fields.length);
  }

  private read(step: number, field: Field): number {
    return this.fields[this.placeOf(step) + field] as number;
  }

  private placeOf(step: number): number {
    return (step - this.oldest) * Field.count;
  }
}
