import { type RunnerTask, type RunnerTestFile, TestRunner } from 'vitest';
import { sampledFiles } from './sampled-files.ts';

/** Of the tests that one line of a sampled file declares, it runs the first and every so many after it. */
export default class SampleRunner extends TestRunner {
  onCollected(files: RunnerTestFile[]): void {
    for (const file of files) {
      const every = sampledFiles[file.name];
      if (every !== undefined) keepSample(file, every, new Map());
    }
  }
}

/** @param counts how many tests each line has declared so far. */
function keepSample(task: RunnerTask, every: number, counts: Map<number, number>): void {
  if (task.type === 'suite') {
    for (const inner of task.tasks) keepSample(inner, every, counts);
    if (task.tasks.every(({ mode }) => mode === 'skip')) task.mode = 'skip';
    return;
  }
  if (task.location === undefined) return;
  const count = counts.get(task.location.line) ?? 0;
  counts.set(task.location.line, count + 1);
  if (count % every !== 0) task.mode = 'skip';
}
