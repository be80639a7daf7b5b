import type { Redis, RedisOptions } from 'ioredis';
import { Stopped, UsageError } from '../../api/exit-code.ts';
import type { Terminal } from '../terminal.ts';
import { retrying, TransientError } from '../waiting.ts';
import { connectionOptions, passwordVariable } from './url.ts';

/** A Redis or Valkey server that holds queues, together with its client packages, which are optional dependencies. */
export interface QueueServer {
  /** `queue.example.com:6379`, for messages. */
  readonly name: string;
  readonly bullmq: typeof import('bullmq');
  /** Opens a new connection that reconnects automatically. */
  connect(): Redis;
  /** Tells the user, once for each cause, if a command failed because the server refuses writes. Ignores other errors. */
  reportRefusal(error: Error): void;
  /** Closes all connections, including their duplicates. Pending commands never complete. */
  disconnect(): void;
}

/** The major versions are those of `peerDependencies`. */
export const installCommand = 'npm install --global bullmq@6 ioredis@6';
/** The longest delay between two attempts to reconnect. */
const maxRetryMs = 5_000;
/** A server that is silent for this long is reported as not answering, ms. */
const answerMs = 10_000;
const pingMs = 2_000;
const noAnswer = 'no answer in time';
/** The maximum time that shutdown waits for an unreachable server. */
export const leaveMs = 2_000;

/** Why a server refuses writes, by the code of its error reply. The rest of the reply differs from command to command. */
const refusals: Readonly<Record<string, string>> = {
  OOM: 'it is out of memory (OOM); raise its `maxmemory`',
  MISCONF: "it can't write to its disk (MISCONF); see its log",
  READONLY: 'it is a read-only replica (READONLY); use the primary',
  NOPERM: 'the user lacks a permission (NOPERM); see `ACL LOG` on the server',
};

/** Throws UsageError if the server can't be used. Waits up to `wait` ns for a server that can't be reached yet. */
export async function queueServer(terminal: Pick<Terminal, 'complain' | 'signal'>, url: string, wait?: number): Promise<QueueServer> {
  const say = (text: string): void => terminal.complain(`dsys: ${text}\n`);
  const options: RedisOptions = { ...connectionOptions(url, say), connectTimeout: answerMs };
  const name = `${options.host}:${options.port}`;
  const [bullmq, { Redis }] = await packages();
  await retrying(terminal, wait, async () => {
    const trouble = await troubleOf(new Redis({ ...options, ...probing }), terminal.signal);
    if (trouble === null) return;
    const message = `can't use the queue at ${name}: ${trouble.text}`;
    throw trouble.mayPass ? new TransientError(message) : new UsageError(message);
  });
  let isLost = false;
  const onLost = (why: string): void => {
    if (!isLost) say(`lost the queue at ${name}: ${why}; trying again`);
    isLost = true;
  };
  const onBack = (): void => {
    if (isLost) say(`the queue at ${name} is back`);
    isLost = false;
  };
  const clients: Redis[] = [];
  const heartbeats: NodeJS.Timeout[] = [];
  const tracked = (client: Redis): Redis => {
    clients.push(client);
    // Without a listener, ioredis prints a stack trace. The original connection reports an outage for all of its copies.
    client.on('error', () => {});
    const duplicate = client.duplicate.bind(client);
    client.duplicate = (...overrides) => tracked(duplicate(...overrides));
    return client;
  };
  const connect = (): Redis => {
    const client = new Redis({ ...options, maxRetriesPerRequest: null, retryStrategy: (times) => Math.min(100 * 2 ** times, maxRetryMs) });
    client.on('error', (error: Error) => onLost(troubleIn(error).text));
    client.on('ready', onBack);
    heartbeats.push(heartbeat(client, () => onLost(noAnswer), onBack));
    return tracked(client);
  };
  const refused = new Set<string>();
  const reportRefusal = ({ message }: Error): void => {
    // Before Redis 7, an error in a script has its code in the middle of the reply.
    const why = Object.entries(refusals).find(([code]) => new RegExp(`(^|[ -])${code} `).test(message))?.[1];
    if (why === undefined || refused.has(why)) return;
    refused.add(why);
    say(`the queue at ${name} refuses writes: ${why}; trying again`);
  };
  const disconnect = (): void => {
    for (const timer of heartbeats) clearInterval(timer);
    for (const client of clients) client.disconnect();
  };
  return { name, bullmq, connect, reportRefusal, disconnect };
}

