import type { Span } from '../../../base/source.ts';
import { uniqueBy } from '../../../base/unique-by.ts';
import { durationLiteral, formatCount, formatDuration, formatRate } from '../../../base/units.ts';
import type { Fix } from '../../../findings/finding.ts';
import { Attributes, allRead, checked } from '../attributes.ts';
import type { Bounds } from '../bounds.ts';
import { bounds } from '../bounds.ts';
import { explorationAttributes, scenarioAttributes } from '../builtins/attributes.ts';
import type { Expression } from '../code.ts';
import type { Exploration } from '../exploration.ts';
import type { Figure } from '../figure.ts';
import type { RateRange } from '../load-search.ts';
import { isLoadSearch } from '../load-search.ts';
import { listGoalsOf } from '../measured-goal.ts';
import { LinkFinder } from '../network/link-finder.ts';
import { type Expectation, type FaultAction, measuresService, type Scenario, type ScenarioCall, type VariedConstant } from '../scenario.ts';
import { spanKey } from '../span-key.ts';
import type { Deployment, FaultModel, Network } from '../system.ts';
import type { ExpectationCode, ScenarioCode, VaryCode } from '../system-code.ts';
import { nodesOf } from '../value-operations.ts';
import { countVariedValues, listVariedValues, maxVariedValues } from '../varied-values.ts';
import { someExpression } from '../walk.ts';
import { expandActions, reportIdleRecoveries } from './actions.ts';
import { chooseCallers } from './chosen-callers.ts';
import type { ExpandContext } from './context.ts';
import { expandScenarioCall } from './deployments.ts';
import { expandRules } from './exploration-rules.ts';
import { expandWhen } from './fault-states.ts';
import { scenarioReplicas } from './sharding.ts';

/** Used only if the duration is missing or invalid, which is reported as an error. */
const defaultDuration = 10_000_000_000;

const maxRateFactor: number = 1e9;

/** Expands the scenarios in declared order. Actions that cannot be evaluated are dropped, and a finding explains why. */
export function expandScenarios(
  context: ExpandContext,
  faultModels: readonly FaultModel[],
  deployments: readonly Deployment[],
  network: Network,
): Scenario[] {
  const links = new LinkFinder(network, context.nodes.length);
  return context.code.scenarios.map((code) => expandScenario(context, code, faultModels, deployments, links));
}

function expandScenario(
  context: ExpandContext,
  code: ScenarioCode,
  faultModels: readonly FaultModel[],
  deployments: readonly Deployment[],
  links: LinkFinder,
): Scenario {
  const attributes = new Attributes(context, scenarioAttributes, code.attributes);
  const {
    duration: written,
    seeds,
    seed,
    replicas: asked,
    workloads,
    delays,
    schedule,
    deployments: started,
    takeovers,
    warm_up,
    probe_interval,
    measure_from,
    ...unread
  } = attributes.values();
  allRead(unread);
  const duration = written ?? defaultDuration;
  if (written !== null && measure_from !== null) {
    const beforeEnd: Bounds = { allowed: `less than the \`duration\` of ${formatDuration(written)}`, holds: (time) => time < written };
    checked(context, 'measure_from', measure_from, beforeEnd, attributes.valueSpan('measure_from')!, { kind: 'Duration' });
  }
  const replicas = asked && scenarioReplicas(context, nodesOf(asked) ?? [], attributes.valueSpan('replicas') ?? code.span, deployments);
  const actions = code.actions.flatMap((action) => expandActions(context, action, links, deployments));
  reportIdleRecoveries(context, actions);
  const calls = code.calls.map((call) => expandScenarioCall(context, call, deployments)).filter((call) => call !== null);
  for (const action of [...uniqueBy(actions, ({ span }) => spanKey(span)), ...calls]) {
    if (action.at < duration) continue;
    context.report(
      'DS2010',
      'warning',
      action.span,
      `This never happens: it is planned for ${formatDuration(action.at)}, but \`${code.name}\` ends at ${formatDuration(duration)}.`,
      {
        help: 'Move it to an earlier time, or make the scenario longer.',
        fixes: lengthen(attributes, action),
        numbers: { at: action.at, duration },
      },
    );
  }
  const goals = listGoalsOf(code, context.code).flatMap((goal) => expandExpectation(context, goal, deployments) ?? []);
  const expectations: Expectation[] = [
    ...code.expectations.flatMap((expectation) => expandExpectation(context, expectation, deployments) ?? []),
    ...goals.map((goal): Expectation => ({ ...goal, isGoal: true })),
  ];
  rejectProbedHistories(context, code.name, expectations);
  return {
    name: code.name,
    span: code.span,
    nameSpan: code.nameSpan,
    faults: faultsOf(code, faultModels),
    duration,
    seeds,
    ...(replicas ? { replicas } : {}),
    vary: expandGrid(context, code),
    // A stable sort: actions at the same time stay in the order written.
    actions: [...actions].sort((a, b) => a.at - b.at),
    calls: [...calls].sort((a, b) => a.at - b.at),
    workloads,
    delays,
    ...(takeovers === 'none' && { takeovers }),
    ...(measure_from !== null && { measure_from }),
    ...(warm_up !== null && { warm_up }),
    ...(probe_interval !== null && { probe_interval }),
    ...(started === 'affected' && { deployments: started }),
    schedule,
    seed,
    expectations,
    ...(code.measures && { measures: code.measures.flatMap((figure) => expandFigure(context, figure, deployments) ?? []) }),
  };
}

