/* Whether enough members are up to commit a step. */

import { counted, formatNumber } from '../../../base/units.ts';
import { conjuncts } from '../../../language/model/conjuncts.ts';
import { deploymentEnvironment } from '../../../language/model/environment.ts';
import type { Environment } from '../../../language/model/evaluate/evaluate.ts';
import type { Configuration } from '../../../language/model/expand/change-states.ts';
import { isMet, majority, nodesOfQuorum, toQuorum } from '../../../language/model/quorum-values.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { nodesOf } from '../../../language/model/value-operations.ts';
import type { QuorumSystem } from '../../../language/model/values.ts';
import { tryEvaluate } from '../../facts/expressions.ts';
import type { AllowedStep, Migration } from './migration.ts';

interface Transition {
  readonly allowed: AllowedStep;
  readonly before: Configuration;
  readonly after: Configuration;
}

/** The reason why the members that are down prevent a step, or null if they don't. */
export function findLackingQuorum(migration: Migration, step: Transition): string | null {
  const { down } = migration;
  if (down.length === 0) return null;
  // The old quorum elects the leader that proposes the step, and the new one must commit it or whatever follows.
  for (const configuration of step.allowed.kind === 'set_stake' ? [step.before] : [step.before, step.after]) {
    const lacking = listQuorums(migration, step, configuration).find(
      (quorum) => !isMet(quorum, (node) => !down.includes(node)) && isMet(quorum, () => true),
    );
    if (!lacking) continue;
    const failed = migration.quote(...nodesOfQuorum(lacking).filter((node) => down.includes(node)));
    const advice = configuration === step.before ? 'repair' : 'repair or remove';
    return `${migration.subject} ${describeLack(migration, lacking, configuration)}, so ${advice} ${failed} first`;
  }
  return null;
}

function listQuorums(migration: Migration, { allowed }: Transition, configuration: Configuration): QuorumSystem[] {
  const { kind } = allowed;
  if (!allowed.voters && (kind === 'restart' || kind === 'upgrade' || kind === 'set')) return [];
  const system = migration.systemAt(configuration);
  if (typeof system === 'string') return [];
  const environment = deploymentEnvironment(system, system.deployments[migration.change.run]!);
  const own = allowed.voters ? [] : listOwnQuorums(migration, environment);
  if (own.length > 0) return own;
  const voters = allowed.voters ? (nodesOf(migration.value(allowed.voters, environment)) ?? []) : configuration.voters;
  return [majority(voters.map(toQuorum))];
}

/** Whether the protocol would lack a quorum without some members, if a node had another stake. Only the quorums are evaluated again. */
export function lacksQuorumWith(migration: Migration, system: System, node: number, stake: number, faulty: ReadonlySet<number>): boolean {
  const changed = { ...system, nodes: system.nodes.with(node, { ...system.nodes[node]!, weight: stake }) };
  const quorums: Deployment['quorums'][number][] = [];
  const environment = (): Environment => deploymentEnvironment(changed, { ...system.deployments[migration.change.run]!, quorums });
  for (const { name, value, span } of migration.states.protocol.quorums) {
    quorums.push({ name, span, system: value ? toQuorum(migration.value(value, environment())) : null });
  }
  return listOwnQuorums(migration, environment()).some((quorum) => !isMet(quorum, (each) => !faulty.has(each)));
}

/** The quorums that the protocol always requires to be `available`. */
function listOwnQuorums({ states }: Migration, environment: Environment): QuorumSystem[] {
  const clauses = states.protocol.requirements.flatMap(({ kind, condition }) => (kind === 'liveness' ? conjuncts(condition) : []));
  return clauses.flatMap((clause) => {
    if (clause.kind !== 'intrinsic' || clause.name !== 'available' || !clause.arguments[0]) return [];
    // Without a value, it depends on the fault model, under which the step is judged anyway.
    const quorum = tryEvaluate(clause.arguments[0], environment);
    return quorum === undefined ? [] : toQuorum(quorum);
  });
}

function describeLack({ down, stakes }: Migration, quorum: QuorumSystem, configuration: Configuration): string {
  const voters = nodesOfQuorum(quorum);
  const up = voters.filter((node) => !down.includes(node));
  if (quorum.kind === 'weighted') {
    const [left, total] = [up, voters].map((nodes) => formatNumber(stakes.sum(nodes, configuration)));
    return `needs a stake of ${formatNumber(quorum.threshold)} to go on, and only ${left} of ${total} would be up`;
  }
  const left = `only ${up.length} of ${counted(voters.length, 'voter')} would be up`;
  return 2 * up.length <= voters.length ? `needs a majority to commit it, and ${left}` : `needs a quorum to go on, and ${left}`;
}
