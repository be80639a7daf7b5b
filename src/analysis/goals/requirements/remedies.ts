import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Requirement } from '../../../language/model/code.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { equalValues } from '../../../language/model/value-operations.ts';
import { asksForFlow, parametersOf } from '../../facts/mentions.ts';
import type { BrokenRequirement } from '../../fixes/directions.ts';
import type { FixDirection, FixTrials } from '../../fixes/fixes.ts';
import { helpWith } from '../../fixes/fixes.ts';
import type { HarmCheck } from '../../fixes/harm.ts';
import type { Advice } from '../../harms/accept-lines.ts';
import { isExcusedFinding } from '../../needs/judged-by-goals.ts';
import { modelsOf } from '../../rules/fault-models.ts';
import { quorumsThatCannotForm } from '../../rules/unformable-quorums.ts';
import type { CheckFindings } from '../../scorecard/check-findings.ts';
import { helpfulSettings } from './helpful-settings.ts';

/** Collects the violated requirements of all deployments, and finds the smallest changes that fix them. */
export class Violations {
  private readonly all: Failed[] = [];
  private readonly shown: Failed[] = [];
  /** A finding that a `survives` line excuses has no fixes, until a service that misses its goal asks for them. */
  private readonly excused = new Map<Finding, Failed>();
  private readonly searched = new Map<Failed, Partial<Finding>>();

  constructor(private readonly report: CheckFindings) {}

  add(failure: Failed, wantsFixes: boolean): void {
    const { report, shown } = this;
    this.all.push(failure);
    if (!wantsFixes || report.isAccepted(failure.finding)) return;
    if (isExcusedFinding(report.card.system, failure.finding)) {
      this.excused.set(failure.finding, failure);
      return;
    }
    if (shown.length === 0) report.remedies.push((trials) => this.addFixes(trials));
    shown.push(failure);
  }

  withFixes(finding: Finding, trials: FixTrials): Finding {
    const failure = this.excused.get(finding);
    return { ...this.report.current(finding), ...(failure && this.search(failure, trials)) };
  }

  private addFixes(trials: FixTrials): void {
    const rank = ({ broken }: Failed): number => Number(isCostly(trials.system, broken));
    // Costly requirements come last, so that they don't use up the work budget of the others.
    for (const failure of this.shown.toSorted((a, b) => rank(a) - rank(b)))
      this.report.amend(failure.finding, this.search(failure, trials));
  }

  private search(failure: Failed, shared: FixTrials): Partial<Finding> {
    const { all } = this;
    const { deployment, model } = failure.broken;
    const trials = shared.withBudget('requirements');
    if (trials.defers(this.shown.length)) return {};
    return getOrInsert(this.searched, failure, () => {
      const same = all.filter(({ broken }) => broken.deployment === deployment && broken.model === model);
      const beside = same.filter((other) => other !== failure && !isCostly(trials.system, other.broken));
      return searchedFor(trials, failure, { all, beside, work: isCostly(trials.system, failure.broken) ? flowWork : 0 });
    });
  }
}

interface Surroundings {
  readonly all: readonly Failed[];
  /** Fixes that resolve these too are preferred, because fixing them one by one can reach a dead end. */
  readonly beside: readonly Failed[];
  readonly work: number;
}

function searchedFor(trials: FixTrials, failure: Failed, { all, beside, work }: Surroundings): Partial<Finding> {
  const { system } = trials;
  const { broken } = failure;
  const isFixed = (tried: System, each: Failed): boolean =>
    each.formless === null ? holds(tried, each, trials.harm) : forms(tried, each, trials.harm);
  // A fix for liveness leaves the settings of a violated safety requirement alone, unless it restores that safety too.
  const unsafe = all.filter((other) => isSafety(system, other));
  // If a threshold is too low for safety, more members would only give an attacker more to choose from.
  const first = isSafety(system, failure)
    ? []
    : beside.filter((other) => isSafety(system, other) && sharesThreshold(system, failure, other));
  // Against Byzantine members, a size that is only live or only safe doesn't pass.
  const byzantineFailures =
    isByzantineFailure(failure) && !beside.some(({ trustsAll }) => trustsAll) ? beside.filter(isByzantineFailure) : [];
  const found = trials.find(
    failure.listDirections(trials),
    (tried) =>
      isFixed(tried, failure) &&
      (tried.nodes.length <= system.nodes.length || byzantineFailures.every((other) => isFixed(tried, other))) &&
      first.every((other) => isFixed(tried, other)) &&
      (isSafety(system, failure) || unsafe.every((other) => isFixed(tried, other) || !isRetuned(system, tried, other))),
    work,
    (tried) => beside.filter((other) => isFixed(tried, other)).length,
    beside.length,
    (tried) =>
      stops(failure) && (beside.some((other) => stops(other) && !isFixed(tried, other)) || stopsForLong(tried, broken, trials.harm))
        ? 'not enough on its own: the deployment can still stop'
        : null,
  );
  if (found.length === 0 && first.length > 0) return { help: safetyFirstHelp };
  if (found.length === 0 && !trials.isComplete) return {};
  if (found.length === 0) {
    const settings = helpfulSettings(trials, broken.deployment, failure.listSettings?.() ?? [], (tried) => isFixed(tried, failure));
    return settings ?? failure.adviseUnfixed?.() ?? {};
  }
  const fixes = found.filter(({ edits }) => edits.length > 0);
  return { ...(fixes.length > 0 && { fixes }), ...helpWith(found) };
}

