import type { Finding } from '../../../findings/finding.ts';
import type { Expression, ProtocolCode, Statement } from '../../../language/model/code.ts';
import { blocksOf } from '../../../language/model/walk.ts';
import { subexpressions } from '../../facts/expressions.ts';
import { contentsOf } from './contents.ts';
import { bodiesReached, statementsReached } from './reached.ts';

type SetTimer = Statement & { readonly kind: 'set-timer' };

/**
 * DS4036: one timer serves all entries that wait in a collection, and every new entry restarts it. New entries then
 * delay the older ones, and under steady load the timer never fires. A timer that each heartbeat restarts isn't
 * reported.
 */
export function postponedTimers(protocol: ProtocolCode): Finding[] {
  const reported = new Set<Statement>();
  return protocol.handlers.flatMap(({ trigger, body }) => {
    if (trigger.kind !== 'operation') return [];
    return bodiesReached(protocol, body).flatMap((each): Finding[] => {
      const added = new Set(contentsOf(each).statements.flatMap(entriesOf));
      const set = added.size > 0 ? setIn(each) : undefined;
      const waiting = set && sweptBy(protocol, set.timer, added);
      if (set === undefined || waiting === undefined || reported.has(set)) return [];
      reported.add(set);
      return [
        {
          code: 'DS4036',
          severity: 'information',
          span: set.span,
          message: `Each \`${trigger.operation}\` postpones \`${set.timer}\`, even for the items already waiting in \`${waiting}\`.`,
          why: 'A timer restarts whenever it is set. If it is always set again before it expires, it never fires.',
          help: `Declare it with \`every\`, or set it only for the first item: \`if ${waiting}.is_empty { set ${set.timer} … }\`.`,
        },
      ];
    });
  });
}

/** The list or map that a statement adds an entry to, if any. */
function entriesOf(statement: Statement): readonly string[] {
  if (statement.kind !== 'assign' || statement.place.root.kind !== 'state') return [];
  const { root, steps, type } = statement.place;
  const isEntry = steps.length === 1 && steps[0]?.kind === 'index' && steps[0].container.kind === 'Map' && statement.operator === 'set';
  return isEntry || (steps.length === 0 && type.kind === 'List' && statement.operator === 'add') ? [root.name] : [];
}

/** Finds a statement that sets a timer to a fixed delay without checking whether entries are already waiting. */
function setIn(statements: readonly Statement[]): SetTimer | undefined {
  for (const statement of statements) {
    if (statement.kind === 'set-timer' && isFixed(statement.delay)) return statement;
    if (statement.kind === 'if' && looksFirst(statement.condition)) continue;
    for (const block of blocksOf(statement)) {
      const found = setIn(block);
      if (found) return found;
    }
  }
  return undefined;
}

function isFixed(delay: Expression): boolean {
  return subexpressions(delay).every(({ kind }) => ['literal', 'parameter', 'constant', 'binary', 'convert'].includes(kind));
}

/** Whether a condition may be testing that the timer is running, by reading the size of a collection or a flag. */
function looksFirst(condition: Expression): boolean {
  return subexpressions(condition).some((part) =>
    part.kind === 'method' ? part.method === 'is_empty' || part.method === 'size' : part.kind === 'state' && part.type.kind === 'Bool',
  );
}

/** The collection that the timer's handler iterates over and drains. */
function sweptBy(protocol: ProtocolCode, timer: string, added: ReadonlySet<string>): string | undefined {
  const handler = protocol.handlers.find(({ trigger }) => trigger.kind === 'timeout' && trigger.timer === timer);
  // A timer that its own handler always restarts is periodic, and it is reasonable to restart it after each send.
  if (!handler || bodiesReached(protocol, handler.body).some((body) => setIn(body)?.timer === timer)) return undefined;
  const statements = statementsReached(protocol, handler.body);
  const gone = new Set(
    statements.flatMap((each) => (each.kind === 'assign' && each.place.steps.length === 0 ? [each.place.root.name] : [])),
  );
  const swept = new Set<string>();
  for (const statement of statements) {
    // A loop over pairs whose body changes the collection goes over a copy, named with `$`.
    const domain =
      statement.kind === 'for' ? statement.domain : statement.kind === 'let' && statement.name.startsWith('$') ? statement.value : null;
    if (domain === null) continue;
    for (const part of subexpressions(domain)) if (part.kind === 'state') swept.add(part.name);
  }
  return [...added].find((name) => gone.has(name) && swept.has(name));
}
