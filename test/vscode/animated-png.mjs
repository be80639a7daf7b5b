// Joins screenshots of the same size into one animated PNG (https://www.w3.org/TR/png-3/#apng-frame-based-animation).

import { crc32 } from 'node:zlib';

/** @param {{ png: Buffer, ms: number }[]} frames */
export function animatedPng(frames) {
  const [{ png: first }] = frames;
  const [header] = chunksOf(first, 'IHDR');
  let sequence = 0;
  const parts = frames.flatMap(({ png, ms }, at) => {
    const delay = Buffer.from([ms >> 8, ms & 255, 1000 >> 8, 1000 & 255, 0, 0]);
    const control = chunk('fcTL', words(sequence++), header.subarray(0, 8), words(0, 0), delay);
    const data = chunksOf(png, 'IDAT');
    return [control, at === 0 ? chunk('IDAT', ...data) : chunk('fdAT', words(sequence++), ...data)];
  });
  return Buffer.concat([first.subarray(0, 8), chunk('IHDR', header), chunk('acTL', words(frames.length, 0)), ...parts, chunk('IEND')]);
}

function chunksOf(png, type) {
  const found = [];
  for (let at = 8; at < png.length; at += 12 + png.readUInt32BE(at)) {
    if (png.toString('latin1', at + 4, at + 8) === type) found.push(png.subarray(at + 8, at + 8 + png.readUInt32BE(at)));
  }
  return found;
}

function chunk(type, ...data) {
  const body = Buffer.concat([Buffer.from(type, 'latin1'), ...data]);
  return Buffer.concat([words(body.length - 4), body, words(crc32(body))]);
}

function words(...values) {
  const bytes = Buffer.alloc(4 * values.length);
  for (const [at, value] of values.entries()) bytes.writeUInt32BE(value, 4 * at);
  return bytes;
}
