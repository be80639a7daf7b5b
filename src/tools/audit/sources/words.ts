import { counted, listed } from '../../../base/units.ts';
import type { Finding, Fix } from '../../../findings/finding.ts';
import { nearest } from '../../../language/frontend/suggestions.ts';
import type { SpreadFlaw } from '../facts.ts';
import type { MissingCall } from './calls.ts';
import type { SourceInventory } from './inventory.ts';
import type { Difference, Substitution, UnmatchedSource } from './substitution.ts';

/* The findings about a model and its sources. They name facts, and never quote the input. */

/** What the infrastructure has, and what the model has instead. */
function sidesOf(difference: Difference): readonly [deployed: string, modeled: string] {
  const source = `\`${difference.address}\``;
  switch (difference.kind) {
    case 'count': {
      const verb = difference.countedBy === 'autoscaler' ? 'can scale down to' : 'has';
      return [`${source} ${verb} ${counted(difference.deployed, 'instance')}`, `the model has ${difference.modeled}`];
    }
    case 'unscheduled':
      return [`${source} has room for only ${difference.deployed} of its ${difference.wanted} pods`, 'the model counts all of them'];
    case 'crowded':
      return [`${source} may have ${counted(difference.deployed, 'instance')} in one zone`, `the model has at most ${difference.modeled}`];
    case 'zones':
      return [`${source} is limited to ${listed(difference.deployed)}`, `the model has it in ${listed(difference.modeled)}`];
    case 'setting':
      return [`${source} has \`${difference.name}: ${difference.deployed}\``, `the model has \`${difference.modeled}\``];
    case 'no-replica':
      return [`${source} doesn't replicate \`${difference.original}\``, 'the model has it as a standby'];
    case 'no-backups':
      return [`${source} has no automated backups`, 'the model has a backup'];
    case 'gone':
      return [`${source} is gone`, 'the model relies on it'];
  }
}

const spreadAdvice: Readonly<Record<SpreadFlaw['field'], string>> = {
  labelSelector:
    "Make the `labelSelector` of the spread constraint match the pods' own labels. It doesn't, so the constraint spreads nothing.",
  matchLabelKeys:
    'Remove `matchLabelKeys` from the spread constraint, because it keeps the pods of a StatefulSet from counting each other.',
  whenUnsatisfiable: 'Set `whenUnsatisfiable: DoNotSchedule`, because the scheduler may ignore `ScheduleAnyway`.',
  maxSkew: 'Set `maxSkew: 1`, because one zone may have that many pods more than another.',
};

function adviceFor(difference: Difference): string {
  const source = `\`${difference.address}\``;
  switch (difference.kind) {
    case 'count':
      if (difference.signs) return `Correct the model, and never add copies of ${source}: they would sign with the same keys.`;
      if (difference.countedBy === 'autoscaler') return `Give the autoscaler a minimum of ${difference.modeled}.`;
      return `Run ${counted(difference.modeled, 'instance')} of ${source}.`;
    case 'unscheduled':
      return 'Allow more zones, or more pods in each zone.';
    case 'crowded':
      if (difference.flaw) return spreadAdvice[difference.flaw.field];
      if (!difference.canWait) return `Put the instances of ${source} into different zones.`;
      return 'Spread the instances over the zones with a hard rule, such as `topologySpreadConstraints` with `DoNotSchedule`.';
    case 'zones':
      return `Let ${source} use ${listed(difference.modeled)}.`;
    case 'setting':
      return `Set \`${difference.name}\` to \`${difference.modeled}\`.`;
    case 'no-replica':
      return `Make ${source} a replica of \`${difference.original}\`.`;
    case 'no-backups':
      return `Turn on the automated backups of ${source}.`;
    case 'gone':
      return `Deploy ${source} again, or correct its \`source\`.`;
  }
}

/**
 * Moves a finding of the engine to the line of the infrastructure that causes it.
 * @param isEnough whether the model's values for this source alone were found to remove it.
 */
export function blamed(
  finding: Finding,
  differences: readonly [Difference, ...Difference[]],
  isEnough: boolean,
  fixes: readonly Fix[],
): Finding {
  const [first] = differences;
  // A replay runs the model as it is written.
  const { replay: _, ...kept } = finding;
  const notes = differences.map((difference) => `${sidesOf(difference).join(', but ')}.`.replace(/^./, (letter) => letter.toUpperCase()));
  const advice = [...new Set(differences.map(adviceFor)), ...(isEnough ? [] : ['That alone may not be enough.'])];
  return {
    ...kept,
    span: first.at,
    labels: [
      ...differences.map((each) => ({ span: each.at, message: sidesOf(each)[0] })),
      ...differences.map((each) => ({ span: each.modelAt, message: sidesOf(each)[1] })),
      { span: finding.span, message: 'the goal' },
    ],
    notes: [...notes, ...(finding.notes ?? [])],
    help: advice.join(' '),
    fixes,
  };
}

export function differenceFinding(difference: Difference, fixes: readonly Fix[]): Finding {
  const [deployed, modeled] = sidesOf(difference);
  return {
    code: 'DS6016',
    severity: 'hint',
    span: difference.modelAt,
    message: `${deployed}, but ${modeled}.`,
    labels: [{ span: difference.at, message: 'deployed' }],
    ...(fixes.length === 0 && { help: 'Update the model, so that `dsys check` and `dsys test` see what is deployed.' }),
    fixes,
  };
}

export function unmatchedFinding({ name, at }: Substitution, { address, matches }: UnmatchedSource, inventory: SourceInventory): Finding {
  const common = { code: 'DS6015', severity: 'error', span: at } as const;
  const source = `The source of \`${name}\`, \`${address}\`,`;
  const labels = matches.map((match) => ({ span: match.at, message: `\`${match.address}\`` }));
  if (matches.length === 1) return { ...common, span: matches[0]?.instances?.countAt ?? at, message: `${source} has no instances.` };
  if (matches.length > 1)
    return {
      ...common,
      message: `${source} has ${matches.length} matches.`,
      labels,
      help: 'Add the namespace, or audit one environment at a time.',
    };
  const near = nearest(
    address,
    inventory.all.flatMap((each) => (each.instances ? each.address : [])),
  );
  const help = `Pass the file that defines it, or remove \`${name}\` from the model.`;
  return {
    ...common,
    message: `${source} isn't in the input.`,
    help: near === null ? help : `${help} The most similar address is \`${near}\`.`,
  };
}

export function callFinding({ caller, call, target, services }: MissingCall): Finding {
  return {
    code: 'DS6017',
    severity: 'warning',
    span: call.at,
    message: `\`${caller.name}\` calls \`${target.address}\` (${call.key}), but the model lacks that dependency of ${listed(services)}.`,
    outcome: 'stops',
    outcomes: ['stops'],
    labels: [{ span: caller.at, message: `\`${caller.name}\` is declared` }],
    help: `Add nodes with \`source: ${JSON.stringify(target.address)}\`, and name them in a \`needs\` or \`prefers\` line.`,
  };
}