/** The probes of a service write values that no history contains, so reads of them would look like violations. Goals get a run of their own. */
function rejectProbedHistories(context: ExpandContext, name: string, expectations: readonly Expectation[]): void {
  const history = expectations.find(({ expect }) => expect.kind === 'history');
  if (
    history === undefined ||
    !expectations.some(({ expect, isGoal }) => !isGoal && expect.kind === 'metric' && measuresService(expect.condition))
  )
    return;
  context.report('DS2001', 'error', history.span, `\`${name}\` can't both check a history and measure a service.`, {
    why: 'dsys measures a service by writing probe values, and reads of those values would break the history.',
    help: 'Put one of the two in an `expect` line of a scenario of its own.',
  });
}

/** Explorations in declared order. */
export function expandExplorations(
  context: ExpandContext,
  faultModels: readonly FaultModel[],
  deployments: readonly Deployment[],
  scenarios: readonly Scenario[],
): Exploration[] {
  return context.code.explorations.map((code) => {
    const {
      timeouts,
      duration,
      step,
      crashes,
      partitions,
      pauses,
      duplicates,
      adversary,
      liveness,
      states,
      hunt,
      seed,
      waypoints,
      abstraction,
      ...unread
    } = new Attributes(context, explorationAttributes, code.attributes).values();
    allRead(unread);
    const exploration: Exploration = {
      name: code.name,
      span: code.span,
      nameSpan: code.nameSpan,
      faults: faultsOf(code, faultModels),
      timeouts,
      duration,
      step,
      crashes,
      partitions,
      pauses,
      duplicates,
      adversary,
      liveness,
      states,
      hunt,
      seed,
      waypoints,
      abstraction,
      from: null,
      calls: code.calls.flatMap((written) => {
        const call = expandScenarioCall(context, written, deployments);
        return call && written.follows ? { ...call, follows: true } : (call ?? []);
      }),
      expectations: code.expectations.flatMap((expectation) => expandExpectation(context, expectation, deployments) ?? []),
      ...(code.rules && { rules: expandRules(context, code.rules, deployments) }),
    };
    const from = scenarios.find(({ name }) => name === code.from);
    return from ? startingFrom(from, exploration) : exploration;
  });
}

/** The written calls and limits of an exploration apply after the scenario, so they are added to those of the scenario. */
function startingFrom(scenario: Scenario, exploration: Exploration): Exploration {
  const actions = scenario.actions.filter(({ at }) => at < scenario.duration);
  const calls = scenario.calls.filter(({ at }) => at < scenario.duration);
  const { timeouts, crashes, duplicates, rules } = exploration;
  const fired = actions.flatMap(({ action }) => (action.kind === 'fire' ? action.nodes.map(() => action.timer) : []));
  const others = fired.filter((timer) => !rules?.timeouts.some(({ name }) => name === timer)).length;
  const perTimer = rules?.timeouts.map((each) =>
    each.count === null ? each : { ...each, count: each.count + fired.filter((timer) => timer === each.name).length },
  );
  return {
    ...exploration,
    from: { ...scenario, actions, calls },
    calls: [...calls, ...exploration.calls],
    timeouts: others === 0 ? timeouts : (timeouts ?? 0) + others,
    ...(rules && perTimer && { rules: { ...rules, timeouts: perTimer } }),
    crashes: crashes === null ? null : crashes + actions.flatMap(({ action }) => (action.kind === 'crash' ? action.nodes : [])).length,
    duplicates: duplicates + actions.filter(({ action }) => action.kind === 'deliver' && action.again).length,
  };
}

function faultsOf({ faults }: Pick<ScenarioCode, 'faults'>, faultModels: readonly FaultModel[]): number | null {
  const index = faultModels.findIndex(({ name }) => name === faults);
  return index < 0 ? null : index;
}

