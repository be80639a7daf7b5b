/*
 * The table of promises: the cells of the scorecard, with what findings, risks, `accept` lines and generated runs have added. A cell has
 * a ✓ only if none of them says otherwise, about its subject or about what stops its subject.
 */

import { Engine } from '../../analysis/engine/index.ts';
import { stopVerdict } from '../../analysis/goals/staying-up/cases.ts';
import { listCallers } from '../../analysis/needs/callers.ts';
import { listOwners, ownerAt } from '../../analysis/needs/goal-owners.ts';
import { isExcused } from '../../analysis/needs/judged-by-goals.ts';
import { neededBy } from '../../analysis/services/graph.ts';
import { getOrInsert } from '../../base/get-or-insert.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import { ifDecided } from '../../base/work.ts';
import type { Finding } from '../../findings/finding.ts';
import { fateOf } from '../../findings/gap-fates.ts';
import { type GapId, identifyGap } from '../../findings/gap-names.ts';
import {
  doubtedByRun,
  type PromiseCell,
  type Promised,
  type PromiseRow,
  type PromiseTable,
  type ScoredCell,
} from '../../findings/promise-table.ts';
import type { Statement } from '../../findings/statement.ts';
import type { System } from '../../language/model/system.ts';
import type { CheckedSystem, CheckReport } from '../api.ts';
import { notCheckedIn } from '../summary.ts';
import { concernsKind, concernsModel, listNamedPromises, mayExplain } from './attribution.ts';
import { type Limitation, listLimitations } from './limitations.ts';

/** Undefined stands for all fault models together. */
type Column = string | undefined;

/** An item that was not checked, and what has become of it. */
interface Item {
  readonly gap: GapId;
  readonly state: 'open' | 'accepted' | 'confirmed';
  readonly named: readonly Promised[];
}

const worstFirst: readonly PromiseCell['mark'][] = ['breaks', 'open', 'at-risk', 'withdrawn', 'holds'];

const keyOf = ({ subject, kind, detail }: Promised): string => JSON.stringify([subject, kind, detail]);

/** @param statements the summary of this system. */
export function buildPromiseTable(
  report: CheckReport,
  checked: CheckedSystem,
  system: System,
  statements: readonly Statement[],
): PromiseTable {
  const faultModels = system.faultModels.map(({ name }) => name);
  const judge = new CellJudge(checked, system, statements, listLimitations(report, checked, system));
  const rows = [...Map.groupBy(judge.listPromises(), ({ subject }) => subject).values()]
    .flatMap(putSafetyFirst)
    .map((promise): PromiseRow => {
      const columns = promise.kind === 'availability' || promise.kind === 'cut-off' ? [undefined] : faultModels;
      return { ...promise, cells: columns.map((column) => judge.cellOf(promise, column)) };
    });
  const rest: PromiseRow = { subject: system.name, kind: 'rest', cells: judge.judgeRest(rows, faultModels) };
  const copies = system.copies?.map(({ name, siblings, family }) => ({ name, siblings, family }));
  return {
    system: checked.code.name,
    faultModels,
    rows: [...rows, rest].filter(({ cells }) => cells.some(Boolean)),
    ...(copies && { copies }),
  };
}

class CellJudge {
  private readonly scored: ReadonlyMap<string, readonly ScoredCell[]>;
  private readonly limitsByPromise: ReadonlyMap<string, readonly Limitation[]>;
  private readonly items: readonly Item[];
  private readonly ownCells = new Map<string, PromiseCell | null>();

  constructor(
    private readonly checked: CheckedSystem,
    private readonly system: System,
    statements: readonly Statement[],
    private readonly limitations: readonly Limitation[],
  ) {
    this.scored = Map.groupBy(checked.cells ?? [], keyOf);
    this.limitsByPromise = Map.groupBy(limitations, keyOf);
    const toItem = (gap: GapId, state: Item['state']): Item[] =>
      fateOf(gap) === 'hint' ? [] : [{ gap, state, named: listNamedPromises(system, gap).map((each) => this.findStated(each)) }];
    const listed = statements.flatMap(({ kind, gap }) => (gap ? toItem(gap, kind === 'accepted' ? 'accepted' : 'open') : []));
    const isConfirmed = (gap: GapId): boolean => checked.runs?.obstacles.get(identifyGap(gap)) === null;
    const calculated = checked.runs ? notCheckedIn(checked, 'apart') : [];
    this.items = [...listed, ...calculated.flatMap(({ gap }) => (isConfirmed(gap) ? toItem(gap, 'confirmed') : []))];
  }

