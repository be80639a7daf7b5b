import { type CompiledProperty, type CompiledResponse, type Program, RuntimeFailure } from '../../../compiler/program.ts';
import type { OpenItem } from '../../../findings/gap-names.ts';
import { CannotExplore } from '../environment/cannot-explore.ts';
import type { StepCache } from '../nodes/step-cache.ts';
import type { Properties } from './properties.ts';

/** A condition that must become true later: an `eventually`, or the right side of a `leads_to` for one binding of its variables. */
export interface Obligation {
  readonly property: number;
  /** The values of the variables, in words. It is empty for an `eventually`. */
  readonly text: string;
  readonly isFulfilled: (states: ArrayLike<number>) => boolean;
  /** It identifies the property and the binding. */
  readonly key: string;
  /** With a clock and a `within`, the time in ns by which it must be fulfilled. It is infinite if that is after the end of the run. */
  readonly deadline: number | null;
}

type Condition = Omit<Obligation, 'deadline'>;

/**
 * Tracks the open obligations of a run. Each set of them is interned, and its id is a slot of the state vector. That makes the state space
 * the product of the system and a monitor, and `liveness/` only has to find runs in which an obligation stays open.
 */
export class Obligations {
  private readonly known = new Map<string, number>();
  private readonly obligations: Obligation[] = [];
  private readonly sets: (readonly number[])[] = [];
  private readonly setIds = new Map<string, number>();
  /** By time in ns, the memoized results of `after`, and the set that has every `eventually`. */
  private readonly successors = new Map<number, Map<number, number>>();
  private readonly initial = new Map<number, number>();
  private readonly eventualities: { readonly condition: Condition; readonly within: number | null }[] = [];
  private readonly responses: { readonly property: number; readonly program: Program; readonly compiled: CompiledResponse }[] = [];
  /** The properties that had a deadline within a run, and those that were still waiting for a later one at the end of a run. */
  readonly withDeadline = new Set<number>();
  readonly withLateDeadline = new Set<number>();
  /** The `leads_to` properties whose left side held in some state. A liveness check runs on one worker, which sees every state. */
  readonly triggered: Set<number> = new Set();
  /** For each `eventually` whose condition ended in a run-time error: the first such error. */
  readonly errors = new Map<string, string>();
  /** Describes the runs that keep an obligation open, but that the liveness check can neither confirm nor rule out. The keys are the texts. */
  readonly gaps = new Map<string, OpenItem>();

  constructor(
    private readonly cache: StepCache,
    private readonly properties: Properties,
  ) {
    for (const [property, { kind, text, deployment }] of properties.all.entries()) {
      const program = cache.programs[deployment];
      if (kind === 'leads_to') {
        const compiled = program?.responses.find(({ name }) => name === text);
        if (program && compiled) this.responses.push({ property, program, compiled });
      }
      const compiled = kind === 'eventually' ? program?.eventualities.find(({ name }) => name === text) : undefined;
      if (!program || !compiled) continue;
      const isFulfilled = (states: ArrayLike<number>): boolean => this.holds(program, compiled, states);
      this.eventualities.push({ condition: { property, key: `${property}`, text: '', isFulfilled }, within: compiled.within });
    }
  }

  /** The set at the start of a run, at GST and after each fault. Every `eventually` must hold again, and all deadlines count from `now`. */
  initialAt(now: number): number {
    const initial =
      this.initial.get(now) ??
      this.intern(
        this.isBeforeGst(now)
          ? []
          : this.eventualities.map(({ condition, within }) => this.add(condition, within, now)).sort((a, b) => a - b),
      );
    this.initial.set(now, initial);
    return initial;
  }

  /** The set that would be open if liveness began to count in this state. */
  restartedIn(states: ArrayLike<number>): number {
    return this.after(this.initialAt(0), states, 0);
  }

  private isBeforeGst(now: number): boolean {
    return now < (this.cache.clock?.gst ?? 0);
  }

  of(setId: number): readonly Obligation[] {
    return this.idsOf(setId).map((id) => this.obligations[id] as Obligation);
  }

  private idsOf(setId: number): readonly number[] {
    return this.sets[setId] as readonly number[];
  }

  /** The set after the nodes reach these states. Fulfilled obligations are removed, and triggered ones are added. */
  after(before: number, states: ArrayLike<number>, now: number): number {
    if (this.isBeforeGst(now)) return before;
    const successors = this.successors.get(now) ?? new Map<number, number>();
    this.successors.set(now, successors);
    const key = before * 0x400_0000 + this.properties.viewOf(this.cache, states, 0);
    const known = successors.get(key);
    if (known !== undefined) return known;
    const left = new Set(this.idsOf(before).filter((id) => !this.obligations[id]?.isFulfilled(states)));
    const waiting = new Set([...left].map((id) => this.obligations[id]?.key));
    for (const { property, program, compiled } of this.responses) {
      const { instances, members, correct } = this.properties.observe(this.cache, states, program.deployment);
      withoutErrors(compiled, () =>
        compiled.scan(instances, members, correct, -1, {
          holds: () => this.triggered.add(property),
          wait: (binding, values, text) => {
            const own = `${property} ${binding}`;
            // A binding that is already waiting keeps its earlier deadline.
            if (waiting.has(own)) return;
            const isFulfilled = (later: ArrayLike<number>): boolean => {
              const seen = this.properties.observe(this.cache, later, program.deployment);
              return withoutErrors(compiled, () => compiled.met(seen.instances, seen.members, seen.correct, values));
            };
            left.add(this.add({ property, key: own, text: text(), isFulfilled }, compiled.within, now));
          },
        }),
      );
    }
    const setId = this.intern([...left].sort((a, b) => a - b));
    successors.set(key, setId);
    return setId;
  }

  private holds({ deployment }: Program, compiled: CompiledProperty, states: ArrayLike<number>): boolean {
    const { instances, members, correct } = this.properties.observe(this.cache, states, deployment);
    if (compiled.check(instances, members, correct, -1) === null) return true;
    const failure = this.errors.has(compiled.name) ? null : compiled.failure(instances, members, correct, -1);
    if (failure) this.errors.set(compiled.name, failure.message);
    return false;
  }

  private add(condition: Condition, within: number | null, now: number): number {
    const { clock } = this.cache;
    const deadline = !clock || within === null ? null : now + within > clock.end ? Number.POSITIVE_INFINITY : now + within;
    if (Number.isFinite(deadline)) this.withDeadline.add(condition.property);
    const key = `${condition.key} ${deadline}`;
    const known = this.known.get(key);
    if (known !== undefined) return known;
    this.known.set(key, this.obligations.length);
    this.obligations.push({ ...condition, deadline });
    return this.obligations.length - 1;
  }

  private intern(ids: readonly number[]): number {
    const key = ids.join();
    let setId = this.setIds.get(key);
    if (setId === undefined) {
      setId = this.sets.length;
      this.setIds.set(key, setId);
      this.sets.push(ids);
    }
    return setId;
  }
}

/** After an error in a `leads_to`, it is unknown which obligations are open, so the exploration cannot continue. */
function withoutErrors<Result>({ name }: CompiledResponse, evaluate: () => Result): Result {
  try {
    return evaluate();
  } catch (error) {
    throw error instanceof RuntimeFailure ? new CannotExplore(`\`${name}\` ends in an error: ${error.message}`) : error;
  }
}
