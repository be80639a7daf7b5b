// `npm test` checks the types of the source and lint, and runs the quick tests. With --slow, this runs all other tests instead:
// a fixed sample of their cases, or with --all every case.
// With --demote, the quick files that took too long are added to test/slow-tests.json.
import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { measureEndedChildren } from './cpu-time.mjs';
import { build, scratch, soakCases, tool, vitest } from './test-setup.mjs';

const flag = { type: 'boolean' };
const { slow, all, demote } = parseArgs({ options: { slow: flag, all: flag, demote: flag } }).values;
if (slow && !all) process.env.SAMPLE = '1';

const maxQuickSeconds = 1.5;
const cpuLog = join(scratch, 'cpu.jsonl');
writeFileSync(cpuLog, '');

/** The tests keep the other cores busy, and each further checker would repeat work. `GOGC` makes it collect garbage less often. */
const types = (project) => ({
  name: `types of ${project}`,
  ...tool('tsc', '--noEmit', '--checkers', '1', '-p', project),
  env: { GOGC: '400' },
});
const suite = (name) => ({ name: `${name} tests`, ...vitest(), env: { DSYS_SUITE: name, DSYS_CPU_LOG: cpuLog }, isLive: true });

/** The lanes run side by side, and the steps of a lane one after the other. */
const quickLanes = [
  [suite('quick')],
  [
    ...['tsconfig.source.json', 'src/apps/panel/tsconfig.json', 'site/tsconfig.standalone.json'].map(types),
    { name: 'lint and format', ...tool('biome', 'check', '.') },
  ],
];
const slowLanes = [
  [suite('slow')],
  [
    { name: 'VS Code', command: process.execPath, args: ['test/vscode/run.mjs'], results: closingLineResults },
    { name: 'site', command: process.execPath, args: ['site/run.mjs', '--test'], results: nodeTestResults },
    ...['tsconfig.json', 'test/vscode/tsconfig.json'].map(types),
    ...(all ? soakCases.map(replayOf) : []),
  ],
];

if (slow) {
  build('run', '--silent', 'package:npm', '--', '--loglevel=error', '--pack-destination', scratch);
  process.env.DSYS_TEST_PACKED = scratch;
} else {
  build('run', '--silent', 'build');
}

let accountedSeconds = measureEndedChildren();
const outcomes = [];
await Promise.all((slow ? slowLanes : quickLanes).map(runLane));
const files = readCpuLog();
if (demote && !slow) demoteSlowFiles(files);
console.log(`\n── CPU seconds of each file\n${files.map(({ file, seconds }) => `${seconds.toFixed(1).padStart(7)} ${file}`).join('\n')}`);
console.log(`\n${outcomes.map(({ line }) => line).join('\n')}`);
console.log(`── with the build: ${Math.round(measureEndedChildren())} CPU s in ${Math.round(process.uptime())} s`);
const broken = outcomes.filter(({ failed }) => failed > 0);
const sum = (key) => outcomes.reduce((total, outcome) => total + outcome[key], 0);
if (broken.length > 0) console.log(`\n${broken.flatMap(failureLines).join('\n')}`);
console.log(`\n${sum('passed')} passed, ${sum('failed')} failed`);
process.exitCode = broken.length === 0 ? 0 : 1;

async function runLane(steps) {
  for (const step of steps) outcomes.push(await runStep(step));
}

/** Repeats a test that once failed in a soak. */
function replayOf({ file, test = '', seed }) {
  const pattern = test.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  const env = { SOAK: '1', SEED: seed };
  return { name: `${file} with seed ${seed}`, ...vitest(file, `--testNamePattern=${pattern}$`), env, isQuiet: true };
}

/** Only one step prints as it goes. The others print when they are done, and quiet ones only if they fail. */
async function runStep(step) {
  const started = Date.now();
  const { code, output } = await run(step);
  const cpuSeconds = measureEndedChildren() - accountedSeconds;
  accountedSeconds += cpuSeconds;
  const { passed, failed: reported = 0 } = step.results?.(output) ?? { passed: code === 0 ? 1 : 0 };
  // A step also fails if it crashes or runs no test.
  const isGood = code === 0 && passed > 0 && reported === 0;
  const failures = isGood ? [] : failuresIn(output);
  const failed = isGood ? 0 : Math.max(1, reported, failures.length);
  const time = `${Math.round(cpuSeconds)} CPU s in ${Math.round((Date.now() - started) / 1000)} s`;
  const line = `── ${step.name}: ${passed} passed, ${failed} failed, ${time}`;
  if (!step.isLive && (failed > 0 || !step.isQuiet)) console.log(`\n${output}${line}\n`);
  return { name: step.name, passed, failed, line, failures };
}

/** `failure-reporter.mjs` and the tests of VS Code mark a failure with `FAIL`. Node's test runner marks it twice with `✖`. */
function failuresIn(output) {
  const names = [...output.matchAll(/^(?:FAIL|✖) (?!failing tests:)(.+)$/gm)].map(([, name]) => name);
  return [...new Set(names)];
}

/** `.ci/run` repeats these lines, because a CI service may keep only the end of the output. */
function failureLines({ name, failures }) {
  if (failures.length === 0) return [`failed: ${name}`];
  return failures.map((failure) => `failed: ${name}: ${failure}`);
}

function run({ command, args, env, isLive }) {
  const child = spawn(command, args, { stdio: ['ignore', 'pipe', 'inherit'], env: { ...process.env, ...env } });
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (text) => {
    output += text;
    if (isLive) process.stdout.write(text);
  });
  child.on('error', (error) => console.error(error.message));
  return new Promise((resolve) => child.on('close', (code) => resolve({ code, output })));
}

/** What `test/support/cpu-log.mjs` has written, longest first. */
function readCpuLog() {
  const lines = readFileSync(cpuLog, 'utf8').split('\n').filter(Boolean);
  return lines.map((line) => JSON.parse(line)).sort((a, b) => b.seconds - a.seconds);
}

function demoteSlowFiles(files) {
  const path = 'test/slow-tests.json';
  const demoted = files.filter(({ seconds }) => seconds > maxQuickSeconds).map(({ file }) => file);
  const slowFiles = JSON.parse(readFileSync(path, 'utf8'));
  writeFileSync(path, `${JSON.stringify([...slowFiles, ...demoted], null, 2)}\n`);
}

function nodeTestResults(output) {
  const count = (name) => Number(new RegExp(`^ℹ ${name} (\\d+)`, 'm').exec(output)?.[1] ?? 0);
  return { passed: count('pass'), failed: count('fail') };
}

function closingLineResults(output) {
  const [, passed = 0, failed = 0] = [...output.matchAll(/^(\d+) passed, (\d+) failed/gm)].at(-1) ?? [];
  return { passed: Number(passed), failed: Number(failed) };
}
