import { counted, listed } from '../../../../base/units.ts';
import type * as ast from '../../generated/ast.ts';
import { didYouMean, nearest } from '../../suggestions.ts';
import { nameSpanOf, spanOf, spanOfProperty, textOf } from '../../syntax.ts';
import type { ElaboratedProtocol } from '../protocol.ts';
import { itemsOf, listDepth } from './early-values.ts';
import { type Frame, failed, hasKind, type Item, isPlural, type Meaning, one, qualify, type Thing } from './frames.ts';
import type { MarkedConst } from './marks.ts';
import { classifyParameter, type ParameterKind } from './parameters.ts';
import { findOnlyRun, type Paths, type Writing } from './paths.ts';
import { findSlot, isLiteral } from './slots.ts';
import type { Template } from './template.ts';

/** An argument, or the default of a parameter, for one copy. */
export interface Given {
  readonly parameter: ast.Parameter;
  readonly value: ast.Expression;
  /** The frame in which the value is written. */
  readonly frame: Frame;
  /** Set in an array, where a list has one item for each copy. */
  readonly turn: { readonly at: number; readonly count: number; readonly array: string } | null;
}

/** Binds the arguments of `part` lines to parameters. */
export class Arguments {
  /** These may name a copy that is created later. */
  private readonly passed: { readonly given: Given; readonly takes: ParameterKind }[] = [];

  constructor(
    private readonly writing: Writing,
    private readonly paths: Paths,
    private readonly addConstant: (node: MarkedConst) => void,
  ) {}

  /** Returns null after reporting an error. */
  match(line: ast.Copy, template: Template<ast.Part>, outer: Frame): Map<ast.Parameter, ast.Expression> | null {
    const { notes } = this.writing;
    const { name, parameters } = template.node;
    const given = new Map<ast.Parameter, ast.Expression>();
    const names = parameters.map((parameter) => parameter.name);
    const known = names.length > 0 ? `Its parameters are ${listed(names, 12)}.` : 'It has no parameters.';
    let isValid = true;
    for (const [at, item] of (line.arguments?.items ?? []).entries()) {
      const parameter = parameters[item.name === undefined ? at : names.indexOf(item.name)];
      const span = nameSpanOf(item);
      const isNamed = parameter && item.name !== undefined && outer.isOwn;
      if (isNamed) notes.uses.push({ span, target: { node: parameter, template, property: 'name', meaning: failed } });
      isValid &&= parameter !== undefined && !given.has(parameter) && item.value !== undefined;
      if (parameter && given.has(parameter)) notes.error('DS1295', span, `\`${parameter.name}\` is given twice`, { help: 'Remove one.' });
      else if (parameter) given.set(parameter, item.value);
      else if (item.name === undefined)
        notes.error('DS1295', span, `part \`${name}\` takes ${counted(names.length, 'argument')}`, { help: known });
      else
        notes.error(
          'DS1295',
          span,
          `part \`${name}\` has no parameter \`${item.name}\``,
          didYouMean(nearest(item.name, names), span, known),
        );
    }
    if (!isValid) return null;
    const missing = parameters.filter((parameter) => !given.has(parameter) && !parameter.value);
    if (missing.length === 0) return given;
    const message = `part \`${name}\` needs ${listed(missing.map((parameter) => parameter.name))}`;
    notes.error('DS1295', spanOfProperty(line, 'part'), message, { help: `Pass ${listed(missing.map(textOf))}.` });
    return null;
  }

  bind(given: Given, copy: Frame): Meaning {
    const takes = classifyParameter(given.parameter, copy.template.file);
    if (takes.kind === 'value') return this.bindValue(given, copy);
    if (takes.kind === 'zone' || takes.kind === 'zones') return this.bindZones(given, takes.kind);
    const { value, frame } = given;
    const own = given.turn && value.$type === 'ListLiteral' ? this.pick(value.items, given) : value;
    if (!own) return failed;
    const all = this.writing.isAbstract && value !== own ? (value as ast.ListLiteral).items : [own];
    for (const each of all) this.passed.push({ given: { ...given, value: each }, takes });
    return one({ kind: 'passed', value: own, frame, type: takes.kind === 'nodes' ? takes.type : null });
  }

  /** Checks the arguments that aren't values or zones, even if the part never uses them. Call it once all copies exist. */
  checkPassed(): void {
    const { notes } = this.writing;
    for (const { given, takes } of this.passed) {
      const { value, frame } = given;
      if (takes.kind === 'nodes') notes.check(value, takes.type, () => this.writeNodes(value, frame));
      else this.checkName(given, takes);
    }
  }

