// `dsys check` of a 1,000-line file, and the extension's code, cold: a new process each time. Reference: Node itself with nothing to do.
import { mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { specificationOf } from './generated.ts';
import { secondsOf } from './process.ts';
import { percentile, report } from './report.ts';

const root = join(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
const file = join(folder, 'large.dsys');
writeFileSync(file, specificationOf(1000));

const runs = 15;
const command = [join(root, 'dist/cli/dsys.cjs'), 'check', file];
// In turns, so that both meet the same machine.
const times = Array.from({ length: runs }, () => ({ node: secondsOf(['-e', '0']), check: secondsOf(command, [0, 1]) }));
const small = join(folder, 'small.dsys');
writeFileSync(small, 'system Small { node n[3] }');
// A code cache grows with the files that were checked, so this one begins empty.
const env = { ...process.env, XDG_CACHE_HOME: folder };
const oneLine = Array.from({ length: runs }, () => secondsOf([join(root, 'dist/cli/dsys.cjs'), 'check', small], [0, 1], env));
rmSync(folder, { recursive: true });
const median = (of: 'node' | 'check'): number =>
  percentile(
    times.map((each) => each[of]),
    0.5,
  );
const reference = { name: 'node -e 0', value: median('node') };
report({ name: 'dsys check, 1,000 lines, cold, median', value: median('check'), unit: 's', reference, maxRatio: 6.5 });
report({ name: 'dsys check, one line, cold, median', value: percentile(oneLine, 0.5), unit: 's' });

// Whatever it asks of the editor is there, and does nothing.
const editor = `const any = new Proxy(function () {}, {
  get: (_, key) => (key === Symbol.toPrimitive ? () => '' : any),
  construct: () => ({}),
  apply: () => any,
});
const modules = require('node:module');
const load = modules._load;
modules._load = (name, ...more) => (name === 'vscode' ? any : load(name, ...more));`;
const extension = `require(${JSON.stringify(join(root, 'dist/extension/extension.cjs'))})`;
const loaded = Array.from({ length: runs }, () => secondsOf(['-e', `${editor}\n${extension}`]));
report({
  name: 'the extension loads, median',
  value: percentile(loaded, 0.5),
  unit: 's',
  reference,
  maxRatio: 8,
});

const shared = join(root, 'dist/shared');
const bundle = readdirSync(shared).find((name) => name.startsWith('dsys-')) ?? '';
for (const { name, path, limit } of [
  { name: 'extension', path: join(root, 'dist/extension/extension.cjs'), limit: 2 },
  { name: 'command line, language server and workers', path: join(shared, bundle), limit: 4 },
]) {
  const megabytes = statSync(path).size / 1e6;
  report({ name: `bundle: ${name}`, value: megabytes, unit: 'MB', maxValue: limit });
}
