import type { AstNode } from 'langium';
import type { Span } from '../../../../base/source.ts';
import { listed } from '../../../../base/units.ts';
import type * as ast from '../../generated/ast.ts';
import { didYouMean, nearest } from '../../suggestions.ts';
import { nameSpanOf, spanOf, spanOfProperty, textOf } from '../../syntax.ts';
import { INT } from '../../types/type.ts';
import type { Borrowed } from './borrowed.ts';
import { type Entry, type Frame, failed, hasKind, type Item, isPlural, listCopies, type Meaning, one } from './frames.ts';
import type { Notes } from './notes.ts';

/** The state that all steps of writing out a system share. */
export interface Writing {
  readonly notes: Notes;
  readonly borrowed: Borrowed;
  /** The frame of the system's own lines. */
  readonly root: Frame;
  /** True while a part is checked on its own. Its parameters have no values then, so each array has one copy, which has every index. */
  readonly isAbstract: boolean;
  rewrite<Node extends AstNode>(node: Node, frame: Frame): Node;
}

/** The variables of quantifiers and lambdas, which hide other names. */
export type Hidden = readonly string[];

/** One step of a path, in an expression or after a name. */
export type Step = { readonly member: string; readonly span: Span } | { readonly index: ast.Expression };

/** Resolves names and paths. A dot or an index applies within each copy. */
export class Paths {
  constructor(private readonly writing: Writing) {}

  /** Null for an expression that is no path, and for a name that the elaborator resolves. */
  resolve(node: ast.Expression | undefined, frame: Frame, hidden: Hidden = []): Meaning | null {
    if (node?.$type === 'NameUse')
      return node.arguments || hidden.includes(node.name) ? null : this.lookUp(node.name, nameSpanOf(node), frame);
    if (node?.$type !== 'Index' && (node?.$type !== 'Member' || node.arguments)) return null;
    const receiver = this.resolve(node.receiver, frame, hidden);
    if (!receiver) return null;
    return this.step(receiver, node.$type === 'Index' ? node : { member: node.member, span: spanOfProperty(node, 'member') }, frame);
  }

  lookUp(name: string, span: Span, frame: Frame): Meaning | null {
    const { notes, borrowed, root } = this.writing;
    const entry = frame.names.get(name);
    if (entry) return this.read(entry, span, frame);
    const run = frame.origin && findOnlyRun(name, frame);
    if (run) return run;
    if (frame.isOwn) return null;
    const isHidden = root.names.has(name);
    const alias = borrowed.nameConstant(name, frame, isHidden);
    if (alias !== null) return alias === name ? null : one({ kind: 'thing', name: alias, nodes: [], frame });
    if (!frame.origin || !(isHidden || borrowed.hasConstant(name))) return null;
    const part = frame.template.node.name;
    const help = `Rename \`${name}\` in \`${root.template.node.name}\`, because it would change the meaning of the part.`;
    return notes.error(
      'DS1297',
      span,
      `part \`${part}\` uses the built-in word \`${name}\`, which is declared as a name here`,
      { help },
      notes.fallbacks,
    );
  }

  /** Follows a parameter to its argument, for a line that needs the names themselves. */
  unwrap(meaning: Meaning): Meaning {
    const [first] = meaning.items;
    if (first?.kind !== 'passed') return meaning;
    const items = meaning.items.map((item) => (item.kind === 'passed' && this.resolve(item.value, item.frame)) || null);
    if (!items.every((each) => each !== null)) return meaning;
    if (items.includes(failed)) return failed;
    return this.unwrap({ items: items.flatMap((each) => each.items), isPlural: meaning.isPlural || items.some(isPlural) });
  }

  /** Null if the receiver is no copy, so that the step belongs to an ordinary expression. */
  step(receiver: Meaning, step: Step, frame: Frame): Meaning | null {
    if (receiver === failed) return failed;
    if ('member' in step) return step.member === undefined ? null : this.member(receiver, step.member, step.span, frame);
    return step.index ? this.index(receiver, step.index, frame) : null;
  }

  /** The value of `site.size`, or null if that isn't the number of copies or zones. */
  sizeOf(receiver: Meaning): number | null {
    if (!isPlural(receiver)) return null;
    if (receiver.items[0]?.kind === 'zone') return receiver.items.length;
    return listCopies(receiver).length || null;
  }

  private read(entry: Entry, span: Span, frame: Frame): Meaning {
    const meaning = typeof entry.meaning === 'function' ? entry.meaning() : entry.meaning;
    if (frame.isOwn && meaning.items[0]?.kind !== 'thing') this.writing.notes.uses.push({ span, target: entry });
    return meaning;
  }

