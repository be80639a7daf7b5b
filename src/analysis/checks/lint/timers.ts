import { spanAfter } from '../../../base/source.ts';
import type { Finding, Fix, TextEdit } from '../../../findings/finding.ts';
import { joined } from '../../../findings/words/grammar.ts';
import type { Expression, Handler, ProtocolCode, Statement } from '../../../language/model/code.ts';
import { childrenOf, walkStatements } from '../../../language/model/walk.ts';
import { asWritten } from '../../wording/expression-text.ts';
import { contentsOf } from './contents.ts';
import { emptyHandler, removal } from './fixes.ts';
import { statementsReached } from './reached.ts';
import { mayReturn } from './unreachable.ts';
import { usesOf } from './uses.ts';

/**
 * DS4004: a timer that is set and has no handler.
 * DS4005: a timer with a handler that is never set.
 * DS4006: a timer that is neither set nor handled.
 */
export function unmatchedTimers(protocol: ProtocolCode): Finding[] {
  const { timersSet, timersHandled } = usesOf(protocol);
  const findings: Finding[] = [];
  for (const timer of protocol.timers) {
    const isSet = timersSet.has(timer.name);
    const isHandled = timersHandled.has(timer.name);
    const span = timer.nameSpan;
    if (isSet && !isHandled) {
      findings.push({
        code: 'DS4004',
        severity: 'warning',
        span,
        message: `\`${timer.name}\` is set, but nothing happens when it fires.`,
        why: 'It has no `on timeout` handler.',
        help: `Write \`on timeout ${timer.name} { … }\`, or don't set it.`,
        fixes: emptyHandler(protocol, timer.role, `on timeout ${timer.name}`),
      });
    } else if (!isSet && isHandled) {
      findings.push({
        code: 'DS4005',
        severity: 'warning',
        span,
        message: `\`${timer.name}\` is never set, so its \`on timeout\` never runs.`,
        why: 'A timer runs only after `set`, and fires once.',
        help: `To repeat it, write \`timer ${timer.name} every …\`. Otherwise, write \`set ${timer.name} after …\` where it should start.`,
      });
    } else if (!isSet) {
      findings.push({
        code: 'DS4006',
        severity: 'hint',
        span,
        message: `\`${timer.name}\` is neither set nor handled.`,
        help: 'Remove the timer.',
        fixes: [removal(`Remove \`${timer.name}\``, timer.span)],
        tags: ['unnecessary'],
      });
    }
  }
  return findings;
}

/**
 * The timers that other nodes can cause a node to set: in handlers of operations, of a used protocol's events, and of
 * messages that are sent unsolicited rather than only as replies.
 */
function setByOthers(protocol: ProtocolCode, role: string | null): Set<string> {
  const unasked = new Set<string>();
  const note = (statements: readonly Statement[], sender: string | null): void =>
    walkStatements(statements, (statement) => {
      const isAnswer = statement.kind === 'send' && sender !== null && isLocal(statement.target, sender);
      if (statement.kind === 'broadcast' || (statement.kind === 'send' && !isAnswer)) unasked.add(statement.message);
    });
  for (const { trigger, body } of protocol.handlers) note(body, trigger.kind === 'message' ? trigger.sender : null);
  for (const { body } of protocol.functions) note(body, null);
  const wakes = ({ trigger, role: own }: Handler): boolean =>
    own === role &&
    (trigger.kind === 'message' ? unasked.has(trigger.message) : trigger.kind === 'operation' || trigger.kind === 'used-event');
  const reached = protocol.handlers.filter(wakes).flatMap(({ body }) => statementsReached(protocol, body));
  return new Set(reached.flatMap((statement) => (statement.kind === 'set-timer' ? [statement.timer] : [])));
}

function isLocal(expression: Expression, name: string): boolean {
  return expression.kind === 'local' && expression.name === name;
}

/** An `on start` handler, and the timers that only it sets. */
export interface StartOnlyTimers {
  readonly start: Handler;
  readonly timers: readonly string[];
}

/** Timers that `on start` sets and that nothing sets again after a crash, so that they stay off in a recovered node. */
export function startOnlyTimers(protocol: ProtocolCode): StartOnlyTimers[] {
  return protocol.handlers.flatMap((start) => {
    const recovers = protocol.handlers.some(({ trigger, role, implied }) => trigger.kind === 'recover' && role === start.role && !implied);
    if (start.trigger.kind !== 'start' || start.implied || recovers) return [];
    const reached = statementsReached(protocol, start.body);
    const others = setByOthers(protocol, start.role);
    const set = new Set(reached.flatMap((statement) => (statement.kind === 'set-timer' ? [statement.timer] : [])));
    const timers = [...set].filter((timer) => !others.has(timer) && !startsByItself(protocol, timer));
    return timers.length === 0 ? [] : [{ start, timers }];
  });
}

/** Whether the timer is declared with `every`. */
function startsByItself({ handlers }: ProtocolCode, timer: string): boolean {
  return handlers.some(
    ({ implied, body }) => implied && body.some((statement) => statement.kind === 'set-timer' && statement.timer === timer),
  );
}

