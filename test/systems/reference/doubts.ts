/* What the reference doesn't know. It can only make things worse, so the reference's lower bounds still hold. */
import { allEdges, allLines, type Design, isVirtual, leavesOf, type Model, type Need, needsOf, reachable, targetsOf } from '../design.ts';
import { isProduct } from '../protocols.ts';
import { mayBeMisled } from './lies.ts';

export function doubtsOf(design: Design, { budgets }: Pick<Model, 'budgets'>): string[] {
  const { deployments, dependencies, groups, standbys, scenery } = design;
  const has = (...kinds: string[]) => budgets.some(({ kind }) => kinds.includes(kind));
  // A skewed clock delays nothing.
  const delaysNodes = budgets.some(({ kind, extras }) => kind === 'timing' && !extras.some((each) => each.startsWith('offset')));
  const runsProtocols = deployments.length > 0;
  const fallsBack = design.services.some((service) => {
    const needed = reachable([service.name], (name) => targetsOf(design, name, allEdges));
    const hasOriginal = (copy: string): boolean =>
      standbys.some(({ name, original }) => name === copy && (needed.has(original) || hasOriginal(original)));
    const hasChoice = [...needed].some((name) => needsOf(design, name, allEdges).some((need) => 'of' in need));
    return hasChoice && [...needed].some(hasOriginal);
  });
  // Without budgets, it is about the year, in which every place can fail.
  const hitsPlaces = budgets.length === 0 || budgets.some(({ isOfPlaces }) => isOfPlaces) || has('outage', 'partition');
  const doubts = {
    products: deployments.some(isProduct),
    'unplaced nodes':
      (hitsPlaces && groups.some((group) => group.zones.length === 0 && !isVirtual(group))) ||
      scenery.some(({ text }) => /\bnode /.test(text) && has('partition')),
    'cut links': has('cut'),
    routes: design.cables !== undefined,
    lies: has('byzantine') && (runsProtocols || dependencies.length > 0 || mayBeMisled(design, budgets)),
    'elections without a crash': runsProtocols && (delaysNodes || has('partition', 'omission', 'loss', 'duplicate')),
    'members that lose their disks': runsProtocols && budgets.some(({ loses }) => loses !== null),
    'sequences of failures': dependencies.some(({ lines }) => lines.some(({ edge }) => edge === 'starts_after')),
    'writes to a standby': fallsBack,
    queues: design.traffic.length > 0 || allLines(design).some(({ need }) => leavesOf(need).some(({ kind }) => kind === 'called')),
  };
  return [...Object.entries(doubts).flatMap(([doubt, applies]) => (applies ? doubt : [])), ...scenery.flatMap(({ doubt }) => doubt ?? [])];
}

function reliedOnBy(design: Design, service: string): Set<string> {
  const { standbys, backups } = design;
  return reachable([service], (name) => [
    ...targetsOf(design, name, allEdges),
    ...standbys.flatMap((each) => (each.name === name || each.original === name ? [each.name, each.original] : [])),
    ...backups.flatMap((each) => (each.original === name ? [each.name, each.keptIn] : [])),
  ]);
}

/** The design without the parts that a service can't come to rely on under any plan, and without the traffic that can't reach the rest. */
export function partOf(design: Design, service: string): Design {
  const relied = reliedOnBy(design, service);
  // Other services can move their load and their writes onto a standby.
  if (
    design.standbys.some(({ name }) => relied.has(name)) &&
    allLines(design).some(({ need }) => leavesOf(need).some((leaf) => 'rate' in leaf))
  )
    return design;
  // The alternatives of others can move a stated load onto its nodes.
  const isLoaded = (need: Need) => leavesOf(need).some((leaf) => 'rate' in leaf && relied.has(leaf.name));
  const others = [...design.services, ...design.dependencies].filter(({ name }) => !relied.has(name));
  if (others.some(({ lines }) => lines.some(({ need }) => 'of' in need && isLoaded(need)))) return design;
  const kept = <Part extends { name: string }>(parts: readonly Part[]) => parts.filter(({ name }) => relied.has(name));
  return {
    ...design,
    groups: kept(design.groups),
    deployments: kept(design.deployments),
    standbys: kept(design.standbys),
    services: kept(design.services),
    dependencies: kept(design.dependencies),
    traffic: design.traffic.filter(({ name }) => [...reliedOnBy(design, name)].some((each) => relied.has(each))),
  };
}

/** Whether a part may stay down after its repair. Then failures can add up one after another, which the reference doesn't play. */
export function hasRestartWaits(design: Design): boolean {
  const awaited = (name: string) => targetsOf(design, name, ['needs', 'verifies', 'starts_after']);
  return [...design.services, ...design.dependencies].some(
    ({ name, lines }) => lines.some(({ edge }) => edge === 'starts_after') || reachable(awaited(name), awaited).has(name),
  );
}
