// What it costs to judge callers.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { measureUsage } from './cpu-seconds.ts';
import { report } from './report.ts';

const root = join(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));

function write(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

function repeat(count: number, writeLine: (at: number) => string): string {
  return Array.from({ length: count }, (_, at) => writeLine(at)).join('\n');
}

function writeServices(isRouted: boolean): string {
  const host = isRouted ? ', forwards: false' : '';
  const network = `node router[3] in [a, b, c] (forwards: true)  node user (forwards: false)
    link router -- nodes \\ router with (reroute: 2s)  faults Router { crash 1 of router }`;
  const writeService = (at: number): string => `node n${at}[3] in [a, b, c] (capacity: 1000/s${host})
    service S${at} { needs serving(n${at}), ${at === 0 ? 'db' : `S${(at - 1) >> 1}`} }
    workload w${at}${isRouted ? ' on user' : ''} { call S${at} with (rate: 1/s, timeout: 1s) }`;
  return `import Etcd from "dsys/products"
    system Big {
      zone a, b, c  faults Zone { outage 1 of [a, b, c] }
      node store[3] in [a, b, c] (cost: 1${host})  run Etcd as db on store
      ${isRouted ? network : ''}
      ${repeat(100, writeService)}
    }`;
}

/** Each client has a workload of its own, and two of the routers. */
function writeCallers(count: number): string {
  const writeCaller = (at: number): string => `link client[${at}] -- router[${at % 8}] + router[${(at + 1 + ((at >> 3) % 7)) % 8}]
    workload w${at} on client[${at}] { call Get(key: "a") to any(store) with (rate: 0.1/s, timeout: 1s) }`;
  return `import Etcd from "dsys/products"
    system Edge {
      node router[8] (forwards: true)  node store[3] (forwards: false)  node client[${count}] (forwards: false)
      link ring(router) with (reroute: 2s)  link store -- router[0..1]
      faults One { crash 1 of router + store }
      run Etcd on store
      ${repeat(count, writeCaller)}
    }`;
}

function measureCheck(path: string): number {
  return measureUsage(['check', path], 0).seconds;
}

function reportCheck(name: string, path: string): void {
  report({ name: `dsys check, ${name}`, value: measureCheck(path), unit: 'CPU-s' });
}

reportCheck('the examples', join(root, 'examples'));
reportCheck('100 services', write('mesh.dsys', writeServices(false)));
reportCheck('100 services with a client behind routers', write('routed.dsys', writeServices(true)));

const reference = { name: '100 callers', value: measureCheck(write('few.dsys', writeCallers(100))) };
const many = measureCheck(write('many.dsys', writeCallers(1000)));
report({ name: 'dsys check, 1,000 callers', value: many, unit: 'CPU-s', reference, maxRatio: 12 });
rmSync(folder, { recursive: true });
