import type { Span } from '../../../base/source.ts';
import { child, fieldsOf, isVolumeName, listOf, mountOf, type Tree } from './tree.ts';

/* The inconsistencies for which Compose refuses a project. test/tools/audit/compose-oracle.test.ts compares them with its answers. */

interface Mistake {
  readonly at: Span;
  readonly text: string;
}

/** @param services those that start. */
export function mistakeIn(whole: Tree, services: ReadonlyMap<string, Tree>): Mistake | undefined {
  const containers = new Set<string>();
  for (const [name, tree] of services) {
    const mistake = (predicate: string, { at }: Tree = tree): Mistake => ({
      at,
      text: `\`${name}\` ${predicate}, so Compose refuses the project`,
    });
    if (!['image', 'build', 'provider'].some((key) => child(tree, key))) return mistake('has neither `image` nor `build`');
    const [section, , place] = referencesOf(tree).find(([key, other]) => other !== '' && !child(whole, key, other)) ?? [];
    if (section) return mistake(`refers to something that \`${section}\` doesn't define`, place);
    const [scale, replicas] = [child(tree, 'scale'), child(tree, 'deploy', 'replicas')];
    if (scale?.text && replicas?.text && scale.text !== replicas.text) return mistake('has different `scale` and `replicas`', scale);
    if (child(tree, 'network_mode')?.text && fieldsOf(child(tree, 'networks')).length > 0)
      return mistake('has both `network_mode` and `networks`');
    const container = child(tree, 'container_name')?.text;
    if (container && containers.has(container)) return mistake('has the `container_name` of another service');
    if (container) containers.add(container);
    if (dependsOnItself(name, services)) return mistake('is in a cycle of `depends_on`');
  }
  return undefined;
}

type Reference = readonly [section: string, name: string, place: Tree];

function referencesOf(service: Tree): readonly Reference[] {
  const required = fieldsOf(child(service, 'depends_on')).filter(([, how]) => child(how, 'required')?.text !== 'false');
  const networks = fieldsOf(child(service, 'networks')).filter(([name]) => name !== 'default');
  const volumes = listOf(child(service, 'volumes')).filter(
    (each) => isVolumeName(mountOf(each).source) && child(each, 'type')?.text !== 'bind',
  );
  return [
    ...required.map(([name, place]): Reference => ['services', name, place]),
    ...networks.map(([name, place]): Reference => ['networks', name, place]),
    ...volumes.map((place): Reference => ['volumes', mountOf(place).source, place]),
    ...['configs', 'secrets'].flatMap((key) =>
      listOf(child(service, key)).map((place): Reference => [key, (child(place, 'source') ?? place).text ?? '', place]),
    ),
  ];
}

function dependsOnItself(name: string, services: ReadonlyMap<string, Tree>): boolean {
  const next = (from: string): readonly string[] => fieldsOf(child(services.get(from), 'depends_on')).map(([other]) => other);
  const reached = new Set(next(name));
  for (const each of reached) for (const other of next(each)) reached.add(other);
  return reached.has(name);
}
