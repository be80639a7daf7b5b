import { expect, it } from 'vitest';
import { decodeText, EncodingError } from '../../src/base/decode-text.ts';

const text = 'protocol Café { } // 500 €, 北京 😀 \ufffd\n';
const wide = (some: string): Buffer => Buffer.from(`\ufeff${some}`, 'utf16le');
const latin = (some: string): Buffer => Buffer.from(some, 'latin1');

it.each([
  { saved: 'UTF-8', bytes: Buffer.from(text) },
  { saved: 'UTF-8 with a byte order mark', bytes: Buffer.from(`\ufeff${text}`) },
  { saved: 'UTF-16', bytes: wide(text) },
  { saved: 'UTF-16, big-endian', bytes: wide(text).swap16() },
])('a file in $saved is read', ({ bytes }) => {
  expect(decodeText(bytes)).toBe(text);
});

it.each([
  { saved: 'Windows-1252', bytes: latin('Z\xfcrich'), line: 1 },
  { saved: 'Windows-1252, at the end of a line', bytes: latin('a\r\nb\rcaf\xe9\nd\xe9'), line: 3 },
  { saved: 'GB18030', bytes: latin('a\n\xb1\xb1\xbe\xa9'), line: 2 },
  { saved: 'Shift JIS', bytes: latin('\n\n\x93\x8c\x8b\x9e\n'), line: 3 },
  { saved: 'UTF-8 with a stray byte', bytes: Buffer.concat([Buffer.from(text), latin('\xe9\n')]), line: 2 },
  { saved: 'UTF-8 that is cut off', bytes: Buffer.from('a\n北京').subarray(0, -1), line: 2 },
  { saved: 'UTF-16 with half a pair', bytes: wide('a\n\ud83db'), line: 2 },
])('a file in $saved is refused at line $line', ({ bytes, line }) => {
  expect(() => decodeText(bytes)).toThrow(EncodingError);
  expect(() => decodeText(bytes)).toThrow(new RegExp(`^line ${line} `));
});

it('a binary file is refused', () => {
  expect(() => decodeText(Uint8Array.from([0x7f, 0x45, 0x4c, 0x46, 2, 1, 0, 0, 0, 0, 0xff, 0xff]))).toThrow("it isn't text");
  expect(decodeText(Uint8Array.from([]))).toBe('');
  expect(decodeText(Buffer.from('a\0'.padEnd(40, 'b')))).toBe('a\0'.padEnd(40, 'b'));
});
