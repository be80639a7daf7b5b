import { listed } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import { gapId } from '../../../findings/gap-names.ts';
import type { Expression, ProtocolCode } from '../../../language/model/code.ts';
import { conjuncts } from '../../../language/model/conjuncts.ts';
import { networkOf } from '../../../language/model/network/carriers.ts';
import { listRunning } from '../../../language/model/network-goal.ts';
import type { Deployment, FaultModel, System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import type { Graph } from '../../../theory/graphs/graph.ts';
import { mentions } from '../../facts/mentions.ts';
import { acceptHead } from '../../harms/accept-lines.ts';
import { consequence, deploymentName } from '../../wording/words.ts';
import { unsignedMessages, usesSignatures } from '../signatures.ts';
import type { SystemCheck, SystemUnderCheck } from '../system-check.ts';
import { hasTooManyByzantine, hasUnguardedRelays } from './byzantine-relays.ts';
import { hasDirectLinks } from './routed-deployments.ts';

/** A node that can be Byzantine, on a path with the fewest links between two members. */
interface Relayed {
  readonly from: number;
  readonly relay: number;
  readonly to: number;
}

/** The paths of further members aren't searched, which leaves the question open. */
const maxSenders = 32;

/**
 * DS3304: a Byzantine node relays messages that their receiver takes on the sender's word. Each message takes one path, so disjoint
 * paths don't help a protocol that doesn't compare them.
 */
export const alteringRelays: SystemCheck = (checked) =>
  checked.system.network.complete ? [] : listRunning(checked.system).flatMap((deployment) => checkDeployment(checked, deployment));

function checkDeployment(checked: SystemUnderCheck, deployment: Deployment): Finding[] {
  const { system, engine } = checked;
  const protocol = system.protocols[deployment.protocol];
  if (protocol === undefined) return [];
  const models = system.faultModels.filter((model) => mayRelayLies(checked, deployment, protocol, model));
  const unverified = models.length === 0 ? [] : unsignedMessages(protocol).filter(({ isVerified }) => isVerified !== true);
  if (unverified.length === 0) return [];
  const believed = unverified.filter(({ isVerified }) => isVerified === false || isCrashOnly(protocol)).map(({ name }) => name);
  const findings = (believed.length === 0 ? [] : models).flatMap((model) => {
    const { graph } = engine.rulesOf(deployment, model).facts;
    const relayed = findRelayed(graph, deployment.members, listLiars(system, deployment, model));
    return relayed ? [describeAlteration(system, deployment, model, relayed, believed)] : [];
  });
  if (findings.length === models.length) return findings;
  const names = unverified.map(({ name }) => name);
  const altered = usesSignatures(protocol) ? `parts of the ${listed(names, 3)} messages` : 'messages';
  checked.notChecked(
    { ...gapId('byzantine-relays'), faultModels: models.map(({ name }) => name) },
    `whether ${deploymentName(system, deployment)} stays safe if a Byzantine node alters the unsigned ${altered} that it relays; test it with \`byzantine(…, corrupt)\``,
    deployment,
  );
  return findings;
}

function mayRelayLies({ system, engine }: SystemUnderCheck, deployment: Deployment, protocol: ProtocolCode, model: FaultModel): boolean {
  if (!hasUnguardedRelays({ protocol, model }) || listLiars(system, deployment, model).size === 0) return false;
  const claimsSafety = protocol.invariants.length > 0 || protocol.requirements.some(({ kind }) => kind === 'safety');
  const breaksLinks = model.cuts !== undefined || model.budgets.some(({ kind }) => kind === 'partition');
  if (!claimsSafety || (!breaksLinks && hasDirectLinks(system, deployment))) return false;
  return !hasTooManyByzantine(engine.rulesOf(deployment, model));
}

/** The nodes that can be Byzantine and may pass on the messages of a deployment. */
function listLiars(system: System, deployment: Deployment, { budgets }: FaultModel): ReadonlySet<number> {
  const { hosts } = networkOf(system, deployment);
  const byzantine = budgets.flatMap((budget) => (budget.kind === 'byzantine' && budget.count > 0 ? budget.nodes : []));
  return new Set(byzantine.filter((node) => !hosts?.[node]));
}

/** Whether its safety requires that no member is Byzantine. A relay that alters the messages of a member does what that one could. */
function isCrashOnly({ requirements }: ProtocolCode): boolean {
  const excludesByzantine = (part: Expression): boolean => {
    if (part.kind !== 'binary' || part.operator !== '==') return false;
    return part.right.kind === 'literal' && part.right.value === 0 && mentions(part.left, 'given', 'byzantine');
  };
  return requirements.some(({ kind, condition }) => kind === 'safety' && conjuncts(condition).some(excludesByzantine));
}

function findRelayed(graph: Graph, members: readonly number[], liars: ReadonlySet<number>): Relayed | null {
  for (const from of members.slice(0, maxSenders)) {
    const relays = findLyingRelays(graph, from, liars);
    const to = members.find((member) => relays.has(member));
    if (to !== undefined) return { from, relay: relays.get(to) as number, to };
  }
  return null;
}

/** A breadth-first search. It maps each node that a shortest path reaches through a liar to that liar. */
function findLyingRelays({ out, hosts }: Graph, from: number, liars: ReadonlySet<number>): ReadonlyMap<number, number> {
  const distances = new Map([[from, 0]]);
  const relays = new Map<number, number>();
  for (const [node, distance] of distances) {
    if (node !== from && hosts?.[node]) continue;
    const liar = node !== from && liars.has(node) ? node : relays.get(node);
    for (const next of out[node] ?? []) {
      if (!distances.has(next)) distances.set(next, distance + 1);
      if (liar !== undefined && distances.get(next) === distance + 1) relays.set(next, liar);
    }
  }
  return relays;
}

function describeAlteration(
  system: System,
  deployment: Deployment,
  model: FaultModel,
  relayed: Relayed,
  believed: readonly string[],
): Finding {
  const [from, relay, to] = [relayed.from, relayed.relay, relayed.to].map((node) => system.nodes[node]?.name);
  const accept = acceptHead('unsafe', deployment.called);
  return {
    code: 'DS3304',
    severity: 'error',
    span: deployment.nameSpan,
    ...consequence(deployment, ['unsafe'], model),
    message: `${deploymentName(system, deployment)} is unsafe under \`${model.name}\`: \`${relay}\` can be Byzantine and alter what \`${from}\` sends to \`${to}\`.`,
    why: `A member takes ${listed(believed, 3)} on the word of the sender, so a relay can lie in the name of any member whose messages it passes on.`,
    help: `Link the members directly. If their connections are authenticated from end to end, as with mutual TLS, write \`${accept} because "…"\`.`,
    witness: { kind: 'nodes', nodes: nodeNames(system, [relayed.relay]) },
  };
}
