import { sameStart } from '../../base/source.ts';
import { durationLiteral } from '../../base/units.ts';
import type { System } from '../../language/model/system.ts';
import type { CallCode } from '../../language/model/system-code.ts';
import type { Workload, WorkloadCall } from '../../language/model/workload.ts';
import type { FixCandidate } from './candidates.ts';
import type { FixTrials } from './fixes.ts';

/** Candidates that raise the timeout of a call, if the timeout is written as a literal. */
export function* longerTimeouts({ code }: Pick<FixTrials, 'code'>, call: WorkloadCall): Generator<FixCandidate> {
  const attribute = codeOf(
    code.workloads.flatMap(({ calls }) => calls),
    call,
  )?.attributes.find(({ name }) => name === 'timeout');
  if (attribute === undefined || attribute.value.kind !== 'literal' || call.timeout === null) return;
  const { timeout } = call;
  for (const factor of [2, 3, 5, 10, 20, 50, 100, 200, 500, 1_000]) {
    const text = durationLiteral(timeout * factor);
    yield {
      title: `Raise the timeout of \`${call.operation}\` to ${text}, at the cost of later retries`,
      action: `Raise the timeout of \`${call.operation}\` to ${text}`,
      hasPrice: true,
      edits: [{ span: attribute.value.span, text }],
      cost: factor,
      key: `timeout ${call.span.start} ${text}`,
      overrides: null,
      change: (system) => ({
        ...system,
        workloads: system.workloads.map((workload) => ({
          ...workload,
          calls: workload.calls.map((each) => (each.span.start === call.span.start ? { ...each, timeout: timeout * factor } : each)),
        })),
      }),
    };
  }
}

function codeOf(calls: readonly CallCode[], { span }: WorkloadCall): CallCode | undefined {
  return calls.find((call) => sameStart(call.span, span));
}

/** Finds the same call in a modified system. Its span may have moved. */
export function callAt(
  system: System,
  original: Workload,
  before: WorkloadCall,
): { readonly workload: Workload; readonly call: WorkloadCall } | null {
  const workload = system.workloads.find(({ name }) => name === original.name);
  const call = workload?.calls[original.calls.indexOf(before)];
  return workload && call ? { workload, call } : null;
}
