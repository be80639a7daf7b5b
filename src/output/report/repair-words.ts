import { counted, enumerated, formatDuration, formatRatio, formatSpacedHours, listed, roundTo } from '../../base/units.ts';
import type {
  ForbiddingFigure,
  Proposal,
  RepairChange,
  RepairGoal,
  RepairReplay,
  RepairSize,
  SystemRepair,
} from '../../findings/repair.ts';
import { capitalised } from '../../findings/words/grammar.ts';

/** The problems that a report of a failed search quotes. */
const mostQuoted = 3;

/**
 * What to change in the real system, or why nothing helps.
 * @param isApplied whether the changes have been written.
 */
export function repairLines(repair: SystemRepair, isApplied: boolean): string[] {
  const { system, others = [] } = repair;
  if (others.length === 0) return describePart(repair, `\`${system}\``, isApplied);
  return [repair, ...others].flatMap((part, at) => describePart(part, `${at === 0 ? 'a' : 'another'} part of \`${system}\``, isApplied));
}

export function describeProgress({ versions, runs }: { readonly versions: number; readonly runs: number }): string {
  return `${counted(versions, 'version')} tried${runs > 0 ? `, ${counted(runs, 'finding')} replayed` : ''}`;
}

function describePart(repair: SystemRepair, name: string, isApplied: boolean): string[] {
  const { outcome, changes, proposals, unmet, conflict, trials, obstacles = [], replays = [] } = repair;
  const harm = replays.find((each) => each.outcome === 'harm');
  const steps = [...proposals.map(proposalText), ...changes.map(changeText)].map((text, at) => `  ${at + 1}. ${text}`);
  const remaining = unmet.slice(0, mostQuoted).map((message) => `  ${message}`);
  switch (outcome) {
    case 'sound':
      return unmet.length > 0 ? [`${name} has no errors, and no change removes its warnings.`] : [];
    case 'repaired':
    case 'partial':
      return [
        `${isApplied ? `Repaired ${name} with` : `${capitalised(name)} can be repaired with`} ${sizeText(repair)}:`,
        ...steps,
        ...describeReplays(replays),
        ...(isApplied || unmet.length === 0 ? [] : ['These warnings remain:', ...remaining]),
      ];
    case 'proposed':
      return [`${capitalised(name)} needs something that only you can confirm, so it is unchanged. This meets its goals:`, ...steps];
    case 'unfinished':
      if (repair.isInterrupted) return [`The search for a repair of ${name} was interrupted. This remains:`, ...remaining];
      return [`The search for a repair of ${name} ran out of steps after ${trials} versions. It couldn't remove:`, ...remaining];
    case 'impossible':
      if (unmet.length === 0) return [`${name} can't be repaired until the errors in its declarations are fixed.`];
      if (repair.harmed)
        return [
          `The repair that dsys found for ${name} would harm ${listed(repair.harmed)}, which shares its lines. This remains:`,
          ...remaining,
        ];
      if (harm)
        return [
          `Some changes of ${name} pass the checks, but a run still shows the harm to ${goalText(harm.goal)}, so they were rejected. This remains:`,
          ...remaining,
        ];
      if (obstacles.length > 0)
        return [`No placement, count or setting repairs ${name}:`, ...obstacles.map((each) => `  ${describeObstacle(each)}`)];
      if (conflict.length > 0)
        return [
          `The goals of ${name} conflict: dsys can meet each, but found no version for ${conflict.map(goalText).join(' together with ')}.`,
          ...remaining,
        ];
      return [
        trials === 0
          ? `dsys knows no change of placement, counts or settings that could repair ${name}. This remains:`
          : `dsys found no safe change of placement, counts or settings that repairs ${name}. It tried ${counted(trials, 'version')}, and couldn't remove:`,
        ...remaining,
        ...[...new Set(repair.advice)].slice(0, mostQuoted),
      ];
  }
}

/** "2 changes and 3 more nodes, which cost 420" */
export function sizeText({ changes, addedNodes, addedCost }: SystemRepair): string {
  const nodes = addedNodes > 0 ? counted(addedNodes, 'more node') : 'no more nodes';
  return `${counted(changes.length, 'change')} and ${nodes}${addedCost && addedCost > 0 ? `, at a cost of ${roundTo(addedCost, 12)}` : ''}`;
}

function changeText({ title, goal, price, sizes }: RepairChange): string {
  const cost = price ? `, at the cost of ${price}` : '';
  if (sizes) return [`${title}${cost}:`, ...sizes.map((size, at) => `       ${describeSize(size, at > 0)}`)].join('\n');
  return `${title}${goal ? `, for ${goalText(goal)}` : ''}${cost}.`;
}

