import type { Explanation, Fact, FactOf } from '../explanation/explanation.ts';
import type { HopPart } from '../explanation/hops.ts';
import { listNames, quote } from './grammar.ts';

const wayHelp: Readonly<Record<HopPart, string>> = {
  held: 'No value can pass while the fault lasts. Shorten the fault, or allow for it in the expectation.',
  waiting: 'Let the members pass a value on sooner, or to more of their neighbors.',
  uplinks: 'Raise `uplink`, or send smaller or fewer copies.',
  flight: 'Add links or lower their `latency`.',
  handlers: 'Let the members take less time for each value, or add links so that it takes fewer hops.',
};

/** What to change about the root cause of a failed expectation. */
export function writeRunHelp(explanation: Explanation): string {
  const never = [...explanation.facts, ...(explanation.asides ?? [])].find((fact) => fact.kind === 'never-answered');
  const allowance = never
    ? ` If some calls may fail, say how many: \`expect success(${never.name}) >= …${never.on ? ` on ${never.on}` : ''}\`.`
    : '';
  return `${writeRemedy(explanation)}${allowance}`;
}

function writeRemedy({ facts, trigger }: Explanation): string {
  const forSide = facts.filter(({ kind }) => kind === 'wrong-side');
  const help = [...facts, ...forSide].map(helpWith).findLast(Boolean) ?? facts.map(helpWithSymptom).findLast(Boolean);
  if (help) return help;
  const survive = trigger.faults.length > 0 ? 'Make the system survive this fault' : 'Change the system';
  return `${survive}, or relax the expectation.`;
}

function helpWith(fact: Fact): string | null {
  switch (fact.kind) {
    case 'faulty-target':
      return 'A call to a faulty node fails unless it tries another. Give it more `retries`, and several targets.';
    case 'wrong-side':
      return `Put ${quote(fact.client)} where most of ${quote(fact.name)} is, or give it a second path. If the split heals, \`retries\` can outlast it.`;
    case 'held-workers':
      return `Give the need of ${listNames(fact.awaited)} a \`timeout\` or a \`concurrency\`, or add \`workers\`.`;
    case 'retried':
      return 'Lower `retries`, or add enough `capacity` for all tries.';
    case 'pile-up':
    case 'overload':
      return `Raise the \`capacity\` of ${listNames(fact.names)}, or add nodes.`;
    case 'too-few':
      return fact.part ? 'Add links or move nodes, so that one part keeps enough of them.' : "Add nodes that these faults don't hit.";
    case 'down':
      return `Add a replacement for ${listNames(fact.names)}, or let it take over sooner.`;
    case 'split':
      return 'Add a link between the parts.';
    case 'split-layer':
      return `${adviseOnSplit(fact)}.`;
    case 'lossy-link':
      return 'Give the calls a `timeout` and more `retries`, or relax the expectation.';
    case 'no-path':
      return 'Add a link between them, or let a node between them forward.';
    case 'dead-route':
      if (fact.cause === 'hold') return 'Shorten the `hold`, or relax the expectation.';
      return fact.cause === 'omission' ? 'Routes avoid only relays that crash, so link these nodes directly.' : 'Lower `reroute`.';
    case 'failover-setting':
      return `Lower ${quote(fact.name)}, or relax the expectation.`;
    case 'wrong-clocks':
      return 'Let a time service such as NTP set the clocks.';
    case 'stays-behind':
      return `Let ${quote(fact.name)} catch up faster than the others go on.`;
    case 'last-reached':
      return fact.distance !== null && 2 * fact.distance < (fact.last?.time ?? 0) ? wayHelp.handlers : wayHelp.flight;
    case 'held-up':
      return wayHelp.held;
    case 'way-time':
      return wayHelp[fact.part];
    case 'full-uplink':
    case 'uplink-time':
      return wayHelp.uplinks;
    default:
      return null;
  }
}

/** For facts that a deeper cause may explain. */
function helpWithSymptom(fact: Fact): string | null {
  switch (fact.kind) {
    case 'queue-wait':
      return `Give ${quote(fact.name)} more nodes or more \`capacity\`, or relax the expectation.`;
    case 'timing-out':
      return `Give the calls of ${listNames(fact.names)} a longer \`timeout\`, or add \`capacity\` to what they wait for.`;
    case 'awaits-switch':
      return `Shorten the \`failover\` of ${quote(fact.name)}, or relax the expectation.`;
    case 'weak-takeover':
      return 'Give what takes over more nodes or more `capacity`.';
    case 'empty-cache':
      return `Give what is behind ${quote(fact.name)} enough \`capacity\` for an empty cache.`;
    default:
      return null;
  }
}

export function adviseOnSplit({ layer, from, isUnfinished }: FactOf<'split-layer'>): string {
  if (from === 0 && !isUnfinished) return `Let the calls \`start\` once ${quote(layer)} has connected its members`;
  return `Give the members of ${quote(layer)} more connections or boot nodes, or let it replace lost ones sooner`;
}