  listPromises(): Promised[] {
    const all = [...(this.checked.cells ?? []), ...this.limitations, ...this.items.flatMap(({ named }) => named)];
    const own = uniqueBy(all, keyOf).filter(({ kind }) => kind !== 'rest');
    return own.map(({ subject, kind, detail }) => ({ subject, kind, ...(detail !== undefined && { detail }) }));
  }

  cellOf(promise: Promised, column: Column): PromiseCell | null {
    const own = this.judgeAlone(promise, column);
    if (promise.kind === 'load' && own?.mark !== 'breaks' && this.isVoidLoad(promise, column)) return null;
    if (own?.mark !== 'holds' || column === undefined) return own;
    if (promise.kind === 'served') return this.followCallees(promise, column, own);
    if (promise.kind === 'safe') return this.followDeployments(promise, column, own);
    if (promise.kind === 'downtime') return this.followRuns(promise, column, own);
    if (promise.kind !== 'runs') return own;
    const followed = this.followNeeds(promise, column, own);
    return followed.mark === 'holds' && this.isDoubted(promise, column) ? { mark: 'open', reasons: [doubtedByRun] } : followed;
  }

  /** The errors and open items that no row shows, so that the table is never better than its system. */
  judgeRest(rows: readonly PromiseRow[], faultModels: readonly string[]): (PromiseCell | null)[] {
    const shown = new Set(rows.flatMap(({ cells }) => cells.flatMap((cell) => (cell?.mark === 'open' ? cell.reasons : []))));
    const broken = new Set(rows.filter(({ cells }) => cells.some((cell) => cell?.mark === 'breaks')).map(keyOf));
    const isHidden = ({ named }: Item): boolean => named.some((each) => broken.has(keyOf(each)));
    const left = this.items.filter((item) => item.state === 'open' && !shown.has(identifyGap(item.gap)) && !isHidden(item));
    const errors = this.limitations.filter(({ kind, mark }) => kind === 'rest' && mark === 'breaks');
    return faultModels.map((column) => {
      if (errors.some(({ faultModel }) => isIn(column, faultModel))) return { mark: 'breaks' };
      return openFor(left.filter(({ gap }) => concernsColumn(gap, column)));
    });
  }

  /** Without a goal for downtime, an item about that is about the minute that a stop may last. */
  private findStated(promise: Promised): Promised {
    return promise.kind === 'downtime' && !this.scored.has(keyOf(promise)) ? { ...promise, kind: 'runs' } : promise;
  }

  private judgeAlone(promise: Promised, column: Column): PromiseCell | null {
    return getOrInsert(this.ownCells, `${keyOf(promise)} ${column}`, () => this.judge(promise, column));
  }

  private judge(promise: Promised, column: Column): PromiseCell | null {
    const scored = (this.scored.get(keyOf(promise)) ?? []).filter(({ faultModel }) => isIn(column, faultModel));
    const has = (verdict: ScoredCell['verdict']): boolean => scored.some((cell) => cell.verdict === verdict);
    const limits = (this.limitsByPromise.get(keyOf(promise)) ?? []).filter(({ faultModel }) => isIn(column, faultModel));
    const isLimited = (wanted: Limitation['mark']): boolean => limits.some(({ mark }) => mark === wanted);
    if (isLimited('breaks')) return { mark: 'breaks' };
    if (has('breaks') && limits.length === 0 && this.isReported(promise, column)) return { mark: 'breaks' };
    const items = this.listItems(promise, column, has('open'));
    if (items.length === 0 && !has('breaks')) items.push(...this.listItemsOnNodes(promise, column));
    const open = openFor(items.filter(({ state }) => state === 'open'));
    if (open) return open;
    if (isLimited('at-risk')) return { mark: 'at-risk' };
    if (has('breaks') || limits.length > 0 || items.some(({ state }) => state === 'accepted')) return { mark: 'withdrawn' };
    if (items.length > 0) return { mark: 'holds', isByRuns: true };
    if (has('open')) return { mark: 'withdrawn' };
    return scored.some(({ faultModel }) => faultModel === column) ? { mark: 'holds', isByRuns: false } : null;
  }

