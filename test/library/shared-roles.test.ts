import { expect, test } from 'vitest';
import { unservedRoles } from '../../src/analysis/checks/structure/unserved-roles.ts';
import { Facts } from '../../src/analysis/facts/facts.ts';
import { evaluateRequirement } from '../../src/analysis/rules/evaluate.ts';
import { compileDeployment } from '../../src/compiler/compile.ts';
import { runOnce } from '../../src/execution/simulator/run-once.ts';
import type { Expression } from '../../src/language/model/code.ts';
import { expand } from '../../src/language/model/expand/expand.ts';
import type { Scenario } from '../../src/language/model/scenario.ts';
import type { System } from '../../src/language/model/system.ts';
import type { RunCode, SystemCode } from '../../src/language/model/system-code.ts';
import { wrongHold } from '../support/called-safe.ts';
import { library, libraryFile, runnableFiles, uncheckedSystems } from '../support/library.ts';
import { isSoak, seedsOf, someOf } from '../support/tries.ts';

/*
 * A node may play several roles. The systems in the library's tests are run again with the nodes of one role added to another,
 * and with every role on every node. Wherever the requirements still hold, the properties must hold too.
 */

const withRoles = runnableFiles.filter((path) => !path.startsWith('products/') && /^ {2}role /m.test(library.read(path) ?? ''));

const union = (left: Expression, right: Expression): Expression => ({
  kind: 'binary',
  operator: '|',
  left,
  right,
  type: { kind: 'Set', of: { kind: 'Node' } },
  span: left.span,
});

function overlaps({ roles }: RunCode): { name: string; roles: RunCode['roles'] }[] {
  const everyone = roles.map(({ nodes }) => nodes).reduce(union);
  const pairs = roles.flatMap((host) =>
    roles
      .filter((guest) => guest !== host)
      .map((guest) => ({
        name: `${host.role} is ${guest.role} too`,
        roles: roles.map((each) => (each === guest ? { ...each, nodes: union(each.nodes, host.nodes) } : each)),
      })),
  );
  return [{ name: 'every node plays every role', roles: roles.map((each) => ({ ...each, nodes: everyone })) }, ...pairs];
}

function variantsOf(code: SystemCode, protocols: readonly string[]): { name: string; system: System }[] {
  const layout = (system: System | null): string => JSON.stringify(system?.deployments.map(({ roles }) => roles.map(({ nodes }) => nodes)));
  const seen = new Set([layout(expand(code).system)]);
  return code.runs
    .filter((run) => protocols.includes(run.protocol) && run.roles.length > 1)
    .flatMap((run) =>
      overlaps(run).flatMap(({ name, roles }) => {
        const { system, findings } = expand({ ...code, runs: code.runs.map((each) => (each === run ? { ...run, roles } : each)) });
        if (!system || seen.has(layout(system)) || findings.some(({ severity }) => severity === 'error')) return [];
        if (unservedRoles(system).length > 0) return [];
        seen.add(layout(system));
        return [{ name: `${code.name} where ${name}`, system }];
      }),
    );
}

function meetsRequirements(system: System, { faults }: Scenario): boolean {
  return system.deployments.every((deployment) => {
    const facts = new Facts(system, deployment, system.faultModels[faults ?? -1] ?? null);
    return system.protocols[deployment.protocol]?.requirements.every((each) => evaluateRequirement(each, facts).holds === true);
  });
}

function brokenIn(name: string, system: System): string[] {
  const programs = system.deployments.map(({ index }) => compileDeployment(system, index));
  // Scenarios that expect a violation or a weakness go beyond the requirements on purpose.
  const scenarios = system.scenarios.filter((scenario) => scenario.expectations.every(({ expect }) => expect.kind !== 'violated'));
  const seeds = seedsOf(1);
  return someOf(scenarios, 1).flatMap((scenario) => {
    const own = (meetsRequirements(system, scenario) ? seeds : []).flatMap((seed) => {
      const { violations, error } = runOnce(system, programs, { ...scenario, expectations: [] }, seed, {
        trace: false,
        limits: { events: 30_000 },
      });
      const broken = [
        ...violations.map(({ property, detail }) => `${property}: ${detail}`),
        ...(error && error.kind !== 'limit' ? [error.message] : []),
      ];
      return broken.map((text) => `${name}, ${scenario.name}, seed ${seed}: ${text}`);
    });
    const drawn = scenario === scenarios[0] ? seeds.flatMap((seed) => wrongHold({ name, system, programs, scenario }, seed) ?? []) : [];
    return [...own, ...drawn.map(({ where, faults, broken }) => `${where}, ${faults}: ${broken}`)];
  });
}

test.each(withRoles)('%s keeps its properties when a node plays several roles', (path) => {
  const protocols = libraryFile(path).protocols.map(({ name }) => name);
  const variants = uncheckedSystems(`test/library-tests/${path}.dsys`).flatMap((code) => variantsOf(code, protocols));
  expect(variants).not.toEqual([]);
  expect((isSoak ? variants : variants.slice(0, 2)).flatMap(({ name, system }) => brokenIn(name, system))).toEqual([]);
});
