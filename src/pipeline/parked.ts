import { type Finding, movedFinding } from '../base/finding.ts';
import type { Span } from '../base/source.ts';
import { MAX_FILE_LENGTH } from '../language/limits.ts';
import type { ProtocolCode } from '../model/code.ts';
import { copiedProtocol, movedSpan, originOf } from '../model/moved.ts';
import type { SystemCode } from '../model/system-code.ts';

/** A system whose protocols stay where they are, however edits move them. */
export interface Parked {
  readonly code: SystemCode;
  /** A finding about it, at the places of the text. */
  readonly inText: (finding: Finding) => Finding;
}

/** Characters from one lot to the next: no text reaches the first. */
const lotSize = 2 * MAX_FILE_LENGTH;

const known = new WeakMap<SystemCode, Parked | null>();
/** By the code that a protocol had before it was moved, then by lot. */
const copies = new WeakMap<ProtocolCode, Map<number, ProtocolCode>>();

/**
 * Checks remember what they find out about a protocol by its object, and each keystroke above it makes another one. So they are
 * given one copy that stands behind the end of any text, each protocol in a lot of its own. Null where nothing was moved.
 */
export function parked(code: SystemCode): Parked | null {
  if (!known.has(code)) known.set(code, park(code));
  return known.get(code) ?? null;
}

function park(code: SystemCode): Parked | null {
  const origins = code.protocols.map(originOf);
  if (origins.every((origin) => origin === undefined)) return null;
  const protocols = code.protocols.map((protocol, index) => {
    const origin = origins[index];
    return origin ? inLot(origin.original, index + 1) : protocol;
  });
  const back = (span: Span): Span => {
    const lot = Math.floor(span.start / lotSize);
    const origin = origins[lot - 1];
    return origin ? movedSpan(span, origin.by - lot * lotSize) : span;
  };
  return { code: { ...code, protocols }, inText: (finding) => movedFinding(finding, back) };
}

function inLot(original: ProtocolCode, lot: number): ProtocolCode {
  const own = copies.get(original) ?? new Map<number, ProtocolCode>();
  const copy = own.get(lot) ?? copiedProtocol(original, lot * lotSize);
  copies.set(original, own.set(lot, copy));
  return copy;
}
