// `npm run test:soak -- --minutes N [FILTER…]` runs the generated tests with new seeds and large searches until the time is up.
// With `--once` instead of `--minutes`, it runs each of them once, however long that takes.
// It adds each failure to test/soak-cases.json, which `npm run test:slow -- --all` repeats.
import { spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { build, scratch, soakCases, soakCasesFile, vitest } from './test-setup.mjs';

const options = { minutes: { type: 'string' }, once: { type: 'boolean', default: false } };
const { values, positionals: filters } = parseArgs({ options, allowPositionals: true });
if (values.once && values.minutes !== undefined) refuse('Give either --minutes or --once.');
const minutes = Number(values.minutes ?? 20);
if (!(minutes > 0 && minutes <= 10_000)) refuse('--minutes must be above 0 and at most 10000.');

const queue = readdirSync('test', { recursive: true })
  .map((name) => join('test', name))
  .filter((file) => file.endsWith('.test.ts') && hasGeneratedCases(file))
  .filter((file) => filters.length === 0 || filters.some((filter) => file.includes(filter)));
if (queue.length === 0) refuse(`No test file with generated cases matches ${filters.join(' or ')}.`);
shuffle(queue);

build('run', '--silent', 'build');
const workers = availableParallelism();
const deadline = values.once ? Number.POSITIVE_INFINITY : Date.now() + minutes * 60_000;
/** One file may take a tenth of the time, or its fair share if that is more. */
const maxFileMs = minutes * 60_000 * Math.max(0.1, workers / queue.length);
const unfinished = new Set(queue);
const running = new Set();
const total = { passed: 0, failed: 0 };

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
  process.on(signal, () => {
    for (const child of running) stop(child);
    process.exit(130);
  });
}

await Promise.all(Array.from({ length: workers }, work));
if (unfinished.size > 0) console.log(`\nFiles that need more time, or --once: ${unfinished.size}\n${[...unfinished].sort().join('\n')}`);
console.log(`\n${total.passed} passed, ${total.failed} failed`);
process.exitCode = total.failed === 0 && total.passed > 0 ? 0 : 1;

async function work() {
  while (queue.length > 0 && Date.now() < deadline) {
    const file = queue.shift();
    const seed = randomInt(1, 1_000_000_000);
    const { code, output, isStopped, passed, firstFailure } = await run(file, seed);
    total.passed += passed;
    if (!isStopped) unfinished.delete(file);
    if (!isStopped && code !== 0) {
      record({ file, test: firstFailure, seed }, output);
      continue;
    }
    console.log(`${file} with seed ${seed}: ${isStopped ? 'out of time' : `${passed} passed`}`);
    if (!values.once) queue.push(file);
  }
}

/** Runs a file until its first failure, so a file that runs out of time has had none. */
async function run(file, seed) {
  const { command, args, results } = vitest(file, '--bail=1');
  const env = { ...process.env, SOAK: '1', SEED: seed, TMPDIR: scratch };
  const child = spawn(command, args, { env, detached: true, stdio: ['ignore', 'ignore', 'pipe'] });
  running.add(child);
  const timer = values.once ? undefined : setTimeout(() => stop(child), Math.min(maxFileMs, deadline - Date.now()));
  child.on('exit', () => clearTimeout(timer));
  const [[code], output] = await Promise.all([once(child, 'exit'), text(child.stderr)]);
  const isStopped = !running.delete(child);
  return { code, output, isStopped, ...results() };
}

/** Kills the whole process group, because a worker that is in a long search doesn't respond. */
function stop(child) {
  running.delete(child);
  process.kill(-child.pid, 'SIGKILL');
}

function record(failure, output) {
  total.failed += 1;
  soakCases.push(failure);
  writeFileSync(soakCasesFile, `${JSON.stringify(soakCases, null, 2)}\n`);
  console.log(`${output}\nAdded to ${soakCasesFile}. To repeat it: SOAK=1 SEED=${failure.seed} npx vitest run ${failure.file}\n`);
}

/** Whether a file imports fast-check or `tries.ts`, directly or through other test code. */
function hasGeneratedCases(file, seen = new Set()) {
  if (!file.startsWith('test') || seen.has(file) || !existsSync(file)) return false;
  seen.add(file);
  const source = readFileSync(file, 'utf8');
  if (/from '(fast-check|.*\/tries\.ts)'/.test(source)) return true;
  return [...source.matchAll(/from '(\..*\.ts)'/g)].some(([, path]) => hasGeneratedCases(join(dirname(file), path), seen));
}

function shuffle(items) {
  for (let at = items.length - 1; at > 0; at--) {
    const other = randomInt(at + 1);
    [items[at], items[other]] = [items[other], items[at]];
  }
}

function refuse(message) {
  console.error(message);
  process.exit(2);
}
