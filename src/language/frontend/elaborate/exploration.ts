import { explorationAttributes } from '../../model/builtins/attributes.ts';
import type { ExplorationCode, ScenarioCallCode } from '../../model/system-code.ts';
import type { Exploration, ScenarioMember, TimedAction } from '../generated/ast.ts';
import { didYouMean, nearest } from '../suggestions.ts';
import { nameSpanOf, spanOf, spanOfProperty } from '../syntax.ts';
import { elaborateAttributes } from './attributes.ts';
import { elaborateExpectation } from './expectation.ts';
import { isRule, RulesElaborator } from './exploration-rules.ts';
import { namesIn } from './fault-states.ts';
import { faultsOf } from './scenario.ts';
import type { SystemContext } from './system-context.ts';
import { elaborateScenarioCall } from './workload.ts';

export function elaborateExploration(node: Exploration, system: SystemContext): ExplorationCode | null {
  const { scope, context } = system;
  const declaration = system.declare('exploration', 'scenario', node, system.scenarios, `explore ${node.name}`);
  const attributes = elaborateAttributes(node.attributes, explorationAttributes, 'an exploration', nameSpanOf(node), scope, context);
  const faults = faultsOf(node, system);
  const from = startOf(node, system);
  const calls = node.members.filter((member) => isCall(member)).map((member, at) => elaborateCall(member, at === 0, system));
  const rules = new RulesElaborator(system);
  for (const member of node.members) if (isRule(member)) rules.add(member);
  // Expectations are elaborated after the calls, because consistency criteria need to know all of them.
  const expectations = node.members.flatMap((member) => {
    if (member.$type !== 'Expect') return [];
    // In other explorations, `in_flight` can be a name of the protocol.
    const usesRules = node.members.some(isRule) || (member.condition && namesIn(member.condition).includes('in_flight'));
    const expectation = rules.violation(member) ?? elaborateExpectation(member, system, usesRules ? rules.inFlight : undefined);
    if (expectation?.expect.kind !== 'metric') return expectation ? [expectation] : [];
    refuseMeasuring(member, system);
    return [];
  });
  for (const member of node.members) {
    if (member.$type === 'Vary') refuse(member, "an exploration can't have a `vary`", 'Write one exploration for each value.', system);
    else if (member.$type === 'Measure') refuseMeasuring(member, system);
    else if (member.$type !== 'Expect' && !isRule(member) && !isCall(member)) {
      const help = 'Declare the faults in a `faults` model and explore `under` it. Each of them is then injected at every possible moment.';
      refuse(member, 'an exploration chooses its faults itself', help, system);
    }
  }
  if (!declaration) return null;
  const made = calls.filter((call) => call !== null);
  const code = {
    name: node.name,
    ...(from ? { from } : {}),
    faults,
    attributes,
    calls: made,
    expectations,
    span: spanOf(node),
    nameSpan: nameSpanOf(node),
  };
  return rules.code ? { ...code, rules: rules.code } : code;
}

function refuseMeasuring(line: ScenarioMember, system: SystemContext): void {
  const help = 'It tries every order of messages, however unlikely. Measure in a `scenario`.';
  refuse(line, "an exploration can't measure anything", help, system);
}

/** The scenario after `from`. */
function startOf(node: Exploration, system: SystemContext): string | null {
  if (!node.start) return null;
  const span = spanOfProperty(node, 'start');
  const names = [...system.scenarios].flatMap(([name, { kind }]) => (kind === 'scenario' ? [name] : []));
  const declaration = names.includes(node.start) && system.scenarios.get(node.start);
  if (declaration) {
    system.context.use(span, declaration);
    return node.start;
  }
  const advice = didYouMean(nearest(node.start, names), span, 'An exploration can start at the end of a `scenario` of its system.');
  system.context.error('DS1090', span, `there is no scenario \`${node.start}\` to start from`, advice);
  return null;
}

function isCall(member: ScenarioMember): member is TimedAction {
  return member.$type === 'TimedAction' && member.call !== undefined;
}

function elaborateCall(node: TimedAction, isFirst: boolean, system: SystemContext): ScenarioCallCode | null {
  const place = node.time ? spanOfProperty(node, 'time') : node.condition ? spanOfProperty(node, 'condition') : null;
  if (place) {
    system.context.error('DS1090', place, 'an exploration makes its calls at every possible moment', {
      help: 'Remove the time or condition before `call`.',
    });
  }
  if (node.call?.follows && isFirst) refuse(node, 'no call comes before this `then call`', 'Remove `then`.', system);
  const call = node.call && elaborateScenarioCall(node.call, null, spanOf(node), system);
  const fails = call?.attributes.find(({ name }) => name === 'fails');
  if (fails) system.context.error('DS1090', fails.span, 'an exploration counts no failed calls', { help: 'Remove `fails`.' });
  return call ? { ...call, when: null, ...(node.call?.follows && { follows: true }) } : null;
}

function refuse(member: ScenarioMember, message: string, help: string, system: SystemContext): void {
  system.context.error('DS1090', spanOf(member), message, { help });
}
