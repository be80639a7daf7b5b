/*
 * Finds the written values that no verdict depends on. Recording which values the checks read can't tell: lints and cache keys
 * read all of them. So each value is replaced by the two ends of its type, and the system is checked again.
 */

import { isUndecided } from '../../analysis/checks/undecided.ts';
import { once } from '../../base/once.ts';
import type { UnusedValues } from '../../findings/ignored-value.ts';
import type { Statement } from '../../findings/statement.ts';
import { externalRuns } from '../../language/model/external-runs.ts';
import { fingerprintOf } from '../../language/model/fingerprint.ts';
import { hasSources } from '../../language/model/sources.ts';
import type { System } from '../../language/model/system.ts';
import type { AttributeCode, ExplorationCode, ScenarioCode, SystemCode } from '../../language/model/system-code.ts';
import type { WrittenValue } from '../../language/model/written-values.ts';
import { canBeGap, isInfrastructure, listWrittenValues, replaceValues } from '../../language/model/written-values.ts';
import type { CheckedSystem } from '../api.ts';
import { deploymentCards } from '../cards.ts';
import { type CheckOptions, checkSystem, reportOf } from '../check.ts';
import { overviewOfCode } from '../overview.ts';
import { notCheckedIn, systemSummary } from '../summary.ts';
import type { RunChoice } from './left-out-values.ts';
import { keepLeftOut } from './left-out-values.ts';
import { estimateSetup, Variation } from './variation.ts';

/** The work for one system, in the units of `estimateCheck`. */
const maxWork = 4_000;

/**
 * Null if there is no verdict that could depend on a value, or if an error could hide its effect.
 * @param isForGaps whether only `unchecked` matters. The result is then also null if that is empty because all doubtful values count.
 */
export function findUnusedValues(
  code: SystemCode,
  { constants = {}, effort }: CheckOptions,
  isForGaps: boolean = false,
): UnusedValues | null {
  const quick = checkSystem(code, { constants, fixes: false, draws: false });
  const options: CheckOptions = { constants, fixes: false, draws: false, effort: quick.leftOpen ? effort : 1 };
  const checked = checkSystem(code, options);
  const { system } = checked;
  if (!system || !listStatements(checked).some(({ kind }) => kind === 'holds')) return null;
  const takesLong = observeVerdicts(quick) !== observeVerdicts(checked) || checked.findings.some(isUndecided);
  const trials = maxWork / (estimateCheck(system) + (takesLong ? 1_000 : 0));
  const sortOut = (values: readonly WrittenValue[]): { readonly unused: readonly WrittenValue[]; readonly untried: WrittenValue[] } => {
    const { ignored, untried } = new Variation(code, (version) => observeVerdicts(checkSystem(version, options)), trials).sortOut(values);
    return { unused: keepUnsimulated(ignored, code, system, constants), untried };
  };
  const written = listWrittenValues(code, system);
  if (isForGaps && sortOut(written.filter(canBeGap)).unused.length === 0) return null;
  const { unused, untried } = sortOut(written);
  // An expected or undecided finding can hide another, and an audit or a program brings facts of its own.
  const isCertain =
    !checked.leftOpen && !checked.findings.some(({ expected }) => expected) && !hasSources(system) && externalRuns(code).length === 0;
  const figures = new Variation(code, (version) => observeFigures(version, options), trials / 8);
  const faded = isCertain && trials >= 16 ? figures.confirm(unused) : [];
  const omissions = new Variation(code, (version) => observeVerdicts(checkSystem(version, options)), trials / 4);
  const isRemovable = (value: WrittenValue): boolean =>
    !value.word.required && !value.described.isDoubtful && !omissions.isExhausted && omissions.ignores([value], ['omitted']);
  return {
    faded: faded.map((value) => ({ ...value.described, isRemovable: isRemovable(value) })),
    unchecked: keepUnnamed(unused, code, options).map(({ described }) => described),
    untried: untried.length,
  };
}

/** Roughly the milliseconds of a check. It is computed from sizes, so that the result is the same on every machine. */
function estimateCheck(system: System): number {
  const { services, deployments, faultModels, traffic, workloads } = system;
  const subjects = services.length * (traffic ? 3 : 1) + 3 * deployments.length;
  return 10 + 15 * workloads.length + (estimateSetup(system) + subjects) * Math.max(1, faultModels.length);
}

function listStatements(checked: CheckedSystem): Statement[] {
  return systemSummary(reportOf(checked.code.uri, '', [], [checked]), checked, { scenarios: 'apart' });
}

function observeVerdicts(checked: CheckedSystem): string {
  const problems = checked.findings.filter(({ severity, expected }) => expected || severity === 'error' || severity === 'warning');
  // An `accept unchecked` line that has lost its gap would add a warning to the claims.
  const bare = { ...checked, code: { ...checked.code, acceptedGaps: [] } };
  const claims = listStatements(bare).filter(({ kind }) => kind !== 'assumed' && kind !== 'not-checked');
  return fingerprintOf([problems.map(({ code, message, numbers }) => [code, message, numbers]), claims.map(({ text }) => text)]);
}

/** What `dsys analyze` and hovers show. */
function observeFigures(code: SystemCode, options: CheckOptions): string {
  const { rows, downtime, load, coalitions, topology } = overviewOfCode(code, options);
  return fingerprintOf([rows, downtime, load, coalitions, topology, [...deploymentCards(code, options)]]);
}

function keepUnsimulated(
  values: readonly WrittenValue[],
  code: SystemCode,
  system: System,
  constants: RunChoice['constants'],
): readonly WrittenValue[] {
  if (externalRuns(code).length > 0) return [];
  const played = { ...code, scenarios: [...code.scenarios, ...code.explorations.map(convertToScenario)], explorations: [] };
  return played.scenarios.reduce(
    (left, { name }) => keepLeftOut(left, system, { code: played, constants, scenario: name, seed: 1 }),
    values,
  );
}

/** The explorer and the simulator have one semantics, so a run of the same calls shows which values count. */
function convertToScenario(exploration: ExplorationCode): ScenarioCode {
  const { span } = exploration;
  const duration: AttributeCode = { name: 'duration', span, value: { kind: 'literal', value: 10e9, type: { kind: 'Duration' }, span } };
  return { ...exploration, attributes: [duration], vary: [], actions: [], expectations: [] };
}

/** The doubtful values that open no gap of their own. Others are left out meanwhile, because two values can open the same one. */
function keepUnnamed(unused: readonly WrittenValue[], code: SystemCode, options: CheckOptions): WrittenValue[] {
  const optional = unused.filter(({ list }) => isInfrastructure(list.owner));
  const observeGaps = (kept: readonly WrittenValue[]): string[] => {
    const others = optional.filter((value) => !kept.includes(value));
    const checked = checkSystem(replaceValues(code, others, 'omitted'), options);
    return notCheckedIn(checked, 'apart').map(({ gap }) => fingerprintOf(gap));
  };
  const without = once(() => observeGaps([]));
  const doubtful = unused.filter(canBeGap);
  const alike = Map.groupBy(doubtful, ({ word, list }) => (word.everyday === 'uptime' ? list.owner.kind : word));
  return [...alike.values()].filter((same) => observeGaps(same).every((gap) => without().includes(gap))).flat();
}
