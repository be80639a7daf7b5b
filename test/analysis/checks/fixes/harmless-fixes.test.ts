import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { Facts } from '../../../../src/analysis/facts/facts.ts';
import { evaluateRequirement } from '../../../../src/analysis/rules/evaluate.ts';
import type { Finding } from '../../../../src/findings/finding.ts';
import type { Requirement } from '../../../../src/language/model/code.ts';
import type { Budget, Deployment, System } from '../../../../src/language/model/system.ts';
import type { CheckedSystem } from '../../../../src/pipeline/api.ts';
import { readFixtures } from '../../../support/fixture.ts';
import { isSoak, someOf } from '../../../support/tries.ts';
import { applied, checked } from './fixing.ts';

/* Applies every fix that is offered for the systems of the repository, and compares the system before and after. */

const root = fileURLToPath(new URL('../../../..', import.meta.url));

function filesIn(folder: string, extension: string) {
  const names = readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith(extension));
  return names.sort().map((name) => ({ name: `${folder}/${name}`, text: readFileSync(join(root, folder, name), 'utf8') }));
}

const specs = filesIn('test/specs', '.md').flatMap(({ name, text }) =>
  readFixtures(text).flatMap(({ title, blocks }) =>
    blocks.length === 1 && blocks[0]!.expected.some(({ code }) => /^DS[23]/.test(code))
      ? [{ name: `${name}: ${title}`, text: blocks[0]!.text }]
      : [],
  ),
);
const files = [...filesIn('test/library-tests', '.dsys'), ...filesIn('examples', '.dsys')].filter(({ text }) =>
  /^\s*(expect finding|accept) /m.test(text),
);

type Counted = Extract<Budget, { count: number }>;

const targetsOf = (budget: Counted) => (budget.kind === 'outage' ? budget.zones : budget.nodes).length;

/** Errors, accepted or not. A fix may leave an `expect finding` without its finding. */
function errorsOf({ findings }: CheckedSystem) {
  return findings
    .filter(
      ({ severity, expected, code, requirementKind }) => (severity === 'error' || (expected && requirementKind)) && !/^DS209/.test(code),
    )
    .map(({ code, deployment, labels, requirementKind, span }) => {
      if (requirementKind)
        return `${deployment} ${requirementKind} ${labels![0]!.span.uri} ${labels![0]!.span.end - labels![0]!.span.start}`;
      // One missed goal for load must not hide another.
      return code === 'DS3907' ? `${code} ${span.end - span.start}` : code;
    });
}

/** Numbers that grow with what a budget allows. */
function amountsOf(budget: Budget): number[] {
  if (budget.kind === 'partition') return [budget.for ?? Infinity];
  if ('probability' in budget) return [budget.probability];
  const shared = [Math.min(budget.count, targetsOf(budget)), budget.recovers ? 0 : 1];
  return budget.kind === 'outage' ? [...shared, budget.zones.length] : [...shared, budget.factor, budget.pause ?? 0, budget.skew ?? 0];
}

/** Whether a budget of `system` allows all that `old` did. An outage covers the crashes of the nodes in its zones. */
function covers(system: System, budget: Budget | undefined, old: Budget): boolean {
  if (!budget) return false;
  const amounts = amountsOf(budget);
  const isAtLeast = (least: number[]) => least.every((amount, at) => amounts[at]! >= amount);
  if (old.kind !== 'crash' || budget.kind !== 'outage') return budget.kind === old.kind && isAtLeast(amountsOf(old));
  const nodes = budget.zones.flatMap((zone) => system.zones[zone]!.nodes);
  return isAtLeast(amountsOf(old).slice(0, 2)) && old.nodes.every((node) => nodes.includes(node));
}

/** The budgets and timing bounds of `before` that `after` no longer allows. */
function droppedFaults(before: System, after: System): string[] {
  const budgets = before.faultModels.flatMap(({ name, budgets }) => {
    const now = after.faultModels.find((model) => model.name === name)?.budgets ?? [];
    return budgets.filter((old, at) => !covers(after, now[at], old)).map(({ kind }) => `${kind} in ${name}`);
  });
  const bounds = before.timing.span === null ? [] : (['delay', 'gst'] as const);
  return [...budgets, ...bounds.filter((bound) => (after.timing[bound] ?? Infinity) < (before.timing[bound] ?? Infinity))];
}

/** Listed here, so that the test doesn't depend on how dsys recognizes goals. In the library, a `target` is a setting. */
const goalNames = /^(risk|slo|lossy|eventual|imbalance|peak|out_of_order|sync_error|start_up|service|refusal|unbonding)$/;

function goalsOf({ deployments, workloads, protocols }: System) {
  return {
    arguments: deployments.flatMap((deployment) =>
      deployment.arguments
        .filter(({ name }) => goalNames.test(name) || (name === 'target' && protocols[deployment.protocol]!.handlers.length === 0))
        .map(({ name, value }) => [name, value]),
    ),
    rates: workloads.flatMap(({ calls }) => calls.map(({ rate }) => rate)),
    requirements: protocols.flatMap(({ requirements }) => requirements.map(({ text }) => text)),
  };
}

/** How many faults of one budget it takes to break the given requirements, counting up; infinite if a dozen don't. */
function faultsToBreak(system: System, deployment: Deployment, requirements: Requirement[], budget: Counted) {
  for (let count = 1; count <= Math.min(12, targetsOf(budget)); count++) {
    const facts = new Facts(system, deployment, { ...system.faultModels[0]!, budgets: [{ ...budget, count }] });
    if (requirements.some((requirement) => evaluateRequirement(requirement, facts).holds === false)) return count;
  }
  return Infinity;
}

