import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type {
  CodeLens,
  CompletionItem,
  DocumentSymbol,
  Hover,
  InlayHint,
  Location,
  TextEdit,
  WorkspaceEdit,
} from 'vscode-languageserver-protocol';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { LspClient } from '../support/lsp-client.ts';

/* Services in the editor. `|` marks the cursor. */

let client: LspClient;
beforeAll(async () => {
  client = await LspClient.start();
});
afterAll(async () => {
  expect(await client.stop()).toBe(0);
});
let files = 0;
async function at(marked: string) {
  const offset = marked.indexOf('|');
  const text = marked.replace('|', '');
  const uri = `file:///services/${++files}.dsys`;
  const diagnostics = await client.open(uri, text);
  const before = text.slice(0, offset).split('\n');
  const position = { line: before.length - 1, character: (before.at(-1) as string).length };
  return { uri, text, diagnostics, place: { textDocument: { uri }, position } };
}
const items = async (marked: string) => client.request<CompletionItem[]>('textDocument/completion', (await at(marked)).place);
const labels = async (marked: string) => (await items(marked)).map(({ label }) => label);
const hover = async (marked: string) => {
  const found = await client.request<Hover | null>('textDocument/hover', (await at(marked)).place);
  return (found?.contents as { value: string } | undefined)?.value ?? '';
};

const system = (lines: string) => `import Etcd from "dsys/products"
system S {
  zone a, b
  node web[2] in [a, b]
  node store[3] in [a, a, b]
  faults F { outage 1 of [a, b] }
  run Etcd as kv on store
  external Pay (availability: 99.9%)
  service Site { needs atleast(1, web) }
  ${lines}
}
`;

describe('completion', () => {
  test('offers the lines of a service, and what it can need', async () => {
    expect(await labels(system('|'))).toEqual(expect.arrayContaining(['service', 'external', 'dependencies of']));
    expect(await labels(system('service Shop {\n|\n}'))).toEqual(expect.arrayContaining(['needs', 'prefers', 'requires downtime']));
    for (const line of ['needs |', 'needs kv, |', 'starts_after atleast(1, [Site, |])']) {
      expect((await labels(system(`service Shop {\n${line}\n}`))).sort()).toEqual([
        'Pay',
        'Site',
        'atleast',
        'failover',
        ...(line.startsWith('needs') ? ['grace'] : []),
        'kv',
        'majority',
        'serving',
        'store',
        'web',
      ]);
    }
  });

  test('offers goals, attributes and targets', async () => {
    expect(await labels(system('service Shop {\nneeds kv\nrequires |\n}'))).toEqual([
      ...['success', 'downtime', 'utilization', 'availability', 'p99(latency)', 'throughput', 'lost_data'],
      ...['mean', 'p50', 'p90', 'p999', 'max'].map((statistic) => `${statistic}(latency)`),
    ]);
    expect(await labels(system('external Mail (|)'))).toEqual(['availability', 'mtbf', 'mttr', 'failover', 'latency', 'source']);
    expect(await labels(system('dependencies of | { }'))).toEqual(['kv', 'web', 'store']);
    expect(await labels(system('dependencies of kv {\n|\n}'))).toEqual(expect.arrayContaining(['needs', 'starts_after']));
    expect(await labels(system('accept stops of |'))).toEqual(expect.arrayContaining(['kv', 'Site']));
  });
});

test('`own` has completions and a hover', async () => {
  expect(await labels(system('dependencies of web { needs majority(|) }'))).toContain('own');
  expect(await labels(system('dependencies of web { needs own(|) }'))).toEqual(['web', 'store']);
  const rankIn = async (line: string) => (await items(system(line))).find(({ label }) => label === 'own')?.sortText;
  expect(await rankIn('link web -- |')).not.toBe(await rankIn('const x = |'));
  expect(await hover(system('link web -- o|wn(store)'))).toContain('Deals nodes out in turn');
});

test('a hover says what a word is, and repeats no error', async () => {
  expect(await hover(system('service Sh|op { needs Site, kv }'))).toBe('```dsys\nservice Shop\n```');
  expect(await hover(system('service Shop { nee|ds Site }'))).toMatch(/is down if any/);
});

