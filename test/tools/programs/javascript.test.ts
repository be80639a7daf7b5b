import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { basename } from 'node:path';
import { buildSync } from 'esbuild';
import { describe, expect, test } from 'vitest';
import { UnusableProgram } from '../../../src/execution/simulator/user-program.ts';
import { folderWith } from '../../apps/cli/dsys.ts';
import { nodeWith, programOf, simulate, systemWith } from './support.ts';

const quiet = systemWith({ scenario: '' });

describe('a program logs the same as in real Node', () => {
  const cases: Record<string, string> = {
    'the order of ticks, promises and timers': `
      // The timers start in the immediate, so that a busy machine can't make them overtake it.
      const startTimers = () => {
        clearTimeout(+setTimeout(() => log('never'), 5));
        setTimeout((x) => { log('timeout', x); Promise.resolve().then(() => log('then')); process.nextTick(() => log('tick')); }, 20, 7);
        const repeated = setInterval(() => { log('interval'); clearInterval(repeated); }, 150);
        setTimeout(() => { log('late'); }, 300);
      };
      setImmediate(async () => { startTimers(); log('immediate'); await null; log('awaited'); queueMicrotask(() => log('microtask')); });
      process.nextTick(() => log('first tick'));
      log('main', require.main === module);`,
    'promises from built-in modules': `
      (async () => {
        log(await require('timers/promises').setTimeout(5, 'slept'));
        await require('util').promisify(setTimeout)(5);
        const emitter = new (class extends require('events') {})();
        setTimeout(() => emitter.emit('go', 1, 2), 5);
        log(String(await require('events').once(emitter, 'go')));
      })();`,
    'synchronous files': `
      const fs = require('node:fs');
      fs.mkdirSync('a/b', { recursive: true });
      fs.writeFileSync('a/b/one', 'hello');
      fs.appendFileSync('a/b/one', Buffer.from(' wörld'));
      fs.renameSync('a/b', 'a/c');
      const fd = fs.openSync('a/c/one', 'r+');
      log(fs.writeSync(fd, 'J', 0), fs.writeSync(fd, Buffer.from('xyz'), 1, 2, 14), fs.fstatSync(fd).size);
      const buffer = Buffer.alloc(4);
      log(fs.readSync(fd, buffer), String(buffer), fs.readSync(fd, buffer, 0, 4, 14), buffer instanceof Uint8Array);
      fs.ftruncateSync(fd, 3);
      log(fs.readFileSync('a/c/one', 'utf8'), String(fs.readdirSync('a')), fs.existsSync('a/b'), fs.statSync('a').isDirectory());
      const mistakes = [() => fs.readFileSync('none'), () => fs.openSync('a/c/one', 'wx'), () => fs.rmdirSync('a'), () => fs.readFileSync('a')];
      for (const mistake of mistakes) try { mistake(); } catch (error) { log(error.code, error instanceof Error); }
      fs.rmSync('a', { recursive: true });
      log(fs.existsSync('a'));`,
    'asynchronous files': `
      const fs = require('fs');
      (async () => {
        const handle = await fs.promises.open('log', 'a');
        log((await handle.write('one')).bytesWritten);
        await handle.sync();
        await handle.close();
        log(await require('fs/promises').readFile('none').catch((error) => error.code));
        log(await require('util').promisify(fs.readFile)('log', 'utf8'));
        fs.unlink('none', (error) => log(error.code));
      })();`,
    'handlers for errors': `
      process.on('uncaughtException', (error) => log('caught', error.message));
      process.on('unhandledRejection', (reason) => log('rejected', reason));
      setTimeout(() => { throw new Error('x'); }, 5);
      setTimeout(() => Promise.reject('y'), 100);`,
    'abort signals': `
      const controller = new AbortController();
      const either = AbortSignal.any([controller.signal, AbortSignal.timeout(20)]);
      either.addEventListener('abort', () => log(either.reason.name, either.aborted, either instanceof AbortSignal), { once: true });
      require('timers/promises').setTimeout(400, 0, { signal: controller.signal }).catch((error) => log(error.name));
      setTimeout(() => controller.abort(), 200);`,
    'hashes and dates': `
      log(require('crypto').createHash('sha1').update('x').digest('hex'), new Date(0).toISOString(), new Date() instanceof Date);`,
  };
  test.each(Object.keys(cases))('%s', (name) => {
    const source = `const log = console.error;${cases[name]}`;
    const folder = folderWith({ 'node.js': source });
    const real = spawnSync(process.execPath, ['node.js'], { cwd: folder, encoding: 'utf8', env: {} });
    rmSync(folder, { recursive: true });
    const { log, error } = simulate(source, quiet);
    expect(error).toBeNull();
    expect(log).toEqual(real.stderr.trim().split('\n'));
  });
});

