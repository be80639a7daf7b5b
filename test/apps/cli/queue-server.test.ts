import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { createServer } from 'node:tls';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Stopped, UsageError } from '../../../src/apps/api/exit-code.ts';
import { queueServer } from '../../../src/apps/cli/queue/server.ts';
import { connectionOptions } from '../../../src/apps/cli/queue/url.ts';
import { freePort, hasRedis, RedisServer } from '../../support/redis.ts';

/* Connecting to the server of a queue, and the messages when that fails. */

const password = 'only-for-this-test';
const forever = Number.POSITIVE_INFINITY;
const until = (condition: () => boolean) => vi.waitUntil(condition, { timeout: 60_000 });
let said: string[];
let interrupt: AbortController;
const open = (url: string, wait?: number) => queueServer({ complain: (text) => said.push(text), signal: interrupt.signal }, url, wait);

beforeEach(() => {
  said = [];
  interrupt = new AbortController();
  vi.stubEnv('DSYS_QUEUE_PASSWORD', password);
});
afterEach(() => {
  interrupt.abort();
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

describe('the URL of a queue', () => {
  const parse = (url: string) => connectionOptions(url, (text) => said.push(text));

  it.each([
    ['redis://s3cret%n@queue', /write a percent sign as `%25`/],
    ['redis://s3cret%ff@queue', /write a percent sign as `%25`/],
    ['redis://a%n:s3cret@queue', /can see a password/],
    ['redis://ann:123#s3cret@queue', /can see a password/],
    ['redis://ann:123?s3cret@queue', /can see a password/],
    ['redis://ann:123/s3cret@queue', /can see a password/],
    ['redis://ann:s3cret/x@queue', /needs a URL/],
    ['redis://s3cret%n', /needs a URL/],
    ['redis://queue:0', /needs a URL/],
    ['redis://queue:65536', /needs a URL/],
    ['redis://', /needs a URL/],
    ['', /needs a URL/],
    ['redis://queue/s3cret', /number of a database/],
  ])('%s is refused without being quoted', (url, message) => {
    expect(() => parse(url)).toThrow(UsageError);
    expect(() => parse(url)).toThrow(message);
    expect(() => parse(url)).not.toThrow(/s3cret|123/);
  });

  it('gives the host, port, user and database, and reports what is ignored', () => {
    expect(parse('redis://a%25n@my_queue:7000/2')).toEqual({ host: 'my_queue', port: 7000, db: 2, username: 'a%n', password });
    expect(said).toEqual([]);
    expect(parse('redis://queue?db=2').db).toBe(0);
    expect(said).toEqual([expect.stringContaining('is ignored')]);
  });

  it('gives no server name for an IP address', () => {
    for (const url of ['rediss://127.0.0.1', 'rediss://[::1]']) expect(parse(url).tls).toEqual({});
  });
});

it('sends the server name with TLS', async () => {
  const names: string[] = [];
  const proxy = createServer({
    SNICallback: (name, done) => {
      names.push(name);
      done(new Error('no certificate'));
    },
  });
  await once(proxy.listen(0, 'localhost'), 'listening');
  await expect(open(`rediss://localhost:${(proxy.address() as AddressInfo).port}`)).rejects.toThrow(UsageError);
  proxy.close();
  expect(names).toEqual(['localhost']);
});

it('fails if nothing listens: at once, when the wait is over, or at Ctrl-C', async () => {
  const url = `redis://127.0.0.1:${await freePort()}`;
  await expect(open(url)).rejects.toThrow(/nothing answers there$/);
  expect(said).toEqual([]);
  await expect(open(url, 200e6)).rejects.toThrow(/nothing answers there$/);
  said = [];
  const waiting = open(url, forever);
  await until(() => said.length > 0);
  interrupt.abort();
  await expect(waiting).rejects.toThrow(Stopped);
});

describe.skipIf(!hasRedis)('with a server', () => {
  let redis: RedisServer;
  let disconnect = (): void => {};
  async function connected() {
    const server = await open(redis.url, forever);
    disconnect = server.disconnect;
    const client = server.connect();
    await client.ping();
    said = [];
    return { server, client };
  }
  beforeEach(async () => {
    redis = await RedisServer.start(password);
  });
  afterEach(async () => {
    disconnect();
    await redis.stop();
  });

  it('waits for one that starts later', async () => {
    await redis.stop();
    const waiting = open(redis.url, forever);
    await until(() => said.length > 0);
    redis = await RedisServer.start(password, redis.port);
    expect((await waiting).name).toBe(`127.0.0.1:${redis.port}`);
    expect(said[0]).toMatch(/nothing answers there; trying again\n$/);
  });

  it('does not wait if the database or the password is wrong', async () => {
    await expect(open(`${redis.url}/99`, forever)).rejects.toThrow(/refuses the database number in the URL \(ERR DB index is out of range/);
    const server = await open(`${redis.url}/3`);
    disconnect = server.disconnect;
    expect(await server.connect().client('INFO')).toContain(' db=3 ');
    vi.stubEnv('DSYS_QUEUE_PASSWORD', 'wrong');
    await expect(open(`${redis.url}/3`, forever)).rejects.toThrow(/it refuses the password$/);
  });

  it('reports a restart once, and prints no stack trace for copies of a connection', async () => {
    const printed = vi.spyOn(console, 'error');
    const { client } = await connected();
    const copies = [client.duplicate(), client.duplicate().duplicate()];
    await Promise.all(copies.map((copy) => copy.ping()));
    await redis.stop();
    await until(() => said.length > 0 && copies.every((copy) => copy.status !== 'ready'));
    await Promise.all(copies.map((copy) => new Promise((resolve) => copy.once('close', resolve))));
    redis = await RedisServer.start(password, redis.port);
    await Promise.all([client, ...copies].map((each) => each.ping()));
    await until(() => said.length > 1);
    expect(said).toEqual([expect.stringContaining('lost the queue'), expect.stringContaining('is back')]);
    expect(printed).not.toHaveBeenCalled();
  });

  it('reports once that it is out of memory, whichever command fails', async () => {
    const { server, client } = await connected();
    await client.config('SET', 'maxmemory', '1');
    const writes = [() => client.set('a', 'b'), () => client.eval("return redis.call('set', 'a', 'b')", 0)];
    for (const write of [...writes, ...writes]) await write().catch(server.reportRefusal);
    server.reportRefusal(new Error('Connection is closed.'));
    expect(said).toEqual([expect.stringContaining('refuses writes: it is out of memory')]);
  });

  it('reports a frozen one, both at the start and later', async () => {
    await connected();
    redis.freeze(true);
    await expect(open(redis.url)).rejects.toThrow(/no answer in time$/);
    await until(() => said.length > 0);
    redis.freeze(false);
    await until(() => said.length > 1);
    expect(said).toEqual([expect.stringMatching(/lost the queue .*: no answer in time/), expect.stringContaining('is back')]);
  });
});
