/** What happens to a deployment when one of its requirements isn't met. Every stage and every report reads this table. */
export const outcomes = {
  stops: {
    predicate: 'can stop',
    label: 'can stop',
    summary: 'Operations fail or wait, but no answer is wrong.',
  },
  lost_writes: {
    predicate: 'can lose writes',
    label: 'loses writes',
    summary: 'Data that was acknowledged can be lost.',
  },
  lost_updates: {
    predicate: 'can lose concurrent updates',
    label: 'loses updates',
    summary: 'Of two concurrent writes, one silently overwrites the other.',
  },
  data_loss: {
    predicate: 'can lose stored data',
    label: 'loses data',
    summary: 'Data that has long been stored and replicated can be lost, not only the latest writes.',
  },
  split_brain: {
    predicate: 'risks split brain',
    label: 'split brain',
    summary: 'Two members can lead at the same time, or make conflicting decisions.',
  },
  stale_reads: {
    predicate: 'can return stale reads',
    label: 'stale reads',
    summary: 'A read can miss a write that has already been acknowledged.',
  },
  dirty_reads: {
    predicate: 'can expose uncommitted data',
    label: 'dirty reads',
    summary: 'A read can see a write that is later rolled back.',
  },
  duplicates: {
    predicate: 'can process a request twice',
    label: 'duplicates',
    summary: 'A request can take effect more than once, unless it is idempotent.',
  },
  unsafe: {
    predicate: 'is unsafe',
    label: 'unsafe',
    summary: 'The protocol can do the wrong thing, not just stop.',
  },
} as const satisfies Readonly<
  Record<
    string,
    {
      /** Follows the name of a deployment. */ readonly predicate: string /** For a table cell. */;
      readonly label: string;
      readonly summary: string;
    }
  >
>;

export type OutcomeName = keyof typeof outcomes;

/** One outcome or several, the most important first. */
export type Outcomes = readonly [OutcomeName, ...OutcomeName[]];

export const outcomeNames = Object.keys(outcomes) as readonly OutcomeName[];

export function isOutcome(name: string): name is OutcomeName {
  return Object.hasOwn(outcomes, name);
}

/** The outcome of a requirement that doesn't state one. */
export const defaultOutcome = { safety: 'unsafe', liveness: 'stops' } as const satisfies Readonly<Record<string, OutcomeName>>;

/**
 * When a requirement is violated whatever the fault model says. Losing writes may still take a crash, so only an outage is said
 * to happen without faults.
 */
export function alwaysPhrase(names: readonly OutcomeName[]): string {
  return names.every((name) => name === 'stops') ? 'even with no faults' : 'as configured';
}

/** "risks split brain and can lose writes" */
export function predicateOf(names: readonly OutcomeName[]): string {
  const predicates = names.map((name) => outcomes[name].predicate);
  return [predicates.slice(0, -1).join(', '), ...predicates.slice(-1)].filter((part) => part !== '').join(' and ');
}

export function isLoss(outcome: OutcomeName): boolean {
  return outcome === 'lost_writes' || outcome === 'data_loss';
}

/** Wrong answers are worse than lost data, which is worse than stale data and outages. */
export const worstOutcomesFirst: readonly OutcomeName[] = [
  'split_brain',
  'unsafe',
  'data_loss',
  'lost_writes',
  'lost_updates',
  'dirty_reads',
  'duplicates',
  'stale_reads',
  'stops',
];

export function outcomesOf(harms: readonly { readonly outcomes: Outcomes }[]): OutcomeName[] {
  return outcomeNames.filter((name) => harms.some(({ outcomes }) => outcomes.includes(name)));
}
