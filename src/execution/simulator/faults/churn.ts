import { Random } from '../../../base/random.ts';
import type { ActionOf, GivenAction } from '../../../language/model/builtins/fault-actions.ts';
import { targetedLinks } from '../../../language/model/fault-targets.ts';
import { drawResidualTime, meanPeriod } from '../../../language/model/random/residual-time.ts';
import { Sampler } from '../../../language/model/random/sampler.ts';
import type { FaultAction } from '../../../language/model/scenario.ts';
import type { Kernel } from '../kernel.ts';
import { Down } from '../node-status.ts';
import type { Faults } from './faults.ts';

/** Injects the failure of one node or link, which lasts until `back`. */
type GoDown = (back: number) => void;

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
  /** The share of the time that each is down, in the long run. */
  private readonly shareDown: number;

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
    const meanDown = meanPeriod(action.down);
    this.shareDown = meanDown === Infinity ? 1 : meanDown / (meanPeriod(action.up) + meanDown);
  }

  /** To be called when the action's time has come. */
  begin(): void {
    const action = this.faults.chosen(this.cause);
    if (action?.kind !== 'churn') return;
    const links = targetedLinks(action);
    if (links) for (const [a, b] of this.pairs(links)) this.enter((back) => this.linkDown(a, b, action.copy, back));
    else for (const node of action.nodes) this.enter((back) => this.absent(node, back));
  }

  /** Churn that begins with the run has been going on before it. Later churn finds everything up. */
  private enter(goDown: GoDown): void {
    if (this.kernel.now > 0) this.stayUp(goDown, this.draw(this.up));
    else if (this.until > 0 && this.random.nextFloat() < this.shareDown) this.stayDown(goDown, this.drawResidual(this.down));
    else this.stayUp(goDown, this.drawResidual(this.up));
  }

  private stayUp(goDown: GoDown, length: number): void {
    const time = this.kernel.now + length;
    if (time >= this.until) return;
    this.kernel.at(time, { run: () => this.stayDown(goDown, this.draw(this.down)) });
  }

  private stayDown(goDown: GoDown, length: number): void {
    const back = Math.min(this.kernel.now + length, this.until);
    goDown(back);
    // This is queued after the recovery, so the recovery happens first.
    this.kernel.at(back, { run: () => this.stayUp(goDown, this.draw(this.up)) });
  }

  /** A duration of at least 1 ns, so that time advances with any distribution. */
  private draw(sampler: Sampler): number {
    return Math.max(1, sampler.drawTime(this.random));
  }

  private drawResidual({ distribution }: Sampler): number {
    return Math.max(1, Math.round(drawResidualTime(distribution, this.random)));
  }

  /** Removes a node for a while. If it has already left, the action that removed it also brings it back. */
  private absent(node: number, back: number): void {
    if (((this.kernel.status.downFor[node] as number) & Down.left) !== 0) return;
    this.inject({ kind: 'leave', nodes: [node] });
    this.kernel.at(back, { run: () => this.inject({ kind: 'join', nodes: [node] }) });
  }

  private linkDown(a: number, b: number, copy: number | null, back: number): void {
    this.inject({ kind: 'cut', from: [a], to: [b], copy, for: back - this.kernel.now });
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
