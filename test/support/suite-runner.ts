import { type RunnerTask, type RunnerTestFile, TestRunner } from 'vitest';
import { chosenSuite, suiteOf } from './suites.ts';

/** Leaves out the tests of the other suite, and the hooks that only they need. */
export default class SuiteRunner extends TestRunner {
  onCollected(files: RunnerTestFile[]): void {
    if (chosenSuite === undefined) return;
    for (const file of files) if (file.tasks.length > 0) keepChosen(file, file.name);
  }
}

function keepChosen(task: RunnerTask, file: string): void {
  if (task.type === 'test') {
    if (suiteOf(file, task.fullTestName) !== chosenSuite) task.mode = 'skip';
    return;
  }
  for (const inner of task.tasks) keepChosen(inner, file);
  if (task.tasks.every(({ mode }) => mode === 'skip')) task.mode = 'skip';
}
