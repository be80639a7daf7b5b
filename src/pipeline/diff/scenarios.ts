/* Compares what scenarios, explorations and workloads test. Nothing is run, so an edit that may test less counts as worse. */

import { isSpan, type Span } from '../../base/source.ts';
import type { Versions } from '../../base/versions.ts';
import { onOneLine } from '../../findings/words/grammar.ts';
import { faultActionWords } from '../../language/model/builtins/fault-actions.ts';
import type { Expression } from '../../language/model/code.ts';
import { conjuncts } from '../../language/model/conjuncts.ts';
import { EvaluationError, evaluate } from '../../language/model/evaluate/evaluate.ts';
import type { Exploration } from '../../language/model/exploration.ts';
import { fingerprintOf } from '../../language/model/fingerprint.ts';
import type { Expectation, FaultAction, Scenario } from '../../language/model/scenario.ts';
import { hasCount } from '../../language/model/scenario.ts';
import type { Type } from '../../language/model/types.ts';
import type { Value } from '../../language/model/values.ts';
import type { Workload, WorkloadCall } from '../../language/model/workload.ts';
import { fitted, type LocalChange } from './change.ts';
import type { Side, SystemMatch } from './system-match.ts';

/** The attributes of which a higher value tests more. */
const limits: readonly string[] = ['duration', 'seeds', 'timeouts', 'crashes', 'partitions', 'pauses', 'duplicates', 'states'];

/** The parts that are compared one by one, or not at all. */
const separate: readonly string[] = ['name', 'span', 'nameSpan', 'faults', 'actions', 'calls', 'expectations', 'measures', 'vary'];

/** These say how an expression is written, not what it means. */
const spellings: readonly string[] = ['inlines', 'hasPercentSign'];

export function scenarioChanges(match: SystemMatch): LocalChange[] {
  const { old, now } = match.systems;
  const comparison = new TestComparison(match);
  const changesIn = <Test extends Scenario | Exploration | Workload>(
    list: 'scenarios' | 'explorations' | 'workloads',
    tests: Versions<readonly Test[]>,
    lossesOf: (test: Versions<Test>) => string[],
  ): LocalChange[] => {
    const partners = new Map(tests.old.map((before, index) => [before, tests.now[match.partner('old', list, index) ?? -1]]));
    const covers = (before: Test, after: Test | undefined): boolean =>
      after !== undefined && lossesOf({ old: before, now: after }).length === 0;
    const weakened = tests.old.filter((before) => !covers(before, partners.get(before)));
    const lost =
      list === 'workloads'
        ? unreplaced(weakened, tests.now, partners, covers)
        : weakened.filter((before) => !tests.now.some((other) => covers(before, other)));
    return lost.map((before): LocalChange => {
      const after = partners.get(before);
      const losses = after && lossesOf({ old: before, now: after });
      const noun = list.slice(0, -1);
      const text = losses
        ? `The ${noun} \`${after.name}\` may test less: ${losses.join('; ')}`
        : `The ${noun} \`${before.name}\` was deleted`;
      return { effect: 'worse', kind: 'declaration', text, span: after?.span ?? now.nameSpan };
    });
  };
  return [
    ...changesIn('scenarios', { old: old.scenarios, now: now.scenarios }, (test) => comparison.ofTest(test)),
    ...changesIn('explorations', { old: old.explorations, now: now.explorations }, (test) => comparison.ofTest(test)),
    ...changesIn('workloads', { old: old.workloads, now: now.workloads }, (test) => comparison.ofWorkload(test)),
  ];
}

/** Workloads add up, so a new one can replace only one old one, and only if renaming has made their pairing ambiguous. */
function unreplaced<Test extends { readonly name: string }>(
  weakened: readonly Test[],
  all: readonly Test[],
  partners: ReadonlyMap<Test, Test | undefined>,
  covers: (before: Test, after: Test) => boolean,
): Test[] {
  const renamed = [...partners].flatMap(([before, after]) => (after && after.name !== before.name ? [before] : []));
  const taken = [...partners].flatMap(([before, after]) => (after?.name === before.name ? [after] : []));
  // `fitted` keeps earlier items matched, so whatever is left over is also worse than its own partner.
  const old = renamed.toSorted((a, b) => Number(weakened.includes(a)) - Number(weakened.includes(b)));
  const { deleted } = fitted({ old, now: all.filter((each) => !taken.includes(each)) }, covers);
  return weakened.filter((before) => !renamed.includes(before) || deleted.includes(before));
}

/** One conjunct of an `expect` line. If it limits a metric, `bound` is negated as needed so that a lower one demands more. */
interface Demand {
  readonly text: string;
  readonly content: unknown;
  readonly bound: number;
  readonly isStrict: boolean;
}

