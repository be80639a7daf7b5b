import type { ScenarioResult } from '../execution/simulator/result.ts';
import type { DeploymentCard } from './api.ts';

/** The result of an exploration, as text. */
export type ExplorationOutcome = {
  readonly name: string;
  /** Null where a limit ended it before there was an answer. */
  readonly passed: boolean | null;
  readonly claims: readonly string[];
  readonly brief: string;
  readonly notChecked: readonly string[];
  readonly assumed: readonly string[];
  /** The indices of the deployments whose properties were checked. */
  readonly deployments: readonly number[];
};

/** Undefined for the result of a simulation. */
export function outcomeOf({ scenario, explored, passed, stopped, verdicts }: ScenarioResult): ExplorationOutcome | undefined {
  if (!explored) return undefined;
  return {
    name: scenario,
    passed: stopped === 'no' ? passed : null,
    claims: explored.claims,
    brief: explored.brief,
    notChecked: explored.notChecked.map(({ text }) => text),
    assumed: explored.assumed ?? [],
    // The hover of a deployment lists these under "Every run tried".
    deployments: explored.hunt || explored.start ? [] : [...new Set(verdicts.flatMap(({ deployment }) => deployment ?? []))],
  };
}

/** The "Not checked" and "Assumed" sentences of a result, without their periods. */
export function caveatsOf({ notChecked, assumed }: ExplorationOutcome): readonly string[] {
  return [...notChecked.map((text) => `Not checked: ${text}`), ...assumed.map((text) => `Assumed: ${text}`)];
}

/** Extracts the outcomes from the cards of small explorations. */
export function outcomesIn(cards: readonly DeploymentCard[]): readonly ExplorationOutcome[] {
  return cards.flatMap(({ sections }) => sections.flatMap(({ rows }) => rows.map(({ data }) => data as ExplorationOutcome)));
}
