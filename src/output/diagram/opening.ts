import type { Failures } from '../../analysis/services/graph.ts';
import type { Answer, Selection, WhatIfResult } from '../../analysis/services/what-if-answers.ts';
import type { WhatIfMap } from '../../analysis/services/what-if-map.ts';
import type { ConcreteFailure, FailureColumn, Headline, OverviewRow } from '../../analysis/views/overview/system-overview.ts';
import { getOrInsert } from '../../base/get-or-insert.ts';
import type { Fact, Outcome } from '../../findings/explanation/explanation.ts';
import type { Trigger } from '../../findings/explanation/trigger.ts';
import { predicateOf } from '../../findings/outcomes.ts';
import type { Status } from './story.ts';

/* What a picture of a system shows before the first click. */

/** By name, so that it survives edits of the file. */
export interface NamedFailures {
  nodes: string[];
  domains: string[];
  components: string[];
  isByzantine: boolean;
}

export interface Overview {
  readonly headline: Pick<Headline, 'row' | 'column' | 'verdict' | 'failure' | 'harm' | 'affected' | 'run'> & {
    readonly explanation?:
      | {
          readonly outcome: Outcome;
          readonly facts: readonly { readonly kind: Fact['kind']; readonly names?: readonly string[] }[];
          readonly trigger: Pick<Trigger, 'faults' | 'model'>;
        }
      | undefined;
  };
  readonly rows: readonly Omit<OverviewRow, 'span' | 'folded'>[];
  readonly columns: readonly FailureColumn[];
}

/** The part of a failure that the map can show, or null if it has other faults than crashes or Byzantine nodes, or both. */
export function failedIn(failure: ConcreteFailure, { hasByzantine, compromised, graph }: WhatIfMap): NamedFailures | null {
  const { zones, crashed, byzantine, omitting, slow, sides, cut, loss, duplicate } = failure;
  const isByzantine = byzantine.length > 0;
  if (omitting.length + slow.length + sides.length + cut.length + loss + duplicate > 0) return null;
  if (isByzantine && (!hasByzantine || zones.length + crashed.length > 0)) return null;
  // The witness only names the members of one deployment, but an operator's other nodes lie too.
  const whole = Object.entries(compromised ?? {})
    .flatMap(([model, domains]) => (isByzantine && model === failure.faultModel ? domains : []))
    .map((domain) => graph.domains[domain])
    .find((domain) => byzantine.every((name) => domain?.nodes.some((node) => graph.nodes[node]?.name === name)));
  if (whole) return { nodes: [], domains: [whole.name], components: [], isByzantine };
  // The outage that closes a restart cycle can also be that of nodes or of an external service.
  const { domains = [], nodes = [], components = [] } = Object.fromEntries(Map.groupBy(zones, (name) => findKind(graph, name)));
  return { nodes: [...crashed, ...byzantine, ...nodes], domains, components, isByzantine };
}

function findKind(graph: WhatIfMap['graph'], name: string): keyof Failures {
  const kinds = ['domains', 'nodes', 'components'] as const;
  return kinds.find((kind) => graph[kind].some((each) => each.name === name)) ?? 'domains';
}

/** The failure of the headline, if the map can show it. */
export function openingFailure(overview: Overview, map: WhatIfMap): NamedFailures {
  const row = overview.rows.find(({ id }) => id === overview.headline.row);
  if (row?.kind === 'external') return { nodes: [], domains: [], components: [row.name], isByzantine: false };
  const failure = headlineFailure(overview);
  return (failure && failedIn(failure, map)) ?? { nodes: [], domains: [], components: [], isByzantine: false };
}

/** Null if the headline names no failure. */
export function headlineFailure({ headline, rows, columns }: Overview): ConcreteFailure | null {
  if (headline.failure) return headline.failure;
  const { trigger } = headline.explanation ?? {};
  if (headline.verdict === 'holds' || (trigger?.model === null && trigger.faults.length === 0)) return null;
  return rows.find(({ id }) => id === headline.row)?.cells[columns.findIndex(({ id }) => id === headline.column)]?.failure ?? null;
}

