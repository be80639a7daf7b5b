import type { Finding } from '../../../findings/finding.ts';
import type { Scenario } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { listedNodes } from './names.ts';

/**
 * DS2113: nodes that a `partition` puts on no side. They form another side and lose contact with all others, although
 * the author may have meant them to reach both sides.
 */
export function nodesOmittedFromPartitions(system: System): Finding[] {
  const members = system.deployments.flatMap((deployment) => deployment.members);
  return system.scenarios.flatMap((scenario) => {
    const busy = [...new Set([...members, ...clientsOf(system, scenario)])].sort((a, b) => a - b);
    return scenario.actions.flatMap(({ action, choices, span }): Finding[] => {
      if (action.kind !== 'partition' || choices !== undefined || action.sides.length < 2) return [];
      const named = new Set(action.sides.flat());
      const beside = busy.filter((node) => !named.has(node));
      if (beside.length === 0) return [];
      // With explicit links, messages are routed around a cut link, so `cut` wouldn't separate the sides.
      const canKeepBoth = action.sides.length === 2 && system.network.complete;
      return [
        {
          code: 'DS2113',
          severity: 'information',
          span,
          message: `${listedNodes(system, beside)} ${beside.length === 1 ? 'reaches' : 'reach'} no node of ${canKeepBoth ? 'either side' : 'any side'} during this partition, because it names ${beside.length === 1 ? 'it' : 'them'} on none.`,
          headline: 'This partition also cuts off the nodes that it names on no side',
          why: "Nodes that `partition` doesn't name form one more side.",
          help: `Add each to the side that it can still reach${canKeepBoth ? '. If both can reach it, write `cut` instead of `partition`' : ''}.`,
          witness: { kind: 'nodes', nodes: nodeNames(system, beside) },
          numbers: { beside: beside.length },
        },
      ];
    });
  });
}

function clientsOf({ workloads }: System, { calls }: Scenario): readonly number[] {
  return [...workloads, ...calls].flatMap(({ clients }) => clients);
}
