import { ifDecided, Work } from '../../../base/work.ts';
import type { Deployment, FaultModel, System } from '../../../language/model/system.ts';
import { defaultLimit, Facts } from '../../facts/facts.ts';
import type { Expand } from '../../fixes/fixes.ts';
import { availability } from './availability.ts';
import { capacity } from './capacity.ts';
import { federated } from './federated.ts';
import { goal } from './goal.ts';
import { limits } from './limits.ts';
import { network } from './network.ts';
import { pauses } from './pauses.ts';
import { quorums } from './quorums.ts';
import { safety } from './safety.ts';
import type { CardSection, OnGrowth, SectionMaker } from './section.ts';
import { survives } from './survives.ts';
import { systemQuorum } from './system-quorums.ts';
import { timing } from './timing.ts';

/*
 * Builds resilience cards, which `dsys analyze` prints and the editor shows on hover. A card describes one deployment
 * under one fault model. Each of its sections is computed by one file of this folder, under a work limit.
 */

/** The sections, in display order. */
const makers: readonly SectionMaker[] = [survives, quorums, federated, network, availability, pauses, safety, capacity, timing, limits];

/** The sections about the system as a whole, one for each named quorum system. Throws `Cancelled` when asked to stop. */
export function systemSections(system: System, { effort = 1, shouldStop }: SectionOptions = {}): CardSection[] {
  const work = (): Work => new Work(defaultLimit * effort, shouldStop);
  return system.quorums.flatMap((quorum) => ifDecided(() => systemQuorum(system, quorum, work)) ?? []);
}

export interface SectionOptions {
  readonly effort?: number | undefined;
  readonly shouldStop?: (() => boolean) | undefined;
  /** Expands the same system with some values replaced, for what-if comparisons. */
  readonly expand?: Expand | undefined;
  readonly onGrowth?: OnGrowth | undefined;
}

/** The sections about one deployment under one fault model. Throws `Cancelled` when asked to stop. */
export function cardSections(
  system: System,
  deployment: Deployment,
  model: FaultModel | null,
  { effort = 1, shouldStop, expand, onGrowth }: SectionOptions = {},
): CardSection[] {
  const subject = {
    system,
    deployment,
    model,
    facts: new Facts(system, deployment, model, { effort, shouldStop }),
    effort,
    shouldStop,
    expand,
  };
  const sections: CardSection[] = [];
  const grown = onGrowth && ((section: CardSection, open: readonly string[]) => onGrowth([...sections, section], open));
  for (const make of deployment.goal ? [goal] : makers) {
    // A section that exceeds the work limit is omitted.
    const found = ifDecided(() => make({ ...subject, onGrowth: grown }));
    if (found === null) continue;
    sections.push(found);
    onGrowth?.(sections, null);
  }
  return sections;
}
