import type { ProtocolCode } from '../../../language/model/code.ts';
import { walkStatements } from '../../../language/model/walk.ts';

/** A hash is an ordinary `Int`, so long numbers count as hashes only in a protocol that computes some. */
export function computesHashes(protocol: ProtocolCode | undefined): boolean {
  const { handlers = [], functions = [] } = protocol ?? {};
  let isFound = false;
  walkStatements(
    [...handlers, ...functions].flatMap(({ body }) => body),
    () => undefined,
    (part) => {
      isFound ||= part.kind === 'intrinsic' && part.name === 'hash';
    },
  );
  return isFound;
}