  /** The items that name a promise. If the calculation has left it open and none that does is open or accepted, those that can be why. */
  private listItems(promise: Promised, column: Column, isUndecided: boolean): Item[] {
    const all = this.items.filter(({ gap }) => concernsColumn(gap, column));
    const naming = all.filter(({ named }) => named.some((each) => keyOf(each) === keyOf(promise)));
    if (!isUndecided || naming.some(({ state }) => state !== 'confirmed')) return naming;
    const related = all.filter(({ gap }) => mayExplain(this.system, gap, promise));
    const closest = [...naming, ...related.filter(({ gap }) => concernsKind(gap, promise.kind))];
    return closest.length > 0 ? closest : related;
  }

  /** The requirements of a deployment count a node without a zone as staying up, whereas the engine leaves that open. */
  private listItemsOnNodes({ subject, kind }: Promised, column: Column): Item[] {
    const { system } = this;
    const items = this.items.filter(({ gap }) => gap.name === 'unplaced-nodes' && concernsColumn(gap, column));
    const model = system.faultModels.find(({ name }) => name === column);
    const component = this.findComponent(subject);
    if (items.length === 0 || kind !== 'runs' || !model || component === undefined || component < system.services.length) return [];
    const gaps = ifDecided(() => Engine.of(system).assess(component, model).gaps) ?? [];
    return gaps.some((gap) => gap.kind === 'unplaced') ? items : [];
  }

  /** One error can stand for all that the same faults do to its subject, and to those that need it. */
  private isReported({ subject, kind }: Promised, column: Column): boolean {
    if (kind === 'runs' && this.isAllowedToStop(subject, column)) return false;
    const subjects = [subject, ...this.listNeeds(subject)];
    return this.limitations.some((each) => each.mark === 'breaks' && isIn(column, each.faultModel) && subjects.includes(each.subject));
  }

  private isAllowedToStop(subject: string, column: Column): boolean {
    return this.checked.code.acceptances.some(
      ({ outcome, deployment, faultModel }) => outcome === 'stops' && deployment === subject && (faultModel ?? column) === column,
    );
  }

  /** If a subject may stop for good, its downtime is open too. */
  private followRuns({ subject }: Promised, column: string, own: PromiseCell): PromiseCell {
    const runs = this.cellOf({ subject, kind: 'runs' }, column);
    return runs?.mark === 'open' ? runs : own;
  }

  /** Nobody knows the load after the faults that stop a service. An item about that goal still needs its cell. */
  private isVoidLoad(promise: Promised, column: Column): boolean {
    if (this.listItems(promise, column, false).length > 0) return false;
    return this.cellOf({ subject: promise.subject, kind: 'runs' }, column)?.mark === 'breaks';
  }

  /** A caller is promised answers only while its callees run, and `traffic` while the network meets its goals. */
  private followCallees({ subject }: Promised, column: string, own: PromiseCell): PromiseCell | null {
    const { system } = this;
    const callers = listCallers(system).filter(({ workload }) => (workload ?? 'traffic') === subject);
    const callees = callers.map(({ callee }) => (callee === null ? system.name : ownerAt(system, callee).name));
    const cells = callees.map((callee) => this.cellOf({ subject: callee, kind: 'runs' }, column));
    return restOn(own, cells);
  }

  /** A service is promised right answers only while the deployments that it needs are safe. */
  private followDeployments({ subject }: Promised, column: string, own: PromiseCell): PromiseCell | null {
    const isService = (name: string): boolean => this.system.services.some((service) => service.name === name);
    const needs = isService(subject) ? this.listNeeds(subject).filter((need) => !isService(need)) : [];
    const cells = needs.map((need) => this.judgeAlone({ subject: need, kind: 'safe' }, column));
    return restOn(own, cells);
  }

  /** The scorecard has no cell for the stop that a need passes on, since the finding or item about that need tells of it. */
  private followNeeds({ subject }: Promised, column: string, own: PromiseCell): PromiseCell {
    const needs = this.listNeeds(subject).map((need) => ({ need, cell: this.judgeAlone({ subject: need, kind: 'runs' }, column) }));
    const doubtful = needs.filter(({ cell }) => cell !== null && cell.mark !== 'holds');
    const passed = doubtful.filter(({ need }) => ifDecided(() => this.stopsWith(subject, need, column)) ?? true);
    const worst = findWorst([own, ...passed.map(({ cell }) => cell)]);
    const isAllowed = this.isAllowedToStop(subject, column) || isExcused(this.system, subject, ['stops'], column);
    return worst.mark === 'breaks' && isAllowed ? { mark: 'withdrawn' } : worst;
  }

