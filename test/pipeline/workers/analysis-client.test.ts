import { afterEach, expect, it, vi } from 'vitest';
import { AnalysisClient } from '../../../src/pipeline/workers/analysis-client.ts';
import type { AnalysisRequest } from '../../../src/pipeline/workers/analysis-worker.ts';

/** A worker that answers how many questions it has had. */
const counting = new URL(
  `data:text/javascript,${encodeURIComponent(`
    import { parentPort } from 'node:worker_threads';
    let asked = 0;
    parentPort.on('message', ({ id }) => parentPort.postMessage({ id, kind: 'done', standing: ++asked }));
  `)}`,
);

afterEach(() => void vi.useRealTimers());

it.each([
  { rests: true, answers: [1, 2, 1] },
  { rests: false, answers: [1, 2, 3] },
])('a worker that rests is ended when nobody has asked it for a minute: $rests', async ({ rests, answers }) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const analyst = new AnalysisClient(counting, rests);
  const ask = async () => {
    const answer = await analyst.ask({ kind: 'check' } as AnalysisRequest);
    return answer.kind === 'done' && answer.standing;
  };
  const first = await ask();
  vi.advanceTimersByTime(40_000);
  const second = await ask();
  vi.advanceTimersByTime(60_000);
  expect([first, second, await ask()]).toEqual(answers);
  analyst.close();
});