test('hints, the outline, renaming and formatting know services', async () => {
  const { uri, place, text } = await at(
    system('service Shop   {\nneeds Si|te,kv\nrequires downtime<=1min\n}\n  accept stops of Site because "No."'),
  );
  const { textDocument } = place;
  const range = { start: { line: 0, character: 0 }, end: { line: 20, character: 0 } };
  const hints = await client.request<InlayHint[]>('textDocument/inlayHint', { textDocument, range });
  expect(hints.map(({ label }) => label)).toEqual([]);
  const [outline] = await client.request<DocumentSymbol[]>('textDocument/documentSymbol', { textDocument });
  expect(outline?.children?.map(({ name }) => name)).toEqual(expect.arrayContaining(['Pay', 'Site', 'Shop']));
  const { changes } = await client.request<WorkspaceEdit>('textDocument/rename', { ...place, newName: 'Front' });
  expect(changes?.[uri]).toHaveLength(3);
  const options = { tabSize: 2, insertSpaces: true };
  const edits = await client.request<TextEdit[]>('textDocument/formatting', { textDocument, options });
  const formatted = TextDocument.applyEdits(TextDocument.create(uri, 'dsys', 1, text), edits);
  expect(formatted).toContain('  service Shop {\n    needs Site, kv\n    requires downtime <= 1min\n  }\n');
});

describe('disaster recovery', () => {
  const backup = 'backup nightly of kv in b (every: 1d, restore: 1h)';
  const stores = ['kv', 'web', 'store', 'Pay'];

  test.each([
    ['standby |', stores],
    ['standby web of |', stores],
    ['standby web of kv (|)', ['lag', 'failover', 'catch_up']],
    ['backup nightly of |', stores],
    ['backup nightly of kv in |', ['a', 'b', 'Pay']],
    ['backup nightly of kv in b (every: 1d, |)', ['restore', 'source']],
    [`${backup}\ndependencies of | { }`, ['kv', 'web', 'store', 'nightly']],
    ['external Mail in |', ['a', 'b']],
    ['faults G { corrupt | }', stores],
    ['faults G { outage 1 of [a, |] }', ['a', 'b', 'Pay']],
    ['scenario T { at 1s corrupt(|) }', stores],
    ['service Shop { needs kv\nsurvives | }', ['F']],
    ['service Shop { needs kv\nsurvives F with (|) }', ['rto', 'rpo']],
    ['service Shop { needs serving(5/s, |) }', ['web', 'store']],
  ])('completes %j', async (line, expected) => {
    expect(await labels(system(line))).toEqual(expected);
  });

  test.each([
    ['|', ['standby', 'backup']],
    ['node more[2] |', ['across']],
    ['node more[2] across |', ['a']],
    ['node backup (|)', ['capacity']],
    ['faults G {\n|\n}', ['rolling', 'corrupt', 'outage any zone']],
    ['faults G { rolling 1 of | }', ['store']],
    ['scenario T { at 1s | }', ['corrupt']],
    ['service Shop {\n|\n}', ['survives']],
    ['service Shop { needs failover(web, |) }', ['after', 'Site']],
  ])('offers the words for %j', async (line, expected) => {
    expect(await labels(system(line))).toEqual(expect.arrayContaining(expected));
  });

  test('offers nothing that would be an error', async () => {
    expect(await labels(system(`${backup}\nservice Shop { needs | }`))).not.toContain('nightly');
    expect(await labels(system('service Shop { requires | }'))).not.toContain('lost_writes');
  });

  test('`downtime` offers deployments', async () => {
    expect(await labels(system('scenario Drill { expect downtime(|) <= 1s }'))).toContain('kv');
  });

  const whole = system(`node edge[2] across [a, b] (capacity: 9/s)
  external Vault in a (failover: 1s)
  standby web of kv (lag: 5s, failover: 1min)
  backup nightly of kv in Vault (every: 1d, restore: 1h)
  dependencies of nightly { needs Pay }
  faults Zones { outage any zone }
  faults Patch { rolling 1 of store }
  faults Damage { corrupt kv }
  faults Vendor { outage 1 of [Vault] }
  service Shop {
    needs failover(serving(5/s, edge), Site, after: 2s), kv
    survives Patch, Damage with (rto: 2h, rpo: 1d)
  }
  scenario T under Damage { at 1s corrupt(kv) }`);
  const cursorIn = (text: string) => whole.replace(text, `${text[0]}|${text.slice(1)}`);

  test.each([
    ['across', 'round-robin'],
    ['capacity', 'capacity: Rate'],
    ['standby', 'asynchronous copy'],
    ['lag', 'can be behind'],
    ['backup', 'periodic copy'],
    ['nightly {', 'backup nightly'],
    ['every', 'between two backups'],
    ['outage any', 'innermost'],
    ['rolling', 'caught up'],
    ['corrupt kv', 'replication copies'],
    ['corrupt(', 'until a restore'],
    ['failover(', 'first item'],
    ['serving', 'have the `capacity`'],
    ['survives', 'must survive'],
    ['rpo', 'recovery point'],
  ])('explains %j', async (word, expected) => {
    expect(await hover(cursorIn(word))).toContain(expected);
  });

  test.each([
    ['kv (lag', 'run Etcd'],
    ['Vault]', 'external Vault'],
    ['nightly {', 'backup nightly'],
    ['Damage with', 'faults Damage'],
    ['edge)', 'node edge'],
    ['a (failover', 'zone a'],
  ])('finds and renames the name at %j', async (use, declaration) => {
    const { uri, place } = await at(cursorIn(use));
    const [found] = [await client.request<Location | Location[]>('textDocument/definition', place)].flat();
    expect(whole.split('\n')[found?.range.start.line ?? -1]).toContain(declaration);
    const { changes } = await client.request<WorkspaceEdit>('textDocument/rename', { ...place, newName: 'other' });
    const renamed = TextDocument.applyEdits(TextDocument.create(uri, 'dsys', 1, whole), changes?.[uri] ?? []);
    expect(renamed).toBe(whole.replace(new RegExp(`\\b${/\w+/.exec(use)}\\b`, 'g'), 'other'));
  });

  test('outlines and formats', async () => {
    const { uri, text, place } = await at(
      `|${whole
        .replace(/([,:]) /g, '$1')
        .replace(/ ([([])/g, '$1')
        .replace(/^ +/gm, '')}`,
    );
    const [outline] = await client.request<DocumentSymbol[]>('textDocument/documentSymbol', place);
    expect(outline?.children).toContainEqual(expect.objectContaining({ name: 'nightly', detail: 'backup' }));
    const edits = await client.request<TextEdit[]>('textDocument/formatting', { ...place, options: { tabSize: 2, insertSpaces: true } });
    expect(TextDocument.applyEdits(TextDocument.create(uri, 'dsys', 1, text), edits)).toBe(whole);
  });
});

