import {
  type AstNode,
  AstUtils,
  type CstNode,
  DefaultNameProvider,
  DefaultReferenceDescriptionProvider,
  DefaultReferences,
  type LangiumCoreServices,
  type LangiumDocument,
  type ReferenceDescription,
} from 'langium';
import type { DsysAstType } from '../../language/frontend/generated/ast.ts';
import { type DsysLinker, nodeAt } from './linker.ts';

/** Nodes whose `name` refers to a declaration or a built-in, and declares nothing. */
const referring: ReadonlySet<string> = new Set<keyof DsysAstType>([
  'Argument',
  'Attribute',
  'ImportedName',
  'NameUse',
  'OutcomeUse',
  'StepName',
  'Type',
  'Vary',
  'ZoneUse',
]);

export class DsysNameProvider extends DefaultNameProvider {
  override getName(node: AstNode): string | undefined {
    return referring.has(node.$type) ? undefined : super.getName(node);
  }

  override getNameNode(node: AstNode): CstNode | undefined {
    return referring.has(node.$type) ? undefined : super.getNameNode(node);
  }
}

/** Answers "go to definition" from the linker's results. "Find references" is inherited, and reads the index. */
export class DsysReferences extends DefaultReferences {
  constructor(
    services: LangiumCoreServices,
    private readonly linker: DsysLinker,
  ) {
    super(services);
  }

  override findDeclarations({ astNode, offset }: CstNode): AstNode[] {
    const linked = this.linker.resultOf(AstUtils.getDocument(astNode));
    const used = linked?.names.filter(({ start, end }) => start <= offset && offset < end) ?? [];
    if (used.length > 0) return used.map(({ target }) => target);
    return linked?.declared.has(offset) ? [astNode] : [];
  }
}

/** Puts the linker's results into Langium's index. */
export class DsysReferenceDescriptions extends DefaultReferenceDescriptionProvider {
  constructor(
    services: LangiumCoreServices,
    private readonly linker: DsysLinker,
  ) {
    super(services);
  }

  override async createDescriptions(document: LangiumDocument): Promise<ReferenceDescription[]> {
    const { uri, textDocument, parseResult } = document;
    return (this.linker.resultOf(document)?.names ?? []).map(({ start, end, target }) => {
      const targetDocument = AstUtils.getDocument(target);
      const range = { start: textDocument.positionAt(start), end: textDocument.positionAt(end) };
      return {
        sourceUri: uri,
        sourcePath: this.nodeLocator.getAstNodePath(nodeAt(parseResult.value, start) ?? parseResult.value),
        targetUri: targetDocument.uri,
        targetPath: this.nodeLocator.getAstNodePath(target),
        segment: { range, offset: start, end, length: end - start },
        local: targetDocument === document,
      };
    });
  }
}
