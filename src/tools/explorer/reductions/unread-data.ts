/*
 * Finds the data that can't influence any step or property: variables that are only written, fields of messages that no handler reads, and
 * senders that no handler names or replies to. States that differ only in such data are equivalent, so the step cache can merge them.
 */
import type { Expression, ProtocolCode, Statement } from '../../../language/model/code.ts';
import { walkExpression, walkStatements, walkWithCalls } from '../../../language/model/walk.ts';
import { protocolsOf, statementsOf } from '../environment/explored-code.ts';
import type { UnreadParts } from '../nodes/messages.ts';
import type { StepCache, UnreadData } from '../nodes/step-cache.ts';
import type { TraceStep, TransitionSystem } from '../transitions/transition-system.ts';

/** A counter that starts below this and changes by less at a time would need billions of steps to overflow. */
const maxCounterLiteral = 1_000_000;

/** Null if everything is read. Written adversaries, forged messages and fairness can depend on data that the protocol doesn't read. */
export function unreadDataOf({ cache, faults, networkFaults, obligations, rules, start }: TransitionSystem): UnreadData | null {
  if (faults.maxByzantine > 0 || start) return null;
  const protocols = protocolsOf(cache.system);
  const read = new Set([...protocols.flatMap(variablesReadBy), ...(obligations ? protocols.flatMap(variablesSetByTimers) : [])]);
  const variables = cache.programs.map(({ state, deployment }) =>
    state.map(({ name }, at) => !read.has(name) && !cache.nodeStates.isReadByProperty(deployment, at)),
  );
  // If losses are steps of their own, they depend on the sender, and counterexamples name it.
  const tracksSenders = rules?.restrictsOrder && (networkFaults !== null || faults.hasDowntime || cache.messages.mayBeLost.includes(true));
  const messages = cache.programs.map((program) =>
    program.messages.map(({ name, fields, handled }) => {
      const code = protocols[program.deployment] as ProtocolCode;
      const parts = handled && !obligations && !tracksSenders ? unreadPartsOf(code, name, fields) : null;
      const observed = rules?.written.inFlight.find(({ protocol, message }) => protocol === program.protocol && message === name);
      if (!observed) return parts;
      return parts?.sender && !rules?.readsSendersOf(observed) ? { sender: true, fields: fields.map(() => false) } : null;
    }),
  );
  return variables.flat().includes(true) || messages.flat().some((parts) => parts !== null) ? { variables, messages } : null;
}

/** The names have no qualifier, so `log.term` counts as a read of `term` in every protocol. */
function variablesReadBy({ handlers, functions, state }: ProtocolCode): readonly string[] {
  const names: string[] = [];
  const counters = new Set<string>();
  const computed = new Set(state.filter(({ initial }) => !isSmallLiteral(initial)).map(({ name }) => name));
  const visitExpression = (expression: Expression): void => {
    if (expression.kind === 'state' || expression.kind === 'remote-state') names.push(expression.name);
  };
  const visit = (statement: Statement): void => {
    if (statement.kind !== 'assign' || statement.place.root.kind !== 'state') return;
    const { operator, place, value } = statement;
    const [step, ...deeper] = place.steps;
    if (!isSmallLiteral(value)) computed.add(place.root.name);
    // An assignment reads its variable if the old value decides whether it fails, as with a missing index or an overflow.
    if (step) {
      if (operator !== 'set' || deeper.length > 0 || (step.kind === 'index' && step.container.kind !== 'Map')) names.push(place.root.name);
    } else if (operator !== 'set' && !['Set', 'List', 'Map'].includes(place.type.kind)) counters.add(place.root.name);
  };
  for (const { body } of [...handlers, ...functions]) walkStatements(body, visit, visitExpression);
  for (const { initial } of state) walkExpression(initial, visitExpression);
  return [...names, ...[...counters].filter((name) => computed.has(name))].map((name) => name.slice(name.lastIndexOf('.') + 1));
}

/** Fairness reads these variables, because a timer is enabled only if its handler would change something. */
function variablesSetByTimers({ handlers, functions }: ProtocolCode): readonly string[] {
  const names: string[] = [];
  const bodyOf = (name: string): readonly Statement[] => functions.flatMap((each) => (each.name === name ? each.body : []));
  for (const { trigger, body } of handlers) {
    if (trigger.kind !== 'timeout') continue;
    walkWithCalls(body, bodyOf, (statement) => {
      if (statement.kind === 'assign' && statement.place.root.kind === 'state') names.push(statement.place.root.name);
    });
  }
  return names;
}

function isSmallLiteral(expression: Expression): boolean {
  return expression.kind === 'literal' && typeof expression.value === 'number' && Math.abs(expression.value) < maxCounterLiteral;
}

/** Null if the handlers read the sender and all fields. */
function unreadPartsOf(code: ProtocolCode, message: string, fields: readonly { readonly name: string }[]): UnreadParts | null {
  const read = new Set<string>();
  let readsSender = false;
  /** The uses of the message as a whole, such as passing it to a function. */
  let wholeUses = 0;
  for (const handler of code.handlers) {
    const { trigger, body } = handler;
    if (trigger.kind !== 'message' || trigger.message !== message) continue;
    readsSender ||= statementsOf({ ...code, handlers: [handler] }, 'reply-message').length > 0;
    const isLocal = (expression: Expression, name: string | null): boolean => expression.kind === 'local' && expression.name === name;
    const visitExpression = (expression: Expression): void => {
      readsSender ||= isLocal(expression, trigger.sender);
      if (isLocal(expression, trigger.variable)) wholeUses += 1;
      if (expression.kind !== 'field' || !isLocal(expression.object, trigger.variable)) return;
      read.add(expression.name);
      wholeUses -= 1;
    };
    walkStatements(body, () => {}, visitExpression);
  }
  const unread = { sender: !readsSender, fields: fields.map(({ name }) => wholeUses === 0 && !read.has(name)) };
  return unread.sender || unread.fields.includes(true) ? unread : null;
}

/** The search delivers representatives of messages. This puts the messages that the run really sent in their place. */
export function withRealMessages({ actions, messages, outcomes }: StepCache, path: readonly TraceStep[]): readonly TraceStep[] {
  const inFlight: { readonly message: number; readonly isCopy: boolean }[] = [];
  return path.map(({ outcome, leavesCopy }) => {
    const delivered = (outcomes.action[outcome] as number) - actions.firstMessage;
    const wanted = delivered < 0 ? -1 : messages.representativeOf(delivered);
    const candidates = inFlight.filter(({ message }) => messages.representativeOf(message) === wanted);
    // A copy can't be duplicated again, so the originals are kept for the steps that need one.
    const real = candidates.find(({ isCopy }) => isCopy !== leavesCopy) ?? candidates[0];
    if (real) inFlight.splice(inFlight.indexOf(real), 1);
    if (real && leavesCopy) inFlight.push({ message: real.message, isCopy: true });
    for (const sent of outcomes.emitted[outcome] as Int32Array) inFlight.push({ message: messages.contentOf(sent), isCopy: false });
    const isReal = !real || real.message === delivered;
    return { outcome: isReal ? outcome : outcomes.withAction(outcome, actions.firstMessage + real.message), leavesCopy };
  });
}
