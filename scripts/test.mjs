// `npm test` checks the types of the source and lint, and runs the quick tests. With --slow, this runs all other tests instead:
// a fixed sample of their files and cases, or with --all every case. With --tool NAME, it runs all tests of one tool.
// With --demote, the most expensive quick files are added to test/slow-tests.json until the others fit into their limit.
import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { measureEndedChildren } from './cpu-time.mjs';
import { addSlowFiles, chooseDemoted, describeQuickTime } from './quick-limit.mjs';
import { build, scratch, soakCases, tool, vitest } from './test-setup.mjs';

const flag = { type: 'boolean' };
const options = { slow: flag, all: flag, demote: flag, tool: { type: 'string' } };
const { slow, all, demote, tool: toolName } = parseArgs({ options }).values;
const toolTests = JSON.parse(readFileSync('test/tool-tests.json', 'utf8'));
const isOfTool = toolName !== undefined;
if (isOfTool && !Object.hasOwn(toolTests, toolName)) {
  console.error(`There is no tool "${toolName}". Choose from: ${Object.keys(toolTests).join(', ')}.`);
  process.exit(2);
}
const isQuick = !slow && !isOfTool;
if (slow && !all && !isOfTool) process.env.SAMPLE = '1';

const cpuLog = join(scratch, 'cpu.jsonl');
writeFileSync(cpuLog, '');

/** The tests keep the other cores busy, and each further checker would repeat work. `GOGC` makes it collect garbage less often. */
const types = (project) => ({
  name: `types of ${project}`,
  ...tool('tsc', '--noEmit', '--checkers', '1', '-p', project),
  env: { GOGC: '400' },
});
const tests = (name, paths, env) => ({ name: `${name} tests`, ...vitest(...paths), env: { ...env, DSYS_CPU_LOG: cpuLog }, isLive: true });
const suite = (name) => tests(name, [], { DSYS_SUITE: name });

/** The lanes run side by side, and the steps of a lane one after the other. */
const quickLanes = [
  [suite('quick')],
  [
    ...['tsconfig.source.json', 'src/apps/panel/tsconfig.json', 'site/tsconfig.standalone.json'].map(types),
    { name: 'lint and format', ...tool('biome', 'check', '.') },
  ],
];
const slowLanes = [
  [suite(all ? 'slow' : 'sample')],
  [
    { name: 'VS Code', command: process.execPath, args: ['test/vscode/run.mjs'], results: closingLineResults },
    { name: 'site', command: process.execPath, args: ['site/run.mjs', '--test'], results: nodeTestResults },
    ...['tsconfig.json', 'test/vscode/tsconfig.json'].map(types),
    ...(all ? soakCases.map(replayOf) : []),
  ],
];

if (isQuick) {
  build('run', '--silent', 'build');
} else {
  build('run', '--silent', 'package:npm', '--', '--loglevel=error', '--pack-destination', scratch);
  process.env.DSYS_TEST_PACKED = scratch;
}

let accountedSeconds = measureEndedChildren();
const outcomes = [];
await Promise.all(chooseLanes().map(runLane));
const files = readCpuLog();
console.log(`\n── CPU seconds of each file\n${files.map(({ file, seconds }) => `${seconds.toFixed(1).padStart(7)} ${file}`).join('\n')}`);
console.log(`\n${outcomes.map(({ line }) => line).join('\n')}`);
if (isQuick) reportQuickFiles(files);
console.log(`── with the build: ${Math.round(measureEndedChildren())} CPU s in ${Math.round(process.uptime())} s`);
const broken = outcomes.filter(({ failed }) => failed > 0);
const sum = (key) => outcomes.reduce((total, outcome) => total + outcome[key], 0);
if (broken.length > 0) console.log(`\n${broken.flatMap(failureLines).join('\n')}`);
console.log(`\n${sum('passed')} passed, ${sum('failed')} failed`);
process.exitCode = broken.length === 0 ? 0 : 1;

function chooseLanes() {
  if (isOfTool) return [[tests(toolName, toolTests[toolName].paths)]];
  return slow ? slowLanes : quickLanes;
}

async function runLane(steps) {
  for (const step of steps) outcomes.push(await runStep(step));
}

/** Repeats a test that once failed in a soak. */
function replayOf({ file, test = '', seed }) {
  // Vitest's report joins the titles of a test with spaces, but its filter joins them with ` > `.
  const pattern = test.split(' ').map(RegExp.escape).join(' (?:> )?');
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

function reportQuickFiles(files) {
  const toolPaths = Object.values(toolTests).flatMap(({ paths }) => paths);
  const demoted = demote ? chooseDemoted(files, toolPaths) : [];
  if (demoted.length > 0) addSlowFiles(demoted);
  for (const file of demoted) console.log(`── moved to the slow suite: ${file}`);
  console.log(describeQuickTime(files.filter(({ file }) => !demoted.includes(file))));
}

function nodeTestResults(output) {
  const count = (name) => Number(new RegExp(`^ℹ ${name} (\\d+)`, 'm').exec(output)?.[1] ?? 0);
  return { passed: count('pass'), failed: count('fail') };
}

function closingLineResults(output) {
  const [, passed = 0, failed = 0] = [...output.matchAll(/^(\d+) passed, (\d+) failed/gm)].at(-1) ?? [];
  return { passed: Number(passed), failed: Number(failed) };
}
