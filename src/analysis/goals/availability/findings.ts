import { formatRatio, formatSpacedTime, formatUptime } from '../../../base/units.ts';
import type { Fact, FactOf } from '../../../findings/explanation/explanation.ts';
import { noTrigger } from '../../../findings/explanation/trigger.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Replay } from '../../../findings/replay.ts';
import { tell } from '../../../findings/words/findings.ts';
import { listNames } from '../../../findings/words/grammar.ts';
import type { GoalOwner } from '../../../language/model/service.ts';
import type { Goal } from '../../../language/model/service-goal.ts';
import { yearNs } from '../../../theory/probability/durability.ts';
import type { Engine } from '../../engine/index.ts';
import { nameComponent } from '../../harms/breach.ts';
import { identifyOwner } from '../../needs/goal-owners.ts';
import { foldNodeNames } from '../../services/chain-facts.ts';
import type { ServiceGraph } from '../../services/graph.ts';
import { componentAt } from '../../services/graph.ts';
import { nameFailures } from '../../services/timeline/step-facts.ts';
import type { Interval } from '../../services/unavailability.ts';
import { nameOf } from '../../wording/service-words.ts';
import type { YearlyCause } from './words.ts';

/** "down 53 min a year (99.99%)". Bounds that differ by more than 1% are shown as bounds. */
export function yearlyText({ low, high }: Interval, isComplete: boolean): string {
  const share = (down: number): string => formatUptime({ up: 1 - down, down });
  if (!isComplete) return `down at least ${formatSpacedTime(low * yearNs)} a year (available at most ${share(low)})`;
  if (high > 0 && high * yearNs < 1e9) return `down less than 1 s a year (${high <= 1.01 * low ? '' : 'at least '}${share(high)})`;
  if (high <= 1.01 * low) return `down ${formatSpacedTime(high * yearNs)} a year (${share(high)})`;
  if (high > 10 * low) return `down at most ${formatSpacedTime(high * yearNs)} a year (at least ${share(high)})`;
  return `down between ${formatSpacedTime(low * yearNs)} and ${formatSpacedTime(high * yearNs)} a year (at least ${share(high)})`;
}

/** "99.99% allows 52 min 34 s" */
export function allowanceText(goal: number): string {
  return `${formatRatio(goal)} allows ${goal === 1 ? 'no downtime' : formatSpacedTime((1 - goal) * yearNs)}`;
}

/** DS3903: the service is down for longer than its availability goal allows. */
export function availabilityFinding(
  engine: Engine,
  causes: readonly YearlyCause[],
  service: GoalOwner,
  { limit, span }: Goal,
  down: Interval,
  isComplete: boolean,
): Finding {
  const { system, graph } = engine;
  const allowed = (1 - limit) * yearNs;
  const [external] = causes.flatMap(({ failures: { components = [], nodes = [] }, time }) =>
    components.length === 1 && nodes.length === 0 && time > allowed ? components : [],
  );
  const [largest, ...smaller] = causes
    .filter(({ time }, at) => at === 0 || time > 0.01 * down.low * yearNs)
    .slice(0, 3)
    .map((cause) => explainYearlyCause(graph, cause));
  const provider = external === undefined ? undefined : componentAt(graph, external);
  const reason: Fact | undefined = provider
    ? { kind: 'availability', name: provider.name, value: provider.chance?.up ?? 1, limit }
    : largest;
  const isLeast = !isComplete || down.high > 1.01 * down.low;
  const total: Fact = { kind: 'yearly-downtime', time: (isLeast ? down.low : down.high) * yearNs, limit: allowed, goal: limit, isLeast };
  const help =
    limit === 1
      ? 'Lower the goal. Nothing that can fail is up all the time.'
      : external !== undefined
        ? `No change to your own nodes can meet this goal. Add an alternative to ${nameOf(graph, external)}, move it to \`prefers\`, or lower the goal.`
        : `${adviseOnCause(largest)}\`dsys analyze --verbose\` ranks the causes and the fixes.`;
  return {
    code: 'DS3903',
    severity: 'error',
    span,
    ...tell({
      subject: nameComponent(engine, service.index),
      outcome: { kind: 'missed-goal', goals: ['availability'] },
      trigger: noTrigger,
      facts: reason ? [reason, total] : [total],
      asides: smaller,
    }),
    ...identifyOwner(system, service),
    why: 'Yearly downtime is the time during which a need is down, plus the failovers. Nodes and zones are assumed to fail independently.',
    help,
    replay: yearlyReplay,
    numbers: { availability: 1 - down.low, goal: limit, downtime: down.low * yearNs },
  };
}

const yearlyReplay: Replay = { faults: [], measure: { kind: 'none', reason: 'yearly' }, faultModel: null };

function explainYearlyCause(graph: ServiceGraph, { kind, isOverlap, failures, time }: YearlyCause): FactOf<'yearly-cause'> {
  const { nodes = [], ...others } = failures;
  const names = [...nameFailures(graph, others).names, ...foldNodeNames(graph, nodes)];
  return { kind: 'yearly-cause', cause: isOverlap ? 'overlap' : kind, names, time };
}

function adviseOnCause(largest: FactOf<'yearly-cause'> | undefined): string {
  if (!largest?.names.length) return '';
  if (largest.cause === 'failover') return 'Make those failovers faster. ';
  return `Add redundancy for ${listNames(largest.names)}, or repair faster (\`mttr\`). `;
}
