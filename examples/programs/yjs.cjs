/*
 * Yjs behind Maelstrom's broadcast workload. Each node has a shared array, and asks its neighbors for what it lacks.
 *
 *   npm install yjs
 *   dsys run dsys/maelstrom/broadcast --program yjs.cjs
 */
const { createInterface } = require('node:readline');
const Y = require('yjs');

const document = new Y.Doc();
const messages = document.getArray('messages');
const encode = (bytes) => Buffer.from(bytes).toString('base64');
const decode = (text) => Buffer.from(text, 'base64');

createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest: self, body } = JSON.parse(line);
  const send = (dest, fields) => console.log(JSON.stringify({ src: self, dest, body: fields }));
  const reply = (fields) => send(src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...fields });
  const ask = (neighbor) => send(neighbor, { type: 'sync', known: encode(Y.encodeStateVector(document)) });

  if (body.type === 'sync') return reply({ update: encode(Y.encodeStateAsUpdate(document, decode(body.known))) });
  if (body.type === 'sync_ok') return Y.applyUpdate(document, decode(body.update));
  if (body.type === 'read') return reply({ messages: messages.toArray() });
  if (body.type === 'broadcast') messages.push([body.message]);
  if (body.type === 'topology') setInterval(() => body.topology[self].forEach(ask), 500);
  return reply();
});
