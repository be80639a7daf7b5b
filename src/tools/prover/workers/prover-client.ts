import { startThread } from '#threads';
import type { LemmasCode } from '../../../language/model/lemmas.ts';
import type { SuggestionSource } from '../pipeline/suggest-lemmas.ts';
import type { ProofResult, Suggestion } from '../result.ts';

export interface ProverTask {
  readonly blocks: readonly LemmasCode[];
  /** Set to suggest lemmas for the blocks, instead of proving them. */
  readonly suggestFrom?: SuggestionSource | undefined;
  /** Z3's limit for each query. */
  readonly steps: number;
  /** The files from which Node's module resolution looks for Z3. */
  readonly searchFrom: readonly string[];
}

export type ProverEnding =
  | { readonly kind: 'done' | 'cancelled' | 'memory' }
  /** `missing`: Z3 isn't installed. `error`: a bug in dsys or Z3. */
  | { readonly kind: 'missing' | 'error'; readonly message: string };

export type ProverProgress =
  | { readonly kind: 'progress'; readonly text: string }
  | { readonly kind: 'result'; readonly result: ProofResult }
  | { readonly kind: 'suggestion'; readonly suggestion: Suggestion };
export type ProverAnswer = ProverProgress | { readonly kind: 'end'; readonly ending: ProverEnding };

/** The heap of the translator. Z3 has its own limit. */
const maxHeapMb = 1024;

/** Runs proofs in a thread of their own, one after the other. `file` is `dist/worker/prover.cjs`. */
export function runProver(
  file: string | URL,
  task: ProverTask,
  signal: AbortSignal,
  report: (progress: ProverProgress) => void,
): Promise<ProverEnding> {
  return new Promise((resolve) => {
    const end = (ending: ProverEnding): void => {
      signal.removeEventListener('abort', cancel);
      resolve(ending);
      thread.end();
    };
    const cancel = (): void => end({ kind: 'cancelled' });
    const thread = startThread<ProverAnswer>(file, task, maxHeapMb, {
      onMessage: (answer) => (answer.kind === 'end' ? end(answer.ending) : report(answer)),
      onError: ({ message }) => end({ kind: 'error', message }),
      onOutOfMemory: () => end({ kind: 'memory' }),
      onExit: (code) => end({ kind: 'error', message: `the prover's thread ended with code ${code}` }),
    });
    signal.addEventListener('abort', cancel);
    if (signal.aborted) cancel();
  });
}
