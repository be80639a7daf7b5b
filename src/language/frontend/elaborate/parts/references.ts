import type { AstNode } from 'langium';
import type { Span } from '../../../../base/source.ts';
import { listed, pluralOf } from '../../../../base/units.ts';
import { textKey } from '../../../model/span-key.ts';
import type * as ast from '../../generated/ast.ts';
import { spanOf, spanOfProperty, textOf } from '../../syntax.ts';
import type { Arguments } from './arguments.ts';
import { type Frame, failed, hasKind, type Item, isPlural, listCopies, type Meaning } from './frames.ts';
import { listSteps, type Paths, type Step, type Writing } from './paths.ts';
import type { Fields } from './trees.ts';

/** The properties that hold a name outside of expressions, each with the property for the rest of its path. */
const references: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  Accept: { deployment: 'path', faults: 'faultsPath' },
  Assume: { deployment: 'path' },
  Backup: { original: 'path', place: 'placePath' },
  Change: { faults: 'faultsPath' },
  Dependencies: { target: 'path' },
  Exploration: { faults: 'faultsPath' },
  External: { place: '' },
  FaultModelUse: { faults: 'faultsPath' },
  Rebuild: { group: 'path', place: '' },
  Run: { over: 'path' },
  Scenario: { faults: 'faultsPath' },
  Standby: { copy: 'copyPath', original: 'path' },
  Vary: { name: 'path' },
};

/** The lines that are repeated for each copy that this property names. */
export const repeatedBy: Readonly<Record<string, string>> = {
  Accept: 'deployment',
  Assume: 'deployment',
  Dependencies: 'target',
  Rebuild: 'group',
};

export function namesOf(item: Item): string[] {
  if (item.kind === 'passed') return [textOf(item.value)];
  return item.kind === 'thing' || item.kind === 'zone' ? [item.name] : listCopies({ items: [item] }).map(({ name }) => name);
}

/** Rewrites the names that the grammar doesn't read as expressions, such as the subject of an `accept` line. */
export class References {
  constructor(
    private readonly writing: Writing,
    private readonly paths: Paths,
    private readonly passed: Arguments,
  ) {}

  /** The properties of a node that change, apart from those in `given`. */
  rewrite(node: AstNode, frame: Frame, given?: Fields): Fields | undefined {
    const properties = references[node.$type];
    if (!properties) return given;
    const changes: Fields = { ...given };
    for (const [property, rest] of Object.entries(properties)) {
      if (rest) changes[rest] = undefined;
      if (!(property in changes) && (node as unknown as Fields)[property] !== undefined)
        changes[property] = this.nameOne(node, property, this.resolve(node, property, frame));
    }
    return changes;
  }

  /** What a property and its path stand for. Null if it is a name that the elaborator resolves. */
  resolve(node: AstNode, property: string, frame: Frame, rest: string | undefined = references[node.$type]?.[property]): Meaning | null {
    const fields = node as unknown as Fields;
    const steps = listSteps(rest ? (fields[rest] as ast.PathStep | undefined) : undefined);
    if (fields[property] === undefined) return null;
    const [meaning, left] = this.follow(fields[property] as string, spanOfProperty(node, property), steps, frame);
    return left.length === 0 ? this.checkFound(node, meaning) : this.reportSurplus(node, property, meaning, left[0] as Step);
  }

  /** `call site[0].key.Sign()` has an operation after its path, whereas `call cell[0].Api` calls a service. */
  rewriteCall(node: ast.WorkloadCall | ast.ScenarioCall, frame: Frame): Fields | undefined {
    if (node.operation === undefined) return undefined;
    const head = node.run === undefined ? 'operation' : 'run';
    const second: Step[] = node.run === undefined ? [] : [{ member: node.operation, span: spanOfProperty(node, 'operation') }];
    const steps = [...second, ...listSteps(node.path)];
    const last = node.arguments ? steps.pop() : undefined;
    if (node.arguments && !last) return frame.origin ? { run: this.findOffering(node.operation, frame) } : undefined;
    const [meaning, left] = this.follow(node[head] as string, spanOfProperty(node, head), steps, frame);
    if (!node.path && (!meaning || left.length > 0)) return undefined;
    const surplus = left[0] ?? (last && 'index' in last ? last : undefined);
    const name = this.nameOne(node, head, surplus ? this.reportSurplus(node, head, meaning, surplus) : this.checkFound(node, meaning));
    if (!last || !('member' in last)) return { run: undefined, operation: name, path: undefined };
    return { run: name, operation: last.member, path: undefined, $operation: last.span };
  }

  /** `change Grow of site[0].db.etcd` has a role after its path. */
  rewriteChange(node: ast.Change, frame: Frame): Fields | undefined {
    if (node.deployment === undefined) return undefined;
    const second: Step[] = node.role === undefined ? [] : [{ member: node.role, span: spanOfProperty(node, 'role') }];
    const [meaning, [role, ...more]] = this.follow(
      node.deployment,
      spanOfProperty(node, 'deployment'),
      [...second, ...listSteps(node.path)],
      frame,
    );
    const surplus = role && 'index' in role ? role : more[0];
    const deployment = this.nameOne(
      node,
      'deployment',
      surplus ? this.reportSurplus(node, 'deployment', meaning, surplus) : this.checkFound(node, meaning),
    );
    return { deployment, path: undefined, ...(role && 'member' in role ? { role: role.member, $role: role.span } : { role: undefined }) };
  }

