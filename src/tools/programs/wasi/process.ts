import { StringDecoder } from 'node:string_decoder';
import { Random } from '../../../base/random.ts';
import { type Channel, type Ending, maxChunkBytes, maxModuleMib, type Order, type Report, type Request } from './channel.ts';
import type { WasmMemory } from './web-assembly.ts';

/** The system calls of WASI preview 1, by name. The layouts of their arguments are in its `witx` files. */
export type SystemCalls = Readonly<Record<string, (...values: never[]) => number>>;

export enum Errno {
  success = 0,
  again = 6,
  badDescriptor = 8,
  notImplemented = 52,
}

/** Unwinds the module's stack. The ending is null if the simulator has stopped it. */
export class Ended {
  constructor(readonly ending: Ending | null) {}
}

/** Each reading of the clock takes this long, so that timestamps differ and loops that watch the clock end. Go also refuses a time of 0. */
const clockReadingNs = 50;
/** The most calls in one step that could have blocked but didn't. */
const maxSpins = 200_000;

/** The state of one running module outside its memory. */
export class Process {
  readonly random: Random;
  input: Buffer = Buffer.alloc(0);
  /** The monotonic clock, in ns. */
  clock = 0;
  /** The wall clock minus the monotonic clock. */
  wallOffset = 0;
  private wasmMemory!: WasmMemory;
  private view: Buffer = Buffer.alloc(0);
  private readonly decoders = { stdout: new StringDecoder(), stderr: new StringDecoder() };
  private output: Report['output'][number][] = [];
  private outputBytes = 0;
  private spins = 0;

  /** @param isGo Go must see a non-blocking standard input. Otherwise reading it would stop all goroutines and timers. */
  constructor(
    private readonly channel: Channel<Report, Order>,
    seed: number,
    readonly isGo: boolean,
  ) {
    this.random = new Random(seed, 'program');
  }

  attach(memory: WasmMemory): void {
    this.wasmMemory = memory;
  }

  /** Growing the memory detaches the view, whose length is then 0. */
  get memory(): Buffer {
    if (this.view.length === 0) this.view = Buffer.from(this.wasmMemory.buffer);
    if (this.view.length > maxModuleMib * 2 ** 20) throw new Ended({ how: 'memory' });
    return this.view;
  }

  put32(at: number, value: number): Errno {
    this.memory.writeUInt32LE(value, at);
    return Errno.success;
  }

  put64(at: number, value: number | bigint): Errno {
    this.memory.writeBigUInt64LE(BigInt(value), at);
    return Errno.success;
  }

  /** The buffers that a list of `iovec`s points to. */
  buffers(list: number, count: number): Buffer[] {
    const { memory } = this;
    return Array.from({ length: count }, (_, index) => {
      const start = memory.readUInt32LE(list + 8 * index);
      return memory.subarray(start, start + memory.readUInt32LE(list + 8 * index + 4));
    });
  }

  readClock(): number {
    this.clock += clockReadingNs;
    return this.clock;
  }

  print(stream: 'stdout' | 'stderr', bytes: Buffer): void {
    this.output.push([stream, this.decoders[stream].write(bytes)]);
    this.outputBytes += bytes.length + 1;
    if (this.outputBytes >= maxChunkBytes / 16) this.request({ kind: 'flush' });
  }

  spin(): void {
    if (++this.spins > maxSpins) throw new Ended({ how: 'spins' });
  }

  /** Ends the step, and blocks until input arrives or the deadline is near. */
  wait(deadline: number): void {
    const order = this.request({ kind: 'wait', deadline: Number.isFinite(deadline) ? deadline : null });
    if (order.kind !== 'resume') return;
    if (order.line !== null) this.input = Buffer.concat([this.input, Buffer.from(`${order.line}\n`)]);
    this.clock = Math.max(this.clock, order.now);
    this.wallOffset = order.wall - order.now;
    this.spins = 0;
  }

  request(request: Request): Order {
    const order = this.report(request);
    if (order.kind === 'stop') throw new Ended(null);
    return order;
  }

  report(request: Request): Order {
    const { output } = this;
    this.output = [];
    this.outputBytes = 0;
    return this.channel.exchange({ output, request });
  }
}
