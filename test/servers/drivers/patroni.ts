import { chmodSync, chownSync, existsSync, readdirSync, readFileSync, readlinkSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Parser } from '../connections.ts';
import { type Deployment, type Driver, numberOf, type Server, waitFor } from '../driver.ts';
import { versionOf } from '../programs.ts';
import { etcd } from './etcd.ts';

const sqlPort = 27432;
const restPort = 27808;
const versionsFolder = '/usr/lib/postgresql';
const nobody = 65_534;

/** The nodes of the group `etcd` are the store. The others run Patroni, and the first of them starts as the primary. */
const databasesOf = ({ servers }: Deployment): Server[] => servers.filter(({ group }) => group !== 'etcd');

function storeOf(deployment: Deployment): Deployment {
  const servers = deployment.servers.filter(({ group }) => group === 'etcd');
  return { servers, parameters: deployment.parameters, start: (server) => deployment.start(server) };
}

function packet(type: string, body: string): Buffer {
  const bytes = Buffer.from(`${type}\0\0\0\0${body}`);
  bytes.writeInt32BE(bytes.length - type.length, type.length);
  return bytes;
}

/** The only column of all rows, up to "ready for query", or the first error. */
const parseRows: Parser<string[] | Error> = (bytes) => {
  const rows: string[] = [];
  for (let at = 0; at + 5 <= bytes.length;) {
    const [type, end] = [bytes.toString('latin1', at, at + 1), at + 1 + bytes.readInt32BE(at + 1)];
    if (end > bytes.length) return null;
    if (type === 'E') return [new Error(bytes.toString('utf8', at + 5, end).replaceAll('\0', ' ')), end];
    if (type === 'Z') return [rows, end];
    if (type === 'D') rows.push(bytes.toString('utf8', at + 11, end));
    at = end;
  }
  return null;
};

function sql({ clients }: Server, query: string, signal: AbortSignal): Promise<string[]> {
  return clients.use(signal, async (connection) => {
    const greeting = connection.isUsed ? [] : await connection.request(packet('', '\0\x03\0\0user\0postgres\0\0'), parseRows);
    const rows = greeting instanceof Error ? greeting : await connection.request(packet('Q', `${query}\0`), parseRows);
    if (rows instanceof Error) throw rows;
    return rows;
  });
}

/** Asks the target first and then all others, as a client with a list of hosts does. */
async function primaryFrom(target: Server, deployment: Deployment, signal: AbortSignal): Promise<Server> {
  const isPrimary = async (server: Server): Promise<boolean> => (await sql(server, 'select pg_is_in_recovery()', signal))[0] === 'f';
  if (target.group !== 'etcd' && (await isPrimary(target))) return target;
  const others = databasesOf(deployment).filter((server) => server !== target);
  return Promise.any(others.map(async (server) => ((await isPrimary(server)) ? server : Promise.reject(new Error('a standby')))));
}

function configurationOf({ id, address, advertised, folder }: Server, deployment: Deployment): object {
  const seconds = ['ttl', 'loop_wait', 'retry_timeout'].map((name) => [name, numberOf(deployment, name) / 1e9]);
  const dcs = {
    ...Object.fromEntries(seconds),
    synchronous_mode: deployment.parameters.get('synchronous_mode'),
    // Each write that waits for a standby keeps its connection.
    postgresql: { parameters: { max_connections: 200 } },
  };
  return {
    scope: 'drill',
    name: `s${id}`,
    restapi: { listen: `${address}:${restPort}`, connect_address: `${advertised}:${restPort}` },
    etcd3: { hosts: storeOf(deployment).servers.map((member) => `${member.address}:${etcd.ports(member.id, member.group).client}`) },
    bootstrap: { dcs, initdb: ['no-sync'] },
    watchdog: { mode: 'off' },
    postgresql: {
      listen: `${address}:${sqlPort}`,
      connect_address: `${advertised}:${sqlPort}`,
      data_dir: join(folder, 'data'),
      bin_dir: join(versionsFolder, `${Math.max(...readdirSync(versionsFolder).map(Number))}`, 'bin'),
      pgpass: join(folder, 'pgpass'),
      authentication: { superuser: { username: 'postgres' }, replication: { username: 'replicator' } },
      pg_hba: ['host all all 127.0.0.0/8 trust', 'host replication all 127.0.0.0/8 trust'],
      basebackup: ['no-sync', { checkpoint: 'fast' }],
      parameters: { unix_socket_directories: '', shared_buffers: '16MB', dynamic_shared_memory_type: 'mmap' },
    },
  };
}

export const patroni: Driver = {
  product: 'PostgreSQL with Patroni',
  name: 'patroni',
  install: 'apt-get install patroni python3-etcd postgresql etcd-server',
  runs: 5,
  ports: (id, group) => (group === 'etcd' ? etcd.ports(id, group) : { client: sqlPort, peers: [sqlPort, restPort] }),
  version: () => (existsSync(versionsFolder) && etcd.version() ? versionOf('patroni', '--version') : null),
  command(server, deployment) {
    if (server.group === 'etcd') return etcd.command(server, storeOf(deployment));
    writeFileSync(join(server.folder, 'patroni.yml'), JSON.stringify(configurationOf(server, deployment), null, 2));
    if (process.getuid?.() !== 0) return ['patroni', 'patroni.yml'];
    // PostgreSQL refuses to run as root.
    chmodSync(dirname(server.folder), 0o711);
    chownSync(server.folder, nobody, nobody);
    return ['setpriv', `--reuid=${nobody}`, `--regid=${nobody}`, '--clear-groups', 'patroni', 'patroni.yml'];
  },
  detached({ folder }) {
    try {
      const pid = Number.parseInt(readFileSync(join(folder, 'data/postmaster.pid'), 'utf8'), 10);
      // The file outlives a killed server, whose id may then belong to another process.
      if (readlinkSync(`/proc/${pid}/cwd`) !== realpathSync(join(folder, 'data'))) return [];
      return [pid, ...(readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? []).map(Number)];
    } catch {
      return [];
    }
  },
  async setUp(deployment) {
    const [primary, ...standbys] = databasesOf(deployment) as [Server, ...Server[]];
    await etcd.setUp(storeOf(deployment));
    await deployment.start(primary);
    await waitFor('the primary', (signal) => sql(primary, 'create table if not exists writes (value int)', signal));
    for (const standby of standbys) await deployment.start(standby);
    await waitFor('the standbys', async (signal) => {
      const states = await sql(
        primary,
        "select sync_state from pg_stat_replication where state = 'streaming' and application_name like 's%'",
        signal,
      );
      return states.length === standbys.length && states.includes('sync') === deployment.parameters.get('synchronous_mode');
    });
    // One cycle records the standbys in etcd, and the fault should come at any point of the next.
    await sleep(((1 + Math.random()) * numberOf(deployment, 'loop_wait')) / 1e6);
  },
  async write({ value, target, signal, ask }, deployment) {
    const primary = await ask(target, (server) => primaryFrom(server, deployment, signal));
    await ask(primary, (server) => sql(server, `insert into writes values (${value})`, signal));
  },
  async stored(witness, deployment, signal) {
    return (await sql(await primaryFrom(witness, deployment, signal), 'select value from writes', signal)).map(Number);
  },
};
