import { Random } from '../../../base/random.ts';
import type { ActionOf, GivenAction } from '../../../language/model/builtins/fault-actions.ts';
import { targetedLinks } from '../../../language/model/fault-targets.ts';
import { Sampler } from '../../../language/model/random/sampler.ts';
import type { FaultAction } from '../../../language/model/scenario.ts';
import type { Kernel } from '../kernel.ts';
import { Down } from '../node-status.ts';
import type { Faults } from './faults.ts';

/**
 * Nodes that repeatedly leave and join, or links that repeatedly fail and recover. Each is an independent alternating
 * renewal process, with times drawn from `up` and `down`. Everything recovers at `until`, so the rest of the run is
 * quiet.
 */
export class Churn {
  private readonly random: Random;
  private readonly up: Sampler;
  private readonly down: Sampler;
  private readonly until: number;

  constructor(
    private readonly kernel: Kernel,
    private readonly faults: Faults,
    private readonly cause: FaultAction,
    action: ActionOf<'churn'>,
    seed: number,
    name: string,
  ) {
    this.random = new Random(seed, `churn ${name}`);
    this.up = new Sampler(action.up);
    this.down = new Sampler(action.down);
    this.until = action.until ?? kernel.end;
  }

  /** To be called when the action's time has come. Everything is up then. */
  begin(): void {
    const action = this.faults.chosen(this.cause);
    if (action?.kind !== 'churn') return;
    const links = targetedLinks(action);
    if (links) for (const [a, b] of this.pairs(links)) this.next(() => this.linkDown(a, b));
    else for (const node of action.nodes) this.next(() => this.absent(node));
  }

  /** Schedules the next failure of a node or link that is up. `goDown` injects it and returns the time of recovery. */
  private next(goDown: () => number): void {
    const time = this.kernel.now + this.draw(this.up);
    if (time >= this.until) return;
    this.kernel.at(time, {
      run: () => {
        const upAgain = goDown();
        // This is queued after the recovery, so the recovery happens first.
        this.kernel.at(upAgain, { run: () => this.next(goDown) });
      },
    });
  }

  /** A duration of at least 1 ns, so that time advances with any distribution. */
  private draw(sampler: Sampler): number {
    return Math.max(1, sampler.drawTime(this.random));
  }

  private comesBack(): number {
    return Math.min(this.kernel.now + this.draw(this.down), this.until);
  }

  /** Removes a node for a while. If it has already left, the action that removed it also brings it back. */
  private absent(node: number): number {
    const back = this.comesBack();
    if (((this.kernel.status.downFor[node] as number) & Down.left) === 0) {
      this.inject({ kind: 'leave', nodes: [node] });
      this.kernel.at(back, { run: () => this.inject({ kind: 'join', nodes: [node] }) });
    }
    return back;
  }

  private linkDown(a: number, b: number): number {
    const back = this.comesBack();
    this.inject({ kind: 'cut', from: [a], to: [b], for: back - this.kernel.now });
    return back;
  }

  private inject(action: GivenAction): void {
    this.faults.inject(action, this.cause, -1);
  }

  /** Each link between the two sets once, in ascending order. */
  private pairs(ends: NonNullable<ReturnType<typeof targetedLinks>>): (readonly [number, number])[] {
    const { links } = this.kernel;
    const seen = new Set<number>();
    const found: (readonly [number, number])[] = [];
    for (const from of ends.from) {
      for (const to of ends.to) {
        const [a, b] = from < to ? [from, to] : [to, from];
        const pair = a * links.nodes + b;
        if (a === b || seen.has(pair) || (links.arcs.classOf(a, b) < 0 && links.arcs.classOf(b, a) < 0)) continue;
        seen.add(pair);
        found.push([a, b]);
      }
    }
    return found;
  }
}
