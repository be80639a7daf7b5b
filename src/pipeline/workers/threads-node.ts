import { availableParallelism } from 'node:os';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import type { Port, Serve, Thread, ThreadEvents } from './threads.ts';

export const processors: number = availableParallelism();

/** The message that asks an idle thread to exit. */
const dismissal = 'dismissed';

/** Starts a worker thread that runs `file`, with a heap limit of `memoryMb`. */
export function startThread<Message>(file: string | URL, start: unknown, memoryMb: number, events: ThreadEvents<Message>): Thread {
  const worker = new Worker(file, { workerData: start, resourceLimits: { maxOldGenerationSizeMb: memoryMb } });
  worker.on('message', events.onMessage);
  worker.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'ERR_WORKER_OUT_OF_MEMORY') events.onOutOfMemory();
    else events.onError(error);
  });
  worker.on('exit', events.onExit);
  return {
    post: (message) => worker.postMessage(message),
    end: () => void worker.terminate(),
    dismiss: () => worker.postMessage(dismissal),
    keepAwake: (isNeeded) => (isNeeded ? worker.ref() : worker.unref()),
  };
}

/** Allocates memory that can be shared with a worker thread. */
export function sharedMemory(words: number): Int32Array {
  return new Int32Array(new SharedArrayBuffer(4 * words));
}

/** The entry point inside a worker thread, which passes incoming messages to the handler that `serve` returns. */
export function serveThread<Start, Incoming, Outgoing>(serve: Serve<Start, Incoming, Outgoing>): void {
  const port = parentPort;
  if (!port) return;
  const out: Port<Outgoing> = { post: (message, moved = []) => port.postMessage(message, [...moved]) };
  const take = serve(out, workerData as Start);
  port.on('message', (message: unknown) => {
    if (message === dismissal) process.exit();
    else take(message as Incoming);
  });
}
