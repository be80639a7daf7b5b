import { lastWhere } from '../../base/bisect.ts';
import { getOrInsert } from '../../base/get-or-insert.ts';
import { formatRatio } from '../../base/units.ts';
import { Cancelled, ifDecided, OutOfWork, Work } from '../../base/work.ts';
import type { Finding, Fix, TextEdit } from '../../findings/finding.ts';
import { uncapitalised } from '../../findings/words/grammar.ts';
import type { Sharding } from '../../language/model/shards/sharding.ts';
import type { System } from '../../language/model/system.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import { minPlottedNodes, percolateRoughly } from '../../theory/graphs/profile.ts';
import { Facts } from '../facts/facts.ts';
import { type Expand, type FixCandidate, systemWith } from './candidates.ts';
import type { FixBudget } from './fix-budget.ts';
import { type HarmCheck, maxTrialWork } from './harm.ts';
import { lowersCount, priceOf } from './prices.ts';
import { finished, type Steps, searchStep } from './search-step.ts';

/*
 * Quick fixes, each of which is one step of the search. A check proposes candidate edits in several directions (more nodes,
 * another placement, a longer timeout). Each candidate is applied to a copy of the system, and is offered only if it
 * resolves the finding and `HarmCheck` finds nothing that got worse. A work budget limits the trials, and only this class
 * can expand a system, so a search can't avoid paying. The search judges a candidate's `overrides`, but the user gets its `edits`.
 * So the edits of the few that it offers are applied to the text, and the best one is judged once more in that form.
 */

export type { Expand };

/** The system after some edits of its text, or null if they cause an error. */
export type ExpandEdited = (edits: readonly TextEdit[]) => System | null;

/** Candidate fixes of one kind, ordered from the smallest change to the largest. */
export interface FixDirection {
  readonly candidates: Iterable<FixCandidate>;
  /** Whether a larger change is almost never worse. If the smallest and the two largest candidates fail, no others are tried. */
  readonly monotone: boolean;
  /** How many candidates of a monotone direction count as the smallest. The default is two. */
  readonly smallest?: number;
  /** Whether to try this direction only if no other one fixes all related violations. It must then fix them all itself. */
  readonly isLast?: true;
  /** Set for the rising values of a setting that may lower a probability. They are bisected, and settings then rank before nodes. */
  readonly lowersChance?: true;
}

/** What a search for candidates may use. Each expansion is charged to `work`. */
export interface SearchTools {
  readonly work: Work;
  readonly expand: Expand;
}

/** No direction is followed further, even if its candidates cost nothing to try. */
const maxCandidates = 10_000;

/** The work budget while the user types, counted as nodes and links summed over all tried systems. */
const maxVisited = 5_000;

/** What a trial costs the shared budget for each node and link, besides its long queries. */
const stepsPerVisit = 100;

/** With fewer trials than this per finding, a fix would rarely be found. */
const minTrialsPerFinding = 3;

/** In a system with more nodes and links, even one trial takes longer than a keystroke may. */
const maxTrialSize = 50_000;

/** Thrown for every remaining direction. It is shared because constructing an error costs as much as a small trial. */
const tooMany = new OutOfWork('too many changes were tried');

/**
 * Tries candidate fixes by expanding the system with each of them, so that every offered fix is known to work and to do
 * no harm. Findings that are computed together share one instance, and with it the expanded systems and the work
 * budget.
 */
export class FixTrials {
  /** The keys of the candidates that the budget has paid for. */
  private readonly charged = new Set<string>();
  private visited = 0;
  private exhausted = false;
  private isOpen = false;

  /** @param effort a factor on the work budget. */
  constructor(
    readonly code: SystemCode,
    readonly system: System,
    private readonly expand: Expand,
    readonly effort: number,
    readonly harm: HarmCheck,
    readonly shared: FixBudget,
    private readonly expandEdited?: ExpandEdited,
    private readonly results: Map<Fix, System> = new Map(),
    private readonly tried: Map<string, System | null> = new Map(),
    private readonly budgets: Map<string, FixTrials> = new Map(),
  ) {}

  /** The copy with this budget. Each group of findings has its own number of trials, and all pay the `shared` budget too. */
  withBudget(name: string): FixTrials {
    const { code, system, expand, effort, harm, shared, expandEdited, results, tried, budgets } = this;
    return getOrInsert(
      budgets,
      name,
      () => new FixTrials(code, system, expand, effort, harm, shared, expandEdited, results, tried, budgets),
    );
  }

