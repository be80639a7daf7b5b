import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { EventKind } from '../../../src/execution/simulator/trace/trace.ts';
import { services } from '../../../src/tools/programs/services.ts';
import { gridOf } from '../../../src/tools/programs/wire.ts';
import { checkedFile } from '../../support/library.ts';
import { casesOf, seedFrom } from '../../support/tries.ts';
import { nodeWith, simulate, systemWith } from './support.ts';

describe('calls', () => {
  const answered = (result: string, fields: string) => {
    const operation = `Ask(key: Int)${result && `: ${result}`}`;
    const text = systemWith({ operation, scenario: 'at 1s call Ask(key: 1) from client to server[0] with (timeout: 500ms)' });
    const { answers, rows, error } = simulate(nodeWith(`const handle = (_, m) => reply(m, ${fields});`), text);
    return (
      error?.fault ?? (answers.length > 0 ? (answers[0] ?? '') : rows.find(({ kind }) => kind === EventKind.giveUp)?.detail || 'unknown')
    );
  };

  test.each([
    ['', '{}', ''],
    ['Int', '{ value: 3, other: 4 }', '3'],
    ['Int', '{ key: 1, offset: 5 }', '5'],
    ['Int', '{ value: 1.5 }', 'protocol'],
    ['Int?', '{ value: null }', 'none'],
    ['Bool', '{}', 'true'],
    ['Set<Int>', '{ messages: [2, 1, 2] }', '{1, 2}'],
    ['List<Int>', '{ messages: null }', '[]'],
    ['String', '{ id: [1, 2] }', '"[1,2]"'],
    ['String', '{}', 'protocol'],
    ['Int', "{ type: 'error', code: 20 }", '0'],
    ['Bool', "{ type: 'error', code: 22 }", 'false'],
    ['Int', "{ type: 'error', code: 11 }", 'refused'],
    ['', "{ type: 'error', code: 13 }", 'unknown'],
    ['', "{ type: 'error', code: 1000 }", 'unknown'],
  ])('the result %s of the reply %s is %s', (result, fields, expected) => expect(answered(result, fields)).toBe(expected));

  test('a request has the name of its operation in snake case, and its parameters', () => {
    const text = systemWith({
      operation: 'MoveAll(from: Int, to_: String)',
      scenario: 'at 1s call MoveAll(1, "b") from client to server[0]',
    });
    const [body] = simulate(nodeWith('const handle = (body) => console.error(JSON.stringify(body));'), text).log;
    expect(JSON.parse(body!)).toEqual({ type: 'move_all', from: 1, to: 'b', msg_id: 1 });
  });

  const asking = (...seconds: number[]) =>
    seconds.map((at) => `at ${at}s call Ask() from client to server[0] with (timeout: 5s)`).join('  ');

  test('a client lasts, counts from 1, and ignores a second answer', () => {
    const source = nodeWith(`function handle(body, m) {
      console.error(m.src, body.msg_id, typeof m.id);
      if (body.msg_id > 1) reply(m, { value: 0, in_reply_to: 1 });
      setTimeout(() => reply(m, { value: 1 }), 500);
    }`);
    const { log, answers } = simulate(source, systemWith({ scenario: asking(0.1, 0.2, 1) }));
    expect([log, answers]).toEqual([
      ['c1 1 number', 'c2 1 number', 'c1 2 number'],
      ['1', '1', '1'],
    ]);
  });

  test('calls wait for `init_ok`, for up to 10 s', () => {
    const startingIn = (ms: number) =>
      nodeWith('let ready = 0; const handle = (_, m) => reply(m, { value: ready });').replace(
        'reply(message);',
        `setTimeout(() => { ready = 1; reply(message); }, ${ms});`,
      );
    const text = systemWith({ scenario: asking(1, 11), duration: '12s' });
    expect(simulate(startingIn(3_000), text).answers).toEqual(['1', '1']);
    expect(simulate(startingIn(20_000), text).error?.message).toContain("didn't answer `init`");
  });

  test('a trace names messages by their type, even if they are lost', () => {
    const source = nodeWith("const handle = (_, m) => m.src.startsWith('c') && send('n1', { type: 'hello', n: [1] });");
    const { rows } = simulate(source, systemWith({ scenario: 'at 0.5s crash(server[1])  at 1s call Ask() from client to server[0]' }));
    expect(rows.filter(({ name }) => name === 'hello')).toMatchObject([
      { kind: EventKind.send, detail: 'n: [1]' },
      { kind: EventKind.lose },
    ]);
  });

  test('the topology is a connected grid whose links go both ways', () => {
    expect(gridOf(['a', 'b', 'c', 'd', 'e'])).toEqual({ a: ['b', 'd'], b: ['a', 'c', 'e'], c: ['b'], d: ['a', 'e'], e: ['b', 'd'] });
  });
});