class TestComparison {
  constructor(private readonly match: SystemMatch) {}

  ofTest(test: Versions<Scenario | Exploration>): string[] {
    const { old, now } = test;
    const demands = { old: this.demandsOf('old', old.expectations), now: this.demandsOf('now', now.expectations) };
    const implies = (after: Demand, before: Demand): boolean =>
      this.isSame(before.content, after.content) &&
      (after.bound < before.bound || (after.bound === before.bound && (after.isStrict || !before.isStrict)));
    const unmet = new Set(demands.old.filter((before) => !demands.now.some((after) => implies(after, before))).map(({ text }) => text));
    const actionsOf = (each: Scenario | Exploration): readonly FaultAction[] => ('actions' in each ? each.actions : []);
    const actions = fitted({ old: actionsOf(old), now: actionsOf(now) }, (before, after) => this.isSame(before, after));
    const repairs = actions.added.filter(({ action }) => faultActionWords[action.kind].ends !== undefined);
    const calls = fitted({ old: old.calls, now: now.calls }, (before, after) => this.isSame(before, after));
    return [
      ...[...unmet].map((text) => `\`${onOneLine(text)}\` was weakened or deleted`),
      ...[...actions.deleted, ...calls.deleted].map(({ span }) => `${this.source('old', span)} was changed or deleted`),
      ...(actions.deleted.length > 0 ? [] : repairs).map(({ span }) => `${this.source('now', span)} ends a fault`),
      ...this.attributeLosses(test),
    ];
  }

  ofWorkload({ old, now }: Versions<Workload>): string[] {
    const calls = fitted(
      { old: old.calls, now: now.calls },
      (before, after) =>
        this.isSame({ ...before, rate: before.rate === null }, { ...after, rate: after.rate === null }) &&
        (after.rate ?? 0) >= (before.rate ?? 0),
    );
    return [
      ...(now.clients.length < old.clients.length ? [`it has ${now.clients.length} clients instead of ${old.clients.length}`] : []),
      ...calls.deleted.map(({ span }) => `${this.source('old', span)} was changed or deleted`),
    ];
  }

  private attributeLosses({ old, now }: Versions<Scenario | Exploration>): string[] {
    const after = new Map<string, unknown>(Object.entries(now));
    // In a longer run, it is easier to count enough events.
    const counts = now.expectations.some(hasCount);
    const changed = Object.entries({
      rules: undefined,
      deployments: undefined,
      takeovers: undefined,
      warm_up: undefined,
      probe_interval: undefined,
      measure_from: undefined,
      ...old,
    }).flatMap(([name, before]: [string, unknown]) => {
      const value = after.get(name);
      if (separate.includes(name) || this.isSame({ [name]: before }, { [name]: value })) return [];
      if (name === 'rules') return ['its constraints, invariants, instant messages, timer budgets or fairness have changed'];
      if (!limits.includes(name) || typeof before !== 'number' || typeof value !== 'number') return [`its \`${name}\` has changed`];
      return value < before ? [`its \`${name}\` is lower`] : name === 'duration' && counts ? ['it has more time to reach its counts'] : [];
    });
    const [lines = [], linesNow = []] = [old, now].map((each) => ('vary' in each ? each.vary : []));
    const keepsValues = lines.every(({ name, values }, at) => {
      const kept = new Set((linesNow.find((line) => line.name === name) ?? linesNow[at])?.values.map(fingerprintOf));
      return values.every((value) => kept.has(fingerprintOf(value)));
    });
    const ranges = [lines, linesNow].map((each) => each.find(({ range }) => range)?.range);
    // A search passes if its lowest rate holds.
    const [least = 0, leastNow = least] = ranges.map((range) => range?.min);
    const isSameKind = ranges.filter(Boolean).length !== 1;
    const isSameModel = old.faults === null || this.match.id('old', 'faultModels', old.faults) === now.faults;
    return [
      ...changed,
      ...(keepsValues ? [] : ['its `vary` has lost values']),
      ...(isSameKind ? [] : ['only one version searches for the largest rate']),
      ...(leastNow < least ? ['its search starts at a lower rate'] : []),
      ...(isSameModel ? [] : ['it has a different fault model']),
    ];
  }

