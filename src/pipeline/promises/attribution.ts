/* Which promises an item that was not checked leaves open. */

import { listCallers } from '../../analysis/needs/callers.ts';
import { listOwners } from '../../analysis/needs/goal-owners.ts';
import { isExcused } from '../../analysis/needs/judged-by-goals.ts';
import { serviceGraphOf } from '../../analysis/needs/service-graph.ts';
import { componentAt } from '../../analysis/services/graph.ts';
import { reliedOnBy } from '../../analysis/services/stores.ts';
import type { Gap } from '../../analysis/views/summary/gap.ts';
import { listed } from '../../base/units.ts';
import { ifDecided } from '../../base/work.ts';
import { fateOf } from '../../findings/gap-fates.ts';
import { type GapId, type GapName, gapId } from '../../findings/gap-names.ts';
import type { Promised, ScoredCell } from '../../findings/promise-table.ts';
import type { System } from '../../language/model/system.ts';
import type { CheckedSystem } from '../api.ts';

const safe: readonly Promised['kind'][] = ['safe'];
const both: readonly Promised['kind'][] = ['safe', 'runs'];
const downtime: readonly Promised['kind'][] = ['downtime'];
const availability: readonly Promised['kind'][] = ['availability'];

/** Every other item is about whether its subjects run. */
const kindsOfGaps: Readonly<Partial<Record<GapName, readonly Promised['kind'][]>>> = {
  'no-safety': safe,
  'lost-disks': safe,
  'unsynced-writes': safe,
  'byzantine-members': safe,
  'byzantine-relays': safe,
  'shard-compromise': safe,
  'member-dependencies': both,
  'no-requirements': both,
  'untested-properties': ['properties'],
  'endless-wait': ['served'],
  connections: ['runs', 'downtime'],
  'downtime-goal': downtime,
  'downtime-externals': downtime,
  'downtime-switch': downtime,
  'downtime-risks': downtime,
  'availability-goal': availability,
  'availability-inputs': availability,
  'availability-risks': availability,
  'failover-downtime': availability,
  'service-partition': ['cut-off'],
};

/** Whether a system has several fault models and subjects. A sentence or two say as much about others. */
export function hasTable({ system, cells = [] }: CheckedSystem): boolean {
  return system !== null && system.faultModels.length >= 2 && new Set(cells.map(({ subject }) => subject)).size >= 4;
}

/** Whether an item can leave this kind of promise open. All that is measured rests on what runs. */
export function concernsKind({ name }: GapId, kind: Promised['kind']): boolean {
  if (name === 'load-goal') return kind === 'load';
  return kindsOfGaps[name]?.includes(kind) ?? true;
}

/** The promises of the services, deployments and workloads that an item names. */
export function listNamedPromises(system: System, { name, subjects }: GapId): Promised[] {
  if (name === 'measured-goal') return [{ subject: system.name, kind: 'measured', detail: `${subjects}` }];
  const owners = listOwners(system).map((each) => each.name);
  return subjects
    .filter((subject) => owners.includes(subject) || isWorkload(system, subject))
    .flatMap((subject): Promised[] => {
      if (name === 'load-goal') return [{ subject, kind: 'load', detail: subjects.at(-1)! }];
      if (isWorkload(system, subject)) return [{ subject, kind: 'served' }];
      return (kindsOfGaps[name] ?? ['runs']).map((kind) => ({ subject, kind }));
    });
}

/** `System.workloads` has only those that call operations. */
export function isWorkload(system: System, name: string): boolean {
  return system.workloads.some((each) => each.name === name) || listCallers(system).some(({ workload }) => workload === name);
}

export function concernsModel({ faultModels }: GapId, model: string | null | undefined): boolean {
  return model === undefined || (faultModels?.includes(model) ?? true);
}

/** Whether an item can be why the calculation has left a cell open: it is about its subject, about what that relies on, or about nobody. */
export function mayExplain(system: System, gap: GapId, { subject, kind, faultModel }: Omit<ScoredCell, 'verdict'>): boolean {
  if (gap.name === 'measured-goal' || !concernsModel(gap, faultModel)) return false;
  // No other promise rests on these goals.
  if ((gap.name === 'load-goal' || kindsOfGaps[gap.name] === availability) && !concernsKind(gap, kind)) return false;
  const named = listNamedPromises(system, gap).map((each) => each.subject);
  if (named.length === 0 || named.includes(subject)) return true;
  const owner = listOwners(system).find(({ name }) => name === subject);
  const graph = ifDecided(() => serviceGraphOf(system));
  return !owner || !graph || [...reliedOnBy(graph, [owner.index])].some((each) => named.includes(componentAt(graph, each).name));
}

/** A cell that the calculation hasn't closed stays open, even if no check has said why. */
export function listUnexplained({ code, cells = [] }: CheckedSystem, system: System, items: readonly Gap[]): Gap[] {
  const isWithdrawn = ({ subject, kind, faultModel }: ScoredCell): boolean =>
    kind === 'runs' &&
    (isExcused(system, subject, ['stops'], faultModel) ||
      code.acceptances.some(
        (line) => line.outcome === 'stops' && line.deployment === subject && (line.faultModel ?? faultModel) === faultModel,
      ));
  const isExplained = (cell: ScoredCell): boolean => items.some(({ gap }) => fateOf(gap) !== 'hint' && mayExplain(system, gap, cell));
  const left = cells.filter((cell) => cell.verdict === 'open' && !isWithdrawn(cell) && !isExplained(cell));
  return [...Map.groupBy(left, ({ subject }) => subject)].map(([subject, own]) => {
    const models = [...new Set(own.flatMap(({ faultModel }) => faultModel ?? []))];
    const text = `whether \`${subject}\` keeps its promises${models.length > 0 ? ` under ${listed(models)}` : ''}, which the calculation can't decide`;
    return { gap: gapId('undecided-promise', [subject]), text, span: code.nameSpan };
  });
}
