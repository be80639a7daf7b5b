import type { Finding } from '../../../findings/finding.ts';
import { joined } from '../../../findings/words/grammar.ts';
import type { Expression, Property, ProtocolCode } from '../../../language/model/code.ts';
import { subexpressions } from '../../facts/expressions.ts';
import { asWritten, formatValue } from '../../wording/expression-text.ts';
import { type Decision, decide } from './decide.ts';
import { possibleValues } from './possible-values.ts';
import { expressionsReached } from './reached.ts';

/** DS4019: an invariant that doesn't depend on the run. DS4020: a property that is always true. DS4021: a property that is never true. */
export function vacuousProperties(protocol: ProtocolCode): Finding[] {
  const invariants = protocol.invariants.flatMap((property) => {
    if (!readsRun(property.condition, protocol)) return [stateless(property)];
    const { decision, answer } = outcome(property, protocol);
    if (answer === true) return isProof(decision, protocol) ? [] : [alwaysHolds(property, 'invariant', because(decision, protocol))];
    return answer === false ? [neverHolds(property, 'invariant', because(decision, protocol))] : [];
  });
  const temporal = [...protocol.eventualities, ...protocol.responses, ...protocol.persistences];
  const later = temporal.flatMap((property) => {
    if (!readsRun(property.condition, protocol)) return [];
    const { decision, answer } = outcome(property, protocol);
    if (answer === true) return [alwaysHolds(property, 'eventually', because(decision, protocol))];
    return answer === false ? [neverHolds(property, 'eventually', because(decision, protocol))] : [];
  });
  return [...invariants, ...later];
}

/**
 * Whether an invariant holds because every assignment respects it, like `phase in [Idle, Busy]` for a variable that
 * takes both values. Such an invariant is useful, because it guards against later changes to the code.
 */
function isProof({ decidedBy }: Decision, protocol: ProtocolCode): boolean {
  const values = possibleValues(protocol);
  return decidedBy.some(({ part, how, isAntecedent }) => {
    if (how !== 'values' || isAntecedent) return false;
    return subexpressions(part).some((inner) => inner.kind === 'remote-state' && (values(inner.name, null)?.length ?? 0) > 1);
  });
}

/** The truth value of a property in all states that correct nodes can reach, if it is the same in all of them. */
function outcome(property: Property, protocol: ProtocolCode): { readonly decision: Decision; readonly answer: boolean | null } {
  const decision = decide(property.condition, protocol, possibleValues(protocol));
  return { decision, answer: decision.answer };
}

/** Whether no run can violate the invariant. */
export function cannotBeViolated(property: Property, protocol: ProtocolCode): boolean {
  return outcome(property, protocol).answer === true || !readsRun(property.condition, protocol);
}

function stateless(property: Property): Finding {
  return {
    code: 'DS4019',
    severity: 'warning',
    span: property.nameSpan,
    message: `No run can break \`${property.name}\`: it reads no state.`,
    why: 'It depends only on the deployment. Conditions on the deployment are requirements, which are checked before any run.',
    help: `Write \`requires safety ${property.text}\`, or write an invariant about the nodes' state.`,
  };
}

function alwaysHolds(property: Property, kind: 'invariant' | 'eventually', reason: string): Finding {
  return {
    code: 'DS4020',
    severity: 'warning',
    span: property.nameSpan,
    message:
      kind === 'invariant' ? `\`${property.name}\` can't fail: ${reason}.` : `\`${property.name}\` is true from the start: ${reason}.`,
    why: 'A property that is always true tests nothing.',
    help: 'Write a condition that can fail, assign the missing value somewhere, or remove the property.',
  };
}

function neverHolds(property: Property, kind: 'invariant' | 'eventually', reason: string): Finding {
  return {
    code: 'DS4021',
    severity: 'warning',
    span: property.nameSpan,
    message: `\`${property.name}\` can never be true: ${reason}.`,
    why:
      kind === 'invariant'
        ? 'An invariant that is never true fails before the first step.'
        : 'No run can reach such a state, however long it lasts.',
    help: 'Assign the missing value somewhere, or correct the condition.',
  };
}

/** Whether a condition depends on state or on the set of correct nodes. */
function readsRun(condition: Expression, protocol: ProtocolCode): boolean {
  const own = subexpressions(condition);
  const called = protocol.functions.filter(({ name }) => own.some((part) => part.kind === 'call' && part.function === name));
  const all = [...own, ...called.flatMap(({ body }) => expressionsReached(protocol, body))];
  return all.some((part) => part.kind === 'state' || part.kind === 'remote-state' || (part.kind === 'given' && part.name === 'correct'));
}

/** Explains a decision, as in "`role` is always `Follower` or `Candidate`" or "both sides of `x <= x` are the same". */
function because({ decidedBy }: Decision, protocol: ProtocolCode): string {
  const reasons = new Set<string>();
  for (const { part, how } of decidedBy) {
    if (how === 'empty') reasons.add(`\`${asWritten(part)}\` is empty`);
    else if (how === 'same') reasons.add(`both sides of \`${asWritten(part)}\` are the same`);
    else if (how === 'connectives') reasons.add('that follows from logic alone');
    else for (const reason of valueReasons(part, protocol)) reasons.add(reason);
  }
  return joined([...reasons]) || 'it depends only on constants';
}

function valueReasons(part: Expression, protocol: ProtocolCode): string[] {
  const values = possibleValues(protocol);
  const names = new Set(
    subexpressions(part).flatMap((inner) => (inner.kind === 'state' || inner.kind === 'remote-state' ? [inner.name] : [])),
  );
  const reasons = [...names].flatMap((name) => {
    const variable = protocol.state.find((candidate) => candidate.name === name);
    const held = values(name, null);
    if (held === null || variable === undefined) return [];
    const shown = held.map((value) => `\`${formatValue(value, variable.type, {})}\``);
    return [`\`${name}\` is always ${shown.length > 1 ? `${shown.slice(0, -1).join(', ')} or ${shown.at(-1)}` : shown[0]}`];
  });
  return reasons.length > 0 ? reasons : [`\`${asWritten(part)}\` is the same in every state`];
}
