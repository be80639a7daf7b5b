import type { AstNode } from 'langium';
import { getOrInsert } from '../../../../base/get-or-insert.ts';
import type * as ast from '../../generated/ast.ts';
import { adviseName } from '../../imports.ts';
import { nameSpanOf, spanOf, spanOfProperty, textOf } from '../../syntax.ts';
import { INT } from '../../types/type.ts';
import { Arguments } from './arguments.ts';
import { type Entry, type Frame, failed, hasKind, type Item, type Meaning, namedLines, one, qualify } from './frames.ts';
import type { MarkedConst } from './marks.ts';
import type { Paths, Writing } from './paths.ts';
import type { Template } from './template.ts';
import { TreeMaker } from './trees.ts';

const maxCopies: number = 10_000;

/** Creates the copies of a system, with their names and constants. */
export class CopyTree {
  /** Outer copies come before their inner ones. */
  readonly copies: Frame[] = [];
  /** The constants of the system and its copies, each after those that it uses. */
  readonly constants: MarkedConst[] = [];
  readonly arguments: Arguments;
  private readonly open = new Map<Frame, Set<ast.Copy>>();
  /** The lines of each label, by its meaning. */
  private readonly labeled = new Map<Entry['meaning'], [ast.Copy, Frame][]>();
  private isFull = false;

  constructor(
    private readonly writing: Writing,
    private readonly paths: Paths,
  ) {
    this.arguments = new Arguments(writing, paths, (node) => this.addConstant(node));
  }

  /** Declares the names of some lines, without evaluating anything. */
  declare(lines: readonly ast.SystemMember[], frame: Frame): void {
    for (const line of lines) {
      if (line.$type === 'Zone') this.declareZone(line, frame);
      else if (line.$type === 'Run' && line.name === undefined) this.declareThing(line, line.protocol, frame, 'protocol');
      else if (namedLines.has(line.$type) && 'name' in line) this.declareThing(line, line.name, frame);
    }
    const copies = lines.filter((line): line is ast.Copy => line.$type === 'Copy' && line.name !== undefined);
    for (const line of copies) this.declareCopy(line, frame);
    for (const line of copies) this.declareLabel(line, frame);
  }

  /** Creates the copies of the `part` lines that no constant has needed yet. */
  createAll(frame: Frame): void {
    for (const line of frame.template.node.members) if (line.$type === 'Copy') this.copiesOf(line, frame);
  }

  addConstant(node: MarkedConst): void {
    this.constants.push(node);
    this.writing.borrowed.values.add(node);
  }

  /** A list of zones, as in `const homes = [a, b]`, holds their names. Anywhere else, a zone stands for its nodes. */
  isZoneList({ value, type }: Pick<ast.Const, 'value' | 'type'>, frame: Frame): boolean {
    if (type || value?.$type !== 'ListLiteral') return false;
    const isZone = (item: ast.Expression): boolean => {
      const [first] = this.paths.resolve(item, frame)?.items ?? [];
      return (
        first?.kind === 'zone' || hasKind(first, 'Zone') || (!first && item.$type === 'NameUse' && this.hasUnwrittenZones(item, frame))
      );
    };
    return value.items.some(isZone);
  }

  /** Whether an unknown name can be a zone of a map or a preset. */
  private hasUnwrittenZones({ name, arguments: given }: ast.NameUse, { names }: Frame): boolean {
    const isSource = ({ node }: Entry): boolean =>
      ('map' in node && node.map !== undefined) || ('region' in node && node.region !== undefined);
    return !given && !this.writing.borrowed.hasConstant(name) && [...names.values()].some(isSource);
  }

  private declareZone(node: ast.Zone, frame: Frame): void {
    this.declareThing(node, node.name, frame);
    for (const inner of [...node.zones, ...node.others]) this.declareZone(inner, frame);
  }