  /** A list of nodes means their union, as in a `link` line. */
  writeNodes(value: ast.Expression, frame: Frame): ast.Expression {
    if (value.$type !== 'ListLiteral' || value.items.length === 0) return this.writing.rewrite(value, frame);
    const terms = value.items.map((item) => this.writing.rewrite(item, frame));
    return frame.trees.join('|', terms, value, textOf(value));
  }

  /** The deployment, service or fault model that an argument names. A protocol's name means its only deployment. */
  resolveName(value: ast.Expression, frame: Frame): Meaning | null {
    const meaning = this.paths.resolve(value, frame);
    const [first] = meaning?.items ?? [];
    if (first?.kind === 'passed' && !meaning?.isPlural) return this.resolveName(first.value, first.frame);
    return meaning || value.$type !== 'NameUse' ? meaning : findOnlyRun(value.name, frame);
  }

  private checkName({ parameter, value, frame }: Given, takes: ParameterKind): void {
    const { notes, root } = this.writing;
    const meaning = this.resolveName(value, frame);
    if (meaning === failed) return;
    const span = spanOf(value);
    const entry = value.$type === 'NameUse' && frame.isOwn && root.names.get(value.name);
    if (entry) notes.uses.push({ span, target: entry });
    const [first] = meaning?.items ?? [];
    if (meaning && !isPlural(meaning) && fits(first, takes)) return;
    const wanted =
      { faults: 'fault model', service: 'service or deployment' }[takes.kind as string] ?? `deployment of \`${parameter.type.name}\``;
    if (meaning && fits(first, takes)) {
      const message = `\`${parameter.name}\` takes one ${wanted}, but \`${textOf(value)}\` is in several copies`;
      notes.error('DS1296', span, message, { help: `Choose one, such as \`${first.name}\`.` });
      return;
    }
    const names = [...frame.names].flatMap(([name, each]) =>
      typeof each.meaning !== 'function' && fits(each.meaning.items[0], takes) ? name : [],
    );
    const advice = didYouMean(
      nearest(textOf(value), names),
      span,
      names.length > 0 ? `Name one of ${listed(names)}.` : 'Declare one first.',
    );
    notes.error('DS1295', span, `\`${parameter.name}\` takes a ${wanted}, and \`${textOf(value)}\` isn't one`, advice);
  }

  /** A value becomes a constant of the copy, so that it has the declared type, and `--set` reaches it. */
  private bindValue(written: Given, copy: Frame): Meaning {
    const given = this.inlineList(written);
    const { parameter } = given;
    const value = parameter.type && this.pickValue(given);
    if (!value) return failed;
    const name = qualify(copy.name, parameter.name);
    const type = copy.trees.rebuild(parameter.type, (child) => child, { arguments: parameter.type.arguments.map(detach) });
    const node = copy.trees.makeLike<MarkedConst>('Const', parameter, {
      name,
      type,
      value,
      isParameter: true,
      slot: findSlot(parameter, given.value, value, copy),
    });
    this.addConstant(node);
    return one({ kind: 'thing', name, nodes: [node], frame: copy });
  }

  /** A constant that lists one literal for each copy counts as that list, so that a fix can edit the item of one copy. */
  private inlineList(given: Given): Given {
    const { parameter, value, frame, turn } = given;
    const { borrowed, notes, isAbstract } = this.writing;
    if (!turn || isAbstract || value.$type !== 'NameUse' || !parameter.type || listDepth(parameter.type) > 0) return given;
    const name = this.writing.rewrite(value, frame) as ast.NameUse;
    const list = borrowed.values.findWritten(name.name);
    if (list?.$type !== 'ListLiteral' || list.items.length !== turn.count || !list.items.every(isLiteral)) return given;
    // Reading it makes it part of the shape, so no other value can replace it unseen.
    if (borrowed.values.valueOf(name) === undefined) return given;
    notes.check(value, borrowed.values.typeOf(name), () => name);
    return { ...given, value: list };
  }

  private pickValue(given: Given): ast.Expression | undefined {
    const { parameter, value: written, frame, turn } = given;
    const { borrowed, isAbstract } = this.writing;
    const isList = (value: ast.Expression): boolean => listDepth(borrowed.values.typeOf(value)) > listDepth(parameter.type);
    if (
      turn &&
      written.$type === 'ListLiteral' &&
      !isAbstract &&
      (listDepth(parameter.type) === 0 || isList(this.writing.rewrite(written, frame)))
    ) {
      const item = this.pick(written.items, given);
      return item && this.writing.rewrite(item, frame);
    }
    const value = this.writing.rewrite(written, frame);
    if (!turn || !isList(value)) return value;
    const items = isAbstract ? undefined : itemsOf(borrowed.values.valueOf(value));
    if (items && this.pick(items, given) === undefined) return undefined;
    return frame.trees.index(value, frame.trees.number(turn.at, written), written);
  }

