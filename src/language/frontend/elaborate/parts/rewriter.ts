import type { AstNode } from 'langium';
import type { Span } from '../../../../base/source.ts';
import { textKey } from '../../../model/span-key.ts';
import type * as ast from '../../generated/ast.ts';
import { placeOf, spanOf, textOf } from '../../syntax.ts';
import { NODES, QUORUM } from '../../types/type.ts';
import type { Arguments } from './arguments.ts';
import { type Frame, failed, hasKind, hasNodes, type Item, isPlural, listCopies, type Meaning, namedLines, qualify } from './frames.ts';
import type { Hidden, Paths, Writing } from './paths.ts';
import { namesOf, References, repeatedBy } from './references.ts';
import { type Fields, TreeMaker } from './trees.ts';

/** The copy for which a goal about `cell.Api` is being written. The first attempt finds the `names` of all. */
interface Subject {
  readonly at: number;
  names: readonly string[] | null;
}

/** Rewrites the lines of a frame, so that they use the names of the written-out system. */
export class Rewriter {
  private readonly references: References;
  private subject: Subject | null = null;

  constructor(
    private readonly writing: Writing,
    private readonly paths: Paths,
    private readonly passed: Arguments,
  ) {
    this.references = new References(writing, paths, passed);
  }

  /** A line about `site.key` becomes one line for each copy. */
  rewriteLine(line: ast.SystemMember, frame: Frame): ast.SystemMember[] {
    if (line.$type === 'Goal') return this.repeatGoal(line, frame);
    const property = repeatedBy[line.$type];
    const meaning = property === undefined ? null : this.references.resolve(line, property, frame);
    if (property === undefined || !meaning || !isPlural(meaning)) return [this.rewrite(line, frame)];
    const rewrite = (name: string): ast.SystemMember => this.rewriteParts(line, this.frameFor(name, frame), [], { [property]: name });
    return meaning.items.flatMap(namesOf).map(rewrite);
  }

  rewrite<Node extends AstNode>(written: Node, frame: Frame, hidden: Hidden = []): Node {
    const node = written as AstNode as ast.Expression;
    if (node.$type !== 'NameUse' && node.$type !== 'Member' && node.$type !== 'Index') return this.rewriteParts(written, frame, hidden);
    const meaning = this.paths.resolve(node, frame, hidden);
    const [first] = meaning?.items ?? [];
    const isUnchanged = node.$type === 'NameUse' && first?.kind === 'thing' && first.name === node.name;
    if (meaning && !isUnchanged) return this.writeMeaning(meaning, node, frame) as AstNode as Node;
    const counted =
      node.$type === 'Member' && node.member === 'size' && !node.arguments && this.paths.resolve(node.receiver, frame, hidden);
    const size = counted ? this.paths.sizeOf(counted) : null;
    return size === null ? this.rewriteParts(written, frame, hidden) : (frame.trees.number(size, node) as AstNode as Node);
  }

  /** The lines that are repeated for several copies have the same text, so their spans name the copy. */
  private frameFor(name: string, frame: Frame): Frame {
    return { ...frame, trees: new TreeMaker(name.slice(0, Math.max(0, name.lastIndexOf('.'))) || name) };
  }

  private repeatGoal(line: ast.Goal, frame: Frame): ast.Goal[] {
    const write = (subject: Subject, own: Frame): ast.Goal => {
      this.subject = subject;
      const condition = line.condition && this.rewrite(line.condition, own);
      this.subject = null;
      return own.trees.rebuild(line, (child) => (child === line.condition ? condition : this.rewrite(child, own)));
    };
    const first: Subject = { at: 0, names: null };
    const goal = write(first, frame);
    const { names } = first;
    return names ? names.map((name, at) => write({ at, names }, this.frameFor(name, frame))) : [goal];
  }

  private writeMeaning(meaning: Meaning, at: AstNode, frame: Frame): ast.Expression {
    const { notes } = this.writing;
    const { trees } = frame;
    if (!frame.origin) notes.madeNames.add(textKey(spanOf(at)));
    const empty = listCopies(meaning).find((copy) => !hasNodes(copy));
    if (empty) {
      const help = 'Name one of its services, or remove it here.';
      notes.error('DS1296', spanOf(at), `\`${empty.name}\` has no nodes, so it is neither a set of nodes nor a domain`, { help });
    }
    if (meaning === failed || empty) {
      notes.failLine(at);
      return trees.name('', at);
    }
    const [first] = meaning.items;
    const text = first?.kind === 'zone' ? textOf(at) : qualify(frame.name, textOf(at));
    const terms = meaning.items.flatMap((item) => this.writeItem(item, at, frame));
    return isPlural(meaning) ? this.joinTerms(first, terms, at, text, trees) : (terms[0] as ast.Expression);
  }

