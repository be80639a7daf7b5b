// Plays a `SwarmPlan` (../libp2p.ts) from standard input with real js-libp2p peers on loopback, and prints its `SwarmLog`.
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { gossipsub } from '@libp2p/gossipsub';
import { identify } from '@libp2p/identify';
import { plaintext } from '@libp2p/plaintext';
import { tcp } from '@libp2p/tcp';
import { yamux } from '@libp2p/yamux';
import { multiaddr } from '@multiformats/multiaddr';
import { createLibp2p } from 'libp2p';

const host = '127.0.0.1';
const topic = 'drill';
const heartbeatMs = 1000;
const patienceMs = 120_000;
const plan = await json(process.stdin);
const log = { copies: plan.messages.map(() => 0), arrivals: plan.messages.map(() => []) };
const dead = new Set();
let isDelayed = false;

// The peers share one thread, so they wait for each other as separate machines don't. This clock stands still while any of them
// computes, which also hides the load of the machine. Delays and heartbeats follow it.
const now = () => performance.nodeTiming.idleTime;
const agenda = [];

function after(delayMs, action) {
  const due = now() + delayMs;
  agenda.splice(agenda.findLastIndex((each) => each.due <= due) + 1, 0, { due, action });
}

function createPeer() {
  return createLibp2p({
    addresses: { listen: [`/ip4/${host}/tcp/0`] },
    transports: [tcp()],
    connectionEncrypters: [plaintext()],
    streamMuxers: [yamux({ enableKeepAlive: false })],
    // All peers share one address, which must not count against them. Nor may a busy machine close their connections.
    connectionManager: { inboundConnectionThreshold: plan.peers, inboundUpgradeTimeout: patienceMs },
    connectionMonitor: { enabled: false },
    services: {
      identify: identify({ timeout: patienceMs }),
      pubsub: gossipsub({
        floodPublish: plan.floodPublish,
        scoreParams: { IPColocationFactorWeight: 0 },
        // `beat` takes over.
        heartbeatInterval: 3_600_000,
        globalSignaturePolicy: 'StrictNoSign',
        // It is called for every copy that a peer receives.
        fastMsgIdFn: ({ data }) => {
          log.copies[data[0]] += 1;
          return data[0];
        },
      }),
    },
  });
}

function portOf(peer) {
  const components = peer.getMultiaddrs()[0].getComponents();
  return Number(components.find(({ name }) => name === 'tcp').value);
}

/** Connects two peers through a proxy, which delays their bytes and falls silent once either is dead. */
async function link(from, to) {
  const relay = (source, sink) =>
    source.on('data', (bytes) => {
      if (!isDelayed) sink.write(bytes);
      else if (!dead.has(from) && !dead.has(to)) after(plan.delayMs, () => sink.write(bytes));
    });
  const proxy = createServer({ noDelay: true }, (caller) => {
    const callee = connect({ host, port: portOf(peers[to]), noDelay: true });
    relay(caller, callee);
    relay(callee, caller);
  });
  await once(proxy.listen(0, host), 'listening');
  await peers[from].dial(multiaddr(`/ip4/${host}/tcp/${proxy.address().port}`), { signal: AbortSignal.timeout(patienceMs) });
  proxy.close();
}

function beat(router) {
  after(heartbeatMs, () => beat(router));
  return router.heartbeat();
}

function subscribe(router, peer) {
  router.addEventListener('gossipsub:message', ({ detail: { msg, propagationSource } }) => {
    const arrivals = log.arrivals[msg.data[0]];
    const sender = arrivals.find((each) => peers[each.peer].peerId.equals(propagationSource));
    arrivals.push({ peer, atMs: now(), hops: sender.hops + 1 });
  });
  router.subscribe(topic);
  // Separate machines don't have their heartbeats at the same moment.
  after(plan.delayMs + (peer * heartbeatMs) / plan.peers, () => beat(router));
}

async function publish({ peer, bytes }, index) {
  log.arrivals[index].push({ peer, atMs: now(), hops: 0 });
  await routers[peer].publish(topic, new Uint8Array(bytes).fill(index));
}

const peers = await Promise.all(Array.from({ length: plan.peers }, createPeer));
const routers = peers.map(({ services }) => services.pubsub);
for (const [from, to] of plan.links) await link(from, to);
while (routers.reduce((sum, { streamsOutbound }) => sum + streamsOutbound.size, 0) < 2 * plan.links.length) await sleep(20);
isDelayed = true;
routers.forEach(subscribe);
for (const { atMs, peer } of plan.deaths) after(atMs, () => dead.add(peer));
for (const [index, message] of plan.messages.entries()) after(message.atMs, () => publish(message, index));
after(plan.endMs, () => process.stdout.write(JSON.stringify(log), () => process.exit(0)));
setInterval(() => {
  while (agenda[0].due <= now()) agenda.shift().action();
}, 2);