function describeSize(size: RepairSize, isFurther: boolean): string {
  const nodes = `${size.nodes} nodes${isFurther ? ' also' : ''}`;
  if ('spare' in size) return `${nodes} keep ${formatRatio(size.spare)} of their capacity spare`;
  const { code, subject } = size.goal;
  return `${nodes} ${code === 'DS3908' ? `let \`${subject}\` recover from an overload` : `suffice for ${goalText(size.goal)}`} (${code})`;
}

const goalsByCode: Readonly<Record<string, string>> = {
  DS3903: 'the availability of ',
  DS3904: 'the downtime goal of ',
  DS3907: 'the goals for load of ',
  DS3908: 'the load of ',
  DS3909: 'the load of ',
};

function goalText({ subject, faultModel, code }: RepairGoal): string {
  return `${goalsByCode[code] ?? ''}\`${subject}\`${faultModel === null ? '' : ` under \`${faultModel}\``}`;
}

function proposalText(proposal: Proposal): string {
  if (proposal.kind === 'fix' && proposal.lines.length === 0) return `${proposal.title}.`;
  if (proposal.kind === 'figure') return describeObstacle(proposal);
  return [`${needText(proposal)}:`, ...proposal.lines.map((line) => `       ${line}`)].join('\n');
}

function needText(proposal: Exclude<Proposal, { readonly kind: 'figure' }>): string {
  if (proposal.kind === 'fix') return proposal.title;
  if (proposal.kind === 'disposable')
    return `Accept the loss of \`${proposal.store}\`, which is only preferred, or else give it a copy too`;
  if (proposal.kind === 'any-node') return `If any node of \`${proposal.group}\` can do the job, need only one`;
  if (proposal.kind === 'rebuild')
    return `If \`${proposal.group}\` holds no data, be ready to start it in \`${proposal.place}\` within ${formatDuration(proposal.takes)}`;
  if (proposal.kind === 'lost-writes')
    return `dsys found no setting that keeps \`${proposal.store}\` from losing its latest writes. If you can afford that, accept it`;
  if (proposal.kind === 'timeout') return `Where \`${proposal.callee}\` is only preferred, answer without it when it is slow`;
  if (proposal.kind === 'retire') return `Remove \`${proposal.group}\`, and run \`${proposal.store}\` without it`;
  if (proposal.kind === 'zones') {
    const { added, beside, areRegions } = proposal;
    const places = counted(added, `more ${areRegions ? 'region' : 'zone'}`);
    return `Get ${places}, because no placement in ${listed(beside)} survives the faults, and let your fault models cover ${added === 1 ? 'it' : 'them'}`;
  }
  const copy = `Add a ${proposal.kind} of \`${proposal.store}\` in \`${proposal.place}\``;
  if (proposal.kind === 'backup')
    return `${copy}, taken at least every ${formatDuration(proposal.every)} and restored within ${formatDuration(proposal.restore)}`;
  const lag = proposal.lag === 0 ? 'no lag' : `a lag of at most ${formatDuration(proposal.lag)}`;
  return `${copy}, with ${lag} and a failover of at most ${formatDuration(proposal.failover)}`;
}

const unreplayed: Readonly<Record<Exclude<RepairReplay['outcome'], 'harm' | 'no-harm'>, string>> = {
  'no-scenario': 'no scenario can show that harm',
  'rare-harm': 'the harm that remains is too rare for a few runs',
  unfinished: "the run didn't finish within its limits",
  'not-measured': "the run couldn't measure that harm",
};

function describeReplays(replays: readonly RepairReplay[]): string[] {
  return [...Map.groupBy(replays, ({ outcome }) => outcome)].flatMap(([outcome, same]) => {
    const goals = enumerated([...new Set(same.map(({ goal }) => goalText(goal)))], mostQuoted);
    if (outcome === 'harm') return [];
    return outcome === 'no-harm' ? `A run confirms this for ${goals}.` : `No run confirms this for ${goals}: ${unreplayed[outcome]}.`;
  });
}

function describeObstacle({ figure, owner, value, allowed, service, faultModel }: ForbiddingFigure): string {
  if (figure === 'availability')
    return `\`${owner}\` is available ${formatRatio(value)} of the time, and \`${service}\` needs more than ${formatRatio(allowed)} from it. Give it an alternative, only prefer it, or lower the goal.`;
  if (figure === 'yearly-failovers')
    return `The failovers of \`${owner}\` must take less than ${formatSpacedHours(allowed)} a year instead of ${formatSpacedHours(value)}, or the availability goal of \`${service}\` must allow more.`;
  const subject = `The ${figure} ${figure === 'switch' ? 'in' : 'of'} \`${owner}\` must ${figure === 'lag' ? 'be' : 'take'}`;
  return `${subject} at most ${formatSpacedHours(allowed)} instead of ${formatSpacedHours(value)}, or the goal of \`${service}\` under \`${faultModel}\` must allow more.`;
}
