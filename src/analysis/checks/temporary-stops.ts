import { formatDuration } from '../../base/units.ts';
import { OutOfWork } from '../../base/work.ts';
import type { Fact } from '../../findings/explanation/explanation.ts';
import type { Trigger } from '../../findings/explanation/trigger.ts';
import type { Finding } from '../../findings/finding.ts';
import { gapId } from '../../findings/gap-names.ts';
import { phraseFaults } from '../../findings/words/faults.ts';
import { tell } from '../../findings/words/findings.ts';
import { quote } from '../../findings/words/grammar.ts';
import { nodesOfQuorum } from '../../language/model/quorum-values.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import { goneNodes } from '../../theory/quorums/fault-sets.ts';
import type { TemporaryStop } from '../engine/index.ts';
import { listFaults, listNodeFaults, partitionFault } from '../facts/named-faults.ts';
import { boundRetries } from '../facts/pauses.ts';
import { pauseBound } from '../facts/worst-pause.ts';
import { type Advice, acceptHead, narrowest, orAccept } from '../harms/accept-lines.ts';
import { explainSplit } from '../harms/network.ts';
import { explainQuorumLoss } from '../harms/quorums.ts';
import { createTrigger } from '../harms/trigger.ts';
import { nameDeployment, nameQuorum } from '../harms/violation.ts';
import { componentOf } from '../needs/service-graph.ts';
import { rateLongStop } from '../needs/stated-outages.ts';
import { stopReplay } from '../replay/replays.ts';
import { maxBriefStop } from '../rules/disruptions.ts';
import { shortName } from '../wording/names.ts';
import { longerFailover } from '../wording/recovery-words.ts';
import { consequence } from '../wording/words.ts';
import type { SystemCheck, SystemUnderCheck } from './system-check.ts';

/** DS3013: a partition that heals or a pause that ends satisfies liveness in the end, but until then there can be no quorum. */
export const temporaryStops: SystemCheck = (checked) => {
  const { system, engine } = checked;
  return system.deployments.flatMap((deployment) =>
    system.faultModels.flatMap((model) => {
      const stop = engine.rulesOf(deployment, model).temporaryStop;
      if (stop instanceof OutOfWork) {
        checked.leaveOpen();
        checked.notChecked(
          gapId('temporary-stops', [model.name]),
          `whether a quorum remains during the partitions and pauses of \`${model.name}\`: ${stop.reason}`,
          deployment,
        );
        return [];
      }
      return stop ? reportStop(checked, { name: deployment.called, span: deployment.nameSpan, deployment }, stop) : [];
    }),
  );
};

interface Subject {
  readonly name: string;
  readonly span: Finding['span'];
  readonly deployment?: Deployment;
}

/** Reports that a deployment, or a quorum of the system, is unavailable until a disruption ends. */
export function reportStop({ system, assumedHere }: SystemUnderCheck, subject: Subject, stop: TemporaryStop): Finding[] {
  const { quorums, breach, disruption } = stop;
  const { model, length, causes } = disruption;
  const trigger = explainDisruption(system, stop);
  if (length !== null && length <= maxBriefStop) {
    const name = subject.deployment ? shortName(system, subject.deployment) : quote(subject.name);
    const { deployment } = subject;
    const gone = goneNodes(system, breach.faults);
    const isHit = (nodes: readonly number[]): boolean => nodes.some((node) => gone.includes(node));
    const failover = longerFailover(deployment ? pauseBound(system, deployment) + boundRetries(system, deployment, isHit) : 0, length);
    assumedHere(
      `you can tolerate short outages (${name} stops for up to ${formatDuration(length)} if ${phraseFaults(trigger)}${failover})`,
      subject.deployment,
    );
    return [];
  }
  const isSplit = breach.how === 'partition' || (breach.how === 'apart' && quorums.length > 1);
  const nodes = nodeNames(system, goneNodes(system, breach.faults));
  return [
    {
      code: 'DS3013',
      severity: rateStop(system, subject, stop),
      span: subject.span,
      ...(subject.deployment && consequence(subject.deployment, ['stops'], model)),
      ...tell({
        subject: subject.deployment ? nameDeployment(system, subject.deployment) : { kind: 'quorum', name: subject.name },
        outcome: { kind: 'outage', time: length ?? (causes.length === 0 ? null : Infinity), isBound: true },
        trigger,
        facts: explainQuorums(system, subject, stop),
      }),
      ...advise(system, subject, stop),
      witness: isSplit ? { kind: 'cut', nodes, sides: breach.sides.map((side) => nodeNames(system, side)) } : { kind: 'nodes', nodes },
      ...(subject.deployment && {
        replay: stopReplay(system, { kind: 'deployment', name: subject.deployment.called }, model, breach, length ?? Infinity),
      }),
      numbers: length === null ? {} : { longest_stop: length },
    },
  ];
}

/** Nobody calls a quorum that no `run` uses. */
function rateStop(system: System, { deployment }: Subject, { disruption }: TemporaryStop): Finding['severity'] {
  // Without a partition or a pause that ends, the faults themselves leave no route.
  if (disruption.causes.length === 0) return 'error';
  return deployment ? rateLongStop(system, componentOf(system, deployment), disruption.model) : 'warning';
}

function advise(system: System, { deployment }: Subject, stop: TemporaryStop): Advice {
  const remedy = findRemedy(stop);
  if (!deployment) return { help: `${remedy}.` };
  return orAccept(remedy, acceptHead('stops', deployment.called, narrowest(system, stop.disruption.model)));
}

function explainDisruption(system: System, { breach: { faults, how }, disruption }: TemporaryStop): Trigger {
  const mayPause = (node: number): boolean => disruption.causes.some((budget) => budget.kind === 'timing' && budget.nodes.includes(node));
  return createTrigger(system, disruption.model, [
    ...listFaults(system, { ...faults, crashed: faults.crashed.filter((node) => !mayPause(node)) }),
    ...listNodeFaults(system, 'pause', faults.crashed.filter(mayPause)),
    ...(how === 'partition' ? [partitionFault] : []),
  ]);
}

function explainQuorums(system: System, { deployment }: Subject, { quorums, breach }: TemporaryStop): Fact[] {
  const quorum = quorums.length === 1 ? (deployment ?? system).quorums.find(({ name }) => name === quorums[0])?.system : null;
  if (!quorum)
    return breach.how === 'too-few' ? [{ kind: 'quorum-away' }] : [...explainSplit(system, breach.sides, false), { kind: 'quorum-split' }];
  const gone = new Set(goneNodes(system, breach.faults));
  const name = deployment ? nameQuorum(quorums[0] as string, { deployment }) : null;
  return explainQuorumLoss(system, quorum, name, { ...breach, left: nodesOfQuorum(quorum).filter((node) => !gone.has(node)) });
}

function findRemedy({ breach, quorums }: TemporaryStop): string {
  if (breach.how === 'apart') return "Add links or relays, so that a few faults can't cut the members off from each other";
  if (breach.how !== 'partition') return 'Add members, so that a quorum is left without the paused ones';
  if (quorums.length > 1) return 'Run all roles on the same nodes, so that the side with one quorum has the others too';
  return 'Change the members so that one side always keeps a quorum (for a majority, an odd number must be up)';
}
