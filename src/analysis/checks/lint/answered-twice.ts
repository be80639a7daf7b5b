import { type Span, spanAfter } from '../../../base/source.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { ProtocolCode, SpecificationCode, Statement } from '../../../language/model/code.ts';
import { blocksOf } from '../../../language/model/walk.ts';
import { alwaysReturns, mayReturn } from './unreachable.ts';

type Reply = Statement & { readonly kind: 'reply-call' };

/** The answers to one call in a piece of code. */
interface Answers {
  readonly any: Reply | null;
  /** One of the replies if every path replies, and otherwise null. */
  readonly all: Reply | null;
  /** A reply after which execution continues. */
  readonly passed: Passed | null;
}

interface Passed {
  readonly reply: Reply;
  /** The end of the reply's branch, or null while it isn't known yet. */
  readonly end: Span | null;
}

const noAnswers: Answers = { any: null, all: null, passed: null };

/** DS4030: a path that answers its call twice. Usually the first `reply` was meant to end the handler. */
export function answeredTwice(protocol: ProtocolCode): Finding[] {
  return protocol.handlers.flatMap(({ trigger, body }) => {
    if (trigger.kind !== 'operation') return [];
    return repeatsIn(body, trigger.variable).map((pair) =>
      findingFor(pair, trigger.operation, 'The client gets this answer. The one that follows is dropped.', 'dropped'),
    );
  });
}

/** DS4030 in a specification, where the last reply is the one that counts. */
export function specifiedTwice({ operations }: SpecificationCode): Finding[] {
  return operations.flatMap(({ name, body }) =>
    repeatsIn(body, '$call').map((pair) => findingFor(pair, name, 'The answer that follows replaces this one.', 'the answer that counts')),
  );
}

interface Pair {
  readonly first: Passed;
  readonly second: Reply;
}

function findingFor({ first, second }: Pair, operation: string, why: string, label: string): Finding {
  const { reply, end } = first;
  return {
    code: 'DS4030',
    severity: 'warning',
    span: reply.span,
    message: `\`${operation}\` is answered twice: \`reply\` doesn't end the handler, so it continues to another \`reply\`.`,
    why,
    help: end ? 'Write `return` to end it.' : 'Decide first, then reply once.',
    labels: [{ span: second.span, message: label }],
    fixes: end ? [{ title: 'Add `return`', edits: [{ span: end, text: '  return' }], preferred: true }] : [],
  };
}

function repeatsIn(body: readonly Statement[], variable: string): Pair[] {
  const found: Pair[] = [];
  const inStatement = (statement: Statement): Answers => {
    if (statement.kind === 'reply-call') {
      const isOwn = statement.call.kind === 'local' && statement.call.name === variable;
      return isOwn ? { any: statement, all: statement, passed: { reply: statement, end: null } } : noAnswers;
    }
    const blocks = blocksOf(statement).map(inBlock);
    const isComplete = statement.kind === 'if' || (statement.kind === 'match' && statement.arms.some((arm) => arm.patterns.length === 0));
    return {
      any: blocks.find(({ any }) => any)?.any ?? null,
      all: isComplete && blocks.every(({ all }) => all) ? (blocks[0]?.all ?? null) : null,
      passed: blocks.find(({ passed }) => passed)?.passed ?? null,
    };
  };
  const inBlock = (statements: readonly Statement[]): Answers => {
    let any: Reply | null = null;
    let all: Reply | null = null;
    let passed: Passed | null = null;
    let mayHaveLeft = false;
    for (const statement of statements) {
      const next = inStatement(statement);
      // Two conditions may be mutually exclusive, so report only if one of the two replies is unconditional.
      const second: Reply | null = next.all ?? (all && next.any);
      if (passed && second && !mayHaveLeft) {
        found.push({ first: passed, second });
        return { any, all, passed: null };
      }
      any ??= next.any;
      if (!mayHaveLeft) all ??= next.all;
      passed ??= next.passed;
      if (alwaysReturns(statement)) return { any, all, passed: null };
      mayHaveLeft ||= mayReturn(statement);
    }
    const last = statements.at(-1)?.span;
    return { any, all, passed: passed && last ? { ...passed, end: passed.end ?? spanAfter(last) } : null };
  };
  inBlock(body);
  return found;
}