test('`service` is among the first words of a system, and a product brings its roles', async () => {
  expect((await labels('system S {\n|\n}')).slice(0, 7)).toContain('service');
  const inserted = async (text: string) => (await items(text)).find(({ label }) => label === 'Postgres')?.insertText;
  expect(await inserted(system('run Post|'))).toBe('Postgres on postgres: $1, etcd: $2');
  expect(await inserted(system('run |').replace('Etcd', 'Etcd, Postgres'))).toBe('Postgres on postgres: $1, etcd: $2');
  expect(await inserted(system('run Post| on web'))).toBeUndefined();
});

describe('load', () => {
  const loaded = (lines: string) => `system S {
  node web[2] (capacity: 100/s, cpu: exponential(10ms))
  node cache
  service Site { needs serving(web) }
  ${lines}
}`;

  test('completion offers services to call, the arguments of `serving`, and goals', async () => {
    expect(await labels(loaded('workload users { call | }'))).toEqual(['Site']);
    expect(await labels(loaded('service Shop { needs serving(|) }'))).toEqual(['web', 'cache', 'Site']);
    expect(await labels(loaded('service Shop { needs serving(web, calls: 2, |) }'))).toEqual([
      'behind',
      'hits',
      'timeout',
      'concurrency',
      'cpu',
      'choices',
      'key',
    ]);
    expect(await labels(loaded('service Shop { needs serving(web, key: |) }'))).toEqual(['zipf', 'uniform_key']);
    expect(await labels(loaded('service Shop { needs Site  requires | }'))).toContain('p99(latency)');
  });

  test('the lens of a system without deployments has the verdict of its services', async () => {
    const { place } = await at(loaded('|faults One { crash 1 of web }  workload users { call Site with (rate: 50/s) }'));
    const [lens] = await client.request<CodeLens[]>('textDocument/codeLens', place);
    expect(lens?.command?.title).toContain('survives One');
  });

  test('a hover explains the new words', async () => {
    expect(await hover(loaded('service Shop { needs serving(web, behind: cache, hi|ts: 90%) }'))).toContain('The share of calls');
  });
});
