import type { AstNode } from 'langium';
import type { Span } from '../../../base/source.ts';
import { contains } from '../../../base/source.ts';
import type { System, Zone } from '../generated/ast.ts';
import { nameSpanOf, spanOf } from '../syntax.ts';
import type { Elaboration } from './context.ts';
import type { FileNames } from './file-names.ts';
import type { MarkedConst } from './parts/marks.ts';
import { childrenOf } from './walk.ts';

interface Unusable {
  /** Whether it is valid if a line that didn't parse places nodes by this constant. */
  readonly mayBePlacement?: boolean;
  readonly code: 'DS1001' | 'DS1015';
  readonly message: string;
  readonly help: string;
  readonly declared: Span | undefined;
}

/** Reports a name that a system or its file declares, but that an expression can't use at this place. False for other names. */
export function reportUnusableName(name: string, span: Span, system: System, file: FileNames, context: Elaboration): boolean {
  const found = ofSystem(name, span, system) ?? ofFile(name, file);
  if (found === null) return false;
  if (found.mayBePlacement && file.incomplete) return true;
  const { code, message, help, declared } = found;
  const labels = declared?.uri === span.uri ? [{ span: declared, message: 'declared here' }] : [];
  context.unknown(code, span, message, { help, labels });
  return true;
}

function zonesIn(zones: readonly Zone[]): Zone[] {
  return zones.flatMap((zone) => [zone, ...zone.others]).flatMap((zone) => [zone, ...zonesIn(zone.zones)]);
}

function ofSystem(name: string, use: Span, { members }: System): Unusable | null {
  const zones = zonesIn(members.filter((member) => member.$type === 'Zone'));
  const node = [...zones, ...members].find((member) => 'name' in member && member.name === name);
  if (node === undefined) return null;
  const declared = nameSpanOf(node as typeof node & { name: string });
  const tooEarly = (message: string, help: string): Unusable => ({ code: 'DS1001', message, help, declared });
  const noValue = (kind: string, help: string): Unusable => ({
    code: 'DS1015',
    message: `${kind} \`${name}\` isn't a value`,
    help,
    declared,
  });
  // The argument of a copy has its own place, outside the constant that uses it.
  const holdsUse = (each: AstNode): boolean => contains(spanOf(each), use) || childrenOf(each).some(holdsUse);
  const constant = members.find(
    (member): member is MarkedConst => member.$type === 'Const' && member.value !== undefined && holdsUse(member.value),
  );
  const isInConstant = constant !== undefined;
  if (constant?.isParameter && node.$type === 'NodeGroup') {
    const help = `Values are computed before nodes are placed. Give it a number or a constant, or write \`${name}.size\` in the lines that need it.`;
    return tooEarly(`the value of the parameter \`${constant.name}\` can't depend on the nodes \`${name}\``, help);
  }
  switch (node.$type) {
    case 'Zone':
    case 'NodeGroup':
    case 'Quorum': {
      const kind = { Zone: 'zone', NodeGroup: 'node group', Quorum: 'quorum system' }[node.$type];
      if (node.$type === 'Quorum' && members.some((member) => member.$type === 'Domain' && contains(spanOf(member), use))) {
        return tooEarly(`\`${name}\` is a quorum system, which a domain can't use`, 'List the nodes of the domain instead.');
      }
      if (node.$type === 'Quorum' && !isInConstant) {
        return tooEarly(`quorum system \`${name}\` is used before it is defined`, 'A quorum system can only use those above it.');
      }
      const early = tooEarly(
        `\`${name}\` is a ${kind}, which ${isInConstant ? 'a constant' : 'an attribute of a zone'} can't use`,
        `${isInConstant ? 'Constants' : 'Zones'} are computed before nodes are placed. Write \`${name}\` where it is needed.`,
      );
      return { ...early, mayBePlacement: node.$type === 'Zone' && isInConstant };
    }
    case 'Domain':
      return tooEarly(
        `domain \`${name}\` is used before it is defined`,
        'Constants and zones can use no domains, and a domain can only use those above it.',
      );
    case 'Const':
      return tooEarly(`constant \`${name}\` is used before it is defined`, 'A constant can only use those above it.');
    case 'Run':
      return noValue(
        'deployment',
        `Only workloads, scenarios and explorations can refer to it, as in \`call ${name}.Operation()\`. To use its quorums here, write them out, such as \`majority(…)\`.`,
      );
    case 'Service':
    case 'External':
      return noValue('service', 'Name it in a `needs` line, alone or in a list of alternatives such as `atleast(1, [Eu, Us])`.');
    case 'Link':
      return noValue('link', `Name it in a \`domain\`, in \`cut 1 of ${name}\` or in \`cut(${name})\`. Join several with \`+\`.`);
    case 'FaultModel':
      return noValue('fault model', `Every fault model is checked. To run a scenario with it, write \`under ${name}\`.`);
    case 'Workload':
      return noValue('workload', 'A workload describes the calls of clients. To name the clients, use their node group.');
    case 'Scenario':
      return noValue('scenario', 'Run it with `dsys test`.');
    case 'Exploration':
      return noValue('exploration', 'Run it with `dsys explore`.');
    default:
      return null;
  }
}

function ofFile(name: string, { protocols, adversaries, specifications }: FileNames): Unusable | null {
  const kinds = [
    ['protocol', protocols, `Deploy it with \`run ${name} on …\`. Its quorums and constants can't be used outside of it.`],
    ['adversary', adversaries, 'Give it to a `byzantine(…)` fault in a scenario.'],
    ['specification', specifications, `Check it in a scenario: \`expect linearizable(${name})\`.`],
  ] as const;
  for (const [kind, known, help] of kinds) {
    const declared = known.get(name)?.declaration.nameSpan;
    if (declared !== undefined) return { code: 'DS1015', message: `${kind} \`${name}\` isn't a value`, help, declared };
  }
  return null;
}
