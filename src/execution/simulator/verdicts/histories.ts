import { alignColumns } from '../../../base/columns.ts';
import { counted, formatInstant } from '../../../base/units.ts';
import { RuntimeFailure } from '../../../compiler/program.ts';
import { isRefusable } from '../../../language/model/answers.ts';
import { type Criterion, criteria } from '../../../language/model/builtins/criteria.ts';
import type { SpecificationCode } from '../../../language/model/code.ts';
import type { Expectation } from '../../../language/model/scenario.ts';
import { type CriterionResult, checkCriterion } from '../../history/criteria.ts';
import type { HistoryOperation, SequentialModel } from '../../history/model.ts';
import { expectedTotal, reasonOf } from '../../history/reason.ts';
import { rivalsIn } from '../../history/rivals.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import type { Kernel } from '../kernel.ts';
import type { ExpectationGap } from '../result.ts';
import type { Conflict } from '../summary/history.ts';
import type { CallTexts } from '../summary/summary.ts';
import { describeReturn } from '../summary/summary.ts';

interface Verdict {
  readonly held: boolean;
  readonly decided: boolean;
  readonly detail: string;
  /** The end of the conflicting calls, in ns. */
  readonly at?: number;
  readonly conflict?: Conflict;
  readonly gap?: ExpectationGap;
}

/** Checks a consistency criterion. The calls to each deployment that offers the specification's operations form one history. */
export function checkHistory(
  kernel: Kernel,
  { criterion, specification, negated }: Extract<Expectation['expect'], { kind: 'history' }>,
  options: { readonly specifications?: readonly (SequentialModel | null)[]; readonly shouldStop?: () => boolean },
): Verdict {
  const code = kernel.system.specifications[specification];
  const model = options.specifications?.[specification];
  if (!code || !model) return { held: false, decided: false, detail: "the specification couldn't be compiled" };
  const verdicts = kernel.hosts
    .map((host) => ({ host, history: historyOf(kernel, host, code) }))
    .filter(({ history }) => history.length > 0)
    .map(({ host, history }) => {
      return { host, history, result: check(criterion, history, model, options.shouldStop) };
    });
  if (verdicts.length === 0) {
    const wasRefused = kernel.calls?.records.some(({ refusals }) => refusals > 0);
    const detail = wasRefused ? 'all calls of its operations were refused' : 'none of its operations was called';
    return { held: false, decided: true, detail };
  }
  const refuted = verdicts.find(({ result }) => result.verdict === 'no');
  if (refuted && refuted.result.verdict === 'no') {
    const { host, history, result } = refuted;
    const rows = timeline(kernel, host, result.offending);
    const ends = result.offending.map(({ id }) => kernel.calls?.records[id]?.answeredAt ?? 0);
    const reason =
      criterion === 'convergent'
        ? expectedTotal(history, model)
        : reasonOf(criterion, result.offending, model, (operation) => listCells(host, operation).join(' '));
    const detail = [
      result.offending.length === 1
        ? `1 of ${counted(history.length, 'call')} has an impossible result:`
        : `${result.offending.length} of ${history.length} calls conflict with each other:`,
      ...rows.map((row) => `    ${row}`),
      `  ${criteria[criterion].why}`,
      ...(reason === null ? [] : [`  ${reason}`]),
    ].join('\n');
    const shown = result.offending.map((operation) => ({
      id: operation.id,
      ...callTexts(host, operation),
      isOpen: operation.response === null,
    }));
    const conflict = {
      criterion,
      total: history.length,
      calls: conflictingCalls(kernel, shown),
      ...rivalsOf(criterion, result.offending, history, model),
    };
    return { held: negated, decided: true, detail, at: Math.max(0, ...ends), conflict };
  }
  const unknown = verdicts.find(({ result }) => result.verdict === 'unknown');
  if (unknown && unknown.result.verdict === 'unknown') {
    const { reason, stuck } = unknown.result;
    const then = stuck ? `; stuck at \`${listCells(unknown.host, stuck).join(' ')}\`` : '';
    const at = stuck && kernel.calls?.records[stuck.id]?.answeredAt;
    return { held: false, decided: false, detail: `${reason}${then}`, ...(at === undefined ? {} : { at }) };
  }
  const calls = verdicts.reduce((sum, { history }) => sum + history.length, 0);
  const hasUpdates = code.operations.some(({ name }) => model.kind?.(name) !== 'read');
  const isTrivial = hasUpdates && verdicts.every(({ history }) => keepsInitialState(history, model));
  const passed = { held: !negated, decided: true, detail: `${counted(calls, 'call')} checked` };
  return isTrivial ? { ...passed, detail: `${passed.detail}, but ${noUpdate}`, gap: 'no-update' } : passed;
}

function rivalsOf(
  criterion: Criterion,
  offending: readonly HistoryOperation[],
  history: readonly HistoryOperation[],
  model: SequentialModel,
): Pick<Conflict, 'rivals'> {
  if (criterion !== 'linearizable' && criterion !== 'strictly_serializable') return {};
  try {
    const rivals = rivalsIn(offending, history, model);
    return rivals ? { rivals: [offending.indexOf(rivals[0]), offending.indexOf(rivals[1])] } : {};
  } catch (failure) {
    if (failure instanceof RuntimeFailure) return {};
    throw failure;
  }
}

