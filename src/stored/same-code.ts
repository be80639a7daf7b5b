/* Compares stored code with today's. */

import { isLibraryUri } from '../base/source.ts';
import { listed } from '../base/units.ts';
import type { ProtocolCode } from '../language/model/code.ts';
import { fingerprintOf } from '../language/model/fingerprint.ts';
import { displayName } from '../language/model/product.ts';
import type { SystemCode } from '../language/model/system-code.ts';
import { RunningCode } from './running-code.ts';
import { formerNames } from './text/library-names.ts';

export function hasSameMeaning(a: SystemCode, b: SystemCode): boolean {
  const [one, other] = [new RunningCode(withoutAliases(a), false), new RunningCode(withoutAliases(b), false)];
  return one.meaning === other.meaning && one.inlinings.join() === other.inlinings.join() && hasSameServers(a, b) && hasSameCarriers(a, b);
}

/** Stored libraries have second names for some quorums, which their own code doesn't use. */
function withoutAliases(code: SystemCode): SystemCode {
  const protocols = code.protocols.map((protocol) => {
    const aliases = isLibraryUri(protocol.uri) ? formerNames.get(protocol.name) : undefined;
    return aliases ? { ...protocol, quorums: protocol.quorums.filter(({ name }) => !Object.hasOwn(aliases, name)) } : protocol;
  });
  return { ...code, protocols };
}

/** `meaning` leaves out `carried by` lines. Stored libraries can predate theirs. */
function hasSameCarriers(a: SystemCode, b: SystemCode): boolean {
  return a.protocols.every(({ carriers: one }, at) => {
    const other = b.protocols[at]?.carriers;
    if (one && other) return fingerprintOf(one) === fingerprintOf(other);
    const only = one ?? other;
    return !only || isLibraryUri(only.span.uri);
  });
}

/** `meaning` leaves out `serves` lines, which only route the requests along needs. Stored libraries can predate theirs. */
function hasSameServers(a: SystemCode, b: SystemCode): boolean {
  const isSame = a.protocols.every(({ serves: one }, at) => {
    const other = b.protocols[at]?.serves;
    if (one && other) return fingerprintOf(one) === fingerprintOf(other);
    const only = one ?? other;
    return !only || isLibraryUri(only.nodes.span.uri);
  });
  return isSame || a.services.length + a.dependencies.length === 0;
}

/** The protocols and products of `now` that had other code in `before`. */
export function changedProtocols(before: SystemCode, now: SystemCode): ProtocolCode[] {
  return now.protocols.filter((protocol) => {
    const old = before.protocols.find((each) => displayName(each) === displayName(protocol));
    return old !== undefined && !hasSameMeaning({ ...now, protocols: [old] }, { ...now, protocols: [protocol] });
  });
}

/** A clause that names the library's changed protocols and products, or null if there are none. */
export function libraryChange(before: SystemCode, now: SystemCode): string | null {
  const changed = changedProtocols(before, now).filter(({ uri, product }) => isLibraryUri(product?.span.uri ?? uri));
  if (changed.length === 0) return null;
  const names = listed(changed.map(displayName));
  return changed.length === 1 ? `the library protocol ${names} has changed` : `the library protocols ${names} have changed`;
}
