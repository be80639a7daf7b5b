/*
 * Chooses the faults under which the guarantees of a service or deployment are compared, and words the result: each zone alone, more and
 * more nodes and zones, and all combinations within a fault model that it doesn't survive.
 */

import type { Assessment } from '../../analysis/engine/index.ts';
import { nodeBudget, outageBudget } from '../../analysis/rules/fault-models.ts';
import { compareValues, findWeakerGuarantees, type Trend } from '../../analysis/scorecard/compare.ts';
import type { GoalChange } from '../../analysis/scorecard/goal-kind.ts';
import { commonGuarantees, type Guarantee } from '../../analysis/scorecard/guarantees.ts';
import { mostSurvived } from '../../analysis/scorecard/tolerance.ts';
import type { Condition } from '../../analysis/services/graph.ts';
import { once } from '../../base/once.ts';
import { counted, pluralOf } from '../../base/units.ts';
import { inBoth, sides, swapSides, type Versions } from '../../base/versions.ts';
import { type OutcomeName, outcomes } from '../../findings/outcomes.ts';
import { sharedNoun, zoneNoun } from '../../language/model/domains.ts';
import { isExempt } from '../../language/model/network-goal.ts';
import type { FaultModel, System } from '../../language/model/system.ts';
import { withoutVirtual } from '../../language/model/virtual-nodes.ts';
import type { Faults } from './fault-combinations.ts';
import { combinationsWithin, inOldVersion } from './fault-combinations.ts';
import { eitherOf } from './sentences.ts';
import type { Subject, Subjects } from './subjects.ts';
import type { Side, SystemMatch } from './system-match.ts';

/** A set of nodes or zones of which more and more fail. */
interface Scope {
  readonly noun: string;
  /** " of `etcd`" */
  readonly suffix: string;
  readonly items: Versions<readonly number[]>;
  readonly kind: 'crash' | 'byzantine' | 'outage';
}

interface ZoneOutage extends Versions<Assessment> {
  /** Its index in the new version. */
  readonly zone: number;
}

const fewFailures = 2;

/** In a larger network, the search for the most failures that a goal survives rarely ends, so it only tries one. */
const maxSearchedNetwork = 30;

export class SurvivalTrials {
  private readonly changes: GoalChange[] = [];
  private readonly guarantees: Guarantee[];
  private readonly risks: Guarantee[];
  /** The outcomes that have been reported as worse. */
  private readonly reported = new Set<Guarantee['outcome']>();
  private readonly calm: Versions<Assessment>;
  private isUndecided = false;
  /** The harms that one failed node can cause in only one of the versions. The value is true if that is the old version. */
  readonly shifted: Map<OutcomeName, boolean> = new Map();

  constructor(
    private readonly match: SystemMatch,
    private readonly subjects: Versions<Subjects>,
    private readonly subject: Versions<Subject>,
  ) {
    this.calm = this.assessBoth(() => ({ budgets: [] }));
    const all = commonGuarantees(this.calm.old, this.calm.now);
    const harms = all.filter(({ kind, outcome }) => kind === 'outcome' && outcome !== 'stops');
    const afterCrash = this.assessBoth((side) => ({
      budgets: [nodeBudget(match.systems[side], 'crash', withoutVirtual(match.systems[side], subject[side].nodes), 1)],
    }));
    for (const isEased of [false, true]) {
      for (const { guarantee, old, now } of findWeakerGuarantees(harms, isEased ? swapSides(afterCrash) : afterCrash))
        if (old === true && now === false) this.shifted.set(guarantee.outcome as OutcomeName, isEased);
    }
    // If a harm now takes more or fewer failures, other requirements apply to it, so it is only compared as a whole.
    this.guarantees = all.filter(
      ({ kind, outcome }) => kind !== 'risk' && !(kind === 'requirement' && this.shifted.has(outcome as OutcomeName)),
    );
    this.risks = all.filter(({ kind }) => kind === 'risk');
  }

  private assess(side: Side, { budgets, cuts }: Faults): Assessment {
    const subjects = this.subjects[side];
    return subjects.engine.assess(this.subject[side].component, subjects.model(budgets, cuts));
  }

  private sayHarm(guarantee: Guarantee, when: string): void {
    this.reported.add(guarantee.outcome);
    this.say('worse', `${harmText(guarantee)} ${when}`);
  }

