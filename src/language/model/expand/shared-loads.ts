import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Span } from '../../../base/source.ts';
import { capacityOfNode, servingNeed } from '../capacity.ts';
import { nodesOfQuorum } from '../quorum-values.ts';
import type { Dependencies, Need, Service } from '../service.ts';
import { allNeeds } from '../service.ts';
import type { ExpandContext } from './context.ts';

/* Adds up the rates of `serving` needs that load the same nodes. */

type Serving = Extract<Need, { readonly kind: 'nodes' }> & { readonly rate: number };

/** Reports a node group without a `capacity`. */
export function hasCapacities(context: ExpandContext, nodes: readonly number[], span: Span): boolean {
  const node = nodes.find((each) => capacityOfNode(context, each) === 0);
  const group = context.groups[context.nodes[node ?? -1]?.group ?? -1];
  if (group === undefined) return true;
  context.report('DS2022', 'error', span, `dsys can't tell what \`${group.name}\` can serve, because it has no \`capacity\`.`, {
    help: `Add the rate that one node can serve, as in \`node ${group.name}… (capacity: 200/s)\`.`,
    labels: [{ span: group.nameSpan, message: 'declared here' }],
  });
  return false;
}

export function withSharedLoads(
  context: ExpandContext,
  services: Service[],
  dependencies: Dependencies[],
): { services: Service[]; dependencies: Dependencies[] } {
  const lines = [...services.flatMap(({ needs, prefers }) => [...needs, ...prefers]), ...dependencies.flatMap(({ needs }) => needs)];
  const linesOn = new Map<number, Need[]>();
  for (const line of lines) for (const node of loadedNodes(line)) getOrInsert(linesOn, node, () => []).push(line);
  if (linesOn.size === 0) return { services, dependencies };
  const loads = new SharedLoads(context, linesOn);
  const shared = (needs: readonly Need[]): Need[] => needs.map((line) => loads.rewritten(line));
  return {
    services: services.map((each) => ({ ...each, needs: shared(each.needs), prefers: shared(each.prefers) })),
    dependencies: dependencies.map((each) => ({ ...each, needs: shared(each.needs) })),
  };
}

/**
 * The load of another line depends on which of its alternatives is in use. It has its usual load as long as all lines that share nodes
 * can use their first choices. Otherwise it counts with its heaviest alternative.
 */
class SharedLoads {
  constructor(
    private readonly context: ExpandContext,
    private readonly linesOn: ReadonlyMap<number, readonly Need[]>,
  ) {}

  rewritten(line: Need): Need {
    return mapServing(line, (need) => {
      const heaviest = this.withOthers(need, heaviestParts);
      const usual = this.withOthers(need, firstParts);
      if (usual.rate === heaviest.rate || !allNeeds([firstChoice(line)]).includes(need)) return heaviest;
      const choices = this.connectedTo(line).filter((other) => allNeeds([other]).some(isChoice));
      const guards = choices.map((other) => mapServing(firstChoice(other), (each) => this.withOthers(each, firstParts)));
      const guard: Need = { kind: 'atleast', count: guards.length, of: guards, isGuard: true };
      return { kind: 'atleast', count: 1, of: [heaviest, { kind: 'atleast', count: 2, of: [usual, guard] }] };
    });
  }

  /** The need with everything else that loads one of its nodes while it is in use. */
  private withOthers(need: Serving, choose: (loads: number[], count: number) => number[]): Serving {
    const nodes = loadedNodes(need);
    const loadOf = (part: Need): number => {
      if (isServing(part)) return [...loadedNodes(part)].some((node) => nodes.has(node)) ? part.rate : 0;
      if (part.kind !== 'atleast') return 0;
      const used = part.of.filter((each) => allNeeds([each]).includes(need));
      const others = part.of.filter((each) => !used.includes(each));
      return [...used.map(loadOf), ...choose(others.map(loadOf), part.count - used.length)].reduce((sum, load) => sum + load, 0);
    };
    const rate = this.linesBeside(need).reduce((sum, line) => sum + loadOf(line), 0);
    return servingNeed(this.context, rate, [...nodes]) as Serving;
  }

  private linesBeside(need: Need): Need[] {
    return [...new Set([...loadedNodes(need)].flatMap((node) => this.linesOn.get(node) ?? []))];
  }

  private connectedTo(line: Need): Need[] {
    const lines = new Set([line]);
    for (const each of lines) for (const other of this.linesBeside(each)) lines.add(other);
    return [...lines];
  }
}

function firstParts<Part>(parts: readonly Part[], count: number): Part[] {
  return parts.slice(0, count);
}

function heaviestParts(loads: number[], count: number): number[] {
  return loads.toSorted((a, b) => b - a).slice(0, count);
}

function isServing(need: Need): need is Serving {
  return need.kind === 'nodes' && need.rate !== undefined;
}

/** Whether it has alternatives that affect the load. */
function isChoice(need: Need): boolean {
  return need.kind === 'atleast' && need.count < need.of.length && allNeeds([need]).some(isServing);
}

function firstChoice(need: Need): Need {
  if (need.kind !== 'atleast' || !allNeeds([need]).some(isServing)) return need;
  return { kind: 'atleast', count: need.count, of: firstParts(need.of, need.count).map(firstChoice) };
}

function mapServing(need: Need, replace: (need: Serving) => Need): Need {
  if (isServing(need)) return replace(need);
  return need.kind === 'atleast' ? { ...need, of: need.of.map((part) => mapServing(part, replace)) } : need;
}

function loadedNodes(need: Need): Set<number> {
  return new Set(allNeeds([need]).flatMap((part) => (isServing(part) ? [...nodesOfQuorum(part.quorum)] : [])));
}
