import type { WhatIfMap } from '../../analysis/services/what-if-map.ts';
import { toneOfStatus } from '../../analysis/views/overview/signs.ts';
import type { ConcreteFailure } from '../../analysis/views/overview/system-overview.ts';
import type { Fact } from '../../findings/explanation/explanation.ts';
import { unpackInfinities } from '../../findings/explanation/infinities.ts';
import { predicateOf } from '../../findings/outcomes.ts';
import { phrasePredicate } from '../../findings/words/headline.ts';
import type { Box, Diagram } from './diagram.ts';
import { type Overview, selectionOf } from './opening.ts';
import type { Fault, Status, Story } from './story.ts';

const jams: Partial<Record<Fact['kind'], string>> = {
  workers: 'all workers wait',
  overload: 'overloaded',
  backlog: 'requests pile up',
  storm: 'retries pile up',
};

/** For a failure that clicks can't make, such as a slowdown or a partition. Only the cells with just this witness know what it does. */
export function tellHeadline({ headline, rows, columns }: Overview, map: WhatIfMap, { boxes }: Diagram, failure: ConcreteFailure): Story {
  const { graph } = map;
  const column = columns.findIndex(({ id }) => id === headline.column);
  const slow = new Set<string | undefined>(failure.slow);
  const findPart = ({ name, component, nodes, isService }: Box): Status => {
    if (headline.affected?.includes(name)) return { tone: 'stops', text: 'is hurt too', isOut: false };
    const [jam] = headline.explanation?.facts.flatMap(({ kind, names }) => (names?.includes(name) && jams[kind]) || []) ?? [];
    if (jam) return { tone: 'stops', text: jam, isOut: false };
    const isSlow = slow.has(graph.components[component]?.name) || (!isService && nodes.some((node) => slow.has(graph.nodes[node]?.name)));
    return isSlow ? { tone: 'degraded', text: 'slow' } : { tone: 'unknown', text: 'a run can tell' };
  };
  const findStatus = (box: Box): Status => {
    const { component } = box;
    const row = rows.find((each) => each.component === component);
    const { status, text = '', failure: own } = row?.cells[column] ?? {};
    if ((status === 'stops' || status === 'unsafe') && JSON.stringify(own) === JSON.stringify(failure)) return { tone: status, text };
    const tone = headline.verdict === 'breaks' ? 'stops' : 'risk';
    if (row?.id === headline.row && status && (headline.verdict === 'holds' || headline.verdict === 'not-checked'))
      return { tone: toneOfStatus[status], text };
    const harm = describeHarm(headline);
    if (row?.id === headline.row) return (status ?? 'fine') === 'fine' ? { tone, text: harm, isOut: false } : { tone, text };
    return findPart(box);
  };
  const tracks = Object.fromEntries(boxes.map((box) => [box.id, [{ time: 0, ...findStatus(box) }]]));
  const faults = [
    markNodes(map, 'down', failure.crashed, failure.zones),
    markNodes(map, 'byzantine', failure.byzantine, []),
    markNodes(map, 'impaired', [...failure.slow, ...failure.omitting], []),
  ];
  return { start: -1, steps: [], endings: [], tracks, faults, end: 0 };
}

/** The outcome of a run may have another subject than the headline. */
function describeHarm({ harm, explanation, run }: Overview['headline']): string {
  if (harm && run) return predicateOf(harm.outcomes);
  return harm && explanation ? phrasePredicate(unpackInfinities(explanation.outcome)) : 'misses a goal';
}

function markNodes(map: WhatIfMap, kind: Fault['kind'], names: readonly string[], zones: readonly string[]): Fault {
  const { nodes, domains } = selectionOf(map, { nodes: [...names], domains: [...zones], components: [], isByzantine: false });
  const inside = domains.flatMap((domain) => map.graph.domains[domain]?.nodes ?? []);
  return { kind, from: 0, to: null, nodes: [...nodes, ...inside], domains, components: [] };
}
