import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { headlineOf, listReasons } from '../src/findings/words/findings.ts';
import { nodeLibrary } from '../src/language/frontend/node-library.ts';
import { reservedWords } from '../src/language/frontend/syntax/tokens.ts';
import { Workspace } from '../src/language/frontend/workspace.ts';
import { isQuestion } from '../src/language/model/builtins/questions.ts';
import { checkFile } from '../src/pipeline/check.ts';
import { checked } from './analysis/checks/changes/support.ts';
import { folderWith, Package } from './apps/cli/dsys.ts';
import { findingsIndex } from './support/findings-index.ts';
import { findDeadLinks } from './support/links.ts';
import { findExample, listBlocks, readPage, readSection } from './support/manual.ts';
import { chain, readme, readmeBlocks } from './support/readme.ts';
import { replayTutorial } from './support/tutorial.ts';

/*
 * What the documents show is what the tool does: their dsys blocks are checked, and find exactly what the text says. UPDATE=1
 * writes the output in the tutorial and the index of findings again.
 */

const root = fileURLToPath(new URL('..', import.meta.url));
const read = (path: string) => readFileSync(fileURLToPath(new URL(`../${path}`, import.meta.url)), 'utf8');
const filesIn = (path: string) =>
  readdirSync(fileURLToPath(new URL(`../${path}`, import.meta.url))).filter((name) => name.endsWith('.dsys'));
const blocksOf = (path: string) => [...read(path).matchAll(/```dsys\n([\s\S]*?)```/g)].map((match) => match[1] as string);

const codesOf = (text: string) => problemsOf(text).map(({ code }) => code);

function problemsOf(text: string) {
  const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });
  workspace.setText('file:///docs.dsys', text);
  return checkFile(workspace, 'file:///docs.dsys').findings.filter(({ severity }) => severity === 'error' || severity === 'warning');
}

describe('the README', () => {
  test('has at most 800 words', () => {
    expect(readme.match(/\S+/g)?.length).toBeLessThanOrEqual(800);
  });

  test('its validators stop only in a ring, and four links like the others repair it', () => {
    const [problem, ...others] = problemsOf(chain);
    expect(others).toEqual([]);
    expect(`${headlineOf(problem!)}\n${listReasons(problem!).at(-1)}\n`).toBe(readmeBlocks('text')[0]);
    expect(codesOf(chain.replace('ring', 'mesh'))).toEqual([]);
    const links = problem!.fixes![0]!.edits[0]!.text.trim().split('\n');
    expect(links).toEqual(Array(4).fill(expect.stringContaining('with (latency: 20ms)')));
    const codesWith = (lines: string[]) => codesOf(chain.replace('faults', `${lines.join('\n')} faults`));
    expect(codesWith(links)).toEqual([]);
    for (const at of links.keys()) expect(codesWith(links.toSpliced(at, 1))).toEqual(['DS3004']);
  });

  test('its figures are those of the benchmarks, with two digits', () => {
    const rowsOf = (page: string) => [...page.matchAll(/\| ([^|]+) \| ([\d.]+) (CPU-s|ms) \|/g)];
    const measured = rowsOf(read('bench/README.md')).map(
      ([, what, value, unit]) => `| ${what} | ${Number(Number(value).toPrecision(2))} ${unit} |`,
    );
    expect(rowsOf(readme)).not.toEqual([]);
    for (const [row] of rowsOf(readme)) expect(measured).toContain(row);
  });
});

test('the backbone of docs/guides/networks.md gets the quoted sentences, and a parallel link repairs it', () => {
  const backbone = findExample('guides/networks');
  const texts = problemsOf(backbone).map((problem) => `${headlineOf(problem)}\n${listReasons(problem).at(-1)}\n`);
  expect(texts).toEqual([findExample('guides/networks', '', 'text')]);
  expect(codesOf(backbone.replace('40Gbps', '40Gbps, count: 2'))).toEqual([]);
});

test('docs/reference/findings.md lists every finding under its range', () => {
  const index = findingsIndex();
  if (process.env.UPDATE) writeFileSync(fileURLToPath(new URL('../docs/reference/findings.md', import.meta.url)), index);
  expect(read('docs/reference/findings.md')).toBe(index);
});

test('examples/README.md lists every example under exactly one topic', () => {
  const [, byTopic = ''] = read('examples/README.md').split('## All examples by topic');
  const listed = [...byTopic.matchAll(/\]\(([^)]+)\)/g)].map(([, name]) => name);
  expect(listed.sort()).toEqual(filesIn('examples').sort());
});

test('the scenarios of the outage in docs/guides/simulation.md fit the checkout', () => {
  const scenarios = listBlocks(readSection('guides/simulation', 'Simulate an outage'), 'text').filter((text) => text.includes('scenario '));
  expect(scenarios).toHaveLength(2);
  expect(codesOf(read('examples/checkout.dsys').replace(/}\s*$/, `${scenarios.join('')}}`))).toEqual([]);
});

test.each([
  ['docs/guides/tutorial.md', readPage('guides/tutorial')],
  ['docs/guides/validators.md', readSection('guides/validators', 'Design quorums')],
])('%s shows what dsys says at each step', async (path, page) => {
  const dsys = new Package();
  const folder = folderWith({});
  try {
    const actual = await replayTutorial(page, folder, (session, within) => dsys.replay(session, within));
    if (process.env.UPDATE)
      writeFileSync(
        fileURLToPath(new URL(`../${path}`, import.meta.url)),
        read(path).replace(page, () => actual),
      );
    else expect(actual).toBe(page);
  } finally {
    dsys.remove();
    rmSync(folder, { recursive: true, force: true });
  }
});