/** The failure of the headline, if clicks can't make it, or only a run has found its harm. */
export function findFailureBeyondMap(overview: Overview, map: WhatIfMap): ConcreteFailure | null {
  const failure = headlineFailure(overview);
  return failure && (overview.headline.run || failedIn(failure, map) === null) ? failure : null;
}

export interface BrokenCell extends Status {
  /** The fault model that allows its failure, if any does. */
  readonly model: string | null;
}

/** For each component that the table shows to break under just these failures. */
export function findBrokenCells({ rows, columns }: Overview, map: WhatIfMap, selection: Required<Selection>): Map<number, BrokenCell> {
  const isSelected = (failure: ConcreteFailure): boolean => {
    const failed = failedIn(failure, map);
    return failed !== null && JSON.stringify(selectionOf(map, failed)) === JSON.stringify(selection);
  };
  const known = new Map<string, boolean>();
  return new Map(
    rows.flatMap(({ component, cells }) =>
      cells.flatMap(({ status, isAccepted, failure, text, outcomes }, at): [number, BrokenCell][] => {
        const isBroken = (status === 'stops' || status === 'unsafe') && !isAccepted;
        if (!isBroken || (failure.faultModel !== null && !columns[at]?.faultModels.includes(failure.faultModel))) return [];
        return getOrInsert(known, JSON.stringify(failure), () => isSelected(failure))
          ? [[component, { model: failure.faultModel, tone: outcomes.includes('stops') ? 'stops' : status, text }]]
          : [];
      }),
    ),
  );
}

/** The table knows more about its own failures than the map's rules, and the headline about the harms that no one failure does. */
export function addVerdicts(overview: Overview, map: WhatIfMap, selection: Required<Selection>, result: WhatIfResult): WhatIfResult {
  const { nodes, domains, components } = selection;
  const known = new Map<number, Status>([
    ...(nodes.length + domains.length + components.length === 0 ? listStandingHarms(overview) : []),
    ...findBrokenCells(overview, map, selection),
  ]);
  const answers = result.answers.map((answer, row): Answer => {
    const status = (answer.tone === 'unknown' || answer.tone === 'ok') && known.get(map.rows[row]?.component ?? -1);
    return status ? { ...answer, tone: status.tone, text: status.text } : answer;
  });
  return { ...result, answers };
}

/** The problem of the headline if it names no failure, such as a missed yearly goal. */
function listStandingHarms(overview: Overview): [component: number, status: Status][] {
  const { row, verdict, harm } = overview.headline;
  const subject = overview.rows.find(({ id }) => id === row);
  if (!subject || headlineFailure(overview) || (verdict !== 'breaks' && verdict !== 'at-risk')) return [];
  const problem = verdict === 'breaks' ? 'misses a goal' : 'is at risk';
  return [[subject.component, { tone: 'risk', text: `up, but ${harm ? predicateOf(harm.outcomes) : problem}` }]];
}

/** The component of the headline if that is a service, and otherwise the first. */
export function openingComponent({ headline, rows }: Overview): number {
  return (rows.find(({ id, kind }) => id === headline.row && kind === 'service') ?? rows[0])?.component ?? 0;
}

export function selectionOf({ graph, hasByzantine }: WhatIfMap, failed: NamedFailures): Required<Selection> {
  const indicesOf = (kind: keyof Failures): number[] => {
    const names = new Set(failed[kind]);
    return graph[kind].flatMap(({ name }, index) => (names.has(name) ? index : []));
  };
  return {
    nodes: indicesOf('nodes'),
    domains: indicesOf('domains'),
    components: indicesOf('components'),
    isByzantine: failed.isByzantine && hasByzantine,
  };
}
