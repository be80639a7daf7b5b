import { EventEmitter } from 'node:events';
import { format } from 'node:util';
import type { Callback, EventLoop } from './event-loop.ts';

/** An emitter of one kind of event, which `for await` can read too. Events wait until there is a reader. */
class Source extends EventEmitter {
  protected readonly unread: unknown[] = [];
  private iterates = false;
  private awaiting: ((result: IteratorResult<unknown>) => void) | null = null;

  constructor(
    protected readonly loop: EventLoop,
    private readonly event: string,
  ) {
    super();
    this.on('newListener', (name) => name === event && loop.nextTick(() => this.flush()));
  }

  push(value: unknown): void {
    this.unread.push(value);
    this.flush();
  }

  [Symbol.asyncIterator](): AsyncIterator<unknown> {
    this.iterates = true;
    const next = (): Promise<IteratorResult<unknown>> =>
      new this.loop.global.Promise((resolve) => {
        this.awaiting = resolve;
        this.flush();
      });
    return { next };
  }

  private flush(): void {
    while (this.unread.length > 0 && (this.iterates ? this.awaiting : this.listenerCount(this.event) > 0)) {
      const value = this.unread.shift();
      this.awaiting?.({ value, done: false });
      this.awaiting = null;
      this.emit(this.event, value);
    }
  }
}

/** `process.stdin`. It never ends. */
export class StandardInput extends Source {
  readonly fd = 0;
  private isText = false;
  /** Set once `readline` has taken over. */
  private lines: Source | null = null;

  constructor(loop: EventLoop) {
    super(loop, 'data');
  }

  pushLine(line: string): void {
    if (this.lines) this.lines.push(line);
    else this.push(this.isText ? `${line}\n` : Buffer.from(`${line}\n`));
  }

  /** `readline.createInterface`, which gets the unread input too. */
  readLines(): Source {
    this.lines ??= new Source(this.loop, 'line');
    for (const chunk of this.unread.splice(0)) this.lines.push(String(chunk).slice(0, -1));
    return this.lines;
  }

  setEncoding(): this {
    this.isText = true;
    return this;
  }

  resume(): this {
    return this;
  }
}

/** `process.stdout` or `process.stderr`. */
export function outputStream(loop: EventLoop, fd: number, take: (text: string) => void): object {
  const write = (chunk: string | Uint8Array, ...rest: unknown[]): boolean => {
    take(typeof chunk === 'string' ? chunk : Buffer.from(chunk).toString());
    const done = rest.at(-1);
    if (typeof done === 'function') loop.nextTick(done as Callback);
    return true;
  };
  return Object.assign(new EventEmitter(), { fd, write });
}

export function virtualConsole({ world }: EventLoop): object {
  const log = (...parts: unknown[]): void => world.stdout(`${format(...parts)}\n`);
  const error = (...parts: unknown[]): void => world.stderr(`${format(...parts)}\n`);
  const assert = (holds: unknown, ...parts: unknown[]): unknown => holds || error('Assertion failed', ...parts);
  return { log, info: log, debug: log, error, warn: error, trace: error, assert };
}
