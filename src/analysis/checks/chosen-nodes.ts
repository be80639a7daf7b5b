import { WeakMemo } from '../../base/memo.ts';
import { listed } from '../../base/units.ts';
import { gapId, qualify } from '../../findings/gap-names.ts';
import type { MethodName } from '../../language/model/builtins/methods.ts';
import type { Expression, ProtocolCode } from '../../language/model/code.ts';
import { deploymentEnvironment } from '../../language/model/environment.ts';
import type { Environment } from '../../language/model/evaluate/evaluate.ts';
import { spreadNodes, zonesAround } from '../../language/model/placement.ts';
import type { System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import { walkExpression } from '../../language/model/walk.ts';
import { tryEvaluate } from '../facts/expressions.ts';
import { mentioned, mentions, withDependencies } from '../facts/mentions.ts';
import type { SystemCheck } from './system-check.ts';

/**
 * Says where requirements were checked for one choice of nodes only. A constant or quorum such as `spread(broker, 3)` or
 * `master.first` depends on the order of the nodes in the file, while the real system may make any of these choices.
 */
export const chosenNodes: SystemCheck = ({ system, notChecked }) => {
  for (const deployment of system.deployments) {
    const protocol = system.protocols[deployment.protocol];
    if (protocol === undefined) continue;
    const environment = deploymentEnvironment(system, deployment);
    for (const { name, value } of choices.get(protocol, possibleChoices)) {
      walkExpression(takenBranch(value, environment), (part) => {
        const gap = gapOf(system, name, part, environment);
        if (gap !== null) notChecked(qualify(gapId('chosen-nodes'), [name.replaceAll('`', '')]), gap, deployment);
      });
    }
  }
  return [];
};

interface Definition {
  readonly name: string;
  readonly value: Expression;
}

const choices = new WeakMemo<ProtocolCode, readonly Definition[]>();

/** The requirements, and the definitions behind them, that may choose nodes. */
function possibleChoices(protocol: ProtocolCode): Definition[] {
  const needed = new Set(protocol.requirements.flatMap(({ condition }) => withDependencies(protocol, condition)));
  // Requirements are checked for every value of the constant that a `shards` line declares.
  const named = [...protocol.constants, ...protocol.quorums].filter(({ name }) => name !== protocol.sharding?.name);
  return [
    ...named.flatMap(({ name, value }) => (value === null ? [] : [{ name: `\`${name}\``, value }])),
    ...protocol.requirements.map(({ condition }) => ({ name: 'a requirement', value: condition })),
  ].filter(({ value }) => needed.has(value) && mayChoose(value));
}

const byPosition: ReadonlySet<MethodName> = new Set(['first', 'last', 'take', 'fill', 'drop']);

function mayChoose(value: Expression): boolean {
  return mentions(value, 'intrinsic', 'spread') || mentions(value, 'given', 'members') || mentioned(value, 'role').size > 0;
}

function takenBranch(value: Expression, environment: Environment): Expression {
  if (value.kind !== 'conditional') return value;
  const condition = tryEvaluate(value.condition, environment);
  return typeof condition === 'boolean' ? takenBranch(condition ? value.then : value.otherwise, environment) : value;
}

/** Describes the choices left unchecked by an expression. Null if it chooses no nodes, or if all its choices are equivalent. */
function gapOf(system: System, name: string, part: Expression, environment: Environment): string | null {
  const nodesOf = (expression: Expression | undefined): readonly number[] => {
    const type = expression?.type;
    if (expression === undefined || (type?.kind !== 'Set' && type?.kind !== 'List') || type.of.kind !== 'Node') return [];
    return (tryEvaluate(expression, environment) as { readonly items: readonly number[] } | undefined)?.items ?? [];
  };
  const list = part.kind === 'index' ? part.object : part.kind === 'method' && byPosition.has(part.method) ? part.receiver : null;
  if (list !== null) {
    const nodes = nodesOf(list);
    const value = tryEvaluate(part, environment);
    const chosen = typeof value === 'number' ? [value] : nodesOf(part);
    if (nodes.length === 0 || chosen.length === 0 || chosen.length === nodes.length || areAlike(system, nodes)) return null;
    return `other choices of ${name}, because dsys singled out ${listed(nodeNames(system, chosen), 5)} only by the order of the declarations, and other nodes could give another result`;
  }
  if (part.kind !== 'intrinsic' || part.name !== 'spread') return null;
  const [among, size, from] = part.arguments;
  const nodes = nodesOf(among);
  const count = size && tryEvaluate(size, environment);
  if (typeof count !== 'number' || count >= nodes.length || isEvenlySpread(system, nodes, count)) return null;
  const around = zonesAround(system.nodes, system.zones);
  if (from !== undefined) return `other ring orders: the copies in ${name} follow the order in which the nodes are declared`;
  const chosen = spreadNodes(nodes, count, 0, around).sort((a, b) => a - b);
  return `other partitions or shards, because only one placement of ${name} was checked, on ${listed(nodeNames(system, chosen), 5)}`;
}

/** Whether the nodes are interchangeable for every fault model: the same zone, weight and budgets, and no links of their own. */
function areAlike(system: System, nodes: readonly number[]): boolean {
  const [first, ...others] = nodes.map((node) => system.nodes[node]);
  if (others.some((node) => node?.zone !== first?.zone || node?.weight !== first?.weight)) return false;
  return others.length === 0 || (system.network.complete && haveSameBudgets(system, nodes));
}

function haveSameBudgets({ faultModels }: System, nodes: readonly number[]): boolean {
  const inside = new Set(nodes);
  return faultModels.every(({ budgets }) =>
    budgets.every((budget) => {
      const affected = 'nodes' in budget ? (budget.nodes?.filter((node) => inside.has(node)).length ?? 0) : 0;
      return affected === 0 || affected === inside.size;
    }),
  );
}

/** Whether every placement of `count` copies has the same number of interchangeable nodes in each zone. */
function isEvenlySpread(system: System, nodes: readonly number[], count: number): boolean {
  const groups = [...Map.groupBy(nodes, (node) => system.nodes[node]?.zone ?? -1).values()];
  if (!groups.every((group) => areAlike(system, group))) return false;
  const around = zonesAround(system.nodes, system.zones);
  // Ties between zones go to the zone that is listed first, so each zone gets a turn at the front.
  const zonesWith = (front: readonly number[]): string =>
    spreadNodes([...front, ...groups.filter((group) => group !== front).flat()], count, 0, around)
      .map((node) => system.nodes[node]?.zone)
      .sort()
      .join();
  const expected = zonesWith(groups[0] ?? []);
  return groups.every((group) => zonesWith(group) === expected);
}