test('docs/guides/review.md quotes what its examples get', () => {
  const section = readSection('guides/review', 'Plan a migration');
  const [shop, upgrade] = listBlocks(section, 'dsys') as [string, string];
  const [order, exposure] = [...section.matchAll(/```text\n(.*)/g)].map((match) => match[1]);
  expect(checked(shop).findings.map(({ message }) => message)).toEqual([order]);
  expect(problemsOf(shop.replace(/goal .*/, 'add fresh  remove etcd[2]')).map(({ message }) => message)).toEqual([exposure]);
  expect([...codesOf(shop), ...codesOf(upgrade)]).toEqual([]);
});

describe('the reference of the language', () => {
  const page = ['language', 'protocols'].map((name) => read(`docs/reference/${name}.md`)).join('');
  const blocks = [...page.matchAll(/```dsys ?(\w*)\n([\s\S]*?)```/g)].map(([, place = '', text = '']) => ({ place, text }));
  const [bank, ...others] = blocks as [(typeof blocks)[number], ...typeof blocks];

  test('the first file has the finding that the text tells of', () => {
    expect(codesOf(bank.text)).toEqual(['DS3004']);
  });

  test.each(others)('the others have none: $text', ({ place, text }) => {
    expect(codesOf(whole(place, text))).toEqual([]);
  });

  test('lists the reserved words', () => {
    const words = /```text\n(let [a-z_\s]+)```/.exec(page)?.[1] ?? '';
    expect(words.trim().split(/\s+/).sort()).toEqual([...reservedWords].sort());
  });
});

/** A whole file around an example: parts of a system get one, beside the nodes that the page says are there. */
function whole(place: string, text: string): string {
  if (text.startsWith('adversary')) return `import Raft from "dsys/consensus/raft"\n${text}`;
  if (place !== 'system') return text;
  if (text.includes('= aws.')) return `system S {\n${text}}`;
  return `system S {\n  zone eu  zone us  node replica[3] in [eu, us, eu]  node client in us\n${text}}`;
}

test.each([
  ['guides/simulation', 'Simulate a protocol'],
  ['guides/programs', "Check an implementation's log"],
])('the opening example of %s.md under "%s" has no findings', (page, heading) => {
  expect(codesOf(/```dsys\n(.*?)```/s.exec(readSection(page, heading))?.[1] as string)).toEqual([]);
});

test.each([
  ['docs/guides/exploring.md', 'quorum Enough', 'var decided = 0'],
  ['docs/guides/simulation.md', 'message Ack', 'operation Write(v: Int)  message Store(v: Int)  event Copied(v: Int)  var value = 0'],
])('the lines of %s that start with `%s` fit into a protocol', (page, start, context) => {
  const [, lines] = new RegExp(`\`\`\`text\\n(${start}.*?)\`\`\``, 's').exec(read(page)) ?? [];
  expect(problemsOf(`protocol P {\n${context}\n${lines}}`).filter(({ severity }) => severity === 'error')).toEqual([]);
});

describe('the library and its products', () => {
  test.each(['docs/library/README.md', 'docs/reference/products.md'])('the example of %s has no findings', (page) => {
    const examples = blocksOf(page);
    expect(examples).toHaveLength(1);
    for (const text of examples) expect(codesOf(text)).toEqual([]);
  });
});

describe('the rules of thumb', () => {
  const places = [...readSection('background/measurements', 'Rules of thumb').matchAll(/^\|.*\|([^|]+)\|$/gm)]
    .slice(2)
    .map((match) => match[1] as string);

  test('points only to findings that have a page and to functions that requirements can ask', () => {
    expect(places.length).toBeGreaterThan(25);
    const pages = readdirSync(fileURLToPath(new URL('../docs/checks', import.meta.url))).map((name) => name.replace('.md', ''));
    for (const place of places) {
      const parts = place.split(',').map((part) => part.trim().replaceAll('`', ''));
      expect(parts.filter((part) => !pages.includes(part) && !isQuestion(part))).toEqual([]);
    }
  });
});

describe('links', () => {
  const manual = readdirSync(fileURLToPath(new URL('../docs', import.meta.url)), { recursive: true, encoding: 'utf8' }).map((name) =>
    name.replaceAll('\\', '/'),
  );
  const pages = ['README.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'examples/README.md', ...manual.map((name) => `docs/${name}`)];

  test('the index lists every page of the manual', () => {
    const sorted = manual.filter((name) => /^(guides|reference|background)\//.test(name));
    expect(sorted.filter((name) => !read('docs/README.md').includes(`](${name})`))).toEqual([]);
  });

  test('no other page is left outside the folders', () => {
    expect(manual.filter((name) => /^[^/]+\.md$/.test(name)).sort()).toEqual(['README.md', 'architecture.md']);
  });

  test('no code fence has text after it, which would keep its block open', () => {
    expect(pages.filter((page) => page.endsWith('.md') && /^ *``` +\S/m.test(read(page)))).toEqual([]);
  });

  test.each(pages.filter((page) => page.endsWith('.md')))('those of %s lead to files and headings that exist', (page) => {
    expect(findDeadLinks(join(root, page))).toEqual([]);
  });
});
