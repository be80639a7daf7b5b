import { openBlock } from '#open-block';
import { serveThread } from '#threads';
import { Cancelled } from '../../execution/simulator/limits.ts';
import type { RunMoment } from '../../execution/simulator/run-moment.ts';
import type { RunWatcher } from '../../execution/simulator/run-progress.ts';
import { concludeScenario, SeedRunner } from '../../execution/simulator/scenario.ts';
import type { LazyTrace } from '../../execution/simulator/trace/lazy-trace.ts';
import { buffersOf } from '../../execution/simulator/trace/packed-trace.ts';
import type { Trace } from '../../execution/simulator/trace/trace.ts';
import { addCoverage, type CoverageData } from '../../execution/simulator/verdicts/coverage.ts';
import { reachedLimit } from '../../execution/simulator/verdicts/judged-seed.ts';
import { encodeOutcome } from '../../stored/campaign/outcome-text.ts';
import { SeedBlockBuilder } from '../../stored/campaign/seed-block.ts';
import { judgedSeeds } from '../../stored/campaign/stored-seeds.ts';
import { RunningCode } from '../../stored/running-code.ts';
import type { RunRequest } from '../api.ts';
import { withContradictedSpreads } from '../contradicted-spreads.ts';
import { listPossibleParts, type Plan, type PlannedPart, planOf, setUp, UnpreparedSeed } from '../plan.ts';
import { type PreparedSystem, PreparedSystems } from '../prepared-system.ts';
import type { ChangeTrials } from '../simulate-change.ts';
import { streamTrace } from '../stream-trace.ts';
import { addUnmeasured } from '../unmeasured.ts';
import { addLeftOutValues } from '../unused/left-out-values.ts';
import { toSend } from './sent-result.ts';
import type { Port } from './threads.ts';
import { requireWorkerTool } from './tools.ts';
import { Halt, partsAhead, Shared, type WorkerMessage, type WorkerOrder, type WorkerStart, watchMs } from './worker-messages.ts';

/** How often outcomes are sent to the pool. This bounds the work that must be repeated if the worker dies. */
const handoverMs = 50;
/** How long shrinking runs before its progress is shown. */
const shrinkShownMs = 1_000;
/** Counting millions of calls takes a while, so their moments come less often. */
const maxLookShare = 0.1;
/** The number of parts that stay compiled, so that a worker can alternate between a few of them. */
const maxRunners = 4;

/** How often a worker that is waiting for its rows to be acknowledged checks whether it should stop. */
const haltPollMs = 100;

interface RegisteredRequest {
  readonly request: RunRequest;
  readonly code: number;
  /** Maps the source locations in outcomes to numbers. */
  readonly running: RunningCode;
}

/** The code that runs inside a pool thread. It sets up parts on demand and executes the pool's orders. */
class SimulationWorker {
  private readonly requests = new Map<number, RegisteredRequest>();
  private latest: { readonly id: number; readonly code: RunRequest['code']; readonly running: RunningCode } | null = null;
  private readonly systems = new PreparedSystems();
  /** An LRU cache keyed by campaign and part, with the most recently used entry last. */
  private readonly runners = new Map<string, SeedRunner>();
  /** The change whose steps were simulated last. */
  private change: { readonly key: string; readonly trials: ChangeTrials } | null = null;
  /** When a watched run may report its next moment. */
  private nextLook = 0;

  constructor(
    private readonly port: Port<WorkerMessage>,
    private readonly shared: Int32Array,
  ) {}

  follow(order: WorkerOrder): void {
    switch (order.kind) {
      case 'code':
        this.latest = { id: order.id, code: order.code, running: new RunningCode(order.code) };
        break;
      case 'begin':
        this.begin(order);
        break;
      case 'forget':
        this.forget(order.campaign);
        break;
      case 'plan':
        this.tell({ kind: 'planned', plan: this.plan(order.campaign) });
        break;
      case 'run':
        this.run(order);
        break;
      case 'conclude':
        this.conclude(order);
        break;
      case 'trace':
        this.trace(order);
        break;
      case 'record':
        this.record(order);
        break;
      case 'trial':
        this.tryChange(order).catch((error) => this.tell(bugMessage(error)));
        break;
      case 'explore':
        this.explore(order);
    }
  }

  private begin({ campaign, request }: Extract<WorkerOrder, { kind: 'begin' }>): void {
    if (!this.latest) throw new Error(`campaign ${campaign} has no code`);
    const { id, code, running } = this.latest;
    this.requests.set(campaign, { request: { ...request, code }, code: id, running });
  }

