import { enumerated, listed } from '../../../base/units.ts';
import { ifDecided } from '../../../base/work.ts';
import { phraseFacts } from '../../../findings/words/facts.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import type { Engine, Omission, YearlyDowntime, YearlyPart } from '../../engine/index.ts';
import { unmodelledText } from '../../harms/gap-words.ts';
import { adviseOnSettings } from '../../harms/settings.ts';
import { listViolationFacts } from '../../harms/violation.ts';
import { componentAt, type Failures, type ServiceGraph } from '../../services/graph.ts';
import { failuresText, nameOf, nodesText } from '../../wording/service-words.ts';

/** A part of a service's yearly downtime, with its name. */
export interface YearlyCause extends Pick<YearlyPart, 'failures' | 'time'> {
  /** `outage`: too little is left until a repair. `failover`: a deployment pauses. */
  readonly kind: 'outage' | 'failover';
  /** Set for outages that take several failures at once. */
  readonly isOverlap?: boolean;
  /** A noun phrase, such as "outages of zone `a`". */
  readonly text: string;
  /** The same for zones with the same effect, unless the outage of one is enough: "failovers when any zone fails". */
  readonly generalText: string;
}

/** The largest first. Throws OutOfWork. */
export function yearlyCauses(yearly: YearlyDowntime, service: number): YearlyCause[] {
  return yearly.causes(service).map((part) => {
    const { kind, failures, time } = part;
    const { graph } = yearly;
    const { domains = [] } = failures;
    const text = partText(graph, part, failuresText(graph, failures));
    const isShared = domains.length === 1 && !(part.kind === 'outage' && part.isSingle);
    const generalText = isShared ? partText(graph, part, `any ${graph.domains[domains[0] ?? -1]?.kind}`) : text;
    return {
      kind: kind === 'switch' ? 'failover' : kind,
      text,
      generalText,
      failures,
      time,
      ...(part.kind === 'outage' && !part.isSingle && { isOverlap: true }),
    };
  });
}

/** What the figure of a service leaves out, as phrases to follow "without". */
export function yearlyOmissions(yearly: YearlyDowntime, service: number): string[] {
  return [...new Set(yearly.omissions(service).map((omission) => omissionText(yearly.graph, omission)))];
}

function partText(graph: ServiceGraph, part: YearlyPart, place: string): string {
  const { failures } = part;
  if (part.kind === 'outage') return outageText(graph, failures, part.isSingle, place);
  const failed = failures.nodes ? `a node of \`${graph.nodes[failures.nodes[0] ?? -1]?.group}\`` : place;
  if (part.kind === 'switch') return `${graph.traffic ? 'switches and backlogs' : 'switches'} when ${failed} fails`;
  if (!failures.nodes) return `failovers when ${failed} fails`;
  return `failovers of ${listed(part.deployments.map((component) => componentAt(graph, component).name))} when ${failed} fails`;
}

function outageText(graph: ServiceGraph, failures: Failures, isSingle: boolean, place: string): string {
  const { domains = [], nodes = [], components = [] } = failures;
  if (domains.length > 0) return `outages of ${place}${isSingle ? '' : ' together with another failure'}`;
  if (nodes.length > 0) return `${isSingle ? '' : 'overlapping '}failures of ${nodesText(graph, nodes)}`;
  if (components.length === 0) return 'needs that are never met';
  return `outages of ${components.map((component) => nameOf(graph, component)).join(' and ')}${isSingle ? '' : ' at the same time'}`;
}

export function omissionText(graph: ServiceGraph, omission: Omission): string {
  const lacking = (names: readonly string[]): string => `${listed(names)}, which ${names.length === 1 ? 'has' : 'have'} no`;
  switch (omission.kind) {
    case 'groups':
      return `failures of ${lacking(omission.names)} \`mtbf\` and \`mttr\``;
    case 'zones':
      return `outages of ${lacking(omission.names)} \`mtbf\` and \`mttr\``;
    case 'externals':
      return `outages of ${lacking(omission.names)} \`availability\``;
    case 'failover-rates':
      return `failovers after failures of ${lacking(omission.names)} \`mtbf\``;
    case 'failover-times':
      return `failovers of ${listed(omission.names)}, whose length isn't known`;
    case 'member-needs':
      return `failovers of ${listed(omission.names)} when members lose the needs of their node group`;
    case 'start-waits':
      return `the time that restarts of ${listed(omission.names)} wait for \`starts_after\` items`;
    case 'unmodelled': {
      const component = componentAt(graph, omission.component);
      return `some outages of \`${component.name}\`, because ${unmodelledText(component)}`;
    }
    case 'overloaded':
      return `some overloads of \`${componentAt(graph, omission.component).name}\``;
    case 'leader':
      return `the \`leader needs\` in \`${componentAt(graph, omission.component).name}\``;
    case 'switches':
      return `failovers after failures of ${enumerated(omission.failures.map((each) => failuresText(graph, each)))}, for lack of an \`mttr\``;
    case 'detours':
      return 'the requests that time out on a detour';
    case 'unplaced':
      return 'the zone outages of nodes whose zone is unknown';
    case 'restart-cycle':
      return 'the time until a person breaks a restart cycle';
  }
}

/** The cause and the remedy, to follow the mention of such a stop. */
export function describeUntimedStop(engine: Engine, { origin, model }: { readonly origin: number; readonly model: FaultModel }): string {
  const [violation] = ifDecided(() => engine.violationsOf(origin, model)) ?? [];
  if (!violation) return '';
  const cause = phraseFacts(listViolationFacts(violation.requirement, violation.failure, violation.facts));
  const advice = adviseOnSettings({ kind: 'requirement', ...violation });
  return `: ${cause}${advice ? `. ${advice}` : ''}`;
}
