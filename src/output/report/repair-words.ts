import type { Proposal, RepairChange, RepairGoal, SystemRepair } from '../../base/repair.ts';
import { counted, formatDuration, listed } from '../../base/units.ts';

/** The problems that a report of a failed search quotes. */
const mostQuoted = 3;

/**
 * What to change in the real system, or why nothing helps.
 * @param isApplied whether the changes have been written.
 */
export function repairLines(repair: SystemRepair, isApplied: boolean): string[] {
  const { outcome, changes, proposals, unmet, conflict, trials } = repair;
  const name = `\`${repair.system}\``;
  const steps = [...proposals.map(proposalText), ...changes.map(changeText)].map((text, at) => `  ${at + 1}. ${text}`);
  const remaining = unmet.slice(0, mostQuoted).map((message) => `  ${message}`);
  switch (outcome) {
    case 'sound':
      return unmet.length > 0 ? [`${name} has no errors, and no change removes its warnings.`] : [];
    case 'repaired':
      return [
        `${isApplied ? `Repaired ${name} with` : `${name} can be repaired with`} ${sizeText(repair)}:`,
        ...steps,
        ...(isApplied || unmet.length === 0 ? [] : ['These warnings remain:', ...remaining]),
      ];
    case 'proposed':
      return [`${name} needs something that only you can confirm, so nothing was changed. This meets its goals:`, ...steps];
    case 'unfinished':
      return [`The search for a repair of ${name} ran out of steps after ${trials} versions. It couldn't remove:`, ...remaining];
    case 'impossible':
      if (unmet.length === 0) return [`${name} can't be repaired until the errors in its declarations are fixed.`];
      if (conflict.length > 0)
        return [
          `The goals of ${name} conflict: dsys can meet each, but found no version for ${conflict.map(goalText).join(' together with ')}.`,
          ...remaining,
        ];
      return [
        `dsys found no safe change of placement, counts or settings that repairs ${name}. It tried ${counted(trials, 'version')}, and couldn't remove:`,
        ...remaining,
      ];
  }
}

/** "2 changes and 3 more nodes, which cost 420" */
export function sizeText({ changes, addedNodes, addedCost }: SystemRepair): string {
  const nodes = addedNodes > 0 ? counted(addedNodes, 'more node') : 'no more nodes';
  return `${counted(changes.length, 'change')} and ${nodes}${addedCost && addedCost > 0 ? `, at a cost of ${Number(addedCost.toPrecision(12))}` : ''}`;
}

function changeText({ title, goal, price }: RepairChange): string {
  return `${title}${goal ? `, for ${goalText(goal)}` : ''}${price ? `, at the cost of ${price}` : ''}.`;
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
  if (proposal.kind === 'fix') return `${proposal.title}.`;
  return [`${needText(proposal)}:`, ...proposal.lines.map((line) => `       ${line}`)].join('\n');
}

function needText(proposal: Exclude<Proposal, { readonly kind: 'fix' }>): string {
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
