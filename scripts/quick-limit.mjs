// The limit on the quick suite as a whole. It is only reported, because times depend on the machine and its load.
import { readFileSync, writeFileSync } from 'node:fs';

const maxQuickSeconds = 150;
const slowTestsFile = 'test/slow-tests.json';

const sumSeconds = (files) => files.reduce((sum, { seconds }) => sum + seconds, 0);

export function describeQuickTime(files) {
  const seconds = sumSeconds(files);
  const advice = seconds > maxQuickSeconds ? '. `npm test -- --demote` moves the most expensive ones to the slow suite' : '';
  return `── quick files: ${Math.round(seconds)} of at most ${maxQuickSeconds} CPU s${advice}`;
}

/** The most expensive files, without which the others fit. The tests of tools stay, because CI skips their slow files. */
export function chooseDemoted(files, toolPaths) {
  const candidates = files.filter(({ file }) => !toolPaths.some((path) => file.startsWith(path)));
  const demoted = [];
  let left = sumSeconds(files);
  for (const { file, seconds } of candidates.toSorted((a, b) => b.seconds - a.seconds)) {
    if (left <= maxQuickSeconds) break;
    demoted.push(file);
    left -= seconds;
  }
  return demoted;
}

export function addSlowFiles(files) {
  const slowFiles = JSON.parse(readFileSync(slowTestsFile, 'utf8'));
  writeFileSync(slowTestsFile, `${JSON.stringify([...slowFiles, ...files], null, 2)}\n`);
}
