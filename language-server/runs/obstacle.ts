import type { Session } from './session.ts';

/** Why a file seems to lack a system or a scenario that it may well have. */
export function findObstacle(session: Session, uri: string): string | undefined {
  if (session.workspace.text(uri) === undefined) return 'this file is gone';
  const { proposed, lines } = session.file(uri);
  const error = proposed.find(({ severity, span }) => severity === 'error' && span.uri === uri);
  return error && `line ${lines.position(error.span.start).line + 1} has an error`;
}
