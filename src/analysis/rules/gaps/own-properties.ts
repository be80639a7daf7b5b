import { isLibraryUri } from '../../../base/source.ts';
import type { Deployment, System } from '../../../language/model/system.ts';

/** The names of the properties that the user has written. Those of the library have been tested against its requirements. */
export function listOwnProperties({ protocols }: System, deployment: Deployment): string[] {
  const { invariants = [], eventualities = [], responses = [], persistences = [] } = protocols[deployment.protocol] ?? {};
  return [...invariants, ...eventualities, ...responses, ...persistences]
    .filter(({ span }) => !isLibraryUri(span.uri))
    .map(({ name }) => name);
}
