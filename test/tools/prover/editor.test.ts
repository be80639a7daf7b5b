import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { CodeLens, CompletionItem, DocumentSymbol, WorkspaceEdit } from 'vscode-languageserver-protocol';
import { libraryUri } from '../../../src/language/frontend/library.ts';
import type { ProofView } from '../../../src/output/editor-api/proof-view.ts';
import type { CheckedSystem } from '../../../src/pipeline/api.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { summaryOf } from '../../../src/pipeline/summary.ts';
import { describeProof } from '../../../src/tools/prover/editor/proofs.ts';
import { provedOf } from '../../../src/tools/prover/pipeline/proved.ts';
import { LspClient } from '../../support/lsp-client.ts';
import { election, electionLemmas, uri, workspaceOf } from './support.ts';

const paxos = (run: string, faults = 'crash 1 of r') => `import Paxos from "dsys/consensus/paxos"
system S { node r[4]  faults F { ${faults} }  run ${run} on r }`;

describe('a deployment is proved for every size', () => {
  function under(text: string, replaced = {}) {
    const workspace = workspaceOf(text, replaced);
    const [checked] = checkFile(workspace, uri).systems;
    expect(checked?.system?.deployments).toHaveLength(1);
    return provedOf(workspace, checked as CheckedSystem, 0)?.under ?? [];
  }

  it('only if it meets the requirements', () => {
    expect(under(paxos('Paxos'))).toEqual(['F']);
    expect(under(paxos('Paxos', 'crash 4 of r'))).toEqual(['F']);
    expect(under(paxos('Paxos(Prepare: atleast(2, r), Accept: atleast(2, r))'))).toEqual([]);
    expect(under(paxos('Paxos', 'crash 1 of r with (loses: all, recovers: true)'))).toEqual([]);
    expect(under(paxos('Paxos', 'byzantine 1 of r'))).toEqual([]);
  });

  it('only under the kinds of faults that the proof covers', () => {
    const bracha = (faults: string) => `import ReliableBroadcast from "dsys/broadcast/reliable_broadcast"
      system S { node r[4]  faults F { ${faults} }  run ReliableBroadcast on r }`;
    expect(under(bracha('byzantine 1 of r'))).toEqual(['F']);
    expect(under(bracha('byzantine 2 of r'))).toEqual([]);
    expect(under(bracha('byzantine 1 of r with (recovers: true)'))).toEqual([]);
    const shard = (loses: string) => `import ElasticsearchShard from "dsys/replication/elasticsearch"
      system S { node r[3]  faults F { crash 1 of r with (recovers: true${loses}) }  run ElasticsearchShard on master: r, data: r }`;
    expect(under(shard(''))).toEqual(['F']);
    expect(under(shard(', loses: unsynced'))).toEqual([]);
  });

  it('but not if a Byzantine member relays the messages of others', () => {
    const vote = (links: string, faults: string) => `import MajorityVote from "dsys/consensus/majority_vote"
      system S { node r[4]  node c  ${links}  faults F { ${faults} }  run MajorityVote on r }`;
    const ring = 'link ring(r)  link c -- r';
    expect(under(vote('', 'byzantine 1 of r'))).toEqual(['F']);
    expect(under(vote(ring, 'crash 1 of r'))).toEqual(['F']);
    expect(under(vote(ring, 'byzantine 1 of r'))).toEqual([]);
    const [clique, cut] = ['link r -- r  link c -- r', 'byzantine 1 of r  cut 1 of r'];
    expect(under(vote(clique, cut))).toEqual([]);
    const caveats = (links: string, faults = 'byzantine 1 of r') =>
      JSON.stringify(checkFile(workspaceOf(vote(links, faults)), uri).systems[0]?.caveats);
    expect(caveats(clique, cut)).toContain('alters the unsigned messages that it relays');
    expect(caveats(clique)).not.toContain('relays');
    expect(checkFile(workspaceOf(vote(ring, 'byzantine 1 of r')), uri).findings.map(({ code }) => code)).toContain('DS3304');
    expect(caveats('')).not.toContain('relays');
  });

  it.each([
    [paxos('Paxos', 'crash 1 of r with (loses: all, recovers: true)'), 'no node restarts with a wiped disk'],
    [paxos('Paxos', 'byzantine 1 of r'), 'no node is Byzantine'],
    [paxos('Paxos(Prepare: atleast(2, r), Accept: atleast(2, r))'), 'safety requirements'],
    [
      `import MajorityVote from "dsys/consensus/majority_vote"
      system S { node r[4]  link ring(r)  faults F { byzantine 1 of r }  run MajorityVote on r }`,
      'may relay and alter them',
    ],
  ])('or else the hover says why not: %#', (text, why) => {
    const workspace = workspaceOf(text);
    const hover = describeProof({ workspace }, checkFile(workspace, uri).systems[0] as CheckedSystem, 0);
    expect(hover).toEqual([expect.stringMatching(new RegExp(`^The library's proof of .* doesn't apply under \`F\`: .*${why}`))]);
  });

  it("as a product, whatever the product's own requirements say", () => {
    const product = (size: number) => `import Paxos from "dsys/consensus/paxos"
      product Store(size: Int) {
        version "1"  source "none"  omits "all"
        requires safety size > 9
        runs Paxos(Prepare: atleast(size, members), Accept: atleast(size, members))
      }
      system S { node r[4]  run Store(size: ${size}) on r }`;
    expect(under(product(3))).toEqual([null]);
    expect(under(product(2))).toEqual([]);
  });

  it('but never once the protocol has changed, or for a protocol that only has its name', () => {
    const text = readFileSync(new URL('../../../library/consensus/paxos.dsys', import.meta.url), 'utf8');
    const changed = (other: string) => under(paxos('Paxos'), { [libraryUri('consensus/paxos')]: other });
    expect(changed(`// A comment\n${text}`)).toEqual(['F']);
    expect(changed(text.replace('m.ballot < promised', 'm.ballot > promised'))).toEqual([]);
    expect(under(paxos('Paxos').replace(/.*\n/, () => text))).toEqual([]);
  });
});

