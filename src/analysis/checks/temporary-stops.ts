import type { Finding } from '../../base/finding.ts';
import { gapId } from '../../base/gap-names.ts';
import { formatDuration, listed } from '../../base/units.ts';
import { OutOfWork } from '../../base/work.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import { goneNodes, hasFaults } from '../../theory/quorums/fault-sets.ts';
import type { TemporaryStop } from '../engine/index.ts';
import { pauseBound } from '../facts/worst-pause.ts';
import { stopReplay } from '../replay/replays.ts';
import { maxBriefStop } from '../rules/disruptions.ts';
import { shortName } from '../wording/names.ts';
import { longerFailover } from '../wording/recovery-words.ts';
import { consequence, deploymentName, faultPhrase } from '../wording/words.ts';
import type { SystemCheck, SystemUnderCheck } from './system-check.ts';

const day = 86_400e9;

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
      return stop ? reportStop(checked, { name: deploymentName(system, deployment), span: deployment.nameSpan, deployment }, stop) : [];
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
  const forever = causes.length === 0 ? 'until the route is repaired' : 'permanently';
  const duration = length === null ? forever : `for up to ${length === day ? '24h' : formatDuration(length)}`;
  if (length !== null && length <= maxBriefStop) {
    const name = subject.deployment ? shortName(system, subject.deployment) : subject.name;
    const failover = longerFailover(subject.deployment ? pauseBound(system, subject.deployment) : 0, length);
    assumedHere(
      `you can tolerate short outages (${name} stops for up to ${formatDuration(length)} if ${causeOf(system, stop)}${failover})`,
      subject.deployment,
    );
    return [];
  }
  const isSplit = breach.how === 'partition' || (breach.how === 'apart' && quorums.length > 1);
  const missing = `${isSplit ? 'neither side has' : 'the other nodes lack'} ${quorums.length === 1 ? 'a quorum' : 'quorums'} of ${listed(quorums)}`;
  const nodes = nodeNames(system, goneNodes(system, breach.faults));
  return [
    {
      code: 'DS3013',
      severity: 'warning',
      span: subject.span,
      ...(subject.deployment && consequence(subject.deployment, ['stops'], model)),
      message: `${subject.name} stops ${duration} if ${causeOf(system, stop)}: ${missing} (fault model \`${model.name}\`).`,
      why: `Operations that need a quorum wait until the ${causes.length === 0 ? 'nodes are connected again' : breach.how === 'partition' ? 'partition heals' : 'pause ends'}.`,
      help: helpOf(stop),
      labels: causes.map(({ span }) => ({ span, message: 'allows these faults' })),
      witness: isSplit ? { kind: 'cut', nodes, sides: breach.sides.map((side) => nodeNames(system, side)) } : { kind: 'nodes', nodes },
      ...(subject.deployment && {
        replay: stopReplay(system, { kind: 'deployment', name: subject.deployment.called }, model, breach, length ?? Infinity),
      }),
      numbers: length === null ? {} : { longest_stop: length },
    },
  ];
}

function causeOf(system: System, { breach: { faults, how }, disruption }: TemporaryStop): string {
  const mayPause = (node: number): boolean => disruption.causes.some((budget) => budget.kind === 'timing' && budget.nodes.includes(node));
  const paused = nodeNames(system, faults.crashed.filter(mayPause));
  const others = { ...faults, crashed: faults.crashed.filter((node) => !mayPause(node)) };
  return [
    ...(hasFaults(others) ? [faultPhrase(system, others)] : []),
    ...(paused.length > 0 ? [`${listed(paused)} ${paused.length === 1 ? 'is' : 'are'} paused or down`] : []),
    ...(how === 'partition' ? ['the network splits'] : []),
  ].join(' and ');
}

function helpOf({ breach, quorums }: TemporaryStop): string {
  if (breach.how === 'apart') return "Add links or relays, so that a few faults can't cut the members off from each other.";
  if (breach.how !== 'partition') return 'Add members, so that a quorum is left without the paused ones.';
  if (quorums.length > 1) return 'Run all roles on the same nodes, so that the side with one quorum has the others too.';
  return 'Change the members so that one side always keeps a quorum. For a majority, an odd number of members must be up.';
}
