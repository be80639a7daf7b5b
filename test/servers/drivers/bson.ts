/* The part of BSON that the MongoDB drill needs: it writes strings, booleans, 32-bit integers, arrays and documents. */

export function int32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32LE(value);
  return bytes;
}

export function encode(document: object): Buffer {
  const fields = Object.entries(document).flatMap(([key, value]) => {
    const [type, bytes] = encodeValue(value);
    return [Buffer.of(type), Buffer.from(`${key}\0`), bytes];
  });
  const body = Buffer.concat([...fields, Buffer.of(0)]);
  return Buffer.concat([int32(body.length + 4), body]);
}

function encodeValue(value: string | boolean | number | object): [number, Buffer] {
  if (typeof value === 'string') return [0x02, Buffer.concat([int32(Buffer.byteLength(value) + 1), Buffer.from(`${value}\0`)])];
  if (typeof value === 'boolean') return [0x08, Buffer.of(Number(value))];
  if (typeof value === 'number') return [0x10, int32(value)];
  return [Array.isArray(value) ? 0x04 : 0x03, encode(value)];
}

export function decode(bytes: Buffer): Record<string, unknown> {
  const document: Record<string, unknown> = {};
  for (let at = 4; bytes[at];) {
    const keyEnd = bytes.indexOf(0, at + 1);
    const [value, size] = decodeValue(bytes[at] as number, bytes.subarray(keyEnd + 1));
    document[bytes.toString('utf8', at + 1, keyEnd)] = value;
    at = keyEnd + 1 + size;
  }
  return document;
}

/** Returns the value and its size. Binary data, object ids, dates and timestamps are skipped. */
function decodeValue(type: number, bytes: Buffer): [unknown, number] {
  switch (type) {
    case 0x01:
      return [bytes.readDoubleLE(), 8];
    case 0x02:
      return [bytes.toString('utf8', 4, bytes.readInt32LE() + 3), bytes.readInt32LE() + 4];
    case 0x03:
      return [decode(bytes), bytes.readInt32LE()];
    case 0x04:
      return [Object.values(decode(bytes)), bytes.readInt32LE()];
    case 0x05:
      return [null, bytes.readInt32LE() + 5];
    case 0x07:
      return [null, 12];
    case 0x08:
      return [bytes[0] === 1, 1];
    case 0x0a:
      return [null, 0];
    case 0x10:
      return [bytes.readInt32LE(), 4];
    case 0x09:
    case 0x11:
      return [null, 8];
    case 0x12:
      return [Number(bytes.readBigInt64LE()), 8];
    default:
      throw new Error(`unknown BSON type ${type}`);
  }
}
