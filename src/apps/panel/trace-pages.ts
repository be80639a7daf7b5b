// The drawer's pages that list the messages and events of a run. A light run has their tables only after they are loaded.

import type { RunView } from '../../output/editor-api/view-model.ts';
import { type StateIndex, statusesAt } from './shared/at-cursor.ts';
import { h } from './shared/dom.ts';
import type { Store } from './shared/store.ts';
import { readTheme } from './shared/theme.ts';
import { EventLog } from './space-time/event-log.ts';
import { Legend, typesInUse } from './space-time/legend.ts';
import type { MessageIndex } from './space-time/messages-in-view.ts';
import { NodeState } from './space-time/node-state.ts';
import { Overview } from './space-time/overview.ts';
import { SpaceTime } from './space-time/space-time.ts';

export interface TracePages {
  readonly overview: Overview;
  readonly diagram: SpaceTime;
  readonly legend: Legend;
  /** What follows the overview in the page of messages. */
  readonly messages: readonly HTMLElement[];
  readonly events: HTMLElement;
}

export function buildTracePages(
  run: RunView,
  index: MessageIndex,
  states: StateIndex,
  store: Store,
  showHandler: (message: number) => void,
): TracePages {
  const theme = readTheme();
  const seriesOf = new Map(typesInUse(run).map(({ type }, series) => [type, series]));
  const diagram = new SpaceTime(run, index, store, seriesOf, theme, showHandler);
  const overview = new Overview(run, index, store, theme);
  const legend = new Legend(run, store, theme);
  const nodeState = new NodeState(run, states, (node) => store.set({ selectedNode: node }));
  const log = new EventLog(run, store);
  store.subscribe(({ cursorMs, selectedNode }) => {
    const statuses = statusesAt(run.bands, run.topology.nodes.length, cursorMs);
    nodeState.update(selectedNode, statuses[selectedNode] ?? 'up', cursorMs);
  });
  const digest = h('p', { class: 'note' }, `${run.messages.type.length.toLocaleString('en')} messages · digest ${run.digest}`);
  const events = h('div', { class: 'at-cursor' }, log.element, nodeState.element);
  return { overview, diagram, legend, messages: [diagram.element, legend.element, digest], events };
}
