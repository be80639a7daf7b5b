/*
 * Trace validation: is a log a behavior of its protocol? A log doesn't say which connections were refused, or which writes a crash lost.
 * Most logs match without either, so the first replay assumes neither. A log is rejected only if no effect of a crash explains it.
 */

import { compileDeployment } from '../../../compiler/compile.ts';
import type { ProtocolCode } from '../../../language/model/code.ts';
import { usesSync } from '../../../language/model/disk-writes.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { GapReplay } from './gap-replay.ts';
import type { LogLine } from './log.ts';
import { lastStepsBeforeCrashes, withSortedFiles } from './log-order.ts';
import { LogTranslator, type Mail } from './log-translator.ts';
import { atLine, Replay } from './replay.ts';
import type { ReplayInput, ReplayResult } from './replay-types.ts';
import { strayState } from './stray-state.ts';

/**
 * @param nodes the index in the system of each node, by its name in the log.
 * @param hidden how many steps the log may lack before a line.
 */
export function checkLog(
  system: System,
  deployment: Deployment,
  nodes: ReadonlyMap<string, number>,
  log: readonly LogLine[],
  hidden = 0,
): ReplayResult {
  const protocol = system.protocols[deployment.protocol] as ProtocolCode;
  const program = compileDeployment(system, deployment.index);
  const terms = new LogTranslator(
    program,
    protocol,
    nodes,
    system.nodes.map(({ name }) => name),
    log.every(({ event, id }) => event !== 'call' || /^(0|[1-9]\d{0,8})$/.test(id)),
  );
  for (const line of log) atLine(line, () => terms.validate(line));
  const result = replayWithGaps({ system, deployment, program, terms, log: withSortedFiles(log), hidden }, usesSync(protocol));
  if (result.verdict === 'behaviour') {
    const variables = program.state.map(({ name }) => name);
    const logged = new Map(log.flatMap(({ state }) => state?.pairs ?? []));
    const compared = new Set([...logged].map(([key, datum]) => terms.stateOf(key, datum).index));
    const notCompared = variables.filter((name, index) => !compared.has(index) && terms.variables.includes(name));
    return { ...result, notCompared, notChecked: [...result.notChecked, ...strayState(log, variables)] };
  }
  const readsClient = ({ operation }: LogLine): boolean =>
    protocol.handlers.some(({ trigger }) => trigger.kind === 'operation' && trigger.operation === operation && trigger.sender !== null);
  const isAnonymous = (line: LogLine): boolean => line.event === 'call' && readsClient(line) && terms.clientOf(line) < 0;
  const anonymous = result.verdict === 'refused' ? log.find((line) => line.node === result.at?.node && isAnonymous(line)) : undefined;
  if (!anonymous || log.indexOf(anonymous) > log.indexOf(result.at as LogLine)) return result;
  return undecided(result, `the handler of line ${anonymous.line} depends on its caller; log that node of the system as \`from\``);
}

/** A relaxed replay that still finds new messages after this many rounds proves nothing. */
const maxRounds = 6;

/** A log with gaps matches only if a search finds the missing steps, and is rejected only if the relaxed replay rules them out. */
function replayWithGaps(input: ReplayInput, protocolSyncs: boolean): ReplayResult {
  const { deployment, terms, log, hidden } = input;
  const replay = (more: Partial<ReplayInput>): ReplayResult => replayWithCrashes({ ...input, ...more }, protocolSyncs);
  const complete = replay({});
  if (hidden === 0 || complete.verdict === 'behaviour') return complete;
  let found = replay({ search: 'narrow' });
  let doubt = 'dsys could neither find missing steps that explain this nor rule them out';
  if (found.verdict !== 'behaviour') {
    const mail = new Map<string, Mail>();
    for (const line of log) if (line.event === 'send') mail.set(terms.keyOf(line), terms.messageOf(line));
    // A missing step can receive any message from a member without a log, so nothing can be ruled out then.
    const rounds = new Set(log.map(({ node }) => node)).size < deployment.members.length ? 0 : maxRounds;
    for (let round = 0; round < rounds; round++) {
      const known = mail.size;
      const relaxed = replay({ search: 'relaxed', mail });
      if (relaxed.verdict === 'undecided') doubt += `, because ${relaxed.why}`;
      if (relaxed.verdict !== 'refused') break;
      if (mail.size === known) return relaxed;
    }
    const wide = replay({ search: 'wide' });
    if (wide.verdict === 'behaviour') found = wide;
  }
  if (found.verdict === 'behaviour') {
    if (found.assumed.length > 0) return found;
    // The search skipped an invariant that the log violates as it stands.
    found = complete;
  }
  return found.verdict === 'refused' ? undecided(found, doubt) : found;
}

function replayWithCrashes(input: ReplayInput, protocolSyncs: boolean): ReplayResult {
  const { deployment, terms, log } = input;
  const Kind = input.search ? GapReplay : Replay;
  const plain = new Kind(input, { refusing: [], losesUnsynced: false });
  const first = plain.run();
  if (first.verdict !== 'refused') return first;

  const crashes = [...lastStepsBeforeCrashes(log), ...log.filter(({ event }) => event === 'crash')];
  const crashed = deployment.members.filter((member) => crashes.some(({ node }) => terms.nodeOf(node) === member));
  const losesUnsynced = protocolSyncs && crashed.length > 0;
  if (!losesUnsynced && !plain.host.hasReadRefusing) return first;
  const logged = new Kind(input, { refusing: crashed, losesUnsynced });
  const second = logged.run();
  if (second.verdict === 'behaviour' && plain.invariants.isBroken && logged.invariants.isSkipped) {
    return undecided(first, 'that depends on the effects of a crash; log more of the `state`');
  }
  if (second.verdict !== 'refused' || !logged.host.hasReadRefusing) return second;

  // A process that is killed and never restarted leaves no line in the log.
  const killed = new Kind(input, { refusing: deployment.members, losesUnsynced });
  const third = killed.run();
  if (third.verdict === 'refused') return third;
  return undecided(second, 'a node may have been in `refusing`; if one was killed, add its `crash` to the log');
}

function undecided(refused: ReplayResult, doubt: string): ReplayResult {
  return { ...refused, verdict: 'undecided', why: `${refused.why}. However, ${doubt}` };
}
