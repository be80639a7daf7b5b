// The specifications to compare. They come from the working tree, so both builds get the same ones.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { importSource } from '../import-source.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));
const shipped = ['bench/systems', 'docs', 'examples', 'library', 'test/library-tests', 'proofs', 'src/apps/cli/templates', 'walkthrough'];

export const hasChange = (text) => /^\s*change \w+/m.test(text);

/**
 * Each input has a `path`, a `text`, and the texts of its `imports` by their paths. It may have an `earlier` text for
 * `dsys diff`, and a `runnable` text for `dsys run`.
 */
export async function readInputs(generatedCount) {
  const sources = await importSource(`
    export { realisticSystems } from './bench/systems.ts';
    export { readKnownBugs } from './test/support/known-bugs.ts';
    export { Dice } from './test/systems/dice.ts';
    export { draw } from './test/systems/draw.ts';
    export { textOf } from './test/systems/print.ts';
    export { runnableTextOf } from './test/systems/runnable.ts';`);
  // Only one shipped file has a migration.
  const migrations = readFolder('test').filter(({ path, text }) => hasChange(text) && !path.startsWith('test/library-tests/'));
  const twins = sources
    .realisticSystems(root)
    .map(({ name, text, broken }) => ({ path: `twins/${name}.dsys`, text: broken, earlier: text }));
  const bugs = sources.readKnownBugs(root).map(({ name, text }) => ({ path: `known-bugs/${name}.dsys`, text }));
  const generated = Array.from({ length: generatedCount }, (_, at) => generateSystem(at + 1, sources));
  return [...shipped.flatMap(readFolder), ...migrations, ...twins, ...bugs, ...generated];
}

function readFolder(folder) {
  const names = readdirSync(join(root, folder), { recursive: true }).filter((name) => name.endsWith('.dsys'));
  return names.sort().map((name) => {
    const path = posix.join(folder, ...name.split(sep));
    const text = readFileSync(join(root, path), 'utf8');
    return { path, text, imports: readImports(path, text) };
  });
}

function readImports(path, text, found = {}) {
  for (const [, from] of text.matchAll(/^import [^"]* from "(\.[^"]*)"/gm)) {
    const imported = posix.join(posix.dirname(path), from.endsWith('.dsys') ? from : `${from}.dsys`);
    if (imported in found) continue;
    found[imported] = readFileSync(join(root, imported), 'utf8');
    readImports(imported, found[imported], found);
  }
  return found;
}

function generateSystem(number, { Dice, draw, textOf, runnableTextOf }) {
  const design = draw(new Dice(seededRandom(number)));
  const text = runnableTextOf(design);
  const faultModel = /^ {2}faults (\w+)/m.exec(text)?.[1];
  const scenario = faultModel
    ? `scenario Compared under ${faultModel} (duration: 10s) { chaos(rate: 1/s) }`
    : 'scenario Compared (duration: 10s) { }';
  return { path: `generated/${number}.dsys`, text: textOf(design), runnable: text.replace(/\}$/, `  ${scenario}\n}`) };
}

/** A system depends only on its number, however many are generated. */
function seededRandom(seed, start = 0) {
  let drawn = start;
  return {
    clone: () => seededRandom(seed, drawn),
    nextInt(least, most) {
      drawn += 1;
      const bits = createHash('sha256').update(`${seed} ${drawn}`).digest().readUIntBE(0, 6);
      return least + (bits % (most - least + 1));
    },
  };
}