  describeChanges(): GoalChange[] {
    if (!this.withoutFaults()) this.singleZones();
    this.tolerances();
    if (!this.has('worse')) for (const model of this.match.systems.now.faultModels) this.combinations(model);
    if (this.isUndecided && !this.has('worse')) this.unknown('a search reached its limit');
    return this.changes;
  }

  private has(effect: Trend): boolean {
    return this.changes.some((change) => change.effect === effect);
  }

  private say(effect: Trend, predicate: string): void {
    this.changes.push({ effect, kind: 'survival', predicate });
  }

  /** What can't be compared counts as worse, unless the subject's nodes are still the same and in the same zones. */
  private unknown(reason: string): void {
    const { match, subject } = this;
    const layoutOf = (side: Side): string => {
      const { nodes } = match.systems[side];
      const places = subject[side].nodes.map(
        (node) => `${match.id(side, 'nodes', node)} ${match.id(side, 'zones', nodes[node]?.zone ?? -1)}`,
      );
      return `${places.sort()} ${this.subjects[side].engine.graph.components[subject[side].component]?.needs.map(thresholdsOf).sort()}`;
    };
    if (layoutOf('old') !== layoutOf('now')) this.say('worse', `may survive less than before, but dsys can't tell, because ${reason}`);
  }

  private assessBoth(choose: (side: Side) => Faults): Versions<Assessment> {
    return inBoth(sides, (side) => this.assess(side, choose(side)));
  }

  /** Those that are lost for certain. A search that gave up is a doubt, and what a version leaves unchecked is compared as a statement. */
  private listLost(guarantees: readonly Guarantee[], assessed: Versions<Assessment>): Guarantee[] {
    const weaker = [...findWeakerGuarantees(guarantees, assessed)];
    this.isUndecided ||= weaker.some(({ old }) => old === 'undecided');
    this.isUndecided ||= guarantees.some(
      ({ standingIn }) => standingIn(assessed.now) === 'undecided' && standingIn(assessed.old) !== false,
    );
    return weaker.flatMap(({ guarantee, old, now }) => (now === false && old !== 'undecided' ? guarantee : []));
  }

  private holdsIn(side: Side, guarantee: Guarantee, assessment: Assessment): boolean {
    const standing = guarantee.standingIn(assessment);
    if (standing !== 'undecided') return standing !== false;
    this.isUndecided ||= side === 'now';
    // Both defaults lean towards reporting nothing here, because `unknown` reports the doubt.
    return side === 'now';
  }

  private withoutFaults(): boolean {
    const lost = this.listLost(this.guarantees, this.calm);
    for (const each of lost) this.sayHarm(each, 'even if nothing fails');
    return lost.some(({ outcome }) => outcome === 'stops');
  }

  private singleZones(): void {
    const { systems } = this.match;
    const outages = this.assessZones();
    const name = (some: readonly ZoneOutage[]): string =>
      zonesText(
        systems.now,
        some.map(({ zone }) => zone),
      );
    for (const [outcome, same] of Map.groupBy(this.guarantees, (each) => each.outcome)) {
      const lost = outages.filter((outage) => this.listLost(same, outage).length > 0);
      if (outcome !== 'stops') {
        if (lost.length > 0) this.sayHarm(same[0] as Guarantee, `after the loss of ${name(lost)}`);
        continue;
      }
      if (lost.length > 0) this.say('worse', `no longer survive(s) the loss of ${name(lost)}`);
      const gained = outages.filter((outage) => this.isGained(same, outage));
      if (gained.length > 0) this.say('better', `now survive(s) the loss of ${name(gained)}`);
    }
  }

  /** Whether these faults broke one of the guarantees, and now break none. */
  private isGained(guarantees: readonly Guarantee[], assessed: Versions<Assessment>): boolean {
    const kept = guarantees.filter((each) => this.holdsIn('old', each, this.calm.old));
    const wasLost = [...findWeakerGuarantees(kept, swapSides(assessed))].some(({ now }) => now !== 'unchecked');
    return wasLost && guarantees.every((each) => this.holdsIn('now', each, assessed.now));
  }

