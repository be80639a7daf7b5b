/* The workloads whose histories a built-in checker judges. Each has correct programs, and wrong ones with their anomaly. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { metrics } from '../../../src/language/model/builtins/metrics.ts';
import { nodeWith, simulate, systemWith } from './support.ts';

const textOf = (name: string) => readFileSync(`library/maelstrom/${name}.dsys`, 'utf8');

function judged(text: string, code: string, scenario = 'Calm', summary = false) {
  const { result } = simulate(nodeWith(code), text, { runs: 1, trace: false, summary, scenarios: [scenario] });
  const open = result.verdicts.flatMap(({ kind, notChecked, passed, detail }) =>
    kind === 'expectation' && (notChecked || !passed) ? detail : [],
  );
  return { result, said: [...result.findings.map(({ message }) => message), ...open].join('\n') };
}

/** `ask` calls a service or a node, and `answer(body)` computes the fields of a reply. */
const serving = (code: string) => `
  const waiting = new Map();
  const ask = (dest, body) => new Promise((resolve) => send(dest, { ...body, msg_id: waiting.set(waiting.size + 1, resolve).size }));
  async function handle(body, m) {
    if (body.in_reply_to !== undefined) return waiting.get(body.in_reply_to)(body);
    reply(m, await answer(body));
  }
  const load = async (key, service = 'lin-kv') => (await ask(service, { type: 'read', key })).value ?? null;
  const swap = async (key, from, to) => (await ask('lin-kv', { type: 'cas', key, from, to, create_if_not_exists: true })).type === 'cas_ok';
  ${code}`;

describe.each([
  ['txn-list-append', '[...(db[key] ?? []), value]'],
  ['txn-rw-register', 'value'],
])('%s', (name, written) => {
  const text = textOf(name).replace('duration: 15s', 'duration: 8s');
  const running = (code: string) =>
    serving(`const run = (db, txn) => txn.map(([f, key, value]) => (f === 'r' ? [f, key, db[key] ?? null] : ((db[key] = ${written}), [f, key, value])));
      const conflict = { type: 'error', code: 30 };
      ${code}`);
  const correct = running(`async function answer({ txn }) {
    const before = await load('db');
    const db = { ...before };
    const done = run(db, txn);
    return (await swap('db', before, db)) ? { txn: done } : conflict;
  }`);
  const local = running('const db = {}; const answer = ({ txn }) => ({ txn: run(db, txn) });');
  const withLevel = (level: string) => text.replace('const consistency = "strictly_serializable"', `const consistency = "${level}"`);

  test.each(['Calm', 'Partitions'])('a correct program passes %s', (scenario) => expect(judged(text, correct, scenario).said).toBe(''));

  test.each([
    ['keeps its data to itself', local, /incompatible order|lost update|cycle/],
    [
      'overwrites without comparing',
      correct.replace("type: 'cas', key, from, to,", "type: 'write', key, value: to,").replace("'cas_ok'", "'write_ok'"),
      /incompatible order|lost update|cycle/,
    ],
    ['aborts after it has written', correct.replace('? { txn: done }', '&& Math.random() < 0.8 ? { txn: done }'), 'aborted read (G1a)'],
    [
      'reads from a cache',
      correct.replace(
        "const before = await load('db');",
        "if (txn.every(([f]) => f === 'r')) return { txn: run({ ...globalThis.last }, txn) };\nconst before = (globalThis.last = await load('db'));",
      ),
      'stale read',
    ],
    [
      'misses its own writes',
      correct.replace('[f, key, db[key] ?? null]', '[f, key, old[key] ?? null]').replace('(db, txn) =>', '(db, txn, old = { ...db }) =>'),
      'internal inconsistency',
    ],
    ['drops a step', correct.replace('{ txn: done }', '{ txn: done.slice(1) }'), "with a `txn` that doesn't complete"],
    ['aborts everything', running('const answer = () => conflict;'), 'success(Txn)'],
  ])('a program fails that %s', (_, wrong, reason) => {
    expect(wrong).not.toBe(correct);
    expect(judged(text, wrong).said).toMatch(reason);
  });

  test('the level decides which anomalies count', () => {
    const dirty = correct.replace('? { txn: done }', '&& Math.random() < 0.8 ? { txn: done }');
    expect(judged(withLevel('read_uncommitted'), dirty).said).toBe('');
    expect(judged(withLevel('read_committed'), dirty).said).toContain('G1a');
    expect(judged(withLevel('strong'), correct).said).toContain('`consistency` must be one of `read_uncommitted`');
  });

  test('a failure starts with the anomaly, and shows its transactions', () => {
    const { summary } = judged(text, correct.replace('? { txn: done }', '&& Math.random() < 0.8 ? { txn: done }'), 'Calm', true).result;
    expect(summary?.sentence).toMatch(/^Aborted read \(G1a\): T\d+ read/);
    expect(summary?.picture).toMatchObject({ kind: 'history', calls: [{ result: 'aborted' }, { result: 'committed' }] });
    expect(text).toContain(metrics.anomalies.example);
  });
});

