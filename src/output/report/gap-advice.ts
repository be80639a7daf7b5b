import { writeName, writePath } from '../../base/item-names.ts';
import { stringLiteral } from '../../base/source-text.ts';
import type { GapId, GapName, RunObstacle } from '../../findings/gap-names.ts';
import { isOpenPromise } from '../../findings/mark.ts';
import type { Statement } from '../../findings/statement.ts';

const maxNames = 5;
const safetyLine = 'a `requires safety` line about that to its protocol';

/** What to add to a file to close a gap. The other gaps name their line or command themselves, or no line closes them. */
const additions: Partial<Record<GapName, (subjects: readonly string[]) => string | undefined>> = {
  'no-system': () => 'a `system` that runs it',
  'no-protocol': () => 'a `run` line',
  'idle-nodes': () => 'a `run` line or a `service` that uses them',
  'no-faults': () => '`faults OneDown { crash 1 of nodes }`',
  'node-failure': (nodes) => writeBudget(`crash 1 of ${nodes.length > maxNames ? 'nodes' : nodes.join(' + ')}`),
  'zone-outage': writeOutage,
  'domain-failure': writeOutage,
  'likely-outage': writeOutage,
  'downtime-zones': writeOutage,
  'likely-compromise': ([group]) => writeBudget(`byzantine 1 of ${group}`),
  'partition-safety': () => writeBudget('partition'),
  'unplaced-nodes': () => '`in [ZONE, …]` to their `node` lines',
  'late-messages': () => 'a longer `delay` to the `timing` line',
  'lost-disks': () => safetyLine,
  'byzantine-members': () => safetyLine,
  'failover-downtime': ([deployment]) => `a \`service\` with \`needs ${deployment}\` and \`requires availability\``,
  // A service seldom needs all of several deployments, such as the keys of validators.
  'bypassed-failovers': (deployments) => (deployments.length === 1 ? `\`needs ${deployments}\`` : undefined),
};

const obstacles: Readonly<Record<RunObstacle, string>> = {
  budget: 'Its runs would take minutes. Model fewer nodes, or scale the workloads down together with the capacity that serves them.',
  postponed: 'Its runs take too long for a check. Try `dsys test`, which gives them much more time.',
  interrupted: 'The runs stopped at the first one that failed. Fix that error (DS5040), and they go on.',
  cancelled: 'dsys was stopped before its runs ended. Let it finish.',
  unobserved: 'Nothing in a run shows it. Add a `workload` whose calls have no `limit`, or a property that a run puts to the test.',
  undecided: 'Its runs end before they decide it.',
  idle: 'In its runs, the faults had nothing to act on. Add a `workload`.',
  attacker: "Runs can't confirm safety against Byzantine nodes. Only the `requires safety` lines of a protocol can.",
  unplayable: "dsys can't write a scenario for these faults.",
};

const unobservedLayer =
  'Nothing in a run shows it. It takes a `workload`, and a broadcast needs `requires max(time_to_reach(EVENT, 90%)) <= …`.';

const undecidedLoad: string = "Its runs don't decide it either. For a clear margin, add capacity or relax the goal.";

export function adviseOnGap({ name, subjects, obstacle }: GapId): string | null {
  if (name === 'connections' && obstacle === 'unobserved') return unobservedLayer;
  if (name === 'load-goal' && obstacle === 'undecided') return undecidedLoad;
  if (obstacle) return obstacles[obstacle];
  const addition = additions[name]?.(subjects);
  if (addition === undefined) return null;
  // A node can also stand for what doesn't crash, such as a contract.
  return `${name === 'node-failure' ? 'If such a crash can happen' : 'To check it'}, add ${addition}.`;
}

/** Gives each open promise its `help`: what would decide it, and the line that withdraws it. */
export function addWaysOut(statements: readonly Statement[]): Statement[] {
  return statements.map((statement) => {
    if (statement.kind !== 'not-checked' || !isOpenPromise(statement) || unfinished.includes(statement.gap.name)) return statement;
    const line = writeAcceptance(statement, statements);
    if (line === null) return statement;
    const help = [adviseOnGap(statement.gap) ?? [], `To accept it, add \`${line}\`.`].flat().join(' ');
    return { ...statement, help };
  });
}

/** A command that has stopped is incomplete whatever the file accepts. */
const unfinished: readonly GapName[] = ['stopped', 'unfinished-runs', 'unfinished-search'];

/** The line that accepts one of the statements. Null if none can, as in an audit, which has no system to add it to. */
export function writeAcceptance(
  { subject, span, isStale, gap, text, forTwins }: Statement,
  statements: readonly Statement[],
): string | null {
  if (subject === null || gap === undefined || isStale) return null;
  if (gap.name === 'errors' || /\.(ya?ml|json)$/i.test(span.uri)) return null;
  const [, scenario] = subject.split(/[. ]/);
  // A line is matched against the items that other lines accept, too.
  const items = statements
    .filter((each) => each.subject === subject && each.span.uri === span.uri)
    .flatMap((each) => (each.gap ? { text: each.openText ?? each.text, gap: each.gap } : []));
  const name = (forTwins ? writePath : writeName)({ gap, text }, items);
  return `accept unchecked ${stringLiteral(name)}${scenario ? ` in ${scenario}` : ''} because "…"`;
}

function writeBudget(line: string): string {
  return `a \`faults\` block with \`${line}\``;
}

function writeOutage(zones: readonly string[]): string {
  return writeBudget(`outage 1 of [${(zones.length > maxNames ? [...zones.slice(0, maxNames), '…'] : zones).join(', ')}]`);
}
