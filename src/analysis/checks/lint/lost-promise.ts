import { once } from '../../../base/once.ts';
import { spanBefore } from '../../../base/source.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Expression, ProtocolCode, Statement } from '../../../language/model/code.ts';
import { usesSync } from '../../../language/model/disk-writes.ts';
import { subexpressions } from '../../facts/expressions.ts';
import { makeDurable } from './fixes.ts';
import { incarnationsOf, withinIncarnation } from './incarnations.ts';
import { type AnswerEffects, answerEffects } from './promises.ts';
import { statementsReached } from './reached.ts';

/**
 * DS4009: replies depend on a `var`, which a crash resets. A handler sets the variable from received data and then
 * replies, and a later reply to the same audience (peers or clients) contains it, depends on comparing it with
 * received data, or is guarded by a test-and-set of it. State that a node sets and announces at its start counts too,
 * unless `on recover` sets it again.
 *
 * Only protocols that expect recovery are checked, which means that they have `on recover` or durable state. A variable
 * is exempt if `on recover` rebuilds it from durable state, the members or the clock, or if it belongs to an
 * incarnation that a crash ends.
 */
export function lostPromises(protocol: ProtocolCode): Finding[] {
  return expectsRecovery(protocol) ? promisesLost(protocol) : [];
}

/** Whether the code shows that nodes are expected to recover. */
export function expectsRecovery({ handlers, state }: ProtocolCode): boolean {
  return handlers.some(({ trigger, implied }) => trigger.kind === 'recover' && !implied) || state.some((variable) => variable.durable);
}

/** DS4009 for systems in which nodes recover, whether or not the code expects that. */
export function promisesLost(protocol: ProtocolCode): Finding[] {
  const effects = protocol.handlers.map((handler) => answerEffects(protocol, handler));
  const atStart = new Set(effects.filter((_, at) => protocol.handlers[at]?.trigger.kind === 'start').flatMap(({ promised }) => promised));
  const restored = assignedOnRecovery(protocol);
  const rebuilt = once(() => rebuiltOnRecovery(protocol));
  const incarnations = once(() => incarnationsOf(protocol));
  const ended = (variable: string): boolean =>
    incarnations().some(
      (incarnation) =>
        incarnation.renewed.has(variable) &&
        protocol.handlers.every((handler, at) => !concerns(effects[at], variable) || withinIncarnation(incarnation, handler)),
    );
  const findings: Finding[] = [];
  const allDeciding = effects.flatMap((effect) => effect.deciding);
  const promised = effects.flatMap((effect) => effect.promised).filter((made) => !(atStart.has(made) && restored.has(made.state)));
  const syncs = usesSync(protocol);
  for (const variable of protocol.state) {
    // A durable write is safe at once, unless the protocol uses `sync` to control when it reaches the disk.
    if (variable.durable && !syncs) continue;
    const deciding = allDeciding.filter(({ state }) => state === variable.name);
    const promise = promised.find(
      ({ state, audience }) => state === variable.name && deciding.some((answer) => answer.audience === audience),
    );
    if (!promise || (!variable.durable && (rebuilt().has(variable.name) || ended(variable.name)))) continue;
    const starting = atStart.has(promise);
    const later = deciding.find(({ audience }) => audience === promise.audience);
    const to = promise.audience === 'peer' ? 'other nodes' : 'clients';
    if (variable.durable) {
      findings.push(unsynced(variable.name, promise, to));
      continue;
    }
    findings.push({
      code: 'DS4009',
      severity: 'warning',
      span: variable.nameSpan,
      message: starting
        ? `After a crash, a node can contradict itself: it forgets \`${variable.name}\`, but told ${to} about it when it started.`
        : `After a crash, a node can contradict itself: it forgets \`${variable.name}\`, but has already answered ${to}.`,
      why: `Later answers depend on \`${variable.name}\`. Once it is reset to its initial value, the node can grant the same thing twice, such as a vote.`,
      help: `Declare it \`durable ${variable.name}\`, so that it survives the crash.`,
      source: 'Ongaro & Ousterhout 2014, Figure 2: persistent state is updated on stable storage before responding',
      labels: [
        { span: promise.assigned, message: starting ? 'set here, once' : 'set here from received data' },
        { span: promise.answered, message: starting ? 'told others here' : 'answered here' },
        ...(later && later.answered.start !== promise.answered.start
          ? [{ span: later.answered, message: 'this answer depends on it' }]
          : []),
      ],
      fixes: [{ ...makeDurable(variable), preferred: true }],
    });
  }
  return findings;
}

function concerns(effects: AnswerEffects | undefined, variable: string): boolean {
  return [...(effects?.promised ?? []), ...(effects?.deciding ?? [])].some(({ state }) => state === variable);
}

/** A durable variable that the node answers about after setting it and before the next `sync`. */
function unsynced(name: string, { assigned, answered }: AnswerEffects['promised'][number], to: string): Finding {
  return {
    code: 'DS4009',
    severity: 'warning',
    span: answered,
    message: `A crash can lose the state that this reports to ${to}: \`${name}\` isn't synced yet.`,
    why: `A crash that loses unsynced data resets \`${name}\` to its value at the last \`sync\`. The node has then forgotten what it answered.`,
    help: 'Write `sync` before the answer.',
    source: 'Ongaro & Ousterhout 2014, Figure 2: persistent state is updated on stable storage before responding',
    labels: [{ span: assigned, message: 'set here from received data' }],
    fixes: [{ title: 'Sync before the answer', edits: [{ span: spanBefore(answered), text: 'sync  ' }], preferred: true }],
  };
}

function assignedOnRecovery(protocol: ProtocolCode): Set<string> {
  return new Set(recoveryAssignments(protocol).map(({ place }) => place.root.name));
}

/** Variables that `on recover` rebuilds from other information. Assigning a constant is no better than the initial value. */
function rebuiltOnRecovery(protocol: ProtocolCode): Set<string> {
  const isKnown = ({ kind }: Expression): boolean => kind === 'given' || kind === 'state' || kind === 'role';
  const known = recoveryAssignments(protocol).filter(({ place, value }) => place.steps.length === 0 && subexpressions(value).some(isKnown));
  return new Set(known.map(({ place }) => place.root.name));
}

function recoveryAssignments(protocol: ProtocolCode): (Statement & { readonly kind: 'assign' })[] {
  return protocol.handlers
    .filter(({ trigger }) => trigger.kind === 'recover')
    .flatMap(({ body }) => statementsReached(protocol, body))
    .filter((statement) => statement.kind === 'assign');
}
