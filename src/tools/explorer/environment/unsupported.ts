import type { Span } from '../../../base/source.ts';
import { formatCount } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { AdversaryCode, ProtocolCode } from '../../../language/model/code.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import { accessOf } from '../../../language/model/network/access.ts';
import { payloadsMadeBy, usesCores } from '../../../language/model/payloads.ts';
import { displayName } from '../../../language/model/product.ts';
import type { Budget, Deployment, System } from '../../../language/model/system.ts';
import { isFixed } from './explored-calls.ts';
import {
  adversariesOf,
  budgetsOf,
  builtinsReadBy,
  findNeededClock,
  membersOf,
  type NodeCode,
  pauseBudgetsIn,
  refusingNeededBy,
  statementsOf,
  tracksLosses,
} from './explored-code.ts';
import { findHonestRead } from './honest-reads.ts';
import { drawsThatMatter, drawsThatMatterInTime } from './random-draws.ts';
import { refusedStart } from './refused-start.ts';
import { refusedRules } from './unsupported-rules.ts';

type Refusal = Pick<Finding, 'span' | 'message' | 'why' | 'help' | 'labels'>;

/**
 * Reports DS1090 for each feature that keeps an exploration from trying every run. If there is any, nothing is explored, because a proof
 * that silently left out runs would be false.
 */
export function unsupportedFeatures(system: System, exploration: Exploration): Finding[] {
  const { calls, expectations, duration } = exploration;
  const hasClock = duration !== null;
  const budgets = budgetsOf(system, exploration);
  return [
    ...refusedSize(system, exploration),
    ...refusedRules(exploration),
    ...refusedStart(system, exploration),
    ...budgets.flatMap((budget) => refusedBudget(budget, exploration)),
    ...system.deployments.flatMap((deployment) => refusedProtocol(system, deployment, exploration, budgets)),
    ...adversariesOf(system, exploration).flatMap((adversary) => refusedAdversary(system, adversary, exploration, budgets)),
    ...refusedByzantine(system, exploration, budgets),
    ...(hasClock ? refusedTimes(system, exploration) : []),
    ...calls.flatMap((call) => {
      const isRetried = hasClock && call.timeout !== null && call.retries > 0;
      if (isRetried && pauseBudgetsIn(budgets).length > 0) {
        const why = 'A pause delays the handling of a call, and the timing of retries does not account for that.';
        const message = "`retries` can't be explored together with a `pause` yet";
        return [{ span: call.span, message, why, help: 'Make the call twice instead, or explore under a fault model without `pause`.' }];
      }
      if (isRetried && exploration.liveness) {
        const why = 'An explored client may skip its retries, so dsys could wrongly report a missed deadline.';
        const message = "with a `duration`, `retries` can't be explored together with `liveness` yet";
        return [{ span: call.span, message, why, help: 'Remove the `retries` or the `duration`.' }];
      }
      const checksHistory = expectations.some(({ expect }) => expect.kind === 'history');
      if (isRetried && checksHistory) {
        const why = 'The result depends on which answer reaches the client and when, which the explorer does not track.';
        const help = 'Check an `invariant` instead, make the call twice, or remove the `duration`.';
        const message = "with a `duration`, `retries` can't be explored together with a consistency check such as `linearizable`";
        return [{ span: call.span, message, why, help }];
      }
      if (call.arguments.every(({ generator }) => isFixed(generator))) return [];
      return [{ span: call.span, message: "this call's arguments are random", help: 'Use fixed values or `unique`.' }];
    }),
    ...expectations.flatMap(({ expect, span }) => {
      if (expect.kind === 'history') {
        if (expect.criterion !== 'convergent') return [];
        const why = '`convergent` compares the final reads after all updates have arrived, but explored messages may never arrive.';
        return [{ span, message: "`convergent` can't be explored", why, help: 'Check it in a `scenario`.' }];
      }
      if (expect.kind !== 'violated') return [];
      const protocol = system.protocols[system.deployments[expect.deployment]?.protocol ?? -1];
      if (!protocol || isChecked(protocol, expect.property, exploration)) return [];
      const why = 'This property depends on timing, and explored messages may be delayed indefinitely.';
      return [
        {
          span,
          message: `\`${expect.property}\` can't be explored`,
          why,
          help: 'Explore with `liveness: true`, or check it in a `scenario`.',
        },
      ];
    }),
  ].map((refusal) => ({ code: 'DS1090', severity: 'error', ...refusal }));
}

/** With more nodes, even building the first state takes too long. */
const maxNodes = 1_000;

function refusedSize(system: System, { nameSpan }: Exploration): Refusal[] {
  const count = membersOf(system).length;
  if (count <= maxNodes) return [];
  const message = `${formatCount(count)} nodes are too many to try every run`;
  return [{ span: nameSpan, message, help: 'Explore a smaller system: three nodes are a good start.' }];
}