test.each([
  "process.stdin.on('data', (chunk) => take(String(chunk)))",
  "process.stdin.setEncoding('utf8'); setTimeout(() => process.stdin.on('data', take), 1500)",
  "(async () => { for await (const line of require('readline').createInterface({ input: process.stdin })) take(line); })()",
])('input arrives through %s', (reading) => {
  const take = `function take(line) {
    const { src, dest, body } = JSON.parse(line);
    console.error(body.type);
    if (body.type === 'init') console.log(JSON.stringify({ src: dest, dest: src, body: { type: 'init_ok', in_reply_to: 1 } }));
  }`;
  expect(simulate(`${take} ${reading}`).log).toEqual(['init', 'ask']);
});

test('time and randomness depend on the seed and the node, and on nothing else', () => {
  const source = `const start = Date.now();
    setTimeout(() => console.error(Date.now() - start, performance.now(), process.hrtime()[0], new Date().getUTCFullYear()), 1500);
    console.error(Math.random(), require('crypto').randomUUID(), crypto.getRandomValues(new Uint32Array(1))[0]);`;
  const [first, again, other] = [1, 1, 2].map((seed) => simulate(source, quiet, { seed }));
  expect(first?.log[1]).toBe('1500 1500 1 2024');
  expect(again?.log).toEqual(first?.log);
  expect(other?.log[0]).not.toBe(first?.log[0]);
  expect(new Set(first?.rows.filter(({ name, ms }) => name === 'log' && ms === 0).map(({ detail }) => detail)).size).toBe(2);
});

test('a wrong clock moves the date, but not the timers', () => {
  const source = 'const start = Date.now(); setTimeout(() => console.error(Date.now() - start, performance.now()), 1500);';
  expect(simulate(source, systemWith({ scenario: 'at 1s skew(server[0], offset: 5s)' })).log).toEqual(['6500 1500']);
});

test('the digest covers what a program sends', () => {
  const digestOf = (value: number) => simulate(nodeWith(`const handle = (_, m) => reply(m, { value: ${value} });`)).result.shown?.digest;
  expect(digestOf(1)).not.toBe(digestOf(2));
});

test.each([
  ['', ['start ', 'start sn']],
  [', loses: unsynced', ['start ', 'start s']],
  [', loses: all', ['start ', 'start ']],
])('a restart%s', (loses, expected) => {
  const source = `const fs = require('fs'), fd = fs.openSync('data', 'a+');
    console.error('start', fs.readFileSync('data', 'utf8'), ...(globalThis.old ?? []));
    globalThis.old = ['same process'];
    fs.writeSync(fd, 's'); fs.fsyncSync(fd); fs.writeSync(fd, 'n');`;
  const logs = [1, 2, 3, 4].map(
    (seed) => simulate(source, systemWith({ scenario: `at 1s crash(server[0]${loses}, for: 1ms)` }), { seed }).log,
  );
  expect(logs).toContainEqual(expected);
});

describe('chaos crashes a program between its file operations', () => {
  const text = `
    external protocol Counter { operation Next(): Int }
    system S {
      node server
      node client
      faults Power { crash 1 of server with (recovers: true, loses: unsynced) }
      run Counter on server
      workload calls on client { call Next() to server with (rate: 30/s, timeout: 100ms) }
      scenario Cuts under Power (duration: 5s, seeds: 40) { chaos(rate: 10/s)  expect repeated_results(Next) == 0 }
    }`;
  const counter = (save: string) =>
    nodeWith(`const fs = require('fs'), flush = true;
      const sync = (path) => fs.fsyncSync(fs.openSync(path, 'r'));
      let count = fs.existsSync('count') ? Number(fs.readFileSync('count', 'utf8')) : 0;
      function handle(_, m) { const text = String(++count); ${save}; reply(m, { value: count }); }`);

  test.each([
    [true, "fs.writeFileSync('new', text, { flush }); fs.renameSync('new', 'count'); sync('.')"],
    [false, "fs.writeFileSync('count', text, { flush })"],
    [false, "fs.writeFileSync('new', text); fs.renameSync('new', 'count'); sync('count')"],
    [false, "fs.rmSync('count', { force: true }); fs.writeFileSync('new', text, { flush }); fs.renameSync('new', 'count'); sync('.')"],
  ])('passes: %s, with %s', (passes, save) => {
    const { findings } = simulate(counter(save), text, { trace: false }).result;
    expect(findings.map(({ code }) => code)).toEqual(passes ? [] : ['DS5005']);
  });
});

