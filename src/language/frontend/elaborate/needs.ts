import type { Span } from '../../../base/source.ts';
import { listed } from '../../../base/units.ts';
import { failoverArguments, graceArguments, needWords, servingArguments, servingKey } from '../../model/builtins/services.ts';
import type { Expression } from '../../model/code.ts';
import type { Needs } from '../../model/service.ts';
import type { NeedCode } from '../../model/system-code.ts';
import type * as ast from '../generated/ast.ts';
import { didYouMean, nearest } from '../suggestions.ts';
import { nameSpanOf, spanOf, textOf } from '../syntax.ts';
import { INT, QUORUM, RATE } from '../types/type.ts';
import { elaborateAmount } from './amounts.ts';
import { elaborateNamedValues } from './attributes.ts';
import { wordDeclaration } from './context.ts';
import { elaborateExpression } from './expressions.ts';
import { calledAs, type SystemContext } from './system-context.ts';
import { elaborateNodes } from './system-network.ts';
import { elaborateGenerator } from './workload.ts';

/** The service or deployment whose lines are read. `need` is what its own name would mean in them. */
interface Owner {
  readonly name: string;
  readonly need: NeedCode | null;
}

function isSameComponent(first: NeedCode, second: NeedCode | null): boolean {
  if (first.kind === 'service') return second?.kind === 'service' && first.service === second.service;
  return first.kind === 'deployment' && second?.kind === 'deployment' && first.deployment === second.deployment;
}

type NeedCall = ast.NameUse & { readonly name: keyof typeof needWords; readonly arguments: ast.Arguments };

function isNeedCall(node: ast.Expression): node is NeedCall {
  return node.$type === 'NameUse' && node.arguments !== undefined && Object.hasOwn(needWords, node.name);
}

/** The line that an item is a part of. */
function lineOf(node: ast.Expression): ast.Needs {
  let line: { readonly $type: string; readonly $container?: typeof line } | undefined = node;
  while (line !== undefined && line.$type !== 'Needs') line = line.$container;
  return line as ast.Needs;
}

function isNeededByService(node: ast.Expression): boolean {
  const { kind, $container } = lineOf(node);
  return $container.$type === 'Service' && (kind === 'needs' || kind === 'verifies');
}

function isAnyCall(node: ast.Expression): node is ast.NameUse & { readonly name: 'any' } {
  return node.$type === 'NameUse' && node.name === 'any' && node.arguments !== undefined;
}

const unresolved: NeedCode = { kind: 'atleast', count: 1, of: [] };

/** Resolves the items of `needs` lines. A name means a service if there is one, then a deployment, and then nodes. */
export class NeedReader {
  private readonly protocolNames: ReadonlySet<string>;

  constructor(
    private readonly system: SystemContext,
    private readonly services: ReadonlyMap<string, number>,
  ) {
    this.protocolNames = new Set(system.deployments.map(({ local }) => local));
  }

  lines(lines: readonly ast.ServiceLine[], owner: Owner, required: readonly ast.Needs['kind'][] = ['needs']): Needs<NeedCode> {
    const itemsOf = (kind: ast.Needs['kind']): NeedCode[] => this.items(lines, kind, owner);
    const needs = lines.flatMap((line) => required.flatMap((kind) => this.items([line], kind, owner)));
    return { needs, prefers: itemsOf('prefers'), startsAfter: itemsOf('starts_after') };
  }

  items(lines: readonly ast.ServiceLine[], kind: ast.Needs['kind'], owner: Owner): NeedCode[] {
    return lines.flatMap((line) => (line.$type === 'Needs' && line.kind === kind ? line.items.map((item) => this.need(item, owner)) : []));
  }

  service(name: string): NeedCode | null {
    const service = this.services.get(name);
    return service === undefined ? null : { kind: 'service', service };
  }

  /** Null if no deployment has this name, or runs a protocol with this name. */
  deployment(name: string, span: Span): Extract<NeedCode, { kind: 'deployment' }> | null {
    if (!this.isDeployment(name)) return null;
    const named = this.system.resolveRun({ name, span });
    return named ? { kind: 'deployment', deployment: named.run } : null;
  }

  reportUnknown(name: string, span: Span, what: string): void {
    const { system } = this;
    // The name may belong to a line that has an error of its own.
    if (system.incomplete || system.file.failed.has(name)) return;
    if (system.backups.has(name)) {
      system.context.error('DS1274', span, `\`${name}\` is a backup, not a ${what}`, {
        help: 'Name its original. Whatever needs that can recover from the backup.',
      });
      return;
    }
    const names = [...new Set([...this.services.keys(), ...system.deployments.map(calledAs), ...system.groups.keys()])];
    const declare = `Declare it. For something that others run, write \`external ${name} (availability: 99.9%)\`.`;
    system.context.unknown('DS1271', span, `there is no ${what} \`${name}\``, {
      ...didYouMean(nearest(name, names), span, declare),
      notes: names.length > 0 ? [`The system has ${listed(names, 10)}.`] : [],
    });
  }

