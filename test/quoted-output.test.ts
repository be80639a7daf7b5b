/* Every output that the manual quotes is what dsys prints. A new `text` or `console` block fails until it is listed here. */
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { keywords } from '../src/language/frontend/syntax/tokens.ts';
import { folderWith, Package } from './apps/cli/dsys.ts';
import { pagesOf } from './support/check-pages.ts';
import { findExample, listBlocks, readPage } from './support/manual.ts';
import { exchange } from './support/readme.ts';
import { isSample } from './support/tries.ts';

const read = (path: string): string => readFileSync(new URL(`../${path}`, import.meta.url), 'utf8');

const blocksOf = (page: string, languages: string): string[] => listBlocks(readPage(page), languages);
const example = (guide: string, language: string, part = ''): string => findExample(`guides/${guide}`, part, language);
const shop = example('services', 'dsys', 'workload shoppers');
const calls = example('programs', 'json', 'Acquire');
const tickets = example('services', 'dsys', 'Tickets');

const small = `import Etcd from "dsys/products"
system Shop {
  zone a, b, c
  node api[4] in [a, b, c] (capacity: 200/s, cost: 70)
  node etcd[3] in [a, a, b]
  faults ZoneLoss { outage any zone }
  run Etcd on etcd
  service Checkout { needs serving(700/s, api), Etcd }
}`;

const corrupted = `system Shop {
  zone a, b
  node orders in a
  backup nightly of orders in b (every: 24h, restore: 10min)
  faults BadMigration { corrupt orders }
  service Checkout { needs orders  survives BadMigration with (rto: 6min, rpo: 24h) }
}`;

const sourced = `system Shop {
  zone eu_west_1 { zone eu_west_1a, eu_west_1b, eu_west_1c }
  ${example('audit', 'text', 'source:').split('\n')[0]}
  faults ZoneLoss { outage any zone }
  service Checkout { needs serving(700/s, web)  survives ZoneLoss with (rto: 3min) }
}`;

const web = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  selector: { matchLabels: { app: web } }
  replicas: 4
  template:
    metadata: { labels: { app: web } }
    spec:
      containers: [{ name: web, image: shop/web }]
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }
`;

/** The page, a part of the quote, and the command with its files. */
const quotes: readonly (readonly [string, string, string, Record<string, string>])[] = [
  ['../README', '$ dsys check', 'check', { 'exchange.dsys': exchange }],
  ['guides/audit', 'etcd.yaml', 'audit', { 'etcd.yaml': example('audit', 'yaml') }],
  ['guides/exploring', 'ledger.dsys', 'explore', { 'ledger.dsys': example('exploring', 'dsys') }],
  ['guides/exploring', 'Standstill', 'explore', { 'shop.dsys': example('exploring', 'dsys', 'Standstill') }],
  ['guides/exploring', 'bank.dsys', 'explore', { 'bank.dsys': example('exploring', 'dsys', 'Transfers') }],
  ['guides/programs', 'lock.dsys', 'judge', { 'lock.dsys': example('programs', 'dsys', 'specification Lock'), 'calls.jsonl': calls }],
  ['guides/programs', 'skew.edn', 'judge list-append', { 'skew.edn': example('programs', 'edn') }],
  ['guides/validators', 'After step', 'plan', { 'chain.dsys': example('validators', 'dsys', 'change Rotate') }],
  ['guides/services', 'Load of', 'analyze', { 'a.dsys': shop }],
  ['guides/services', 'is overloaded', 'check', { 'a.dsys': shop.replace('calls: 2', 'calls: 5') }],
  ['guides/services', 'can stay overloaded', 'check', { 'a.dsys': shop.replace('timeout: 1s', '$&, retries: 2') }],
  [
    'guides/services',
    '`Home` is',
    'check',
    { 'a.dsys': example('services', 'dsys', 'Portal').replace(/prefers .*/, 'needs serving(Rates)') },
  ],
  ['guides/services', 'Checkout meets', 'check', { 'a.dsys': tickets }],
  ['guides/simulation', 'Chaos_Seed', 'run', { 'a.dsys': example('simulation', 'dsys', 'AsyncCopy') }],
  ['guides/audit', 'DS3901', 'audit', { 'shop.dsys': sourced, 'k8s/web.yaml': web }],
  ['guides/networks', '500 nodes', 'analyze', { 'a.dsys': example('networks', 'dsys', 'Overlay') }],
  [
    'guides/programs',
    '$ dsys trace',
    'trace',
    { 'election.dsys': example('programs', 'dsys', 'protocol Election'), 'run.jsonl': example('programs', 'json') },
  ],
  ['reference/fixes', 'Repaired', 'check --fix', { 'shop.dsys': small }],
  ['reference/runs', 'FAIL', 'run --findings', { 'shop.dsys': corrupted }],
];

/** Each takes minutes, so the sample leaves them out. */
const longQuotes: typeof quotes = ['Limit', 'SydneyDown'].map((scenario) => {
  const text = example('validators', 'dsys', 'system Five').replace(/scenario (\w+)[^}]*}/g, (whole, name) =>
    name === scenario ? whole : '',
  );
  return ['guides/validators', `Five.${scenario}`, 'run', { 'choose.dsys': text }];
});

/** The page, and a part of the quotes that the tests of its feature compare. */
const testedElsewhere = [
  ...['tutorial', 'validators', 'proving', 'review'].map((guide) => [`guides/${guide}`, '$ dsys']),
  ['guides/simulation', 'at worst'],
  ['guides/review', '`add fresh'],
  ['guides/review', 'During step'],
  ['guides/networks', '≈'],
  ['guides/networks', '1 link is overloaded'],
  ['../README', '`CometBFT` stops'],
  ['guides/services', '`Dns` never'],
  ['guides/services', '`Api` stops'],
  ...['`Checkout` stops', 'Checkout stays up', 'Checkout is down', '`Checkout` misses'].map((part) => ['guides/services', part]),
  ...['Paxos stops', 'not-checked', 'Crash holds', 'place replica'].map((part) => ['reference/cli', part]),
];

