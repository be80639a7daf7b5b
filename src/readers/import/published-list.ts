import { Json } from './json.ts';

/** A validator on a published list. */
export interface PublishedValidator {
  readonly key: string;
  /** The domain that the validator's manifest claims, or null if it claims none. */
  readonly domain: string | null;
}

/**
 * Reads the signed validator list of an XRP Ledger publisher, or returns null if the document isn't one. The `blob` and
 * each `manifest` are encoded in base64. Version 2 has `blobs_v2` instead, in which only the first list is in force.
 * Signatures aren't checked.
 */
export function publishedList(document: Json): readonly PublishedValidator[] | null {
  const blobs = document.field('blobs_v2');
  const [current = document] = blobs.isMissing ? [] : blobs.list();
  const blob = current.field('blob');
  if (blob.isMissing) return null;
  const content = Json.parse(new TextDecoder().decode(fromBase64(blob)), 'blob');
  const validators = content.field('validators');
  return validators.list().map((validator) => {
    const manifest = validator.field('manifest');
    return { key: validator.field('validation_public_key').string(), domain: manifest.isMissing ? null : domainOf(fromBase64(manifest)) };
  });
}

function fromBase64(json: Json): Uint8Array {
  try {
    return Uint8Array.from(atob(json.string()), (character) => character.charCodeAt(0));
  } catch {
    return json.fail("isn't base64 text");
  }
}

/** The first byte of each field of a manifest, in the order of the XRP Ledger binary format. */
const Field = { sequence: 0x24, version: 0x10, masterSignature: 0x70, domain: 0x77 } as const;

function domainOf(manifest: Uint8Array): string | null {
  for (let at = 0; at < manifest.length;) {
    const field = manifest[at];
    if (field === Field.sequence) at += 1 + 4;
    else if (field === Field.version) at += 2 + 2;
    else {
      // A blob has a one-byte length after its field id, which is two bytes long for the master signature.
      const length = at + (field === Field.masterSignature ? 2 : 1);
      const end = length + 1 + (manifest[length] ?? 0);
      if (field === Field.domain) return new TextDecoder().decode(manifest.subarray(length + 1, end));
      at = end;
    }
  }
  return null;
}