  private member(receiver: Meaning, name: string, span: Span, frame: Frame): Meaning | null {
    const { notes } = this.writing;
    const copies = listCopies(receiver);
    if (copies.length === 0 || (name === 'size' && this.sizeOf(receiver) !== null)) return null;
    const lacking = copies.find(({ names }) => !names.has(name));
    if (lacking) {
      const names = [...lacking.names.keys()];
      const advice = didYouMean(nearest(name, names), span, names.length > 0 ? `It has ${listed(names, 12)}.` : 'It declares nothing.');
      const message = `part \`${lacking.template.node.name}\` has no \`${name}\``;
      return notes.error('DS1296', span, message, advice, lacking.template.file.names.incomplete ? notes.fallbacks : notes.errors);
    }
    const entries = copies.map(({ names }) => names.get(name) as Entry);
    if (frame.isOwn) for (const target of new Map(entries.map((each) => [each.node, each])).values()) notes.uses.push({ span, target });
    const found = entries.map(({ meaning }) => (typeof meaning === 'function' ? meaning() : meaning));
    if (found.includes(failed)) return failed;
    return { items: found.flatMap(({ items }) => items), isPlural: isPlural(receiver) || found.some((each) => each.isPlural) };
  }

  private index(receiver: Meaning, index: ast.Expression, frame: Frame): Meaning | null {
    const { notes } = this.writing;
    const [first] = receiver.items;
    if (first?.kind === 'copy') {
      return notes.error('DS1296', spanOf(index), 'only an array of copies takes an index', {
        help: `Name the copy: \`${first.copy.name}\`.`,
      });
    }
    if (first?.kind === 'array') {
      const rows = receiver.items.map((item) => listCopies({ items: [item] }).map((copy): Item => ({ kind: 'copy', copy })));
      return this.select(rows, index, frame, receiver.isPlural);
    }
    if (first?.kind === 'zone') return receiver.isPlural ? this.select([receiver.items], index, frame, false) : null;
    if (!receiver.isPlural || !hasKind(first, 'NodeGroup') || first.index) return null;
    const group = first.nodes.find(({ $type }) => $type === 'NodeGroup') as ast.NodeGroup;
    if (group.size) return { items: receiver.items.map((item) => ({ ...item, index: { value: index, frame } })), isPlural: true };
    return notes.error('DS1296', spanOf(index), `each copy has only one \`${group.name}\``, {
      help: `Choose the copy: \`${first.name}\`.`,
    });
  }

  /** Applies an index or a range to each row. */
  private select(rows: readonly (readonly Item[])[], index: ast.Expression, frame: Frame, isInSeveral: boolean): Meaning {
    const { notes, borrowed, isAbstract } = this.writing;
    const isRange = index.$type === 'Binary' && index.operator === '..';
    const ends = (isRange ? [index.left, index.right] : [index]).map((end) => {
      if (!end) return undefined;
      notes.check(end, INT, () => this.writing.rewrite(end, frame));
      return isAbstract ? 0 : borrowed.values.valueOf(this.writing.rewrite(end, frame));
    });
    const [from, to] = [ends[0], ends.at(-1)];
    const span = spanOf(index);
    if (typeof from !== 'number' || typeof to !== 'number' || !Number.isInteger(from) || !Number.isInteger(to)) {
      return notes.error('DS1296', span, 'the index of a copy must be computed from constants', {}, notes.fallbacks);
    }
    const size = rows.reduce((least, { length }) => Math.min(least, length), Infinity);
    if (from < 0 || to < from || to >= size) {
      const written = isRange ? `${from}..${to}` : `${from}`;
      const subject = textOf(index) === written ? `index ${written}` : `\`${textOf(index)}\` is ${written}, which`;
      return notes.error('DS1296', span, `${subject} is out of range`, { help: `The indices go from 0 to ${size - 1}.` });
    }
    return { items: rows.flatMap((row) => row.slice(from, to + 1)), isPlural: isInSeveral || isRange };
  }
}

export function listSteps(path: ast.PathStep | undefined): Step[] {
  if (!path) return [];
  const step = path.index ? { index: path.index } : { member: path.member as string, span: spanOfProperty(path, 'member') };
  return [step, ...listSteps(path.next)];
}

/** A protocol's name also means the only deployment of it among the lines of a frame. */
export function findOnlyRun(protocol: string, { names, template }: Frame): Meaning | null {
  if (!template.file.names.protocols.has(protocol)) return null;
  const runsIt = (item: Item): boolean => item.kind === 'thing' && item.nodes.some((node) => (node as ast.Run).protocol === protocol);
  const [run, other] = [...names.values()].flatMap(({ meaning }) => (typeof meaning === 'function' ? [] : meaning.items.filter(runsIt)));
  return run && !other ? one(run) : null;
}
