import { describe, expect, it } from 'vitest';
import { decodeText } from '../../src/base/decode-text.ts';

const text = 'protocol Café { } // 500 €, „ja“\n';
const units = [...text].map((character) => character.charCodeAt(0));
const wide = (mark: readonly number[], order: (low: number, high: number) => readonly number[]): Uint8Array =>
  Uint8Array.from([...mark, ...units.flatMap((unit) => order(unit & 0xff, unit >> 8))]);

describe('a file is read however it was saved', () => {
  it.each([
    { saved: 'UTF-8', bytes: Buffer.from(text) },
    { saved: 'UTF-8 with a byte order mark', bytes: Buffer.from(`\ufeff${text}`) },
    { saved: 'UTF-16', bytes: wide([0xff, 0xfe], (low, high) => [low, high]) },
    { saved: 'UTF-16, big-endian', bytes: wide([0xfe, 0xff], (low, high) => [high, low]) },
    { saved: 'UTF-16 without a mark', bytes: wide([], (low, high) => [low, high]) },
    { saved: 'Windows-1252', bytes: Buffer.from(text.replace('€', '\u0080').replace('„', '\u0084').replace('“', '\u0093'), 'latin1') },
  ])('as $saved', ({ bytes }) => {
    expect(decodeText(bytes)).toBe(text);
  });

  it.each([
    ['北京', 'b1b1bea9'],
    ['上海', 'c9cfbaa3'],
    ['华南,联通', 'bbaac4cf2cc1aacda8'],
    ['A区', '41c7f8'],
    ['zone 北', '7a6f6e6520b1b1'],
    ['api网关', '617069cdf8b9d8'],
    ['訂單系統', 'd38686cecfb5bd79'],
    ['😀', '843195339439fc36'],
  ])('%s in GB18030', (chinese, bytes) => {
    expect(decodeText(Buffer.from(bytes, 'hex'))).toBe(chinese);
  });

  it.each(['Zürich', 'Größe', 'replicação', 'AÇÃO', 'créée', 'Äänekoski', '5µs', '«\u00a0oui\u00a0»', '¿Él?', '····'])(
    '%s in Windows-1252, although its bytes are valid GB18030',
    (western) => expect(decodeText(Buffer.from(western, 'latin1'))).toBe(western),
  );

  describe.each([
    ['UTF-8', Buffer.from('zone 北京, 上海, 华南, 联通\n')],
    ['GB18030', Buffer.from('7a6f6e6520b1b1bea92c20c9cfbaa32c20bbaac4cf2c20c1aacda80a', 'hex')],
  ])('with damage in %s', (_, bytes) => {
    it('if it is cut off within a character', () => {
      expect(decodeText(bytes.subarray(0, -2))).toBe('zone 北京, 上海, 华南, 联\ufffd');
    });

    it('if it has a stray byte', () => {
      expect(decodeText(Buffer.concat([bytes, Buffer.from('// caf\xe9\n}', 'latin1')]))).toBe(
        'zone 北京, 上海, 华南, 联通\n// caf\ufffd\n}',
      );
    });
  });

  it('and not if it is no text', () => {
    expect(() => decodeText(Uint8Array.from([0x7f, 0x45, 0x4c, 0x46, 2, 1, 0, 0, 0, 0, 0xff, 0xff]))).toThrow("it isn't text");
    expect(decodeText(Uint8Array.from([]))).toBe('');
    expect(decodeText(Buffer.from('a\0'.padEnd(40, 'b')))).toBe('a\0'.padEnd(40, 'b'));
  });
});
