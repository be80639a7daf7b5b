import { formatDuration, listed } from '../../../base/units.ts';
import { joined } from '../../../findings/words/grammar.ts';
import { listDuctedLinks } from '../../../language/model/cut-links.ts';
import { defaultLink } from '../../../language/model/expand/network.ts';
import { listRunning } from '../../../language/model/network-goal.ts';
import type { Deployment, FaultModel, LinkAttributes, Network, System } from '../../../language/model/system.ts';
import { crashesOf } from '../../facts/worst-pause.ts';
import { mayChangeRoutes } from '../../needs/needed-nodes.ts';
import { reaches } from '../../rules/gaps/fault-coverage.ts';
import { shortName } from '../../wording/names.ts';
import { reasonSuffix } from './accepted-gaps.ts';
import { attributeAssumptions } from './attribute-gaps.ts';
import { latencyOrigins } from './latency-origins.ts';
import { mapAssumptions } from './map-assumptions.ts';
import { listPerformanceAssumptions } from './performance.ts';
import { sizeAssumptions } from './size-gaps.ts';

interface Assumption {
  readonly text: string;
  /** Whether it follows from a value in this file, and could change the verdict. */
  readonly isSpecific: boolean;
}

const general = (text: string): Assumption => ({ text, isSpecific: false });

/** The assumptions on which the results for this system depend. Those about faults come before those about delays. */
export function assumptionsOf(system: System): Assumption[] {
  const ofMaps = mapAssumptions(system).map((text) => ({ text, isSpecific: true }));
  if (system.deployments.length === 0) return [...ofMaps, ...[...assumeInstantRoutes(system), ...latencyOrigins(system)].map(general)];
  const { timing, network, nodes, faultModels } = system;
  const assumed: string[] = [];
  if (timing.delay !== null) {
    assumed.push(
      `messages arrive within ${formatDuration(timing.delay)}${timing.gst ? ` after the first ${formatDuration(timing.gst)}` : ''}${timing.isDerived ? derivedDelays(system) : ''}`,
    );
  }
  const { latency } = defaultLink;
  const classes = usedClasses(network);
  if (nodes.length > 1 && latency.kind === 'constant' && classes.some(({ span }) => span === null)) {
    const isOnlyLatency = classes.every(({ span }) => span === null);
    assumed.push(`${isOnlyLatency ? 'every link has' : 'some links have'} the default latency of ${formatDuration(latency.value)}`);
  }
  assumed.push(...latencyOrigins(system), ...sizeAssumptions(system));
  const ofFaults = [
    ...(faultModels.length > 1 ? [`${listed(faultModels.map(({ name }) => name))} never happen at the same time`] : []),
    ...(reliesOnDisks(system) ? ['disks survive crashes'] : []),
    ...assumeInstantRoutes(system),
  ];
  const specific = [...system.deployments.flatMap(assumedFigures), ...attributeAssumptions(system), ...listPerformanceAssumptions(system)];
  return [...ofFaults.map(general), ...specific.map((text) => ({ text, isSpecific: true })), ...ofMaps, ...assumed.map(general)];
}

function assumeInstantRoutes(system: System): string[] {
  const { network, faultModels, services, nodes } = system;
  if (network.complete || network.linkClass.every((each) => network.classes[each]!.reroute !== undefined)) return [];
  const routed = listRunning(system).filter(({ carriers }) => carriers?.hasRouters !== false);
  const ends = services.length > 0 ? [[...nodes.keys()]] : routed.map(({ members }) => members);
  const routers = new Set([...nodes.keys()].filter((node) => !network.hosts?.[node]));
  const breaksLinks = (model: FaultModel): boolean =>
    model.cuts !== undefined ||
    listDuctedLinks(system, model).length > 0 ||
    crashesOf(model).budgets.some((budget) => reaches(system, budget, routers));
  const canBreak = faultModels.some((model) => breaksLinks(model) && ends.some((each) => mayChangeRoutes(system, each, model)));
  return canBreak ? ['routes avoid a failed link or relay at once, unless the link has `reroute`'] : [];
}

function assumedFigures({ called, assumed }: Deployment): string[] {
  if (assumed === undefined) return [];
  const { failover, lag, because } = assumed;
  const figures = [
    ...(failover === null ? [] : [`fails over within ${formatDuration(failover)}`]),
    ...(lag === null ? [] : [`lags by at most ${formatDuration(lag)}`]),
  ];
  return [`\`${called}\` ${joined(figures)}${reasonSuffix(because)}`];
}

/** A full mesh also has a class for the links among nodes of one kind, even if there is only one such node. */
function usedClasses({ complete, classes, kind, kinds, pairClass }: Network): readonly LinkAttributes[] {
  if (!complete) return classes;
  const sizes = new Int32Array(kinds);
  for (const each of kind) sizes[each] = (sizes[each] as number) + 1;
  const used = new Set(pairClass.filter((_, pair) => pair % (kinds + 1) !== 0 || sizes[pair % kinds] !== 1));
  return classes.filter((_, index) => used.has(index));
}

function derivedDelays(system: System): string {
  const closer = system.deployments.flatMap((each) =>
    each.delay === undefined ? [] : `, within ${formatDuration(each.delay)} inside ${shortName(system, each)}`,
  );
  return `${closer.join('')} (derived from the links; \`timing\` overrides it)`;
}

/** For each product, the version that its model describes and the features that it leaves out. */
export function productAssumptions({ protocols, deployments }: System): { readonly product: string; readonly text: string }[] {
  return (deployments.length === 0 ? [] : protocols).flatMap(({ product }) => {
    if (!product || (product.version === null && product.omissions.length === 0)) return [];
    const basis = product.version === null ? [] : [`follows ${product.version}`];
    const omitted = product.omissions.length === 0 ? [] : [`leaves out ${joined(product.omissions)}`];
    const text = `the model of \`${product.name}\` ${[...basis, ...omitted].join(', and ')}`;
    return [{ product: product.name, text }];
  });
}

/** Whether members come back with their `durable` state, and no fault model lets them lose it. */
function reliesOnDisks(system: System): boolean {
  const budgets = system.faultModels.flatMap((model) => model.budgets);
  const members = new Set(
    system.deployments.flatMap(({ protocol, members }) =>
      system.protocols[protocol]?.state.some(({ durable }) => durable) ? members : [],
    ),
  );
  const crashes = budgets.flatMap((budget) =>
    (budget.kind === 'crash' || budget.kind === 'outage') && reaches(system, budget, members) ? [budget] : [],
  );
  return crashes.some(({ recovers }) => recovers) && !crashes.some((budget) => 'loses' in budget && budget.loses !== undefined);
}
