import { foldNames } from '../../base/copy-names.ts';
import { counted, listed } from '../../base/units.ts';
import type { Finding } from '../../findings/finding.ts';
import type { Outcomes } from '../../findings/outcomes.ts';
import { phraseFaults } from '../../findings/words/faults.ts';
import type { Deployment, FaultModel, NodeGroup, System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import type { FaultSet } from '../../theory/quorums/fault-sets.ts';
import { listFaults } from '../facts/named-faults.ts';

/** The fields of a finding that say what happens to which deployment. `accept` lines are matched against them. */
export function consequence(
  { called }: Deployment,
  outcomes: Outcomes,
  model: FaultModel | null,
): Pick<Finding, 'deployment' | 'outcome' | 'outcomes' | 'faultModel'> {
  return { deployment: called, outcome: outcomes[0], outcomes, ...(model && { faultModel: model.name }) };
}

/** "`Log` on `replica`", or with its `as` name "`orders` on `replica`". Whole groups are named, other sets are counted. */
export function deploymentName(system: System, deployment: Deployment, name: string = deployment.called): string {
  const members = new Set([...deployment.members, ...(deployment.sharding?.nodes ?? [])]);
  const indices = new Set([...members].map((node) => system.nodes[node]?.group ?? -1));
  const groups = [...indices].sort((a, b) => a - b).flatMap((index) => system.groups[index] ?? []);
  const whole = groups.reduce((sum, group) => sum + group.size, 0) === members.size;
  const where =
    whole && groups.length > 0
      ? listed(
          foldNames(
            system.copies,
            groups.map((group) => group.name),
          ),
        )
      : counted(members.size, 'node');
  return `\`${name}\` on ${where}`;
}

/** Describes a fault set, to follow "if": "zone `us` fails and `replica[0]` crashes", or "nothing fails". */
export function faultPhrase(system: System, faults: FaultSet): string {
  return phraseFaults({ faults: listFaults(system, faults) });
}

/** "Example: `a` and `b` form one quorum, `c` another." */
export function quorumExample(system: System, first: readonly number[], second: readonly number[]): string {
  const names = (nodes: readonly number[]): string => (nodes.length === 0 ? 'no members' : listed(nodeNames(system, nodes), 8));
  if (first.join() === second.join()) return `Example: ${names(first)} ${first.length === 1 ? 'is' : 'are'} already a quorum.`;
  return `Example: ${names(first)} ${first.length === 1 ? 'forms' : 'form'} one quorum, ${names(second)} another.`;
}

/** Drops the numbers that aren't finite, because JSON can't represent them. */
export function finiteOnes(numbers: Readonly<Record<string, number>>): Record<string, number> {
  return Object.fromEntries(Object.entries(numbers).filter(([, value]) => Number.isFinite(value)));
}

/** The `sharedCause` of all findings that follow from a system having no limit on message delay. */
export function noDelayLimit({ name }: System): string {
  return `no delay limit in ${name}`;
}

export function nodesOfGroup({ first, size }: NodeGroup): number[] {
  return Array.from({ length: size }, (_, i) => first + i);
}

export function listedOr(names: readonly string[]): string {
  return listed(names).replace(/ and (?=`[^`]*`$)/, ' or ');
}
