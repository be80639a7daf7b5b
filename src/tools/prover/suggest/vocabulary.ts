import type { Expression, ProtocolCode, Statement } from '../../../language/model/code.ts';
import { type Claim, isFlat } from '../../../language/model/lemmas.ts';
import type { FieldType, Type } from '../../../language/model/types.ts';
import { walkExpression, walkWithCalls } from '../../../language/model/walk.ts';
import { dimensionsOf } from './dimensions.ts';

/** The variables and messages that candidate lemmas can mention. */
export interface Vocabulary {
  readonly variables: readonly FieldType[];
  readonly messages: readonly string[];
}

/** The numbers of variables and messages in successive attempts. Each irrelevant one slows the search down. */
const widths = [
  [6, 1],
  [7, 3],
  [12, 6],
] as const;

/** Growing vocabularies. They begin with what the claims read, the sets that are counted, and what is assigned beside those. */
export function vocabulariesOf(code: ProtocolCode, claims: readonly Claim[]): Vocabulary[] {
  const claimed = new Set<string>();
  for (const { condition } of claims) walkExpression(condition, (part) => part.kind === 'remote-state' && claimed.add(part.name));
  const handlers = code.handlers.map(({ trigger, body }) => ({ trigger, ...accessesOf(body, code) }));
  const central = handlers.filter(({ written }) => [...claimed].some((name) => written.has(name)));
  const isCounted = (name: string): boolean => central.some(({ counted }) => counted.has(name));
  const dimension = dimensionsOf(code);
  const numbers = code.state.filter(({ name, type }) => claimed.has(name) && type.kind === 'Int').map(({ name }) => dimension(name));
  const score = ({ name, type, durable, isGhost }: ProtocolCode['state'][number]): number => {
    if (claimed.has(name) || isCounted(name) || isGhost) return 1000;
    if (type.kind === 'List') return 0;
    if (type.kind === 'Int' && numbers.length > 0 && !numbers.includes(dimension(name))) return 0;
    const uses = central.filter(({ written }) => written.has(name)).length + central.filter(({ read }) => read.has(name)).length / 2;
    // Simple variables add few atoms.
    const simplicity = type.kind === 'Bool' ? 4 : isFlat(type, []) && type.kind !== 'Record' ? 2 : 1;
    return (uses + 1) * (durable ? 1.5 : 1) * simplicity;
  };
  const ranked = code.state.filter(({ type }) => isPlain(type, code)).sort((a, b) => score(b) - score(a));
  const vocabularies = widths.map(([variableCount, messageCount], at): Vocabulary => {
    const variables = ranked.slice(0, variableCount).filter((each) => score(each) > 0 || at === widths.length - 1);
    const handlersOf = (message: string) => handlers.filter(({ trigger }) => trigger.kind === 'message' && trigger.message === message);
    const effect = (message: string): number => {
      const changed = variables.filter(({ name }) => handlersOf(message).some(({ written }) => written.has(name)));
      const counts = handlersOf(message).some(({ counted }) => changed.some(({ name }) => counted.has(name)));
      return changed.length + 2 * changed.filter(({ name }) => claimed.has(name)).length + (counts ? 20 : 0);
    };
    // A request matters if its answer does.
    const weight = (message: string): number =>
      effect(message) + Math.max(0, ...handlersOf(message).flatMap(({ sent }) => [...sent].map(effect))) / 4;
    const messages = code.messages.map(({ name }) => name).filter((name) => weight(name) > 0);
    return { variables, messages: messages.sort((a, b) => weight(b) - weight(a)).slice(0, messageCount) };
  });
  return [...new Map(vocabularies.map((each) => [each.variables.length + each.messages.length, each])).values()];
}

function accessesOf(body: readonly Statement[], { functions }: ProtocolCode): Record<'written' | 'read' | 'counted' | 'sent', Set<string>> {
  const found = { written: new Set<string>(), read: new Set<string>(), counted: new Set<string>(), sent: new Set<string>() };
  walkWithCalls(
    body,
    (name) => functions.find((each) => each.name === name)?.body ?? [],
    (each) => ('message' in each ? found.sent.add(each.message) : each.kind === 'assign' && found.written.add(each.place.root.name)),
    (part) => {
      if (part.kind === 'state') found.read.add(part.name);
      if (countsNodes(part)) walkExpression(part, (each) => each.kind === 'state' && found.counted.add(each.name));
    },
  );
  return found;
}

export const isNodeSet = (type: Type): boolean => type.kind === 'Set' && type.of.kind === 'Node';

function countsNodes(part: Expression): boolean {
  return part.kind === 'method' && (part.method === 'met' || (part.method === 'size' && isNodeSet(part.receiver.type)));
}

/** Whether a proof knows enough about the values of a type for lemmas about them to help. */
export function isPlain(type: Type, code: ProtocolCode, depth = 0): boolean {
  const isPart = (part: Type): boolean => depth < 4 && isPlain(part, code, depth + 1);
  if (type.kind === 'Map') return isFlat(type.key, code.records) && isPart(type.key) && isPart(type.value);
  if (type.kind === 'Set' || type.kind === 'List' || type.kind === 'Optional') return isFlat(type.of, code.records) && isPart(type.of);
  if (type.kind === 'Record')
    return code.records.find(({ name }) => name === type.name)?.fields.every((field) => isPart(field.type)) ?? false;
  return ['Bool', 'Int', 'Node', 'Enum', 'String', 'Data'].includes(type.kind);
}
