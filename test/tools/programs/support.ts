import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { EventKind } from '../../../src/execution/simulator/trace/trace.ts';
import { defaultLimits, type RunRequest } from '../../../src/pipeline/api.ts';
import { readProgram } from '../../../src/tools/programs/read-program.ts';
import { folderWith } from '../../apps/cli/dsys.ts';
import { checkedFile } from '../../support/library.ts';
import { runScenarios } from '../../support/run-scenarios.ts';

/** A program that passes every message but `init` to `handle(body, message)`. It can call `send`, `reply` and `started`. */
export const nodeWith = (code: string) => `
  let self, nodes;
  const send = (dest, body) => console.log(JSON.stringify({ src: self, dest, body }));
  const reply = ({ src, body }, fields) => send(src, { type: body.type + '_ok', in_reply_to: body.msg_id, ...fields });
  require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
    const message = JSON.parse(line);
    if (message.body.type !== 'init') return handle(message.body, message);
    ({ node_id: self, node_ids: nodes } = message.body);
    reply(message);
    if (typeof started === 'function') started();
  });
  ${code}`;

/** Two servers, whose first is asked once at 1 s. */
export const systemWith = ({ operation = 'Ask(): Int', scenario = 'at 1s call Ask() from client to server[0]', duration = '2s' } = {}) => `
  external protocol Mine { role server { operation ${operation} }  role services {} }
  system S {
    node server[2]
    node store
    node client
    channel nodes -- nodes with (latency: 1ms)
    run Mine on server: server, services: store
    scenario Run (duration: ${duration}, seeds: 1) { ${scenario} }
  }`;

export function programOf(files: string | Record<string, string>, main = 'node.js') {
  const folder = folderWith(typeof files === 'string' ? { [main]: files } : files);
  try {
    return readProgram(null, join(folder, main));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Runs the first scenario of a specification in this thread. */
export function simulate(files: string | Record<string, string>, text = systemWith(), more: Partial<RunRequest> = {}) {
  const { systems, findings } = checkedFile('programs.dsys', text);
  const [checked] = systems;
  if (!checked?.runnable) throw new Error(findings.map(({ message }) => message).join('\n'));
  const request = { code: checked.code, scenarios: [], seed: null, runs: null, trace: true, constants: {}, limits: defaultLimits };
  const result = runScenarios({ ...request, programs: [programOf(files)], ...more }).results[0]!;
  const trace = result.shown?.trace;
  const rows = Array.from({ length: trace?.length ?? 0 }, (_, row) => ({
    kind: trace!.kind[row]!,
    ms: trace!.time[row]! / 1e6,
    node: trace!.nodes[trace!.node[row]!],
    name: trace!.names[trace!.name[row]!],
    detail: trace!.details[trace!.detail[row]!],
  }));
  const logs = rows.filter(({ kind, name, node }) => kind === EventKind.emit && name === 'log' && node === 'server[0]');
  const answers = rows.filter(({ kind }) => kind === EventKind.reply).map(({ detail }) => detail);
  return { result, rows, answers, log: logs.map(({ detail }) => detail), error: result.shown?.error };
}
