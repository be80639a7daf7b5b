/*
 * Raft (Ongaro and Ousterhout 2014) as a key-value store that speaks Maelstrom's protocol. It knows nothing of dsys.
 *
 *   npx esbuild raft.ts --bundle --platform=node --outfile=raft.cjs
 *   dsys run dsys/maelstrom/lin-kv-durable --program raft.cjs
 */
import { fsyncSync, ftruncateSync, openSync, readFileSync, writeSync } from 'node:fs';
import { createInterface } from 'node:readline';

type Request = { type: 'read' | 'write' | 'cas'; msg_id: number; key: number; value?: number; from?: number; to?: number };
type Entry = { term: number; client?: string; request?: Request };
type Body =
  | Request
  | { type: 'init'; msg_id: number; node_id: string; node_ids: string[] }
  | { type: 'forward'; client: string; request: Request }
  | { type: 'request_vote'; term: number; length: number; lastTerm: number }
  | { type: 'vote'; term: number }
  | { type: 'append'; term: number; start: number; previousTerm: number; entries: Entry[]; committed: number }
  | { type: 'appended'; term: number; length: number; ok: boolean };
type Of<Type extends Body['type']> = Extract<Body, { type: Type }>;
/** A line of the write-ahead log: the term and vote, and the entries that replace the log from `start` on. */
type Saved = { term: number; votedFor: string | null; start: number; entries: Entry[] };

let self = '';
let peers: string[] = [];

// Durable state.
let term = 0;
let votedFor: string | null = null;
const log: Entry[] = [];
const file = openSync('raft.log', 'a+');

let leader: string | null = null;
let votes = new Set<string>();
let committed = 0;
let election: NodeJS.Timeout | undefined;
const nextIndex = new Map<string, number>();
const matched = new Map<string, number>();
const store = new Map<number, number | undefined>();

function send(dest: string, body: object): void {
  console.log(JSON.stringify({ src: self, dest, body }));
}

function save(start = log.length, entries: Entry[] = []): void {
  log.splice(start, log.length, ...entries);
  writeSync(file, `${JSON.stringify({ term, votedFor, start, entries } satisfies Saved)}\n`);
  fsyncSync(file);
}

function load(): void {
  const content = readFileSync('raft.log');
  // A crash can tear the last line.
  const intact = content.subarray(0, content.lastIndexOf('\n') + 1);
  ftruncateSync(file, intact.length);
  for (const line of intact.toString().split('\n').filter(Boolean)) {
    const saved: Saved = JSON.parse(line);
    term = saved.term;
    votedFor = saved.votedFor;
    log.splice(saved.start, log.length, ...saved.entries);
  }
}

const termAt = (length: number): number => log[length - 1]?.term ?? 0;
const isMajority = (count: number): boolean => 2 * count > peers.length + 1;

function awaitLeader(): void {
  clearTimeout(election);
  election = setTimeout(campaign, 200 + Math.random() * 200);
}

function campaign(): void {
  awaitLeader();
  if (leader === self) return;
  term += 1;
  votedFor = self;
  leader = null;
  votes = new Set([self]);
  save();
  for (const peer of peers) send(peer, { type: 'request_vote', term, length: log.length, lastTerm: termAt(log.length) });
}

function onRequestVote(from: string, body: Of<'request_vote'>): void {
  const isUpToDate = (body.lastTerm - termAt(log.length) || body.length - log.length) >= 0;
  if (!isUpToDate || (votedFor ?? from) !== from) return;
  votedFor = from;
  save();
  awaitLeader();
  send(from, { type: 'vote', term });
}

function onVote(from: string): void {
  if (leader !== null || !votes.has(self) || !isMajority(votes.add(from).size)) return;
  console.error(`leads term ${term}`);
  leader = self;
  matched.clear();
  for (const peer of peers) nextIndex.set(peer, log.length);
  append({ term });
}

function append(entry: Entry): void {
  save(log.length, [entry]);
  peers.forEach(replicate);
}

function replicate(peer: string): void {
  const start = nextIndex.get(peer) ?? 0;
  send(peer, { type: 'append', term, start, previousTerm: termAt(start), entries: log.slice(start), committed });
}

function onAppend(from: string, { start, previousTerm, entries, committed: theirs }: Of<'append'>): void {
  leader = from;
  awaitLeader();
  if (start > log.length || termAt(start) !== previousTerm) {
    send(from, { type: 'appended', term, ok: false, length: committed });
    return;
  }
  const fresh = entries.findIndex((entry, at) => log[start + at]?.term !== entry.term);
  if (fresh >= 0) save(start + fresh, entries.slice(fresh));
  commit(Math.min(theirs, start + entries.length));
  send(from, { type: 'appended', term, ok: true, length: start + entries.length });
}

function onAppended(from: string, { ok, length }: Of<'appended'>): void {
  if (leader !== self) return;
  if (ok) matched.set(from, Math.max(length, matched.get(from) ?? 0));
  nextIndex.set(from, Math.max(length, matched.get(from) ?? 0));
  const copies = 1 + [...matched.values()].filter((each) => each >= length).length;
  if (ok && isMajority(copies) && termAt(length) === term) commit(length);
}

function commit(length: number): void {
  for (; committed < length; committed++) {
    const { client, request } = log[committed] as Entry;
    const reply = request && execute(request);
    if (client && leader === self) send(client, { ...reply, in_reply_to: request?.msg_id });
  }
}

function execute({ type, key, value, from, to }: Request): object {
  if (type !== 'write' && !store.has(key)) return { type: 'error', code: 20, text: 'no such key' };
  if (type === 'read') return { type: 'read_ok', value: store.get(key) };
  if (type === 'cas' && store.get(key) !== from) return { type: 'error', code: 22, text: 'another value' };
  store.set(key, type === 'cas' ? to : value);
  return { type: `${type}_ok` };
}

function onRequest(client: string, request: Request, mayForward: boolean): void {
  // Reads go through the log too, because a leader may have been replaced without knowing it.
  if (leader === self) append({ term, client, request });
  else if (leader !== null && mayForward) send(leader, { type: 'forward', client, request });
  else send(client, { type: 'error', code: 11, text: 'no leader', in_reply_to: request.msg_id });
}

function onInit(from: string, { node_id, node_ids, msg_id }: Of<'init'>): void {
  self = node_id;
  peers = node_ids.filter((id) => id !== self);
  load();
  awaitLeader();
  setInterval(() => leader === self && peers.forEach(replicate), 50);
  send(from, { type: 'init_ok', in_reply_to: msg_id });
}

function receive(from: string, body: Body): void {
  if ('term' in body && body.term < term) return;
  if ('term' in body && body.term > term) {
    term = body.term;
    votedFor = null;
    leader = null;
    votes.clear();
    save();
  }
  if (body.type === 'init') onInit(from, body);
  else if (body.type === 'request_vote') onRequestVote(from, body);
  else if (body.type === 'vote') onVote(from);
  else if (body.type === 'append') onAppend(from, body);
  else if (body.type === 'appended') onAppended(from, body);
  else if (body.type === 'forward') onRequest(body.client, body.request, false);
  else onRequest(from, body, true);
}

createInterface({ input: process.stdin }).on('line', (line: string) => {
  const { src, body } = JSON.parse(line);
  receive(src, body);
});
