import type { Callback, EventLoop } from './event-loop.ts';

/** `globalThis.crypto`, with the node's seeded random numbers. */
export function webCrypto({ world }: EventLoop): { getRandomValues<View extends ArrayBufferView>(view: View): View; randomUUID(): string } {
  const getRandomValues = <View extends ArrayBufferView>(view: View): View => {
    const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
    for (let at = 0; at < bytes.length; at++) bytes[at] = world.random() * 256;
    return view;
  };
  const digit = (letter: string): string => Math.floor(letter === 'x' ? world.random() * 16 : 8 + world.random() * 4).toString(16);
  return { getRandomValues, randomUUID: () => 'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, digit) };
}

/** `node:crypto`: hashes, and seeded random numbers. */
export function nodeCrypto(loop: EventLoop, { createHash, createHmac, timingSafeEqual }: typeof import('node:crypto')): object {
  const web = webCrypto(loop);
  const randomBytes = (length: number, done?: Callback): Buffer => {
    const bytes = web.getRandomValues(Buffer.alloc(length));
    if (done) loop.nextTick(() => done(null, bytes));
    return bytes;
  };
  const randomInt = (first: number, second?: number): number => {
    const [low, high] = second === undefined ? [0, first] : [first, second];
    return low + Math.floor(loop.world.random() * (high - low));
  };
  return { ...web, webcrypto: web, randomFillSync: web.getRandomValues, randomBytes, randomInt, createHash, createHmac, timingSafeEqual };
}