/** DS4016: timers that a crash stops for good. This is the lint without a system, when it is unknown whether nodes recover. */
export function timersLostInCrash(protocol: ProtocolCode): Finding[] {
  return startOnlyTimers(protocol).map(({ start, timers }) => ({
    code: 'DS4016',
    severity: 'information',
    span: start.headSpan,
    message: `A node that comes back from a crash doesn't set ${joined(timers.map((timer) => `\`${timer}\``))}: there is no \`on recover\`.`,
    why: whyTimersStop,
    help: `If nodes come back, set ${timers.length === 1 ? 'it' : 'them'} in \`on recover { … }\`.`,
    fixes: [
      ...timers.flatMap((timer) => (repeats(protocol, timer) ? repeatByItself(protocol, timer) : [])),
      ...setInRecover(start, timers),
    ],
    numbers: { timers: timers.length },
  }));
}

/** DS4035: a timer that is set only when a node starts, so that it fires once. Usually `on timeout` was meant to set it again. */
export function timersThatFireOnce(protocol: ProtocolCode): Finding[] {
  const setBy = (handlers: readonly Handler[]): Set<string> => {
    const reached = statementsReached(protocol, ...handlers.map(({ body }) => body));
    return new Set(reached.filter((statement) => statement.kind === 'set-timer').map(({ timer }) => timer));
  };
  const begins = ({ trigger }: Handler): boolean => trigger.kind === 'start' || trigger.kind === 'recover';
  const atStart = setBy(protocol.handlers.filter(begins));
  const later = setBy(protocol.handlers.filter((handler) => !begins(handler)));
  return protocol.handlers.flatMap(({ trigger, headSpan }) => {
    if (trigger.kind !== 'timeout' || !atStart.has(trigger.timer) || later.has(trigger.timer)) return [];
    return [
      {
        code: 'DS4035',
        severity: 'hint',
        span: headSpan,
        message: `\`${trigger.timer}\` fires only once on each node, because nothing sets it again.`,
        help: 'To repeat it, declare it with `every`. If it should fire only once, no change is needed.',
        fixes: repeatByItself(protocol, trigger.timer),
      },
    ];
  });
}

/** A fix that declares a timer with `every` instead of setting it by hand, if it then fires at least as often. */
function repeatByItself(protocol: ProtocolCode, name: string): Fix[] {
  const timer = protocol.timers.find((each) => each.name === name);
  const edits: TextEdit[] = [];
  const delays = new Set<string>();
  for (const { trigger, body, span } of protocol.handlers) {
    const sets = body.filter((statement) => statement.kind === 'set-timer' && statement.timer === name) as SetTimer[];
    if (sets.length === 0) continue;
    const isOwn = trigger.kind === 'timeout' && trigger.timer === name;
    if ((!isOwn && trigger.kind !== 'start' && trigger.kind !== 'recover') || (isOwn && body.some(mayReturn))) return [];
    for (const { delay } of sets) delays.add(hasLocal(delay) ? '…' : asWritten(delay));
    const emptied = !isOwn && sets.length === body.length;
    edits.push(...(emptied ? [span] : sets.map((set) => set.span)).map((each) => ({ span: each, text: '' })));
  }
  const all = [...protocol.handlers, ...protocol.functions].flatMap(({ body }) => contentsOf(body).statements);
  const isAll = all.filter((statement) => statement.kind === 'set-timer' && statement.timer === name).length === edits.length;
  const [delay] = delays;
  if (!timer || !isAll || delays.size !== 1 || delay === undefined || delay.includes('…')) return [];
  const text = `timer ${name} every ${delay}`;
  return [{ title: `Write \`${text}\``, edits: [{ span: timer.span, text }, ...edits] }];
}

/** Whether the timer's own `on timeout` sets it again. */
function repeats({ handlers }: ProtocolCode, name: string): boolean {
  const own = handlers.find(({ trigger }) => trigger.kind === 'timeout' && trigger.timer === name);
  return own?.body.some((statement) => statement.kind === 'set-timer' && statement.timer === name) ?? false;
}

type SetTimer = Statement & { readonly kind: 'set-timer' };

/** A fix that adds an `on recover` for the timers, if `on start` sets them unconditionally and without local variables. */
export function setInRecover({ body, role, span }: Handler, timers: readonly string[]): Fix[] {
  const sets = body.filter((statement) => statement.kind === 'set-timer').filter(({ delay }) => !hasLocal(delay));
  if (!timers.every((name) => sets.some(({ timer }) => timer === name))) return [];
  const text = `on recover { ${sets.map(({ timer, delay }) => `set ${timer} after ${asWritten(delay)}`).join('  ')} }`;
  const behind = spanAfter(span);
  const indent = role === null ? '  ' : '    ';
  return [{ title: `Add \`${text}\``, edits: [{ span: behind, text: `\n${indent}${text}` }] }];
}

function hasLocal(expression: Expression): boolean {
  return expression.kind === 'local' || childrenOf(expression).some(hasLocal);
}

export const whyTimersStop = 'A crash stops all timers. `on start` runs only once; `on recover` runs each time a node comes back.';
