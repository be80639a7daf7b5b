import type { System } from '../model/system.ts';
import type { SimulatorLimits } from './limits.ts';
import type { EventKindValue, Trace, TraceSink } from './trace.ts';
import { type Columns, type Counts, TraceBlock } from './trace-block.ts';
import { TraceTexts } from './trace-texts.ts';

/** Rows of a part that is handed to a sink. */
const partRows = 16_384;
/** Rows of the first block, and of the last before there is one for all: columns that double would be copied, and cleared, twice over. */
const firstRows = 1_024;
const blockRows = 65_536;

/** The time of a run, and when it is over, ns. */
interface Clock {
  readonly now: number;
  readonly end: number;
}

/** Collects a trace row by row in blocks of columns. Past its limit it only remembers that there was more; with a sink there is no limit. */
export class TraceBuilder {
  private truncated = false;
  /** Rows go here until it is full. */
  private block: TraceBlock;
  /** Full blocks before it, and their rows. */
  private blocks: TraceBlock[] = [];
  private rowsBefore = 0;
  private readonly counts: Counts;
  private readonly names: string[] = [];
  private readonly nameNumbers = new Map<string, number>();
  /** The details: those of a part, with a sink. */
  texts = new TraceTexts();
  private readonly lengthMax: number;
  /** Parts handed out so far: a text's number holds within one. */
  private part = 0;

  constructor(
    private readonly system: System,
    private readonly limits: SimulatorLimits,
    private readonly sink: TraceSink | null,
    private readonly clock: Clock,
  ) {
    this.lengthMax = sink ? partRows : limits.traceEvents;
    this.counts = { nodes: system.nodes.length, names: 0, details: 0 };
    this.block = this.newBlock(firstRows);
  }

  get length(): number {
    return this.rowsBefore + this.block.filled;
  }

  /** Whether further rows would be left out. */
  get full(): boolean {
    return this.block.filled === this.block.rows;
  }

  /** The number of a name: a message, timer, event, operation, variable, or what a fault is called. */
  nameOf(text: string): number {
    let number = this.nameNumbers.get(text);
    if (number === undefined) {
      number = this.names.push(text) - 1;
      this.nameNumbers.set(text, number);
      this.counts.names = number + 1;
      this.block.widen('name', number + 1);
    }
    return number;
  }

  /** The number of the text that `texts` has at hand; -1 for the empty one, and past the limit, where rows go on without. */
  detail(): number {
    if (this.full || this.texts.size > this.limits.traceText) return -1;
    const number = this.texts.take();
    if (number === this.counts.details) {
      this.counts.details = number + 1;
      this.block.widen('detail', number + 1);
    }
    return number;
  }

  /** A row for what happens now. */
  add(kind: EventKindValue, node: number, peer: number, name: number, link: number, detail: number): void {
    const { block } = this;
    const at = block.filled;
    if (at === block.rows) {
      this.truncated = true;
      return;
    }
    block.time[at] = this.clock.now;
    // Without `| 0`, the engine takes each for a fraction at first.
    block.kind[at] = kind | 0;
    block.node[at] = node | 0;
    block.peer[at] = peer | 0;
    block.name[at] = name | 0;
    block.link[at] = link | 0;
    block.detail[at] = detail | 0;
    block.filled = at + 1;
    if (at + 1 === block.rows) this.nextBlock();
  }

  /** The trace; with a sink, what is left goes there, and the trace is empty. */
  finish(): Trace {
    // Even an empty trace says of which nodes it is.
    if (this.sink !== null && (this.length > 0 || this.part === 0)) this.handOut(this.sink);
    return this.asTrace();
  }

  private handOut(sink: TraceSink): void {
    sink(this.asTrace());
    // The sink may keep the columns, or give them away.
    this.blocks = [];
    this.rowsBefore = 0;
    this.counts.details = 0;
    this.block = this.newBlock(partRows);
    this.part += 1;
    this.texts = new TraceTexts();
  }

  private asTrace(): Trace {
    const { system, length } = this;
    return {
      version: 1,
      nodes: system.nodes.map((node) => node.name),
      zones: system.nodes.map((node) => system.zones[node.zone]?.name ?? ''),
      length,
      truncated: this.truncated,
      ...this.columns(),
      names: this.names,
      details: this.texts.all(),
    };
  }

  /** After the block at hand has become full; it stays where the trace is at its limit. */
  private nextBlock(): void {
    const { block, length, sink, clock } = this;
    if (length >= this.lengthMax) {
      if (sink !== null) this.handOut(sink);
    } else if (block.rows < blockRows) {
      this.blocks.push(block);
      this.rowsBefore = length;
      this.block = this.newBlock(2 * block.rows);
    } else {
      // Of a long trace, room for all that there will be if it goes on like this: to copy it again takes longer than to write it.
      const expected = Math.ceil((1.1 * length * clock.end) / clock.now);
      this.block = this.together(Math.min(this.lengthMax, expected > 2 * length ? expected : 2 * length));
      this.blocks = [];
      this.rowsBefore = 0;
    }
  }

  private newBlock(rows: number): TraceBlock {
    return new TraceBlock(Math.min(rows, this.lengthMax - this.rowsBefore), this.counts);
  }

  /** As long as the trace; those of a long one as they are, unless most of their room is empty. */
  private columns(): Columns {
    const { block, length } = this;
    return (this.blocks.length > 0 || 2 * length < block.rows ? this.together(length) : block).written();
  }

  /** A block of so many rows that begins with those so far. */
  private together(rows: number): TraceBlock {
    const whole = new TraceBlock(rows, this.counts);
    for (const block of [...this.blocks, this.block]) whole.append(block);
    return whole;
  }
}
