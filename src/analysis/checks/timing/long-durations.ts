import type { Span } from '../../../base/source.ts';
import { formatDuration } from '../../../base/units.ts';
import { ifDecided, Work } from '../../../base/work.ts';
import type { Finding } from '../../../findings/finding.ts';
import { largestInt } from '../../../language/model/arithmetic.ts';
import { deploymentEnvironment } from '../../../language/model/environment.ts';
import { EvaluationError, evaluate } from '../../../language/model/evaluate/evaluate.ts';
import { listRunning } from '../../../language/model/network-goal.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { takingPart } from '../../../language/model/uses.ts';
import type { WorkloadCall } from '../../../language/model/workload.ts';
import { workloadsOf } from '../../facts/cost/known-nodes.ts';
import { flowProfile, followsConnections } from '../../facts/cost/profile.ts';
import { findPatience, type Trial, tryDeployment } from '../../facts/cost/trial.ts';
import { effectsOf } from '../../facts/timer-code.ts';
import { delayAt, durationRange } from '../../facts/timer-durations.ts';
import { deploymentName } from '../../wording/words.ts';
import type { SystemUnderCheck } from '../system-check.ts';

/** A duration among the arguments of a deployment, or the time of one of its timers. */
interface NamedDuration {
  readonly name: string;
  readonly time: number;
  /** Null unless the `run` line has it. */
  readonly span: Span | null;
}

export interface Stall extends NamedDuration {
  /** Whether the calls get an error instead of no answer. */
  readonly getsErrors: boolean;
}

/** The work limit of a trial: some 150,000 events. */
const workOfTrial = 30_000_000;

/** Protocols multiply their durations, but hardly by enough to take a shorter one than this out of range. */
const longDuration = 1800e9;

function tryOut(system: System, deployment: Deployment, { shouldStop }: SystemUnderCheck): Trial | null {
  if (system.protocols[deployment.protocol]!.isExternal) return null;
  return ifDecided(() => tryDeployment(system, deployment, new Work(workOfTrial, shouldStop)));
}

/** The longest duration of at least this time. One that the user has written comes first. */
function pickLongest(durations: readonly NamedDuration[], least: number): NamedDuration | undefined {
  const long = durations.filter(({ time }) => time >= least).sort((a, b) => b.time - a.time);
  return long.find(({ span }) => span !== null) ?? long[0];
}

function listArguments(system: System, deployment: Deployment): NamedDuration[] {
  const { parameters } = system.protocols[deployment.protocol]!;
  return deployment.arguments.flatMap(({ name, value, span }): NamedDuration | [] => {
    const type = parameters.find((each) => each.name === name)?.type;
    const isDuration = type !== undefined && ('of' in type ? type.of : type).kind === 'Duration';
    return isDuration ? { name, span, time: delayAt(value, 'high') ?? 0 } : [];
  });
}

function listTimers(system: System, deployment: Deployment): NamedDuration[] {
  const sets = new Set(effectsOf(system.protocols[deployment.protocol]!).flatMap((effect) => effect.sets));
  return [...sets].map(({ timer, delay }) => ({ name: timer, span: null, time: durationRange(system, deployment, delay)?.longest ?? 0 }));
}

/** If a call is hardly ever answered in time, a duration that is longer than its clients wait. */
export function findStall(checked: SystemUnderCheck, system: System, call: WorkloadCall): Stall | null {
  const deployment = system.deployments[call.deployment]!;
  if (call.timeout === null || followsConnections(system, deployment)) return null;
  const durations = takingPart(system, deployment).flatMap((part) => [...listArguments(system, part), ...listTimers(system, part)]);
  const duration = pickLongest(durations, findPatience(call));
  // A requirement that breaks without faults names the cause itself.
  if (duration === undefined || checked.engine.rulesOf(checked.system.deployments[call.deployment]!, null).violations.length > 0)
    return null;
  const at = workloadsOf(system, deployment)
    .flatMap(({ calls }) => calls)
    .indexOf(call);
  const stall = tryOut(system, deployment, checked)?.stalled.find((each) => each.at === at);
  // Errors can be intended, so they only count together with an unusual duration.
  if (stall === undefined || (stall.getsErrors && (duration.span === null || duration.time < longDuration))) return null;
  // The calls of a trial all miss a cache.
  const profile = ifDecided(() => flowProfile(system, deployment, { work: new Work(workOfTrial, checked.shouldStop) }));
  return profile?.calls[at]?.isCached ? null : { ...duration, getsErrors: stall.getsErrors };
}

/** DS2001: what a protocol computes from a long duration is out of range, so that its runs stop. */
export function overflowingDurations(checked: SystemUnderCheck): Finding[] {
  const { system } = checked;
  return listRunning(system).flatMap((deployment): Finding | [] => {
    const duration = pickLongest(listArguments(system, deployment), longDuration);
    if (!duration?.span) return [];
    const failure = findDeadlineError(system, deployment) ?? tryOut(system, deployment, checked)?.failure;
    if (!failure) return [];
    return {
      code: 'DS2001',
      severity: 'warning',
      span: duration.span,
      message: `Runs of ${deploymentName(system, deployment)} stop with an error while \`${duration.name}\` is ${formatDuration(duration.time)}: ${failure}.`,
      help: `Shorten \`${duration.name}\`. No duration that the protocol computes may exceed 104 days.`,
    };
  });
}

/** A trial leaves out the properties. */
function findDeadlineError(system: System, deployment: Deployment): string | null {
  const { eventualities, responses, persistences } = system.protocols[deployment.protocol]!;
  const deadlines = [...[...eventualities, ...responses].map(({ within }) => within), ...persistences.map(({ after }) => after)];
  const environment = deploymentEnvironment(system, deployment);
  try {
    const isTooLong = deadlines.some((deadline) => deadline && (evaluate(deadline, environment) as number) > largestInt);
    return isTooLong ? 'the deadline of a property is out of range' : null;
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    return error.kind === 'error' ? error.message : null;
  }
}