it('check and test say that they leave proofs to `dsys prove`', () => {
  const gaps = (text: string) =>
    summaryOf(checkFile(workspaceOf(text), uri), { scenarios: 'run' }).filter(({ text }) => text.includes('dsys prove'));
  expect(gaps(`${paxos('Paxos')}\nlemmas L for Paxos { proof Agreement }`)).toMatchObject([{ kind: 'not-checked' }]);
  expect(gaps(paxos('Paxos'))).toEqual([]);
});

describe('the language server', () => {
  let client: LspClient;
  beforeAll(async () => {
    client = await LspClient.start();
  });
  afterAll(async () => {
    expect(await client.stop()).toBe(0);
  });
  let files = 0;
  /** Opens a text in which `§` marks the cursor. Its folder is one from which Z3 can be found. */
  async function at(marked: string) {
    const file = new URL(`./unsaved${++files}.dsys`, import.meta.url).href;
    await client.open(file, marked.replace('§', ''));
    const before = marked.slice(0, marked.indexOf('§')).split('\n');
    return { textDocument: { uri: file }, position: { line: before.length - 1, character: before.at(-1)?.length } };
  }

  it('says so in the details', async () => {
    const source = paxos('Pa§xos');
    const { textDocument } = await at(source);
    const details = await client.request('dsys/details', { ...textDocument, system: /system (\w+)/.exec(source)?.[1], deployment: 0 });
    expect(details).toContain('`Agreement` is **proved for every size**, and this deployment meets the premises under `F`.');
  });

  it('has a lens, an outline, completion and renaming for lemmas', async () => {
    const place = await at(election(electionLemmas.replace('lemma Counted', 'lemma Coun§ted')));
    const lenses = await client.request<CodeLens[]>('textDocument/codeLens', place);
    expect(lenses.map(({ command }) => command?.arguments)).toEqual([[place.textDocument.uri, 'Proof']]);
    const symbols = await client.request<DocumentSymbol[]>('textDocument/documentSymbol', place);
    expect(symbols.at(-1)?.children?.map(({ name }) => name)).toEqual(['YesSent', 'Counted', 'Elected']);
    const renamed = await client.request<WorkspaceEdit>('textDocument/rename', { ...place, newName: 'Tallied' });
    expect(JSON.stringify(renamed).match(/Tallied/g)).toHaveLength(2);
    const labels = async (lemmas: string) =>
      (await client.request<CompletionItem[]>('textDocument/completion', await at(election(lemmas)))).map(({ label }) => label);
    expect(await labels('§')).toEqual(expect.arrayContaining(['lemma', 'history', 'proof', 'assumes']));
    expect(await labels('lemma A { forall m in se§ }')).toContain('sent');
    expect(await labels('proof §')).toContain('OneLeader');
    expect(await labels('lemma A { forall a in members: a.§ }')).toContain('votes');
  });

  it('shows a failed step', { timeout: 300_000 }, async () => {
    const { textDocument } = await at(election('§proof OneLeader'));
    const { verdict, problems } = await client.request<ProofView>('dsys/prove', { ...textDocument, name: 'Proof' });
    expect(verdict).toBe('failed');
    expect(problems).toMatchObject([{ headline: 'OneLeader can be false after `on Yes`', place: { line: 17, character: 2 } }]);
    expect(problems[0]?.rows.map(({ label }) => label)).toEqual(expect.arrayContaining(['state', 'step', 'changes']));
  });
});
