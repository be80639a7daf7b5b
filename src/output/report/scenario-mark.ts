import { withAcceptedGaps } from '../../analysis/views/summary/accepted-gaps.ts';
import { counted } from '../../base/units.ts';
import { isOpen, type ScenarioResult, type Verdict } from '../../execution/simulator/result.ts';
import { describeOpen, hasPromise, listOpenItems, resultOfScenario } from '../../execution/simulator/verdicts/not-checked.ts';
import type { GapId } from '../../findings/gap-names.ts';
import { isOpenPromise, type Mark, markOf } from '../../findings/mark.ts';
import type { Statement } from '../../findings/statement.ts';
import { type Report, type ScenarioReport, scenarioName } from './report.ts';

type Played = Pick<ScenarioReport, 'result' | 'acceptedGaps'>;

/** The mark of a scenario or an exploration. Null if it promises nothing, or only what the file accepts unchecked. */
export function markOfScenario(played: Played): Mark | null {
  const { result } = played;
  const kind = resultOfScenario(result);
  if (kind === 'breaks') return kind;
  if (result.stopped !== 'no' || result.isStale) return 'not-checked';
  if (markOf({ statements: listUnchecked(played) }) === 'not-checked') return 'not-checked';
  return hasPromise(result) && kind === 'holds' ? kind : null;
}

/** The mark of one line of a scenario. One that was not checked has none if the file accepts that (`skip`), or doesn't promise it. */
export function nameVerdict(verdict: Verdict, played: Played): Mark | 'skip' | 'hint' {
  if (!isOpen(verdict)) return verdict.passed ? 'holds' : 'breaks';
  if (played.result.isStale) return 'not-checked';
  const said = describeOpen(verdict);
  const item = listUnchecked(played).find(({ text, openText = text }) => openText === said);
  if (item?.kind === 'accepted') return 'skip';
  return item && isOpenPromise(item) ? 'not-checked' : 'hint';
}

/**
 * What a scenario or an exploration left out, whether or not the file accepts that.
 * @param isJudgedElsewhere whether another scenario has judged a property that this one could not.
 */
export function listUnchecked({ result, acceptedGaps = [] }: Played, isJudgedElsewhere?: (verdict: Verdict) => boolean): Statement[] {
  const open = listOpenItems(result, isJudgedElsewhere).map(
    ({ gap, text }): Statement => ({
      kind: 'not-checked',
      gap: withFate(gap, result),
      text,
      subject: scenarioName(result),
      span: result.span,
      ...(result.isStale && { isStale: true }),
    }),
  );
  return withAcceptedGaps(
    open,
    acceptedGaps.filter(({ scenario }) => scenario === result.scenario),
  );
}

function withFate(gap: GapId, { search, explored }: ScenarioResult): GapId {
  // The `expect` lines of a load search define its answer, and promise nothing.
  if (search && gap.name === 'open-expectation') return { ...gap, fate: 'hint' };
  // An exploration in which nothing happens has put no property to the test.
  if (explored?.isIdle && gap.name === 'idle-handlers') return { ...gap, fate: 'line' };
  return gap;
}

/** How many scenarios and explorations of a report have this mark. */
export function countScenarios({ scenarios }: Report, mark: Mark | null): number {
  return scenarios.filter((each) => markOfScenario(each) === mark).length;
}

/** "2 scenarios and 1 exploration", counting only those with this mark. It names each kind that the report has. */
export function scenariosText({ scenarios }: Report, mark?: Mark): string {
  const parts = ['scenario', 'exploration'].flatMap((noun) => {
    const all = scenarios.filter(({ result }) => (result.explored ? 'exploration' : 'scenario') === noun);
    const { length } = all.filter((each) => !mark || markOfScenario(each) === mark);
    return all.length > 0 ? [counted(length, noun)] : [];
  });
  return parts.join(' and ');
}