export const noUpdate: string = 'no call changed the state of the specification';

function keepsInitialState(history: readonly HistoryOperation[], model: SequentialModel): boolean {
  try {
    const initial = model.initial();
    const key = model.stateKey(initial);
    return history.every(({ operation, args }) => model.stateKey(model.apply(initial, operation, args).state) === key);
  } catch (failure) {
    if (failure instanceof RuntimeFailure) return false;
    throw failure;
  }
}

/** Undecided if the specification itself fails. */
function check(
  criterion: Criterion,
  history: readonly HistoryOperation[],
  model: SequentialModel,
  shouldStop?: () => boolean,
): CriterionResult {
  try {
    return checkCriterion(criterion, history, model, { shouldStop });
  } catch (failure) {
    if (failure instanceof RuntimeFailure) return { verdict: 'unknown', reason: `the specification failed: ${failure.message}` };
    throw failure;
  }
}

/**
 * The history of the calls that the specification covers. An answer of `none` that the specification can't give means
 * that the call was rejected and had no effect.
 */
function historyOf(kernel: Kernel, host: DeploymentHost, code: SpecificationCode): HistoryOperation[] {
  const history: HistoryOperation[] = [];
  for (const call of kernel.calls?.records ?? []) {
    if (call.deployment !== host.index) continue;
    const info = host.program.operations[call.operation];
    const specified = info && code.operations.find((operation) => operation.name === info.name);
    if (!specified) continue;
    // A call whose attempts were all refused had no effect.
    const reached = call.attempts - call.refusals;
    if (reached === 0) continue;
    const refused = call.answeredAt >= 0 && call.result === null && isRefusable(info.result, specified.result);
    // With several attempts, an earlier one may have taken effect although the last was rejected.
    if (refused && reached === 1) continue;
    history.push({
      id: call.id,
      client: call.client,
      operation: info.name,
      key: '',
      args: host.program.fieldsOfOperation(call.operation, call.fields),
      // Histories use the order of invocations and answers, which is known even within one instant, rather than their
      // times.
      call: call.invokedOrder,
      response: call.answeredAt < 0 || refused ? null : call.answeredOrder,
      result: call.result,
    });
  }
  return history;
}

/** The bars of some calls, given their ids and texts. */
export function conflictingCalls(
  kernel: Kernel,
  shown: readonly (CallTexts & { readonly id: number; readonly isOpen?: boolean })[],
): Conflict['calls'] {
  return shown.map(({ id, isOpen, ...texts }) => {
    const {
      client = -1,
      target: last = -1,
      invokedAt = 0,
      answeredAt = -1,
      invokedOrder = 0,
      answeredOrder = 0,
      attempts = 0,
    } = kernel.calls?.records[id] ?? {};
    // After a retry, the answer may have come from the target of any attempt.
    const target = attempts === 1 ? last : -1;
    return {
      client: kernel.system.nodes[client]?.name ?? '',
      ...texts,
      from: invokedOrder,
      to: isOpen || answeredAt < 0 ? null : answeredOrder,
      when: formatInstant(invokedAt),
      invokedAt,
      answeredAt,
      target,
    };
  });
}

/** Most operations to show. */
const SHOWN = 12;

/** One line per operation, with its client, arguments, result and times: `client[0]  Write(v: 3)  done  from 1.2s to 1.4s`. */
function timeline(kernel: Kernel, host: DeploymentHost, operations: readonly HistoryOperation[]): readonly string[] {
  const cells = operations.slice(0, SHOWN).map((operation) => {
    const call = kernel.calls?.records[operation.id];
    const from = call ? formatInstant(call.invokedAt) : '';
    const to = operation.response === null || !call ? 'never' : formatInstant(call.answeredAt);
    return [
      kernel.system.nodes[operation.client]?.name ?? String(operation.client),
      ...listCells(host, operation),
      `from ${from} to ${to}`,
    ];
  });
  const rows = alignColumns(cells).map((row) => row.join('  '));
  const more = operations.length - cells.length;
  return more > 0 ? [...rows, `and ${more} more`] : rows;
}

/** `Write(v: 3)` and `done`. */
function callTexts({ program }: DeploymentHost, operation: HistoryOperation): CallTexts {
  const info = program.operations.find((candidate) => candidate.name === operation.operation);
  const fields = info?.fields ?? [];
  const args = fields.map((field, at) => `${field.name}: ${program.format(operation.args[at], field.type)}`).join(', ');
  const call = `${operation.operation}(${args})`;
  if (operation.response === null) return { call, result: 'no answer' };
  if (!info || info.result.kind === 'Unit') return { call, result: 'done' };
  return describeReturn(call, program.format(operation.result, info.result));
}

function listCells(host: DeploymentHost, operation: HistoryOperation): string[] {
  const { call, result } = callTexts(host, operation);
  return [call, result];
}
