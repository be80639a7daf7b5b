import type { AstNode } from 'langium';
import type { Type } from '../../../model/types.ts';
import type * as ast from '../../generated/ast.ts';
import type { Template } from './template.ts';
import type { TreeMaker } from './trees.ts';

/** The lines of one copy of a part, or of the system itself. A variant has one frame for each base, and they share their names. */
export interface Frame {
  /** The name of the copy. It is empty for the system. */
  readonly name: string;
  readonly family: string;
  readonly template: Template;
  /** Whether its lines are the text that is being checked, rather than that of a part or a base. */
  readonly isOwn: boolean;
  /** The `part` line that creates it, the frame of that line, and its place among the line's copies. Null for the system. */
  readonly origin: { readonly line: ast.Copy; readonly outer: Frame; readonly at: number; readonly count: number } | null;
  readonly names: Map<string, Entry>;
  /** The copies of its own `part` lines. Null after an error. */
  readonly copies: Map<ast.Copy, readonly Frame[] | null>;
  readonly trees: TreeMaker;
}

/** A name of a frame. Copies are created when a path first needs them, so their order doesn't matter. */
export interface Entry {
  /** Where it is declared. */
  readonly node: AstNode;
  readonly template: Template;
  /** The property of `node` that holds the name. */
  readonly property: 'name' | 'noun' | 'protocol';
  readonly meaning: Meaning | (() => Meaning);
}

/** Something that a line declares. Node groups, deployments and fault models have separate namespaces, so `nodes` can be several. */
export interface Thing {
  readonly kind: 'thing';
  readonly name: string;
  readonly nodes: readonly AstNode[];
  readonly frame: Frame;
  /** For `site.signer[0]`: the index, and the frame in which it is written. */
  readonly index?: { readonly value: ast.Expression; readonly frame: Frame };
}

/** An argument that names nodes, a quorum system, a service or a fault model. It is written out wherever the parameter is used. */
export interface Passed {
  readonly kind: 'passed';
  readonly value: ast.Expression;
  readonly frame: Frame;
  /** Null if it is only a name, which no expression computes. */
  readonly type: Type | null;
}

export type Item =
  | Thing
  | Passed
  | { readonly kind: 'copy'; readonly copy: Frame }
  | { readonly kind: 'array'; readonly copies: readonly Frame[] }
  | { readonly kind: 'zone'; readonly name: string; readonly at: AstNode };

/** What a name or a path stands for. `isPlural` doesn't depend on the number of copies. */
export interface Meaning {
  readonly items: readonly Item[];
  readonly isPlural: boolean;
}

/** The meaning of a name whose error has been reported. */
export const failed: Meaning = { items: [], isPlural: false };

export const one = (item: Item): Meaning => ({ items: [item], isPlural: false });

export const qualify = (prefix: string, name: string): string => (prefix ? `${prefix}.${name}` : name);

export const isPlural = (meaning: Meaning): boolean => meaning.isPlural || meaning.items[0]?.kind === 'array';

export const hasKind = (item: Item | undefined, ...kinds: readonly string[]): item is Thing =>
  item?.kind === 'thing' && item.nodes.some(({ $type }) => kinds.includes($type));

export function listCopies({ items }: Pick<Meaning, 'items'>): Frame[] {
  return items.flatMap((item) => {
    if (item.kind === 'copy') return item.copy;
    return item.kind === 'array' ? item.copies : [];
  });
}

export function listInner({ copies }: Frame): Frame[] {
  return [...copies.values()].flatMap((inner) => inner ?? []);
}

export function hasNodes(copy: Frame): boolean {
  return copy.template.node.members.some(({ $type }) => $type === 'NodeGroup') || listInner(copy).some(hasNodes);
}

/** The lines whose names a copy qualifies, apart from `part` lines. */
export const namedLines: ReadonlySet<string> = new Set([
  'Const',
  'NodeGroup',
  'Domain',
  'Link',
  'FaultModel',
  'Quorum',
  'Run',
  'Service',
  'External',
  'Backup',
  'Workload',
]);