  /** The zones in which either version has nodes, and the ducts, through which any route may lead. */
  private assessZones(): ZoneOutage[] {
    const { match } = this;
    const touched = inBoth(sides, (side) => new Set(this.zonesOf(side)));
    return match.systems.now.zones.flatMap(({ index }) => {
      const zone = { old: match.partner('now', 'zones', index) ?? -1, now: index };
      if (!touched.now.has(zone.now) && !touched.old.has(zone.old)) return [];
      const fail = (side: Side): Faults => ({ budgets: zone[side] < 0 ? [] : [outageBudget(match.systems[side], [zone[side]], 1)] });
      return { zone: index, ...this.assessBoth(fail) };
    });
  }

  private zonesOf(side: Side): number[] {
    const own = new Set(this.subject[side].nodes);
    return this.match.systems[side].zones
      .filter(({ nodes, links }) => links?.length || nodes.some((node) => own.has(node)))
      .map(({ index }) => index);
  }

  private survivesIn(side: Side, { items, kind }: Scope): (guarantee: Guarantee, count: number) => boolean {
    const { engine } = this.subjects[side];
    const modelOf = this.subjects[side].failing(kind, items[side]);
    return (guarantee, count) => this.holdsIn(side, guarantee, engine.assess(this.subject[side].component, modelOf(count)));
  }

  /** The number of failures that a guarantee tolerates: -1 if it never holds, and Infinity if it always does. */
  private toleranceIn(side: Side, scope: Scope): (guarantee: Guarantee) => number {
    const { length } = scope.items[side];
    const holds = this.survivesIn(side, scope);
    const isLarge = this.isLargeNetwork();
    return (guarantee) => {
      const survives = (count: number): boolean => holds(guarantee, count);
      if (isLarge) return mostSurvived(Math.min(length, 1), survives);
      if (survives(0) && survives(length)) return Infinity;
      // Few failures are the rule, however many nodes there are.
      return mostSurvived(length > fewFailures && !survives(fewFailures) ? fewFailures - 1 : length - 1, survives);
    };
  }

  private isLargeNetwork(): boolean {
    const { old, now } = this.subject;
    return now.deployment?.goal !== undefined && Math.max(old.nodes.length, now.nodes.length) > maxSearchedNetwork;
  }

  private tolerances(): void {
    const { match, subject } = this;
    const { systems } = match;
    const nodes: Scope = { noun: 'failed node', suffix: '', items: inBoth(subject, (each) => each.nodes), kind: 'crash' };
    const isWorse = this.compare(nodes, () => false);
    const byGroup = (side: Side) =>
      Map.groupBy(subject[side].nodes, (node) => match.id(side, 'groups', systems[side].nodes[node]?.group ?? -1));
    const groups = { old: byGroup('old'), now: byGroup('now') };
    const overall = once(() => this.guarantees.map(this.toleranceIn('now', nodes)));
    for (const [group, own] of isWorse || groups.now.size < 2 || this.isLargeNetwork() ? [] : groups.now) {
      const items = { old: groups.old.get(group) ?? [], now: own };
      // A further dependency is as good as the others if it tolerates a failure, and the total above hasn't dropped.
      const scope = { ...nodes, suffix: ` of \`${systems.now.groups[group]?.name}\``, items };
      // Each group still tolerates as many failures as all nodes together, so only one that tolerated more can be worse.
      const survived = this.survivesIn('old', scope);
      const hadMore = (count: number, at: number): boolean =>
        count < Infinity && survived(this.guarantees[at] as Guarantee, Math.min(count + 1, items.old.length));
      if (overall().some(hadMore)) this.compare(scope, (old, now) => now > old || (old === Infinity && now > 0));
    }
    if (
      subject.now.deployment &&
      !subject.now.deployment.goal &&
      systems.now.faultModels.some(({ budgets }) => budgets.some(({ kind }) => kind === 'byzantine'))
    ) {
      this.compare({ ...nodes, noun: 'Byzantine node', kind: 'byzantine' }, () => false);
    }
    const byLevel = (side: Side) =>
      Map.groupBy(this.zonesOf(side), (zone) => systems[side].zones[zone]?.domainKind ?? depthOf(systems[side], zone));
    const levels = { old: byLevel('old'), now: byLevel('now') };
    for (const [level, own] of levels.now) {
      const scope = { noun: `failed ${zoneNoun(systems.now.zones[own[0] ?? -1])}`, suffix: '', kind: 'outage' } as const;
      // Single zones have been compared by name, and nodes that are in no zone survive them all.
      this.compare(
        { ...scope, items: { old: levels.old.get(level) ?? [], now: own } },
        (old, now) => Math.min(old, now) < 1 || old === Infinity,
      );
    }
  }

