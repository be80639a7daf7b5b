import { once } from '../../../base/once.ts';
import type { Span } from '../../../base/source.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Expression, Handler, ProtocolCode, Statement } from '../../../language/model/code.ts';
import { walkStatements } from '../../../language/model/walk.ts';
import { subexpressions } from '../../facts/expressions.ts';
import { makeDurable } from './fixes.ts';
import { expectsRecovery, promisesLost } from './lost-promise.ts';
import { answerEffects } from './promises.ts';
import { statementsReached } from './reached.ts';

/**
 * DS4026: a handler stores received data in a `var` and replies, and only another handler makes the data durable or
 * does the requested work. A crash in between loses acknowledged data. Within one handler, the order of write and reply
 * doesn't matter: its writes take effect together, even if a crash cuts off its messages.
 */
export function earlyAnswers(protocol: ProtocolCode): Finding[] {
  return expectsRecovery(protocol) ? answersLost(protocol) : [];
}

/** DS4026 for systems in which nodes recover, whether or not the code expects that. */
export function answersLost(protocol: ProtocolCode): Finding[] {
  const reported = once(() => new Set(promisesLost(protocol).map(({ span }) => span.start)));
  const findings: Finding[] = [];
  for (const variable of protocol.state) {
    const { kind } = variable.type;
    if (variable.durable || (kind !== 'List' && kind !== 'Set' && kind !== 'Map')) continue;
    for (const handler of protocol.handlers) {
      if (handler.trigger.kind !== 'message' && handler.trigger.kind !== 'operation') continue;
      const promise = answerEffects(protocol, handler).promised.find(({ state }) => state === variable.name);
      if (!promise || reported().has(variable.nameSpan.start) || writesDurable(handler, protocol)) continue;
      const move = moveOf(variable.name, handler, protocol);
      if (!move) continue;
      const { into, span } = move;
      findings.push({
        code: 'DS4026',
        severity: 'warning',
        span: promise.answered,
        message: `A crash can lose the data that this answer acknowledges: it is only in \`${variable.name}\` until another handler ${into ? `moves it to \`${into}\`` : 'takes it out'}.`,
        why: into
          ? 'The receiver of the answer relies on data that is gone.'
          : 'The receiver of the answer relies on work that nobody will do.',
        help: into
          ? `Answer once the data is in \`${into}\` (keep the caller until then), or declare \`durable ${variable.name}\`.`
          : `Declare it \`durable ${variable.name}\`, or answer when the work is done.`,
        source: 'Gray & Reuter 1993, ch. 9 (force-log-at-commit); Ongaro & Ousterhout 2014, Figure 2',
        labels: [
          { span: promise.assigned, message: 'stored here' },
          { span, message: into ? 'made durable here' : 'taken out here' },
        ],
        fixes: [makeDurable(variable)],
      });
      break;
    }
  }
  return findings;
}

/** Whether the handler itself writes durable state, which may then be all that its reply acknowledges. */
function writesDurable(handler: Handler, protocol: ProtocolCode): boolean {
  return statementsReached(protocol, handler.body).some((statement) => durableTarget(statement, protocol) !== null);
}

function durableTarget(statement: Statement, protocol: ProtocolCode): string | null {
  if (statement.kind !== 'assign' || statement.place.root.kind !== 'state') return null;
  const { name } = statement.place.root;
  return protocol.state.find((candidate) => candidate.name === name)?.durable ? name : null;
}

/**
 * Finds another handler that drains the variable, as a whole or element by element. `into` names the durable variable
 * that receives the data, or is null if the data is only sent on or reported. The latter counts only for an operation
 * whose handler contacts no other node.
 */
function moveOf(
  variable: string,
  promising: Handler,
  protocol: ProtocolCode,
): { readonly into: string | null; readonly span: Span } | null {
  const isAlone =
    promising.trigger.kind === 'operation' && !statementsReached(protocol, promising.body).some(({ kind }) => tells.has(kind));
  for (const handler of protocol.handlers) {
    if (handler === promising) continue;
    const statements = statementsReached(protocol, handler.body);
    if (!isDrained(variable, statements)) continue;
    const copies = new Set<string>();
    const holds = (expression: Expression): boolean =>
      subexpressions(expression).some(
        (part) => (part.kind === 'state' && part.name === variable) || (part.kind === 'local' && copies.has(part.name)),
      );
    let passed: Span | null = null;
    for (const statement of statements) {
      if (statement.kind === 'let' && holds(statement.value)) copies.add(statement.name);
      if (statement.kind === 'for' && holds(statement.domain)) copies.add(statement.variable);
      const into = durableTarget(statement, protocol);
      if (into !== null && statement.kind === 'assign' && holds(statement.value)) return { into, span: statement.span };
      if (isAlone && 'fields' in statement && statement.fields.some(holds)) passed ??= statement.span;
    }
    if (passed) return { into: null, span: passed };
  }
  return null;
}

const tells: ReadonlySet<Statement['kind']> = new Set(['send', 'broadcast', 'call-used']);

/** Whether the statements empty the variable or remove elements from it, which shows that it is only a buffer. */
function isDrained(variable: string, statements: readonly Statement[]): boolean {
  let drained = false;
  walkStatements(statements, (statement) => {
    if (statement.kind !== 'assign' || statement.place.root.name !== variable || statement.place.root.kind !== 'state') return;
    const { operator, value, place } = statement;
    const isEmpty = (value.kind === 'list' || value.kind === 'set') && value.items.length === 0;
    const isEmptyMap = value.kind === 'map' && value.entries.length === 0;
    const isRest =
      value.kind === 'method' && value.method === 'drop' && value.receiver.kind === 'state' && value.receiver.name === variable;
    if (place.steps.length === 0 && (operator === 'remove' || (operator === 'set' && (isEmpty || isEmptyMap || isRest)))) drained = true;
  });
  return drained;
}
