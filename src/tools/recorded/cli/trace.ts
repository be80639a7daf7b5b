import { Checker, suggestion } from '../../../apps/api/checker.ts';
import { ExitCode, UsageError } from '../../../apps/api/exit-code.ts';
import { readData, singleFile } from '../../../apps/api/files.ts';
import type { TraceOptions } from '../../../apps/cli/options.ts';
import { listErrors } from '../../../apps/cli/show-errors.ts';
import type { Terminal } from '../../../apps/cli/terminal.ts';
import { jsonText, printableLine } from '../../../base/printable.ts';
import { counted, listed } from '../../../base/units.ts';
import type { Result } from '../../../findings/statement.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import type { Style } from '../../../output/report/style.ts';
import { RecordingError } from '../calls.ts';
import { checkLog } from '../trace/check-log.ts';
import { type LogLine, readLog } from '../trace/log.ts';
import type { ReplayResult } from '../trace/replay-types.ts';
import { jsonHeader } from './json-header.ts';

const results: Readonly<Record<ReplayResult['verdict'], Result['kind']>> = {
  behaviour: 'holds',
  refused: 'breaks',
  undecided: 'not-checked',
};

/** `dsys trace SPEC LOG…` checks that an implementation's log conforms to its protocol. */
export function trace(terminal: Terminal, specification: string, paths: readonly string[], options: TraceOptions): void {
  const { system, deployment } = deploymentOf(specification, options);
  let skipped = 0;
  const log = paths.flatMap((path) => {
    const { text, shown } = readData(path);
    return reported(shown, () => readLog(shown, text, () => skipped++));
  });
  const [first] = log;
  if (!first) {
    const source = paths.join() === '-' ? 'standard input' : `\`${paths.join(', ')}\``;
    throw new UsageError(`${source} has no lines${skipped > 0 ? ' with a `node` and an `event`' : ''}`);
  }
  const protocol = system.protocols[deployment.protocol] as System['protocols'][number];
  if (protocol.uses.length > 0) throw new UsageError(`\`${protocol.name}\` uses other protocols; logs can't be compared with it yet`);
  const nodes = nodesOf(log, system, deployment, protocol.name);
  const result = reported(first.file, () => checkLog(system, deployment, nodes, log, options.hidden));
  const { verdict, lines, steps, at, why, assumed, notChecked, notCompared = [] } = result;
  if (options.format === 'json') {
    const place = at && { file: at.file, line: at.line };
    terminal.print(
      `${jsonText({ ...jsonHeader('dsys-trace-check'), protocol: protocol.name, verdict, result: results[verdict], lines, skipped, steps, at: place, why, assumed, notChecked, notCompared }, 2)}\n`,
    );
  } else {
    terminal.print(textOf(result, protocol.name, paths, log, terminal.style(options.color)));
    if (skipped > 0) terminal.print(`Skipped ${counted(skipped, 'line')} of other output.\n`);
  }
  const matches = options.strict && notChecked.length > 0 ? ExitCode.specification : ExitCode.good;
  process.exitCode = { behaviour: matches, refused: ExitCode.specification, undecided: ExitCode.stopped }[verdict];
}

function textOf(
  { verdict, lines, at, why, assumed, notChecked, notCompared = [] }: ReplayResult,
  protocol: string,
  paths: readonly string[],
  log: readonly LogLine[],
  style: Style,
): string {
  if (verdict === 'behaviour') {
    const head = `${printableLine(paths.join(', '))}: ${style.green(`matches ${printableLine(protocol)}`)}, ${counted(lines, 'line')} checked`;
    const premises = assumed.map((each) => `Assumed: ${printableLine(each)}, although the log doesn't show it.`);
    // A log without any state is already listed as not checked.
    if (notCompared.length > 0 && log.some(({ state }) => state?.pairs.length))
      premises.push(`Not compared: ${listed(notCompared, Infinity)}, which no line has in its \`state\`.`);
    return `${[head, ...premises, ...notChecked.map((each) => `Not checked: ${printableLine(each)}.`)].join('\n')}\n`;
  }
  const head = verdict === 'refused' ? style.red(`doesn't match ${printableLine(protocol)}`) : style.yellow('undecided');
  const before = log
    .slice(0, log.indexOf(at as LogLine))
    .filter(({ node, event }) => node === at?.node && event !== 'send')
    .slice(-4);
  const rows = before.map((line) =>
    `  line ${line.line}  ${line.node}  ${line.event} ${line.message || line.timer || line.operation}`.trimEnd(),
  );
  const context = rows.length > 0 ? [`Earlier steps of ${at?.node}:`, ...rows].map(printableLine) : [];
  if (verdict === 'undecided') context.push('Not checked: this line and all that follow it.');
  return `${[`${printableLine(`${at?.file}:${at?.line}`)}: ${head}: ${printableLine(why ?? '')}`, ...context].join('\n')}\n`;
}

/** Converts an error in a log file to a usage error with its location. */
function reported<T>(file: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (error instanceof RecordingError) throw new UsageError(error.describe(file));
    throw error;
  }
}

function deploymentOf(path: string, options: TraceOptions): { readonly system: System; readonly deployment: Deployment } {
  const checker = new Checker([singleFile(path)]);
  const [uri = ''] = checker.uris;
  const { systems, findings } = checker.check(uri, 1);
  const found = systems.flatMap(({ system }) => (system ? system.deployments.map((deployment) => ({ system, deployment })) : []));
  if (found.length === 0) throw new UsageError(listErrors(checker, findings).join('\n') || `\`${path}\` runs no protocol`);
  const wanted = found.filter(({ deployment }) => options.deployment === undefined || deployment.called === options.deployment);
  const names = found.map(({ deployment }) => deployment.called);
  if (wanted.length === 0)
    throw new UsageError(`\`${path}\` runs no \`${options.deployment}\`${suggestion(options.deployment ?? '', names)}`);
  if (wanted.length > 1)
    throw new UsageError(`\`${path}\` runs several protocols; name one with --deployment: ${[...new Set(names)].join(', ')}`);
  const chosen = wanted[0] as (typeof wanted)[number];
  if (chosen.deployment.over !== undefined)
    throw new UsageError(
      `\`${chosen.deployment.called}\` runs \`over\` connections, which a log doesn't show; use a system without \`over\``,
    );
  return chosen;
}

/** Maps the log's nodes to those of the system: by name if possible, and otherwise in the order of their names. */
function nodesOf(log: readonly LogLine[], system: System, deployment: Deployment, protocol: string): ReadonlyMap<string, number> {
  const names = [...new Set(log.flatMap(({ node, peer }) => (peer === '' ? [node] : [node, peer])))].sort((a, b) =>
    a.localeCompare(b, 'en', { numeric: true }),
  );
  const { members, roles } = deployment;
  const byName = new Map(members.map((member) => [system.nodes[member]?.name ?? '', member]));
  const all = new Map(system.nodes.map(({ name, index }) => [name, index]));
  if (log.every(({ node }) => byName.has(node)) && names.every((name) => all.has(name))) return all;
  if (roles.length > 0)
    throw new UsageError(
      `\`${protocol}\` has roles, so the log must use the system's node names: ${[...byName.keys()].slice(0, 3).join(', ')}, …`,
    );
  if (names.length > members.length) {
    throw new UsageError(
      `the log has ${counted(names.length, 'node')} (${names.slice(0, 5).join(', ')}${names.length > 5 ? ', …' : ''}), but \`${protocol}\` runs on ${members.length}`,
    );
  }
  return new Map(names.map((name, at) => [name, members[at] as number]));
}
