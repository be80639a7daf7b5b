import { Language, Parser, type TreeCursor } from 'web-tree-sitter';
import { LineIndex } from '../../../../base/source.ts';
import { InputError } from '../../input.ts';
import { expressionOf, type SyntaxNode } from './expressions.ts';
import type { Attribute, Block, Body, HclParser } from './syntax.ts';

/* Parses HCL with tree-sitter. The messages never quote the input, which may hold passwords. */

const maxMebibytes = 2;
/** In levels of tree-sitter's tree, which has up to four for each level of brackets. Deeper trees would overflow the stack. */
const maxDepth = 400;

/** The arguments are the WebAssembly of tree-sitter and of its grammar. */
export async function hclParser(runtime: Uint8Array, grammar: Uint8Array): Promise<HclParser> {
  await Parser.init({ wasmBinary: runtime });
  const parser = new Parser().setLanguage(await Language.load(grammar));
  return (file) => {
    try {
      return new FileParser(file.uri, file.text).parse(parser);
    } catch (error) {
      // This file is bundled by itself, so its callers have another class of the same name.
      if (error instanceof InputError) return { message: error.message, line: error.line };
      throw error;
    }
  };
}

class FileParser {
  constructor(
    private readonly uri: string,
    private readonly text: string,
  ) {}

  parse(parser: Parser): Body {
    const { text } = this;
    if (text.length > maxMebibytes * 2 ** 20) throw this.errorAt(0, `the file is larger than ${maxMebibytes} MiB`);
    if (text.includes('\0')) throw this.errorAt(text.indexOf('\0'), 'the file contains zero bytes, so it is damaged or is not text');
    const tree = parser.parse(`${text}\n`);
    if (!tree) throw this.invalidAt(0);
    const cursor = tree.walk();
    try {
      const root = this.nodeAt(cursor, 0);
      const [body] = root.children;
      if (tree.rootNode.hasError) throw this.invalidAt(text.trimEnd().length);
      if (body && body.type !== 'body') throw this.invalidAt(body.start);
      return this.bodyOf(body);
    } finally {
      cursor.delete();
      tree.delete();
    }
  }

  /** Copies the tree out of WebAssembly's memory, without its comments. */
  private nodeAt(cursor: TreeCursor, depth: number): SyntaxNode {
    const { nodeType: type, startIndex: start, endIndex: end } = cursor;
    if (type === 'ERROR' || (start === end && cursor.nodeIsMissing)) throw this.invalidAt(start);
    if (depth > maxDepth) throw this.errorAt(start, 'this value is nested too deeply');
    const children: SyntaxNode[] = [];
    if (!cursor.gotoFirstChild()) return { type, start, end, children };
    do {
      const child = this.nodeAt(cursor, depth + 1);
      if (child.type !== 'comment') children.push(child);
    } while (cursor.gotoNextSibling());
    cursor.gotoParent();
    return { type, start, end, children };
  }

  private bodyOf(body: SyntaxNode | undefined): Body {
    const { uri, text } = this;
    const attributes = new Map<string, Attribute>();
    const blocks: Block[] = [];
    let previous: SyntaxNode | undefined;
    for (const item of body?.children ?? []) {
      const { type, start, end, children } = item;
      // Unlike Terraform, the grammar doesn't ask for a line break.
      if (previous && !text.slice(previous.end - 1, start).includes('\n')) throw this.invalidAt(start);
      previous = item;
      const name = text.slice(start, children[0]?.end);
      if (type === 'block') blocks.push(this.blockOf(name, item));
      else if (attributes.has(name)) throw this.errorAt(start, 'this argument is set twice');
      else attributes.set(name, { value: expressionOf(children.at(-1) as SyntaxNode, text), at: { uri, start, end } });
    }
    return { attributes, blocks };
  }

  private blockOf(type: string, { start, children }: SyntaxNode): Block {
    const header = children.filter((child) => child.type === 'identifier' || child.type === 'string_lit');
    const labels = header.slice(1).map((label) => this.text.slice(label.start, label.end).replace(/^"|"$/g, ''));
    const at = { uri: this.uri, start, end: header.at(-1)?.end ?? start };
    return { type, labels, at, ...this.bodyOf(children.find((child) => child.type === 'body')) };
  }

  private invalidAt(offset: number): InputError {
    return this.errorAt(offset, "this isn't valid HCL; `terraform validate` says why");
  }

  private errorAt(offset: number, message: string): InputError {
    return new InputError(message, this.uri, new LineIndex(this.text).position(Math.min(offset, this.text.trimEnd().length)).line + 1);
  }
}
