import { spanAfter } from '../../base/source.ts';
import type { TextEdit } from '../../findings/finding.ts';
import type { CutBudget } from '../../language/model/budget.ts';
import { canCut } from '../../language/model/cut-links.ts';
import { filterLinks, identifyLink } from '../../language/model/network/link-id.ts';
import type { System } from '../../language/model/system.ts';
import type { CutCode, LinkSelector, SystemCode } from '../../language/model/system-code.ts';
import type { Link } from '../../theory/graphs/edge-connectivity.ts';

export interface SelectedLink {
  readonly ends: Link;
  readonly selector: LinkSelector;
  readonly text: string;
}

/** Adds new links to the `cut` budgets. Otherwise a fix could pass only because they can't fail. */
export function addToCuts(
  code: SystemCode,
  system: System,
  links: readonly SelectedLink[],
): Pick<SystemCode, 'faultModels'> & { readonly edits: readonly TextEdit[] } {
  const edits: TextEdit[] = [];
  const faultModels = code.faultModels.map((model) => {
    const cuts = system.faultModels.find(({ name }) => name === model.name)?.cuts;
    if (!cuts || !model.cuts) return model;
    const extend = (cut: CutCode, at: number): CutCode => {
      const own = links.filter(({ ends }) => listJoinedBudgets(system, cuts, ends).includes(cuts[at]!));
      if (own.length === 0) return cut;
      edits.push({ span: spanAfter(cut.targets.span), text: own.map(({ text }) => ` + ${text}`).join('') });
      return { ...cut, links: [...(cut.links ?? []), ...own.map(({ selector }) => selector)] };
    };
    return { ...model, cuts: model.cuts.map(extend) };
  });
  return { faultModels, edits };
}

/** Those that cut links between the same groups. The first link between two groups joins all, unless one has it anyway. */
function listJoinedBudgets({ network, nodes }: System, cuts: readonly CutBudget[], [a, b]: Link): CutBudget[] {
  const covers = ({ nodes: ends, between = [[ends, ends]] }: CutBudget): boolean =>
    between.some(([one, other]) => (one.includes(a) && other.includes(b)) || (one.includes(b) && other.includes(a)));
  const others = cuts.filter((cut) => !covers(cut));
  if (others.length === 0) return [];
  const classify = (from: number, to: number): string => `${identifyLink(nodes[from]!.group, nodes[to]!.group)}`;
  const similar = filterLinks(network, (row) => classify(network.from[row]!, network.to[row]!) === classify(a, b));
  if (similar.length > 0) return others.filter((cut) => similar.some(canCut(cut)));
  return others.length === cuts.length ? others : [];
}
