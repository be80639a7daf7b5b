import { relative } from 'node:path';

/** A Vitest reporter that prints a line `FAIL …` for each failure. Vitest's own reporters don't name a file whose process has died. */
export default class FailureReporter {
  files = [];

  onTestRunStart(specifications) {
    this.files = specifications.map(({ moduleId }) => moduleId);
  }

  onTestRunEnd(modules, unhandledErrors) {
    for (const file of this.files) {
      const module = modules.find(({ moduleId }) => moduleId === file);
      for (const failure of failuresOf(module)) print(`${relative('.', file)} ${failure}`);
    }
    for (const error of unhandledErrors) print(`unhandled error: ${error.cause?.message ?? error.message}`);
  }
}

function failuresOf(module) {
  if (!module) return ["didn't start"];
  const tests = [...module.children.allTests('failed')].map(({ fullName }) => `> ${fullName}`);
  const errors = [module, ...module.children.allSuites()].flatMap((suite) => suite.errors());
  const failures = [...tests, ...errors.map(({ message }) => `failed outside its tests: ${message}`)];
  if (['queued', 'pending'].includes(module.state())) failures.push("didn't finish");
  return failures;
}

function print(failure) {
  console.log(`FAIL ${failure.replace(/\s+/g, ' ').slice(0, 300)}`);
}