  /** Reports a changed tolerance, and returns whether it is lower. */
  private compare(scope: Scope, isIgnored: (old: number, now: number) => boolean): boolean {
    const [before, after] = [this.toleranceIn('old', scope), this.toleranceIn('now', scope)];
    const measured = this.guarantees
      .map((each) => ({ guarantee: each, old: before(each), now: after(each) }))
      .filter(({ old, now }) => old >= 0 && now >= 0 && !isIgnored(old, now));
    const isStop = ({ guarantee }: (typeof measured)[number]): boolean => guarantee.outcome === 'stops';
    const lower = measured
      .filter((each) => compareTolerances(each) === 'worse')
      .sort((a, b) => Number(isStop(b)) - Number(isStop(a)) || a.now - b.now);
    const [worst] = lower;
    const failures = (count: number): string => `${counted(count, scope.noun, pluralOf(scope.noun))}${scope.suffix}`;
    if (worst !== undefined) {
      const { guarantee, old, now } = worst;
      if (!isStop(worst) && this.reported.has(guarantee.outcome)) return true;
      if (!isStop(worst)) this.sayHarm(guarantee, `with ${failures(now + 1)}`);
      else if (now === 0) this.say('worse', `no longer survive(s) a single ${scope.noun}${scope.suffix}`);
      else this.say('worse', `survive(s) only ${failures(now)}${old === Infinity ? '' : ` instead of ${old}`}`);
      return true;
    }
    const least = (side: Side): number => Math.min(...measured.filter(isStop).map((each) => each[side]));
    if (compareTolerances(inBoth(sides, least)) === 'better' && least('now') < Infinity)
      this.say('better', `survive(s) ${failures(least('now'))} instead of ${least('old') || 'none'}`);
    return false;
  }

  /** A fault model that isn't survived has one finding, however many of its combinations of faults are fatal. */
  private combinations(model: FaultModel): void {
    if (isExempt(this.subject.now.deployment ?? {}, model)) return;
    const assess = (faults: Faults): Versions<Assessment> =>
      this.assessBoth((side) => (side === 'now' ? faults : inOldVersion(this.match, faults)));
    const whole = assess(model);
    const listBroken = (side: Side, among: readonly Guarantee[]): Guarantee[] =>
      among.filter((each) => !this.holdsIn(side, each, whole[side]));
    // A risk that only the new version has is compared as a statement.
    const broken = [...listBroken('now', this.guarantees), ...listBroken('old', listBroken('now', this.risks))];
    if (broken.length === 0 || this.has('worse')) return;
    const combinations = combinationsWithin(this.match.systems.now, model, this.subject.now.nodes);
    for (const { budgets, cuts, text } of combinations ?? [{ ...model, text: `the faults of \`${model.name}\`` }]) {
      const [lost] = this.listLost(broken, assess({ budgets, cuts }));
      if (lost === undefined) continue;
      this.say('worse', lost.outcome === 'stops' ? `no longer survive(s) ${text}` : `${harmText(lost)} after ${text}`);
      return;
    }
    if (combinations === null) this.unknown(`\`${model.name}\` allows too many combinations of faults`);
  }
}

function compareTolerances(tolerated: Versions<number>): Trend | null {
  return compareValues(swapSides(tolerated));
}

/** "can now lose writes" */
function harmText({ outcome }: Guarantee): string {
  if (outcome === 'stays_down') return 'can now stay down permanently';
  const { predicate } = outcomes[outcome];
  return predicate.startsWith('can ')
    ? predicate.replace('can', 'can now')
    : `now ${predicate.replace(/^is/, '(is|are)').replace(/^risks/, 'risk(s)')}`;
}

function depthOf(system: System, zone: number): number {
  return zone < 0 ? 0 : 1 + depthOf(system, system.zones[zone]?.parent ?? -1);
}

function zonesText(system: System, zones: readonly number[]): string {
  return `${sharedNoun(system, zones)} ${eitherOf(zones.map((zone) => `\`${system.zones[zone]?.name}\``))}`;
}

/** The counts in a condition, without the nodes. */
function thresholdsOf(condition: Condition): string {
  return condition.kind === 'atleast' ? `${condition.count}(${condition.of.map(thresholdsOf).sort()})` : condition.kind;
}
