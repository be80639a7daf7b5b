/* The entry point of a thread that runs one WASI module, from one start after another. */
import { workerData } from 'node:worker_threads';
import { Channel, type Order, type Report, Side, type ThreadStart } from './channel.ts';
import { fileCalls } from './file-calls.ts';
import { Ended, Errno, Process } from './process.ts';
import { processCalls } from './process-calls.ts';
import { WebAssembly } from './web-assembly.ts';

const { module, memory } = workerData as ThreadStart;
const channel = new Channel<Report, Order>(Side.thread, memory);
const isGo = WebAssembly.Module.customSections(module, 'go:buildid').length > 0;

/** Runs the module until it ends or is stopped, and returns the next order. */
function run(seed: number): Order {
  const process = new Process(channel, seed, isGo);
  const calls = { ...processCalls(process), ...fileCalls(process) };
  const imports = WebAssembly.Module.imports(module).map(({ name }) => [name, calls[name] ?? (() => Errno.notImplemented)]);
  try {
    const { exports } = new WebAssembly.Instance(module, { wasi_snapshot_preview1: Object.fromEntries(imports) });
    process.attach(exports.memory);
    // The first step brings the time and `init`.
    process.wait(Number.POSITIVE_INFINITY);
    exports._start();
    return process.report({ kind: 'ended', ending: { how: 'exit', code: 0 } });
  } catch (error) {
    const ending = error instanceof Ended ? error.ending : { how: 'trap' as const, message: (error as Error).message };
    return process.report(ending === null ? { kind: 'idle' } : { kind: 'ended', ending });
  }
}

for (let order = channel.receive(); order.kind === 'start';) order = run(order.seed);
