import type { AddressSetting, Edge, Part, Topology } from '../application/topology.ts';
import type { CatalogueEntry } from '../catalogue.ts';
import { entryNamed, officialServerOf } from '../catalogue.ts';
import type { Cluster } from '../cluster.ts';
import { acceptancesIn } from '../kubernetes/annotations.ts';
import { entryOfImage, imageName } from '../kubernetes/recognize.ts';
import { withSigners } from '../signers/check.ts';
import { type Clause, clause } from '../statements.ts';
import { type ComposeProject, type ComposeService, mostContainersOf } from './project.ts';
import { signerOf } from './signers.ts';
import type { Tree } from './tree.ts';
import { child, dataMountsOf, fieldsOf, listOf, mountOf, wordsOf } from './tree.ts';

/* Turns Compose services into parts. Numbered services with one image, such as `zk1` to `zk3`, are the members of one part. */

export function composeTopology({ name, prefix, services }: ComposeProject): Topology {
  const dependenciesOf = ({ tree }: ComposeService): ReturnType<typeof fieldsOf> => fieldsOf(child(tree, 'depends_on'));
  // A job, such as a migration, has ended by the time the application runs.
  const jobs = new Set(
    services
      .flatMap(dependenciesOf)
      .filter(([, how]) => child(how, 'condition')?.text === 'service_completed_successfully')
      .map(([job]) => job),
  );
  const groups = Map.groupBy(
    services.filter((each) => !jobs.has(each.name)),
    findGroupKey,
  );
  const homes = [...groups.values()].flatMap((group) => {
    const part = partOf(group, name);
    return group.map((service) => ({ service, part }));
  });
  const hosts = Map.groupBy(
    homes.flatMap(({ service, part }) => hostsOf(service, prefix).map((host) => ({ host, part }))),
    ({ host }) => host.toLowerCase(),
  );
  const resolve = (host: string): readonly Part[] | undefined => {
    const found = hosts.get(host.toLowerCase());
    return found && [...new Set(found.map(({ part }) => part))];
  };
  const stated = homes.flatMap(({ service, part: from }) => {
    const edges = (key: string, target: string, how: Tree): readonly Edge[] =>
      (resolve(target) ?? []).map((to) => ({ from, to, key, at: how.at, isOptional: child(how, 'required')?.text === 'false' }));
    return [
      ...dependenciesOf(service).flatMap(([target, how]) => edges('depends_on', target, how)),
      ...listOf(child(service.tree, 'links')).flatMap((link) => edges('links', link.text?.split(':')[0] ?? '', link)),
      ...listOf(child(service.tree, 'network_mode')).flatMap((mode) => edges('network_mode', mode.text?.split(':')[1] ?? '', mode)),
    ];
  });
  return { unit: 'container', parts: [...new Set(homes.map(({ part }) => part))], stated, resolve };
}

function findGroupKey(service: ComposeService): unknown {
  const said = labelOf(service, 'dsys-service')?.text;
  if (said !== undefined) return said;
  if (isUnreplicated(service) || signerOf(service) || !imageOf(service)) return service;
  const entry = productOf(service);
  return entry?.network ? entry : `${stemOf(service)} ${imageOf(service)}`;
}

function partOf(group: readonly ComposeService[], application: string): Part {
  const first = group[0] as ComposeService;
  const { at } = first.tree;
  const label = (key: string): Tree | undefined => group.map((each) => labelOf(each, key)).find(Boolean);
  const name = label('dsys-service')?.text ?? nameGroup(group);
  const members = group.flatMap((each) =>
    Array.from({ length: each.replicas }, (_, index) => ({ name: `${each.name}-${index + 1}`, at: each.tree.at })),
  );
  const entry = productOf(first);
  const isPlain = group.every(isUnreplicated) && !label('dsys-service');
  const quorum = isPlain ? String(members.length) : label('dsys-quorum')?.text;
  const product: Cluster['product'] = quorum
    ? { needs: quorum === 'majority' ? quorum : Number(quorum) }
    : entry?.votes
      ? entry.product
      : null;
  const size = !quorum && group.every(separateServerOf) ? separateServerOf(first)?.clustering?.help : undefined;
  // Without a port of the host, Docker picks a random one, which is no address for users.
  const isPublished = group.some(({ tree }) =>
    listOf(child(tree, 'ports')).some((port) => child(port, 'published') ?? /(^|:)[\d-]+:[\d-]+(\/\w+)?$/.test(port.text ?? '')),
  );
  const hasVolume = listOf(child(first.tree, 'volumes')).some((volume) => /^\w/.test(mountOf(volume).source));
  const signers = group.flatMap((each) => signerOf(each) ?? []);
  const accepted = acceptancesIn(label('dsys-accept')?.text ?? '') ?? new Map();
  const cluster: Cluster = {
    name,
    addresses: group.map((each) => `compose/${each.name}`),
    at,
    members,
    product,
    accepted,
    doubts: quorum || members.length < 2 ? [] : listDoubts(entry),
    isUnreplicated: isPlain,
    sharesVolume: sharesVolume(group),
    ...(entry?.network && { help: { size: entry.network.help } }),
    ...(size && { help: { size }, isUnclustered: true }),
  };
  return {
    name,
    at,
    application,
    image: imageName(imageOf(first)),
    clusters: [withSigners(cluster, signers)],
    isStore: entry !== undefined || size !== undefined || hasVolume || signers.length > 0,
    holdsPort: group.some(({ tree }) => mostContainersOf(tree) === 1),
    exposure: isPublished ? 'alone' : undefined,
    annotation(key) {
      const found = label(key);
      return found && { value: found.text ?? '', at: found.at };
    },
    settings: () => group.flatMap(settingsOf),
  };
}

