import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type {
  CallHierarchyIncomingCall,
  CallHierarchyItem,
  CallHierarchyOutgoingCall,
  CodeAction,
  CodeLens,
  CompletionItem,
  DocumentSymbol,
  FoldingRange,
  Hover,
  InlayHint,
  Location,
  Range,
  SelectionRange,
  SemanticTokens,
  TextEdit,
  WorkspaceEdit,
  WorkspaceSymbol,
} from 'vscode-languageserver-protocol';
import type { ExportResult } from '../../src/output/editor-api/messages.ts';
import { runKey } from '../../src/output/editor-api/messages.ts';
import type { RunView } from '../../src/output/editor-api/view-model.ts';
import { exportFormats } from '../../src/output/report/exports/formats.ts';
import { LspClient } from '../support/lsp-client.ts';

/* The language server as editors have it: a process, spoken to over stdio. `|` marks the cursor in the texts. */

const shipped = fileURLToPath(new URL('../../examples', import.meta.url));
/** Few examples: the server checks all files of its folder. */
const folder = mkdtempSync(join(tmpdir(), 'dsys-features-'));
const examples = join(folder, 'examples');
let client: LspClient;
beforeAll(async () => {
  cpSync(shipped, examples, { recursive: true, filter: (source) => source === shipped || /^(etcd|pbft)-/.test(basename(source)) });
  client = await LspClient.start(examples);
});
afterAll(async () => {
  expect(await client.stop()).toBe(0);
  rmSync(folder, { recursive: true });
});

let files = 0;
/** Opens a text with a cursor and gives what a request about that place needs. */
async function at(marked: string) {
  const offset = marked.indexOf('|');
  const text = marked.replace('|', '');
  const uri = `file:///features/${++files}.dsys`;
  const diagnostics = await client.open(uri, text);
  const before = text.slice(0, offset).split('\n');
  const position = { line: before.length - 1, character: (before.at(-1) as string).length };
  return { uri, text, diagnostics, place: { textDocument: { uri }, position } };
}

const protocol = `/** Counts. */
protocol Counter(step: Int = 1) {
  requires safety n >= 2
  record Item(value: Int, owner: Node)
  var total = 0
  var items: List<Item> = []
  message Add(by: Int)
  operation Increase(by: Int): Int
  on m: Add from p { total += m.by  items += Item(m.by, p) }
  on op: Increase {
    broadcast Add(op.by * step)
    total += op.by
    reply total + items.size
  }
  invariant Positive { forall m in members: m.total >= 0 }
}
`;

