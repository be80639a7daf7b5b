import { ifDecided } from '../../base/work.ts';
import type { Witness } from '../../findings/finding.ts';
import { canCut } from '../../language/model/cut-links.ts';
import { identifyLink } from '../../language/model/network/link-id.ts';
import { nameLink } from '../../language/model/network/link-names.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import { goneNodes, unresponsive } from '../../theory/quorums/fault-sets.ts';
import type { Facts } from '../facts/facts.ts';
import { articulationOf } from '../facts/network-facts.ts';
import { isSplit, listSidesAfter, type NetworkHarm } from '../facts/network-figures.ts';
import type { JudgedHarm } from '../wording/network-words.ts';
import { faultSetWitness } from '../wording/witnesses.ts';
import type { Refutation } from './questions/answer.ts';

type Sides = readonly (readonly number[])[];

/** Explains how faults split a network, or make it miss the goal of its system. */
export function refuteConnection(harm: JudgedHarm, facts: Facts): Refutation {
  const { deployment } = facts;
  const sides = isSplit(harm) ? listSidesAfter(facts, harm) : [];
  return {
    code: 'DS3005',
    fact: null,
    ...(deployment.goal ? wordsForGoal(harm) : { source: 'Menger 1927', help: 'Add links between these sides.' }),
    witness: buildWitness(harm, sides, facts),
    faults: { sets: [harm.faults], kinds: unresponsive },
  };
}

type Words = Omit<Refutation, 'code' | 'fact'>;

function wordsForGoal(harm: NetworkHarm): Words {
  return {
    help: adviseOn(harm),
    notes: harm.value === harm.bound ? [] : ['Other allowed faults may do worse.'],
  };
}

function adviseOn(harm: NetworkHarm): string {
  if (harm.sides) return 'No links outlast a `partition`. Write `cut` for failed links, or name another fault model with `under`.';
  if (isSplit(harm)) return 'Give the nodes that are cut off more links, to nodes that fail independently.';
  return 'Add a shorter path between these nodes.';
}

/** The nodes and links that can fail, and each of which alone splits the members. */
export function countSinglePoints(facts: Facts): { readonly nodes: number; readonly links: number } {
  const { points = [], bridges = [] } = ifDecided(() => articulationOf(facts)) ?? {};
  const selection = facts.family.newSelection(unresponsive);
  const cuttable = (facts.model?.cuts ?? []).filter(({ count }) => count > 0).map(canCut);
  return {
    nodes: points.filter((node) => selection.canFail(node)).length,
    links: bridges.filter((ends) => cuttable.some((test) => test(identifyLink(...ends)))).length,
  };
}

function buildWitness({ faults, cut }: NetworkHarm, sides: Sides, { system }: Facts): Witness {
  if (cut.length === 0 && (sides.length === 0 || faults.outages.length > 0)) return faultSetWitness(system, faults);
  return {
    kind: 'cut',
    nodes: nodeNames(system, goneNodes(system, faults)),
    ...(cut.length > 0 && { links: cut.map((link) => nameLink(system, link)) }),
    sides: sides.map((side) => nodeNames(system, side)),
  };
}