  private isDeployment(name: string): boolean {
    return this.system.runNames.has(name) || this.protocolNames.has(name);
  }

  /** A deployment can have the name of a built-in function. */
  private isValue(name: string): boolean {
    const symbol = this.system.scope.find(name);
    return symbol !== null && !symbol.isBuiltin;
  }

  private need(node: ast.Expression, owner: Owner): NeedCode {
    const { scope, context } = this.system;
    if (isNeedCall(node)) return this.call(node, owner);
    if (isAnyCall(node)) return this.anyOf(node);
    const parts = this.partsOf(node);
    if (node.$type === 'NameUse' && !node.arguments && this.isBeyondNodes(node)) return this.named(node, owner);
    if (parts === null || !this.isBeyondNodes(node)) return { kind: 'nodes', value: elaborateExpression(node, QUORUM, scope, context) };
    const count = typeof parts.count === 'number' ? parts.count : elaborateAmount(parts.count, scope, context);
    return {
      kind: 'atleast',
      count,
      of: parts.of.map((part) => this.need(part, owner)),
      ...(node.$type === 'NameUse' && { span: spanOf(node) }),
    };
  }

  /** `any(web)` is `atleast(1, web)`. */
  private anyOf(node: ast.NameUse): NeedCode {
    const span = spanOf(node);
    const items = node.arguments?.items ?? [];
    const [first, second] = items;
    if (first?.value && !second && first.name === undefined && first.value.$type !== 'ListLiteral' && !this.isBeyondNodes(first.value)) {
      const one: Expression = { kind: 'literal', value: 1, type: INT, span };
      const nodes = elaborateNodes(first.value, this.system);
      return { kind: 'nodes', value: { kind: 'intrinsic', name: 'atleast', arguments: [one, nodes], type: QUORUM, span } };
    }
    const written = items.map(textOf).join(', ');
    const meant = `atleast(1, ${second ? `[${written}]` : written})`;
    this.system.context.error('DS1270', span, 'in a need, `any` takes one set of nodes', didYouMean(meant, span));
    return unresolved;
  }

  /** `serving(…)`, `grace(…)` or `failover(…)`. */
  private call(node: NeedCall, owner: Owner): NeedCode {
    const { system } = this;
    const { scope, context } = system;
    const word = needWords[node.name];
    context.use(nameSpanOf(node), wordDeclaration(node.name, word));
    const items = node.arguments.items.flatMap(({ name, value }) => (name === undefined && value ? [value] : []));
    const named = node.arguments.items.filter(({ name }) => name !== undefined);
    const [first, second] = items;
    const rejected = (message: string): NeedCode => {
      context.error('DS1270', spanOf(node), message, { help: `Write \`${word.example}\`.` });
      return unresolved;
    };
    if (node.name === 'serving') {
      if (first && !second) return this.served(node, first, named, owner);
      if (!first || !second || node.arguments.items.length > 2) return rejected('`serving` takes one item, or a rate and some nodes');
      if (second.$type === 'NameUse' && !this.isValue(second.name) && this.isDeployment(second.name)) {
        return rejected(`\`serving\` counts nodes, so name those on which \`${second.name}\` runs`);
      }
      return { kind: 'serving', rate: elaborateExpression(first, RATE, scope, context), nodes: elaborateNodes(second, system) };
    }
    if (node.name === 'grace') {
      if (!isNeededByService(node)) return rejected('`grace` belongs in the `needs` line of a service');
      if (!first || second) return rejected('`grace` takes one item, and the time for which the service works without it');
      const of = this.need(first, owner);
      const [length] = elaborateNamedValues(named, graceArguments, '`grace`', nameSpanOf(node), scope, context);
      return length ? { kind: 'grace', of, length: length.value } : unresolved;
    }
    if (!first || (!second && this.isBeyondNodes(first))) return rejected('`failover` needs several items, or one node group');
    const of = second ? items.map((item) => this.need(item, owner)) : elaborateNodes(first, system);
    const [after] = elaborateNamedValues(named, failoverArguments, '`failover`', nameSpanOf(node), scope, context);
    return after ? { kind: 'failover', of, after: after.value, span: spanOf(node) } : unresolved;
  }