  /** The label of a budget, in the singular or the plural. Null if the elaborator counts it. */
  resolveUnit(node: ast.Budget, frame: Frame): Meaning | null {
    const { unit } = node;
    if (unit === undefined || !node.count) return null;
    if (node.path) return this.resolve(node, 'unit', frame, 'path');
    const name = frame.names.has(unit) ? unit : [...frame.names.keys()].find((each) => pluralOf(each) === unit);
    if (name === undefined || (frame.origin && isPlaceLabel(node, frame))) return null;
    const meaning = this.paths.lookUp(name, spanOfProperty(node, 'unit'), frame) as Meaning;
    if (meaning === failed) this.writing.notes.failLine(node);
    if (frame.origin) return node.targets ? null : meaning;
    // In the system, a label counts the copies of all lines that have it, including those inside of other copies.
    const [copy] = listCopies(meaning);
    return copy && isPlural(meaning) && (copy.origin?.line.noun ?? name) !== name && !node.targets ? meaning : null;
  }

  /** Takes as many steps as lead into copies, and returns the others. */
  private follow(head: string, span: Span, steps: readonly Step[], frame: Frame): [Meaning | null, readonly Step[]] {
    let meaning = this.paths.lookUp(head, span, frame);
    for (const [at, step] of steps.entries()) {
      const isInside = meaning === failed || (meaning !== null && listCopies(meaning).length > 0);
      const next = meaning && isInside && this.paths.step(meaning, step, frame);
      if (!next) return [meaning && this.unwrap(meaning), steps.slice(at)];
      this.writing.notes.madeNames.add(textKey(span));
      meaning = next;
    }
    return [meaning && this.unwrap(meaning), []];
  }

  private unwrap(meaning: Meaning): Meaning {
    const [first, other] = meaning.items;
    const isName = first?.kind === 'passed' && first.type === null && !other;
    return isName ? (this.passed.resolveName(first.value, first.frame) ?? failed) : this.paths.unwrap(meaning);
  }

  private checkFound(node: AstNode, meaning: Meaning | null): Meaning | null {
    const [first] = meaning?.items ?? [];
    if (first?.kind === 'passed' && node.$type !== 'Budget') {
      const help = 'Pass a whole node group.';
      this.writing.notes.error('DS1295', spanOf(first.value), `the part names this argument in \`${textOf(node).split(/\s*[{(\n]/)[0]}\``, {
        help,
      });
      return this.checkFound(node, failed);
    }
    if (meaning === failed) this.writing.notes.failLine(node);
    return meaning;
  }

  private reportSurplus(node: AstNode, property: string, meaning: Meaning | null, step: Step): Meaning {
    const { notes } = this.writing;
    const [first] = meaning?.items ?? [];
    const name = first ? (namesOf(first)[0] as string) : ((node as unknown as Fields)[property] as string);
    notes.failLine(node);
    if ('index' in step && hasKind(first, 'NodeGroup')) {
      const help = `Write \`${name}\`. If this is only about some of its nodes, declare them as a node group of their own.`;
      return notes.error('DS1296', spanOf(step.index), `this line takes a whole node group, not a part of \`${name}\``, { help });
    }
    const span = 'index' in step ? spanOf(step.index) : step.span;
    if (meaning === null) {
      const help = 'Correct the name, or remove what follows it.';
      return notes.error('DS1296', spanOfProperty(node, property), `no copy of a part is called \`${name}\` here`, { help });
    }
    const message = `\`${name}\` isn't ${'index' in step ? 'an array of copies' : 'a copy of a part'}, so nothing can follow its name here`;
    return notes.error('DS1296', span, message, { help: `Write \`${name}\`.` });
  }

  private nameOne(node: AstNode, property: string, meaning: Meaning | null): string {
    const written = (node as unknown as Fields)[property] as string;
    const names = meaning?.items.flatMap(namesOf) ?? [];
    if (!meaning || !isPlural(meaning)) return names[0] ?? written;
    const move = node.$type === 'WorkloadCall' ? ', or move the workload into the part' : '';
    this.writing.notes.error('DS1296', spanOfProperty(node, property), `only one name fits here, but this path means ${listed(names)}`, {
      help: `Choose one, such as \`${names[0]}\`${move}.`,
    });
    this.writing.notes.failLine(node);
    return names[0] ?? written;
  }

  /** In a part, a call without a qualifier goes to the part's own deployment, and not to that of another copy. */
  private findOffering(operation: string, frame: Frame): string | undefined {
    const offers = (item: Item): boolean =>
      hasKind(item, 'Run') &&
      item.nodes.some((run) =>
        item.frame.template.file.names.protocols.get((run as ast.Run).protocol)?.environment.operations.has(operation),
      );
    const listRuns = (copy: Frame): Item[] => [
      ...[...copy.names.values()].flatMap(({ meaning }) => (typeof meaning === 'function' ? [] : this.unwrap(meaning).items)),
      ...[...copy.copies.values()].flatMap((inner) => inner ?? []).flatMap(listRuns),
    ];
    const [name, other] = new Set(listRuns(frame).filter(offers).flatMap(namesOf));
    return other === undefined ? name : undefined;
  }
}

/** A `domain` label wins over a node group of the same name. */
function isPlaceLabel({ unit }: ast.Budget, { template }: Frame): boolean {
  return template.node.members.some(
    (line) => line.$type === 'Domain' && line.noun !== undefined && [line.noun, pluralOf(line.noun)].includes(unit as string),
  );
}
