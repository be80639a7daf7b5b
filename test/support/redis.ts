import { execFileSync, spawn } from 'node:child_process';
import { createServer } from 'node:net';

/** Whether this machine has a server to test with; `.ci/run` installs one. */
export const hasRedis = ((): boolean => {
  try {
    execFileSync('redis-server', ['--version'], { stdio: 'ignore' });
    return true;
  } catch {
    return false;
  }
})();

/** A server of the test's own, on loopback, that keeps nothing. */
export class RedisServer {
  private constructor(
    readonly port: number,
    private readonly password: string,
    private child = start(port, password),
  ) {}

  static async start(password: string, port?: number): Promise<RedisServer> {
    return new RedisServer(port ?? (await freePort()), password);
  }

  get url(): string {
    return `redis://127.0.0.1:${this.port}`;
  }

  /** Stops the process, whose port still accepts connections, or lets it continue. */
  freeze(isFrozen: boolean): void {
    this.child.kill(isFrozen ? 'SIGSTOP' : 'SIGCONT');
  }

  /** Kills it and starts it again without what it knew. */
  async loseAll(): Promise<void> {
    await this.stop();
    this.child = start(this.port, this.password);
  }

  stop(): Promise<unknown> {
    const ended = new Promise((resolve) => this.child.once('exit', resolve));
    this.child.kill('SIGKILL');
    return ended;
  }
}

function start(port: number, password: string) {
  const child = spawn('redis-server', ['-'], { stdio: ['pipe', 'ignore', 'ignore'] });
  child.stdin.end(`port ${port}\nbind 127.0.0.1\nrequirepass ${password}\nsave ""\nappendonly no\n`);
  return child;
}

/** A loopback port on which nothing listens. */
export function freePort(): Promise<number> {
  return new Promise((resolve) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address() as { port: number };
      server.close(() => resolve(port));
    });
  });
}
