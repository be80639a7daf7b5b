import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readCampaignFile } from '../../../src/stored/campaign/campaign-store.ts';
import { twoServers } from '../../pipeline/two-servers.ts';
import { freePort, hasRedis, RedisServer } from '../../support/redis.ts';
import { isSample } from '../../support/tries.ts';
import { nodeWith } from '../../tools/programs/support.ts';
import { type Outcome, Package, type RunSettings } from './dsys.ts';

/* Campaigns on several machines give the report and the file of one, whatever happens to workers, server and controller. */

const password = 'only-for-this-test';
const folder = mkdtempSync(join(tmpdir(), 'dsys-queue-'));
const workers: ChildProcess[] = [];
let dsys: Package;

beforeAll(() => {
  dsys = new Package();
  mkdirSync(join(folder, 'systems'));
  writeFileSync(
    join(folder, 'pings.dsys'),
    `protocol Pings {
  event Heard
  timer again
  message Ping(n: Int)
  on start { set again after 1ms }
  on timeout again { broadcast Ping(n: random(0..9))  set again after 1ms }
  on m: Ping { if m.n == 0 { emit Heard } }
  invariant Small { forall m in members: true }
}
`,
  );
  writeFileSync(
    join(folder, 'systems/ring.dsys'),
    `import Pings from "../pings"
import Raft from "dsys/consensus/raft"
const limit = 5
system Other { node a  run Pings on a  scenario Long (duration: 1s) { expect count(Heard) >= 1 } }
system Ring {
  const size = 3
  node a[size]
  node client
  faults Crashes { crash 1 of a with (recovers: true) }
  timing partially_synchronous(delay: 50ms, gst: 0s)
  run Pings on a
  run Raft on a
  workload writes on client { call Submit(command: unique) to any(a) with (rate: 20/s, timeout: 1s) }
  scenario Varied under Crashes (duration: 500ms, seeds: 30) {
    vary size in [3, 5]
    measure messages / size, p50(time_to_each(Heard))
    at 0s chaos(rate: 4/s)
    expect count(Heard) <= limit
    expect p90(time_to(Heard)) <= 1s
  }
  scenario Long (duration: 1s, seeds: 150) { expect count(Heard) >= 1  expect p90(time_to(Heard)) <= 1s }
}
`,
  );
});
afterAll(() => {
  dsys.remove();
  rmSync(folder, { recursive: true, force: true });
});

const run = (args: readonly string[], settings: RunSettings = {}): Promise<Outcome> =>
  dsys.run(args, { cwd: folder, env: { DSYS_QUEUE_PASSWORD: password }, ...settings });

/** A search or a grid logs its progress after ten seconds, so these lines depend on the speed of the machine. */
const dropProgress = (outcome: Outcome): Outcome => ({
  ...outcome,
  stderr: outcome.stderr.replace(/^.*\]: (searching|\d+ of \d+ runs)\b.*\n/gm, ''),
});

it('names what to install for a queue', async () => {
  const { code, stderr } = await run(['worker', `redis://127.0.0.1:${await freePort()}`]);
  expect({ code, stderr }).toEqual({
    code: 2,
    stderr: 'dsys: queues need two more packages; to install them, run: npm install --global bullmq@6 ioredis@6\n',
  });
});

