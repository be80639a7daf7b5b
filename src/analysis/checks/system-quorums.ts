import { listed } from '../../base/units.ts';
import { OutOfWork, Work } from '../../base/work.ts';
import { certainStop } from '../../findings/explanation/check-outcomes.ts';
import { noTrigger } from '../../findings/explanation/trigger.ts';
import type { Finding } from '../../findings/finding.ts';
import { gapId } from '../../findings/gap-names.ts';
import { tell } from '../../findings/words/findings.ts';
import type { FaultModel, NamedQuorum, System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import type { Availability } from '../../theory/quorums/availability.ts';
import { defaultLimit } from '../facts/facts.ts';
import { mentioned } from '../facts/mentions.ts';
import { listFaults, partitionFault } from '../facts/named-faults.ts';
import { NodeSubset } from '../facts/node-subset.ts';
import { availability } from '../facts/quorum-facts.ts';
import { explainQuorumLoss } from '../harms/quorums.ts';
import { createTrigger } from '../harms/trigger.ts';
import { disruptionsOf } from '../rules/disruptions.ts';
import { lackingPart } from '../rules/questions/available.ts';
import { faultSetWitness } from '../wording/witnesses.ts';
import type { SystemCheck, SystemUnderCheck } from './system-check.ts';
import { reportStop } from './temporary-stops.ts';

/**
 * DS3012: a quorum of the system that the faults can take away. Quorums that a `run` uses are left to its requirements, and
 * parts of another quorum may fail as long as the whole survives.
 */
export const systemQuorums: SystemCheck = (checked) => {
  const { code, system, notChecked } = checked;
  if (system.quorums.length === 0) return [];
  const used = mentioned([code.runs, code.quorums.map(({ value }) => value), code.constants], 'quorum');
  return system.quorums
    .filter(({ name }) => !used.has(name))
    .flatMap((quorum) => {
      if (quorum.system.kind === 'slices')
        notChecked(gapId('quorum-overlap', [quorum.name]), `whether the quorums of \`${quorum.name}\` overlap, because no \`run\` uses it`);
      return system.faultModels.flatMap((model) => {
        try {
          return findingsUnder(checked, quorum, model);
        } catch (error) {
          if (!(error instanceof OutOfWork)) throw error;
          checked.leaveOpen();
          notChecked(
            gapId('quorum-survival', [quorum.name, model.name]),
            `whether \`${quorum.name}\` survives \`${model.name}\`, because ${error.reason}`,
          );
          return [];
        }
      });
    });
};

function findingsUnder(checked: SystemUnderCheck, quorum: NamedQuorum, model: FaultModel): Finding[] {
  const { system, effort, shouldStop } = checked;
  const ask = (faults: FaultModel): Availability =>
    availability({ system, members: NodeSubset.all(system), model: faults }, quorum.system, new Work(defaultLimit * effort, shouldStop));
  const found = ask(model);
  if (found.verdict !== 'holds') return [stopFinding(system, quorum, model, found)];
  for (const disruption of disruptionsOf(model)) {
    const loss = ask(disruption.frozen);
    if (loss.verdict !== 'fails') continue;
    return reportStop(checked, { name: quorum.name, span: quorum.nameSpan }, { disruption, quorums: [quorum.name], breach: loss });
  }
  return [];
}

function stopFinding(system: System, quorum: NamedQuorum, model: FaultModel, loss: Exclude<Availability, { verdict: 'holds' }>): Finding {
  const common = {
    code: 'DS3012',
    severity: 'warning',
    span: quorum.nameSpan,
  } as const;
  const subject = { kind: 'quorum', name: quorum.name } as const;
  if (loss.verdict === 'no-quorum') {
    const told = tell({ subject, outcome: certainStop, trigger: noTrigger, facts: [{ kind: 'no-quorum', quorum: null }] });
    return { ...common, ...told, help: 'Add nodes, or correct its thresholds.' };
  }
  const { faults, how, left, sides } = loss;
  const names = (nodes: readonly number[]): string[] => nodeNames(system, nodes);
  const named = [...listFaults(system, faults), ...(how === 'partition' ? [{ ...partitionFault, lasts: Infinity }] : [])];
  const isTooFew = how === 'too-few';
  return {
    ...common,
    ...tell({
      subject,
      outcome: { kind: 'harmed', outcomes: ['stops'], isCertain: faults.byzantine.length + faults.omitting.length === 0 },
      trigger: named.length > 0 ? createTrigger(system, model, named) : noTrigger,
      facts: explainQuorumLoss(system, how === 'too-few' ? lackingPart(quorum.system, new Set(left)) : quorum.system, null, loss),
    }),
    help:
      how === 'apart'
        ? 'Add links between the nodes that it needs.'
        : 'Replicate each part that it needs on nodes that fail independently.',
    notes: isTooFew ? [] : [`Still connected to each other: ${sides.map((side) => listed(names(side), 8)).join(' | ')}.`],
    witness: { ...faultSetWitness(system, faults), left: names(left) },
  };
}