  /** What a path into several copies means depends on what it names, and on its place. */
  private joinTerms(
    first: Item | undefined,
    terms: readonly ast.Expression[],
    at: AstNode,
    text: string,
    trees: TreeMaker,
  ): ast.Expression {
    const { notes } = this.writing;
    const called = findCallee(at);
    if (called === 'own' && first?.kind !== 'zone') {
      const help = 'Move the line into the part, where it needs no `own`.';
      notes.error('DS1296', spanOf(at), `\`own\` would deal \`${textOf(at)}\` across its copies`, { help });
    }
    if (hasKind(first, 'Const')) return trees.list(terms, at, text);
    const named = first?.kind === 'passed' ? first.type === null : hasKind(first, 'Run', 'Service', 'External', 'Workload');
    const isNeed = isInNeeds(at);
    const isCounted = called === 'atleast' || called === 'majority';
    if (isCounted && (hasKind(first, 'Quorum') || (first?.kind === 'passed' && first.type === QUORUM))) return trees.list(terms, at, text);
    if (hasKind(first, 'Quorum') && isNeed) return trees.join('and', terms, at, text);
    // As for a single name, a node group wins over a deployment of the same name, except in needs and goals.
    const isNodes = hasKind(first, 'NodeGroup') && !isNeed && !this.subject;
    if (isNodes || !(named || hasKind(first, 'Quorum', 'FaultModel'))) {
      const union = trees.join('|', terms, at, text);
      return terms.length > 1 || hasKind(first, 'Link') ? union : trees.typed(union, NODES, at, text);
    }
    if (this.subject && named) return this.pickSubject(this.subject, terms, at);
    if (named && isCounted) return trees.list(terms, at, text);
    if (named && isNeed) return trees.join('and', terms, at, text);
    notes.error('DS1296', spanOf(at), `\`${textOf(at)}\` is in several copies, but only one fits here`, {
      help: `Choose one, such as \`${textOf(terms[0] as ast.Expression)}\`.`,
    });
    notes.failLine(at);
    return terms[0] as ast.Expression;
  }

  private pickSubject(subject: Subject, terms: readonly ast.Expression[], at: AstNode): ast.Expression {
    subject.names ??= terms.map(textOf);
    if (terms.length !== subject.names.length) {
      const message = `\`${textOf(at)}\` is in ${terms.length} copies, but this goal is about ${subject.names.length}`;
      this.writing.notes.error('DS1296', spanOf(at), message, { help: 'Write a `requires` line for each path.' });
    }
    return terms[subject.at % terms.length] as ast.Expression;
  }

  private writeItem(item: Item, at: AstNode, { trees }: Frame): ast.Expression[] {
    if (item.kind === 'thing' && item.index)
      return [trees.index(trees.name(item.name, at), this.rewrite(item.index.value, item.index.frame), at)];
    if (item.kind === 'zone') return [trees.name(item.name, at)];
    if (item.kind !== 'passed') return namesOf(item).map((name) => trees.name(name, at));
    if (item.type === null) return [trees.name(this.passed.resolveName(item.value, item.frame)?.items.flatMap(namesOf)[0] ?? '', at)];
    const { subject } = this;
    this.subject = null;
    const value = this.passed.writeNodes(item.value, item.frame);
    this.subject = subject;
    return [trees.typed(value, item.type, at, value.$type === 'Binary' ? `(${textOf(value)})` : textOf(value))];
  }

  private rewriteParts<Node extends AstNode>(written: Node, frame: Frame, outer: Hidden, given?: Fields): Node {
    const node = written as AstNode as ast.SystemMember | ast.Expression | ast.Placement | ast.Budget | ast.WorkloadCall | ast.ScenarioCall;
    if (node.$type === 'Placement') return this.rewritePlacement(node, frame) as AstNode as Node;
    const hidden = hideVariables(node, outer);
    const changes = this.references.rewrite(
      node,
      frame,
      given ? { ...this.findChanges(node, frame), ...given } : this.findChanges(node, frame),
    );
    const copy = frame.trees.rebuild(written, (child) => this.rewrite(child, frame, hidden), changes);
    if (changes?.$operation) moveProperty(copy, 'operation', changes.$operation as Span);
    if (changes?.$role) moveProperty(copy, 'role', changes.$role as Span);
    return copy;
  }

