// Plants each bug of docs/known-bugs into its protocol, and writes the specifications to .cache/known-bugs.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { importSource } from './import-source.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const folder = join(root, '.cache/known-bugs');
const { readKnownBugs } = await importSource("export * from './test/support/known-bugs.ts';");
const bugs = readKnownBugs(root);
mkdirSync(folder, { recursive: true });
for (const { name, text } of bugs) writeFileSync(join(folder, `${name}.dsys`), text);
console.log(`Wrote ${bugs.length} files to ${folder}`);
