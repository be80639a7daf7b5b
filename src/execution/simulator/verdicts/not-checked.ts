import { isLibraryUri } from '../../../base/source.ts';
import { counted } from '../../../base/units.ts';
import { type GapId, gapId, type OpenItem, openItem } from '../../../findings/gap-names.ts';
import { nameValue, subjectsOf } from '../../../findings/ignored-value.ts';
import type { Result } from '../../../findings/statement.ts';
import type { ScenarioResult, Verdict } from '../result.ts';

/** What stored seeds leave unchecked if they are not known to have run the current code. Only running them again helps. */
const staleResults: string = 'the current specification, because these are stored results of an earlier run';

/** Why the runs say nothing about a `leads_to` property. */
export const neverTriggered: string = 'its condition never held once the faults were over and the network was stable';

/** Whether an expectation or a property holds, breaks, or was not checked, whatever that does to the exit code. */
export function resultOfVerdict({ passed, notChecked }: Verdict, { explored, stopped }: ScenarioResult): Result['kind'] {
  // An exploration that ends without an answer fails the verdicts that it couldn't prove.
  if (notChecked !== undefined || (!passed && explored && stopped !== 'no')) return 'not-checked';
  return passed ? 'holds' : 'breaks';
}

/**
 * Whether a scenario or an exploration as a whole holds, breaks, or has no result. It has none if it stopped before anything
 * broke, or if none of its verdicts was checked, as in a shard without seeds.
 */
export function resultOfScenario(result: ScenarioResult): Result['kind'] {
  const { passed, stopped, explored, verdicts, findings } = result;
  if (passed && explored?.isIdle) return 'not-checked';
  if (explored) return passed ? 'holds' : stopped === 'no' ? 'breaks' : 'not-checked';
  if (findings.some(({ severity }) => severity === 'error') || (!passed && stopped === 'no')) return 'breaks';
  // A study has its figures also in a cell where an action has nothing to do, such as that without attackers.
  const claims = hasMeasures(result) ? verdicts.filter(({ kind }) => kind !== 'when') : verdicts;
  const isUnchecked = claims.length > 0 && claims.every(({ notChecked }) => notChecked !== undefined);
  return stopped !== 'no' || isUnchecked ? 'not-checked' : 'holds';
}

export function hasMeasures({ figures = [] }: ScenarioResult): boolean {
  return figures.some(({ isMeasure }) => isMeasure);
}

/** Whether a scenario has promised something that its runs have judged, rather than only run or measured. */
export function hasPromise({ explored, search, verdicts }: ScenarioResult): boolean {
  return Boolean(explored ?? search) || verdicts.some(isJudgedPromise);
}

/** The properties of the library can fail a scenario, but say nothing about what its author wants. */
function isJudgedPromise({ kind, span, notChecked, isNote }: Verdict): boolean {
  if (notChecked !== undefined || isNote) return false;
  return kind === 'expectation' || (kind !== 'run' && kind !== 'when' && !isLibraryUri(span.uri));
}

/** What a scenario or an exploration left out, as sentences for "not checked:". */
export function notCheckedIn(result: ScenarioResult): string[] {
  return listOpenItems(result).map(({ text }) => text);
}

/** @param isJudgedElsewhere whether another scenario has judged a property that this one could not. */
export function listOpenItems(result: ScenarioResult, isJudgedElsewhere: (verdict: Verdict) => boolean = () => false): OpenItem[] {
  const { verdicts, explored, stopped } = result;
  if (explored) {
    // Its own list covers the verdicts.
    if (explored.hunt || explored.ending === 'all' || explored.ending === 'settled') return [...explored.notChecked];
    const runs = explored.depth === 0 ? 'any run' : `runs of more than ${counted(explored.depth, 'step')}`;
    return [openItem('unfinished-search', [], `${runs}, because the search didn't finish`), ...explored.notChecked];
  }
  if (result.seeds.count === 0 && stopped === 'no') return [openItem('no-seeds', [], 'the whole scenario, because no seed ran')];
  if (result.isStale) return [openItem('stale-results', [], staleResults)];
  // A scenario that answers the user's own questions needn't also trigger every property of the library's protocols.
  const expectations = verdicts.filter(({ kind }) => kind === 'expectation');
  const isAnswered = expectations.length > 0 && expectations.every(({ notChecked }) => notChecked === undefined);
  const items = verdicts.flatMap((verdict): OpenItem[] =>
    verdict.notChecked === undefined ||
    isJudgedElsewhere(verdict) ||
    (isAnswered && isLibraryUri(verdict.span.uri) && verdict.isUntriggered)
      ? []
      : [{ gap: gapOf(verdict), text: describeOpen(verdict) }],
  );
  for (const verdict of verdicts) {
    const { text, early } = verdict;
    if (early) items.push(openItem('early-violation', gapOf(verdict).subjects, `\`${text}\` before the last fault; ${early}`));
  }
  for (const value of result.leftOut ?? []) {
    if (value.isDoubtful) items.push(openItem('left-out-value', subjectsOf(value), `${nameValue(value)}, which the run leaves out`));
  }
  items.push(...listOpenRates(result).map((text) => openItem('higher-rates', [], text)));
  const cause = stopped === 'limit' ? 'a limit stopped it' : 'not all of its seeds have run';
  // An undecided history counts as a limit too, and has its own sentence.
  const isUndecided = stopped === 'limit' && verdicts.some(({ passed, notChecked, seed }) => !passed && notChecked && seed !== null);
  if (stopped !== 'no' && !isUndecided) items.push(openItem('unfinished-runs', [], `the rest of the scenario, because ${cause}`));
  else if (verdicts.length === 0 && result.passed && !result.figures)
    items.push(openItem('no-property', [], 'what the runs did, because there is no `expect` line and no property'));
  return items;
}

/** The text of an expectation or an action is the user's own code, so it serves as the subject. */
function gapOf({ gap, kind, text }: Verdict): GapId {
  return gap ?? gapId(kind === 'when' ? 'idle-action' : 'open-expectation', [text]);
}

/** The text of a verdict about the run is dsys's own, so it isn't quoted like the user's code. */
export function describeOpen({ kind, text, notChecked }: Verdict): string {
  return `${kind === 'run' ? `whether ${text}` : `\`${text.replace(/\s+/g, ' ')}\``}: ${notChecked}`;
}

function listOpenRates({ search, stopped }: ScenarioResult): string[] {
  if (search?.hitsLimit && stopped === 'no') return ['higher rates, because a limit stopped their runs'];
  return search?.isErratic ? ['higher rates, because the runs are too short to measure throughput; raise `duration`'] : [];
}
