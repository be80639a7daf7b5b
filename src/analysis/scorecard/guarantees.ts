import type { OutcomeName } from '../../findings/outcomes.ts';
import { outcomeNames } from '../../findings/outcomes.ts';
import type { Requirement } from '../../language/model/code.ts';
import { type Assessment, type Gap, type Harm, isWorkLimit } from '../engine/index.ts';

/* What a service or deployment keeps under some faults, whether or not a goal asks for it. */

/** `undecided` is for a search that gave up, and `unchecked` for any other gap. */
export type Standing = boolean | 'undecided' | 'unchecked';

export interface Guarantee {
  /** `outcome` and `risk` are about all requirements, or all harms, with one outcome. */
  readonly kind: 'availability' | 'requirement' | 'outcome' | 'risk';
  /** What happens if it doesn't hold. */
  readonly outcome: OutcomeName | 'stays_down';
  standingIn(assessment: Assessment): Standing;
}

/** What two versions of a component can be compared by. Each has its own standing, so that a broken one can't hide another. */
export function commonGuarantees(old: Assessment, now: Assessment): Guarantee[] {
  const before = new Set(old.requirements.map(({ requirement }) => keyOfRequirement(requirement)));
  const requirements = now.requirements.map(({ requirement }) => requirement);
  return [
    ...availability,
    ...requirements.filter((each) => before.has(keyOfRequirement(each))).map(ofRequirement),
    // Another product has other requirements, but they have the same outcomes.
    ...[...new Set(requirements.flatMap(({ outcomes }) => outcomes))].map(ofOutcome),
    ...outcomeNames.map(ofRisk),
  ];
}

/** The harms of `now` whose cause `old` doesn't have. */
export function newHarms(old: readonly Harm[], now: readonly Harm[]): Harm[] {
  const known = new Set(old.map(keyOfHarm));
  return now.filter((harm) => !known.has(keyOfHarm(harm)));
}

/** The same for a harm in each version of a system, and under any faults. */
export function keyOfHarm({ cause, outcomes }: Harm): string {
  if (cause.kind === 'requirement') return keyOfRequirement(cause.requirement);
  if (cause.kind === 'deception') return keyOfRequirement(cause.violation.requirement);
  if (cause.kind === 'risk') return `risk ${outcomes} ${JSON.stringify(cause.risk?.text)}`;
  return cause.kind === 'no-quorum' ? `no-quorum ${cause.quorum}` : cause.kind;
}

function keyOfRequirement({ outcomes, text }: Requirement): string {
  return `${outcomes} ${text}`;
}

const availability: readonly Guarantee[] = [
  { kind: 'availability', outcome: 'stops', standingIn: ({ keepsQuorum }) => keepsQuorum },
  { kind: 'availability', outcome: 'stops', standingIn: ({ stop }) => stop === null || stop.cause.kind === 'disruption' },
  { kind: 'availability', outcome: 'stops', standingIn: (assessment) => assessment.stop === null && despite(assessment.gaps) },
  {
    kind: 'availability',
    outcome: 'stays_down',
    standingIn: ({ stranding }) => stranding === null || (stranding.kind === 'undecided' && despite([stranding.gap])),
  },
];

function despite(gaps: readonly Gap[]): Standing {
  if (gaps.length === 0) return true;
  return gaps.some(isWorkLimit) ? 'undecided' : 'unchecked';
}

function ofRequirement({ text, outcomes: [outcome] }: Requirement): Guarantee {
  return { kind: 'requirement', outcome, standingIn: allHold((each) => each.text === text && each.outcomes[0] === outcome) };
}

function ofOutcome(outcome: OutcomeName): Guarantee {
  return { kind: 'outcome', outcome, standingIn: allHold(({ outcomes }) => outcomes.includes(outcome)) };
}

function ofRisk(outcome: OutcomeName): Guarantee {
  return { kind: 'risk', outcome, standingIn: ({ problems }) => !problems.some(({ outcomes }) => outcomes.includes(outcome)) };
}

function allHold(isWanted: (requirement: Requirement) => boolean): Guarantee['standingIn'] {
  return ({ requirements, deceptions }) => {
    if (deceptions.some(({ cause }) => cause.kind === 'deception' && isWanted(cause.violation.requirement))) return false;
    const unmet = requirements.filter(({ requirement, outcome }) => outcome.holds !== true && isWanted(requirement));
    if (unmet.length === 0) return true;
    return unmet.some(({ outcome }) => outcome.holds === false) ? false : 'undecided';
  };
}
