// What a protocol without a `show` line shows of its members.

import type { Expression, ProtocolCode, ShowCode, StateVariable } from '../language/model/code.ts';
import { shownMember } from '../language/model/show.ts';
import { walkExpression } from '../language/model/walk.ts';

const leaderNames: readonly string[] = ['leader', 'leading', 'leads', 'is_leader'];
/** These words have other meanings too, as in a primary component, so they only count beside a `pauses … when one of` line. */
const primaryNames: readonly string[] = ['primary', 'is_primary', 'master', 'writable'];

const spreadNames: readonly string[] = ['Heard', 'Learned', 'Informed', 'Infected'];

export function listShows(protocol: ProtocolCode): readonly ShowCode[] {
  return protocol.shows ?? [...chooseLabels(protocol), ...guessLeader(protocol), ...guessSpread(protocol)];
}

function guessSpread({ events }: ProtocolCode): ShowCode[] {
  const event = events.find(({ name }) => spreadNames.includes(name));
  return event ? [{ kind: 'spread', name: event.name, role: null, span: event.span }] : [];
}

/** Two numbers, enums or sizes for each role. Those that are durable or that a property reads come first. */
function chooseLabels(protocol: ProtocolCode): ShowCode[] {
  const { state, invariants, eventualities, responses, persistences } = protocol;
  const checked = new Set<string>();
  for (const { condition } of [...invariants, ...eventualities, ...responses, ...persistences]) {
    walkExpression(condition, (part) => {
      if (part.kind === 'remote-state') checked.add(part.name);
    });
  }
  const rank = ({ name, durable }: StateVariable): number => Number(durable) + 2 * Number(checked.has(name));
  const candidates = state.filter((variable) => labelOf(variable) !== null).sort((a, b) => rank(b) - rank(a));
  return candidates
    .filter(({ role }, at) => candidates.slice(0, at).filter((each) => each.role === null || each.role === role).length < 2)
    .map((variable) => ({
      kind: 'label',
      name: variable.name,
      role: variable.role,
      span: variable.span,
      value: labelOf(variable) as Expression,
    }));
}

function labelOf(variable: StateVariable): Expression | null {
  const { type, span } = variable;
  if (['List', 'Set', 'Map'].includes(type.kind))
    return { kind: 'method', method: 'size', receiver: read(variable), arguments: [], type: { kind: 'Int' }, span };
  return ['Int', 'Bool', 'Enum', 'String', 'Node'].includes((type.kind === 'Optional' ? type.of : type).kind) ? read(variable) : null;
}

/** A role or flag says best what a member takes itself for. A variable of type `Node` may just name whom it follows. */
function guessLeader({ state, enums, pauses }: ProtocolCode): ShowCode[] {
  const names = pauses?.own.some(({ scope }) => scope === 'one') ? [...leaderNames, ...primaryNames] : leaderNames;
  const signOf = (variable: StateVariable): Expression | null => {
    const { name, span } = variable;
    const type = variable.type.kind === 'Optional' ? variable.type.of : variable.type;
    if (type.kind === 'Enum') {
      const member = enums.find((each) => each.name === type.name)?.members.find((each) => names.includes(each.toLowerCase()));
      return member === undefined ? null : { kind: 'literal', value: { kind: 'enum', enum: type.name, member }, type, span };
    }
    if (!names.includes(name)) return null;
    if (type.kind === 'Bool') return { kind: 'literal', value: true, type, span };
    return type.kind === 'Node' ? { kind: 'local', name: shownMember, type, span } : null;
  };
  const signed = state.flatMap((variable) => {
    const sign = signOf(variable);
    return sign ? { variable, sign } : [];
  });
  const best = signed.find(({ sign }) => sign.kind === 'literal') ?? signed[0];
  if (!best) return [];
  const { role, span } = best.variable;
  const value: Expression = { kind: 'binary', operator: '==', left: read(best.variable), right: best.sign, type: { kind: 'Bool' }, span };
  return [{ kind: 'leader', name: 'leader', role, span, value }];
}

function read({ name, type, span }: StateVariable): Expression {
  return { kind: 'remote-state', node: { kind: 'local', name: shownMember, type: { kind: 'Node' }, span }, name, type, span };
}