test('every quoted output is listed', () => {
  const pages = readdirSync(new URL('../docs', import.meta.url), { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.md'),
  );
  const listed = [...quotes, ...longQuotes, ...testedElsewhere];
  const isSource = (text: string): boolean => keywords.has(/^\s*(\w+)/.exec(text)?.[1] ?? '');
  const missing = ['../README.md', ...pages]
    .map((name) => name.slice(0, -3).replaceAll('\\', '/'))
    .flatMap((page) => blocksOf(page, 'text|console').map((text) => ({ page, text })))
    .filter(({ page, text }) => !isSource(text) && !listed.some(([own, part = '']) => own === page && text.includes(part)));
  expect(missing).toEqual([]);
});

let dsys: Package;
beforeAll(() => {
  dsys = new Package();
});
afterAll(() => dsys.remove());

/** Indentation, and the places in files that a page doesn't show, may differ. */
const normalize = (text: string): string =>
  text
    .replace(/ +/g, ' ')
    .replace(/\.dsys:\d+:\d+/g, '.dsys')
    .trim();

test.each(isSample ? quotes : [...quotes, ...longQuotes])('docs/%s.md quotes the output with "%s"', async (page, part, command, files) => {
  const folder = folderWith(files);
  const args = [...command.split(' '), ...Object.keys(files)];
  const { stdout } = await dsys.runNext(args, folder).finally(() => rmSync(folder, { recursive: true }));
  const quoted = blocksOf(page, 'text|console').filter((text) => text.includes(part));
  expect(quoted).toHaveLength(1);
  const pieces = quoted.join('').split(/[\n…]/).map(normalize);
  const output = normalize(`$ dsys ${args.join(' ')}\n${stdout}`);
  expect(
    pieces.filter((piece) => !output.includes(piece)),
    stdout,
  ).toEqual([]);
});

test("the README's plot is what its command draws", async () => {
  const folder = folderWith({ 'exchange.dsys': exchange });
  await dsys.runNext(['run', 'exchange.dsys', '--plot', 'load.svg'], folder);
  const plot = readFileSync(join(folder, 'load.svg'), 'utf8');
  rmSync(folder, { recursive: true });
  if (process.env.UPDATE) writeFileSync(new URL('../docs/images/load.svg', import.meta.url), plot);
  expect(read('docs/images/load.svg')).toBe(plot);
});

test('`dsys explain` prints only links that a terminal can open', async () => {
  for (const code of pagesOf(/^DS/).filter((each) => read(`docs/checks/${each}.md`).includes(']('))) {
    const { stdout } = await dsys.runNext(['explain', code], dsys.folder);
    const targets = stdout.match(/(?<=\]\()(?!https:)[^)]+/g) ?? [];
    expect(targets.filter((target) => !target.startsWith('file:') || !existsSync(fileURLToPath(target)))).toEqual([]);
  }
});
