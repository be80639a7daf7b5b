import type { Finding } from '../../../findings/finding.ts';
import { joined } from '../../../findings/words/grammar.ts';
import type { Expression } from '../../../language/model/code.ts';
import type { Metric } from '../../../language/model/metric.ts';
import type { Expectation, Scenario } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';
import { metricText } from '../../../language/model/text/metric-text.ts';
import type { Value } from '../../../language/model/values.ts';
import { walkExpression } from '../../../language/model/walk.ts';
import { constantsOf, evaluated, keyOf } from '../../facts/ranges/conditions.ts';
import { anyTruth, cutAt, either, type NumberRange, type TruthRange, truth } from '../../facts/ranges/range.ts';
import { contentsOf } from '../lint/contents.ts';
import { cannotBeViolated } from '../lint/vacuous.ts';
import { type MetricRange, rangeOf } from './metric-ranges.ts';

/**
 * DS3801: an expectation on metrics is true in every run. DS3802: it is true in no run. Both are found by interval
 * analysis, with the range of each metric split at the numbers that it is compared with.
 */
export function trivialExpectations(system: System): Finding[] {
  return system.scenarios.flatMap((scenario) =>
    scenario.expectations.flatMap((expectation) => {
      const { expect } = expectation;
      if (expect.kind === 'metric') return judged(expect.condition, expectation, scenario, system);
      return expect.kind === 'violated' ? inviolable(expect, expectation, system) : [];
    }),
  );
}

function judged(condition: Expression, expectation: Expectation, scenario: Scenario, system: System): Finding[] {
  const { text, span } = expectation;
  const metrics = metricsOf(condition, system, scenario);
  const { yes, no, unmeasured } = answers(condition, metrics, constantsOf(scenario, system));
  if (yes && no) return [];
  const facts = [...metrics.values()].map(({ metric, words }) => `\`${metricText(metric)}\` is ${words}`);
  const because = facts.length > 0 ? joined(facts) : 'it measures nothing';
  const help = 'Compare with a limit that a run can reach, or make sure that what it measures happens.';
  if (!yes) return [reportNeverTrue(expectation, because, help)];
  return [
    {
      code: 'DS3801',
      severity: 'warning',
      span,
      message: `\`${text}\` can't fail: ${because}.`,
      why: 'An expectation that is always true tests nothing.',
      help: [...metrics.values()].find(({ help }) => help)?.help ?? 'Compare with a limit that a run can miss, or remove the expectation.',
      ...(unmeasured
        ? { notes: ['It fails only if there is nothing to measure. To check that calls are answered, write `expect throughput(…) > 0/s`.'] }
        : {}),
    },
  ];
}

/** DS3802 for `expect violated(P)`, if P is a property that always holds or a function without assertions. */
function inviolable(expect: Expectation['expect'] & { readonly kind: 'violated' }, expectation: Expectation, system: System): Finding[] {
  const protocol = system.protocols[system.deployments[expect.deployment]?.protocol ?? -1];
  if (protocol === undefined) return [];
  const temporal = [...protocol.eventualities, ...protocol.responses, ...protocol.persistences];
  const invariant = [...protocol.invariants, ...protocol.responses, ...protocol.persistences].find(({ name }) => name === expect.property);
  const asserting = protocol.functions.find(({ name }) => name === expect.property);
  let because: string;
  let place: Finding['labels'];
  if (invariant) {
    if (!cannotBeViolated(invariant, protocol)) return [];
    because = `\`${invariant.name}\` can't fail`;
    place = [{ span: invariant.nameSpan, message: 'always true' }];
  } else if (asserting) {
    const asserts = contentsOf(asserting.body).statements.some(({ kind }) => kind === 'assert');
    if (asserts || temporal.some(({ name }) => name === expect.property)) return [];
    because = `\`${asserting.name}\` has no \`assert\``;
    place = [{ span: asserting.nameSpan, message: 'has no `assert`' }];
  } else return [];
  const help = 'Expect a property that a run can break, or remove the expectation.';
  return [{ ...reportNeverTrue(expectation, because, help), labels: place }];
}

function reportNeverTrue({ text, span }: Expectation, because: string, help: string): Finding {
  const message = `\`${text}\` can never be true: ${because}.`;
  return { code: 'DS3802', severity: 'warning', span, message, why: 'The scenario always fails, whatever the system does.', help };
}

interface MetricOf extends MetricRange {
  readonly metric: Metric;
}

function metricsOf(condition: Expression, system: System, scenario: Scenario): Map<string, MetricOf> {
  const metrics = new Map<string, MetricOf>();
  walkExpression(condition, (expression) => {
    if (expression.kind !== 'metric') return;
    const { metric } = expression;
    metrics.set(keyOf(metric), { metric, ...rangeOf(metric, system, scenario) });
  });
  return metrics;
}

/** The most combinations of interval pieces that are evaluated. */
const maxPieces = 400;

function answers(
  condition: Expression,
  metrics: ReadonlyMap<string, MetricOf>,
  constants: ReadonlyMap<string, readonly Value[]>,
): TruthRange {
  const points: number[] = [];
  walkExpression(condition, (expression) => {
    const range = expression.kind === 'literal' || expression.kind === 'constant' ? evaluated(expression, new Map(), constants) : null;
    if (range?.kind === 'number' && range.low === range.high && Number.isFinite(range.low)) points.push(range.low);
  });
  let pieces: ReadonlyMap<string, NumberRange>[] = [new Map()];
  const cuts = [...metrics].map(([key, { range }]) => ({ key, parts: cutAt(range, points), range }));
  const affordable = cuts.reduce((product, { parts }) => product * Math.max(1, parts.length), 1) <= maxPieces;
  for (const { key, parts, range } of cuts) {
    const parted = affordable && parts.length > 0 ? parts : [range];
    pieces = pieces.flatMap((piece) => parted.map((part) => new Map([...piece, [key, part]])));
  }
  return pieces
    .map((piece) => evaluated(condition, piece, constants))
    .map((value) => (value.kind === 'truth' ? value : anyTruth))
    .reduce(either, truth(false, false));
}
