import { uniqueBy } from '../../../base/unique-by.ts';
import { enumerated } from '../../../base/units.ts';
import { canRelay, hasRelays } from '../../../execution/simulator/network/relays.ts';
import { type OpenItem, openItem } from '../../../findings/gap-names.ts';
import { listDuctedLinks } from '../../../language/model/cut-links.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import type { Budget, System } from '../../../language/model/system.ts';
import { nameBudget } from '../../../language/model/text/fault-verbs.ts';
import { membersOf } from '../environment/explored-code.ts';

const withoutCuts = "because an exploration doesn't cut single links; run a scenario with `chaos`";

/** The faults that a system declares and an exploration never injects, as in `ExplorationReport.notChecked`. */
export function untriedFaults(system: System, exploration: Exploration): readonly OpenItem[] {
  const model = system.faultModels[exploration.faults ?? -1];
  if (!model) {
    const choices = system.faultModels.filter(({ budgets, cuts }) => budgets.length > 0 || cuts).map(({ name }) => `\`under ${name}\``);
    return choices.length === 0
      ? []
      : [openItem('untried-faults', [], `any fault, because the exploration runs without faults; add ${choices.join(' or ')}`)];
  }
  const members = new Set(membersOf(system));
  const isRelaying = hasRelays(system);
  const matters = ({ kind }: Budget, node: number): boolean =>
    members.has(node) ||
    (isRelaying && canRelay(system, node)) ||
    ((kind === 'omission' || kind === 'loss') && exploration.calls.some(({ clients }) => clients.includes(node)));
  const items = model.budgets.flatMap((budget) => {
    if ('count' in budget && budget.count === 0) return [];
    const verb = nameBudget(budget);
    const subjects = [model.name, verb];
    const faults = `the \`${verb}\` faults of \`${model.name}\``;
    const limit = limitOf(budget, exploration);
    if (limit && exploration[limit] === 0) {
      return [
        openItem(
          'untried-faults',
          limit === 'pauses' ? [model.name, 'pause'] : subjects,
          `${limit === 'pauses' ? `the pauses of \`${model.name}\`` : faults}, because of \`${limit}: 0\``,
        ),
      ];
    }
    if (listDuctedLinks(system, { budgets: [budget] }).length > 0)
      return [openItem('untried-cuts', subjects, `the links that fail in ${faults}, ${withoutCuts}`)];
    const nodes = targetsOf(system, budget);
    if (nodes === null || nodes.some((node) => matters(budget, node)))
      return untriedVariants(budget, model.name, exploration, members.size);
    const names = enumerated(nodes.map((node) => `\`${system.nodes[node]?.name}\``));
    return [
      openItem(
        'untried-faults',
        subjects,
        `${faults}, because they affect no node that runs a protocol${nodes.length > 0 ? `, only ${names}` : ''}`,
      ),
    ];
  });
  if (model.cuts?.some(({ count }) => count > 0)) {
    items.push(openItem('untried-cuts', [model.name, 'cut'], `the \`cut\` faults of \`${model.name}\`, ${withoutCuts}`));
  }
  return uniqueBy(items, ({ text }) => text);
}

/**
 * The faults that a budget allows in a scenario, besides the ones that the explorer injects for it. Without a clock and without liveness,
 * any message may be delayed forever, which covers every partition and looks like a crash to the other nodes.
 */
function untriedVariants(
  { kind }: Budget,
  model: string,
  { adversary, duration, liveness }: Exploration,
  members: number,
): readonly OpenItem[] {
  const delayCoversFaults = duration === null && !liveness;
  if (kind === 'partition' && !delayCoversFaults && members > 2) {
    return [
      openItem('many-sided-partitions', [], 'partitions with three or more sides, because an exploration splits the network only in two'),
    ];
  }
  if (kind !== 'byzantine' || (delayCoversFaults && adversary === 'any')) return [];
  return [
    openItem(
      'byzantine-crashes',
      [model],
      `runs in which a Byzantine node of \`${model}\` crashes instead; also explore under a fault model with \`crash\`, and then add \`accept unchecked\``,
    ),
  ];
}

/** The attribute that says how often a run has this fault. Where messages may be late for any time, they cover partitions and pauses. */
function limitOf(budget: Budget, { duration, liveness }: Exploration): 'crashes' | 'duplicates' | 'partitions' | 'pauses' | null {
  if (budget.kind === 'crash') return 'crashes';
  if (budget.kind === 'duplicate') return 'duplicates';
  if (budget.kind === 'partition') return duration !== null || liveness ? 'partitions' : null;
  return budget.kind === 'timing' && budget.pause !== undefined && duration !== null ? 'pauses' : null;
}

/** The nodes that a budget can hit; null for the whole network. */
function targetsOf({ zones }: System, budget: Budget): readonly number[] | null {
  if (budget.kind === 'partition') return null;
  return budget.kind === 'outage' ? budget.zones.flatMap((zone) => zones[zone]?.nodes ?? []) : budget.nodes;
}
