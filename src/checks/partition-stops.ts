import type { Finding } from '../base/finding.ts';
import { formatDuration, listed } from '../base/units.ts';
import { Facts } from '../facts/facts.ts';
import { longestPartition } from '../facts/longest-partition.ts';
import { mentioned, partsBehind } from '../facts/mentions.ts';
import { conjuncts } from '../model/conjuncts.ts';
import { nodeNames } from '../model/node-names.ts';
import type { Deployment, FaultModel } from '../model/system.ts';
import type { QuorumSystem } from '../model/values.ts';
import type { Availability } from '../theory/quorums/availability.ts';
import { goneNodes } from '../theory/quorums/fault-sets.ts';
import { OutOfWork } from '../theory/work.ts';
import type { SystemCheck, SystemUnderCheck } from './checks.ts';
import { evaluateRequirement } from './evaluate-requirement.ts';
import { consequence, deploymentName, faultPhrase, hasFaults } from './words.ts';

/** A stop of up to a minute is comparable to a failover. The summary mentions it, but it isn't a finding. */
const longestBriefStop = 60e9;
const hour = 3600e9;

/** The fault model as it is while its partitions last. */
export function whilePartitioned(model: FaultModel): FaultModel {
  return { ...model, budgets: model.budgets.map((budget) => (budget.kind === 'partition' ? { ...budget, heals: null } : budget)) };
}

/** Facts in which `available` asks for a quorum during a partition, rather than after it has healed. */
class DuringPartition extends Facts {
  override available(quorum: QuorumSystem): Availability {
    return new Facts(this.system, this.deployment, this.model && whilePartitioned(this.model), this.options).available(quorum);
  }
}

/** DS3013: a partition that heals satisfies liveness in the end, but until then it can leave no side with a quorum. */
export const partitionStops: SystemCheck = (checked) => {
  const { system, effort, shouldStop } = checked;
  return system.deployments.flatMap((deployment) =>
    system.faultModels.flatMap((model) => {
      if (longestPartition({ model }) === 0) return [];
      try {
        const stop = stopOf(new Facts(system, deployment, model, { effort, shouldStop }), model);
        const subject = { name: deploymentName(system, deployment), span: deployment.nameSpan, deployment };
        return stop === null ? [] : partitionStop(checked, subject, stop);
      } catch (error) {
        if (!(error instanceof OutOfWork)) throw error;
        checked.leaveOpen();
        checked.notChecked(`whether a quorum remains during a partition of \`${model.name}\`, because ${error.reason}`, deployment);
        return [];
      }
    }),
  );
};

function stopOf(facts: Facts, model: FaultModel): Stop | null {
  const { system, deployment, options } = facts;
  const protocol = system.protocols[deployment.protocol];
  if (protocol === undefined) return null;
  const during = new DuringPartition(system, deployment, model, options);
  const asked = protocol.requirements.filter(
    (requirement) => requirement.kind === 'liveness' && mentioned(partsBehind(protocol, requirement), 'intrinsic').has('available'),
  );
  // A requirement that fails even after the partition has healed has a finding of its own.
  const met = asked.filter((requirement) => evaluateRequirement(requirement, facts).holds === true);
  for (const requirement of met) {
    const outcome = evaluateRequirement(requirement, during);
    if (outcome.holds === 'undecided') throw new OutOfWork(outcome.reason);
    if (outcome.holds === false && outcome.cause.kind === 'available') {
      return { model, quorums: [outcome.cause.quorum], loss: outcome.cause.loss };
    }
  }
  // Each quorum survives on some side, but they must all be on the same one.
  const names = met
    .flatMap(({ condition }) => conjuncts(condition))
    .flatMap((part) => (part.kind === 'intrinsic' && part.name === 'available' ? part.arguments : []))
    .flatMap((argument) => (argument.kind === 'quorum' ? [argument.name] : []));
  const needed = deployment.quorums.flatMap(({ name, system: quorum }) =>
    names.includes(name) && quorum !== null && quorum.kind !== 'slices' ? [{ name, quorum }] : [],
  );
  if (needed.length < 2) return null;
  const loss = during.available({ kind: 'atleast', count: needed.length, of: needed.map(({ quorum }) => quorum) });
  return loss.verdict === 'fails' && loss.how === 'partition' ? { model, quorums: needed.map(({ name }) => name), loss } : null;
}

interface Subject {
  readonly name: string;
  readonly span: Finding['span'];
  readonly deployment?: Deployment;
}

interface Stop {
  readonly model: FaultModel;
  /** The quorums that no side has together. */
  readonly quorums: readonly string[];
  readonly loss: Availability & { readonly verdict: 'fails' };
}

/** Reports that a deployment, or a quorum of the system, is unavailable until a partition heals. */
export function partitionStop(checked: SystemUnderCheck, subject: Subject, { model, quorums, loss }: Stop): Finding[] {
  const { system } = checked;
  const length = longestPartition({ model });
  const duration = length === null ? 'for good' : `for up to ${length === 24 * hour ? '24h' : formatDuration(length)}`;
  const cause = `${hasFaults(loss.faults) ? `${faultPhrase(system, loss.faults)} and ` : ''}the network splits`;
  if (length !== null && length <= longestBriefStop) {
    const whose = subject.deployment ? '' : ` of ${subject.name}`;
    checked.assumed(`a stop${whose} ${duration} is acceptable if ${cause} (\`${model.name}\`)`, subject.deployment);
    return [];
  }
  const sides = loss.sides.map((side) => nodeNames(system, side));
  return [
    {
      code: 'DS3013',
      severity: 'warning',
      span: subject.span,
      ...(subject.deployment && consequence(subject.deployment, ['stops'], model)),
      message: `${subject.name} stops ${duration} if ${cause}: neither side has ${quorums.length === 1 ? 'a quorum' : 'quorums'} of ${listed(quorums)} (\`${model.name}\`).`,
      why: 'Operations that need a quorum wait until the partition heals.',
      help:
        quorums.length === 1
          ? 'Change the members so that one side always keeps a quorum. For a majority, an odd number of members must be up.'
          : 'Run all roles on the same nodes, so that the side with one quorum has the others too.',
      labels: model.budgets.flatMap(({ kind, span }) => (kind === 'partition' ? [{ span, message: 'allows this partition' }] : [])),
      witness: { kind: 'cut', nodes: nodeNames(system, goneNodes(system, loss.faults)), sides },
      numbers: length === null ? {} : { longest_partition: length },
    },
  ];
}
