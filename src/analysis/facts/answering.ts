import { WeakMemo } from '../../base/memo.ts';
import type { Expression, ProtocolCode } from '../../language/model/code.ts';
import { nodesOfQuorum, withinNodes } from '../../language/model/quorum-values.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import { deploymentsBehind } from '../../language/model/used-deployments.ts';
import type { QuorumSystem } from '../../language/model/values.ts';
import { walkExpression, walkStatements } from '../../language/model/walk.ts';

type Deployed = { readonly system: System; readonly deployment: Deployment };

const runners = new WeakMemo<Deployment, ReadonlySet<number>>();

/** The nodes that run the protocol or a protocol that it uses. No other node can answer. */
function runnersOf({ system, deployment }: Deployed): ReadonlySet<number> {
  return runners.get(deployment, () => new Set(deploymentsBehind(system, deployment).flatMap(({ members }) => members)));
}

const answeringParts = new WeakMemo<Deployment, WeakMemo<QuorumSystem, QuorumSystem>>();

/**
 * Restricts a quorum system to the nodes that run the deployment's protocol, because the others never answer. A
 * protocol without handlers only states requirements on configurations, such as those before and after a membership
 * change. In that case all nodes count, unless none of them runs the protocol.
 */
export function answeringPart(deployed: Deployed, quorum: QuorumSystem): QuorumSystem {
  const { system, deployment } = deployed;
  return answeringParts
    .get(deployment, () => new WeakMemo())
    .get(quorum, () => {
      const answering = runnersOf(deployed);
      const nodes = nodesOfQuorum(quorum);
      const silent = nodes.filter((node) => !answering.has(node));
      const isStatement = quorum.kind !== 'slices' && system.protocols[deployment.protocol]?.handlers.length === 0;
      const isWhole = silent.length === 0 || (isStatement && silent.length < nodes.length);
      return isWhole ? quorum : withinNodes(quorum, (node) => answering.has(node));
    });
}

/** Nodes of a quorum system that `answeringPart` leaves out, ascending. */
export function silentNodes(deployed: Deployed, quorum: QuorumSystem): number[] {
  if (answeringPart(deployed, quorum) === quorum) return [];
  const answering = runnersOf(deployed);
  return nodesOfQuorum(quorum).filter((node) => !answering.has(node));
}

const awaited = new WeakMemo<ProtocolCode, ReadonlySet<string>>();

/** The parameters and quorum systems that a protocol's handlers and functions read, directly or through other quorum systems. */
export function quorumsAwaited(protocol: ProtocolCode): ReadonlySet<string> {
  return awaited.get(protocol, () => {
    const found = new Set<string>();
    const visit = (expression: Expression): void => {
      if ((expression.kind !== 'quorum' && expression.kind !== 'parameter') || found.has(expression.name)) return;
      found.add(expression.name);
      const value = protocol.quorums.find(({ name }) => name === expression.name)?.value;
      if (value) walkExpression(value, visit);
    };
    for (const { body } of [...protocol.handlers, ...protocol.functions]) walkStatements(body, () => {}, visit);
    return found;
  });
}