  /** The same facts about the original system or a tried one, whose queries are charged to the shared budget. */
  meter({ system: original, deployment, model, options }: Facts, system: System = original): Facts {
    const faults = system === original ? model : (system.faultModels.find(({ name }) => name === model?.name) ?? null);
    const members = system === original ? deployment : system.deployments[deployment.index]!;
    return new Facts(system, members, faults, { ...options, shouldStop: this.shared.shouldStop });
  }

  /** Null if a search is undecided, or needs more than its share of the budget. */
  attempt<T>(search: () => T): T | null {
    const result = this.shared.attempt(() => ifDecided(search));
    this.exhausted ||= result === undefined;
    return result ?? null;
  }

  /** The system after a fix that this instance or one of its copies has found. */
  systemAfter(fix: Fix): System | undefined {
    return this.results.get(fix);
  }

  /** Whether any budget ran out, so that more effort might find further fixes. */
  get leftOpen(): boolean {
    return [this, ...this.budgets.values()].some((each) => each.exhausted || each.isOpen);
  }

  /** Records that more effort may find a better fix. */
  leaveOpen(): void {
    this.isOpen = true;
  }

  /** Whether every candidate so far has been tried. */
  get isComplete(): boolean {
    return !this.exhausted;
  }

  /** Whether to defer all fixes to the thorough check, because a keystroke's budget is too small for this many findings. */
  defers(findings: number): boolean {
    const most = findings > 1 ? maxVisited / (findings * minTrialsPerFinding) : maxTrialSize;
    const isTooMuch = this.effort <= 1 && findings > 0 && this.size > most;
    this.exhausted ||= isTooMuch;
    return isTooMuch;
  }

  /**
   * Finds the smallest harmless candidate of each direction that satisfies `isFixed`, and adds its price to the title.
   * Moving one node comes first, then the smallest change. Trade-offs come last and are never preferred.
   * @param work the cost of calling `isFixed`, where expanding the system costs 1.
   * @param countOthersFixed counts the other violations that a candidate also fixes. A higher count ranks first.
   * @param others the total number of other violations.
   * @param remainder what is still wrong after a candidate, which its title then says; null if nothing is.
   */
  find(
    directions: readonly FixDirection[],
    isFixed: (tried: System) => boolean,
    work = 0,
    countOthersFixed: (tried: System) => number = () => 0,
    others = 0,
    remainder: (tried: System) => string | null = () => null,
  ): Fix[] {
    const found: FixCandidate[] = [];
    const beside = new Map<FixCandidate, number>();
    const settings = new Set<FixCandidate>();
    const isAboutChance = directions.some(({ lowersChance }) => lowersChance);
    const asked = (tried: System): boolean => {
      if (work > 0) this.spend(work);
      return isFixed(tried) && this.harm.isHarmless(tried);
    };
    for (const direction of directions) {
      if (direction.isLast && found.some((candidate) => beside.get(candidate) === others)) continue;
      const works = direction.isLast ? (tried: System) => asked(tried) && countOthersFixed(tried) === others : asked;
      for (const chosen of this.choices(this.narrowed(direction, isFixed), works)) {
        if (found.some((other) => sameEdits(other.edits, chosen.edits))) continue;
        const tried = this.tried.get(chosen.key) ?? this.system;
        const left = remainder(tried);
        // Nobody gives up copies for a deployment that stops anyway.
        if (left !== null && lowersCount(this.system, tried)) continue;
        const named = withChance({ ...chosen, action: chosen.action ?? chosen.title }, this.harm.remainingChance(tried));
        const priced = withRemainder(withPrice(named, this.system, tried, this.harm.narrowedSafety(tried)), left);
        found.push(priced);
        if (direction.lowersChance || (isAboutChance && chosen.overrides?.arguments)) settings.add(priced);
        beside.set(priced, countOthersFixed(tried));
      }
    }
    found.sort(
      (a, b) =>
        Number(a.isTradeOff ?? false) - Number(b.isTradeOff ?? false) ||
        Number(b.movesOneNode ?? false) - Number(a.movesOneNode ?? false) ||
        (beside.get(b) ?? 0) - (beside.get(a) ?? 0) ||
        Number(settings.has(b)) - Number(settings.has(a)) ||
        a.cost - b.cost,
    );
    const placements = new Set<string>();
    const written = this.keepWritten(found, (edited) => isFixed(edited) && this.harm.isHarmless(edited));
    const best = written.find((candidate) => !candidate.isTradeOff);
    return written
      .filter(({ isLastResort, cost }) => !isLastResort || !written.some((other) => !other.isTradeOff && other.cost < cost))
      .slice(0, 5)
      .map((candidate) => {
        const { title, action, hasPrice, price, isTradeOff, caption, links, edits, overrides } = candidate;
        const tried = this.tried.get(candidate.key);
        const placement = tried && Object.keys(overrides ?? {}).join() === 'placements' ? identifyPlacement(tried) : candidate.key;
        const fix: Fix = {
          title,
          edits,
          ...(action !== title && { action }),
          ...((hasPrice || price || isTradeOff) && { hasPrice: true }),
          ...(price && { price }),
          ...(caption && { caption }),
          ...(links && { links }),
          ...(tried && plotChange(this.system, tried)),
          ...(candidate === best && { preferred: true }),
          ...(placements.has(placement) && { isRedundant: true }),
        };
        placements.add(placement);
        if (tried) this.results.set(fix, tried);
        return fix;
      });
  }

