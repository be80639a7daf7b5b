import { spanAfter, spanBefore, spanNear } from '../../../base/source.ts';
import { counted, listed } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Expression } from '../../../language/model/code.ts';
import type { NodeBudget } from '../../../language/model/domains.ts';
import { listRunning } from '../../../language/model/network-goal.ts';
import type { FaultModel, NodeGroup, System } from '../../../language/model/system.ts';
import { unconverted } from '../../facts/expressions.ts';
import { unplacedNodes } from '../../rules/gaps/unplaced-nodes.ts';
import type { SystemUnderCheck } from '../system-check.ts';
import { namesListed } from './nodes-of-zones.ts';

type Subject = Pick<SystemUnderCheck, 'code' | 'system'>;

/** Lines about node groups that mean something other than they appear to. */
export function misreadGroups(subject: Subject): Finding[] {
  return [...outerPlacements(subject), ...wholeGroupNeeds(subject), ...nodesOfGroups(subject)];
}

/** DS2122: `node db in eu` is in none of the zones inside `eu`. */
function outerPlacements({ code, system }: Subject): Finding[] {
  const clients = new Set(system.workloads.flatMap((workload) => workload.clients));
  return system.groups.flatMap(({ index, name, first, size }): Finding | [] => {
    const placement = code.groups[index]?.placement;
    if (!placement?.preposition) return [];
    for (const model of system.faultModels) {
      const unplaced = unplacedNodes(system, model);
      const node = system.nodes.slice(first, first + size).find((each) => unplaced.has(each.index) && !clients.has(each.index));
      if (node === undefined) continue;
      const zone = system.zones[node.zone]?.name;
      return {
        code: 'DS2122',
        severity: 'warning',
        span: placement.span,
        message: `No outage of \`${model.name}\` reaches \`${name}\`: it is in \`${zone}\`, but in none of the zones inside it.`,
        help: 'Write `across` to place its nodes in those zones, or name their zones.',
        fixes: [{ title: 'Change to `across`', edits: [{ span: placement.preposition.span, text: 'across' }], preferred: true }],
      };
    }
    return [];
  });
}

/** DS2123: `needs web` needs every replica. */
function wholeGroupNeeds({ code, system }: Subject): Finding[] {
  return code.services.flatMap((service) =>
    service.needs.flatMap((need): Finding | [] => {
      if (need.kind !== 'nodes') return [];
      const named = unconverted(need.value);
      const group = system.groups.find(({ name }) => named.kind === 'group' && named.name === name);
      if (group === undefined || group.size < 2) return [];
      const { span } = need.value;
      const { name, size, first } = group;
      const [one, all] = [`atleast(1, ${name})`, `atleast(${name}.size, ${name})`];
      const deployed = listRunning(system)
        .filter(({ members }) => members.includes(first))
        .map(({ called }) => called);
      return {
        code: 'DS2123',
        severity: 'warning',
        span,
        message: `${service.name} needs all ${size} nodes of \`${name}\`, so it stops if any one of them fails.`,
        help: `If one is enough, write \`${one}\`. If it does need them all, write \`${all}\`.`,
        fixes: [...deployed, one, all].map((text) => ({ title: `Change to \`${text}\``, edits: [{ span, text }] })),
      };
    }),
  );
}

/** DS2124: `crash 1 of [north, east]` reads like one of these groups if they are peers, but it counts nodes. */
function nodesOfGroups({ code, system }: Subject): Finding[] {
  return system.faultModels.flatMap((model, index) =>
    model.budgets.flatMap((budget): Finding | [] => {
      if (budget.kind === 'outage' || !('count' in budget) || budget.count === 0 || budget.isRolling) return [];
      const written = code.faultModels[index]?.budgets.find(({ span }) => span.start === budget.span.start);
      const names = written && 'count' in written && isList(written.targets) ? namesListed(written.targets, 'group') : null;
      const groups = system.groups.filter(({ name }) => names?.includes(name));
      const isAmbiguous = budget.count < groups.length && groups.filter(({ size }) => size > 1).length > 1;
      return isAmbiguous && arePeers(system, groups) ? groupsFinding(model, budget, groups) : [];
    }),
  );
}

/** A list is elaborated as a union, whose span then includes the closing bracket. */
function isList(targets: Expression): boolean {
  return targets.kind === 'binary' && targets.operator === '|' && targets.span.end > targets.right.span.end;
}

/** Whether the groups have the same role in a deployment. */
function arePeers({ deployments }: System, groups: readonly NodeGroup[]): boolean {
  const roles = listRunning({ deployments }).flatMap((each) =>
    each.roles.length > 0 ? each.roles.map(({ nodes }) => nodes) : [each.members],
  );
  return roles.some((nodes) => groups.every(({ first }) => nodes.includes(first)));
}

function groupsFinding(
  model: FaultModel,
  { kind, count, span, countSpan, targetsSpan }: NodeBudget,
  groups: readonly NodeGroup[],
): Finding {
  const names = groups.map(({ name }) => name);
  const asDomains = [
    { span: spanBefore(model.span), text: names.map((name) => `domain all_${name} = ${name}\n  `).join('') },
    kind === 'crash'
      ? { span: spanNear(span, { end: countSpan.start }), text: 'outage ' }
      : { span: spanAfter(countSpan), text: count === 1 ? ' domain' : ' domains' },
    { span: targetsSpan, text: `[${names.map((name) => `all_${name}`).join(', ')}]` },
  ];
  return {
    code: 'DS2124',
    severity: 'warning',
    span,
    message: `\`${model.name}\` doesn't cover a whole group: this budget counts ${counted(count, 'node')} in ${listed(names)}, not ${counted(count, 'group')}.`,
    help: `If a group can fail as a whole, declare it as a \`domain\`. If you mean single nodes, write \`${names.join(' + ')}\`.`,
    fixes: [
      { title: 'Count whole groups, as domains', edits: asDomains },
      { title: 'Make the budget count single nodes explicitly', edits: [{ span: targetsSpan, text: names.join(' + ') }] },
    ],
  };
}
