/* The changes to the public surface that break what users have written, and the upgrade steps that excuse them. */
import { parentOf, type Surface } from './record.ts';

/** One fact of an item has changed. Without `fact`, the item is gone. */
export interface Break {
  readonly item: string;
  readonly fact?: string;
  readonly was?: string | undefined;
  readonly now?: string | undefined;
}

export interface UpgradeStep {
  /** Each as its line in the record, up to the first `|`. */
  readonly items: readonly string[];
  /** What has changed about them, such as `default` or `position`. Without it, they are gone. */
  readonly fact?: string;
  /** Words of the step, which the first section of CHANGELOG.md must contain. */
  readonly phrase: string;
}

export function findBreaks(released: Surface, today: Surface): Break[] {
  return [...findRemovals(released, today), ...findChangedFacts(released, today), ...findNewDemands(released, today)];
}

export function isCoveredBy({ item, fact }: Break, step: UpgradeStep): boolean {
  return step.items.includes(item) && step.fact === fact;
}

export function findUnannounced(steps: readonly UpgradeStep[], changelog: string): UpgradeStep[] {
  const [, section = ''] = changelog.split(/^## /m);
  const text = section.replace(/\s+/g, ' ');
  return steps.filter(({ phrase }) => phrase === '' || !text.includes(phrase));
}

/** The parts of a removed item are not reported again. */
function findRemovals(released: Surface, today: Surface): Break[] {
  const isGone = (item: string): boolean => released.has(item) && !today.has(item);
  return [...released.keys()].filter((item) => isGone(item) && !isGone(parentOf(item))).map((item) => ({ item }));
}

function findChangedFacts(released: Surface, today: Surface): Break[] {
  return [...released].flatMap(([item, facts]) => {
    const now = today.get(item);
    if (!now) return [];
    const changed = Object.entries(facts).filter(([fact, was]) => fact !== 'required' && now[fact] !== was);
    return changed.map(([fact, was]) => ({ item, fact, was, now: now[fact] }));
  });
}

/** An addition to something released must be optional. */
function findNewDemands(released: Surface, today: Surface): Break[] {
  const required = [...today].flatMap(([item, facts]) => (facts.required ? item : []));
  const added = required.filter((item) => !released.get(item)?.required && released.has(parentOf(item)));
  return added.map((item) => ({ item, fact: 'required' }));
}
