import { epochMs } from '../guest.ts';
import { Ended, Errno, type Process, type SystemCalls } from './process.ts';

const epochNs = BigInt(epochMs) * 1_000_000n;
const wallClock = 0;
const programName = 'node\0';

enum Subscription {
  size = 48,
  type = 8,
  /** The id of a clock, or a file descriptor. */
  subject = 16,
  timeout = 24,
  flags = 40,
}

enum Event {
  size = 32,
  type = 10,
  bytes = 16,
}

enum EventType {
  clock,
  read,
}

/** The system calls for arguments, time, randomness and waiting. */
export function processCalls(process: Process): SystemCalls {
  return {
    args_sizes_get: (count: number, size: number) => process.put32(count, 1) + process.put32(size, programName.length),
    args_get(list: number, text: number) {
      process.memory.write(programName, text);
      return process.put32(list, text);
    },
    environ_sizes_get: (count: number, size: number) => process.put32(count, 0) + process.put32(size, 0),
    environ_get: () => Errno.success,
    proc_exit(code: number) {
      throw new Ended({ how: 'exit', code });
    },
    random_get(at: number, length: number) {
      const { memory } = process;
      for (let offset = 0; offset < length; offset++) memory[at + offset] = process.random.nextInt(256);
      return Errno.success;
    },
    clock_res_get: (_: number, out: number) => process.put64(out, 1),
    clock_time_get(clock: number, _: bigint, out: number) {
      const now = process.readClock();
      return process.put64(out, clock === wallClock ? epochNs + BigInt(now + process.wallOffset) : now);
    },
    sched_yield() {
      process.spin();
      return Errno.success;
    },
    poll_oneoff: (subscriptions: number, events: number, count: number, out: number) =>
      process.put32(out, poll(process, subscriptions, events, count)),
  };
}

/** Blocks until a subscription is ready, and returns the number of events that it has written. */
function poll(process: Process, subscriptions: number, events: number, count: number): number {
  process.spin();
  const all = Array.from({ length: count }, (_, index) => subscriptions + Subscription.size * index);
  const deadlines = all.map((at) => deadlineOf(process, at));
  const isReady = (at: number, index: number): boolean =>
    readsInput(process, at) ? process.input.length > 0 : (deadlines[index] as number) <= process.clock;
  while (!all.some(isReady)) process.wait(Math.min(...deadlines));
  const { memory } = process;
  const ready = all.filter(isReady);
  for (const [index, at] of ready.entries()) {
    const event = events + Event.size * index;
    memory.fill(0, event, event + Event.size).copy(memory, event, at, at + 8);
    memory[event + Event.type] = memory[at + Subscription.type] as number;
    process.put32(event + Event.bytes, process.input.length);
  }
  return ready.length;
}

function readsInput({ memory }: Process, at: number): boolean {
  return memory[at + Subscription.type] === EventType.read && memory.readUInt32LE(at + Subscription.subject) === 0;
}

/** On the monotonic clock. Files and output are always ready. */
function deadlineOf(process: Process, at: number): number {
  const { memory } = process;
  if (memory[at + Subscription.type] !== EventType.clock) return readsInput(process, at) ? Number.POSITIVE_INFINITY : 0;
  const timeout = memory.readBigUInt64LE(at + Subscription.timeout);
  const isAbsolute = memory.readUInt16LE(at + Subscription.flags) & 1;
  if (!isAbsolute) return process.clock + Number(timeout);
  return memory.readUInt32LE(at + Subscription.subject) === wallClock ? Number(timeout - epochNs) - process.wallOffset : Number(timeout);
}
