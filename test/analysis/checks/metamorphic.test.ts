import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { analyzeSystem } from '../../../src/analysis/checks/analyze.ts';
import { Facts } from '../../../src/analysis/facts/facts.ts';
import { evaluateRequirement } from '../../../src/analysis/rules/evaluate.ts';
import type { CheckedFile } from '../../../src/language/frontend/check-file.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import type { Expression } from '../../../src/language/model/code.ts';
import { expand } from '../../../src/language/model/expand/expand.ts';
import type { Budget, FaultModel, System } from '../../../src/language/model/system.ts';
import type { GroupCode, SystemCode } from '../../../src/language/model/system-code.ts';
import { library } from '../../support/library.ts';
import { seedsOf, someOf } from '../../support/tries.ts';
import { randomDeployment, standaloneProtocols } from './random-deployments.ts';
import { randomFile, seeded, textOf } from './random-files.ts';

/* Verdicts don't depend on names or on the order of declarations, and more faults never make a broken system hold. */

const root = fileURLToPath(new URL('../../..', import.meta.url));
const uri = 'test:///metamorphic.dsys';
const workspace = new Workspace({ readText: () => undefined, library });

function read(text: string): CheckedFile {
  workspace.setText(uri, text);
  return workspace.check(uri);
}

interface Verdicts {
  /** Each requirement of each deployment under each fault model, and the code of each error and warning. */
  readonly lines: readonly string[];
  /** Whether dsys says that it checked only one order of the nodes. */
  readonly isOrderUnchecked: boolean;
}

/** Runs and fault models are identified by their line, which every transformation keeps. */
function verdictsOf(written: SystemCode, placeOf: (start: number) => number): Verdicts {
  const code = { ...written, scenarios: [], explorations: [] };
  const { system } = expand(code);
  if (system === null) return { lines: ["can't be expanded"], isOrderUnchecked: false };
  const { findings, cards, caveats } = analyzeSystem(code, system, () => null);
  const requirements = cards.all.flatMap(({ deployment, faultModel, requirements }) => {
    const run = placeOf(system.deployments[deployment]?.span.start ?? 0);
    const model = placeOf(system.faultModels.find(({ name }) => name === faultModel)?.span.start ?? 0);
    return requirements.map(({ text, holds }) => `run at ${run}, faults at ${model}, ${text}: ${holds}`);
  });
  const problems = findings.filter(({ severity }) => severity === 'error' || severity === 'warning').map((finding) => finding.code);
  return {
    lines: [...requirements, ...new Set(problems)].sort(),
    isOrderUnchecked: caveats.some(({ kind, text }) => kind === 'not-checked' && /^other (choices|ring orders|partitions)/.test(text)),
  };
}

/** Gives groups, zones and fault models new names in the opposite alphabetical order. No line moves. */
function renamed({ text, declarations, uses }: CheckedFile): string {
  const own = declarations.filter(({ kind }) => kind === 'group' || kind === 'zone' || kind === 'fault-model');
  const names = [...new Set(own.map(({ name }) => name))].sort().reverse();
  const places = [
    ...own.map(({ name, nameSpan }) => ({ name, span: nameSpan })),
    ...uses.filter(({ declaration }) => own.includes(declaration)).map(({ span, declaration }) => ({ name: declaration.name, span })),
  ];
  return [...new Map(places.map((place) => [place.span.start, place])).values()]
    .sort((a, b) => b.span.start - a.span.start)
    .reduce((all, { name, span }) => `${all.slice(0, span.start)}x${1000 + names.indexOf(name)}${all.slice(span.end)}`, text);
}