describe('services', () => {
  const picks = fc.iterator(fc.nat(), { minLength: Infinity });
  const serviceOf = (name: string, draws: Iterator<number>) => services.get(name)!((count) => draws.next().value % count);

  test('lin-kv has the replies and errors of the workload', () => {
    const store = services.get('lin-kv')!(() => 0);
    const requests = [
      { type: 'read', key: 1 },
      { type: 'cas', key: 1, from: 1, to: 2 },
      { type: 'cas', key: 1, from: 1, to: { a: 1, b: 2 }, create_if_not_exists: true },
      { type: 'cas', key: 1, from: 1, to: 2 },
      { type: 'cas', key: 1, from: { b: 2, a: 1 }, to: 3 },
      { type: 'read', key: 1 },
      { type: 'read', key: '1' },
      { type: 'delete', key: 1 },
    ];
    const replies = requests.map((request) => store('n0', request));
    expect(replies.map(({ code, value, type }) => code ?? value ?? type)).toEqual([20, 20, 'cas_ok', 22, 'cas_ok', 3, 20, 10]);
  });

  test('a client of seq-kv sees its own writes, and never goes back', async () => {
    const steps = fc.array(fc.tuple(fc.constantFrom('n0', 'n1', 'n2'), fc.boolean(), fc.constantFrom('a', 'b')), {
      maxLength: 150,
      size: 'max',
    });
    await fc.assert(
      fc.property(steps, picks, (all, draws) => {
        const store = serviceOf('seq-kv', draws);
        const writes: string[] = [];
        const seen: Record<string, number> = {};
        for (const [client, isWrite, key] of all) {
          if (isWrite) {
            seen[client] = writes.push(key);
            store(client, { type: 'write', key, value: writes.length });
          }
          const value = (store(client, { type: 'read', key }).value as number | undefined) ?? 0;
          expect(value).toBeGreaterThanOrEqual(writes.slice(0, seen[client] ?? 0).lastIndexOf(key) + 1);
          seen[client] = Math.max(seen[client] ?? 0, value);
        }
      }),
      casesOf(300),
    );
  });

  test.each(['seq-kv', 'lww-kv'])('%s can be stale, and converges', async (name) => {
    const reads = (await fc.sample(picks, { seed: seedFrom(1), numRuns: 30 })).map((draws) => {
      const store = serviceOf(name, draws);
      for (const value of [1, 2, 3]) store('n0', { type: 'write', key: 'k', value });
      return Array.from({ length: 200 }, () => store('n1', { type: 'read', key: 'k' }).value);
    });
    expect(reads.some(([first]) => first !== 3)).toBe(true);
    expect(reads.map((each) => each.at(-1))).toEqual(reads.map(() => 3));
  });
});