function expectSafetyKept(before: System, after: System, title: string) {
  const [then, now] = [before, after].map(({ faultModels }) =>
    faultModels.flatMap(({ budgets }) => budgets.filter((budget) => 'count' in budget)),
  );
  for (const deployment of before.deployments) {
    const changed = after.deployments[deployment.index]!;
    const safetyOf = (system: System) => system.protocols[deployment.protocol]!.requirements.filter(({ kind }) => kind === 'safety');
    const holds = safetyOf(before).map(
      (requirement) => evaluateRequirement(requirement, new Facts(before, deployment, null)).holds === true,
    );
    const [old, fresh] = [before, after].map((system) => safetyOf(system).filter((_, index) => holds[index]));
    for (const [index, budget] of then!.entries()) {
      // If no number of faults broke safety before, it must take more than there were targets.
      const needed = Math.min(faultsToBreak(before, deployment, old!, budget), targetsOf(budget) + 1);
      expect(faultsToBreak(after, changed, fresh!, now![index]!), title).toBeGreaterThanOrEqual(needed);
    }
  }
}

/** A split that no goal forbids is only a note. Its fix changes nothing in the system, but states the goal, so that it becomes an error. */
const offersGoal = ({ code, severity, expected }: Finding) => code === 'DS3005' && severity === 'information' && !expected;

function expectNoHarm(text: string) {
  const report = checked(text);
  for (const [index, before] of report.systems.entries()) {
    if (before.system === null) continue;
    const offered = before.findings.flatMap((finding) => (offersGoal(finding) ? [] : (finding.fixes ?? [])));
    // Some fixes are only advice, such as another duct.
    const fixes = new Map(offered.filter(({ edits }) => edits.length > 0).map((fix) => [JSON.stringify(fix.edits), fix]));
    for (const fix of fixes.values()) {
      const title = `${before.code.name}: ${fix.title}`;
      const changed = applied(text, fix);
      expect(changed, title).not.toBe(text);
      const after = checked(changed).systems[index]!;
      expect(after.system, title).not.toBeNull();
      const known = errorsOf(before);
      expect(
        errorsOf(after).filter((error) => !known.includes(error)),
        title,
      ).toEqual([]);
      expect(droppedFaults(before.system, after.system!), title).toEqual([]);
      expect(goalsOf(after.system!), title).toEqual(goalsOf(before.system));
      expectSafetyKept(before.system, after.system!, title);
    }
  }
}

/** The fixes for `Locks` move a node to the far zone, or to a new one that is as far, which `Search` then has to call. */
function withLoadGoals(goals: string[], latency: string) {
  const text = `system Shop {
  zone a, b, far
  node web in a (capacity: 1000/s, cpu: 1ms)
  node store[3] in [a, a, b] (capacity: 1000/s, cpu: 1ms)
  node probe in far
  channel a -- b with (latency: 1ms)
  channel a + b -- far with (latency: ${latency})
  faults ZoneLoss { outage 1 of [a, b, far] }
  faults OneStore { crash 1 of store }
  workload users { call Search with (rate: 100/s) }
  service Locks { needs majority(store) }
  service Search {
    needs serving(web), serving(store)
    survives OneStore
${goals.map((goal) => `    requires ${goal}`).join('\n')}
  }
}`;
  return { name: `${goals.join(' and ')}, ${latency} away`, text };
}

const missedGoal = 'utilization <= 1%';
const loaded = ['mean(latency) <= 20ms', 'p99(latency) <= 50ms']
  .flatMap((goal) => [[goal], [missedGoal, goal]])
  .flatMap((goals) => ['2ms', '80ms'].map((latency) => withLoadGoals(goals, latency)));

describe('no fix does harm', () => {
  test.each(loaded)('$name', ({ text }) => expectNoHarm(text));

  test('a move that keeps the goals for load is still offered', () => {
    const { findings } = checked(withLoadGoals(['mean(latency) <= 20ms'], '2ms').text);
    expect(findings.flatMap(({ fixes = [] }) => fixes.map(({ title }) => title))).toContainEqual(expect.stringContaining('`far`'));
  });

  test('a further zone is no fix for a quorum of each site', () => {
    const { findings } = checked(`import LeaderlessStore from "dsys/replication/leaderless"
      system S { zone a, b  node db[6] in [a, b]  faults F { outage 1 of [a, b] with (recovers: true) }
        run LeaderlessStore(copies: 6, read_scope: "any", write_scope: "each") on db }`);
    expect(findings.find(({ code }) => code === 'DS3004')!.fixes ?? []).toEqual([]);
  });

  test('the fix of a note about a split only adds the goal that it misses', () => {
    const text = 'system S { node n[3]  link line(n)  faults F { crash 1 of n } }';
    const fixes = checked(text).findings.flatMap((finding) => (offersGoal(finding) ? finding.fixes! : []));
    expect(fixes.map((fix) => applied(text, fix))).toEqual([text.replace(/ }$/, '\n  requires stays_connected }')]);
  });

  test.each([...someOf(specs), ...someOf(files, 2).slice(0, isSoak ? undefined : 2)])('$name', ({ text }) => expectNoHarm(text));
});
