import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { folderWith, Package } from '../apps/cli/dsys.ts';
import type { Recorder } from './record.ts';

/** Commands that print JSON, by the format that they print. Later ones read the files that earlier ones write. */
const commands: readonly (readonly [format: string, command: string])[] = [
  ['check', 'check check analyze --format json'],
  ['analyze', 'analyze analyze --effort 1 --format json'],
  ['run', 'run store.dsys --coverage --format json'],
  ['run', 'run store.dsys Forgets --runs 1 --trace run.trace --report sarif=run.sarif --format json'],
  ['run', 'run store.dsys Forgets --shard 1/2 --campaign 1.campaign --coverage --schedule random --format json'],
  ['run', 'run store.dsys Forgets --shard 2/2 --campaign 2.campaign --coverage --schedule random --format json'],
  ['merge', 'merge 1.campaign 2.campaign --format json'],
  ['test', 'test store.dsys --format json'],
  ['test', 'test faultless.dsys --format json'],
  ['explore', 'explore store.dsys --format json'],
  ['design', 'design design.dsys --from client --goal latency --effort 1 --format json'],
  ['audit', 'audit etcd.yaml --format json'],
  ['judge', 'judge lock.dsys calls.jsonl --format json'],
  ['trace', 'trace counter.dsys bad.jsonl --format json'],
  ['check', 'check shop.dsys worse-shop.dsys --format json'],
  ['analyze', 'analyze shop.dsys --effort 1 --format json'],
  ['comparison', 'analyze shop.dsys worse-shop.dsys --compare --effort 1 --format json'],
  ['diff', 'diff shop.dsys worse-shop.dsys --format json'],
  ['plan', 'plan shop.dsys --format json'],
  ['SARIF', 'check check/DS3001.dsys check/DS3002.dsys --format sarif'],
  ['export chrome', 'export chrome run.trace'],
  ['export otlp', 'export otlp run.trace'],
  ['check', 'check recovery --format json'],
  ['analyze', 'analyze recovery --effort 1 --format json'],
  ['explore', 'explore idle.dsys --format json'],
  ['run', 'run program.dsys --program throws.js --no-shrink --campaign program.campaign --format json'],
  ['audit', 'audit compose.yaml --format json'],
  ['check', 'check load --format json'],
  ['analyze', 'analyze load --effort 1 --format json'],
  ['run', 'run load/load.dsys --search 0 --no-shrink --format json'],
  ['replays', 'run recovery/recovery.dsys --findings --format json'],
  ['replays', 'run recovery/restore.dsys --worst-cases --format json'],
  ['audit', 'audit sources.dsys compose.yaml --format json'],
  ['check', 'check networks --format json'],
  ['analyze', 'analyze networks --effort 1 --format json'],
  ['run', 'run networks/spread.dsys --search 0 --no-shrink --format json'],
  ['replays', 'run networks/network.dsys --findings --format json'],
  ['replays', 'run networks/slow.dsys --findings --format json'],
  ['replays', 'run networks/wait.dsys --findings --format json'],
  ['replays', 'run networks/drill.dsys --findings --format json'],
  ['replays', 'run networks/leader.dsys --findings --format json'],
  ['check', 'check backbones --format json'],
  ['analyze', 'analyze backbones --effort 1 --format json'],
  ['run', 'run backbones/choice.dsys --search 0 --no-shrink --format json'],
  ['replays', 'run backbones/backbone.dsys --format json'],
  ['check', 'check callers --format json'],
  ['analyze', 'analyze callers --effort 1 --format json'],
  ['run', 'run callers/callers.dsys --search 0 --no-shrink --format json'],
  ['plan', 'plan callers/stake.dsys --format json'],
];

function readInputs(): Record<string, string> {
  const [, ...parts] = readFileSync(new URL('inputs.txt', import.meta.url), 'utf8').split(/^-- (\S+) --\r?\n/m);
  return Object.fromEntries(parts.flatMap((name, at) => (at % 2 === 0 ? [[name, parts[at + 1] ?? '']] : [])));
}

/** Runs the commands on inputs.txt, and records the keys of what they write. */
export async function recordFormats(recorder: Recorder): Promise<void> {
  const folder = folderWith(readInputs());
  const dsys = new Package();
  const output = async (command: string): Promise<string> => {
    const { stdout, stderr } = await dsys.runNext(command.split(' '), folder);
    if (stdout === '') throw new Error(`\`dsys ${command}\` printed nothing: ${stderr}`);
    return stdout;
  };
  const written = (name: string): string => readFileSync(join(folder, name), 'utf8');
  const documents: [format: string, json: string][] = [];
  try {
    for (const [format, command] of commands) documents.push([format, await output(command)]);
    const trace = written('run.trace').trim().split('\n');
    documents.push(
      ['SARIF', written('run.sarif')],
      ['trace file, first line', trace[0] as string],
      ['trace file, last line', trace.at(-1) as string],
      ['campaign file, first line', written('1.campaign').split('\n')[0] as string],
      ['campaign file, first line', written('program.campaign').split('\n')[0] as string],
    );
    for (const format of new Set(documents.map(([name]) => name))) {
      const keys = new Map<string, Set<string>>();
      for (const [name, json] of documents) if (name === format) collectKeys(JSON.parse(json), '', keys);
      const item = recorder.add(`JSON of ${format}`);
      for (const path of [...keys.keys()].sort()) item.add(path, { type: [...(keys.get(path) ?? [])].sort().join(' or ') || undefined });
    }
    recordColumns(recorder.add('trace file'), JSON.parse(trace[0] as string).columns);
    for (const format of ['csv', 'csv-summary'])
      recordColumns(recorder.add(`export ${format}`), (await output(`export ${format} run.trace`)).split(/\r?\n/)[0]?.split(',') ?? []);
    recorder.add('export edn').addAll('keyword', new Set((await output('export edn run.trace')).match(/:[a-z][\w-]*/g)?.sort()));
  } finally {
    dsys.remove();
    rmSync(folder, { recursive: true, force: true });
  }
}

function recordColumns(item: Recorder, columns: readonly string[]): void {
  for (const [index, name] of columns.entries()) item.add(`column ${name}`, { position: index + 1 });
}

/** Where the keys below an object depend on one of its fields, the path names that field's value. */
const variants: readonly (readonly [path: RegExp, field: string, keys: RegExp])[] = [
  [/\.sections\[\]$/, 'id', /^rows$/],
  [/\.findings\[\]$/, 'code', /^numbers$/],
  [/\.witness$/, 'kind', /./],
  [/\.attributes\[\]$/, 'key', /^value$/],
];

/** The types that each path has, other than null. */
function collectKeys(value: unknown, path: string, keys: Map<string, Set<string>>): void {
  if (Array.isArray(value)) for (const element of value) collectKeys(element, `${path}[]`, keys);
  else if (typeof value === 'object' && value !== null) {
    for (const [key, inner] of Object.entries(value)) {
      const [, field] = variants.find(([where, , which]) => where.test(path) && which.test(key)) ?? [];
      const innerPath = `${path}${field ? `(${Reflect.get(value, field)})` : ''}.${key}`;
      const types = keys.get(innerPath) ?? new Set();
      if (inner !== null) types.add(Array.isArray(inner) ? 'array' : typeof inner);
      keys.set(innerPath, types);
      collectKeys(inner, innerPath, keys);
    }
  }
}