describe('the ready-made systems tell a correct program from a wrong one', () => {
  const gossip = (merge: string, read: string, every = 'setInterval') => `
    let state = {};
    const started = () => ${every}(() => nodes.forEach((n) => n !== self && send(n, { type: 'state', state })), 4000);
    function handle(body, m) {
      if (body.type === 'state') return Object.entries(body.state).forEach(([n, list]) => list.length > (state[n] ?? []).length && (state[n] = list));
      if (body.type === 'read') return reply(m, ${read.replace('ALL', 'Object.values(state).flat()')});
      if (body.type !== 'topology') (state[self] ??= []).push(${merge});
      reply(m);
    }`;
  const sum = '{ value: ALL.reduce((a, b) => a + b, 0) }';
  const proxy = (service: string) => `
    const open = new Map();
    function handle(body, m) {
      if (body.in_reply_to === undefined) return send('${service}', { ...body, msg_id: open.set(open.size + 1, m).size });
      reply(open.get(body.in_reply_to), { ...body, in_reply_to: open.get(body.in_reply_to).body.msg_id });
    }`;
  const exactIds = (step: string) => `let next = 2n ** 62n;
    const handle = (body, m) => console.log(JSON.stringify({ src: self, dest: m.src, body: { type: 'generate_ok', in_reply_to: body.msg_id, id: 0 } })
      .replace('"id":0', '"id":' + ((next += 3n) + ${step})));`;
  const refusing = "const handle = (_, m) => reply(m, { type: 'error', code: 11 });";

  test.each([
    ['echo', 'const handle = (body, m) => reply(m, { echo: body.echo });', "const handle = (_, m) => reply(m, { echo: 'v1' });"],
    ['unique-ids', exactIds('BigInt(self[1])'), exactIds('0n')],
    ['broadcast', gossip('body.message', '{ messages: ALL }'), gossip('body.message', '{ messages: ALL }', 'setTimeout')],
    ['g-set', gossip('body.element', '{ value: ALL }'), gossip('body.element', '{ value: ALL.filter(Boolean) }')],
    ['g-counter', gossip('body.delta', sum), gossip('1', sum)],
    ['pn-counter', gossip('body.delta', sum), gossip('Math.abs(body.delta)', sum)],
    ['lin-kv', proxy('lin-kv'), proxy('seq-kv')],
    ['lin-kv', proxy('lin-kv'), refusing],
    ['lin-kv', proxy('lin-kv'), 'const handle = () => {};'],
  ])('%s (%#)', (name, correct, wrong) => {
    const text = readFileSync(`library/maelstrom/${name}.dsys`, 'utf8');
    const codesOf = (code: string) => simulate(nodeWith(code), text, { runs: 2, trace: false }).result.findings.map((each) => each.code);
    expect(codesOf(correct)).toEqual([]);
    expect(new Set(codesOf(wrong))).toEqual(new Set(['DS5005']));
  });

  const resending = (read: string, giveUpMs: number) => `
    const seen = new Set();
    function handle({ type, message }, m) {
      if (type === 'read') return reply(m, ${read});
      if (type !== 'topology') seen.add(message);
      if (type === 'copy') return;
      reply(m);
      if (type !== 'broadcast') return;
      const timer = setInterval(() => nodes.forEach((n) => send(n, { type: 'copy', message })), 500);
      setTimeout(() => clearInterval(timer), ${giveUpMs});
    }`;
  const counting = 'let count = 0; const handle = (_, m) => reply(m, { id: self + count++ });';
  const store = (write: string, cas: string) => `${proxy('lin-kv').replace('function handle', 'function pass')}
    const handle = (body, m) => (body.type === 'write' ? ${write} : body.type === 'cas' ? ${cas} : pass(body, m));`;

  test.each([
    [
      'a read that empties the set',
      'broadcast',
      resending('{ messages: [...seen].filter((each) => seen.delete(each)) }', 600),
      'convergent',
    ],
    ['giving up after 6 s', 'broadcast', resending('{ messages: [...seen] }', 6100), 'convergent'],
    ['dropping 0', 'broadcast', gossip('body.message', '{ messages: ALL.filter(Boolean) }'), 'convergent'],
    ['a misnamed result', 'broadcast', gossip('body.message', '{ values: ALL }'), 'without the field `messages`'],
    ['a wrong sum', 'g-counter', gossip('1', sum), /the 48 acknowledged updates should give 1\d\d/],
    ['no `cas`', 'lin-kv', store('pass(body, m)', "reply(m, { type: 'error', code: 10 })"), 'success(Cas)'],
    ['not storing 0', 'lin-kv', store('(body.value ? pass(body, m) : reply(m))', 'pass(body, m)'), 'linearizable'],
    [
      'taking 0 for a missing key',
      'lin-kv',
      proxy('lin-kv').replace('{ ...body, in_', "{ ...body, ...(body.value === 0 && { type: 'error', code: 20 }), in_"),
      'linearizable',
    ],
    [
      'taking a missing key for 0',
      'lin-kv',
      proxy('lin-kv').replace(
        '{ ...body, in_',
        "{ ...body, ...(body.code === 20 && open.get(body.in_reply_to).body.type === 'read' && { type: 'read_ok', value: 0 }), in_",
      ),
      'linearizable',
    ],
    ['taking `msg_id` for unique', 'unique-ids', 'const handle = (body, m) => reply(m, { id: body.msg_id });', '(the first is "1")'],
    ['a misnamed id', 'unique-ids', counting.replace('id:', 'uid:'), 'without the field `id`'],
  ])('%s fails %s', (_, name, wrong, reason) => {
    const text = readFileSync(`library/maelstrom/${name}.dsys`, 'utf8');
    const scenarios = wrong.includes('6100') ? ['Partition'] : [];
    const { findings } = simulate(nodeWith(wrong), text, { runs: 2, trace: false, scenarios }).result;
    expect(findings.map(({ message }) => message).join()).toMatch(reason);
  });

  test('if two `cas` calls both win, the explanation names them and not a later read', () => {
    const { result } = simulate(
      nodeWith("const handle = ({ type }, m) => setTimeout(() => reply(m, { value: 1 }), type === 'cas' ? 200 : 0);"),
      readFileSync('library/maelstrom/lin-kv.dsys', 'utf8').replace(
        /\}\s*$/,
        `scenario Both (duration: 2s, workloads: none) {
          at 0.5s call Write(2, 1) from client[0] to server[0]
          at 1s call Cas(2, 1, 2) from client[0] to server[0]
          at 1.1s call Cas(2, 1, 3) from client[1] to server[1]
          at 1.15s call Get(2) from client[0] to server[2]
          expect linearizable(OptionalRegisters)
        } }`,
      ),
      { runs: 1, trace: false, summary: true, scenarios: ['Both'] },
    );
    expect(result.summary?.explanation).toMatchObject({
      subject: { name: 'client[1]' },
      outcome: { kind: 'wrong-result', call: 'Cas(key: 2, from: 1, to_: 3)', value: 'true' },
      facts: [{ kind: 'rival-call', client: 'client[0]', call: 'Cas(key: 2, from: 1, to_: 2)', value: 'true' }],
    });
  });

  test('a correct program passes the shrunk scenario of a lost message', () => {
    const text = readFileSync('library/maelstrom/broadcast.dsys', 'utf8');
    const forgetful = `const all = [];
      function handle(body, m) {
        if (body.type === 'broadcast' || body.type === 'tell') all.push(body.message);
        if (body.type === 'broadcast') nodes.forEach((n) => n !== self && send(n, { type: 'tell', message: body.message }));
        if (body.type !== 'tell') reply(m, { messages: all });
      }`;
    const options = { runs: 1, trace: false, scenarios: ['Partition'], shrink: { runs: 30, expected: false } };
    const [shrunk] = simulate(nodeWith(forgetful), text, options).result.shrunk ?? [];
    const pasted = text.replace(/\}\s*$/, `${shrunk?.text} }`);
    const passes = (code: string) => simulate(nodeWith(code), pasted, { scenarios: [shrunk!.name] }).result.passed;
    expect(shrunk?.after.requests).toBeLessThan(6);
    expect([passes(forgetful), passes(gossip('body.message', '{ messages: ALL }'))]).toEqual([false, true]);
  });
});

describe('an external protocol', () => {
  const codesIn = (text: string) =>
    checkedFile('external.dsys', text).findings.flatMap(({ code, severity }) =>
      severity === 'error' || severity === 'warning' ? code : [],
    );
  const declared = 'external protocol Mine { operation Ask(): Int }';

  test('needs no handlers', () => expect(codesIn(`${declared} system S { node a  run Mine on a }`)).toEqual([]));

  test.each([
    'external protocol Mine { var x = 0 }',
    'external protocol Mine { role r { on start {} } }',
    'external protocol Mine { operation Ask(n: Node) }',
    'external protocol Mine { operation Ask(): Map<Int, Int> }',
    `${declared} protocol Other { uses mine: Mine }`,
    `${declared} adversary Faulty for Mine {}`,
    `${declared} lemmas Facts for Mine {}`,
  ])('rejects %s', (text) => expect(codesIn(text)).toContain('DS1037'));

  test("can't be explored", () => expect(codesIn(`${declared} system S { node a  run Mine on a  explore All {} }`)).toContain('DS1090'));
});