describe('reading a program', () => {
  const files = { 'node.js': "console.error(require('./lib/a').x, require('dep'))", 'lib/a.js': "exports.x = require('./x.json')" };
  const whole = { ...files, 'lib/x.json': '1', 'node_modules/dep/index.js': 'module.exports = 2' };

  test('follows `require`, and hashes every module but not their folder', () => {
    expect(simulate(whole, quiet).log).toEqual(['1 2']);
    expect(programOf(whole).hash).toBe(programOf(whole).hash);
    expect(programOf({ ...whole, 'lib/x.json': '3' }).hash).not.toBe(programOf(whole).hash);
  });

  test('ignores a shebang, a byte order mark and line endings', () => {
    expect(programOf('\ufeff#!/usr/bin/env node\r\nlet a;\r\n').hash).toBe(programOf('#!/usr/bin/env node\nlet a;\n').hash);
  });

  test.each([
    ['node.js', '', /empty/],
    ['node.js', 'let a;\nlet a;', /syntax error in line 2/],
    ['node.mjs', "import fs from 'fs';", /npx esbuild node.mjs/],
    ['node.ts', 'let a: number;', /npx esbuild node.ts/],
    ['node.py', 'def main():\n  pass', /neither JavaScript nor a WASI module/],
    ['node', '\x7fELF\x02\x01\x01\0\0\0', /native program/],
    ['node.wasm', '\0asm\x01\0\0\0\x07', /damaged/],
    ['node.wasm', '\0asm\x01\0\0\0', /build it as a command/],
  ])('refuses %s with %j', (name, text, reason) => {
    expect(() => programOf(text, name)).toThrow(UnusableProgram);
    expect(() => programOf(text, name)).toThrow(reason);
  });
});

describe('a program that fails gets a finding', () => {
  test.each([
    ['throws', 'null.x', /threw an error at node.js:\d+: TypeError/],
    ['throws', 'throw 7', /threw an error: 7/],
    ['throws', "(async () => { await null; throw new Error('late'); })()", /rejected promise at node.js:\d+: Error: late/],
    ['throws', 'process.exit(3)', /exited with code 3/],
    ['throws', 'const deep = () => 1 + deep(); deep()', /RangeError/],
    ['protocol', "try { console.log('hello'); } catch {}", /isn't JSON: hello/],
    ['protocol', "console.log('[]')", /without `dest` or `body`/],
    ['protocol', "console.log(JSON.stringify({ dest: 'n1', body: {} }))", /without `src`/],
    ['protocol', "send('n7', { type: 'ping' })", /`ping` to `n7`, which doesn't exist/],
    ['protocol', "reply(m, { value: 'text' })", /without a result of type Int/],
    ['protocol', "reply(m, { type: 'done' })", /neither `ask_ok` nor `error`/],
    ['protocol', 'reply(m, { in_reply_to: 99 })', /wrong `in_reply_to`/],
    ['floods', "for (const n of nodes) send(n === self ? 'n1' : n, { type: 'ping' }), send('n0', { type: 'ping' })", /mostly `ping`/],
    ['floods', "for (;;) try { send('n1', { type: 'ping' }); } catch { return; }", /mostly `ping`/],
    ['floods', 'const poll = () => setImmediate(poll); poll()', /woke up/],
    ['memory', "require('fs').truncateSync(require('fs').openSync('big', 'w'), 1e12)", /filled its disk/],
    ['unsupported', "require('node:net')", /`node:net`, which isn't simulated/],
    ['unsupported', "require('./missing')", /can't find/],
  ])('%s: %s', (fault, code, message) => {
    const { result, error } = simulate(nodeWith(`function handle(_, m) { ${code} }`), systemWith(), { trace: false });
    expect(error).toMatchObject({ fault, message: expect.stringMatching(message) });
    expect(result).toMatchObject({ passed: false, findings: [{ code: 'DS5010' }] });
  });

  test.each(['inline', 'linked'] as const)('at the line that its %s source map names', (sourcemap) => {
    const contents = nodeWith('\n\ninterface Unused {}\nfunction handle(): void {\n  throw new Error("no");\n}');
    const { outputFiles } = buildSync({
      stdin: { contents, loader: 'ts', sourcefile: 'node.ts' },
      sourcemap,
      outfile: 'node.js',
      write: false,
    });
    const files = Object.fromEntries(outputFiles.map(({ path, text }) => [basename(path), text]));
    expect(simulate(files).error?.message).toContain(`at node.ts:${contents.split('\n').length - 1}: Error: no`);
  });

  test("if it isn't deterministic", () => {
    const source = nodeWith('const handle = (_, m) => reply(m, { value: (URL.calls = (URL.calls ?? 0) + 1) });');
    expect(simulate(source).result).toMatchObject({ passed: false, findings: [{ code: 'DS5010', witness: { seed: 1 } }] });
    delete (URL as { calls?: number }).calls;
  });

  test('if it is made Byzantine', () => {
    const scenario = 'at 0.5s byzantine(server[0], behavior: equivocate)  at 1s call Ask() from client to server[0]';
    expect(simulate(nodeWith('const handle = (_, m) => reply(m);'), systemWith({ scenario })).error?.fault).toBe('unsupported');
  });
});

test("`structuredClone` makes objects of the program's own classes", () => {
  const source = nodeWith(`function handle(_, m) {
    const value = { list: [new Map([[{}, new Set([new Date(0)])]])], bytes: new Uint8Array(1), error: new TypeError('x') };
    const copy = structuredClone(value);
    require('assert').deepStrictEqual(copy, value);
    reply(m, { value: Number(copy.list[0] instanceof Map) });
  }`);
  expect(simulate(source)).toMatchObject({ error: null, answers: ['1'] });
});
