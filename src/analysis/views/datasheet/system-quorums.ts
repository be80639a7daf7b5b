import { OutOfWork, type Work } from '../../../base/work.ts';
import { nodesOfQuorum } from '../../../language/model/quorum-values.ts';
import type { NamedQuorum, System } from '../../../language/model/system.ts';
import { reliability } from '../../../theory/probability/reliability.ts';
import { saysUptime, uptimesOf } from '../../../theory/probability/uptimes.ts';
import { structureOf } from '../../facts/structure.ts';
import { availabilityAssumptions, availabilityRows, availabilitySources, availableWords } from './availability-rows.ts';
import type { CardSection } from './section.ts';

/**
 * The availability of a named quorum system, read as a reliability block diagram: `a * b` is in series, `a + b` is in
 * parallel, and a node that appears twice is one component. Returns null if the file declares no availability for any
 * of its nodes.
 */
export function systemQuorum(system: System, { name, system: quorum }: NamedQuorum, work: () => Work): CardSection | null {
  if (!saysUptime(system, nodesOfQuorum(quorum))) return null;
  const frame = { id: 'availability', title: `Availability of \`${name}\``, sources: availabilitySources };
  try {
    const needed = structureOf(system, { kind: 'quorum', quorum });
    return {
      ...frame,
      rows: availabilityRows(system, needed, work),
      assumptions: availabilityAssumptions(system, needed),
      headline: `\`${name}\` ${availableWords(system, needed, reliability(needed.structure, uptimesOf(system), work))}`,
    };
  } catch (error) {
    if (!(error instanceof OutOfWork)) throw error;
    const reasons = [`This takes too long to compute: ${error.reason}.`];
    const row = { label: 'available', value: 'undecided', notes: reasons, data: { availability: null, reasons } };
    return { ...frame, rows: [row], assumptions: [], headline: `availability of \`${name}\` undecided` };
  }
}