/** Later links and channels replace earlier ones, and constants and quorums build on each other, so those keep their order. */
function withReversedDeclarations(code: SystemCode): SystemCode {
  const zonesBelow = (parent: string | null): SystemCode['zones'] =>
    code.zones
      .filter((zone) => zone.parent === parent)
      .toReversed()
      .flatMap((zone) => [zone, ...zonesBelow(zone.name)]);
  return {
    ...code,
    // `in spread(…)` takes the inner zones in their declared order.
    zones: code.groups.some(({ placement }) => placement?.spread || placement?.preposition?.word === 'across')
      ? code.zones
      : zonesBelow(null),
    groups: isPositional(code) ? code.groups : code.groups.toReversed(),
    faultModels: code.faultModels.toReversed().map((model) => ({ ...model, budgets: model.budgets.toReversed() })),
    // Workloads and copies refer to deployments by their positions.
    ...(code.workloads.length === 0 && !code.standbys && !code.backups && { runs: code.runs.toReversed() }),
  };
}

/** Whether the system itself refers to nodes by position, with an index, a shape or a grid. Their order then has a meaning. */
function isPositional(code: SystemCode): boolean {
  const { links, channels, faultModels, quorums, runs, workloads, constants, protocols, changes, domains } = code;
  // Their first members are the masters, or the seeds.
  if (protocols.some(({ name }) => name === 'RedisShards' || name === 'PeerDiscovery')) return true;
  return /"kind":"(index|shape)"|"name":"grid"|"method":"(first|last|take|drop)"/.test(
    JSON.stringify([links, channels, faultModels, quorums, runs, workloads, constants, changes, domains]),
  );
}

/** The nodes of each group in another order: each keeps its zone and its weight. */
function withReorderedNodes(code: SystemCode, system: System, reorder: <T>(items: readonly T[]) => T[]): SystemCode {
  const groups = code.groups.map((group, index): GroupCode => {
    const zones = system.nodes.filter((node) => node.group === index).flatMap(({ zone }) => system.zones[zone]?.name ?? []);
    const weights = (value: Expression): Expression => (value.kind === 'list' ? { ...value, items: reorder(value.items) } : value);
    return {
      ...group,
      placement: group.placement && { ...group.placement, spread: false, zones: reorder(zones) },
      attributes: group.attributes.map((each) => (/^(weight|stake)$/.test(each.name) ? { ...each, value: weights(each.value) } : each)),
    };
  });
  return { ...code, groups };
}

/** Fault models that allow everything that this one does, and more. */
function harsherModels({ nodes, zones, groups }: System, model: FaultModel): { change: string; model: FaultModel }[] {
  const { span, budgets } = model;
  const counted = { count: 1, span, countSpan: span, countIsLiteral: true, targetsSpan: span };
  const onNodes = { ...counted, nodes: nodes.map(({ index }) => index), side: 'both', factor: 1, recovers: false } as const;
  const onZones = { ...counted, kind: 'outage', zones: zones.map(({ index }) => index) } as const;
  const added: Budget[] = [
    { ...onNodes, kind: 'crash' },
    { ...onNodes, kind: 'crash', recovers: true },
    { ...onNodes, kind: 'crash', recovers: true, loses: 'all' },
    ...groups.slice(0, 3).map(({ first }): Budget => ({ ...onNodes, kind: 'crash', nodes: [first] })),
    { ...onNodes, kind: 'omission' },
    { ...onNodes, kind: 'byzantine' },
    { ...onNodes, kind: 'timing', factor: 10, pause: 60e9, skew: 1e9 },
    { ...onZones, recovers: false },
    { ...onZones, recovers: true, loses: 'all' },
    { kind: 'partition', for: 3600e9, span },
    { kind: 'partition', for: null, span },
    { kind: 'loss', probability: 0.1, nodes: null, span },
    { kind: 'duplicate', probability: 0.1, nodes: null, span },
  ];
  const raised = budgets.flatMap((budget, at) => {
    const most = budget.kind === 'outage' ? budget.zones.length : 'count' in budget ? budget.nodes.length : 0;
    return 'count' in budget && budget.count < most ? [{ at, budget: { ...budget, count: budget.count + 1 } }] : [];
  });
  return [
    ...added.map((budget, at) => ({ change: `added ${budget.kind} (${at})`, model: { ...model, budgets: [...budgets, budget] } })),
    ...raised.map(({ at, budget }) => ({ change: `raised budget ${at}`, model: { ...model, budgets: budgets.with(at, budget) } })),
  ];
}