  private demandsOf(side: Side, expectations: readonly Expectation[]): Demand[] {
    return expectations.flatMap(({ text: condition, expect, isGoal }) => {
      const text = `${isGoal ? 'requires' : 'expect'} ${condition}`;
      const whole = (content: unknown): Demand => ({ text, content, bound: 0, isStrict: false });
      if (expect.kind === 'history')
        return [whole({ ...expect, specification: this.match.systems[side].specifications[expect.specification]?.operations })];
      if (expect.kind !== 'metric') return [whole(expect)];
      return conjuncts(expect.condition).map((part) => {
        if (part.kind !== 'binary' || !['<', '<=', '>', '>='].includes(part.operator)) return whole(part);
        const [left, right] = [this.numberOf(side, part.left), this.numberOf(side, part.right)];
        const [metric, limit] = right === null ? [part.right, left] : [part.left, right];
        if (limit === null) return whole(part);
        const isUpper = part.operator.startsWith('<') === (right !== null);
        return { text, content: { metric, isUpper }, bound: isUpper ? limit : -limit, isStrict: part.operator.length === 1 };
      });
    });
  }

  private numberOf(side: Side, expression: Expression): number | null {
    try {
      const value = evaluate(expression, { constant: (name) => this.constant(side, name) });
      return typeof value === 'number' ? value : null;
    } catch (error) {
      if (error instanceof EvaluationError) return null;
      throw error;
    }
  }

  private constant(side: Side, wanted: unknown) {
    return this.match.systems[side].constants.findLast(({ name }) => name === wanted)?.value;
  }

  private source(side: Side, span: Span): string {
    return `\`${onOneLine(this.match.versions[side].textOf(span))}\``;
  }

  /** A line is the same if it still names the same nodes, or still the same positions in their groups. */
  private isSame(old: unknown, now: unknown): boolean {
    return [true, false].some((byPosition) => this.canonical('old', old, byPosition) === this.canonical('now', now, byPosition));
  }

  /** JSON without source text, in which constants have their values and every reference is the same in both versions. */
  private canonical(side: Side, content: unknown, byPosition: boolean): string {
    const { match } = this;
    const system = match.systems[side];
    const nodesKey = (nodes: readonly number[]): string[] =>
      [...Map.groupBy(nodes, (node) => system.nodes[node]?.group ?? -1)]
        .map(([group, own]) => {
          const ids = own.map((node) => (byPosition ? system.nodes[node]?.position : match.id(side, 'nodes', node)));
          return `${match.id(side, 'groups', group)}: ${own.length === system.groups[group]?.size ? 'all' : ids.sort()}`;
        })
        .sort();
    const typed = (value: Value, type: Type | undefined): unknown => {
      if (type?.kind === 'Node' && typeof value === 'number') return nodesKey([value]);
      if (type === undefined || !('of' in type) || typeof value !== 'object' || value === null || !('items' in value)) return value;
      return type.kind === 'Set' && type.of.kind === 'Node'
        ? nodesKey(value.items as number[])
        : value.items.map((item) => typed(item, type.of));
    };
    const withTypedArguments = (call: WorkloadCall): unknown => {
      const protocol = system.protocols[system.deployments[call.deployment]?.protocol ?? -1];
      const fields = protocol?.operations.find(({ name }) => name === call.operation)?.fields;
      const values = call.arguments.map(({ name, generator }) => [
        name,
        generator.kind === 'constant' ? typed(generator.value, fields?.find((field) => field.name === name)?.type) : generator,
      ]);
      return { ...call, arguments: values };
    };
    return JSON.stringify(content, (key, value: unknown) => {
      if (isSpan(value) || spellings.includes(key) || key === 'hides' || (key === 'text' && typeof value === 'string')) return undefined;
      if (typeof value === 'number') {
        if (key === 'adversary')
          return JSON.stringify(system.adversaries[value]?.handlers, (name, part) =>
            isSpan(part) || spellings.includes(name) ? undefined : part,
          );
        return key === 'deployment' || key === 'zone' || key === 'service' ? match.id(side, `${key}s`, value) : value;
      }
      if (Array.isArray(value)) {
        if (key === 'sides') return value.map(nodesKey).sort();
        return ['nodes', 'from', 'to', 'clients', 'targets', 'replicas'].includes(key) && value.every(Number.isInteger)
          ? nodesKey(value)
          : value;
      }
      if (typeof value !== 'object' || value === null) return value;
      const { kind, name } = value as { readonly kind?: unknown; readonly name?: unknown };
      if (key === 'metric' && !('metric' in value) && !('type' in value)) return { ...value, of: undefined, name: undefined };
      if (kind === 'constant' && name !== undefined) return { constant: this.constant(side, name) ?? name };
      if (kind === 'literal' && 'value' in value && 'type' in value) return { constant: typed(value.value as Value, value.type as Type) };
      if ('operation' in value && 'arguments' in value && 'deployment' in value) return withTypedArguments(value as WorkloadCall);
      if (kind !== 'group' && kind !== 'zone') return value;
      const index = system[`${kind}s`].findIndex((each) => each.name === name);
      return `${kind} ${match.id(side, `${kind}s`, index)}`;
    });
  }
}
