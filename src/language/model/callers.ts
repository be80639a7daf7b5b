/** The callers that a metric counts: those of one workload, those on some nodes, or both. For events, the emitters. */
export interface Callers {
  readonly workload?: string;
  /** The argument that names the workload: `users`, or `users.Read` if it calls several things. */
  readonly subject?: string;
  /** The source text after `on`. */
  readonly on?: string;
  /** Those nodes, once the system is expanded. Until then, they are the `nodes` of the metric's expression. */
  readonly nodes?: readonly number[];
}

/** Undefined if the metric counts everybody. */
export function callersOf(metric: { readonly kind: string; readonly callers?: Callers }): Callers | undefined {
  return metric.callers;
}

/** `users`, `eu` or `users on eu`. Empty for everybody. */
export function callersText(callers: Callers | undefined): string {
  return [callers?.workload, callers?.on].filter(Boolean).join(' on ');
}

export function isAmong(
  source: { readonly caller: number; readonly workload?: string | undefined },
  callers: Callers | undefined,
): boolean {
  const { workload = source.workload, nodes } = callers ?? {};
  return workload === source.workload && (nodes?.includes(source.caller) ?? true);
}

/** Tells choices apart, even if a workload has the name of a group. Empty for everybody. */
export function callersKey(callers: Callers | undefined): string {
  return callers ? ` of ${callers.workload ?? ''} on ${callers.on ?? ''}` : '';
}