describe.skipIf(!hasRedis)('seeds in a queue', () => {
  let server: RedisServer;
  beforeAll(async () => {
    symlinkSync(fileURLToPath(new URL('../../../node_modules', import.meta.url)), join(dsys.folder, 'node_modules'));
    server = await RedisServer.start(password);
  });
  afterAll(async () => {
    for (const worker of workers) worker.kill('SIGKILL');
    await server.stop();
  });

  /** Resolves once it waits for seeds. */
  function startWorker(of = dsys, ...options: string[]): Promise<ChildProcess & { said: string }> {
    const child = spawn(process.execPath, [of.bundle, 'worker', server.url, '--jobs', '1', ...options], {
      cwd: tmpdir(),
      env: { ...process.env, DSYS_QUEUE_PASSWORD: password },
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    workers.push(child);
    const worker = Object.assign(child, { said: '' });
    return new Promise((resolve) => {
      child.stderr.setEncoding('utf8').on('data', (text: string) => {
        worker.said += text;
        if (worker.said.includes('waits for seeds')) resolve(worker);
      });
    });
  }

  /** A worker that begins one batch, the first that there is, and never ends it: no campaign can be complete before it leaves. */
  async function startIdler(): Promise<Worker> {
    const connection = { host: '127.0.0.1', port: server.port, password, maxRetriesPerRequest: null };
    const client = new Redis(connection);
    const [key] = await client.keys('dsys:*:meta');
    client.disconnect();
    const idler = new Worker(key?.split(':')[1] ?? '', () => new Promise(() => {}), { connection, prefix: 'dsys' });
    await idler.waitUntilReady();
    return idler;
  }

  const seedsIn = (name: string): number => (existsSync(join(folder, name)) ? readCampaignFile(join(folder, name)).record.seeds : 0);
  async function onceSaved(name: string, seeds: number): Promise<void> {
    while (seedsIn(name) < seeds) await new Promise((resolve) => setTimeout(resolve, 50));
  }

  it('give the table of a local search for the largest load', async () => {
    writeFileSync(join(folder, 'pair.dsys'), twoServers);
    const worker = await startWorker();
    const queued = await run(['run', 'pair.dsys', '--queue', server.url]);
    worker.kill();
    await once(worker, 'exit');
    expect(queued.stdout).toMatch(/limited by +uplinks +cores/);
    expect(queued.stdout).toBe((await run(['run', 'pair.dsys'])).stdout);
  });

  it('go only to a worker that was started with the same program', async () => {
    // The marker shows which process has run the program.
    const marker = `URL.constructor('return process')().env.DSYS_TEST_MARKER`;
    const source = nodeWith(`const handle = (body, m) => reply(m, { echo: ${marker} ?? body.echo });`);
    writeFileSync(join(folder, 'echo.js'), source);
    writeFileSync(join(folder, 'other.js'), `${source}\n// another hash`);
    const worker = await startWorker(dsys, '--program', join(folder, 'echo.js'));
    const codeOf = async (program: string) => {
      const args = ['run', 'dsys/maelstrom/echo', '--program', program, '--queue', server.url, '--runs', '2', '--no-shrink'];
      const env = { DSYS_QUEUE_PASSWORD: password, DSYS_TEST_MARKER: 'controller' };
      const { findings } = JSON.parse((await run([...args, '--format', 'json'], { env })).stdout);
      return findings.some(({ code }: { code: string }) => code === 'DS5005') ? 'controller' : 'worker';
    };
    expect([await codeOf('echo.js'), await codeOf('other.js')]).toEqual(['worker', 'controller']);
    worker.kill('SIGTERM');
    await once(worker, 'exit');
  });

  it('give the report and the campaign of one machine, with every option and imported files', async () => {
    const worker = await startWorker();
    // None may be heard: this fails at once, and is soon reduced.
    const options = [
      '--set',
      'limit=0',
      '--seed',
      '7',
      '--runs',
      '4',
      '--schedule',
      'pct:3',
      '--system',
      'Ring',
      '--coverage',
      '--shrink-runs',
      '40',
    ];
    for (const args of [
      ['run', 'systems/ring.dsys', 'Varied', ...options, '--format', 'json', '--campaign', 'a.campaign'],
      ['test', '.', '--set', 'size=4', '--set', 'limit=99999', '--format', 'json', '--runs', '2'],
    ]) {
      const here = await run([...args, '--jobs', '1']);
      const campaign = existsSync(join(folder, 'a.campaign')) ? readFileSync(join(folder, 'a.campaign')) : null;
      rmSync(join(folder, 'a.campaign'), { force: true });
      const there = await run([...args, '--queue', server.url]);
      expect(dropProgress(there)).toEqual(dropProgress(here));
      if (campaign) expect(readFileSync(join(folder, 'a.campaign')).equals(campaign)).toBe(true);
      rmSync(join(folder, 'a.campaign'), { force: true });
    }
    worker.kill('SIGTERM');
    await new Promise((resolve) => worker.once('exit', resolve));
    expect(worker.said).toMatch(/ran [1-9]\d* batches\n$/);
    expect(worker.said).not.toContain(password);
  });

  it('are handed back by a worker that gets SIGTERM, and the campaign stays the same', async () => {
    const long = (name: string) => ['run', 'systems/ring.dsys', 'Long', '--system', 'Ring', '--format', 'json', '--campaign', name];
    await run(long('local.campaign'));
    const first = await startWorker();
    const ended = once(first, 'exit');
    const second = ended.then(() => startWorker());
    const { code } = await run([...long('handed.campaign'), '--queue', server.url], {
      started: () => void onceSaved('handed.campaign', 1).then(() => first.kill('SIGTERM')),
    });
    expect([code, await ended]).toEqual([0, [0, null]]);
    expect(readFileSync(join(folder, 'handed.campaign')).equals(readFileSync(join(folder, 'local.campaign')))).toBe(true);
    (await second).kill('SIGTERM');
    await once(await second, 'exit');
  });

  it('survive a killed worker, a frozen one, a server that loses everything, and a stop', async () => {
    const long = (name: string) => ['run', 'systems/ring.dsys', 'Long', '--system', 'Ring', '--format', 'json', '--campaign', name];
    const whole = await run(long('whole.campaign'));
    expect(whole.code).toBe(0);
    const idler = await startIdler();
    const [killed, frozen] = await Promise.all([startWorker(), startWorker()]);
    const stopped = await run([...long('many.campaign'), '--queue', server.url], {
      started: async (kill) => {
        await onceSaved('many.campaign', 1);
        killed.kill('SIGKILL');
        frozen.kill('SIGSTOP');
        await startWorker();
        kill('SIGINT');
      },
    });
    expect(stopped.code).toBe(3);
    expect(stopped.stderr).toContain('to resume, run the same command again');
    const before = seedsIn('many.campaign');
    expect(before).toBeLessThan(150);
    await idler.close(true);
    const resumed = await run([...long('many.campaign'), '--queue', server.url], {
      started: async () => {
        await onceSaved('many.campaign', before + 1);
        await server.loseAll();
        frozen.kill('SIGCONT');
      },
    });
    expect({ ...resumed, stderr: '' }).toEqual(whole);
    expect(readFileSync(join(folder, 'many.campaign')).equals(readFileSync(join(folder, 'whole.campaign')))).toBe(true);
  });

  it.skipIf(isSample)('let two processes explore what fits in none of them, even if one is lost midway', async () => {
    for (const worker of workers.splice(0)) worker.kill('SIGKILL');
    writeFileSync(
      join(folder, 'dice.dsys'),
      `protocol Dice {
  timer roll
  var seen = 1
  on start { set roll after 1ms }
  on timeout roll { seen = seen * 8 + random(0..6)  if seen < 64 { set roll after 1ms } }
  invariant Small { forall m in members: m.seen < 512 }
}
system Table {
  node player[3]
  timing synchronous(delay: 1ms)
  run Dice on player
  explore Rolls (duration: 3ms, step: 3ms) { }
}
`,
    );
    const memory = ['--memory', '6'];
    const alone = await run(['explore', 'dice.dsys', '--jobs', '1', ...memory]);
    expect(alone.code).toBe(3);
    expect(alone.stdout).toContain('or raise `--memory`');
    const client = new Redis({ host: '127.0.0.1', port: server.port, password, maxRetriesPerRequest: null });
    /** What workers have told the process that has the result: by the twentieth time, they exchange states. */
    const told = async (): Promise<number> => {
      const keys = await client.keys('dsys:search:*:news:0');
      const streams = await Promise.all(keys.map((key) => client.xinfo('STREAM', key).catch(() => []) as Promise<unknown[]>));
      return Math.max(0, ...streams.map((about) => Number(about[about.indexOf('entries-added') + 1] ?? 0)));
    };
    const again = 'lost a worker during the exploration; starting again from the beginning';
    let said = '';
    // On a busy machine, the search may be over before the kill: then once more.
    for (let attempt = 0; attempt < 5 && !said.includes(again); attempt++) {
      const killed = await startWorker(dsys, ...memory);
      let isOver = false;
      const together = await run(['explore', 'dice.dsys', '--queue', server.url, ...memory], {
        started: async () => {
          while (!isOver && (await told()) < 20) await new Promise((resolve) => setTimeout(resolve, 20));
          killed.kill('SIGKILL');
          if (!isOver) await startWorker(dsys, ...memory);
        },
      });
      isOver = true;
      expect(together.code, together.stdout + together.stderr).toBe(0);
      expect(together.stdout).toContain('No run breaks Small. Bounds: the first 3ms in time steps of 3ms (293,778 states');
      said = together.stderr;
      for (const worker of workers.splice(0)) worker.kill('SIGKILL');
    }
    client.disconnect();
    expect(said).toContain(again);
  });

  it('are refused by another version, and both sides say so', async () => {
    for (const worker of workers.splice(0)) worker.kill('SIGKILL');
    const other = new Package();
    try {
      rmSync(join(other.folder, 'package.json'));
      const text = readFileSync(join(dsys.folder, 'package.json'), 'utf8').replace(/"version": "[^"]+"/, '"version": "99.0.0"');
      writeFileSync(join(other.folder, 'package.json'), text);
      symlinkSync(join(dsys.folder, 'node_modules'), join(other.folder, 'node_modules'));
      const worker = await startWorker(other);
      const { code, stderr } = await run(['run', 'systems/ring.dsys', 'Varied', '--queue', server.url], { stopBehind: "can't run seeds" });
      expect(code).toBe(3);
      expect(stderr).toMatch(
        /workers with another dsys version \(99\.0\.0-\w+\) can't run seeds for this version \(\S+\); install the same version there/,
      );
      while (!worker.said.includes('skips them')) await new Promise((resolve) => setTimeout(resolve, 50));
      expect(worker.said).toContain('which could run them differently, so it skips them');
    } finally {
      other.remove();
    }
  });

  it.each([
    ['a wrong password', () => server.url, 'wrong', /it refuses the password/],
    ['no password', () => server.url, '', /it needs a password; put it into DSYS_QUEUE_PASSWORD/],
    ['no server', async () => `redis://127.0.0.1:${await freePort()}`, '', /nothing answers there/],
    ['a password in the URL', () => server.url.replace('//', '//:abc@'), '', /other users of this machine can see a password/],
    ['another URL', () => 'localhost:6379', '', /needs a URL such as redis:/],
  ])('say clearly what is wrong with %s', async (_, url, given, message) => {
    const { code, stdout, stderr } = await run(['run', 'systems/ring.dsys', 'Varied', '--queue', await url()], {
      env: { DSYS_QUEUE_PASSWORD: given },
    });
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toMatch(message);
    expect(stderr).not.toContain('abc');
  });
});
