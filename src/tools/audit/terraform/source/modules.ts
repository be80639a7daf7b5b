import { getOrInsert } from '../../../../base/get-or-insert.ts';
import { LineIndex } from '../../../../base/source.ts';
import { fileNameOf, InputError, uriNear } from '../../input.ts';
import { type Attribute, type Block, type Body, constantText, type SyntaxMistake } from '../hcl/syntax.ts';
import { type SourceFile, type TerraformFolders, variableFileNames } from './folders.ts';

/* Reads the folder of a module into its declarations. */

export interface Module {
  readonly folder: string;
  readonly files: readonly SourceFile[];
  /** By type and labels, such as `resource aws_db_instance orders`. A provider also has its alias. */
  readonly blocks: ReadonlyMap<string, Block>;
  readonly locals: ReadonlyMap<string, Attribute>;
  readonly moves: readonly Block[];
  /** The URIs of the files whose declarations are missing. */
  readonly unread: readonly string[];
}

const overrideNames = /(^|_)override\.\w+(\.json)?$/;
const unreadable: SyntaxMistake = { message: "the file can't be read, or is a link that leaves the repository", line: 1 };
const declarations = ['resource', 'data', 'module', 'variable', 'output', 'provider'];

/** The modules of one input, each of which is read once. */
export class Modules {
  readonly errors: InputError[] = [];
  private readonly byFolder = new Map<string, Module | 'outside'>();
  private readonly bodies = new Map<string, Body | SyntaxMistake>();

  constructor(private readonly folders: TerraformFolders) {}

  at(folder: string): Module | 'outside' {
    return getOrInsert(this.byFolder, folder, () => {
      const files = this.folders.filesIn(folder);
      return files === 'outside' ? files : this.read(folder, files);
    });
  }

  /** The module that a `module` block calls, or why there is none. */
  calledBy(call: Block, caller: Module): Module | 'remote' | 'outside' | 'missing' {
    const source = constantText(call, 'source') ?? '';
    if (!/^\.\.?(\/|$)/.test(source)) return 'remote';
    const module = this.at(uriNear(caller.folder, `${source}/`.replace(/\/+/g, '/')));
    return module !== 'outside' && module.files.every(({ uri }) => variableFileNames.test(uri)) ? 'missing' : module;
  }

  /** Undefined if the file is invalid, which is reported once. */
  bodyOf({ uri, text }: SourceFile): Body | undefined {
    const known = this.bodies.get(uri);
    const result = known ?? (text === undefined ? unreadable : this.folders.parse({ uri, text }));
    this.bodies.set(uri, result);
    if (!('message' in result)) return result;
    if (!known) this.errors.push(new InputError(result.message, uri, result.line));
    return undefined;
  }

  private read(folder: string, files: readonly SourceFile[]): Module {
    const blocks = new Map<string, Block>();
    const locals = new Map<string, Attribute>();
    const moves: Block[] = [];
    const unread: string[] = [];
    const configurations = files.filter(({ uri }) => !variableFileNames.test(uri));
    const isOverride = ({ uri }: SourceFile): boolean => overrideNames.test(fileNameOf(uri));
    const replaced = new Set(files.flatMap(({ uri }) => (uri.endsWith('.tofu') ? uri.replace(/tofu$/, 'tf') : [])));
    for (const file of configurations.toSorted((a, b) => Number(isOverride(a)) - Number(isOverride(b)))) {
      const body = /\.tf$/i.test(file.uri) && !replaced.has(file.uri) ? this.bodyOf(file) : undefined;
      // An override can change any declaration.
      if (!body && isOverride(file)) return { folder, files, blocks: new Map(), locals: new Map(), moves: [], unread: [file.uri] };
      if (!body) unread.push(file.uri);
      const declare = <Item extends Attribute | Block>(
        all: Map<string, Item>,
        key: string,
        item: Item,
        merge: (old: Item) => Item,
      ): void => {
        const old = all.get(key);
        if (!old || isOverride(file)) all.set(key, old ? merge(old) : item);
        else
          this.errors.push(
            new InputError('this is declared twice', file.uri, new LineIndex(file.text ?? '').position(item.at.start).line + 1),
          );
      };
      for (const block of body?.blocks ?? []) {
        if (block.type === 'moved') moves.push(block);
        if (block.type === 'locals') for (const [name, local] of block.attributes) declare(locals, name, local, () => local);
        if (declarations.includes(block.type)) declare(blocks, keyOf(block), block, (old) => overridden(old, block));
      }
    }
    return { folder, files, blocks, locals, moves, unread };
  }
}

export function blocksOf({ blocks }: Module, type: string): readonly Block[] {
  return [...blocks.values()].filter((block) => block.type === type);
}

/** The name under which a nested block appears in its resource. */
export function nestedName({ type, labels }: Block): string {
  return type === 'dynamic' ? (labels[0] ?? '') : type;
}

function keyOf(block: Block): string {
  const alias = block.type === 'provider' ? constantText(block, 'alias') : undefined;
  return [block.type, ...block.labels].join(' ') + (alias === undefined ? '' : `.${alias}`);
}

/** An override replaces arguments one by one, and all nested blocks of a type. Only `lifecycle` blocks are merged. */
function overridden(old: Block, override: Block): Block {
  const replaced = override.blocks.map(nestedName).filter((name) => name !== 'lifecycle');
  const blocks = [...old.blocks.filter((block) => !replaced.includes(nestedName(block))), ...override.blocks];
  return { ...old, attributes: new Map([...old.attributes, ...override.attributes]), blocks };
}