  private isDoubted({ subject }: Promised, column: string): boolean {
    const witnesses = this.checked.runs?.findings ?? [];
    const stops = witnesses.filter(({ outcome, faultModel }) => outcome === 'stops' && isIn(column, faultModel));
    const suspects = stops.flatMap(({ service, deployment }) => this.listNeeds(service ?? deployment ?? ''));
    return suspects.length > 0 && [subject, ...this.listNeeds(subject)].some((name) => suspects.includes(name));
  }

  private stopsWith(subject: string, need: string, column: string): boolean {
    const { system } = this;
    const engine = Engine.of(system);
    const [component, needed] = [subject, need].map((name) => this.findComponent(name)!) as [number, number];
    if (engine.outageOf({ components: [needed] }).isUp(component)) return false;
    const limits = this.limitsByPromise.get(keyOf({ subject: need, kind: 'runs' })) ?? [];
    if (limits.some(({ faultModel, isUnscored }) => isUnscored && isIn(column, faultModel))) return true;
    if (this.isOpenBeyondScores(need, column)) return true;
    // A service has cells of its own for all that the engine knows.
    if (component < system.services.length) return false;
    return stopVerdict(engine.assess(component, system.faultModels.find(({ name }) => name === column)!)).kind !== 'holds';
  }

  /** Whether an item doubts that a subject runs, although the engine doesn't. */
  private isOpenBeyondScores(subject: string, column: string): boolean {
    const promise: Promised = { subject, kind: 'runs' };
    const scored = (this.scored.get(keyOf(promise)) ?? []).filter(({ faultModel }) => isIn(column, faultModel));
    return this.judgeAlone(promise, column)?.mark === 'open' && scored.every(({ verdict }) => verdict === 'holds');
  }

  private listNeeds(subject: string): string[] {
    const component = this.findComponent(subject);
    if (component === undefined) return [];
    const needed = ifDecided(() => neededBy(Engine.of(this.system).graph, component)) ?? [];
    return needed.flatMap((each) => (each === component ? [] : (listOwners(this.system)[each]?.name ?? [])));
  }

  private findComponent(subject: string): number | undefined {
    return listOwners(this.system).find(({ name }) => name === subject)?.index;
  }
}

/** What happens without faults happens under every fault model. */
function isIn(column: Column, faultModel: Finding['faultModel'] | null): boolean {
  return column === undefined || (faultModel ?? column) === column;
}

function concernsColumn(gap: GapId, column: Column): boolean {
  return concernsModel(gap, column) || gap.faultModels?.every((model) => model === null) === true;
}

function openFor(items: readonly Item[]): PromiseCell | null {
  return items.length === 0 ? null : { mark: 'open', reasons: [...new Set(items.map(({ gap }) => identifyGap(gap)))] };
}

/** Null if a premise is known not to hold, so that nothing is promised. */
function restOn(own: PromiseCell, premises: readonly (PromiseCell | null)[]): PromiseCell | null {
  const isVoid = premises.some((cell) => cell !== null && cell.mark !== 'holds' && cell.mark !== 'open');
  return isVoid ? null : findWorst([own, ...premises]);
}

/** @param cells at least one isn't null. */
function findWorst(cells: readonly (PromiseCell | null)[]): PromiseCell {
  const known = cells.filter((cell) => cell !== null);
  const mark = worstFirst.find((wanted) => known.some((cell) => cell.mark === wanted))!;
  if (mark === 'open') return { mark, reasons: [...new Set(known.flatMap((cell) => (cell.mark === 'open' ? cell.reasons : [])))] };
  return mark === 'holds' ? { mark, isByRuns: known.some((cell) => cell.mark === 'holds' && cell.isByRuns) } : { mark };
}

function putSafetyFirst(ofSubject: readonly Promised[]): Promised[] {
  return [...ofSubject.filter(({ kind }) => kind === 'safe'), ...ofSubject.filter(({ kind }) => kind !== 'safe')];
}
