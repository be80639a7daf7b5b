import { getOrInsert } from '../../../../base/get-or-insert.ts';
import type { Span } from '../../../../base/source.ts';
import type { Fields } from '../../object-text.ts';
import { deployments } from '../aws.ts';
import { Evaluator } from '../hcl/evaluate.ts';
import { type Block, pathOf } from '../hcl/syntax.ts';
import { Unknown } from '../hcl/values.ts';
import type { Plan, Resource } from '../resource.ts';
import { ModuleInstance, type UnreadModule } from './module-instance.ts';
import { blocksOf, type Modules } from './modules.ts';
import { SourceResource } from './resource.ts';
import type { Root } from './roots.ts';
import { rootValues } from './variables.ts';

/** A part of a configuration whose resources dsys can't see. */
export interface HiddenPart {
  /** The address of the module. It is empty for the root. */
  readonly address: string;
  /** The last part of the address. */
  readonly name: string;
  readonly at: Span;
  /** `file` means that one of the module's files wasn't read. */
  readonly reason: UnreadModule | Unknown | 'file';
}

interface FilePlan extends Plan {
  readonly resources: Resource[];
  readonly changes: Fields[];
}

/** The resources of a root module and of the local modules that it calls. */
export class Configuration {
  readonly resources: Resource[] = [];
  readonly hidden: HiddenPart[] = [];
  /** The variables whose defaults were used so far. */
  readonly defaulted = new Set<string>();
  private readonly byType = new Map<string, Resource[]>();
  private readonly byFile = new Map<string, FilePlan>();

  constructor(root: Root, modules: Modules) {
    const evaluation = {
      modules,
      evaluator: new Evaluator(),
      rootValues: rootValues(root, modules),
      defaulted: this.defaulted,
      instances: 0,
    };
    this.add(new ModuleInstance(evaluation, root.module));
  }

  get plans(): readonly Plan[] {
    return [...this.byFile.values()];
  }

  private add(owner: ModuleInstance): void {
    const { module, prefix, entrance } = owner;
    const first = this.resources.length;
    for (const uri of module.unread.slice(0, 1))
      this.hidden.push({ address: prefix.slice(0, -1), name: '', at: entrance?.at ?? { uri, start: 0, end: 0 }, reason: 'file' });
    for (const block of blocksOf(module, 'resource')) {
      const plan = this.planOf((entrance ?? block).at.uri);
      const instances = owner.instancesOf(block);
      for (const instance of instances instanceof Unknown ? [instances] : instances) {
        const resource = new SourceResource(plan, owner, block, instance);
        for (const list of [this.resources, plan.resources, getOrInsert(this.byType, resource.type, () => [])]) list.push(resource);
      }
    }
    for (const block of blocksOf(module, 'module')) {
      const [children, name = ''] = [owner.childrenOf(block), block.labels[0]];
      if (typeof children === 'string' || children instanceof Unknown)
        this.hidden.push({ address: `${prefix}module.${name}`, name, at: (entrance ?? block).at, reason: children });
      else for (const child of children) this.add(child);
    }
    for (const move of module.moves) this.move(move, prefix, this.resources.slice(first));
  }

  private move({ attributes }: Block, prefix: string, resources: readonly Resource[]): void {
    const [from, to] = ['from', 'to'].map((key) => prefix + addressOf(pathOf(attributes.get(key)?.value) ?? [])) as [string, string];
    for (const { address, plan } of resources) {
      if (address === to || address.startsWith(`${to}.`) || address.startsWith(`${to}[`))
        this.planOf(plan.uri).changes.push({ address, previous_address: from + address.slice(to.length) });
    }
  }

  private planOf(uri: string): FilePlan {
    return getOrInsert(this.byFile, uri, () => {
      const resources: Resource[] = [];
      const addressAt = (offset: number): unknown => {
        const here = resources.filter((each) => each.at().start === offset);
        return (here.find(({ type }) => deployments.has(type)) ?? here[0])?.address;
      };
      return { uri, resources, changes: [], ofType: (type) => this.byType.get(type) ?? [], addressAt };
    });
  }
}

/** Each module and the resource have two names, and may have a key. */
function addressOf(path: readonly (string | number)[]): string {
  const [kind, name, key, ...rest] = path;
  if (kind === undefined) return '';
  const hasKey =
    typeof key === 'number' || (key !== undefined && (rest.length === 0 || (key !== 'module' && !/^(aws|google|azurerm)_/.test(key))));
  const inner = addressOf(hasKey ? rest : path.slice(2));
  return `${kind}.${name}${hasKey ? `[${JSON.stringify(key)}]` : ''}${inner && `.${inner}`}`;
}