  private run({ campaign, part, seeds }: Extract<WorkerOrder, { kind: 'run' }>): void {
    const runner = this.runnerOf(campaign, part);
    if (!runner) return;
    const { running } = this.known(campaign);
    const { scenario } = runner.setup;
    const begun = performance.now();
    let done: SeedBlockBuilder | null = null;
    let coverage: CoverageData | null = null;
    const handOver = (): void => {
      if (done) this.tell({ kind: 'outcomes', block: done.build(), coverage });
      done = null;
      coverage = null;
    };
    // The first outcome is sent immediately, because the pool uses its duration to size the batches.
    let handover = begun;
    for (const [position, seed] of seeds.entries()) {
      if (this.halt !== Halt.none) break;
      Atomics.store(this.shared, Shared.position, position);
      const covered = runner.outcome(seed);
      if (!covered) break;
      const { outcome, coverage: more } = covered;
      if (coverage && more) addCoverage(coverage, more);
      coverage ??= more;
      const encoded = encodeOutcome(scenario, outcome, running);
      done ??= new SeedBlockBuilder(encoded.numbers.length);
      done.add(encoded);
      const limit = reachedLimit(outcome);
      const now = performance.now();
      if (now >= handover || limit) {
        handOver();
        handover = now + handoverMs;
      }
      if (limit) break;
    }
    handOver();
    Atomics.store(this.shared, Shared.position, -1);
    this.tell({ kind: 'ran', milliseconds: performance.now() - begun });
  }

  private conclude({ campaign, part, runs, isTrial }: Extract<WorkerOrder, { kind: 'conclude' }>): void {
    const runner = this.runnerOf(campaign, part);
    if (!runner) return;
    const begun = performance.now();
    // Progress is not shown for shrinking that finishes within a second.
    const onShrink = (text: string): void => {
      if (performance.now() - begun > shrinkShownMs) this.tell({ kind: 'shrinking', text });
    };
    const { running, request } = this.known(campaign);
    const seeds = judgedSeeds(runs.blocks, openBlock, { code: request.code, running, scenario: runner.setup.scenario });
    const concluded = withContradictedSpreads(runner, concludeScenario(runner, { ...runs, seeds, onShrink }));
    const result = request.safetyOnly ? concluded : addUnmeasured(concluded, request.code);
    const choice = { code: request.code, constants: part.constants, shouldStop: runner.shouldStop };
    const sent = toSend(request.listsLeftOut && !isTrial && !part.isBrief ? addLeftOutValues(result, runner.setup.system, choice) : result);
    this.port.post({ kind: 'concluded', sent }, sent.packed ? buffersOf(sent.packed) : []);
  }

  private trace({ campaign, variant, seed }: Extract<WorkerOrder, { kind: 'trace' }>): void {
    const runner = this.runnerOfVariant(campaign, variant);
    if (!runner) return;
    let handedOut = 0;
    const sink = (rows: Trace): void => {
      this.handOut(rows);
      handedOut += 1;
      this.waitForRows(handedOut - partsAhead);
    };
    this.tell({ kind: 'traced', digest: streamTrace(runner.setup, seed, sink, () => this.halt !== Halt.none) });
  }

  private record({ campaign, choice: { variant, seed, digest, isPartial } }: Extract<WorkerOrder, { kind: 'record' }>): void {
    const runner = this.runnerOfVariant(campaign, variant);
    if (!runner) return;
    const result = runner.run(seed, { trace: true, endsWhenLost: isPartial })?.result;
    const packed = result?.digest === digest ? (result.trace as LazyTrace).packed() : null;
    if (packed) this.port.post({ kind: 'recorded', trace: packed }, buffersOf(packed));
    else this.tell({ kind: 'recorded', trace: result ? 'differs' : 'cancelled' });
  }

  private watch(seed: number, look: () => RunMoment): void {
    const now = performance.now();
    if (now < this.nextLook) return;
    this.tell({ kind: 'moment', seed, moment: look() });
    this.nextLook = now + Math.max(watchMs, (performance.now() - now) / maxLookShare);
  }

