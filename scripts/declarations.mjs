// Writes the type declarations of the package's entry points. Only the listed files are public, so they may expose no other file's types.
import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Below `src`, with the ending of the JavaScript that they describe. Both module systems can import CommonJS. */
const files = {
  'apps/api/index': 'cjs',
  'findings/figure-summary': 'cjs',
  'findings/recovery-row': 'cjs',
  'findings/repair': 'cjs',
  'findings/replay': 'cjs',
  'base/units': 'cjs',
  'output/report/json-report': 'cjs',
  'apps/langium/index': 'js',
  'language/frontend/generated/ast': 'js',
  'language/frontend/syntax/reflection': 'js',
};

export function writeDeclarations(root, into) {
  rmSync(into, { recursive: true, force: true });
  const options = '--ignoreConfig --declaration --emitDeclarationOnly --noCheck --noResolve --target es2025 --rootDir src'.split(' ');
  const sources = Object.keys(files).map((name) => `src/${name}.ts`);
  const tsc = join(root, 'node_modules/typescript/bin/tsc');
  execFileSync(process.execPath, [tsc, ...options, '--outDir', into, ...sources], { cwd: root, stdio: 'inherit' });
  for (const [name, ending] of Object.entries(files)) {
    const written = join(into, `${name}.d.ts`);
    const text = readFileSync(written, 'utf8').replaceAll(/(from '\.[^']*)\.ts'/g, `$1.${ending}'`);
    rmSync(written);
    writeFileSync(join(into, `${name}.d.${ending.replace('js', 'ts')}`), text);
  }
}
