import { groupsAndNodes } from '../../analysis/wording/names.ts';
import { formatDuration } from '../../base/units.ts';
import { inBoth } from '../../base/versions.ts';
import { onOneLine } from '../../findings/words/grammar.ts';
import type { Budget, CutBudget } from '../../language/model/budget.ts';
import { findMttr, type StopBudget, timeToRepair } from '../../language/model/crash-lengths.ts';
import { canCut, linksAmong } from '../../language/model/cut-links.ts';
import { isDomain, isEmptyZone, isZoneWithin, zonesOfBudget, zonesPhrase } from '../../language/model/domains.ts';
import type { StoreFault } from '../../language/model/service.ts';
import { countAlwaysFitting } from '../../language/model/stake.ts';
import type { FaultModel, System, Timing, Zone } from '../../language/model/system.ts';
import { nameBudget } from '../../language/model/text/fault-verbs.ts';
import { fitted, type LocalChange } from './change.ts';
import { storeId } from './copies.ts';
import { linksInOther } from './links.ts';
import type { SystemMatch } from './system-match.ts';

type Line = Budget | (CutBudget & { readonly kind: 'cut' });

function linesOf({ budgets, cuts = [] }: FaultModel): Line[] {
  return [...budgets, ...cuts.map((cut): Line => ({ ...cut, kind: 'cut' }))].filter(
    (line) => !('count' in line) || line.count > 0 || 'externals' in line,
  );
}

/** Reports each fault model that allows something that no new one does, and a timing model that promises more. */
export function faultModelChanges(match: SystemMatch): LocalChange[] {
  const { old, now } = match.systems;
  const lost = (before: FaultModel, after: FaultModel): readonly Line[] =>
    fitted(inBoth({ old: before, now: after }, linesOf), (first, second) => allows(match, first, second)).deleted;
  const weakened = old.faultModels.flatMap((model, index): LocalChange[] => {
    if (now.faultModels.some((other) => lost(model, other).length === 0)) return [];
    const after = now.faultModels[match.partner('old', 'faultModels', index) ?? -1];
    if (!after)
      return [{ effect: 'worse', kind: 'declaration', text: `The fault model \`${model.name}\` was deleted`, span: now.nameSpan }];
    return lost(model, after).map((line) => {
      const source = onOneLine(match.versions.old.textOf(line.span));
      const isReached = linesOf(after).some((other) => other.kind === line.kind && missedNodes(match, line, other).length === 0);
      const missed = linesOf(after).flatMap((other) =>
        other.kind === line.kind && !isReached ? [missedNodes(match, line, other)] : [],
      )[0];
      const listedNow = linesOf(after).flatMap((other) => (other.kind === 'cut' ? [] : zonesOfBudget(other)));
      const dropped = (line.kind === 'cut' ? [] : zonesOfBudget(line))
        .flatMap((zone) => match.partner('old', 'zones', zone) ?? [])
        .filter((zone) => !listedNow.includes(zone));
      const targets = missed && (dropped.length > 0 ? zonesPhrase(now, dropped) : groupsAndNodes(now, missed));
      const what = targets ? `its \`${nameBudget(line)}\` no longer reaches ${targets}` : `it no longer allows all of \`${source}\``;
      return { effect: 'worse', kind: 'declaration', text: `The fault model \`${after.name}\` is weaker: ${what}`, span: after.nameSpan };
    });
  });
  return [...weakened, ...timingChanges(old.timing, now)];
}

function reach(system: System, line: Line): readonly number[] {
  if (line.kind === 'outage') return [...new Set(line.zones.flatMap((zone) => system.zones[zone]?.nodes ?? []))];
  if ('stake' in line && line.stake) return line.stake.holders;
  return ('nodes' in line && line.nodes) || [...system.nodes.keys()];
}

/** The nodes that the old line would reach, but the new one doesn't. Moving a node to a zone that isn't listed has this effect. */
function missedNodes(match: SystemMatch, old: Line, now: Line): number[] {
  if (old.kind === 'cut' && old.links) return [];
  const reached = new Set(reach(match.systems.now, now));
  return match.nodesInOther('old', reach(match.systems.old, old)).filter((node) => !reached.has(node));
}

