import type { Steps } from '../../analysis/fixes/search-step.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import type { Finding } from '../../findings/finding.ts';
import type { RepairSize } from '../../findings/repair.ts';
import type { Decision, Option } from './decision.ts';
import { mostUtilization } from './group-decisions.ts';
import { isSamePlace } from './margins.ts';
import { problemsOf, type Search } from './search.ts';
import { goalOf, type Trial } from './trials.ts';

interface Versions {
  readonly best: Trial;
  /** The repair without its margins. */
  readonly least: Trial;
  /** The repair without this decision. */
  readonly undone: Trial;
}

/** Why a group grows further than the quick fix of one finding says. Empty if it has only one reason. */
export function* explainSize(search: Search, decision: Decision, { best, least, undone }: Versions): Steps<RepairSize[]> {
  const chosen = best.choice.get(decision) as Option;
  const group = undone.system.groups.find(({ index, size }) => best.system.groups[index]?.size === size + countAdded(chosen));
  if (countAdded(chosen) < 2 || group === undefined) return [];
  const needed = least.choice.get(decision) ?? chosen;
  const solved = uniqueBy(problemsOf(undone), ({ code }) => code).filter(({ code }) => !hasCode(least, code));
  const spare = Number((1 - mostUtilization).toFixed(2));
  const sizes: RepairSize[] = countAdded(chosen) > countAdded(needed) ? [{ nodes: group.size + countAdded(chosen), spare }] : [];
  if (solved.length + sizes.length < 2) return [];

  const smaller = decision.options().filter((each) => countAdded(each) < countAdded(needed) && isSamePlace(each.zones, needed.zones));
  const options = [...uniqueBy(smaller, countAdded).sort((a, b) => countAdded(a) - countAdded(b)), needed];
  for (const problem of solved) {
    let [low, high] = [0, options.length - 1];
    while (low < high) {
      const middle = (low + high) >> 1;
      const trial = yield* search.try(new Map([...least.choice, [decision, options[middle] as Option]]));
      if (trial && !mayHave(trial, problem)) high = middle;
      else low = middle + 1;
    }
    sizes.push({ nodes: group.size + countAdded(options[high] as Option), goal: goalOf(best.system, problem) });
  }
  if (!sizes.some(({ nodes }) => nodes === group.size + countAdded(chosen))) return [];
  return new Set(sizes.map(({ nodes }) => nodes)).size > 1 ? sizes.sort((a, b) => a.nodes - b.nodes) : [];
}

function countAdded({ added }: Option): number {
  return added?.nodes ?? 0;
}

function hasCode(trial: Trial, code: string): boolean {
  return problemsOf(trial).some((problem) => problem.code === code);
}

/** A stop stands for the goals that it breaks, so it may hide this problem. */
function mayHave(trial: Trial, { code, severity }: Finding): boolean {
  return hasCode(trial, code) || (severity === 'error' && problemsOf(trial).some(({ outcomes }) => outcomes?.includes('stops')));
}
