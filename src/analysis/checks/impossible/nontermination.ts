import { WeakMemo } from '../../../base/memo.ts';
import { listed } from '../../../base/units.ts';
import { ifDecided } from '../../../base/work.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { ProtocolCode, Statement } from '../../../language/model/code.ts';
import { problems } from '../../../language/model/problems.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { draws, expressionsOf } from '../../../language/model/walk.ts';
import { type FaultSet, noFaults, unresponsive } from '../../../theory/quorums/fault-sets.ts';
import { subexpressions } from '../../facts/expressions.ts';
import { timingFixes } from '../../fixes/timing-fixes.ts';
import type { FixSearch } from '../../scorecard/check-findings.ts';
import { faultSetWitness } from '../../wording/witnesses.ts';
import { deploymentName, faultPhrase, noDelayLimit } from '../../wording/words.ts';
import { contentsOf } from '../lint/contents.ts';
import type { SystemUnderCheck } from '../system-check.ts';
import { type CheckLimits, lastingFacts } from './lasting-faults.ts';

/**
 * DS3701: the FLP impossibility result (Fischer, Lynch & Paterson 1985). No deterministic protocol guarantees that
 * consensus terminates in an asynchronous system if one member may crash. The check skips randomized protocols and
 * problems that are solvable there, such as registers, reliable broadcast and convergent data.
 */
export function nonterminatingRuns(checked: SystemUnderCheck): Finding[] {
  const { system, withFixes } = checked;
  const findings: Finding[] = [];
  for (const deployment of system.deployments) {
    const met = nonterminationOf(checked, system, deployment);
    if (met === null) continue;
    const { title, source, models, faults } = met;
    const name = deploymentName(system, deployment);
    const under = listed(models);
    const search: FixSearch = (trials) =>
      trials.find([{ candidates: timingFixes(checked.code, system, deployment, new Set()), monotone: false }], (tried) => {
        const same = tried.deployments[deployment.index];
        if (same === undefined || nonterminationOf(checked, tried, same) !== null) return false;
        return tried.faultModels.every((model) => trials.harm.engineOf(tried).rulesOf(same, model).isSound);
      });
    findings.push(
      withFixes(search, (fixes) => ({
        code: 'DS3701',
        severity: 'warning',
        span: deployment.nameSpan,
        message: `${name} may never finish: no deterministic protocol always solves ${title} if messages can take any time and one member can fail permanently, which ${under} ${models.length === 1 ? 'allows' : 'allow'}.`,
        why:
          'No member can tell a crashed member from a slow one. So every such protocol has a run that loses no message and still never decides. ' +
          'Safety is not affected: it can hold in every run.',
        help:
          (system.timing.span === null ? 'Without a `timing`, the system is asynchronous. ' : '') +
          'Use randomness, so that the protocol finishes with probability 1. If your network does limit message delay, state the limit: `timing partially_synchronous`.',
        source,
        notes: [`One failure is enough, for example if ${faultPhrase(system, faults)}.`],
        labels: solvesLabel(system, deployment),
        witness: faultSetWitness(system, faults),
        fixes,
        sharedCause: noDelayLimit(system),
        numbers: { members: deployment.members.length },
      })),
    );
  }
  return findings;
}

function solvesLabel(system: System, deployment: Deployment): Finding['labels'] {
  const solves = system.protocols[deployment.protocol]?.solves ?? [];
  const forbidden = solves.find(({ problem }) => problems[problem].impossibleWithoutTiming !== null);
  return forbidden === undefined ? [] : [{ span: forbidden.span, message: 'the problem to solve' }];
}

export interface Nontermination {
  readonly title: string;
  readonly source: string;
  /** The names of the fault models that allow a permanent failure. */
  readonly models: readonly string[];
  readonly faults: FaultSet;
}

/** Explains why termination can't be guaranteed, or returns null if the FLP result doesn't apply. */
export function nonterminationOf(checked: CheckLimits, system: System, deployment: Deployment): Nontermination | null {
  const protocol = system.protocols[deployment.protocol];
  if (protocol === undefined || system.timing.model !== 'asynchronous' || deployment.members.length < 2 || isRandomized(protocol))
    return null;
  for (const { problem } of protocol.solves) {
    const { impossibleWithoutTiming: source, title } = problems[problem];
    if (source === null) continue;
    const models: string[] = [];
    let faults: FaultSet | null = null;
    for (const model of system.faultModels) {
      const facts = lastingFacts(checked, system, deployment, model);
      const most = ifDecided(() => facts.family.maximum(unresponsive, deployment.members, facts.work()));
      if (most === null || most.value < 1) continue;
      models.push(model.name);
      faults ??= one(most.faults);
    }
    if (faults !== null) return { title, source, models, faults };
  }
  return null;
}

/** Reduces a fault set to a single fault, which is all that the result needs. */
function one(faults: FaultSet): FaultSet {
  const [crashed] = faults.crashed;
  if (crashed !== undefined) return { ...noFaults, crashed: [crashed] };
  const [outage] = faults.outages;
  if (outage !== undefined) return { ...noFaults, outages: [outage] };
  const [byzantine] = faults.byzantine;
  if (byzantine !== undefined) return { ...noFaults, byzantine: [byzantine] };
  return { ...noFaults, omitting: faults.omitting.slice(0, 1) };
}

const coins = new WeakMemo<ProtocolCode, boolean>();

/** Whether the protocol is randomized: it uses `random` or `choose` anywhere other than in the duration of a timer. */
export function isRandomized(protocol: ProtocolCode): boolean {
  const isDrawing = (statement: Statement): boolean =>
    statement.kind !== 'set-timer' && expressionsOf(statement).flatMap(subexpressions).some(draws);
  return coins.get(protocol, () =>
    [...protocol.handlers, ...protocol.functions].some(({ body }) => contentsOf(body).statements.some(isDrawing)),
  );
}
