import { resolvePercentages } from '../../model/percentages.ts';
import type { SystemCode } from '../../model/system-code.ts';
import type { System } from '../generated/ast.ts';
import { elaborateAlternatives } from './alternatives.ts';
import { checkArgumentNames } from './argument-names.ts';
import type { Declaration, Elaboration } from './context.ts';
import type { FileConstant, FileNames } from './file-names.ts';
import { applyLemmas, type ElaboratedLemmas } from './lemmas.ts';
import { baseScope } from './symbols.ts';
import { elaborateSystem } from './system.ts';
import type { SystemContext } from './system-context.ts';

/** What the lines of a system can name outside of it. */
export interface Surroundings {
  readonly names: FileNames;
  readonly constants: readonly FileConstant[];
  readonly lemmas: readonly ElaboratedLemmas[];
}

/**
 * Elaborates a system without copies or a base, once for each alternative.
 * @param applied gets the blocks of lemmas that apply to it.
 */
export function elaborateWholeSystem(
  node: System,
  surroundings: Surroundings,
  context: Elaboration,
  applied: Set<Declaration>,
  inspect?: (system: SystemContext) => void,
): SystemCode[] {
  const { constants, names } = surroundings;
  return elaborateAlternatives(node, context, (choice) => {
    context.shares.length = 0;
    const written = elaborateSystem(node, constants, baseScope('system'), names, context, choice, inspect);
    const code = withLemmas(written, surroundings, context, applied);
    checkArgumentNames(node, context);
    return resolvePercentages(code, (finding) => context.report(finding), context.shares.splice(0));
  });
}

/** Adds the file's lemmas to the protocols that a system runs, so that its scenarios and explorations check them. */
function withLemmas(system: SystemCode, { lemmas, names }: Surroundings, context: Elaboration, applied: Set<Declaration>): SystemCode {
  if (lemmas.length === 0) return system;
  const protocols = system.protocols.map((code) => {
    const base = [...names.protocols.values()].find((each) => each.code === code)?.product?.protocol.code ?? code;
    const [first, second] = lemmas.filter((each) => each.code.protocol === base);
    if (!first) return code;
    applied.add(first.declaration);
    if (second) {
      const message = `\`${first.code.name}\` and \`${second.code.name}\` are both lemmas for \`${code.name}\`, but a run can check only one block`;
      context.error('DS1060', system.nameSpan, message, { help: 'Merge the blocks, or move one to another file.' });
    }
    return applyLemmas(code, first.code);
  });
  return protocols.every((code, at) => code === system.protocols[at]) ? system : { ...system, protocols, hasLemmas: true };
}