/** A quick fix that extends the scenario to the end of the fault, or to twice its start time if it has no duration. */
function lengthen(attributes: Attributes<typeof scenarioAttributes>, timed: FaultAction | ScenarioCall): Fix[] {
  const { at } = timed;
  const span = attributes.valueSpan('duration');
  if (!span || !attributes.isLiteral('duration')) return [];
  const lasts = ('action' in timed && 'for' in timed.action ? timed.action.for : null) ?? at;
  const text = durationLiteral(at + lasts);
  return [{ title: `Set the duration to ${text}`, edits: [{ span, text }] }];
}

/** Reports DS2002 if the grid has too many cells. A search counts as one value. */
function expandGrid(context: ExpandContext, { vary }: ScenarioCode): VariedConstant[] {
  const lines = vary.flatMap((line) => expandVary(context, line) ?? []);
  const counts = lines.filter(({ range }) => !range).map(({ values }) => values.length);
  const cells = counts.reduce((product, count) => product * count, 1);
  if (cells <= maxVariedValues) return lines;
  const size = `${counts.map(formatCount).join(' × ')} = ${formatCount(cells)}`;
  const message = `These \`vary\` lines make ${size} cells, but at most ${formatCount(maxVariedValues)} can run.`;
  context.report('DS2002', 'error', lines.at(-1)!.span, message, { help: fewerValues, numbers: { vary: cells } });
  return [];
}

const fewerValues: string = 'Use fewer values, or split them over several scenarios.';

function expandVary(context: ExpandContext, code: VaryCode): VariedConstant | null {
  const { name, span } = code;
  const value = context.evaluate(code.values);
  if (typeof value === 'object' && value?.kind === 'range' && isLoadSearch(code)) {
    const { min, max } = value;
    return canSearch(context, value, span) ? { name, values: [], type: { kind: 'Rate' }, range: { min, max }, span } : null;
  }
  if (value === undefined || !canVary(context, countVariedValues(value), span)) return null;
  const values = listVariedValues(value) ?? [];
  const { type } = code.values;
  return { name, values, type: 'of' in type ? type.of : type, span };
}

/** The search bisects by factors, so it needs a lower end above 0. */
function canSearch(context: ExpandContext, { min, max }: RateRange, span: Span): boolean {
  if (min > 0 && min < max && max <= maxRateFactor * min) return true;
  const range = `${formatRate(min)} to ${formatRate(max)}`;
  const message = min >= max ? `There is nothing to search from ${range}.` : `A search can't go from ${range}.`;
  const help = min >= max ? 'Write a lower rate first, and then a higher one.' : 'Start above 0/s, and end at most a billion times higher.';
  context.report('DS2002', 'error', span, message, { help });
  return false;
}

/** Reports DS2002 if there are no values or too many. */
function canVary(context: ExpandContext, count: number, span: Span): boolean {
  if (count >= 1 && count <= maxVariedValues) return true;
  const most = formatCount(maxVariedValues);
  const message =
    count === 0 ? '`vary` has no values, so nothing runs.' : `\`vary\` has ${formatCount(count)} values, but at most ${most} can run.`;
  context.report('DS2002', 'error', span, message, {
    help: count === 0 ? 'Give it at least one value.' : fewerValues,
    numbers: { vary: count },
  });
  return false;
}

function expandExpectation(context: ExpandContext, code: ExpectationCode, deployments: readonly Deployment[]): Expectation | null {
  const { text, span, sideTexts } = code;
  switch (code.expect.kind) {
    case 'violated':
      return { text, span, expect: { kind: 'violated', property: code.expect.property, deployment: code.expect.run } };
    case 'reachable': {
      const when = expandWhen(context, { ...code.expect, after: null }, deployments);
      return when && { text, span, expect: { kind: 'reachable', deployment: when.deployment, condition: when.condition, text: when.text } };
    }
    case 'metric': {
      const condition = expandMetrics(context, code.expect.condition, deployments);
      return condition && { text, span, ...(sideTexts && { sideTexts }), expect: { kind: 'metric', condition } };
    }
    case 'history': {
      const { criterion, specification: name, negated } = code.expect;
      const specification = context.code.specifications.findIndex((candidate) => candidate.name === name);
      return specification < 0 ? null : { text, span, expect: { kind: 'history', criterion, specification, negated } };
    }
  }
}

function expandFigure(context: ExpandContext, figure: Figure, deployments: readonly Deployment[]): Figure | null {
  const value = expandMetrics(context, figure.value, deployments);
  return value && { ...figure, value };
}

function expandMetrics(context: ExpandContext, code: Expression, deployments: readonly Deployment[]): Expression | null {
  return someExpression(code, (part) => hasWrongShare(context, part)) ? null : chooseCallers(context, code, deployments);
}

/** Reports an impossible share in `time_to_reach`. */
function hasWrongShare(context: ExpandContext, part: Expression): boolean {
  if (part.kind !== 'metric' || !part.share) return false;
  const share = context.number(part.share);
  return share === undefined || !checked(context, 'share', share, bounds.share, part.share.span);
}
