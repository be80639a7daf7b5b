import { availabilityOf, comparedPathsOf, passesOn } from '../../availability.ts';
import type { Block } from '../hcl/syntax.ts';
import { Configuration } from './configuration.ts';
import { moduleLimits } from './module-instance.ts';
import { blocksOf, type Module, type Modules } from './modules.ts';
import { declaresResources, type Root } from './roots.ts';
import { Tracer, type TraceScope } from './traces.ts';
import { possibleValues } from './variables.ts';

/** A resource, a call of a module, or an unread file, with the traces of what may decide its availability. */
export interface WrittenPart {
  /** Without the keys of instances. */
  readonly address: string;
  readonly uri: string;
  readonly traces: unknown;
  /** The paths whose values dsys doesn't know. Absent if it doesn't know what any of them means. */
  readonly unknown?: readonly string[];
}

const repeating = ['count', 'for_each'];

/** @param untraceable must differ between the compared versions. */
export function writtenPartsOf(root: Root, modules: Modules, untraceable: string): readonly WrittenPart[] {
  const { resources, hidden } = new Configuration(root, modules);
  const withoutKeys = ({ address }: { readonly address: string }): string => address.replace(/\[("(\\.|[^"\\])*"|\d+)\]/g, '');
  const instances = Map.groupBy(resources, withoutKeys);
  const unseen = hidden.filter(({ reason }) => reason !== 'file').map((part) => `${withoutKeys(part)}.`);
  const tracer = new Tracer(modules, possibleValues(root, modules), untraceable);
  const partOf = (address: string, block: Block, scope: TraceScope, paths?: readonly string[]): WrittenPart => {
    const trace = (keys: readonly string[]): unknown => tracer.traceMember(block, keys, { ...scope, block });
    if (!paths) return { address, uri: block.at.uri, traces: trace([]) };
    const isUnseen = unseen.some((prefix) => `${address}.`.startsWith(prefix));
    const unknown = paths.filter((path) => isUnseen || instances.get(address)?.some((each) => each.isPending(path)));
    return { address, uri: block.at.uri, traces: Object.fromEntries(paths.map((path) => [path, trace(path.split('.'))])), unknown };
  };
  if (!declaresResources(root.module))
    return blocksOf(root.module, 'variable').flatMap((block) =>
      block.attributes.has('default') ? sharedDefault(block, root, tracer) : [],
    );
  let calls = 0;
  const partsIn = (scope: TraceScope, prefix: string, callers: readonly Module[]): readonly WrittenPart[] => {
    const { module } = scope;
    const own = blocksOf(module, 'resource').flatMap((block) => {
      const [type = '', address] = [block.labels[0], prefix + block.labels.join('.')];
      const entry = availabilityOf(type);
      if (!entry) return passesOn(type) ? partOf(address, block, scope) : [];
      const replica = entry.replicates ? [entry.replicates, 'region', 'location'] : [];
      return partOf(address, block, scope, [...repeating, ...comparedPathsOf(entry), ...(entry.read ?? []), ...replica]);
    });
    const called = blocksOf(module, 'module').flatMap((block) => {
      const [address, inner] = [`${prefix}module.${block.labels[0]}`, modules.calledBy(block, module)];
      if (typeof inner === 'string' || callers.includes(inner) || ++calls > moduleLimits.instances) return partOf(address, block, scope);
      const below = partsIn({ module: inner, caller: { ...scope, block } }, `${address}.`, [...callers, inner]);
      return below.length === 0 ? [] : [partOf(address, block, scope, repeating), ...below];
    });
    return [...own, ...called, ...module.unread.map((uri) => unreadFile(uri, prefix, scope, tracer))];
  };
  return partsIn({ module: root.module }, '', [root.module]);
}

function sharedDefault(variable: Block, { module }: Root, tracer: Tracer): WrittenPart {
  const [name = ''] = variable.labels;
  return { address: `var.${name}`, uri: variable.at.uri, traces: { [name]: tracer.traceMember(variable, ['default'], { module }) } };
}

/** It may use any variable or local value of its module. */
function unreadFile(uri: string, prefix: string, scope: TraceScope, tracer: Tracer): WrittenPart {
  const { module } = scope;
  const variables = blocksOf(module, 'variable').map(({ labels }) => `var.${labels[0]}`);
  const unknown = [...variables, ...[...module.locals.keys()].map((name) => `local.${name}`)];
  const traces = Object.fromEntries(unknown.map((name) => [name, tracer.traceReference(name.split('.'), scope)]));
  return { address: prefix + uri.slice(module.folder.length), uri, traces, unknown };
}