/** Whether the exploration checks the property, or the asserts of the function, with this name. */
function isChecked(protocol: ProtocolCode, name: string, { duration, liveness, rules }: Exploration): boolean {
  const { invariants, persistences, functions, eventualities, responses } = protocol;
  return [
    ...invariants,
    ...(rules?.invariants ?? []),
    ...persistences.filter(({ after }) => duration !== null || after === null),
    ...functions,
    ...(liveness ? [...eventualities, ...responses] : []),
  ].some((each) => each.name === name);
}

function refusedBudget(budget: Budget, exploration: Exploration): Refusal[] {
  if (budget.kind === 'partition' && budget.delays && tracksLosses(exploration)) {
    const message = "a `partition` with `delays` can't be explored together with `duration`, `liveness`, `instant` or `in_flight` yet";
    const why = 'In such an exploration, a partition loses messages and never holds them back.';
    return [{ span: budget.span, message, why, help: 'Use `chaos` in a `scenario`, or explore under a fault model without `delays`.' }];
  }
  if (budget.kind === 'outage' && budget.count > 0 && budget.loses !== undefined) {
    const message = "an `outage` that loses data can't be explored yet";
    const why = 'In an exploration, the nodes of a failed zone keep their disks, so a proof would leave out the data loss.';
    const help = `Explore with \`crash … with (loses: ${budget.loses})\` for the nodes of the zone, or use \`chaos\` in a \`scenario\`.`;
    return [{ span: budget.span, message, why, help }];
  }
  return [];
}

/** `adversary: written` needs an adversary. */
function refusedByzantine(system: System, exploration: Exploration, budgets: readonly Budget[]): Refusal[] {
  const byzantineCount = budgets.reduce((sum, budget) => sum + (budget.kind === 'byzantine' ? budget.count : 0), 0);
  if (byzantineCount === 0 || exploration.adversary !== 'written') return [];
  const written = adversariesOf(system, exploration);
  if (written.length === 0) {
    const help = 'Write one (`adversary Name for Protocol { … }`), or explore with `adversary: any`.';
    return [{ span: exploration.nameSpan, message: 'no protocol of this system has an `adversary`', help }];
  }
  const spying = written.flatMap((each) => findHonestRead(each) ?? []);
  if (spying[0]) {
    const why = "The explorer takes each step from the state of one node alone, so it can't show an adversary that of the others.";
    const help = 'Run this adversary in a `scenario`, or explore with `adversary: any`, which tries every message that it could send.';
    return [
      {
        ...locatorFor(system, exploration.nameSpan)(spying[0]),
        message: "an adversary that reads the state of honest members can't be explored",
        why,
        help,
      },
    ];
  }
  const colluding = byzantineCount > 1 && written.find((each) => builtinsReadBy(each).has('byzantine'));
  if (!colluding) return [];
  const help = 'Explore with one Byzantine node.';
  return [{ span: colluding.nameSpan, message: "colluding adversaries can't be explored yet", help }];
}

/** Refuses features that affect timing. In an exploration, clocks never stop, and nodes and links are never busy. */
function refusedTimes(system: System, { nameSpan }: Exploration): Refusal[] {
  const members = new Set(membersOf(system));
  const why = 'An exploration assumes that clocks keep running, and that every message is handled within the delay that `timing` allows.';
  const help = 'Remove it from the system that you explore, or remove the `duration`.';
  const refused = (span: Span, what: string): Refusal => ({
    span,
    message: `${what} can't be explored together with a \`duration\``,
    why,
    help,
  });
  const runs = system.groups.filter((_, group) => system.nodes.some((node, at) => node.group === group && members.has(at)));
  const narrow = system.network.classes.find(({ bandwidth }) => bandwidth !== null);
  return [
    ...runs.flatMap(({ attributes, nameSpan: span }) => (attributes.cpu ? [refused(span, 'queueing at nodes (`cpu`)')] : [])),
    ...(usesCores(system) ? [refused(nameSpan, 'queueing at nodes (`signatures`, or the `cpu` of payloads and messages)')] : []),
    ...(accessOf(system).isLimited ? [refused(nameSpan, 'queueing at nodes (`uplink`, `downlink`)')] : []),
    ...(system.network.classes.some(({ slowStart }) => slowStart) ? [refused(nameSpan, '`slow_start`')] : []),
    ...(narrow ? [refused(narrow.span ?? nameSpan, 'queueing on links (`bandwidth`)')] : []),
  ];
}

