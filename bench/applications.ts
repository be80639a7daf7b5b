// How many of an application's dependencies `dsys audit` misses or invents, and how long its report is. DSYS_BENCH_APPLICATIONS names a
// folder with a subfolder for each application: its YAML files, `edges.json` with the model-labelled edges, and perhaps `variables.env`.
// All labelled edges count, even those that no file mentions. Edges of workloads that no label names, such as collectors, aren't scored.

import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { nodeLibrary } from '../src/language/frontend/node-library.ts';
import { audit } from '../src/tools/audit/audit.ts';
import { report } from './report.ts';

interface Labelled {
  readonly entryPoints: readonly string[];
  readonly edges: readonly { readonly from: string; readonly to: string }[];
}

const root = process.env.DSYS_BENCH_APPLICATIONS;
const library = nodeLibrary(import.meta.url);

function score(folder: string): { labelled: number; found: number; right: number; lines: number } {
  const paths = readdirSync(folder)
    .filter((name) => /\.ya?ml$/.test(name))
    .sort((a, b) => a.length - b.length)
    .map((name) => join(folder, name));
  const envFile = [join(folder, 'variables.env')].filter((path) => existsSync(path));
  const files = paths.map((path) => ({ uri: pathToFileURL(path).href, text: readFileSync(path, 'utf8'), isNamed: true }));
  const { edges, entryPoints }: Labelled = JSON.parse(readFileSync(join(folder, 'edges.json'), 'utf8'));
  const names = new Set([...entryPoints, ...edges.flatMap(({ from, to }) => [from, to])]);
  const found = audit(files, library, undefined, { variables: envFile.map((path) => readFileSync(path, 'utf8')).join('\n') }).edges.filter(
    ({ from, to }) => names.has(from.name) && names.has(to.name),
  );
  const right = found.filter((edge) => edges.some(({ from, to }) => from === edge.from.name && to === edge.to.name));
  const { stdout } = spawnSync(
    process.execPath,
    [join(import.meta.dirname, '../../dist/cli/dsys.cjs'), 'audit', folder, ...envFile.map((path) => `--env-file=${path}`)],
    { encoding: 'utf8' },
  );
  return { labelled: edges.length, found: found.length, right: right.length, lines: stdout.trimEnd().split('\n').length };
}

if (root) {
  const scores = readdirSync(root).map((name) => ({ name, ...score(join(root, name)) }));
  for (const each of scores) process.stderr.write(`${JSON.stringify(each)}\n`);
  const sum = (key: 'labelled' | 'found' | 'right'): number => scores.reduce((total, each) => total + each[key], 0);
  report({ name: 'labelled edges that are missed', value: 100 * (1 - sum('right') / sum('labelled')), unit: '%', maxValue: 15 });
  report({ name: 'inferred edges that are wrong', value: 100 * (1 - sum('right') / sum('found')), unit: '%', maxValue: 10 });
  report({ name: 'the longest report', value: Math.max(...scores.map(({ lines }) => lines)), unit: 'lines', maxValue: 30 });
} else process.stderr.write('Skipped, because DSYS_BENCH_APPLICATIONS is not set.\n');
