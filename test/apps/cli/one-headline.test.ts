/* Every view gives a finding the same headline. */
import { cpSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { Finding } from '../../../src/findings/finding.ts';
import { checkedFile } from '../../support/library.ts';
import { LspClient } from '../../support/lsp-client.ts';
import { readWithErrors, shippedFiles } from '../../support/shipped-harms.ts';
import { casesOf, isSample, scaleToSample } from '../../support/tries.ts';
import { textOf } from '../../systems/print.ts';
import { drafts } from '../../systems/systems.ts';
import { folderWith, Package } from './dsys.ts';

const inputs = new URL('../../findings/words/inputs/', import.meta.url);
const quickReplays = ['chain.dsys', 'cut.dsys', 'flood.dsys', 'rto.dsys'];

let dsys: Package;
let client: LspClient;
beforeAll(async () => {
  dsys = new Package();
  client = await LspClient.start();
});
afterAll(async () => {
  dsys.remove();
  await client.stop();
});

/** `analyze` only counts the problems after the fourth, and a lint has no headline. */
const hasFewHarms = (errors: Finding[]) => errors.length > 0 && errors.length <= 4 && errors.every(({ explanation }) => explanation);

const written = readdirSync(inputs).map((name) => [name, readFileSync(new URL(name, inputs), 'utf8')] as const);
const generated = (await fc.sample(drafts, casesOf(scaleToSample(200), 8)))
  .map((design, at) => [`generated${at}.dsys`, textOf(design)] as const)
  .filter(([name, text]) => hasFewHarms(checkedFile(name, text).findings.filter(({ severity }) => severity === 'error')));

const shipped = shippedFiles
  .filter((path) => readWithErrors(path) !== readFileSync(path, 'utf8'))
  .filter((_, at) => !isSample || at % 50 === 0);

/** Something must be left without the sentences that name a command. */
const isOnlyAdvice = (output: string) => output.split(/\n|\. /).every((sentence) => sentence.trim() === '' || sentence.includes('`dsys '));

async function compareViews(name: string, text: string, home?: string): Promise<void> {
  const emptySystems = Array.from(text.matchAll(/^system \w+/gm), ([start]) => `${start} { node only }\n`);
  const folder = folderWith({ [name]: text, 'before.dsys': emptySystems.join('') });
  onTestFinished(() => rmSync(folder, { recursive: true }));
  if (home && /"[^"\n]+\.\w+"/.test(text)) cpSync(home, folder, { recursive: true, force: false });
  const print = async (...args: string[]): Promise<string> => {
    const { stdout } = await dsys.runNext([...args, name], folder);
    expect.soft(isOnlyAdvice(stdout), `${args}: ${stdout}`).toBe(false);
    return stdout;
  };

  const problems = [...(await print('check')).matchAll(/^error\[(\w+)\]: (?!\d+ more with the same cause)(.*)/gm)];
  // Short reports only count the later problems of a long file.
  const inFull = home ? ['--verbose'] : [];
  const analysis = (await print('analyze', ...inFull)).replace(/\s+/g, ' ').replace(/✗ In `\w+`,/g, '✗');
  const diff = await print('diff', ...inFull, 'before.dsys');
  const run = quickReplays.includes(name) ? await print('run') : null;
  const diagnostics = await client.open(pathToFileURL(join(folder, name)).href, text);
  const inEditor = diagnostics.map(({ code, message }) => [code, message]);

  // The message of a lint is a sentence, with a full stop.
  const errors = problems.filter(([line]) => !(home && line.endsWith('.')));
  if (!home) expect(errors).not.toEqual([]);
  for (const [, code, headline] of errors) {
    expect.soft(analysis).toContain(`✗ ${headline}.`);
    expect.soft(diff).toContain(`New error: ${headline}. [${code} `);
    expect.soft(inEditor).toContainEqual([code, headline?.replaceAll('`', '')]);
    if (run !== null) expect.soft(run).toContain(`FAIL  ${headline} (${code}`);
  }
}

test.each([...written, ...generated])('each error of %s has one headline', (name, text) => compareViews(name, text));

test.each(shipped)('each error of %s has one headline', (path) => compareViews(basename(path), readWithErrors(path), dirname(path)));

test.each([
  ['pbft.dsys', /measured: `Agreement` breaks .* of decision \d+ is `.*` on `replica\[\d\]`, but `.*` on `replica\[\d\]`/],
  ['load.dsys', /A retry storm adds [\d,]+ retries/],
])('the replay of %s shows its cause', async (name, cause) => {
  expect((await dsys.runNext(['run', name, '--runs', '1'], fileURLToPath(inputs))).stdout).toMatch(cause);
});
