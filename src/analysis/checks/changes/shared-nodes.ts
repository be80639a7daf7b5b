import type { Finding } from '../../../findings/finding.ts';
import { joined } from '../../../findings/words/grammar.ts';
import type { Assessor } from './exposure.ts';
import type { Migration } from './migration.ts';
import type { Step } from './steps.ts';
import { directlyNeeded } from './symmetry.ts';

/** What a change does to the other roles, deployments and services on the nodes that it removes or restarts. */
export interface SharedNodes {
  /** For each step, what the operator must know before stopping its node. */
  readonly warnings: readonly (readonly string[])[];
  readonly gaps: readonly string[];
  readonly findings: readonly Finding[];
}

export function sharedNodes(migration: Migration, assessor: Assessor, steps: readonly Step[]): SharedNodes {
  const { system, states, change, down } = migration;
  const needs = [
    ...system.services.map((each) => ({ name: each.name, at: each.index, nodes: directlyNeeded({ services: [each], dependencies: [] }) })),
    { name: 'a `dependencies` block', at: -1, nodes: directlyNeeded({ services: [], dependencies: system.dependencies }) },
  ];
  const gaps = new Map<string, readonly [action: string, users: string, nodes: Set<number>]>();
  const findings: Finding[] = [];
  const otherRoles = (node: number): string[] =>
    (states.protocol.product?.roles ?? []).flatMap(({ name }) =>
      name !== change.role && states.nodesOfRole(name).includes(node) ? name : [],
    );
  const howToTakeOut = (node: number): string => {
    const [role] = otherRoles(node);
    return role
      ? `Plan that with a \`change\` of \`${system.deployments[change.run]?.called}.${role}\`, and carry it out first`
      : "This plan doesn't do that";
  };
  let off: number[] = [];
  const warnings = steps.map(({ kind, node, after, phases, line }, at): string[] => {
    const leaves = kind === 'remove' || kind === 'move';
    const stopped = leaves ? [node] : kind === 'add' ? [] : phases.flatMap(({ absent }) => absent ?? []);
    const state = migration.systemAt(after);
    if (typeof state === 'string') return [];
    if (leaves) off = [...new Set([...off, node])].filter((each) => !after.voters.includes(each) && !down.includes(each));
    const models = [null, ...migration.models];
    const isRelayFor = (name: string): boolean =>
      leaves && models.some((model) => assessor.stoppedWithout(state, off, model).includes(name));
    // The check of a restart already covers the deployment, those that use it, and the services that need it.
    const usersOf = (each: number): string[] => [
      ...state.deployments.flatMap(({ index, members, called, goal }) => {
        if (goal) return isRelayFor(`\`${called}\``) ? `the paths of \`${called}\`` : [];
        if (!members.includes(each) || (!leaves && assessor.deployments.includes(index))) return [];
        const other = index === change.run ? otherRoles(each) : [];
        return other.length > 0 ? other.map((name) => `the role \`${name}\` of \`${called}\``) : `\`${called}\``;
      }),
      ...needs.flatMap(({ name, at, nodes }) => (nodes.has(each) && (leaves || !assessor.services.includes(at)) ? name : [])),
    ];
    const shared = [...new Set(stopped)].filter((each) => usersOf(each).length > 0);
    if (shared.length === 0) return [];
    const users = joined([...new Set(shared.flatMap(usersOf))]);
    const action = leaves ? 'shutting down' : 'restarting';
    const key = action + users;
    gaps.set(key, [action, users, new Set([...(gaps.get(key)?.[2] ?? []), ...shared])]);
    const warning = `Warning: this step also affects ${users}, for which ${migration.quote(...shared)} must keep running.`;
    if (!leaves) return [`${warning} dsys didn't check that a restart is safe there.`];
    const harm = models.flatMap((model) => {
      const victims = joined(assessor.stoppedWithout(state, off, model));
      return victims ? (model ? `lets a fault of \`${model.name}\` stop ${victims}` : `stops ${victims}`) : [];
    })[0];
    const help = `Before you stop the node, take it out of ${users}. ${howToTakeOut(node)}.`;
    if (harm === undefined) return [`${warning} ${help}`];
    const message = `Shutting down ${migration.quote(...off)} after step ${at + 1} ${harm}, because ${off.length === 1 ? 'it is' : 'they are'} still needed for ${users}.`;
    if (findings.length === 0) findings.push({ code: 'DS3954', severity: 'warning', span: line?.span ?? change.nameSpan, message, help });
    return [`Warning: ${message} ${help}`];
  });
  return {
    warnings,
    findings,
    gaps: [...gaps.values()].map(([action, users, nodes]) => `how to keep ${users} working when ${action} ${migration.quote(...nodes)}`),
  };
}
