import { formatRate } from '../../../base/units.ts';
import type { Fact } from '../../../findings/explanation/explanation.ts';
import type { Course, Engine } from '../../engine/index.ts';
import { explainUselessCopies } from '../../harms/copies.ts';
import { adviseOnPair } from '../../harms/pairs.ts';
import { adviseOnSettings } from '../../harms/settings.ts';
import { deploymentAt } from '../../needs/service-graph.ts';
import { standbysOf } from '../../services/stores.ts';
import { chainOf } from '../../services/timeline/steps.ts';

/** Null unless the service is down for good because of a deployment, or of a standby that is too weak. */
export function adviseOnLastingOutage(engine: Engine, service: number, course: Course): string | null {
  const { system, graph } = engine;
  const details = course.time === Infinity ? course.details?.() : undefined;
  const chain = details ? chainOf(details.timeline, service, course.line) : [];
  const last = chain.at(-1);
  if (!details || !last) return null;
  const group = last.reason.kind === 'nodes' ? graph.nodes[last.reason.nodes[0] ?? -1]?.component : undefined;
  const stores = [...chain.map(({ component }) => component), group ?? -1];
  const [ofStandby] = stores.flatMap((store) => explainUselessCopies(course, service, store)).flatMap(adviseOnStandby);
  if (ofStandby) return ofStandby;
  const deployment = deploymentAt(system, last.component);
  if (!deployment || standbysOf(graph, last.component).length > 0) return null;
  const { called } = deployment;
  const standby = `\`standby NAME of ${called} (lag: …, failover: …)\``;
  if (last.reason.kind !== 'nodes') {
    const stop = details.stops.get(last.component);
    const setting = stop && adviseOnSettings(stop.cause);
    return setting ? `${setting}.` : `Add ${standby} in a place that survives this.`;
  }
  const ofPair = adviseOnPair(engine, chain);
  if (ofPair) return `${ofPair}.`;
  return `Place enough nodes of \`${called}\` where they survive this, or add ${standby}.`;
}

function adviseOnStandby(fact: Fact): string[] {
  if (fact.kind === 'useless-copy' && fact.obstacle === 'no-capacity')
    return [`Give the nodes of \`${fact.name}\` a \`capacity\` or a \`cpu\`.`];
  if (fact.kind !== 'weak-standby') return [];
  if (fact.unit === 'nodes') return [`Give \`${fact.name}\` ${fact.needed} working nodes.`];
  return [`Raise the \`capacity\` of \`${fact.name}\`, so that it can serve more than ${formatRate(fact.needed)}.`];
}