function hasByzantineNodes({ finding: { witness } }: Failed): boolean {
  return witness !== undefined && 'byzantine' in witness && witness.byzantine.length > 0;
}

/** The witness of disjoint quorums lists the quorums instead of faults. */
function isByzantineFailure(failed: Failed): boolean {
  return hasByzantineNodes(failed) || failed.finding.code === 'DS3003';
}

function stops({ finding }: Failed): boolean {
  return finding.outcomes?.includes('stops') === true;
}

function stopsForLong(tried: System, { deployment, model }: BrokenRequirement, harm: HarmCheck): boolean {
  const changed = tried.deployments[deployment.index];
  const faults = tried.faultModels.find(({ name }) => name === model?.name);
  return (
    changed !== undefined &&
    faults !== undefined &&
    harm
      .engineOf(tried)
      .rulesOf(changed, faults)
      .harms.some(({ cause }) => cause.kind === 'disruption')
  );
}

/** The relative cost of a trial for a clause about load or messages, which has to run handlers. Expanding a system costs 1. */
const flowWork = 10;

function isCostly(system: System, { deployment, requirement }: BrokenRequirement): boolean {
  const protocol = system.protocols[deployment.protocol];
  return protocol !== undefined && requirement !== null && asksForFlow(protocol.requirements[requirement], protocol, system);
}

export interface Failed {
  /** The keys of the violations that this failure accounts for. */
  readonly keys: string[];
  readonly finding: Finding;
  readonly broken: BrokenRequirement;
  readonly listDirections: (trials: FixTrials) => FixDirection[];
  /** The quorum system that cannot form; null for a requirement that does not hold. */
  readonly formless: string | null;
  /** Whether the violated clause rules out any Byzantine member. */
  readonly trustsAll?: boolean;
  /** Whether the time to send a message causes it. A fix must then satisfy the upper bound too. */
  readonly isOfSize?: boolean;
  /** The advice if no fix is found. */
  readonly adviseUnfixed?: () => Advice | null;
  /** The settings that this advice may name. */
  readonly listSettings?: () => readonly string[];
}

export function violationKey(deployment: number, model: FaultModel | null, requirement: number): string {
  return `${deployment}/${model?.name ?? ''}/${requirement}`;
}

/** Whether the requirement holds in a tried system, under every fault model that it failed under. */
function holds(tried: System, { broken, keys, isOfSize }: Failed, harm: HarmCheck): boolean {
  const { requirement } = broken;
  const deployment = tried.deployments[broken.deployment.index];
  if (deployment === undefined || requirement === null) return false;
  const wanted = requirementOf(tried, deployment.index, requirement);
  const models = modelsOf(tried).filter((model) => keys.includes(violationKey(deployment.index, model, requirement)));
  return (
    wanted !== undefined &&
    models.length > 0 &&
    models.every((model) => {
      const outcome = harm.engineOf(tried).rulesOf(deployment, model).evaluate(wanted);
      return outcome.holds === true && !(isOfSize && outcome.sized?.isProved === false);
    })
  );
}

/** Whether the quorum system can form in a tried system, and the requirements that failed for lack of it now hold. */
function forms(tried: System, { broken, formless, keys }: Failed, harm: HarmCheck): boolean {
  const deployment = tried.deployments[broken.deployment.index];
  if (deployment === undefined) return false;
  const requirements = tried.protocols[deployment.protocol]?.requirements ?? [];
  return modelsOf(tried).every((model) => {
    const rules = harm.engineOf(tried).rulesOf(deployment, model);
    if (quorumsThatCannotForm(rules.facts).some((name) => name === formless)) return false;
    return requirements.every(
      (requirement, index) => !keys.includes(violationKey(deployment.index, model, index)) || rules.evaluate(requirement).holds === true,
    );
  });
}

function isSafety(system: System, { broken }: Failed): boolean {
  return requirementOf(system, broken.deployment.index, broken.requirement ?? -1)?.kind === 'safety';
}

const safetyFirstHelp = 'Fix the safety problem of this deployment first. Adding members would keep it running, but leave it unsafe.';

/** Whether Byzantine members violate a safety requirement that depends on a parameter of the other failed requirement. */
function sharesThreshold(system: System, { broken }: Failed, unsafe: Failed): boolean {
  const protocol = system.protocols[broken.deployment.protocol];
  if (protocol === undefined || broken.requirement === null || unsafe.broken.requirement === null) return false;
  if (!hasByzantineNodes(unsafe)) return false;
  const parameters = parametersOf(protocol, unsafe.broken.requirement);
  return [...parametersOf(protocol, broken.requirement)].some((name) => parameters.has(name));
}

/** Whether a tried system has the same nodes, but another value for a parameter on which the failed requirement depends. */
function isRetuned(system: System, tried: System, { broken: { deployment, requirement } }: Failed): boolean {
  const protocol = system.protocols[deployment.protocol];
  if (protocol === undefined || requirement === null || tried.nodes.length !== system.nodes.length) return false;
  const parameters = parametersOf(protocol, requirement);
  const changed = tried.deployments[deployment.index]?.arguments ?? [];
  return deployment.arguments.some(({ name, value }, index) => parameters.has(name) && !equalValues(value, changed[index]?.value ?? value));
}

function requirementOf(system: System, deployment: number, index: number): Requirement | undefined {
  return system.protocols[system.deployments[deployment]?.protocol ?? -1]?.requirements[index];
}
