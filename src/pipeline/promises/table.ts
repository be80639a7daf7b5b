/* The table of promises: the cells of the scorecard, with what findings, `accept` lines and generated runs have added. */

import type { Finding, FindingCode } from '../../base/finding.ts';
import { fateOf } from '../../base/gap-fates.ts';
import { type GapId, identifyGap } from '../../base/gap-names.ts';
import { groupBy, uniqueBy } from '../../base/group-by.ts';
import type { PromiseCell, Promised, PromiseTable, ScoredCell } from '../../base/promise-table.ts';
import type { Statement } from '../../base/statement.ts';
import type { System } from '../../language/model/system.ts';
import type { CheckedSystem } from '../api.ts';
import { notCheckedIn } from '../summary.ts';
import { concernsModel, listNamedPromises, mayExplain } from './attribution.ts';

/** Undefined stands for all fault models together. */
type Column = string | undefined;

const keyOf = ({ subject, kind, detail }: Promised): string => JSON.stringify([subject, kind, detail]);

/** These findings are about a goal, whose cells the scorecard has. */
const kindsOfCodes: Readonly<Partial<Record<FindingCode, Promised['kind']>>> = {
  DS3903: 'availability',
  DS3904: 'downtime',
  DS3907: 'load',
};

function listHarmed({ code, service, deployment, caller, outcomes }: Finding): Promised[] {
  if (caller !== undefined) return [{ subject: caller, kind: 'served' }];
  const subject = service ?? deployment;
  if (subject === undefined || kindsOfCodes[code]) return [];
  return (outcomes ?? []).map((outcome) => ({ subject, kind: outcome === 'stops' ? 'runs' : 'safe' }));
}

/** The tables of those systems of a file that have several fault models and subjects. A sentence or two say as much about others. */
export function listPromiseTables(systems: readonly CheckedSystem[], summary: readonly Statement[]): PromiseTable[] {
  return systems.flatMap((checked) => {
    const { system, code, cells = [] } = checked;
    if (!system || system.faultModels.length < 2 || new Set(cells.map(({ subject }) => subject)).size < 4) return [];
    const own = summary.filter(({ subject }) => subject === code.name);
    return buildPromiseTable(checked, system, own);
  });
}

/** @param statements the summary of this system. */
export function buildPromiseTable(checked: CheckedSystem, system: System, statements: readonly Statement[]): PromiseTable {
  const { cells = [], code } = checked;
  const scored = groupBy(cells, keyOf);
  const findings = checked.findings.filter(({ severity, expected }) => severity === 'error' || expected);
  const isOpen = (gap: GapId): boolean => fateOf(gap) !== 'hint';
  const reasons = statements.flatMap(({ kind, gap }) => (kind === 'not-checked' && isOpen(gap) ? gap : []));
  const accepted = statements.flatMap(({ kind, gap }) => (kind === 'accepted' && gap && isOpen(gap) ? gap : []));
  const calculated = notCheckedIn(checked, 'apart').flatMap(({ gap }) => (isOpen(gap) ? gap : []));

  const judge = (promise: Promised, column: Column): PromiseCell | null => {
    const key = keyOf(promise);
    const applies = (model: string | null | undefined): boolean => column === undefined || (model ?? column) === column;
    const own = (scored.get(key) ?? []).filter(({ faultModel }) => applies(faultModel));
    const has = (verdict: ScoredCell['verdict']): boolean => own.some((cell) => cell.verdict === verdict);
    const harms = findings.filter((each) => applies(each.faultModel) && listHarmed(each).some((harmed) => keyOf(harmed) === key));
    if (harms.some(({ severity }) => severity === 'error')) return { mark: 'breaks' };
    if (has('breaks')) return { mark: harms.length === 0 && isReported(findings, promise, column) ? 'breaks' : 'withdrawn' };
    const names = (gap: GapId): boolean => concernsModel(gap, column) && listNamedPromises(system, gap).some((each) => keyOf(each) === key);
    const isNamed = calculated.some(names);
    const leavesOpen = (gap: GapId): boolean =>
      isNamed ? names(gap) : has('open') && mayExplain(system, gap, { ...promise, faultModel: column });
    const open = reasons.filter(leavesOpen).map(identifyGap);
    if (open.length > 0) return { mark: 'open', reasons: open };
    if (harms.length > 0 || accepted.some(leavesOpen)) return { mark: 'withdrawn' };
    if (calculated.some(leavesOpen)) return { mark: 'holds', isByRuns: true };
    if (has('open')) return { mark: 'withdrawn' };
    return own.some(({ faultModel }) => faultModel === column) ? { mark: 'holds', isByRuns: false } : null;
  };

  const faultModels = system.faultModels.map(({ name }) => name);
  const promised = [...cells, ...findings.flatMap(listHarmed), ...calculated.flatMap((gap) => listNamedPromises(system, gap))];
  const rows = [...groupBy(uniqueBy(promised, keyOf), ({ subject }) => subject).values()]
    .flatMap(putSafetyFirst)
    .map(({ subject, kind, detail }) => {
      const promise = { subject, kind, ...(detail !== undefined && { detail }) };
      const columns = kind === 'availability' || kind === 'cut-off' ? [undefined] : faultModels;
      return { ...promise, cells: columns.map((column) => judge(promise, column)) };
    });
  return { system: code.name, faultModels, rows: rows.filter((row) => row.cells.some(Boolean)) };
}

function putSafetyFirst(ofSubject: readonly Promised[]): Promised[] {
  return [...ofSubject.filter(({ kind }) => kind === 'safe'), ...ofSubject.filter(({ kind }) => kind !== 'safe')];
}

/** One error can stand for all that the same faults do to others. An error without a fault model is about all. */
function isReported(findings: readonly Finding[], { subject }: Promised, column: Column): boolean {
  const errors = findings.filter(
    ({ severity, faultModel }) => severity === 'error' && (column === undefined || (faultModel ?? column) === column),
  );
  return errors.some(({ service, deployment, affected = [] }) => [service, deployment, ...affected].includes(subject));
}