  private declareThing(node: AstNode, name: string | undefined, frame: Frame, property: Entry['property'] = 'name'): void {
    if (name === undefined) return;
    const earlier = frame.names.get(name);
    if (earlier?.node.$type === 'Parameter' || typeof earlier?.meaning === 'function') {
      this.reportTwice(node, property, name, earlier);
      return;
    }
    const [known] = earlier?.meaning.items ?? [];
    const nodes = [...(known?.kind === 'thing' ? known.nodes : []), node];
    const meaning = one({ kind: 'thing', name: qualify(frame.name, name), nodes, frame });
    frame.names.set(name, { node, property, template: frame.template, ...earlier, meaning });
  }

  private declareCopy(line: ast.Copy, frame: Frame): void {
    const earlier = frame.names.get(line.name);
    if (earlier) {
      this.reportTwice(line, 'name', line.name, earlier);
      frame.copies.set(line, null);
      return;
    }
    const meaning = (): Meaning => {
      const copies = this.copiesOf(line, frame);
      if (!copies) return failed;
      return one(line.size ? { kind: 'array', copies } : { kind: 'copy', copy: copies[0] as Frame });
    };
    frame.names.set(line.name, { node: line, property: 'name', template: frame.template, meaning });
  }

  /** A label names the copies of all lines that have it. */
  private declareLabel(line: ast.Copy, frame: Frame): void {
    const { noun } = line;
    if (noun === undefined || (noun === line.name && line.size)) return;
    const earlier = frame.names.get(noun);
    if (earlier && earlier.property !== 'noun') {
      this.reportTwice(line, 'noun', noun, earlier);
      return;
    }
    if (earlier) {
      this.labeled.get(earlier.meaning)?.push([line, frame]);
      if (frame.isOwn) this.writing.notes.uses.push({ span: spanOfProperty(line, 'noun'), target: earlier });
      return;
    }
    const own: [ast.Copy, Frame][] = [[line, frame]];
    const meaning = (): Meaning => {
      const lists = own.map((each) => this.copiesOf(...each));
      if (!lists.every((list) => list !== null)) return failed;
      return { items: lists.flat().map((copy): Item => ({ kind: 'copy', copy })), isPlural: true };
    };
    this.labeled.set(meaning, own);
    frame.names.set(noun, { node: line, property: 'noun', template: frame.template, meaning });
  }

  private reportTwice(node: AstNode, property: string, name: string, earlier: Entry): void {
    const what = earlier.node.$type === 'Parameter' ? 'a parameter' : 'declared';
    this.writing.notes.error('DS1210', spanOfProperty(node, property), `\`${name}\` is already ${what}`, {
      help: 'Rename one of them.',
      labels: [{ span: spanOfProperty(earlier.node, earlier.property), message: 'first declared here' }],
    });
    this.writing.notes.failLine(node);
  }

  private copiesOf(line: ast.Copy, outer: Frame): readonly Frame[] | null {
    const known = outer.copies.get(line);
    if (known !== undefined) return known;
    const open = getOrInsert(this.open, outer, () => new Set());
    if (open.has(line)) {
      const help = 'Put the value into a constant, and use that in both places.';
      this.writing.notes.error(
        'DS1295',
        nameSpanOf(line),
        `the count or the arguments of \`${line.name}\` depend on \`${line.name}\` itself`,
        { help },
      );
      return null;
    }
    open.add(line);
    const copies = this.create(line, outer);
    outer.copies.set(line, copies);
    return copies;
  }

  private create(line: ast.Copy, outer: Frame): Frame[] | null {
    const part = this.findPart(line, outer);
    const count = this.countOf(line, outer);
    const given = part && this.arguments.match(line, part, outer);
    if (!part || count === null || !given || line.name === undefined) return null;
    const family = qualify(outer.family, this.nameSiblings(line, outer));
    const copies: Frame[] = [];
    for (let at = 0; at < count; at++) {
      if (!this.hasRoom(count - at, line, outer)) return null;
      const name = qualify(outer.name, line.size ? `${line.name}[${at}]` : line.name);
      const origin = { line, outer, at, count };
      const copy: Frame = {
        name,
        family,
        template: part,
        isOwn: false,
        origin,
        names: new Map(),
        copies: new Map(),
        trees: new TreeMaker(name),
      };
      this.copies.push(copy);
      copies.push(copy);
      if (!this.bindAll(part, given, copy, line.size ? { at, count, array: line.name } : null)) return null;
      this.declare(part.node.members, copy);
      for (const member of part.node.members) if (member.$type === 'Const') this.addWritten(member, copy);
      this.createAll(copy);
    }
    return copies;
  }

