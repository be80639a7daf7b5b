/*
 * Runs a WASI module as a node. A module can't be suspended in the middle of a system call, so each running node has a thread, which
 * blocks there until the simulator resumes it. Only one thread runs at a time, so runs repeat exactly. Threads are reused.
 */
import { Worker } from 'node:worker_threads';
import { ProgramFailure } from '../../../execution/simulator/foreign-program.ts';
import type { WasiCode } from '../../../execution/simulator/user-program.ts';
import { DiskError } from '../disk.ts';
import type { Boot, Guest, World } from '../guest.ts';
import { excerpt } from '../wire.ts';
import { Channel, type Ending, maxModuleMib, type Order, type Report, type Request, Side, type ThreadStart } from './channel.ts';
import { type WasmModule, WebAssembly } from './web-assembly.ts';

interface Thread {
  readonly worker: Worker;
  readonly channel: Channel<Order, Report>;
}

/** The end of the log that is kept, to explain an exit. */
const keptLogLength = 16_384;

export function wasiBoot({ bytes }: WasiCode): Boot {
  const module = new WebAssembly.Module(bytes);
  const idle: Thread[] = [];
  return (world) => new WasiGuest(idle.pop() ?? startThread(module), world, idle);
}

function startThread(module: WasmModule): Thread {
  const channel = new Channel<Order, Report>(Side.simulator);
  const workerData: ThreadStart = { module, memory: channel.memory };
  const worker = new Worker(new URL('../worker/wasi.cjs', import.meta.url), { workerData, execArgv: [] });
  // A thread that dies never answers, which the supervisor reports.
  worker.on('error', () => {}).unref();
  return { worker, channel };
}

class WasiGuest implements Guest {
  private state: 'new' | 'running' | 'waiting' | 'ended' = 'new';
  private log = '';

  constructor(
    private readonly thread: Thread,
    private readonly world: World,
    private readonly idle: Thread[],
  ) {}

  step(line: string | null): number {
    const { world } = this;
    if (this.state === 'new') this.run({ kind: 'start', seed: Math.floor(world.random() * 2 ** 32) });
    this.log = '';
    return this.run({ kind: 'resume', line, now: world.now(), wall: world.wall() });
  }

  stop(): void {
    const { thread } = this;
    if (this.state === 'waiting') thread.channel.exchange({ kind: 'stop' });
    if (this.state === 'running') void thread.worker.terminate();
    else this.idle.push(thread);
  }

  /** Serves the thread's requests until it waits, and returns its deadline. */
  private run(first: Order): number {
    for (let order = first; ;) {
      this.state = 'running';
      const { output, request } = this.thread.channel.exchange(order);
      this.state = request.kind === 'ended' ? 'ended' : 'waiting';
      for (const [stream, text] of output) {
        if (stream === 'stderr' && this.log.length < keptLogLength) this.log += text;
        this.world[stream](text);
      }
      if (request.kind === 'wait') return request.deadline ?? Number.POSITIVE_INFINITY;
      if (request.kind === 'ended') throw failureOf(request.ending, this.log);
      order = request.kind === 'file' ? this.callFiles(request) : { kind: 'result' };
    }
  }

  private callFiles({ method, values }: Extract<Request, { kind: 'file' }>): Order {
    const { files } = this.world;
    const decoded = method === 'write' ? values.with(1, Buffer.from(values[1] as string, 'base64')) : values;
    try {
      const value: unknown = Reflect.apply(files[method], files, decoded);
      return { kind: 'result', value: Buffer.isBuffer(value) ? value.toString('base64') : value };
    } catch (error) {
      if (error instanceof DiskError) return { kind: 'result', error: error.code };
      throw error;
    }
  }
}

/** @param log what the program has logged in its last step. */
function failureOf(ending: Ending, log: string): ProgramFailure {
  if (ending.how === 'memory') return new ProgramFailure('memory', `the program needed more than ${maxModuleMib} MiB of memory`);
  if (ending.how === 'spins') {
    return new ProgramFailure('unsupported', 'the program keeps yielding without waiting for input, as Go does after `signal.Notify`');
  }
  const lines = log.split('\n').filter((line) => line.trim() !== '');
  const reason = lines.find((line) => /^(panic|fatal error):/.test(line)) ?? lines.at(-1);
  const what = 'code' in ending ? `exited with code ${ending.code}` : `crashed (${'message' in ending && ending.message})`;
  return new ProgramFailure('throws', `the program ${what}${reason === undefined ? '' : `: ${excerpt(reason, 200)}`}`);
}