  private async tryChange({ campaign, choice }: Extract<WorkerOrder, { kind: 'trial' }>): Promise<void> {
    const { request, code } = this.known(campaign);
    // Other runs don't need the checks, so they are loaded only here.
    const { ChangeTrials, planOfChange } = await import('../simulate-change.ts');
    const key = JSON.stringify([code, choice.change, request.constants]);
    if (this.change?.key !== key) this.change = { key, trials: new ChangeTrials(planOfChange(request, choice.change)) };
    try {
      this.tell({ kind: 'tried', result: this.change.trials.run(choice, () => this.halt !== Halt.none) });
    } catch (error) {
      if (!(error instanceof Cancelled)) throw error;
      this.tell({ kind: 'tried', result: null });
    }
  }

  private explore({ campaign, seat }: Extract<WorkerOrder, { kind: 'explore' }>): void {
    const { request } = this.known(campaign);
    requireWorkerTool().explore(request, seat, {
      prepareSystem: () => this.system(campaign, request.constants),
      isHalted: () => this.halt !== Halt.none,
      tell: (message) => this.tell(message),
    });
  }

  /** Sends a chunk of a trace. The numeric columns are transferred, and the texts are copied. */
  private handOut(part: Trace): void {
    const { time, kind, node, peer, name, link, detail } = part;
    const columns = [time, kind, node, peer, name, link, detail].map(({ buffer }) => buffer as ArrayBuffer);
    this.port.post({ kind: 'rows', part }, columns);
  }

  /** Blocks until the pool has acknowledged at least this many chunks, or asks the worker to stop. */
  private waitForRows(least: number): void {
    for (;;) {
      const taken = Atomics.load(this.shared, Shared.rowsTaken);
      if (taken >= least || this.halt !== Halt.none) return;
      Atomics.wait(this.shared, Shared.rowsTaken, taken, haltPollMs);
    }
  }

  private runnerOfVariant(campaign: number, variant: string | null): SeedRunner | null {
    const plan = this.plan(campaign);
    const part = listPossibleParts(plan).find((candidate) => candidate.variant === variant);
    if (!part) this.tell({ kind: 'refused', findings: plan.findings });
    return part ? this.runnerOf(campaign, part) : null;
  }

  /** The runner for a part, set up on first use. If the setup fails, this sends `refused` and returns null. */
  private runnerOf(campaign: number, part: PlannedPart): SeedRunner | null {
    const key = `${campaign} ${part.index} ${part.variant ?? ''}`;
    let runner = this.runners.get(key);
    this.runners.delete(key);
    if (!runner) {
      const { request } = this.known(campaign);
      const setup = setUp(request, part, this.system(campaign, part.constants));
      if ('findings' in setup) {
        this.tell({ kind: 'refused', findings: setup.findings });
        return null;
      }
      const watcher: RunWatcher = (seed, look) => this.watch(seed, () => look(request.isWatched === 'clock'));
      runner = new SeedRunner(setup, () => this.halt === Halt.atOnce, request.isWatched ? watcher : undefined);
      const oldest = this.runners.size >= maxRunners ? this.runners.keys().next().value : undefined;
      if (oldest !== undefined) this.runners.delete(oldest);
    }
    this.runners.set(key, runner);
    return runner;
  }

  private forget(campaign: number): void {
    this.requests.delete(campaign);
    for (const key of [...this.runners.keys()]) if (key.startsWith(`${campaign} `)) this.runners.delete(key);
  }

  private plan(campaign: number): Plan {
    const { request } = this.known(campaign);
    return planOf(request, this.system(campaign, request.constants));
  }

  private system(campaign: number, constants: RunRequest['constants']): PreparedSystem {
    const { code, request } = this.known(campaign);
    return this.systems.of(code, request, constants);
  }

  private known(campaign: number): RegisteredRequest {
    const known = this.requests.get(campaign);
    if (!known) throw new Error(`campaign ${campaign} was not begun`);
    return known;
  }

  private get halt(): number {
    return Atomics.load(this.shared, Shared.halt);
  }

  private tell(message: WorkerMessage): void {
    this.port.post(message);
  }
}

function bugMessage(error: unknown): WorkerMessage {
  const failure = error instanceof Error ? error : new Error(String(error));
  return { kind: 'bug', message: failure.message, stack: failure.stack ?? '' };
}

serveThread<WorkerStart, WorkerOrder, WorkerMessage>((port, { shared }) => {
  const worker = new SimulationWorker(port, shared);
  return (order) => {
    try {
      worker.follow(order);
    } catch (error) {
      port.post(error instanceof UnpreparedSeed ? { kind: 'refused', findings: error.findings } : bugMessage(error));
    }
  };
});