/** Detects a frozen server, whose connections stay open. It counts ticks, so a pause of this process isn't blamed on the server. */
function heartbeat(client: Redis, onSilence: () => void, onAnswer: () => void): NodeJS.Timeout {
  let ticks = 0;
  return setInterval(() => {
    ticks += 1;
    if (ticks * pingMs > answerMs) onSilence();
    if (ticks > 1) return;
    void client
      .ping()
      .then(onAnswer, () => {})
      .finally(() => {
        ticks = 0;
      });
  }, pingMs).unref();
}

/** Waits until a promise settles or the time is up, and ignores its result. */
export async function within(milliseconds: number, promise: Promise<unknown>): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise((resolve) => {
    timer = setTimeout(resolve, milliseconds);
  });
  await Promise.race([promise.catch(() => {}), late]);
  clearTimeout(timer);
}

async function packages(): Promise<[typeof import('bullmq'), typeof import('ioredis')]> {
  try {
    return await Promise.all([import('bullmq'), import('ioredis')]);
  } catch (error) {
    if (!(error as NodeJS.ErrnoException).code?.endsWith('MODULE_NOT_FOUND')) throw error;
    throw new UsageError(`queues need two more packages; to install them, run: ${installCommand}`);
  }
}

interface Trouble {
  readonly text: string;
  /** Whether waiting may help. */
  readonly mayPass: boolean;
}

/** Options of the connection that tests a server: a single attempt, which polls a server that is still loading its data. */
const probing = {
  lazyConnect: true,
  retryStrategy: (): null => null,
  maxRetriesPerRequest: 0,
  maxLoadingRetryTime: pingMs,
  disconnectTimeout: 0,
} satisfies RedisOptions;

/** Null if the server can be used. Throws Stopped at Ctrl-C. */
async function troubleOf(client: Redis, signal: AbortSignal): Promise<Trouble | null> {
  const outcome = new Promise<Trouble | null>((resolve) => {
    // `connectTimeout` isn't enough, because the kernel accepts connections for a frozen server.
    const silence = setTimeout(() => resolve({ text: noAnswer, mayPass: true }), answerMs).unref();
    client.on('connect', () => client.stream.on('data', () => silence.refresh()));
    // If SELECT fails, ioredis only emits an error and continues with database 0.
    const fail = (error: Error): void => resolve(troubleIn(error));
    client.on('error', fail);
    client
      .connect()
      .then(() => client.ping())
      .then(() => resolve(null), fail);
  });
  const done = new AbortController();
  const interrupted = new Promise<never>((_, reject) => {
    if (signal.aborted) reject(new Stopped());
    signal.addEventListener('abort', () => reject(new Stopped()), { signal: done.signal });
  });
  try {
    return await Promise.race([outcome, interrupted]);
  } finally {
    done.abort();
    client.disconnect();
  }
}

function troubleIn(error: Error): Trouble {
  const { code = '' } = error as NodeJS.ErrnoException;
  if (/^(WRONGPASS|ERR invalid password)/.test(error.message)) return { text: 'it refuses the password', mayPass: false };
  if (error.message.startsWith('NOAUTH')) return { text: `it needs a password; put it into ${passwordVariable}`, mayPass: false };
  if ((error as { command?: { name: string } }).command?.name === 'select' && /^(ERR|NOPERM) /.test(error.message)) {
    return { text: `it refuses the database number in the URL (${error.message}); leave it out to use database 0`, mayPass: false };
  }
  const known: Readonly<Record<string, string>> = {
    ECONNREFUSED: 'nothing answers there',
    ECONNRESET: 'the connection broke off',
    ENOTFOUND: 'there is no such host',
    EAI_AGAIN: 'the name of the host could not be looked up',
    ETIMEDOUT: noAnswer,
    EHOSTUNREACH: 'there is no route to this host',
  };
  return { text: known[code] ?? error.message, mayPass: true };
}