  /** The word for the copies of a line and their equals. An array has its own name, unless other lines share its label. */
  nameSiblings({ noun, name, size }: ast.Copy, outer: Frame): string {
    const meaning = outer.names.get(noun ?? name)?.meaning;
    const isAlone = size !== undefined && meaning !== undefined && this.labeled.get(meaning)?.length === 1;
    return isAlone ? name : (noun ?? name);
  }

  /** Adds a `const` line of the system or a part. */
  addWritten(line: ast.Const, frame: Frame): void {
    const node = this.writing.rewrite(line, frame);
    this.addConstant(this.isZoneList(line, frame) ? Object.assign(node, { isZoneList: true as const }) : node);
  }

  private bindAll(
    template: Template<ast.Part>,
    given: ReadonlyMap<ast.Parameter, ast.Expression>,
    copy: Frame,
    turn: { readonly at: number; readonly count: number; readonly array: string } | null,
  ): boolean {
    const outer = copy.origin?.outer as Frame;
    let isValid = true;
    for (const parameter of template.node.parameters) {
      const value = given.get(parameter);
      const own = value ? { value, frame: outer, turn } : { value: parameter.value as ast.Expression, frame: copy, turn: null };
      const meaning = this.arguments.bind({ parameter, ...own }, copy);
      copy.names.set(parameter.name, { node: parameter, property: 'name', template, meaning });
      isValid &&= meaning !== failed;
    }
    return isValid;
  }

  private findPart(line: ast.Copy, outer: Frame): Template<ast.Part> | null {
    const { notes } = this.writing;
    if (line.part === undefined) return null;
    const { parts, names } = outer.template.file;
    const span = spanOfProperty(line, 'part');
    const part = parts.get(line.part);
    if (part && outer.isOwn) notes.uses.push({ span, target: part.declaration });
    if (part) return part.isCyclic ? null : part;
    if (names.failed.has(line.part)) return null;
    const otherwise = `Declare it outside the system, as in \`part ${line.part} { … }\`, or import it.`;
    const advice = adviseName(names.ast, line.part, span, { kinds: ['part'], known: [...parts.keys()], otherwise }, names.suggestions);
    notes.error('DS1295', span, `part \`${line.part}\` isn't declared or imported here`, advice);
    return null;
  }

  private countOf(line: ast.Copy, outer: Frame): number | null {
    const { notes, borrowed, isAbstract } = this.writing;
    const { size, name } = line;
    if (!size) return 1;
    notes.check(size, INT, () => this.writing.rewrite(size, outer));
    const count = isAbstract ? 1 : borrowed.values.valueOf(this.writing.rewrite(size, outer));
    if (typeof count !== 'number' || !Number.isInteger(count)) {
      notes.error('DS1295', spanOf(size), `the number of copies of \`${name}\` must be computed from constants`, {}, notes.fallbacks);
      return null;
    }
    if (count >= 1) return count;
    const cause = textOf(size) === `${count}` ? '' : `, but \`${textOf(size)}\` is ${count}`;
    notes.error('DS1295', spanOf(size), `\`${name}\` needs at least 1 copy${cause}`, {
      help: 'To leave it out, move its line into a variant.',
    });
    return null;
  }

  private hasRoom(count: number, line: ast.Copy, outer: Frame): boolean {
    if (!this.isFull && this.copies.length + count <= maxCopies) return true;
    let outermost = line;
    for (let frame = outer; frame.origin; frame = frame.origin.outer) outermost = frame.origin.line;
    const message = `\`${outermost.name}\` brings the system to more than ${maxCopies.toLocaleString('en')} copies of parts`;
    const help = 'Use fewer copies, or declare equal nodes as one group.';
    if (!this.isFull) this.writing.notes.error('DS1295', nameSpanOf(outermost), message, { help });
    this.isFull = true;
    return false;
  }
}
