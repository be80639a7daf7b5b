import { serveThread } from '#threads';
import type { Port } from '../../../pipeline/workers/threads.ts';
import { prove } from '../prove.ts';
import type { ProverAnswer, ProverTask } from './prover-client.ts';
import { loadZ3, MissingSolver } from './z3.ts';

/* The thread in which Z3 runs. Its calls block, so only ending the thread can interrupt them. */

async function work({ blocks, suggestFrom, steps, searchFrom }: ProverTask, port: Port<ProverAnswer>): Promise<void> {
  const solver = await loadZ3(searchFrom);
  const onProgress = (text: string): void => port.post({ kind: 'progress', text });
  for (const lemmas of blocks) {
    if (suggestFrom) {
      const { suggestLemmas } = await import('../pipeline/suggest-lemmas.ts');
      port.post({ kind: 'suggestion', suggestion: suggestLemmas(suggestFrom, lemmas.name, solver, steps, onProgress) });
    } else port.post({ kind: 'result', result: prove(lemmas, solver, { steps, onProgress }) });
  }
}

serveThread<ProverTask, never, ProverAnswer>((port, task) => {
  work(task, port).then(
    () => port.post({ kind: 'end', ending: { kind: 'done' } }),
    (error: Error) =>
      port.post({ kind: 'end', ending: { kind: error instanceof MissingSolver ? 'missing' : 'error', message: error.message } }),
  );
  return () => {};
});