  private bindZones(given: Given, kind: 'zone' | 'zones'): Meaning {
    const { parameter, value, frame, turn } = given;
    const isNested = kind === 'zones' && turn && value.$type === 'ListLiteral' && value.items[0]?.$type === 'ListLiteral';
    const zones = this.listZones(value, frame);
    const own = isNested && zones ? this.pick(value.items, given) : value;
    if (!zones || !own) return failed;
    if (kind === 'zones') return { items: (own === value ? zones : this.listZones(own, frame)) ?? [], isPlural: true };
    if (turn || zones.length === 1) return one(zones[(turn?.at ?? 0) % zones.length] as Item);
    const help = 'Name one zone. Only an array of copies takes a list, whose zones take turns.';
    return this.writing.notes.error('DS1295', spanOf(value), `\`${parameter.name}\` takes one zone, but gets ${zones.length}`, { help });
  }

  /** Null after an error. */
  listZones(value: ast.Expression, frame: Frame): readonly Item[] | null {
    const { notes, borrowed } = this.writing;
    if (value.$type === 'ListLiteral' && value.items.length > 0) {
      const lists = value.items.map((item) => this.listZones(item, frame));
      return lists.every((list) => list !== null) ? lists.flat() : null;
    }
    const meaning = this.paths.resolve(value, frame);
    if (meaning === failed) return null;
    if (meaning?.items[0]?.kind === 'zone') return meaning.items;
    if (value.$type === 'NameUse' && !value.arguments && !frame.origin && !hasKind(meaning?.items[0], 'Const')) {
      // A map or a preset can declare zones too, so only the elaborator knows them all.
      notes.check(value, 'zone', () => frame.trees.name(value.name, value));
      return [{ kind: 'zone', name: value.name, at: value }];
    }
    const written = this.writing.rewrite(value, frame);
    const computed = borrowed.values.valueOf(written);
    const names = itemsOf(computed) ?? [computed];
    if (names.length > 0 && names.every((name) => typeof name === 'string')) {
      notes.check(value, borrowed.values.typeOf(written), () => written);
      return names.map((name) => ({ kind: 'zone', name, at: value }));
    }
    const help = 'Name a zone, list several as in `[a, b]`, or name a constant with such a list.';
    notes.error('DS1295', spanOf(value), `\`${textOf(value)}\` isn't a zone`, { help });
    return null;
  }

  private pick<Each>(items: readonly Each[], { parameter, value, turn }: Given): Each | undefined {
    if (!turn || this.writing.isAbstract) return items[0];
    if (items.length === turn.count) return items[turn.at];
    const message = `\`${parameter.name}\` has ${counted(items.length, 'value')}, but \`${turn.array}\` has ${turn.count} ${turn.count === 1 ? 'copy' : 'copies'}`;
    this.writing.notes.error('DS1295', spanOf(value), message, { help: 'Write one for each copy, or a single one for all.' });
    return undefined;
  }
}

/** The written tree must keep its links to its own parents. */
function detach(type: ast.Type): ast.Type {
  return { ...type };
}

function listRuns(item: Item | undefined): ast.Run[] {
  return item?.kind === 'thing' ? item.nodes.filter((node): node is ast.Run => node.$type === 'Run') : [];
}

function fits(item: Item | undefined, takes: ParameterKind): item is Thing {
  if (takes.kind === 'faults') return hasKind(item, 'FaultModel');
  if (takes.kind !== 'deployment') return hasKind(item, 'Run', 'Service', 'External');
  const isWanted = (each: ElaboratedProtocol | undefined): boolean => each === takes.protocol || each?.product?.protocol === takes.protocol;
  return listRuns(item).some((run) =>
    [run, ...run.alternatives].every(({ protocol }) => isWanted(findProtocol(protocol, run, item as Thing))),
  );
}

/** The line may belong to a base in another file. */
function findProtocol(name: string, run: ast.Run, { frame }: Thing): ElaboratedProtocol | undefined {
  const template = frame.names.get(run.name ?? run.protocol)?.template ?? frame.template;
  return template.file.names.protocols.get(name);
}
