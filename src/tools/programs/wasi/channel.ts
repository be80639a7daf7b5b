import type { DiskErrorCode } from '../disk.ts';
import type { OpenFiles } from '../open-files.ts';
import type { WasmModule } from './web-assembly.ts';

/** From the simulator to a module's thread. */
export type Order =
  | { readonly kind: 'start'; readonly seed: number }
  | { readonly kind: 'resume'; readonly line: string | null; readonly now: number; readonly wall: number }
  /** The outcome of a `file` request. Bytes are in base64. */
  | { readonly kind: 'result'; readonly value?: unknown; readonly error?: DiskErrorCode }
  | { readonly kind: 'stop' };

/** From the thread. Null stands for an infinite deadline. */
export type Request =
  | { readonly kind: 'idle' | 'flush' }
  | { readonly kind: 'wait'; readonly deadline: number | null }
  | { readonly kind: 'file'; readonly method: keyof OpenFiles; readonly values: readonly unknown[] }
  | { readonly kind: 'ended'; readonly ending: Ending };

export type Ending =
  | { readonly how: 'exit'; readonly code: number }
  | { readonly how: 'trap'; readonly message: string }
  | { readonly how: 'spins' | 'memory' };

/** A request with the output that precedes it, so that printing costs no switch of threads. */
export interface Report {
  readonly output: readonly (readonly [stream: 'stdout' | 'stderr', text: string])[];
  readonly request: Request;
}

export interface ThreadStart {
  readonly module: WasmModule;
  readonly memory: SharedArrayBuffer;
}

export const maxModuleMib: number = 1024;
/** The most bytes of output or file content in one message. */
export const maxChunkBytes: number = 2 ** 20;
/** Enough for the longest line after JSON has escaped it. Pages that are never touched cost nothing. */
const channelBytes = 32 * 2 ** 20;

enum Word {
  turn,
  length,
}

export enum Side {
  simulator,
  thread,
}

/** Two threads take turns: one blocks while the other runs. Messages are JSON in shared memory. */
export class Channel<Sent, Received> {
  private readonly words: Int32Array;
  private readonly bytes: Buffer;

  constructor(
    private readonly side: Side,
    readonly memory: SharedArrayBuffer = new SharedArrayBuffer(channelBytes),
  ) {
    this.words = new Int32Array(memory, 0, 2);
    this.bytes = Buffer.from(memory, this.words.byteLength);
  }

  exchange(message: Sent): Received {
    this.words[Word.length] = this.bytes.write(JSON.stringify(message));
    Atomics.store(this.words, Word.turn, 1 - this.side);
    Atomics.notify(this.words, Word.turn);
    return this.receive();
  }

  receive(): Received {
    while (Atomics.load(this.words, Word.turn) !== this.side) Atomics.wait(this.words, Word.turn, 1 - this.side);
    return JSON.parse(this.bytes.toString('utf8', 0, this.words[Word.length]));
  }
}
