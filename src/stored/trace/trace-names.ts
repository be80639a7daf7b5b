import { EventKind, type Trace } from '../../execution/simulator/trace/trace.ts';

const kindNames = Object.fromEntries(Object.entries(EventKind).map(([name, value]) => [value, name])) as Readonly<Record<number, string>>;

/** The name of a kind, as in the trace file: `send`, `deliver`, … */
export function kindName(kind: number): string {
  return kindNames[kind] ?? String(kind);
}

/** The inverse of `kindName`. Returns undefined for an unknown name. */
export function kindNumber(name: string): number | undefined {
  return Object.hasOwn(EventKind, name) ? EventKind[name as keyof typeof EventKind] : undefined;
}

export function nodeName(trace: Trace, node: number): string {
  return node < 0 ? '' : (trace.nodes[node] ?? String(node));
}

/** Whether the name in a row of this kind is that of a fault action. */
export function namesAction(kind: number): boolean {
  return kind === EventKind.links || kind === EventKind.linksEnd;
}
