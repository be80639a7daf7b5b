import type { Expression } from '../../language/model/code.ts';
import type { Harm } from '../engine/index.ts';
import type { Facts } from '../facts/facts.ts';
import { mentioned, withDependencies } from '../facts/mentions.ts';
import { listedOr } from '../wording/words.ts';

type Cause = Harm['cause'];

/** A longer list says no more than "the settings". */
const maxSettings = 3;

/** An imperative without a full stop. Null unless the harm comes from a clause that reads a few settings. */
export function adviseOnSettings(cause: Cause): string | null {
  const { code, facts } = findClause(cause) ?? {};
  if (!facts) return null;
  const { system, deployment } = facts;
  const read = mentioned(code, 'parameter');
  const findValue = (name: string): unknown => deployment.arguments.find((each) => each.name === name)?.value;
  const settings = system.protocols[deployment.protocol]!.parameters.flatMap(({ name, isDerived }) => (isDerived ? [] : name));
  // Turning a switch off usually meets a clause by giving up the guarantee behind it.
  const all = settings.filter((name) => read.has(name) && findValue(name) !== true);
  const names = all.length > maxSettings ? all.filter((name) => findValue(name) !== false) : all;
  const [first] = names;
  if (first === undefined || names.length > maxSettings) return null;
  const change = names.length === 1 && findValue(first) === false ? `Try \`${first}: true\`` : `Change ${listedOr(names)}`;
  return `${change} in the \`run\` line of \`${deployment.called}\``;
}

/** Whether the harm comes from a clause that asks which nodes can lose their data together. */
export function dependsOnPlacement(cause: Cause): boolean {
  const asked = mentioned(findClause(cause)?.code, 'intrinsic');
  return ['can_lose', 'keeps_data', 'keeps_disks'].some((name) => asked.has(name));
}

function findClause(cause: Cause): { readonly code: readonly unknown[]; readonly facts: Facts } | null {
  if (cause.kind !== 'requirement' && cause.kind !== 'risk') return null;
  const { system, deployment } = cause.facts;
  const clause: Expression | null | undefined = cause.kind === 'risk' ? cause.risk?.condition : cause.failure.part;
  return clause ? { code: withDependencies(system.protocols[deployment.protocol]!, clause), facts: cause.facts } : null;
}