function refusedProtocol(system: System, deployment: Deployment, exploration: Exploration, budgets: readonly Budget[]): Refusal[] {
  const protocol = system.protocols[deployment.protocol];
  if (deployment.over !== undefined) {
    const why = 'The explorer sends messages over links, and knows no connections.';
    const help = 'Run a scenario with many seeds, or explore the protocol in a system without `over`.';
    return [{ span: deployment.nameSpan, message: "a protocol that runs `over` another can't be explored", why, help }];
  }
  if (protocol?.isExternal) {
    const why = "The explorer must save and compare the states of all nodes, and it can't see those of a program.";
    return [{ span: deployment.nameSpan, message: "an external protocol can't be explored", why, help: 'Run a scenario with many seeds.' }];
  }
  return protocol ? refusedCode(system, protocol, locatorFor(system, deployment.nameSpan), exploration, budgets) : [];
}

/** An adversary can call the functions of its protocol, and use their draws in other ways than the protocol does. */
function refusedAdversary(system: System, adversary: AdversaryCode, exploration: Exploration, budgets: readonly Budget[]): Refusal[] {
  const protocol = system.protocols.find(({ name }) => name === adversary.protocol);
  const at = locatorFor(system, exploration.nameSpan);
  if (!protocol || refusedCode(system, protocol, at, exploration, budgets).length > 0) return [];
  const handlers = [...adversary.handlers, ...protocol.handlers];
  return refusedCode(
    system,
    { ...adversary, handlers, functions: [...adversary.functions, ...protocol.functions] },
    at,
    exploration,
    budgets,
  );
}

type Locator = (span: Span) => Pick<Refusal, 'span' | 'labels'>;

/** Code in another file is reported at the line that brings it into the system. */
function locatorFor({ uri }: System, importing: Span): Locator {
  return (span) => (span.uri === uri ? { span } : { span: importing, labels: [{ span, message: 'here' }] });
}

function refusedCode(
  system: System,
  protocol: NodeCode & { readonly name: string },
  at: Locator,
  { duration, liveness }: Exploration,
  budgets: readonly Budget[],
): Refusal[] {
  const hasClock = duration !== null;
  const found: Refusal[] = [];
  const [remoteCall] = remoteCalls(protocol);
  if (remoteCall) {
    const message = `\`${displayName(protocol)}\` calls an operation on another node, which can't be explored yet`;
    const why = 'The explorer supports calls between protocols only on the same node.';
    found.push({ ...at(remoteCall), message, why, help: 'Send the other node a message, and let it call the operation itself.' });
  }
  for (const { span } of payloadsMadeBy(protocol).slice(0, 1)) {
    const message = `\`${displayName(protocol)}\` calls \`payload\` in a handler, which can't be explored`;
    const why = 'Each such value is new, so equal states would never be recognized.';
    found.push({ ...at(span), message, why, help: 'Pass the payload in a `call`, or declare the message `with (payload: …)`.' });
  }
  const clockRead = findNeededClock(protocol);
  if (clockRead && !hasClock) {
    const why = 'The protocol depends on the clock, and an exploration without a `duration` does not model time.';
    const help = 'Give the exploration a `duration`, such as `duration: 500ms`.';
    found.push({
      ...at(clockRead.span),
      message: `\`${displayName(protocol)}\` reads \`${clockRead.name}\`, so the exploration needs a \`duration\``,
      why,
      help,
    });
  }
  const refusing = refusingNeededBy(protocol, system);
  const outage = budgets.find(({ kind }) => kind === 'outage');
  if (refusing && (outage || liveness)) {
    const other = liveness ? 'liveness' : outage?.kind;
    const message = `\`${displayName(protocol)}\` reads \`refusing\`, which can't be explored together with \`${other}\` yet`;
    const why = 'An exploration tracks `refusing` only for crashes of single nodes, and only for safety properties.';
    found.push({ ...at(refusing), message, why, help: 'Explore under a fault model in which nodes only crash.' });
  }
  // Code that reads the clock can only be explored with one, so its draws are judged by the rules that will then apply.
  const isTimed = hasClock || Boolean(clockRead);
  const [drawn] = isTimed ? drawsThatMatterInTime(protocol) : drawsThatMatter(protocol);
  if (drawn) {
    const why = 'It has too many possible values. It can be explored only as the delay of a timer, or directly in a comparison.';
    const help = isTimed ? 'Draw a whole number or a time: `random(1..6)`, `random(5ms..10ms)`.' : 'Draw a whole number: `random(1..6)`.';
    found.push({ ...at(drawn.span), message: `\`${displayName(protocol)}\` uses a random real number or time`, why, help });
  }
  return found;
}

/** The calls of a used protocol's operations that name a target node. */
function remoteCalls(code: NodeCode): readonly Span[] {
  return statementsOf(code, 'call-used').flatMap((call) => ('target' in call && call.target !== null ? [call.span] : []));
}
