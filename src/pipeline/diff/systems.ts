import { isRisk } from '../../analysis/engine/index.ts';
import { componentOf } from '../../analysis/needs/service-graph.ts';
import { isUnchanged } from '../../analysis/scorecard/units/units.ts';
import { contains } from '../../base/source.ts';
import type { Versions } from '../../base/versions.ts';
import { inBoth } from '../../base/versions.ts';
import type { Finding } from '../../findings/finding.ts';
import { type OutcomeName, outcomesOf } from '../../findings/outcomes.ts';
import type { NamedHarm, Statement } from '../../findings/statement.ts';
import { bandwidthChanges } from './bandwidth.ts';
import type { LocalChange } from './change.ts';
import { backupChanges } from './copies.ts';
import { costChanges } from './cost.ts';
import { acceptanceChanges, declarationChanges } from './declarations.ts';
import { demandChanges } from './demands.ts';
import { faultModelChanges } from './fault-models.ts';
import { specificationGrowth } from './finding-growth.ts';
import { findingChanges, type Growth, type KnownFinding, type LeveledFinding } from './findings.ts';
import { linkChanges } from './links.ts';
import { mapChanges } from './maps.ts';
import { migrationChanges, pairedMigrations } from './migrations.ts';
import { listWeakerGoals } from './network-goals.ts';
import { scenarioChanges } from './scenarios.ts';
import { statementChanges } from './statements.ts';
import { commonSubjects, folded, listGoalChanges, type SubjectChange, type Subjects, subjectsOf } from './subjects.ts';
import { SurvivalTrials } from './survival.ts';
import { declarationLists, nameOfItem, type Side, SystemMatch, type SystemVersion } from './system-match.ts';

/** A system with the results of its check. */
export interface CheckedVersion extends SystemVersion {
  /** Findings with a shared cause aren't merged. */
  readonly findings: readonly LeveledFinding[];
  readonly statements: readonly Statement[];
}

/** Everything that differs between two versions of a system. */
export function systemChanges(versions: Versions<CheckedVersion>, effort: number): LocalChange[] {
  const match = new SystemMatch(versions);
  const { deleted } = pairedMigrations(match);
  // The findings and gaps of a deleted migration disappear with it, which is no improvement.
  const remains = ({ span: place, gap }: Pick<Statement, 'span' | 'gap'>): boolean =>
    !deleted.some(({ name, span }) => contains(span, place) || (gap?.name === 'change' && gap.subjects.includes(name)));
  const known = (side: Side): KnownFinding[] =>
    versions[side].findings
      .filter(({ finding }) => side === 'now' || remains(finding))
      .map((each) => ({ ...each, ...identityOf(match, side, each.finding) }));
  const groupOf = (name: string): string => name.replace(/\[(\d+|".*")\]$/, '');
  const isSame = (old: string, now: string): boolean => match.renames.get(groupOf(old))?.has(groupOf(now)) ?? old === now;
  const subjects = subjectsOf(match, effort);
  const persists = (harm: NamedHarm | undefined): boolean => harm !== undefined && stillHappens(match, subjects.now, harm);
  const hasSameNames = keepsNames(match);
  const growthOf: Growth = (pair) => specificationGrowth(pair, hasSameNames);
  const codes = inBoth(versions, ({ code }) => code);
  const findings = findingChanges({ old: known('old'), now: known('now') }, growthOf, (old) => persists(harmOf(old)), codes);
  const { changes, shifts } = behaviorChanges(match, subjects);
  const reported = [
    ...findings,
    ...statementChanges(
      { old: versions.old.statements.filter(remains), now: versions.now.statements },
      isSame,
      findings,
      ({ risk }) => persists(risk),
      (old, now) => spreads(match, old, now),
    ),
  ];
  const ofMaps = mapChanges(match);
  const declared = [
    ...declarationChanges(match),
    ...listWeakerGoals(match),
    ...ofMaps,
    ...linkChanges(match, ofMaps.length > 0),
    ...demandChanges(match),
    ...bandwidthChanges(match),
    ...faultModelChanges(match),
    ...backupChanges(match),
    ...scenarioChanges(match),
    ...migrationChanges(match, versions.old.findings),
  ];
  const isAccepting = reported.some(({ kind, effect }) => kind === 'accepted' && effect === 'worse');
  // A problem also disappears if the line that revealed it is deleted.
  const mayBeHidden = declared.some(({ effect }) => effect === 'worse');

  const isNeutral = (change: LocalChange): boolean =>
    (mayBeHidden && change.effect === 'better') || shifts.some((shift) => outweighs(shift, change));
  return [
    ...changes,
    ...reported.map((change): LocalChange => (isNeutral(change) ? { ...change, effect: 'neutral' } : change)),
    ...(isAccepting ? [] : acceptanceChanges(match)),
    ...declared,
    ...costChanges(match.systems),
  ];
}

/** A harm that one failed node causes in only one of the versions. With `isEased`, that is the old one. */
interface Shift {
  readonly deployment: string | undefined;
  readonly outcome: OutcomeName;
  readonly isEased: boolean;
}