  /** `serving(ITEM, calls: …)` */
  private served(node: NeedCall, item: ast.Expression, named: readonly ast.Argument[], owner: Owner): NeedCode {
    const { system } = this;
    const { scope, context } = system;
    const rejected = (at: ast.Expression | ast.Argument, message: string, help: string): NeedCode => {
      context.error('DS1270', spanOf(at), message, { help });
      return unresolved;
    };
    const { kind, $container: block } = lineOf(node);
    if (kind === 'starts_after' || kind === 'leader' || (block.$type === 'Dependencies' && system.backups.has(block.target)))
      return rejected(node, 'no requests flow along this line', 'Name the item without `serving`.');
    const isNamed = item.$type === 'NameUse' && !item.arguments && this.isBeyondNodes(item);
    if (!isNamed && this.isBeyondNodes(item))
      return rejected(
        item,
        '`serving` takes nodes, a deployment or a service',
        'Give each alternative its own, as in `serving(a) or serving(b)`.',
      );
    const of: NeedCode = isNamed ? this.named(item, owner) : { kind: 'nodes', value: elaborateNodes(item, system) };
    const keyed = named.find(({ name }) => name === 'key');
    const cache = this.findCache(named, owner);
    const others = named.filter((each) => each !== keyed && !(cache && each.name === 'behind'));
    const attributes = elaborateNamedValues(others, servingArguments, '`serving`', nameSpanOf(node), scope, context);
    const [behind, hits, cpu, choices] = ['behind', 'hits', 'cpu', 'choices'].map((word) => named.find(({ name }) => name === word));
    const ofNodes = cpu ?? choices;
    if (ofNodes && isNamed)
      return rejected(ofNodes, `\`${ofNodes.name}\` only applies to nodes`, 'Move it to the need that names the nodes.');
    if (choices && keyed) return rejected(choices, 'a call with a `key` has no choice of nodes', 'Remove one of the two.');
    if (behind && !hits) return rejected(behind, 'a cache needs its share of `hits`', 'Add it, as in `hits: 90%`.');
    if (hits && !behind) return rejected(hits, '`hits` needs the nodes of a cache', 'Add them, as in `behind: cache`.');
    if (keyed === undefined) return { kind: 'served', of, attributes, ...cache };
    context.use(nameSpanOf(keyed), wordDeclaration('key', servingKey));
    if (isNamed) return rejected(keyed, '`key` spreads calls over nodes', 'Name the node group whose nodes are the shards.');
    const isKeys = keyed.value.$type === 'NameUse' && ['zipf', 'uniform_key'].includes(keyed.value.name);
    if (!isKeys) return rejected(keyed, '`key` takes a distribution of keys', `Write \`${servingKey.example}\`.`);
    const key = elaborateGenerator(keyed.value, INT, system);
    return key ? { kind: 'served', of, attributes, key, ...cache } : unresolved;
  }

  /** Null unless `behind` names a deployment. */
  private findCache(named: readonly ast.Argument[], owner: Owner): { readonly cache: NeedCode } | null {
    const value = named.find(({ name }) => name === 'behind')?.value;
    const isDeployment = value?.$type === 'NameUse' && !value.arguments && !this.isValue(value.name) && this.isDeployment(value.name);
    return isDeployment ? { cache: this.named(value, owner) } : null;
  }

  /** Whether an item is more than a quorum system over nodes. */
  private isBeyondNodes(node: ast.Expression): boolean {
    if (isNeedCall(node) || isAnyCall(node)) return true;
    if (node.$type === 'NameUse' && !node.arguments) {
      return this.services.has(node.name) || this.isDeployment(node.name) || !this.system.scope.find(node.name);
    }
    if (node.$type === 'Binary' && (node.operator === 'and' || node.operator === 'or')) return true;
    return this.partsOf(node)?.of.some((part) => this.isBeyondNodes(part)) ?? false;
  }

  /** The parts of `a or b`, `a and b`, `atleast(k, […])` and `majority([…])`, and how many of them must be up. */
  private partsOf(node: ast.Expression): { count: number | ast.Expression; of: readonly ast.Expression[] } | null {
    const present = (items: readonly (ast.Expression | undefined)[]): ast.Expression[] => items.filter((item) => item !== undefined);
    if (node.$type === 'Parenthesized') return { count: 1, of: present([node.value]) };
    if (node.$type === 'Binary' && (node.operator === 'and' || node.operator === 'or')) {
      const of: (ast.Expression | undefined)[] = [];
      let rest: ast.Expression | undefined = node;
      for (; rest?.$type === 'Binary' && rest.operator === node.operator; rest = rest.left) of.push(rest.right);
      return { count: node.operator === 'or' ? 1 : of.length + 1, of: present([...of, rest]).reverse() };
    }
    if (node.$type !== 'NameUse') return null;
    const [first, second, ...others] = node.arguments?.items.map(({ value }) => value) ?? [];
    if (node.name === 'majority' && first?.$type === 'ListLiteral' && !second) {
      return { count: Math.floor(first.items.length / 2) + 1, of: first.items };
    }
    return node.name === 'atleast' && first && second?.$type === 'ListLiteral' && others.length === 0
      ? { count: first, of: second.items }
      : null;
  }

  private named(node: ast.NameUse, owner: Owner): NeedCode {
    const { context, services } = this.system;
    const { name } = node;
    const span = nameSpanOf(node);
    const declaration = services.get(name);
    if (declaration) context.use(span, declaration);
    const need = this.service(name) ?? this.deployment(name, span);
    if (need === null) this.reportUnknown(name, span, 'service, deployment or node group');
    else if (isSameComponent(need, owner.need)) {
      context.error('DS1272', span, `\`${owner.name}\` can't depend on itself`, {
        why: 'It could never start, because it would have to be up already.',
        help: 'Name the nodes or the deployment that it runs on instead.',
      });
    }
    return need ?? unresolved;
  }
}