describe('kafka', () => {
  const text = textOf('kafka');
  const correct = serving(`async function answer({ type, key, msg, offsets, keys }) {
    while (type === 'send') {
      const log = await load(key);
      if (await swap(key, log, [...(log ?? []), msg])) return { offset: 10 * (log?.length ?? 0) };
    }
    const each = async (names, of) => Object.fromEntries((await Promise.all(names.map(async (k) => [k, await of(k)]))).filter(([, v]) => v !== null));
    if (type === 'list_committed_offsets') return { offsets: await each(keys, (k) => load('c' + k)) };
    if (type === 'commit_offsets') return each(Object.keys(offsets), (k) => ask('lin-kv', { type: 'write', key: 'c' + k, value: offsets[k] })).then(() => ({}));
    const entries = async (k) => ((await load(k)) ?? []).map((m, at) => [10 * at, m]).filter(([at]) => at >= offsets[k]);
    return { msgs: await each(Object.keys(offsets), entries) };
  }`);

  test.each(['Calm', 'Partition'])('a correct program passes %s, also with one message for each poll', (scenario) => {
    expect(judged(text, correct, scenario).said).toBe('');
    expect(judged(text, correct.replace('>= offsets[k])', '>= offsets[k]).slice(0, 1)'), scenario).said).toBe('');
  });

  test.each([
    [
      'ignores a failed `cas`',
      'if (await swap(key, log, [...(log ?? []), msg]))',
      'await swap(key, log, [...(log ?? []), msg]);',
      'holds two messages',
    ],
    ['stores a message twice', '(log ?? []), msg]', '(log ?? []), msg, msg]', 'more often than it was sent'],
    [
      'refuses a message that it has stored',
      'return { offset:',
      "return msg % 5 ? { offset: 10 * (log?.length ?? 0) } : { type: 'error', code: 11, offset:",
      'no send to that log',
    ],
    ['polls from the start', 'at >= offsets[k]', 'true', 'went back to offset'],
    ['leaves out the first message', 'at >= offsets[k]', 'at > offsets[k]', 'skipped the message'],
    ['holds back the last message', '>= offsets[k])', '>= offsets[k]).slice(0, -1)', 'no poll returned it'],
    ['commits too much', 'value: offsets[k]', 'value: offsets[k] + 20', 'which no client has committed'],
    ['returns messages without offsets', '[10 * at, m]).filter(([at]) => at >= offsets[k])', 'm)', 'lists of [offset, message]'],
    [
      'has no commits',
      "if (type === 'commit_offsets')",
      "if (type === 'commit_offsets') return { type: 'error', code: 10 };\nif (false)",
      'success(CommitOffsets)',
    ],
  ])('a program fails that %s', (_, from, to, reason) => {
    expect(correct).toContain(from);
    expect(judged(text, correct.replace(from, to)).said).toContain(reason);
  });

  test('offsets must grow', () => {
    const falling = serving('let next = 1000; const answer = () => ({ offset: (next -= 3) - Number(self[1]), msgs: {}, offsets: {} });');
    expect(judged(text, falling).said).toContain('after its previous one had got');
  });

  test("messages that the run is too short to poll aren't taken for delivered", () => {
    const { result, said } = judged(text.replace('duration: 25s', 'duration: 6s'), correct.replace('at >= offsets[k]', 'false'));
    expect(said).toContain('keep polling');
    expect(result.verdicts[0]?.notChecked).toBeTruthy();
  });
});

test("`anomalies` isn't checked without a workload", () => {
  const text = systemWith({ scenario: 'at 1s call Ask() from client to server[0]  expect anomalies(Ask) == 0' });
  const [verdict] = simulate(nodeWith('const handle = (_, m) => reply(m, { value: 1 });'), text).result.verdicts;
  expect([Boolean(verdict?.notChecked), verdict?.detail]).toEqual([true, expect.stringContaining('names a workload')]);
});
