import type { Span } from '../../../base/source.ts';
import { counted, formatNumber, formatRatio } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import { gapId } from '../../../findings/gap-names.ts';
import { isDomainBudget, needsChoice, zonesOfBudget, zonesPhrase } from '../../../language/model/domains.ts';
import type { Budget, FaultModel, System } from '../../../language/model/system.ts';
import { declaredChance } from '../../../theory/probability/uptimes.ts';
import type { SystemUnderCheck } from '../system-check.ts';

/** With more nodes than this, the sum is too slow to compute on every keystroke. */
const maxNodes = 2_000;

/** Some budgets of one fault model, and the chance that each of their nodes or zones is faulty. */
interface Exposure {
  readonly fault: keyof typeof words;
  readonly budgets: readonly CountedBudget[];
  readonly targets: readonly number[];
  readonly chanceOf: (target: number) => number;
}

type CountedBudget = Extract<Budget, { readonly countSpan: Span }>;

const down = { state: 'are down', by: 'their availability' } as const;
const lying = { state: 'are Byzantine', by: 'their `compromise`', figure: 'the probability of compromise' } as const;

const words = {
  crash: { ...down, one: 'crash', many: 'crashes', target: 'node', figure: 'the availability of the nodes' },
  outage: { ...down, one: 'outage', many: 'outages', target: 'zone', figure: 'the availability of the zones and their nodes' },
  byzantine: { ...lying, one: 'Byzantine node', many: 'Byzantine nodes', target: 'node' },
  takeover: { ...lying, one: 'Byzantine zone', many: 'Byzantine zones', target: 'zone' },
} as const;

/** DS3505: most of the time, more nodes or zones are down or Byzantine than the fault model allows. */
export function exceededBudgets(checked: SystemUnderCheck): Finding[] {
  const { system } = checked;
  return system.faultModels.flatMap((model) => listExposures(system, model).flatMap((exposure) => judge(checked, model, exposure)));
}

function listExposures({ groups, nodes, zones }: System, model: FaultModel): Exposure[] {
  const isDown = (node: number): number => declaredChance(groups[nodes[node]!.group]!.attributes)?.down ?? 0;
  const isLying = (node: number): number => groups[nodes[node]!.group]!.attributes.compromise ?? 0;
  const ofAll = (zone: number, chanceOf: (node: number) => number): number =>
    zones[zone]!.nodes.reduce((product, node) => product * chanceOf(node), Math.sign(zones[zone]!.nodes.length));
  const isOut = (zone: number): number => 1 - (declaredChance(zones[zone])?.up ?? 1) * (1 - ofAll(zone, isDown));
  // A node that may omit messages or lie may also be silent.
  const silencing = model.budgets.filter((each): each is CountedBudget => 'count' in each && each.kind !== 'timing' && each.count > 0);
  const byzantine = silencing.filter(({ kind }) => kind === 'byzantine');
  const overNodes = (all: readonly CountedBudget[]): Pick<Exposure, 'budgets' | 'targets'> => {
    const budgets = all.some(needsChoice) ? [] : all.filter((each) => each.kind !== 'outage');
    return { budgets, targets: [...new Set(budgets.flatMap((each) => each.nodes))] };
  };
  const overZones = (all: readonly CountedBudget[]): Pick<Exposure, 'budgets' | 'targets'> => {
    const budgets = all.filter((each) => zonesOfBudget(each).length > 0);
    return { budgets, targets: [...new Set(budgets.flatMap(zonesOfBudget))] };
  };
  return [
    { fault: 'crash', ...overNodes(silencing), chanceOf: isDown },
    { fault: 'byzantine', ...overNodes(byzantine), chanceOf: isLying },
    { fault: 'outage', ...overZones(silencing), chanceOf: isOut },
    { fault: 'takeover', ...overZones(byzantine), chanceOf: (zone) => ofAll(zone, isLying) },
  ];
}

function judge({ system, notChecked }: SystemUnderCheck, model: FaultModel, { fault, budgets, targets, chanceOf }: Exposure): Finding[] {
  const admitted = budgets.reduce((sum, budget) => sum + (isDomainBudget(budget) ? budget.whole : budget).count, 0);
  if (targets.length > maxNodes || admitted >= targets.length) return [];
  const chances = targets.map(chanceOf);
  const expected = chances.reduce((sum, chance) => sum + chance, 0);
  // Exceeding the budget half of the time requires a mean close to the budget, which rules out most systems cheaply.
  if (expected < admitted * 0.5) return [];
  const probability = moreThan(chances, admitted);
  if (probability <= 0.5) return [];
  const { one, many, target, state, by, figure } = words[fault];
  if (fault === 'outage') {
    const text = `more outages of ${zonesPhrase(system, targets)} than \`${model.name}\` allows, which happens ${formatRatio(probability)} of the time`;
    notChecked(gapId('exceeded-budget', [model.name]), text);
  }
  return [
    {
      code: 'DS3505',
      severity: 'warning',
      span: budgets[0]!.countSpan,
      message: `\`${model.name}\` allows ${counted(admitted, one, many)}, but with a probability of ${formatRatio(probability)} more of these ${counted(targets.length, target)} ${state} at once (by ${by}).`,
      why: `On average, ${formatNumber(expected)} of them ${state}. Results for a fault model hold only while no more ${target}s fail than it allows. They are assumed to fail independently.`,
      help: `Raise the budget, or correct ${figure}.`,
      numbers: { admitted, expected, probability },
    },
  ];
}

/** The probability that more than `most` of the independent events occur: the tail of the Poisson binomial distribution. */
function moreThan(chances: readonly number[], most: number): number {
  const sums = new Float64Array(most + 2);
  sums[0] = 1;
  for (const chance of chances) {
    for (let count = most + 1; count >= 0; count--) {
      const stays = (sums[count] as number) * (count === most + 1 ? 1 : 1 - chance);
      sums[count] = stays + (count > 0 ? (sums[count - 1] as number) * chance : 0);
    }
  }
  return sums[most + 1] as number;
}
