import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { AstUtils, type LangiumDocument, URI, UriUtils } from 'langium';
import { afterAll, describe, expect, it } from 'vitest';
import { createDsysServices } from '../../../src/apps/langium/index.ts';
import type { DsysLinker } from '../../../src/apps/langium/linker.ts';
import { someOf } from '../../support/tries.ts';
import { folderWith } from '../cli/dsys.ts';
import { root, shipped } from './shipped.ts';

const { shared, Dsys } = createDsysServices();
const { LangiumDocuments: documents, DocumentBuilder: builder, LangiumDocumentFactory: factory } = shared.workspace;

it('reads files with a byte order mark, also imported ones', async () => {
  const folder = folderWith({ 'n.dsys': '\uFEFFconst n = 3', 'main.dsys': '\uFEFFimport n from "./n"\nsystem S { node a[n] }' });
  const document = await documents.getOrCreateDocument(URI.file(join(folder, 'main.dsys')));
  await builder.build([document], { validation: true });
  rmSync(folder, { recursive: true });
  expect(document.diagnostics?.filter(({ severity }) => severity === 1)).toEqual([]);
});

describe('references', () => {
  const folder = folderWith({
    'my files/sizes.dsys': 'const small = 3\r\nconst large = small + 2\r\n',
    'my files/main.dsys': `import small, large as big from "./sizes"
import Raft from "dsys/consensus/raft"
system Main {
  node replica[small]
  node spare[big]
  timing partially_synchronous(delay: 10ms, gst: 0s)
  faults Two { crash 2 of replica }
  run Raft(heartbeat: 100ms) on replica
}`,
    'first.dsys': 'import b from "./second"\nsystem S { node a[b] }',
    'second.dsys': 'import c from "./third"\nconst b = c',
  });
  afterAll(() => rmSync(folder, { recursive: true }));
  const uriOf = (name: string) => URI.file(join(folder, name));

  async function built(name: string): Promise<LangiumDocument> {
    const document = await documents.getOrCreateDocument(uriOf(name));
    await builder.build([document], { validation: true });
    return document;
  }
  const at = ({ textDocument }: LangiumDocument, text: string) => ({
    textDocument,
    position: textDocument.positionAt(textDocument.getText().indexOf(text)),
  });
  /** `file:line text` */
  const shown = (uri: string, range: Parameters<LangiumDocument['textDocument']['getText']>[0] & object): string =>
    `${UriUtils.basename(URI.parse(uri))}:${range.start.line + 1} ${documents.getDocument(URI.parse(uri))?.textDocument.getText(range)}`;
  const errorsOf = ({ diagnostics }: LangiumDocument) => diagnostics?.filter(({ severity }) => severity === 1).map(({ code }) => code);

  it.each([
    ['replica }', /^main.dsys:4 replica$/],
    ['replica[', /^main.dsys:4 replica$/],
    ['small]', /^sizes.dsys:1 small$/],
    ['small,', /^sizes.dsys:1 small$/],
    ['big]', /^sizes.dsys:2 large$/],
    ['./sizes', /^sizes.dsys:1 const small/],
    ['Raft(', /^raft.dsys:\d+ Raft$/],
    ['heartbeat', /^raft.dsys:\d+ heartbeat$/],
    ['delay', /^$/],
  ])('go to definition at %s', async (text, expected) => {
    const document = await built('my files/main.dsys');
    const links = (await Dsys.lsp.DefinitionProvider?.getDefinition(document, at(document, text))) ?? [];
    expect(links.map((link) => shown(link.targetUri, link.targetSelectionRange)).join()).toMatch(expected);
  });

  it('are found in the importing file and in the imported one', async () => {
    const document = await built('my files/main.dsys');
    const found = await Dsys.lsp.ReferencesProvider?.findReferences(document, {
      ...at(document, 'small]'),
      context: { includeDeclaration: true },
    });
    expect(found?.map(({ uri, range }) => shown(uri, range)).sort()).toEqual([
      'main.dsys:1 small',
      'main.dsys:4 small',
      'sizes.dsys:1 small',
      'sizes.dsys:2 small',
    ]);
  });

  it("come with the checker's findings", async () => {
    const { diagnostics = [], uri } = await built('my files/main.dsys');
    const finding = diagnostics.find(({ code }) => code === 'DS3004');
    expect(finding).toMatchObject({ severity: 1, source: 'dsys' });
    for (const { location } of finding?.relatedInformation ?? []) expect(location.uri).toMatch(/^file:/);
    expect(shown(uri.toString(), finding!.range)).toMatch(/^main.dsys:[478] /);
  });

  it('follow an indirect import that is created, changed and deleted', async () => {
    const document = await built('first.dsys');
    expect(errorsOf(document)).toContain('DS1206');
    const third = uriOf('third.dsys');
    for (const [text, errors] of [
      ['const c = 3', 0],
      ['const c = 0 - 1', 1],
      ['\n\nconst c = 5', 0],
    ] as const) {
      writeFileSync(third.fsPath, text);
      await builder.update([third], []);
      expect(errorsOf(document)).toHaveLength(errors);
    }
    rmSync(third.fsPath);
    await builder.update([], [third]);
    expect(errorsOf(document)).toContain('DS1206');
  });

  it.each([
    ['const n = 3', 'not-checked', true],
    ['system S { node a[missing] }', 'DS1001', true],
    ['import Raft from "dsys/consensus/raft"\nsystem S { node a[3]  run Raft on }', 'DS0002', false],
  ])('%j, which was never saved or registered, gets %s', async (text, code, eagerLinking) => {
    const document = factory.fromString(text, uriOf(`${code}.dsys`));
    await builder.build([document], { validation: true, eagerLinking });
    const codes = document.diagnostics?.map((each) => each.code);
    expect(codes).toContain(code);
    expect(codes).not.toContain('DS1201');
  });

  it.each(someOf(someOf(shipped), 3))('in %s all lead to the node with the declared name', async (path) => {
    const document = await documents.getOrCreateDocument(URI.file(join(root, path)));
    await builder.build([document]);
    const linker = Dsys.references.Linker as DsysLinker;
    const { links } = linker.checker.namesOf(document.uri.toString());
    const resolved = linker.resultOf(document)?.names.map(({ target }) => ({
      targetUri: AstUtils.getDocument(target).uri.toString(),
      targetOffset: target.$container ? Dsys.references.NameProvider.getNameNode(target)?.offset : null,
    }));
    expect(links.length).toBeGreaterThan(0);
    expect(resolved).toEqual(links.map(({ targetUri, targetOffset }) => ({ targetUri, targetOffset })));
  });
});
