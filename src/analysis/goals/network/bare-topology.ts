import { spanAfter } from '../../../base/source.ts';
import { listed } from '../../../base/units.ts';
import { ifDecided } from '../../../base/work.ts';
import type { Explanation } from '../../../findings/explanation/explanation.ts';
import type { Finding } from '../../../findings/finding.ts';
import { tell } from '../../../findings/words/findings.ts';
import type { System } from '../../../language/model/system.ts';
import type { Facts } from '../../facts/facts.ts';
import { listDamage } from '../../facts/named-faults.ts';
import { isSplit } from '../../facts/network-figures.ts';
import { explainDamage, listOtherCuts } from '../../harms/network.ts';
import { createTrigger } from '../../harms/trigger.ts';
import { factsOfNetwork } from '../../rules/whole-network.ts';
import { isBareTopology, networkReplay } from './replays.ts';

/** What the faults do to a system that has only nodes and links. It has no goal to miss, so a split is only a note. */
export function checkBareTopology(system: System, effort: number): { findings: Finding[]; claims: string[] } {
  const { name, faultModels } = system;
  if (!isBareTopology(system)) return { findings: [], claims: [] };
  const [calm, ...faulty] = [null, ...faultModels].map((model) => factsOfNetwork(system, model, { effort }));
  const splits = (facts: Facts): boolean => ifDecided(() => isSplit(facts.figures.get('stays_connected'))) === true;
  const survives = (facts: Facts): boolean => ifDecided(() => facts.figures.get('stays_connected').bound) === 0;
  if (splits(calm!)) return { findings: [reportSplit(calm!)], claims: [] };
  if (faulty.length === 0) return { findings: [], claims: survives(calm!) ? [`\`${name}\` is connected when nothing fails`] : [] };
  for (const { figures } of faulty) ifDecided(() => figures.deepen('stays_connected'));
  const survived = faulty.filter(survives).map(({ model }) => model!.name);
  return {
    findings: faulty.filter(splits).map(reportSplit),
    claims: survived.length > 0 ? [`\`${name}\` stays connected under ${listed(survived)}`] : [],
  };
}

function reportSplit(facts: Facts): Finding {
  const { system, model } = facts;
  const edit = { span: spanAfter((system.faultModels.at(-1) ?? system.groups.at(-1)!).span), text: '\n  requires stays_connected' };
  return {
    code: 'DS3005',
    severity: 'information',
    span: (model ?? system).nameSpan,
    ...tell(explainBareSplit(facts)),
    why: "Nodes in different parts can't exchange messages, even though they are up.",
    ...(model && { faultModel: model.name }),
    replay: networkReplay(facts, facts.figures.get('stays_connected'), true),
    fixes: [
      {
        title: 'Add `requires stays_connected`, to make this an error with a repair',
        action: 'Add `requires stays_connected`',
        edits: [edit],
      },
    ],
  };
}

function explainBareSplit(facts: Facts): Explanation {
  const { system, model } = facts;
  const harm = facts.figures.get('stays_connected');
  const misses = harm.sample?.values.filter((value) => value > 0).length ?? 0;
  return {
    subject: { kind: 'network', name: system.name },
    outcome: { kind: 'split' },
    trigger: createTrigger(system, model, listDamage(system, harm)),
    facts: explainDamage(facts, { ...harm, misses }, null),
    asides: listOtherCuts(facts, harm),
  };
}
