import type { LoadSearchReport, Quantity, ScenarioResult, Verdict } from '../../execution/simulator/result.ts';
import type { LoadChart, LoadCurve, LoadPoint, RunChoice } from '../editor-api/comparison-view.ts';

export function chooseRun({ shown, seeds, variant }: ScenarioResult): RunChoice {
  return { seed: shown?.seed ?? seeds.first, variant: variant ?? undefined };
}

export function buildLoadChart(
  title: string,
  searches: readonly { readonly title: string; readonly search: LoadSearchReport }[],
): LoadChart | null {
  const results = searches.flatMap(({ search }) => search.trials.map(({ result }) => result));
  const first = results.flatMap(({ verdicts }) => verdicts).find(({ measured }) => hasFigure(measured?.[0]));
  if (!first) return null;
  const findVerdict = ({ verdicts }: ScenarioResult): Verdict | undefined => verdicts.find(({ text }) => text === first.text);
  const [goal, other] = new Set(results.flatMap((result) => findVerdict(result)?.limit?.value ?? []));
  const curves = searches.map(({ title, search: { trials, holdsUpTo, isOpen, limitedBy } }): LoadCurve => {
    const points = trials.flatMap(({ rate, result }): LoadPoint | [] => {
      const quantity = findVerdict(result)?.measured?.[0];
      return hasFigure(quantity)
        ? { rate, value: quantity!.value, run: chooseRun(result), ...(result.isPartial && { isPartial: true }) }
        : [];
    });
    return { title, holdsUpTo, isOpen, limitedBy, points };
  });
  const { text: metric, unit } = first.measured![0]!;
  return { title, constant: searches[0]!.search.constant, metric, unit, goal: other === undefined ? (goal ?? null) : null, curves };
}

function hasFigure(quantity: Quantity | undefined): boolean {
  return quantity?.isNever ?? Number.isFinite(quantity?.value);
}