  private findChanges(written: AstNode, frame: Frame): Fields | undefined {
    const node = written as ast.SystemMember | ast.Budget | ast.WorkloadCall | ast.ScenarioCall | ast.RunAlternative;
    if (node.$type === 'Budget') return this.changeBudget(node, frame);
    if (node.$type === 'WorkloadCall' || node.$type === 'ScenarioCall') return this.references.rewriteCall(node, frame);
    if (node.$type === 'Change') return this.references.rewriteChange(node, frame);
    if (node.$type === 'Run' || node.$type === 'RunAlternative') {
      const protocol = this.writing.borrowed.nameProtocol(node.protocol, frame);
      const isRenamed = node.$type === 'Run' && (frame.origin !== null || (protocol !== node.protocol && node.alternatives.length === 0));
      return { protocol, ...(isRenamed && { name: qualify(frame.name, node.name ?? node.protocol) }) };
    }
    const isQualified = frame.origin && namedLines.has(node.$type) && 'name' in node && node.name !== undefined;
    return isQualified ? { name: qualify(frame.name, node.name as string) } : undefined;
  }

  /** It keeps its text, in which brackets tell a list from a constant. An error in a zone belongs to the argument that names it. */
  private rewritePlacement(node: ast.Placement, frame: Frame): ast.Placement {
    const zones = node.zones.flatMap((use) => {
      const meaning = this.paths.lookUp(use.name, spanOf(use), frame);
      if (meaning === failed) this.writing.notes.failLine(use);
      if (!meaning) return frame.trees.makeLike('ZoneUse', use, { name: use.name });
      return meaning.items.flatMap((item) =>
        namesOf(item).map((name) =>
          item.kind === 'zone' && frame.origin
            ? this.writing.root.trees.make('ZoneUse', item.at, name, { name })
            : frame.trees.makeLike('ZoneUse', use, { name }),
        ),
      );
    });
    return frame.trees.makeLike('Placement', node, { spread: node.spread, zones });
  }

  /** `crash any site.validator` is `crash 1 of site.validator`, and `outage any pod[0].rack` lists its domains. */
  private changeBudget(node: ast.Budget, frame: Frame): Fields | undefined {
    const meaning = this.references.resolveUnit(node, frame);
    if (!meaning || !node.count) return undefined;
    if (node.targets) {
      const help = `Remove the path, or write \`${node.kind} ${textOf(node.count)} of ${textOf(node.targets)}\`.`;
      this.writing.notes.error('DS1296', spanOf(node.targets), "a budget can't have both a path and a list after `of`", { help });
    }
    const isAny = textOf(node.count) === 'any' && !frame.names.has('any');
    const count = isAny ? frame.trees.number(1, node.count) : this.rewrite(node.count, frame);
    const isWhole = listCopies(meaning).length > 0 || meaning.items[0]?.kind === 'zone' || hasKind(meaning.items[0], 'Domain');
    const targets = this.writeMeaning(meaning, frame.trees.spanning(node, 'unit', node.path), frame);
    return { count, unit: isWhole ? 'domain' : undefined, path: undefined, targets };
  }
}

function hideVariables(node: AstNode, outer: Hidden): Hidden {
  const binder = node as ast.Expression;
  if (binder.$type === 'Lambda') return [...outer, ...binder.parameters.map(({ name }) => name)];
  if (binder.$type !== 'Quantifier') return outer;
  return [...outer, ...binder.bindings.flatMap(({ variables }) => variables.map(({ name }) => name))];
}

/** The function that gets a node as one of its arguments. */
function findCallee({ $container: argument }: AstNode): string | undefined {
  const call = argument?.$type === 'Argument' ? argument.$container?.$container : undefined;
  return call?.$type === 'NameUse' ? (call as ast.NameUse).name : undefined;
}

/** Whether a node is an item of a `needs` line, or a term of `and` or `or` there. */
function isInNeeds({ $container: around }: AstNode): boolean {
  const node = around as ast.Expression | ast.Needs | undefined;
  const isTerm = node?.$type === 'Parenthesized' || (node?.$type === 'Binary' && (node.operator === 'and' || node.operator === 'or'));
  return isTerm ? isInNeeds(node) : node?.$type === 'Needs';
}

/** Gives a property the range of a later step of its path. */
function moveProperty(node: AstNode, property: string, { start, end }: Span): void {
  const place = placeOf(node);
  place.properties = [property, start - place.source.movedBy, end - place.source.movedBy, ...place.properties];
}
