import type { Finding } from '../../../base/finding.ts';
import { spanAfter } from '../../../base/source.ts';
import { counted, listed } from '../../../base/units.ts';
import type { System } from '../../../language/model/system.ts';
import type { Facts } from '../../facts/facts.ts';
import { isSplit, listSides } from '../../facts/network-figures.ts';
import { countSinglePoints } from '../../rules/cut-off.ts';
import { factsOfNetwork } from '../../rules/whole-network.ts';
import { describeHarm } from '../../wording/network-words.ts';
import { isBareTopology, networkReplay } from './replays.ts';

/** What the faults do to a system that has only nodes and links. It has no goal to miss, so a split is only a note. */
export function checkBareTopology(system: System, effort: number): { findings: Finding[]; claims: string[] } {
  const { name, faultModels } = system;
  if (!isBareTopology(system)) return { findings: [], claims: [] };
  const [calm, ...faulty] = [null, ...faultModels].map((model) => factsOfNetwork(system, model, { effort }));
  const splits = ({ figures }: Facts): boolean => isSplit(figures.get('stays_connected'));
  if (splits(calm!)) return { findings: [reportSplit(calm!)], claims: [] };
  for (const { figures } of faulty) figures.deepen('stays_connected');
  const survived = faulty.filter(({ figures }) => figures.get('stays_connected').bound === 0).map(({ model }) => model!.name);
  const claims = survived.length > 0 ? [`\`${name}\` stays connected under ${listed(survived)}`] : [];
  return {
    findings: faulty.filter(splits).map(reportSplit),
    claims: faulty.length > 0 ? claims : [`\`${name}\` is connected when nothing fails`],
  };
}

function reportSplit(facts: Facts): Finding {
  const { system, model } = facts;
  const edit = { span: spanAfter((system.faultModels.at(-1) ?? system.groups.at(-1)!).span), text: '\n  requires stays_connected' };
  return {
    code: 'DS3005',
    severity: 'information',
    span: (model ?? system).nameSpan,
    message: `\`${system.name}\` ${model ? `splits under \`${model.name}\`` : 'is split even with no faults'}: ${describeSplit(facts)}.`,
    why: "Nodes in different parts can't exchange messages, even though they are up.",
    ...(model && { faultModel: model.name }),
    replay: networkReplay(facts, facts.figures.get('stays_connected'), true),
    fixes: [{ title: 'Add `requires stays_connected`, to make this an error with a repair', edits: [edit] }],
  };
}

function describeSplit(facts: Facts): string {
  const harm = facts.figures.get('stays_connected');
  const { values } = harm.sample ?? {};
  if (values) return `${values.filter((value) => value > 0).length} of ${counted(values.length, 'draw')} cut nodes off`;
  const { nodes, links } = countSinglePoints(facts);
  if (nodes > 1 || links > 1) return `any of ${nodes > 1 ? counted(nodes, 'node') : counted(links, 'link')} cuts it`;
  return describeHarm(facts.system, harm, listSides(facts.system, facts.deployment.members, harm));
}
