import type { CallHandle, Payload } from '../../compiler/program.ts';
import type { Call } from '../../execution/simulator/clients/calls.ts';
import { ProgramFailure } from '../../execution/simulator/foreign-program.ts';
import { Flag } from '../../execution/simulator/node-status.ts';
import type { Loss } from '../../language/model/system.ts';
import type { Cluster } from './cluster.ts';
import { Disk } from './disk.ts';
import type { Boot, Guest, World } from './guest.ts';
import { OpaqueNode } from './opaque-node.ts';
import { OpenFiles } from './open-files.ts';
import { type Body, gridOf, type Line, lineOf } from './wire.ts';

/** The client that sends `init` and `topology`. */
const setupClient = 'c0';
const initSeconds = 10;
const maxLineMib = 4;
/** A node that is about to crash does so before one in this many changes of its disk, so that each of a few in a row can be hit. */
const changesPerCrash = 6;
/** Unwinds a program whose node crashes in the middle of a step. */
const crashed = new Error('the node has crashed');

/** A node that runs the user's program. A crash ends the program, and a recovery starts it again on the same disk. */
export class ProgramNode extends OpaqueNode {
  /** Called after each step. */
  onStep: (() => void) | null = null;
  /** What went wrong in a call of the program. It is kept here, because the program could catch it. */
  failure: unknown = null;
  /** `canSync` counts the syncs for `after_syncs`. It is never false, because `mayCrash` comes first. */
  private readonly disk = new Disk(() => this.cluster.host.canSync(this.node));
  private guest: Guest | null = null;
  private deadline = Number.POSITIVE_INFINITY;
  /** When the program got `init`, in ns, until it answers. */
  private startedAt: number | null = null;
  /** The lines of clients that wait for `init_ok`. */
  private waiting: string[] = [];

  constructor(
    node: number,
    cluster: Cluster,
    private readonly boot: () => Boot,
  ) {
    super(node, cluster);
  }

  override start(): void {
    const { ids, host } = this.cluster;
    this.stop();
    this.guest = this.boot()(this.world());
    this.startedAt = host.kernel.now;
    const hasTopology = host.program.operations.some(({ name }) => name === 'Topology');
    this.waiting = hasTopology ? [this.setupLine({ type: 'topology', msg_id: 2, topology: gridOf([...ids.values()]) })] : [];
    this.step(this.setupLine({ type: 'init', msg_id: 1, node_id: ids.get(this.node), node_ids: [...ids.values()] }));
  }

  override crash(loses?: Loss): void {
    this.stop();
    if (loses === 'all') this.disk.erase();
    if (loses === 'unsynced') this.disk.loseUnsynced((count) => this.cluster.host.pick(this.node, count));
  }

  stop(): void {
    this.guest?.stop();
    this.guest = null;
    this.failure = null;
    this.deadline = Number.POSITIVE_INFINITY;
  }

  message(_: number, payload: Payload): void {
    this.step((payload as Line).text);
  }

  override timeout(): void {
    this.deadline = Number.POSITIVE_INFINITY;
    this.cluster.count(null);
    this.step(null);
  }

  override operation(_: number, call: CallHandle): void {
    const line = this.cluster.request(this.node, call as Call);
    if (line === null) return;
    if (this.startedAt === null) this.step(line);
    else if (this.cluster.host.kernel.now - this.startedAt <= initSeconds * 1e9) this.waiting.push(line);
    else throw new ProgramFailure('protocol', `the program didn't answer \`init\` with \`init_ok\` within ${initSeconds} s`);
  }

  private setupLine(body: Body): string {
    return JSON.stringify({ src: setupClient, dest: this.cluster.ids.get(this.node), body });
  }

  private step(line: string | null): void {
    if (this.guest === null) return;
    try {
      this.wakeAt(this.guest.step(line && this.cluster.withId(line)));
    } catch (failure) {
      this.failure ??= failure;
    }
    if (this.failure === crashed) this.stop();
    if (this.failure !== null) throw this.failure;
    this.onStep?.();
    if (this.startedAt === null && this.waiting.length > 0) for (const next of this.waiting.splice(0)) this.step(next);
  }

  private wakeAt(deadline: number): void {
    if (deadline === this.deadline) return;
    const { host } = this.cluster;
    this.deadline = deadline;
    if (deadline === Number.POSITIVE_INFINITY) host.cancelTimer(this.node, 0);
    else host.setTimer(this.node, 0, Math.max(1, deadline - Math.round(host.now(this.node, true))));
  }

  private world(): World {
    const { node, cluster } = this;
    const { host } = cluster;
    // Programs seed their generators with the time, so no two may start in the same nanosecond.
    const offset = host.pick(node, 1e6);
    return {
      now: () => Math.round(host.now(node, true)),
      wall: () => Math.round(host.now(node)) + offset,
      random: () => host.random(node),
      stdout: this.byLines((text) => this.sent(lineOf(text))),
      stderr: this.byLines((text) => cluster.log(node, text)),
      files: new OpenFiles(this.disk, () => this.mayCrash()),
    };
  }

  /** A step takes no time, so only a crash that is waiting for sends or syncs can fall between two of its file operations. */
  private mayCrash(): void {
    const { node } = this;
    const { host } = this.cluster;
    if (!host.kernel.status.has(node, Flag.dying)) return;
    if (host.kernel.mayAct(node)) {
      if (host.pick(node, changesPerCrash) > 0) return;
      host.crashAfterStep(node);
    }
    this.failure ??= crashed;
    throw crashed;
  }

  private sent(line: Line): void {
    if (line.dest === setupClient && line.body.type === 'init_ok') this.startedAt = null;
    this.cluster.send(this.node, line);
  }

  /** A stream that passes on each complete line that isn't blank. */
  private byLines(take: (line: string) => void): (text: string) => void {
    let rest = '';
    return (text) => {
      if (this.failure !== null) throw this.failure;
      try {
        if (rest.length + text.length > maxLineMib * 2 ** 20)
          throw new ProgramFailure('floods', `the program wrote more than ${maxLineMib} MiB at once`);
        const lines = text.split('\n');
        lines[0] = rest + lines[0];
        rest = lines.pop() as string;
        for (const line of lines) if (line.trim() !== '') take(line);
      } catch (failure) {
        this.failure = failure;
        throw failure;
      }
    };
  }
}