/** Whether the new line allows every fault that the old one did. */
function allows(match: SystemMatch, old: Line, now: Line): boolean {
  if (old.kind !== now.kind || missedNodes(match, old, now).length > 0) return false;
  if (old.kind === 'cut' && now.kind === 'cut' && !cutsAsMuch(match, old, now)) return false;
  if (!lastsAsLong(match, old, now)) return false;
  if (!listSlowExternals(old).every((name) => listSlowExternals(now).includes(name))) return false;
  const [oldCount, newCount] = compareCounts(old, now);
  const [before, after] = [strengthsOf(old, oldCount), strengthsOf(now, newCount)];
  const zones = inBoth({ old, now }, (line) => (line.kind === 'cut' ? [] : zonesOfBudget(line)));
  const all = match.systems.now.zones;
  const isListed = (before: number): boolean => {
    const fault = match.systems.old.zones[before]?.fault;
    if (fault) {
      const store = storeId(match, 'old', fault.store);
      const isSame = (other?: StoreFault): boolean => other?.kind === fault.kind && storeId(match, 'now', other.store) === store;
      return zones.now.some((listed) => isSame(all[listed]?.fault));
    }
    const zone = match.partner('old', 'zones', before);
    if (zone !== undefined)
      return isEmptyZone(match.systems.now, all[zone] as Zone) || zones.now.some((listed) => isZoneWithin(all, zone, listed));
    // The nodes of a deleted zone have moved elsewhere, but those of a deleted domain could still fail together.
    const deleted = match.systems.old.zones[before];
    const nodes = isDomain(deleted) ? match.nodesInOther('old', deleted?.nodes ?? []) : [];
    const links = linksInOther(match, 'old', deleted?.links ?? []);
    const holdsLinks = (listed: number): boolean => links.every((link) => all[listed]?.links?.some((other) => `${other}` === `${link}`));
    return zones.now.some((listed) => holdsLinks(listed) && nodes.every((node) => all[listed]?.nodes.includes(node)));
  };
  const modeOf = (line: Line): string => `${'recovers' in line && line.recovers} ${'whole' in line && line.whole !== undefined}`;
  const sides = Map.groupBy([old, now], (line) => ('side' in line ? line.side : 'both'));
  return (
    before.every((strength, at) => (after[at] ?? 0) >= strength) &&
    zones.old.every(isListed) &&
    modeOf(old) === modeOf(now) &&
    (sides.size === 1 || ('side' in now && now.side === 'both'))
  );
}

/** Whether a `for` on either side lets no crash or outage end sooner. A changed `mttr` is a change of the system, not of the line. */
function lastsAsLong({ systems }: SystemMatch, old: Line, now: Line): boolean {
  if (!('recovers' in old) || !('recovers' in now) || (old.lasts ?? now.lasts) === undefined) return true;
  const listTimes = (system: System, line: StopBudget): number[] =>
    (line.kind === 'outage' ? line.zones : line.nodes).map((target) => timeToRepair(line, findMttr(system, line.kind, target)));
  const longest = listTimes(systems.old, old).reduce((most, time) => Math.max(most, time), 0);
  return listTimes(systems.now, now).every((time) => time >= longest);
}

/** Whether the links that the old line could cut can still be cut, if they are still there. */
function cutsAsMuch(match: SystemMatch, old: CutBudget, now: CutBudget): boolean {
  if (old.links) return linksInOther(match, 'old', old.links).every(canCut(now));
  return !now.links || linksAmong(match.systems.now, match.nodesInOther('old', old.nodes)).every(canCut(now));
}

function listSlowExternals(line: Line): readonly string[] {
  return (line.kind === 'timing' && line.externals?.names) || [];
}

/** How much each line lets fail, in a unit that both have. Against a number of nodes, a new stake budget has those that always fit. */
function compareCounts(old: Line, now: Line): readonly [number, number] {
  if (!('count' in old) || !('count' in now)) return [0, 0];
  if ('share' in old && 'share' in now) return [old.share!, now.share!];
  if (!('stake' in now) || !now.stake) return [old.count, now.count];
  if ('stake' in old && old.stake) return [old.stake.share, now.stake.share];
  return [old.count, countAlwaysFitting(now.stake)];
}

/** The attributes of a line, as numbers of which more allows more. */
function strengthsOf(line: Line, count: number): readonly number[] {
  if (line.kind === 'partition') return [line.for ?? Infinity, Number(!line.delays)];
  if (!('count' in line)) return [line.probability];
  const certainty = 'risk' in line ? 1 - line.risk! : 1;
  if (line.kind === 'cut') return [count, certainty];
  const common = [[undefined, 'unsynced', 'all'].indexOf(line.loses), Number(line.isPermanent === true), Number(!line.isRolling)];
  if (line.kind === 'outage') return [...common, line.count];
  return [
    ...common,
    (line.whole ?? line.externals)?.count ?? count,
    certainty,
    line.factor,
    line.for ?? Infinity,
    line.skew ?? 0,
    line.pause ?? 0,
    Number(line.colludes === true),
  ];
}

function timingChanges(old: Timing, { timing: now, nameSpan }: System): LocalChange[] {
  // A delay that is derived from the links describes them, and isn't a choice.
  if (now.span === null && (old.span === null || now.model === 'asynchronous')) return [];
  const models: readonly Timing['model'][] = ['synchronous', 'partially_synchronous', 'asynchronous'];
  const strengths = ({ model, delay, gst }: Timing): number[] => [models.indexOf(model), delay ?? Infinity, gst ?? Infinity];
  if (strengths(old).every((strength, at) => (strengths(now)[at] as number) >= strength)) return [];
  const textOf = ({ model, delay, gst }: Timing): string =>
    `\`${model}\`${delay === null ? '' : ` with a delay of ${formatDuration(delay)}`}${gst ? ` after ${formatDuration(gst)}` : ''}`;
  return [
    {
      effect: 'worse',
      kind: 'declaration',
      text: `The timing model assumes more: ${textOf(old)} → ${textOf(now)}`,
      span: now.span ?? nameSpan,
    },
  ];
}