/** The changes of a fault model after which a deployment's safety or liveness holds, although it broke before. */
function curedByMoreFaults(system: System): string[] {
  const calm: FaultModel = { name: 'no faults', span: system.span, nameSpan: system.nameSpan, budgets: [] };
  return system.deployments.flatMap((deployment) =>
    [calm, ...system.faultModels].flatMap((model) =>
      (['safety', 'liveness'] as const).flatMap((kind) => {
        const requirements = system.protocols[deployment.protocol]?.requirements.filter((each) => each.kind === kind) ?? [];
        const facts = new Facts(system, deployment, model);
        const broken = requirements.filter((requirement) => evaluateRequirement(requirement, facts).holds === false);
        if (broken.length === 0) return [];
        return harsherModels(system, model).flatMap(({ change, model: harsher }) => {
          const more = new Facts(system, deployment, harsher);
          const holds = [...broken, ...requirements].every((requirement) => evaluateRequirement(requirement, more).holds === true);
          return holds ? [`${system.name}, ${deployment.called}, ${model.name}, ${change}: ${broken[0]?.text}`] : [];
        });
      }),
    ),
  );
}

function expectInvariantVerdicts(text: string, { isMonotone = true } = {}): void {
  const file = read(text);
  const other = read(renamed(file));
  const lineIn = (of: string) => (start: number) => of.slice(0, start).split('\n').length;
  const errors = ({ findings }: CheckedFile): string[] => findings.filter(({ severity }) => severity === 'error').map(({ code }) => code);
  expect(errors(other), text).toEqual(errors(file));
  if (errors(file).length > 0) return;
  for (const [index, code] of file.systems.entries()) {
    const { system, findings } = expand(code);
    if (system === null || system.nodes.length > 200 || findings.some(({ severity }) => severity === 'error')) continue;
    const before = verdictsOf(code, lineIn(text));
    const same = (change: string, after: Verdicts): void => {
      if (change !== 'renamed' && before.isOrderUnchecked && after.isOrderUnchecked) return;
      expect(after.lines, `${code.name} ${change}\n${text}`).toEqual(before.lines);
    };
    same('renamed', verdictsOf(other.systems[index] as SystemCode, lineIn(other.text)));
    same('with reversed declarations', verdictsOf(withReversedDeclarations(code), lineIn(text)));
    if (!isPositional(code) && system.zones.length > 0) {
      const rotated = <T>(items: readonly T[]): T[] => [...items.slice(1), ...items.slice(0, 1)];
      const interleaved = <T>(items: readonly T[]): T[] => [1, 0].flatMap((rest) => items.filter((_, at) => at % 2 === rest)).reverse();
      same('with rotated nodes', verdictsOf(withReorderedNodes(code, system, rotated), lineIn(text)));
      same('with interleaved nodes', verdictsOf(withReorderedNodes(code, system, interleaved), lineIn(text)));
    }
    if (isMonotone) expect(curedByMoreFaults(system), text).toEqual([]);
  }
}

describe("verdicts don't depend on names or order, and more faults cure nothing", () => {
  const examples = readdirSync(join(root, 'examples')).filter((name) => name.endsWith('.dsys'));

  test.each(someOf(examples, 6))('examples/%s', (name) => {
    expectInvariantVerdicts(readFileSync(join(root, 'examples', name), 'utf8'));
  });

  test.each(someOf(standaloneProtocols, 6))('generated deployments of %s', (path) => {
    for (const seed of seedsOf(12, 2)) {
      const text = randomDeployment(path, seeded(seed * 7919 + 101 * standaloneProtocols.indexOf(path)));
      expect(
        read(text).findings.map(({ message }) => message),
        text,
      ).toEqual([]);
      expectInvariantVerdicts(text);
    }
  });

  // A generated requirement, such as `crashed >= 1`, need not be monotone itself.
  test.each(seedsOf(150, 10))('generated file %i', (seed) => {
    expectInvariantVerdicts(textOf(randomFile(seeded(seed))), { isMonotone: false });
  });
});
