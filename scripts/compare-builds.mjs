// Compares the output of two builds byte for byte. Exits with 1 if it differs or a command fails, and with 2 if nothing was compared.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { findBuild } from './compare-builds/builds.mjs';
import { commandNames, listComparisons } from './compare-builds/comparisons.mjs';
import { readInputs } from './compare-builds/inputs.mjs';
import { pruneOutputs, Runner } from './compare-builds/runner.mjs';

const usage = `usage: node scripts/compare-builds.mjs OLD [NEW] [options]

OLD and NEW are built folders or commits. Without NEW, the working tree is built and compared.

  --only PATTERN    only the inputs whose path matches, such as twins/ or 'examples/outage|generated/7\\b'
  --commands LIST   some of ${commandNames.join(',')}
  --generated N     number of generated systems (default: 20; a full comparison has 2000)
  --jobs N          number of commands at a time (default: one per processor)
  --cache FOLDER    where builds of commits and their output are kept (default: .cache/compare-builds)`;

/** The lines that are printed of one difference. */
const maxLines = 40;

try {
  process.exitCode = await main();
} catch (error) {
  console.error(error.message);
  process.exitCode = 2;
}

async function main() {
  const options = readOptions();
  const inputs = (await readInputs(options.generated)).filter(({ path }) => options.only.test(path));
  const comparisons = inputs.flatMap(listComparisons).filter(({ name }) => options.commands.includes(name));
  if (comparisons.length === 0) throw new Error('Nothing was compared: no input has the selected path and commands.');

  const builds = [findBuild(options.old, options.cache), findBuild(options.now, options.cache)];
  if (builds[0].id === builds[1].id) console.log('Both sides are the same build.');
  const started = Date.now();
  const counts = await compareAll(comparisons, builds, options);
  pruneOutputs(options.cache, builds);

  const seconds = Math.round((Date.now() - started) / 1000);
  console.log(`Commands: ${counts.same} same, ${counts.different} different, ${counts.failed} failed, in ${seconds} s`);
  return counts.same === comparisons.length ? 0 : 1;
}

function readOptions() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      only: { type: 'string', default: '' },
      commands: { type: 'string', default: commandNames.join(',') },
      generated: { type: 'string', default: '20' },
      jobs: { type: 'string', default: String(availableParallelism()) },
      cache: { type: 'string', default: fileURLToPath(new URL('../.cache/compare-builds', import.meta.url)) },
      help: { type: 'boolean' },
    },
  });
  const commands = values.commands.split(',');
  const hasBuilds = positionals.length === 1 || positionals.length === 2;
  const hasNumbers = /^\d+$/.test(values.generated) && /^[1-9]\d*$/.test(values.jobs);
  if (values.help || !hasBuilds || !hasNumbers || !commands.every((name) => commandNames.includes(name))) throw new Error(usage);
  return {
    old: positionals[0],
    now: positionals[1],
    only: new RegExp(values.only),
    commands,
    generated: Number(values.generated),
    jobs: Number(values.jobs),
    cache: resolve(values.cache),
  };
}

async function compareAll(comparisons, builds, { jobs, cache }) {
  const folder = mkdtempSync(join(tmpdir(), 'dsys-compare-'));
  const kept = join(cache, 'differences');
  rmSync(kept, { recursive: true, force: true });
  for (const { files } of comparisons) writeFiles(folder, files);

  const counts = { same: 0, different: 0, failed: 0 };
  const judge = ({ args, files }, old, now) => {
    if (!old.failure && !now.failure && old.text === now.text) return 'same';
    const place = join(kept, String(counts.different + counts.failed + 1));
    writeFiles(place, { ...files, 'old.txt': old.failure ?? old.text, 'new.txt': now.failure ?? now.text });
    console.log(`\ndsys ${args.join(' ')}\nThe input and both outputs are in ${place}`);
    if (old.failure) console.log(`The old build failed: ${shorten(old.failure)}`);
    if (now.failure) console.log(`The new build failed: ${shorten(now.failure)}`);
    if (old.failure || now.failure) return 'failed';
    console.log(shorten(diffOutputs(place)));
    return 'different';
  };

  // A job takes all commands of an input, because its processes have then cached much of their work.
  const queue = groupByInput(comparisons);
  const work = async () => {
    const runners = builds.map((build) => new Runner(build, folder, cache));
    try {
      while (queue.length > 0) {
        for (const comparison of queue.shift()) {
          const old = await runners[0].run(comparison);
          const now = await runners[1].run(comparison);
          counts[judge(comparison, old, now)] += 1;
        }
        if (process.stderr.isTTY) process.stderr.write(`${queue.length} inputs left \r`);
      }
    } finally {
      for (const runner of runners) runner.stop();
    }
  };
  try {
    await Promise.all(Array.from({ length: jobs }, work));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  return counts;
}

function groupByInput(comparisons) {
  const groups = new Map();
  for (const comparison of comparisons) groups.set(comparison.input, [...(groups.get(comparison.input) ?? []), comparison]);
  return [...groups.values()];
}

function writeFiles(folder, files) {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}

function diffOutputs(folder) {
  const args = ['diff', '--no-index', '--no-ext-diff', '--no-color', 'old.txt', 'new.txt'];
  const { stdout, error } = spawnSync('git', args, { cwd: folder, encoding: 'utf8', maxBuffer: 2 ** 28 });
  if (error) throw error;
  return stdout.slice(stdout.indexOf('@@'));
}

function shorten(text) {
  const lines = text.trimEnd().split('\n');
  if (lines.length <= maxLines) return lines.join('\n');
  return [...lines.slice(0, maxLines), `… and ${lines.length - maxLines} more lines`].join('\n');
}