  /**
   * The candidates whose edits cause no error, starting with the first that `works` as text. This isn't charged, because it repeats
   * work that has been paid for, and a budget that ran out here would lose what the search has found.
   */
  private keepWritten(ranked: readonly FixCandidate[], works: (edited: System) => boolean): readonly FixCandidate[] {
    const { expandEdited } = this;
    if (!expandEdited) return ranked;
    let hasWinner = false;
    return ranked.filter(({ edits, key }) => {
      if (edits.length === 0) return true;
      const edited = getOrInsert(this.tried, `text of ${key}`, () => expandEdited(edits));
      if (edited === null) return false;
      hasWinner ||= ifDecided(() => works(edited)) === true;
      return hasWinner;
    });
  }

  /** Candidates that take a search of their own. It only starts once they are needed, and if the budget can still pay for a trial. */
  *search(work: Work, findCandidates: (tools: SearchTools) => readonly FixCandidate[]): Generator<FixCandidate> {
    this.spend(0);
    const expand: Expand = (overrides) => {
      work.spend(100_000 + 300 * (this.system.nodes.length + 2 * this.system.network.from.length));
      return this.expand(overrides);
    };
    const candidates = ifDecided(() => findCandidates({ work, expand }));
    if (candidates === null) this.leaveOpen();
    yield* candidates ?? [];
  }

  /** The system after the smallest change of a direction that satisfies `isFixed`, whether or not it does harm. */
  nearest(direction: FixDirection, isFixed: (tried: System) => boolean): System | null {
    const candidate = this.first(direction, isFixed);
    return candidate && this.try(candidate);
  }

  /** Of a direction that lowers a probability, only the first value that is enough. */
  private narrowed(direction: FixDirection, isFixed: (tried: System) => boolean): FixDirection {
    if (!direction.lowersChance) return direction;
    const all = [...direction.candidates];
    const isTooSmall = (at: number): boolean => {
      const tried = this.try(all[at] as FixCandidate);
      return tried !== null && !isFixed(tried);
    };
    const least = (this.attempt(() => lastWhere(-1, all.length - 1, isTooSmall)) ?? all.length) + 1;
    return { ...direction, candidates: all.slice(least, least + 1) };
  }

  /** The cheapest candidate that works and keeps every safety margin, and a cheaper one that narrows a margin. */
  private choices(direction: FixDirection, works: (tried: System) => boolean): FixCandidate[] {
    const narrowing: FixCandidate[] = [];
    const safe = this.first(direction, (tried, candidate) => {
      if (!works(tried)) return false;
      if (this.harm.narrowedSafety(tried) === null) return true;
      narrowing.push(candidate);
      return false;
    });
    if (safe === null) return [];
    return [safe, ...narrowing.filter(({ cost }) => cost < safe.cost).slice(0, 1)];
  }

