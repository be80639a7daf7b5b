import type * as ast from '../../generated/ast.ts';
import { spanOf } from '../../syntax.ts';
import type { Elaboration } from '../context.ts';

const moveIt: string = 'Move it to the system, where it can name everything in a copy, as in `site[0].key`.';

/** The lines that describe a whole system, with their words and the advice. */
const refused: Partial<Record<ast.SystemMember['$type'], readonly [what: string, help: string]>> = {
  Zone: ['zones', 'Declare them in the system, and pass them to a parameter such as `home: Zone`.'],
  Latencies: ['a `latencies` line', 'Move it to the system.'],
  Timing: ['a `timing` line', 'Move it to the system.'],
  Seed: ['a `seed` line', 'Move it to the system.'],
  Scenario: ['scenarios', moveIt],
  Exploration: ['explorations', moveIt],
  Change: ['changes', moveIt],
  AcceptUnchecked: ['`accept unchecked` lines', 'Move it to the system.'],
  ExpectFinding: ['`expect finding` lines', 'Move it to the system.'],
};

function findRefusal(line: ast.SystemMember): readonly [what: string, help: string] | undefined {
  if (line.$type === 'NodeGroup' && line.map !== undefined)
    return ['maps', 'Read the map in the system, and pass its nodes as a `Set<Node>`.'];
  if (line.$type === 'Traffic' && line.from?.$type === 'StringLiteral') return ['a file of traffic', 'Move it to the system.'];
  if (line.$type === 'Run' && line.alternatives.length > 0) return ['alternatives', 'Choose one protocol, or move the line to the system.'];
  return refused[line.$type];
}

export function isOnlyForSystems(line: ast.SystemMember): boolean {
  return findRefusal(line) !== undefined;
}

/** Returns whether the part has such lines. */
export function reportRefusedLines({ members }: ast.Part, context: Elaboration): boolean {
  for (const line of members) {
    const [what, help] = findRefusal(line) ?? [];
    if (what && help) context.error('DS1297', spanOf(line), `a part can't have ${what}`, { help });
  }
  return members.some(isOnlyForSystems);
}
