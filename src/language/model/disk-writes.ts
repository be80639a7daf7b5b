import { isLibraryUri } from '../../base/source.ts';
import type { ProtocolCode, Statement } from './code.ts';
import { blocksOf, expressionsOf, walkExpression, walkStatements } from './walk.ts';

/** Whether a protocol or an adversary uses `sync`, or is a program, and so decides itself when its writes reach the disk. */
export function usesSync({ handlers, functions, isExternal }: Pick<ProtocolCode, 'handlers' | 'functions' | 'isExternal'>): boolean {
  let found = isExternal === true;
  for (const { body } of [...handlers, ...functions]) {
    walkStatements(body, ({ kind }) => {
      found ||= kind === 'sync';
    });
  }
  return found;
}

/** The assumption that a restart relies on if a handler of the user's own protocol writes after one of the `visible` statements. */
export function atomicWriteAssumption(protocol: ProtocolCode): string[] {
  const isWrite = (each: Statement): boolean =>
    each.kind === 'assign' && protocol.state.some(({ name, durable }) => durable && name === each.place.root.name);
  return !isLibraryUri(protocol.uri) && !protocol.product && mayFollow(protocol, visible, isWrite)
    ? [`each handler of \`${protocol.name}\` saves its \`durable\` variables in one atomic write, before any of its messages leave`]
    : [];
}

/** The statements whose effect outlasts a crash in the rest of the handler. */
const visible: readonly Statement['kind'][] = ['send', 'broadcast', 'reply-message', 'reply-call', 'sync'];

/** Whether a crash between two syncs of one handler may leave only some of its writes on disk. */
export function mayTearWrites(protocol: ProtocolCode): boolean {
  return mayFollow(protocol, ['sync'], ({ kind }) => kind === 'sync');
}

/** Whether some path through a handler and its calls has a wanted statement after one of these kinds. Conditions aren't evaluated. */
function mayFollow(
  { handlers, functions }: ProtocolCode,
  kinds: readonly Statement['kind'][],
  isWanted: (statement: Statement) => boolean,
): boolean {
  let found = false;
  const calls = new Map<string, boolean>();
  /** Returns whether one of `kinds` may have run by the end of the block, and adds the same for each `return` to `exits`. */
  const follow = (block: readonly Statement[], before: boolean, exits: boolean[]): boolean => {
    let seen = before;
    for (const statement of block) {
      for (const expression of expressionsOf(statement)) {
        walkExpression(expression, (part) => {
          if (part.kind !== 'call') return;
          const key = `${part.function} ${seen}`;
          if (!calls.has(key)) {
            // This entry ends a recursion.
            calls.set(key, seen);
            const returns: boolean[] = [];
            calls.set(
              key,
              follow(functions.find(({ name }) => name === part.function)?.body ?? [], seen, returns) || returns.includes(true),
            );
          }
          seen = calls.get(key) as boolean;
        });
      }
      if (statement.kind === 'return') {
        exits.push(seen);
        return false;
      }
      found ||= seen && isWanted(statement);
      const after = blocksOf(statement)
        .map((each) => follow(each, seen, exits))
        .includes(true);
      if (statement.kind === 'for' && after && !seen) follow(statement.body, true, exits);
      seen ||= after || kinds.includes(statement.kind);
    }
    return seen;
  };
  for (const { body } of handlers) follow(body, false, []);
  return found;
}
