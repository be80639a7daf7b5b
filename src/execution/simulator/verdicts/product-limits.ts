import { injectedBy, limitsOfRuns, type RunLimit } from '../../../analysis/rules/gaps/run-limits.ts';
import { WeakMemo } from '../../../base/memo.ts';
import { type OpenItem, openItem } from '../../../findings/gap-names.ts';
import { displayName } from '../../../language/model/product.ts';
import { asksForOneRun, type Expectation, type Scenario } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';
import type { Verdict } from '../result.ts';
import { leftOutDeployments } from '../services/simulated-deployments.ts';
import { metricsOf } from './expectations.ts';

/* A run executes only a product's protocol. If the product itself says more about the faults of a run, the run can fail but can't pass. */

const known = new WeakMemo<Scenario, readonly RunLimit[]>();

function limitsOf(system: System, scenario: Scenario): readonly RunLimit[] {
  return known.get(scenario, () => {
    const leftOut = leftOutDeployments(system, scenario);
    return limitsOfRuns(system, injectedBy(system, scenario)).filter(({ deployment }) => !leftOut.has(deployment.index));
  });
}

/** The verdict of an expectation, as not checked if it holds but may depend on such a limit. */
export function withProductLimits(system: System, scenario: Scenario, expectation: Expectation, verdict: Verdict): Verdict {
  if (!verdict.passed || verdict.notChecked !== undefined || asksForOneRun(expectation)) return verdict;
  const limit = limitsOf(system, scenario).find((each) => affects(each, expectation));
  return limit ? { ...verdict, notChecked: `runs don't show ${limitText(system, limit)}` } : verdict;
}

function affects({ outcomes }: RunLimit, { expect }: Expectation): boolean {
  if (outcomes === null) return true;
  const isUnsafe = outcomes.some((outcome) => outcome !== 'stops');
  if (expect.kind !== 'metric') return isUnsafe;
  return metricsOf(expect.condition).some(({ kind }) =>
    kind === 'lost_writes' || kind === 'lost_data' ? isUnsafe : outcomes.includes('stops'),
  );
}

/** The limits under one of the system's fault models. */
export function limitsUnder(system: System, faults: number | null): OpenItem[] {
  const limits = limitsOfRuns(system, system.faultModels[faults ?? -1] ?? null);
  return limits.map((limit) => openItem('product-behavior', [limit.deployment.called], limitText(system, limit)));
}

function limitText(system: System, { deployment, cause }: RunLimit): string {
  const name = displayName(system.protocols[deployment.protocol]);
  if (cause.kind === 'unchecked') return `what ${name} does about ${cause.text}`;
  if (cause.kind === 'power-cut') return `the writes that ${name} loses in a power cut`;
  return `that these faults or settings break a rule of ${name}: ${cause.requirement.because ?? `\`${cause.requirement.text}\``}`;
}
