import { stringLiteral } from '../../base/source-text.ts';
import { looseName } from '../../language/model/regions/regions.ts';
import type { Cluster, Member, QuorumRule, Settings, SettingValue } from './cluster.ts';

/* The `.dsys` text of a cluster. `dsys audit` checks this text, and `dsys import kubernetes` prints it. */

/** The roles of a product: all in their declared order, and those that a member plays if it names none. */
export interface ProductRoles {
  readonly all: readonly string[];
  readonly plain: readonly string[];
  /** The products that it needs, such as `Etcd`. */
  readonly uses: readonly string[];
}

/** The parts of a cluster that make up its `run` line. */
export type Deployed = Pick<Cluster, 'settings' | 'members' | 'externalRoles'>;

export function rolesOf(member: Member, { externalRoles = [] }: Deployed, { plain }: ProductRoles): readonly string[] {
  return member.roles?.length ? member.roles : plain.filter((role) => !externalRoles.includes(role));
}

/** The declaration of the members as the group `group`. `places` has the identifier of each member's zone, or is empty. */
export function nodeLine({ members }: Deployed, group: string, places: readonly string[], addresses: readonly string[] = []): string {
  const attributes = [
    ...(members.some(({ weight = 1 }) => weight !== 1) ? [`weight: [${members.map(({ weight = 1 }) => weight).join(', ')}]`] : []),
    ...(addresses.length > 0 ? [`source: ${stringLiteral(addresses.join(', '))}`] : []),
  ];
  const placement = places.length > 0 ? ` in [${places.join(', ')}]` : '';
  return `node ${group}[${members.length}]${placement}${attributes.length > 0 ? ` (${attributes.join(', ')})` : ''}`;
}

/** The identifier of a zone in its declaration, with a `source` if it doesn't match the zone's real name. */
export function zoneText(identifier: string, name: string): string {
  return looseName(identifier) === looseName(name) ? identifier : `${identifier} (source: ${stringLiteral(name)})`;
}

/** The `run` line. The node `outside` plays the external roles. */
export function runLine(name: string, cluster: Deployed, roles: ProductRoles, group: string, outside: string, alias?: string): string {
  const { members, externalRoles = [], settings = {} } = cluster;
  const head = `run ${name}${argumentsText(settings)}${alias ? ` as ${alias}` : ''} on`;
  if (externalRoles.length === 0 && members.every((member) => !member.roles?.length)) return `${head} ${group}`;
  const bound = roles.all.flatMap((role) => {
    if (externalRoles.includes(role)) return [`${role}: ${outside}`];
    const indices = members.flatMap((member, index) => (rolesOf(member, cluster, roles).includes(role) ? [index] : []));
    return indices.length === 0 ? [] : [`${role}: ${nodesText(group, indices, members.length)}`];
  });
  return `${head} ${bound.length === 0 ? group : bound.join(', ')}`;
}

/** The `run` lines of the products that a product needs. They run outside if any of its roles does. */
export function usedLines({ externalRoles = [] }: Deployed, { uses }: ProductRoles, group: string, outside: string): readonly string[] {
  return uses.map((used) => `run ${used} on ${externalRoles.length > 0 ? outside : group}`);
}

/** Some nodes of a group, by their ascending indices. */
export function nodesText(group: string, indices: readonly number[], size: number): string {
  const [first = 0] = indices;
  if (indices.length === size) return group;
  if (indices.length === 1) return `${group}[${first}]`;
  if (indices.at(-1) === first + indices.length - 1) return `${group}[${first}..${indices.at(-1)}]`;
  return `{${indices.map((index) => `${group}[${index}]`).join(', ')}}`;
}

function argumentsText(settings: Settings): string {
  const written = Object.entries(settings).map(([name, { value, isDuration }]) => `${name}: ${valueText(value)}${isDuration ? 'ms' : ''}`);
  return written.length === 0 ? '' : `(${written.join(', ')})`;
}

function valueText(value: SettingValue): string {
  if (typeof value === 'string') return stringLiteral(value);
  return typeof value === 'object' ? `[${value.join(', ')}]` : String(value);
}

/** A protocol that only states a quorum rule. Its copies are spread over the racks if the members know theirs. */
export function ruleProtocol(
  name: string,
  { needs, copies }: QuorumRule,
  members: readonly Member[],
  because: string,
  needsAll: boolean = false,
): readonly string[] {
  const held = Math.min(copies ?? members.length, members.length);
  const policy = members.some(({ rack }) => rack !== undefined) ? 'spread' : 'any';
  return [
    `protocol ${name} {`,
    ...(held < members.length ? [`  shards members with (copies: ${held}, policy: ${policy})`] : []),
    `  quorum Needed = ${needsAll ? 'atleast(n, members)' : needs === 'majority' ? 'majority(members)' : `atleast(${Math.min(needs, held)}, members)`}`,
    `  requires liveness available(Needed) because ${stringLiteral(because)}`,
    '}',
  ];
}

export function capitals(name: string): string {
  return name.replace(/(?:^|_)(.)/g, (_, letter: string) => letter.toUpperCase());
}