/** A risk is neither better nor worse if the other version has its harm for certain. */
function outweighs({ deployment, outcome, isEased }: Shift, { risk, effect, kind }: LocalChange): boolean {
  if (risk === undefined || kind !== 'finding' || risk.deployment !== deployment) return false;
  return risk.outcomes.every((each) => each === outcome) && isEased === (effect === 'worse');
}

/** Whether a risk now applies under a fault model that was free of it. */
function spreads(match: SystemMatch, old: NamedHarm, now: NamedHarm): boolean {
  return match.systems.old.faultModels.some(({ name }, index) => {
    const partner = match.systems.now.faultModels[match.partner('old', 'faultModels', index) ?? -1];
    return partner !== undefined && now.faultModels.includes(partner.name) && !old.faultModels.includes(name);
  });
}

function harmOf({ deployment, outcomes, faultModel }: Finding): NamedHarm | undefined {
  return deployment !== undefined && outcomes ? { deployment, outcomes, faultModels: [faultModel ?? null] } : undefined;
}

/** Whether the new version has all outcomes of an old harm, for whatever cause. Its report is then gone, but nothing is better. */
function stillHappens(match: SystemMatch, { engine, system }: Subjects, { deployment, outcomes, faultModels }: NamedHarm): boolean {
  const { old } = match.systems;
  const index = match.partner(
    'old',
    'deployments',
    old.deployments.findIndex(({ called }) => called === deployment),
  );
  if (index === undefined) return false;
  return faultModels.every((name) => {
    const model = match.partner(
      'old',
      'faultModels',
      old.faultModels.findIndex((each) => each.name === name),
    );
    const { harms } = engine.assess(componentOf(system, { index }), system.faultModels[model ?? -1] ?? null);
    const left = outcomesOf(harms.filter((harm) => !isRisk(harm)));
    return outcomes.every((outcome) => left.includes(outcome));
  });
}

function behaviorChanges(match: SystemMatch, subjects: Versions<Subjects>): { changes: LocalChange[]; shifts: Shift[] } {
  const shifts: Shift[] = [];
  const all = commonSubjects(match, subjects).flatMap((subject): SubjectChange[] => {
    const components = inBoth(subject, ({ component }) => component);
    if (isUnchanged(match.systems, components)) return [];
    const trials = new SurvivalTrials(match, subjects, subject);
    const survival = trials.describeChanges();
    for (const [outcome, isEased] of trials.shifted) shifts.push({ deployment: subject.now.deployment?.called, outcome, isEased });
    const trend = (['worse', 'better'] as const).find((each) => survival.some(({ effect }) => effect === each)) ?? null;
    return [...survival, ...listGoalChanges(match, subjects, subject, trend)].map((change) => ({ ...change, subject: subject.now }));
  });
  // The figures of a service include those of its deployments, so these are only shown if they alone got worse.
  const isRepeated = ({ kind, effect, subject, predicate }: SubjectChange): boolean =>
    subject.deployment !== null &&
    kind !== 'survival' &&
    !all.some((other) => other.subject.deployment === null && other.predicate === predicate) &&
    (effect === 'worse'
      ? all.some((other) => other.subject.deployment === null && other.kind === kind && other.effect === effect)
      : match.systems.now.services.length > 0);
  return {
    changes: folded(
      all.filter((change) => !isRepeated(change)),
      match.systems.now.copies,
    ),
    shifts,
  };
}

/** Whether the declarations that both versions have are in the same order and have the same names. */
function keepsNames(match: SystemMatch): boolean {
  const namesIn = (side: Side): string[] =>
    declarationLists.flatMap((list) =>
      match.systems[side][list].map(nameOfItem).filter((_, at) => match.partner(side, list, at) !== undefined),
    );
  return match.systems.old.name === match.systems.now.name && `${namesIn('old')}` === `${namesIn('now')}`;
}

/** A finding is about the service or deployment that it names, or else about the declaration in which it lies. */
function identityOf(
  match: SystemMatch,
  side: Side,
  { code, span, service, faultModel, witness }: Finding,
): Pick<KnownFinding, 'subject' | 'faults'> {
  const system = match.systems[side];
  // A restart cycle is reported once, for the first service and fault model that reveal it.
  if (code === 'DS3905') return { subject: 'system', faults: null };
  if (code === 'DS3950') {
    const outages = witness?.kind === 'fault-set' ? witness.outages : [];
    const zones = system.zones.filter(({ name }) => outages.includes(name)).map(({ index }) => match.id(side, 'zones', index));
    return { subject: `migration ${zones.sort()}`, faults: null };
  }
  const model = system.faultModels.findIndex(({ name }) => name === faultModel);
  const faults = model < 0 ? null : match.id(side, 'faultModels', model);
  const named = system.services.findIndex(({ name }) => name === service);
  if (named >= 0) return { subject: `services ${match.id(side, 'services', named)}`, faults };
  for (const list of declarationLists) {
    // Nested zones follow their parents.
    const index = system[list].findLastIndex((item) => contains(item.span, span));
    if (index >= 0) return { subject: `${list} ${match.id(side, list, index)}`, faults };
  }
  return { subject: 'system', faults };
}