function nameGroup(group: readonly ComposeService[]): string {
  const first = group[0] as ComposeService;
  if (group.length === 1) return first.name;
  return group.every((each) => stemOf(each) === stemOf(first)) ? stemOf(first) : imageName(imageOf(first));
}

function listDoubts(entry: CatalogueEntry | undefined): Clause[] {
  return (entry?.doubts ?? []).flatMap(({ keys, configured, because }) => (keys || configured ? [] : clause('product', [], because)));
}

function sharesVolume(group: readonly ComposeService[]): boolean {
  const writers = group.flatMap(({ tree, replicas }) => {
    const sources = [...new Set(dataMountsOf(tree).map((volume) => mountOf(volume).source))];
    return replicas > 1 ? [...sources, ...sources] : sources;
  });
  return new Set(writers).size < writers.length;
}

function settingsOf({ tree, environment, files }: ComposeService): readonly AddressSetting[] {
  const commands = ['entrypoint', 'command'].map((key) => ({
    key,
    value: wordsOf(child(tree, key)).join(' '),
    at: () => (child(tree, key) ?? tree).at,
  }));
  return [...environment, ...commands, ...files];
}

/** One image can hold several products, so the command comes first. */
function productOf(service: ComposeService): CatalogueEntry | undefined {
  const said = labelOf(service, 'dsys-product')?.text;
  if (said) return entryNamed(said);
  const program = imageName(wordsOf(child(service.tree, 'command'))[0]?.split(' ')[0] ?? '');
  return entryOfImage(program) ?? (program === stemOf(service) ? undefined : entryOfImage(imageName(imageOf(service))));
}

function isUnreplicated(service: ComposeService): boolean {
  const signs = productOf(service)?.standalone?.replication;
  return signs !== undefined && !settingsOf(service).some(({ key, value }) => new RegExp(signs, 'i').test(`${key} ${value}`));
}

/** The product of a service whose containers are certain to start as separate servers. */
function separateServerOf(service: ComposeService): CatalogueEntry | undefined {
  const { tree } = service;
  const entry = officialServerOf(imageOf(service), wordsOf(child(tree, 'command')).join(' '));
  const mayHide =
    ['entrypoint', 'build', 'configs', 'secrets', 'env_file', 'post_start'].some((key) => child(tree, key)) ||
    listOf(child(tree, 'volumes')).some((volume) => /^\W/.test(mountOf(volume).source));
  if (!entry || mayHide) return undefined;
  const signs = new RegExp(`${entry.clustering?.signs}|config`, 'i');
  return settingsOf(service).some(({ key, value }) => signs.test(`${key} ${value}`)) ? undefined : entry;
}

function hostsOf({ name, tree, replicas }: ComposeService, prefix: string): readonly string[] {
  const aliases = fieldsOf(child(tree, 'networks')).map(([, network]) => child(network, 'aliases'));
  const containers = Array.from({ length: replicas }, (_, index) => `${prefix}-${name}-${index + 1}`);
  return [name, ...containers, ...[child(tree, 'container_name'), child(tree, 'hostname'), ...aliases].flatMap(wordsOf)];
}

function labelOf({ tree }: ComposeService, key: string): Tree | undefined {
  return child(tree, 'labels', key);
}

/** Its image, or the folder from which that is built. */
function imageOf({ tree }: ComposeService): string {
  return (child(tree, 'image') ?? child(tree, 'build', 'context') ?? child(tree, 'build'))?.text ?? '';
}

function stemOf({ name }: ComposeService): string {
  return name.replace(/(?<=[a-z])[-_]?\d{1,3}$/i, '');
}