describe('diagnostics', () => {
  test('a requirement that fails is shown at the run, with the witness and a related place', async () => {
    const { diagnostics } = await at(`import Raft from "dsys/consensus/raft"
system Two {
  node replica[3]
  timing partially_synchronous(delay: 10ms, gst: 0s)
  faults F { crash 2 of replica }
  run Raft on replica|
}`);
    expect(diagnostics).toMatchObject([
      { code: 'DS3004', severity: 1, source: 'dsys', range: { start: { line: 5, character: 6 }, end: { line: 5, character: 10 } } },
      { code: 'risk', severity: 2 },
    ]);
    expect(diagnostics[0]?.message).toContain('replica[0]');
    expect(diagnostics[0]?.relatedInformation).toMatchObject([{ location: { range: { start: { line: 4 } } } }]);
    expect(readFileSync(fileURLToPath(diagnostics[0]?.codeDescription?.href ?? ''), 'utf8')).toMatch(/^# DS3004: /);
  });

  test('they follow each change, and go when the mistake goes', async () => {
    const { uri, diagnostics } = await at('const a: Int = "one"|');
    expect(diagnostics.map(({ code }) => code)).toEqual(['DS1003']);
    expect(await client.change(uri, 'const a: Int = 1')).toEqual([]);
  });

  test('a change in an imported file reaches those that import it', async () => {
    await client.open('file:///features/lib.dsys', 'const size = 3');
    const user = 'import size from "./lib.dsys"\nsystem S { node a[size] node b[size + 1] }';
    expect(await client.open('file:///features/user.dsys', user)).toEqual([]);
    const after = client.next('file:///features/user.dsys', (diagnostics) => diagnostics.length > 0);
    await client.change('file:///features/lib.dsys', 'const size = "three"');
    expect(await after).toMatchObject([{ severity: 1 }, { severity: 1 }]);
  });

  test('files of the folder that nobody has opened are checked', async () => {
    const uri = pathToFileURL(`${examples}/etcd-two-zones.dsys`).href;
    expect(await client.diagnosticsOf(uri)).toMatchObject([
      { code: 'DS3004', severity: 4 },
      { code: 'risk', severity: 2 },
    ]);
  });
});

describe('formatting', () => {
  const edited = (text: string, edits: readonly TextEdit[]): string => {
    const lines = text.split('\n');
    for (const { range, newText } of [...edits].reverse()) {
      const [first, last] = [lines[range.start.line] as string, lines[range.end.line] as string];
      const joined = first.slice(0, range.start.character) + newText + last.slice(range.end.character);
      lines.splice(range.start.line, range.end.line - range.start.line + 1, ...joined.split('\n'));
    }
    return lines.join('\n');
  };
  const options = { tabSize: 4, insertSpaces: false };

  test('a file, as `dsys fmt` does it', async () => {
    const { text, place } = await at('system  S{\n      node a[2]\nnode b}|');
    const edits = await client.request<TextEdit[]>('textDocument/formatting', { ...place, options });
    expect(edited(text, edits)).toBe('system S {\n  node a[2]\n  node b\n}\n');
  });

  test('some of its lines', async () => {
    const { text, place } = await at('system  S {\n      node a[2]\n      node b\n}|\n');
    const range = { start: { line: 1, character: 0 }, end: { line: 1, character: 15 } };
    const edits = await client.request<TextEdit[]>('textDocument/rangeFormatting', { ...place, range, options });
    expect(edited(text, edits)).toBe('system  S {\n  node a[2]\n      node b\n}\n');
  });

  test('half-typed text stays as it is', async () => {
    const { place } = await at('system  S {\n      node a[|\n}\n');
    expect(await client.request('textDocument/formatting', { ...place, options })).toEqual([]);
  });
});

describe('names', () => {
  test('hover: declaration, documentation', async () => {
    const { place } = await at(`${protocol}system S { node a[2]  run Coun|ter on a }`);
    const hover = await client.request<Hover>('textDocument/hover', place);
    expect(JSON.stringify(hover.contents)).toContain('Counts.');
    expect(JSON.stringify(hover.contents)).not.toContain('n >= 2');
    const details = await client.request('dsys/details', { uri: place.textDocument.uri, system: 'S', deployment: 0 });
    expect(details).toContain('n >= 2');
  });

  test('hover: a deployment with an error says only what it is', async () => {
    const { place } = await at(`import Raft from "dsys/consensus/raft"
system S {
  node replica[3]
  timing partially_synchronous(delay: 10ms, gst: 0s)
  faults One { crash 1 of replica }
  faults Two { crash 2 of replica }
  run R|aft on replica
}`);
    const text = JSON.stringify((await client.request<Hover>('textDocument/hover', place)).contents);
    expect(text).toMatch(/Raft replicates a log.*Needs 2 of 3/);
    expect(text).not.toMatch(/stops if|has 1 of 3 nodes left|Raise/);
    expect(text).not.toContain('available(');
  });

  test('code lens: an accepted loss of writes is no outage', async () => {
    const text = readFileSync(new URL('../../examples/checkout.dsys', import.meta.url), 'utf8');
    const titlesOf = async (content: string) => {
      const { place } = await at(`${content}|`);
      const lenses = await client.request<{ command: { title: string } }[]>('textDocument/codeLens', place);
      return lenses[0]?.command.title;
    };
    expect(await titlesOf(text)).toMatch(/stays up under ZoneLoss · 1 accepted$/);
    expect(await titlesOf(text.replace(/ {2}accept .*/, ''))).toMatch(/doesn't survive ZoneLoss$/);
  });

  test('hover: a predicate tells what it means and where its theory is', async () => {
    const { place } = await at('protocol P {\n  quorum Q = majority(members)\n  requires safety inter|sect(Q)\n}');
    const hover = await client.request<Hover>('textDocument/hover', place);
    const { value } = hover.contents as { value: string };
    expect(value).toContain('dsys explain DS3003');
    expect(value.match(/```dsys\n/g)).toHaveLength(2); // the predicate and its example
  });

  test('hover and completion: a method tells what it does, with an example', async () => {
    const { place } = await at('protocol P { var x = [1, 2]  on start { x = x.fil|ter(i => i > 1) } }');
    const hover = await client.request<Hover>('textDocument/hover', place);
    const { value } = hover.contents as { value: string };
    expect(value).toContain('filter(test: T => Bool): Collection<T>  // List<Int>');
    expect(value).toContain('The elements that pass the test.');
    const items = await client.request<CompletionItem[]>('textDocument/completion', place);
    const item = items.find(({ label }) => label === 'filter');
    expect(item?.detail).toBe('filter(test: T => Bool): Collection<T>');
    expect(JSON.stringify(item?.documentation)).toContain('[1, 5, 3].filter(x => x > 2) == [5, 3]');
  });

  test('hover: a criterion for histories tells what it asks', async () => {
    const { place } = await at('system S {\n  node a\n  scenario X (duration: 1s) { expect mono|tonic_reads(Spec) }\n}');
    const hover = await client.request<Hover>('textDocument/hover', place);
    expect(JSON.stringify(hover.contents)).toContain('Once a client has seen an update, its later reads see it too');
  });

  test('go to definition: a variable, and into the library', async () => {
    const { place, uri } = await at(protocol.replace('reply total', 'reply to|tal'));
    expect(await client.request<Location>('textDocument/definition', place)).toMatchObject({
      uri,
      range: { start: { line: 4, character: 6 } },
    });
    const other = await at('import Raft from "dsys/consensus/raft"\nsystem S { node a[3]  run Ra|ft on a }');
    const found = await client.request<Location>('textDocument/definition', other.place);
    expect(found.uri).toBe('dsys-library:/consensus/raft.dsys');
    expect(await client.request('dsys/libraryText', { uri: found.uri })).toContain('protocol Raft');
  });

  test('references and rename: every use, in one edit', async () => {
    const { place, uri, text } = await at(protocol.replace('var total', 'var to|tal'));
    const found = await client.request<Location[]>('textDocument/references', { ...place, context: { includeDeclaration: true } });
    expect(found).toHaveLength(text.split('total').length - 1);
    const edit = await client.request<WorkspaceEdit>('textDocument/rename', { ...place, newName: 'sum' });
    expect(edit.changes?.[uri]).toHaveLength(found.length);
    await expect(client.request('textDocument/rename', { ...place, newName: 'if' })).rejects.toThrow('reserved');
    await expect(client.request('textDocument/rename', { ...place, newName: '1x' })).rejects.toThrow("isn't a valid name");
  });

  test.each(['limit', 'carts', 'Cut'])('renaming `%s` reaches into sentences and `accept` lines', async (name) => {
    const file = `protocol P(limit: Int = 3) { requires safety crashed > limit else stops "only {limit + 1}" }
system S { node a[2]  faults Cut { crash 1 of a }  run P as carts on a  accept stops of carts under Cut because "x" }`;
    const { place, uri, text } = await at(file.replace(name, `|${name}`));
    const edit = await client.request<WorkspaceEdit>('textDocument/rename', { ...place, newName: 'other' });
    const renamed = edit.changes?.[uri]?.map(({ range }) =>
      text.split('\n')[range.start.line]?.slice(range.start.character, range.end.character),
    );
    expect(renamed).toEqual(text.match(new RegExp(name, 'g')));
  });

  test('what the language or its library declares cannot be renamed', async () => {
    const { place } = await at(protocol.replace('in members', 'in mem|bers'));
    await expect(client.request('textDocument/prepareRename', place)).rejects.toThrow('is part of the language');
    const library = await at('import Ra|ft from "dsys/consensus/raft"');
    await expect(client.request('textDocument/prepareRename', library.place)).rejects.toThrow('standard library');
  });
});

describe('completion', () => {
  const labels = async (marked: string) =>
    (await client.request<CompletionItem[]>('textDocument/completion', (await at(marked)).place)).map(({ label }) => label);

  test('after `solves` the problems of the field and nothing else', async () => {
    const found = await labels('protocol P {\n  solves |\n}');
    expect(found).toEqual(expect.arrayContaining(['consensus', 'atomic_storage', 'convergence']));
    expect(found).not.toContain('members');
  });

  test('what may begin, by place', async () => {
    expect(await labels('|')).toEqual(expect.arrayContaining(['system', 'protocol', 'import']));
    expect(await labels('system S {\n  |\n}')).toEqual(expect.arrayContaining(['node', 'zone', 'faults', 'run']));
    expect(await labels('system S {\n  node a\n  faults F {\n    |\n  }\n}')).toEqual(
      expect.arrayContaining(['crash', 'byzantine', 'outage']),
    );
    expect(await labels(protocol.replace('total += op.by\n', '|\n'))).toEqual(
      expect.arrayContaining(['let', 'broadcast', 'total', 'items', 'self']),
    );
  });

  test('criteria for histories behind `expect`', async () => {
    const criteria = ['linearizable', 'sequential', 'causal', 'serializable', 'writes_follow_reads', 'convergent'];
    expect(await labels('system S {\n  node a\n  scenario X (duration: 1s) { expect | }\n}')).toEqual(expect.arrayContaining(criteria));
    expect(await labels('system S {\n  node a\n  scenario X (duration: 1s) { expect not ca|usal(Spec) }\n}')).toContain('causal');
  });

  test('types that a Data may carry behind `is` and `as`', async () => {
    const found = await labels('protocol P {\n  record Put(key: Int)\n  var held: Data = 0\n  on start { assert held is | }\n}');
    expect(found).toEqual(expect.arrayContaining(['Put', 'Int', 'List']));
    for (const other of ['Call', 'Quorum', 'Data', 'held', 'members']) expect(found).not.toContain(other);
  });

  test('members by type: fields and methods', async () => {
    expect(await labels(protocol.replace('items.size', 'items.|'))).toEqual(expect.arrayContaining(['size', 'filter', 'last']));
    expect(await labels(protocol.replace('total += m.by', 'total += m.|'))).toEqual(expect.arrayContaining(['by']));
  });

  test('only messages behind broadcast, only protocols behind run', async () => {
    expect(await labels(protocol.replace('broadcast Add(op.by * step)', 'broadcast |'))).toEqual(['Add']);
    const protocols = await labels(`${protocol}system S { node a[2]  run | on a }`);
    expect(protocols).toEqual(expect.arrayContaining(['Counter', 'Raft', 'Paxos']));
    for (const other of ['a', 'nodes', 'RegisterObject', 'in']) expect(protocols).not.toContain(other);
  });

  test('paths of the library', async () => {
    expect(await labels('import Raft from "|"')).toEqual(expect.arrayContaining(['dsys/consensus/raft', 'dsys/broadcast/gossip']));
  });
});

describe('structure', () => {
  test('document symbols are nested as the text is', async () => {
    const { place } = await at(`${protocol}|`);
    const symbols = await client.request<DocumentSymbol[]>('textDocument/documentSymbol', place);
    expect(symbols.map(({ name }) => name)).toEqual(['Counter']);
    expect(symbols[0]?.children?.map(({ name }) => name)).toEqual(expect.arrayContaining(['Item', 'total', 'Add', 'Increase', 'Positive']));
  });

  test('selection grows from the word to what is around it', async () => {
    const { place, text } = await at('system S {\n  node a[3] in z|one\n  zone zone\n}');
    const [found] = await client.request<SelectionRange[]>('textDocument/selectionRange', {
      textDocument: place.textDocument,
      positions: [place.position],
    });
    const parts: string[] = [];
    const lines = text.split('\n');
    for (let at = found; at; at = at.parent) {
      const { start, end } = at.range;
      parts.push(
        start.line === end.line
          ? (lines[start.line] as string).slice(start.character, end.character)
          : `${end.line - start.line + 1} lines`,
      );
    }
    expect(parts).toEqual(['zone', 'node a[3] in zone', '4 lines']);
  });

  test('a message tells who sends it and who handles it', async () => {
    const text = `protocol P {
  message Ask
  message Tell(x: Int)
  timer again
  fun tell() { broadcast Tell(1) }
  on timeout again { broadcast As|k }
  on m: Ask from asker { send Tell(2) to asker  tell() }
  on m: Tell { }
}`;
    const { place } = await at(text);
    const [ask] = await client.request<CallHierarchyItem[]>('textDocument/prepareCallHierarchy', place);
    expect(ask).toMatchObject({ name: 'Ask', detail: 'P' });
    const incoming = await client.request<CallHierarchyIncomingCall[]>('callHierarchy/incomingCalls', { item: ask });
    expect(incoming.map(({ from }) => from.name)).toEqual(['on timeout again']);
    const outgoing = await client.request<CallHierarchyOutgoingCall[]>('callHierarchy/outgoingCalls', { item: ask });
    expect(outgoing.map(({ to }) => to.name)).toEqual(['on Ask']);
    const sent = await client.request<CallHierarchyOutgoingCall[]>('callHierarchy/outgoingCalls', { item: outgoing[0]?.to });
    expect(sent.map(({ to, fromRanges }) => [to.name, fromRanges.length])).toEqual([['Tell', 1]]);
    const senders = await client.request<CallHierarchyIncomingCall[]>('callHierarchy/incomingCalls', { item: sent[0]?.to });
    expect(senders.map(({ from }) => from.name)).toEqual(['on Ask', 'fun tell']);
  });

  test('workspace symbols find by letters in order', async () => {
    await client.open(pathToFileURL(join(examples, 'symbols.dsys')).href, 'system Etcd { node e }');
    const found = await client.request<WorkspaceSymbol[]>('workspace/symbol', { query: 'etcd' });
    expect(found.map(({ name }) => name)).toEqual(expect.arrayContaining(['Etcd', 'EtcdInTwoZones']));
  });

  test('folding: blocks and comments', async () => {
    const { place } = await at('/* a\n b\n c */\nsystem S {\n  node a\n  node b\n}|');
    expect(await client.request<FoldingRange[]>('textDocument/foldingRange', place)).toEqual([
      { startLine: 0, endLine: 2, kind: 'comment' },
      { startLine: 3, endLine: 5 },
    ]);
  });

  test('semantic tokens: five numbers a word, in order', async () => {
    const { place } = await at(`${protocol}|`);
    const { data } = await client.request<SemanticTokens>('textDocument/semanticTokens/full', place);
    expect(data.length % 5).toBe(0);
    expect(data.length).toBeGreaterThan(100);
    expect(data.slice(0, 3)).toEqual([1, 9, 7]);
  });
});

describe('inlay hints', () => {
  const hintsOf = (uri: string, text: string) =>
    client.request<InlayHint[]>('textDocument/inlayHint', {
      textDocument: { uri },
      range: { start: { line: 0, character: 0 }, end: { line: text.split('\n').length, character: 0 } },
    });
  const store = (faults: string) => `import Raft from "dsys/consensus/raft"
system Hinted {
  node replica[5]
  timing partially_synchronous(delay: 10ms, gst: 0s)
  ${faults}
  run Raft on replica
}`;

  test('behind the run: what it survives, with the card behind it; they come when they are ready', async () => {
    const { uri, text } = await at(`${store('faults One { crash 1 of replica }')}|`);
    const ready = client.nextRefresh();
    expect(await hintsOf(uri, text)).toEqual([]);
    await ready;
    const [hint, ...others] = await hintsOf(uri, text);
    expect(others).toEqual([]);
    expect(hint?.position).toEqual({ line: 5, character: 21 });
    expect(hint?.label).toBe('survives 2 crashes');
    expect(JSON.stringify(hint?.tooltip)).toContain('survives any 2 of 5 members crashing');
  });

  test('while an edit is looked at the old words stay as old ones, and an error takes their place', async () => {
    const { uri, text } = await at(`${store('faults One { crash 1 of replica }')} |`);
    let ready = client.nextRefresh();
    await hintsOf(uri, text);
    await ready;
    const larger = store('faults One { crash 1 of replica }').replace('[5]', '[7]');
    await client.change(uri, larger);
    ready = client.nextRefresh();
    expect((await hintsOf(uri, larger))[0]?.label).toBe('survives 2 crashes (old)');
    await ready;
    expect((await hintsOf(uri, larger))[0]?.label).toBe('survives 3 crashes');
    const worse = store('faults One { crash 1 of replica } faults Three { crash 3 of replica }');
    await client.change(uri, worse);
    ready = client.nextRefresh();
    expect(await hintsOf(uri, worse)).toEqual([]);
    await ready;
  });

  test('a change that leaves the system as it is moves the hint and computes nothing anew', async () => {
    const { uri, text } = await at(`${store('faults One { crash 1 of replica }')}|`);
    const ready = client.nextRefresh();
    await hintsOf(uri, text);
    await ready;
    const moved = `// one line more\n${text}`;
    await client.change(uri, moved);
    expect((await hintsOf(uri, moved))[0]?.position).toEqual({ line: 6, character: 21 });
  });
});

describe('long searches', () => {
  test('what the quick check leaves open is answered when the answer has come', async () => {
    const { uri, diagnostics } = await at(`protocol Store {
  quorum Majority = majority(members)
  requires liveness available(Majority)
}
system Mesh {
  node peer[36]
  link grid(peer, columns: 6)
  faults Some { crash 6 of peer }
  run Store on peer
}|`);
    expect(diagnostics.map(({ code }) => code)).toEqual(['DS3090']);
    const better = await client.next(uri, (later) => later.every(({ code }) => code !== 'DS3090'));
    expect(better.map(({ code }) => code)).toEqual(['DS3004']);
  });
});

describe('actions', () => {
  test('the fix of a requirement makes it hold', async () => {
    const { uri, text, diagnostics } = await at(`import Raft from "dsys/consensus/raft"
system Two {
  node replica[3]
  timing partially_synchronous(delay: 10ms, gst: 0s)
  faults F { crash 2 of replica }
  run Raft on replica|
}`);
    const actions = await client.request<CodeAction[]>('textDocument/codeAction', {
      textDocument: { uri },
      range: diagnostics[0]?.range,
      context: { diagnostics },
    });
    const preferred = actions.find(({ isPreferred }) => isPreferred);
    expect(preferred?.title).toBe('Raise replica from 3 to 5 nodes');
    const edit = preferred?.edit?.changes?.[uri]?.[0];
    expect(edit?.newText).toBe('5');
    expect(await client.change(uri, text.replace('replica[3]', 'replica[5]'))).toEqual([]);
  });

  test('a finding can be accepted with a comment', async () => {
    const { uri, diagnostics } = await at('protocol P { }\nsystem S {\n  node a\n  node b\n  run P on a\n}|');
    expect(diagnostics).toMatchObject([{ code: 'DS2110' }]);
    const params = { textDocument: { uri }, range: diagnostics[0]?.range, context: { diagnostics } };
    const actions = await client.request<CodeAction[]>('textDocument/codeAction', params);
    const edit = actions.find(({ title }) => title.startsWith('Accept DS2110'))?.edit?.changes?.[uri]?.[0];
    const [accepted] = await client.replace(uri, edit?.range as Range, edit?.newText ?? '');
    expect(accepted).toMatchObject({ code: 'DS2110', severity: 4 });
  });

  test('a finding with an outcome can be accepted with an `accept` line', async () => {
    const { uri, diagnostics } = await at(
      'protocol P { requires safety n > 1 else lost_writes }\nsystem S {\n  node a\n  run P as db on a\n}|',
    );
    const params = { textDocument: { uri }, range: diagnostics[0]?.range, context: { diagnostics } };
    const actions = await client.request<CodeAction[]>('textDocument/codeAction', params);
    const edit = actions.find(({ title }) => title === 'Accept that db can lose writes')?.edit?.changes?.[uri]?.[0];
    expect(edit?.newText).toMatch(/^accept lost_writes of db because ".+"\n {2}$/);
    const [placeholder, accepted] = await client.replace(uri, edit?.range as Range, edit?.newText ?? '');
    expect(placeholder?.code).toBe('DS2093');
    expect(accepted?.severity).toBe(4);
  });

  test('lenses: the verdict of the system, and Simulate above each scenario', async () => {
    const { uri } = await at('system S {\n  node a[2]\n  scenario Quiet (duration: 1s) { expect messages == 0 }\n}|');
    const lenses = await client.request<CodeLens[]>('textDocument/codeLens', { textDocument: { uri } });
    expect(lenses.map(({ command }) => command?.command)).toEqual(expect.arrayContaining(['dsys.showTopology', 'dsys.run']));
    const simulate = lenses.find(({ command }) => command?.command === 'dsys.run');
    expect(simulate?.command?.arguments).toEqual([uri, { system: 'S', scenario: 'Quiet' }]);
  });
});

describe('runs', () => {
  test('a run in a worker: verdicts, the trace to draw, progress; the same seed gives the same digest', async () => {
    const uri = pathToFileURL(`${examples}/pbft-too-few.dsys`).href;
    const progress: unknown[] = [];
    client.connection.onNotification('$/progress', (params) => {
      progress.push(params);
    });
    const params = { uri, system: 'LedgerOfThree', scenario: 'TwoDecisions', runs: 2, workDoneToken: 'w' };
    const first = await client.request<{ passed: boolean; digest: string; messages: { sentMs: number[] } }>('dsys/run', params);
    const second = await client.request<{ digest: string }>('dsys/run', params);
    expect(first.passed).toBe(true);
    expect(first.messages.sentMs.length).toBeGreaterThan(10);
    expect(second.digest).toBe(first.digest);
    expect(progress.length).toBeGreaterThan(2);
  });

  test('the run that is shown is exported, whatever else was run since, in pieces of the text that the command line writes', async () => {
    const uri = pathToFileURL(`${examples}/pbft-too-few.dsys`).href;
    const params = { uri, system: 'LedgerOfThree', scenario: 'TwoDecisions', runs: 1 };
    const { digest } = await client.request<{ digest: string }>('dsys/run', { ...params, keepsEvents: true });
    await client.request('dsys/run', { ...params, seed: 77 });
    const formats = await client.request<{ format: string; title: string }[]>('dsys/exportFormats', {});
    expect(formats.map(({ format }) => format)).toEqual(['trace', ...exportFormats]);
    const texts: string[] = [];
    for (let begin = true, more = true; more; begin = false) {
      const piece = await client.request<ExportResult>('dsys/exportRun', { digest, format: 'chrome', begin });
      texts.push(piece.text);
      more = piece.more;
    }
    const events: { name: string }[] = JSON.parse(texts.join('')).traceEvents;
    expect(events.some(({ name }) => name === 'process_name')).toBe(true);
    expect(events.length).toBeGreaterThan(100);
    // All of it was given; and another run's events are not there.
    expect(await client.request('dsys/exportRun', { digest, format: 'chrome', begin: false })).toBeNull();
    expect(await client.request('dsys/exportRun', { digest: '0123456789abcdef', format: 'chrome', begin: true })).toBeNull();
    expect(await client.request('dsys/exportRun', { digest, format: 'svg', begin: true })).toBeNull();
  });

  test("the debugger's expressions are evaluated with the constants that ran, also after an edit", async () => {
    const uri = pathToFileURL(`${examples}/unsaved-debugging.dsys`).href;
    const text = `import Heartbeat from "dsys/membership/heartbeat"
      system S {
        const size = 2
        node r[size]
        run Heartbeat on r
        scenario Varied (duration: 1s, seeds: 1) { vary size in [3] }
      }`;
    await client.open(uri, text);
    const view = await client.request<RunView>('dsys/run', { uri, keepsEvents: true });
    await client.change(uri, 'system S { }');
    const evaluated = (expression: string) =>
      client.request('dsys/evaluate', { run: runKey(view), expression, isCondition: false, steps: [5] });
    expect(await evaluated('n * 2')).toEqual([{ value: '6' }]);
    expect(await evaluated('r[2].alive <= 1')).toEqual([{ error: expect.stringContaining("can't compare") }]);
    expect(await evaluated('r[2] in r[2].alive')).toEqual([{ value: 'true' }]);
  });

  test('what a run finds is shown where it is, until the text changes; its fix adds the smallest scenario that fails', async () => {
    const text = `protocol Voting {
  var votes = 0
  message Vote
  operation Ask
  on op: Ask { broadcast Vote  reply }
  on m: Vote { votes += 1 }
  invariant Few { forall m in members: m.votes < 4 }
}
system Town {
  node voter[3]
  node user
  run Voting on voter
  workload Asking on user { call Ask() to any(voter) with (rate: 20/s) }
  scenario Long (duration: 2s, seeds: 2, seed: 40) {
    at 100ms crash(voter[0], for: 100ms)
    at 1s slow(voter[1], for: 100ms)
  }
}`;
    const { uri } = await at(`${text}|`);
    const failed = client.next(uri, (diagnostics) => diagnostics.some(({ code }) => code === 'DS5002'));
    const run = await client.request<{ passed: boolean; seed: number; seeds: number }>('dsys/run', { uri, scenario: 'Long' });
    // The scenario's own seeds.
    expect(run).toMatchObject({ passed: false, seed: 40, seeds: 2 });
    const diagnostic = (await failed).find(({ code }) => code === 'DS5002');
    expect(diagnostic).toMatchObject({ severity: 1, range: { start: { line: 6, character: 2 } } });

    // A look at one seed takes nothing away.
    await client.request('dsys/run', { uri, scenario: 'Long', seed: 41 });
    const params = { textDocument: { uri }, range: diagnostic?.range, context: { diagnostics: [] } };
    const actions = await client.request<CodeAction[]>('textDocument/codeAction', params);
    const add = actions.find(({ title }) => title.startsWith('Add the smallest failing run'));
    const [edit, ...others] = add?.edit?.changes?.[uri] ?? [];
    expect(others).toEqual([]);
    expect(await client.replace(uri, edit?.range as Range, edit?.newText ?? '')).toEqual([]);
    const [, added] = await client.request<{ scenario: string }[]>('dsys/scenarios', { uri });
    expect(await client.request('dsys/run', { uri, scenario: added?.scenario })).toMatchObject({ passed: false, seeds: 1 });
  });

  test('an edit during a run changes nothing in its verdicts', async () => {
    const text = `protocol Idle {
  var up = true
  timer stop
  on start { set stop after 500ms }
  on timeout stop { up = false }
  invariant Up { forall m in members: m.up }
}
system Town {
  node voter[3]
  run Idle on voter
  scenario Short (duration: 1s, seeds: 1) { expect violated(Up) }
}`;
    const { uri } = await at(`${text}|`);
    const verdicts = async () => {
      const run = await client.request<{ verdicts: { timeMs: number | null }[] }>('dsys/run', {
        uri,
        scenario: 'Short',
        workDoneToken: 'edited',
      });
      return run.verdicts.map((verdict) => ({ ...verdict, place: null }));
    };
    const undisturbed = await verdicts();
    expect(undisturbed.map(({ timeMs }) => timeMs)).toContain(500);
    const started = new Promise((resolve) => client.connection.onNotification('$/progress', resolve));
    const [disturbed] = await Promise.all([verdicts(), started.then(() => client.change(uri, `// A line.\n${text}`))]);
    expect(disturbed).toEqual(undisturbed);
  });

  test('topology and scenarios without a run', async () => {
    const uri = pathToFileURL(`${examples}/etcd-three-zones.dsys`).href;
    expect(await client.request('dsys/topology', { uri })).toMatchObject({ system: 'EtcdInThreeZones', complete: true });
    expect(await client.request('dsys/scenarios', { uri })).toMatchObject([
      { scenario: 'Calm' },
      { scenario: 'LeaderZoneLost' },
      { scenario: 'MemberCrashes' },
    ]);
    await expect(client.request('dsys/run', { uri, system: 'None' })).rejects.toThrow('no system None');
  });

  test('the workspace is checked to the end on request', async () => {
    const { files } = await client.request<{ files: { uri: string; errors: number }[] }>('dsys/checkWorkspace', {});
    const own = files.filter(({ uri }) => uri.includes('/examples/'));
    expect(own.length).toBeGreaterThan(6);
    expect(own.every(({ errors }) => errors === 0)).toBe(true);
  });
});
