/* Users quote "Not checked" sentences in `accept unchecked` lines. Those lines must keep working if a sentence is reworded. */
import { rmSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { Report } from '../../src/output/report/json-report.ts';
import { folderWith, Package } from '../apps/cli/dsys.ts';
import { filesIn } from './formats.ts';

let dsys: Package;
beforeAll(() => {
  dsys = new Package();
});
afterAll(() => dsys.remove());

const forms: Readonly<Record<string, (text: string) => string>> = {
  'in full': (text) => text,
  'without its explanation': (text) => text.replace(/(accept unchecked "[^"]*?)(, (which|because|whose) |; )[^"]*/g, '$1'),
};

/** Each line has a reason of its own, which reports repeat. */
const reasonsIn = (texts: readonly string[]): Set<string> => new Set(texts.join('\n').match(/quotation \d+/g));

describe.each(Object.entries(forms))('a sentence of b52c062c that is quoted %s', (_, quote) => {
  it.each([
    ['check', []],
    ['test', ['--jobs', '1', '--search', '0']],
  ])('is accepted by `dsys %s`', async (command, options) => {
    const released = Object.entries(filesIn('b52c062c-quotations.txt')).filter(([path]) => path.startsWith(command));
    const files = Object.fromEntries(released.map(([path, text]) => [path, quote(text)]));
    const folder = folderWith(files);
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const { stdout } = await dsys.runNext([command, '.', '--format', 'json', ...options], folder);
    const { statements }: Report = JSON.parse(stdout);
    const accepted = statements.filter(({ kind }) => kind === 'accepted').map(({ text }) => text);
    expect(reasonsIn(accepted)).toEqual(reasonsIn(Object.values(files)));
  });
});
