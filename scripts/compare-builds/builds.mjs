// Finds or makes the build that an argument names.
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { npm } from '../npm.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** What the command line reads of its package. */
const installed = ['dist/cli', 'dist/shared', 'dist/worker', 'library', 'package.json'];

/** The bundle of a folder, a commit or, without a name, the working tree. Builds with the same `id` have the same files. */
export function findBuild(name, cache) {
  const folder = findFolder(name, cache);
  const bundle = join(folder, 'dist/cli/dsys.mjs');
  if (!existsSync(bundle)) throw new Error(`${folder} has no build. Run \`npm run build\` there.`);
  return { bundle, id: hashBuild(folder) };
}

function findFolder(name, cache) {
  if (name === undefined) return runNpm(root, 'run', 'build');
  if (existsSync(join(name, 'package.json'))) return resolve(name);
  const parsed = spawnSync('git', ['rev-parse', '--verify', '--end-of-options', `${name}^{commit}`], { cwd: root, encoding: 'utf8' });
  if (parsed.status !== 0) throw new Error(`"${name}" is neither a folder of dsys nor a commit.`);
  return buildCommit(parsed.stdout.trim(), cache);
}

function buildCommit(commit, cache) {
  const folder = join(cache, 'commits', commit);
  // A build writes this file last.
  if (existsSync(join(folder, 'dist/made-of.txt'))) return folder;
  console.log(`Building ${commit.slice(0, 8)}`);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const archive = execFileSync('git', ['archive', commit], { cwd: root, maxBuffer: 2 ** 30 });
  execFileSync('tar', ['-xf', '-'], { cwd: folder, input: archive });
  const readLock = (from) => readFileSync(join(from, 'package-lock.json'), 'utf8');
  if (readLock(folder) === readLock(root)) symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction');
  else runNpm(folder, 'ci');
  return runNpm(folder, 'run', 'build');
}

/** Returns the folder. */
function runNpm(folder, ...args) {
  if (npm([...args, '--silent'], { cwd: folder }).status !== 0) throw new Error(`\`npm ${args.join(' ')}\` failed in ${folder}.`);
  return folder;
}

function hashBuild(folder) {
  const hash = createHash('sha256').update(process.version);
  const add = (path) => {
    if (!statSync(join(folder, path)).isDirectory()) hash.update(`${path}\0`).update(readFileSync(join(folder, path)));
    else for (const name of readdirSync(join(folder, path)).sort()) add(`${path}/${name}`);
  };
  installed.forEach(add);
  return hash.digest('hex').slice(0, 16);
}
