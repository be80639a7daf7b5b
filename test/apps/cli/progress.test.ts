import { expect, onTestFinished, test, vi } from 'vitest';
import type { Monitor } from '../../../src/apps/api/monitor.ts';
import { simulate } from '../../../src/apps/api/simulate.ts';
import { ProgressLine } from '../../../src/apps/cli/progress.ts';
import type { RunRequest } from '../../../src/pipeline/api.ts';
import type { PoolHooks, SimulationPool } from '../../../src/pipeline/workers/pool.ts';
import { uncheckedSystems } from '../../support/library.ts';

function useFakeTerminal() {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  vi.stubEnv('CI', '').stubEnv('TERM', 'xterm');
  onTestFinished(() => void vi.useRealTimers().unstubAllEnvs());
  const drawn: string[] = [];
  const write = (text: string) => drawn.push(text.replace('\r\u001b[K', ''));
  return { drawn, line: new ProgressLine({ isTTY: true, write } as unknown as NodeJS.WriteStream) };
}

test('the latest text appears after a second, even if no other follows', () => {
  const { drawn, line } = useFakeTerminal();
  line.update('first');
  vi.advanceTimersByTime(900);
  line.update('second');
  expect(drawn).toEqual([]);
  vi.advanceTimersByTime(5000);
  expect(drawn).toEqual(['second']);
});

test('short work shows nothing', () => {
  const { drawn, line } = useFakeTerminal();
  line.update('first');
  line.clear();
  vi.advanceTimersByTime(5000);
  expect(drawn).toEqual([]);
});

test('a long seed shows its schedule, and how far it has come', async () => {
  const { drawn, line } = useFakeTerminal();
  const run = async ({ isWatched }: RunRequest, { onBegin, onMoment }: PoolHooks) => {
    expect(isWatched).toBe('clock');
    onBegin!();
    vi.advanceTimersByTime(1500);
    const progress = { scenario: 'Long', variant: null, done: 0, total: 1, failing: 0 };
    onMoment!(progress, { kind: 'moment', seed: 7, moment: { now: 4e9, duration: 10e9, faults: [] } }, false);
    return { results: [], findings: [], stopped: 'no' };
  };
  const [code] = uncheckedSystems('long.dsys', 'system S { node a  scenario Long { } }');
  const options = { constants: {}, trace: false, schedule: { kind: 'random' } } as const;
  await simulate({ progress: line } as unknown as Monitor, { run } as unknown as SimulationPool, code!, 'Long', options);
  expect(drawn).toEqual([expect.stringContaining('S.Long'), expect.stringMatching(/random.*seed 7.*40%/)]);
});