  /** The cheapest candidate of a direction that works, or null if there is none or the budget runs out. */
  private first(
    { candidates, monotone, smallest = 2 }: FixDirection,
    isFixed: (tried: System, candidate: FixCandidate) => boolean,
  ): FixCandidate | null {
    const works = (candidate: FixCandidate): boolean => {
      const tried = this.try(candidate);
      return tried !== null && isFixed(tried, candidate) && !(candidate.part && works(candidate.part));
    };
    const rounds = function* (): Generator<FixCandidate[]> {
      const work = new Work(maxCandidates);
      for (const candidate of candidates) {
        work.spend(1);
        yield [candidate];
      }
    };
    const bestOf = function* (round: readonly FixCandidate[]): Steps<FixCandidate | null> {
      yield;
      return round.find(works) ?? null;
    };
    return this.attempt(() => finished(searchStep([{ rounds: rounds(), near: monotone ? smallest : Infinity }], bestOf)));
  }

  /** The system with the candidate applied, or null if it fails to expand. Throws `OutOfWork` once the budget is spent. */
  private try(candidate: FixCandidate): System | null {
    if (!this.charged.has(candidate.key)) this.spend(1);
    this.charged.add(candidate.key);
    return getOrInsert(this.tried, candidate.key, () => systemWith(candidate, this.system, this.expand));
  }

  /** Charges the budget with this much work for every node and link. */
  private spend(work: number): void {
    if (this.visited > maxVisited * this.effort) {
      this.exhausted = true;
      throw tooMany;
    }
    this.visited += work * this.size;
    if (this.shared.shouldStop(stepsPerVisit * work * this.size)) throw new Cancelled();
  }

  private get size(): number {
    const { nodes, network, deployments } = this.system;
    const sharded = deployments.reduce((sum, { sharding }) => sum + (sharding ? placementWork(sharding) : 0), 0);
    return nodes.length + network.from.length + sharded;
  }
}

/** Equal if only interchangeable nodes have changed places. */
function identifyPlacement({ nodes }: System): string {
  return `${nodes.map(({ group, zone, weight }) => `${group} ${zone} ${weight}`).sort()}`;
}

/** The titles of the first fixes, as one sentence. */
export function helpWith(fixes: readonly Fix[]): Pick<Finding, 'help' | 'isHelpInFixes'> {
  const named = fixes.slice(0, 3);
  const [first, ...others] = named.map(({ title }) => title);
  return { help: `${[first, ...others.map(uncapitalised)].join(', or ')}.`, isHelpInFixes: named.every(({ edits }) => edits.length > 0) };
}

/** The extra work of a trial, counted in nodes: it evaluates an assignment again, and checks several partitions. */
function placementWork({ nodes, replicas, assignment }: Sharding): number {
  return 6 * (nodes.length - replicas.length + (assignment?.length ?? 0));
}

function withPrice(candidate: FixCandidate, original: System, tried: System, narrowed: string | null): FixCandidate {
  const { title, overrides } = candidate;
  const price = priceOf(original, tried, overrides?.groupSizes !== undefined, { limit: maxTrialWork });
  const costs = [price?.text, narrowed].filter(Boolean);
  if (costs.length === 0) return candidate;
  return {
    ...candidate,
    caption: undefined,
    title: `${title}, at the cost of ${costs.join(' and ')}`,
    price: costs.join(' and '),
    ...(price?.isRisk ? { isTradeOff: true } : {}),
  };
}

function withChance(candidate: FixCandidate, chance: number | null): FixCandidate {
  return chance === null
    ? candidate
    : { ...candidate, caption: undefined, title: `${candidate.title}, which leaves a risk of ${formatRatio(chance)}` };
}

function withRemainder(candidate: FixCandidate, remainder: string | null): FixCandidate {
  return remainder === null ? candidate : { ...candidate, caption: undefined, title: `${candidate.title} (${remainder})` };
}

function sameEdits(a: readonly TextEdit[], b: readonly TextEdit[]): boolean {
  return a.length === b.length && a.every((edit, i) => edit.span.start === b[i]?.span.start && edit.text === b[i]?.text);
}

function plotChange(before: System, { network, nodes }: System): Pick<Fix, 'percolation'> {
  const isPlotted = !network.complete && nodes.length >= minPlottedNodes && network.from.length !== before.network.from.length;
  return isPlotted ? { percolation: percolateRoughly(network, nodes.length) } : {};
}
