import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { defaultLimits } from '../../pipeline/api.ts';

/** A call of the API. The worker validates the arguments, because callers in JavaScript can pass anything. */
export interface ApiCall {
  readonly name: 'check' | 'simulate' | 'explore' | 'repair';
  readonly sources: readonly unknown[];
  readonly options: unknown;
}

/** The report as JSON text, or what is wrong with the call. */
export type ApiAnswer = { readonly json: string } | { readonly usage: string };

/** Settles only once the worker and all its own workers have ended. */
export async function callInWorker<Answer>(
  name: ApiCall['name'],
  sources: readonly unknown[],
  given: { signal?: unknown },
): Promise<Answer> {
  if (typeof given !== 'object' || given === null) throw failure('DSYS_USAGE', 'the options must be an object');
  const { signal, ...options } = given;
  if (signal !== undefined && !(signal instanceof AbortSignal)) throw failure('DSYS_USAGE', '`signal` must be an AbortSignal');
  signal?.throwIfAborted();
  const worker = startWorker({ name, sources, options });
  const abort = (): void => void worker.terminate();
  signal?.addEventListener('abort', abort);
  const outcome = await new Promise<ApiAnswer | NodeJS.ErrnoException>((resolve) => {
    let last: ApiAnswer | Error = new Error('the worker of dsys ended without a result');
    const keep = (received: ApiAnswer | Error): void => {
      last = received;
    };
    worker.on('message', keep).on('error', keep);
    worker.on('exit', () => resolve(last));
  });
  signal?.removeEventListener('abort', abort);
  signal?.throwIfAborted();
  if ('json' in outcome) return JSON.parse(outcome.json) as Answer;
  if ('usage' in outcome) throw failure('DSYS_USAGE', outcome.usage);
  if (outcome.code !== 'ERR_WORKER_OUT_OF_MEMORY') throw outcome;
  throw failure('DSYS_MEMORY', `dsys needs more than ${defaultLimits.memoryMb} MB for this call; pass fewer files, or ask for fewer runs`);
}

function startWorker(call: ApiCall): Worker {
  try {
    return new Worker(join(__dirname, 'worker.cjs'), {
      workerData: call,
      // The host's options, such as loaders and `--input-type`, are not meant for this thread.
      execArgv: [],
      resourceLimits: { maxOldGenerationSizeMb: defaultLimits.memoryMb },
    });
  } catch (error) {
    if ((error as Error).name !== 'DataCloneError') throw error;
    throw failure('DSYS_USAGE', `sources and options must be plain data: ${(error as Error).message}`);
  }
}

function failure(code: 'DSYS_USAGE' | 'DSYS_MEMORY', message: string): Error {
  return Object.assign(new Error(message), { code });
}
