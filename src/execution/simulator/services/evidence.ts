import type { Observation } from '../../../analysis/services/timeline/state.ts';
import type { ProbeAnswers } from './probe-answers.ts';
import type { Situation } from './situations.ts';

/** What a run has seen of its deployments, by component. It overrides what the checks predict for them. Times are in ns. */
export interface Evidence {
  /** Whether it shows the failovers of a deployment. Otherwise they take the times that the protocol states. */
  shows(deployment: number, time: number): boolean;
  observe(side: readonly number[], time: number, situation: Situation): Observation;
  /** No observation changes between `time` and the result. */
  findChange(time: number, situation: Situation): number;
}

export const unobserved: Observation = { silent: new Set(), met: new Set() };

/** For a run in progress. */
export const noEvidence: Evidence = { shows: () => false, observe: () => unobserved, findChange: () => Infinity };

/**
 * Requests can't leave an answer open, and must not fail in the cold start. So the probes decide from their first good answer on, and
 * the checks decide wherever the probes show nothing.
 */
export class RequestEvidence implements Evidence {
  /** When the cold start of each deployment ended. */
  private readonly warmSince = new Map<number, number>();

  constructor(private readonly probes: ProbeAnswers) {
    for (const [deployment, keys] of probes.answers) {
      const firsts = keys.map(({ servers }) => Math.min(...servers.map(({ periods }) => periods[0]?.from ?? Infinity)));
      this.warmSince.set(deployment, Math.max(...firsts.filter(Number.isFinite)));
    }
  }

  shows(deployment: number, time: number): boolean {
    return time >= (this.warmSince.get(deployment) ?? Infinity);
  }

  observe(side: readonly number[], time: number, situation: Situation): Observation {
    const { probes } = this;
    const seen = probes.observe(side, time, situation);
    const blind = probes.blindOn(side, seen);
    const silent = [...seen.silent].filter((deployment) => this.shows(deployment, time));
    const stopped = [...situation.stops].flatMap(([deployment, end]) => (time < end && !this.shows(deployment, time) ? deployment : []));
    const met = [...probes.replaced].flatMap(([deployment, needs]) => (blind.includes(deployment) ? [] : needs));
    return { silent: new Set([...silent, ...stopped]), met: new Set(met.filter((need) => seen.met.has(need))) };
  }

  /** It skips the changes of single servers, because each change wakes all requests that wait. */
  findChange(time: number, situation: Situation): number {
    const { probes } = this;
    const isSameOn = (side: readonly number[], later: number): boolean => {
      const [before, after] = [this.observe(side, time, situation), this.observe(side, later, situation)];
      return areEqual(before.silent, after.silent) && areEqual(before.met, after.met);
    };
    const isSame = (later: number): boolean =>
      ![...this.warmSince.values()].includes(later) && (situation.sides ?? []).every((side) => isSameOn(side, later));
    let next = probes.findChange(time);
    while (next < Infinity && isSame(next)) next = probes.findChange(next);
    return next;
  }
}

function areEqual<Item>(first: ReadonlySet<Item>, second: ReadonlySet<Item>): boolean {
  return first.size === second.size && [...first].every((item) => second.has(item));
}
