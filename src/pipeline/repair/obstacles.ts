import { Engine } from '../../analysis/engine/index.ts';
import { Regions } from '../../analysis/fixes/regions.ts';
import { findAvailabilityObstacles } from '../../analysis/goals/availability/obstacles.ts';
import { findRecoveryObstacles, type Obstacle, type TrappedNodes } from '../../analysis/goals/recovery/obstacles.ts';
import type { Span } from '../../base/source.ts';
import { ifDecided } from '../../base/work.ts';
import { withEdits } from '../../findings/edits.ts';
import { isLoss } from '../../findings/outcomes.ts';
import type { ForbiddingFigure } from '../../findings/repair.ts';
import { isWrittenFor } from '../../language/model/parts.ts';
import type { Store } from '../../language/model/service.ts';
import type { AttributeCode, NeedCode, SystemCode } from '../../language/model/system-code.ts';
import { goneNodes } from '../../theory/quorums/fault-sets.ts';
import { CopyWriter, writeDuration } from './copy-writer.ts';
import type { Addition } from './proposals.ts';
import { appendLines } from './proposals.ts';
import { modelOf } from './suspects.ts';
import type { Version } from './trials.ts';

/* What stands in the way of any repair, and the proposals that remove it: standbys, backups and other figures. */

/**
 * The strictest obstacle of each kind for each store.
 * @param isStuck whether a search has failed to keep the nodes of the witnesses up. Otherwise only those of a lost region count.
 */
export function findObstacles({ system, checked, errors }: Version, isStuck: boolean = false): Obstacle[] {
  const engine = Engine.of(system);
  const regions = new Regions(checked.code, system);
  const listTrapped: TrappedNodes = ({ faults }) => (isStuck ? goneNodes(system, faults) : regions.listTrappedNodes(faults.outages));
  const all = errors.flatMap((error): Obstacle[] => {
    const service = system.services.find(({ name }) => name === error.service);
    const model = modelOf(system, error);
    if (service === undefined) return [];
    if (error.code === 'DS3903') return findAvailabilityObstacles(engine, service).map((each) => ({ ...each, kind: 'figure' }));
    const isOnlyData = error.outcomes?.some(isLoss) === true && !error.outcomes.includes('stops');
    return (model && ifDecided(() => findRecoveryObstacles(engine, service, model, listTrapped, isOnlyData))) ?? [];
  });
  const alike = Map.groupBy(all, (each) => (each.kind === 'figure' ? `${each.figure} ${each.owner}` : `${each.kind} ${each.store}`));
  return [...alike.values()].map((same) => same.reduce(pickStricter));
}

function pickStricter(a: Obstacle, b: Obstacle): Obstacle {
  if (a.kind === 'figure' && b.kind === 'figure') return b.allowed < a.allowed === (a.figure !== 'availability') ? b : a;
  if (a.kind === 'figure' || b.kind === 'figure') return a;
  return { ...a, rto: Math.min(a.rto, b.rto), rpo: Math.min(a.rpo, b.rpo), failed: [...a.failed, ...b.failed] };
}

/** Null if none of the obstacles can be removed in the text. */
export function removeObstacles(text: string, { checked: { code }, system }: Version, obstacles: readonly Obstacle[]): Addition | null {
  const writer = new CopyWriter(text, code, system);
  const copies = obstacles.flatMap((each) => (each.kind === 'figure' ? [] : writer.propose(each)));
  const figures = obstacles.filter((each) => each.kind === 'figure').filter((each) => locateFigure(code, each).length > 0);
  if (copies.length + figures.length === 0) return null;
  const edits = [
    ...figures.flatMap((each) => locateFigure(code, each).map((span) => ({ span, text: writeDuration(each.allowed) }))),
    appendLines(code, copies),
  ];
  return { proposals: [...copies, ...figures.map((each) => ({ ...each, lines: [] }))], text: withEdits(text, edits) };
}

/** Where the user has written a figure. Empty for one of a product or a third party. */
export function locateFigure(code: SystemCode, { figure, owner }: ForbiddingFigure): Span[] {
  const { standbys = [], backups = [], rebuilds = [], assumptions = [] } = code;
  const locate = (declaration: { readonly attributes: readonly AttributeCode[] } | undefined, name: string): Span[] =>
    declaration?.attributes.flatMap((each) => (each.name === name ? each.value.span : [])) ?? [];
  const locateSwitches = (need: NeedCode): Span[] => {
    if (need.kind === 'failover') return [need.after.span];
    return 'of' in need ? [need.of].flat().flatMap(locateSwitches) : [];
  };
  const standby = standbys.find(({ copy }) => nameStore(code, copy) === owner);
  const spans: Record<typeof figure, Span[]> = {
    lag: locate(standby, 'lag'),
    // With `catch_up`, a promotion takes longer than its `failover`.
    promotion: locate(standby, 'catch_up').length > 0 ? [] : locate(standby, 'failover'),
    restore: locate(
      backups.find(({ name }) => name === owner),
      'restore',
    ),
    rebuild: locate(
      rebuilds.find(({ group }) => group === owner),
      'takes',
    ),
    failover: locate(
      assumptions.find(({ deployment }) => code.runs[deployment]?.called === owner),
      'failover',
    ),
    switch: code.services.find(({ name }) => name === owner)?.needs.flatMap(locateSwitches) ?? [],
    'yearly-failovers': [],
    availability: [],
  };
  return spans[figure].filter((span) => span.uri === code.uri && isWrittenFor(code, span));
}

function nameStore({ runs, services }: SystemCode, store: Store): string | undefined {
  if (store.kind === 'group') return store.group;
  return store.kind === 'service' ? services[store.service]?.name : runs[store.deployment]?.called;
}
