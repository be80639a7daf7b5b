// One system: the verdict, the stage, the table of failures, the yearly downtime, and what all this rests on.

import { type ConcreteFailure, noFailure } from '../../../analysis/views/overview/system-overview.ts';
import { failedIn } from '../../../output/diagram/opening.ts';
import type { NamedRun, SystemView } from '../../../output/editor-api/system-view.ts';
import { summaryView } from '../runs/summary-view.ts';
import { h } from '../shared/dom.ts';
import { saveButton } from '../verdicts.ts';
import { coalitionViews } from './coalitions.ts';
import { downtimeView } from './downtime.ts';
import { type CellActions, failureTable } from './failure-table.ts';
import { goalTables } from './goals.ts';
import type { SystemChoices, SystemHost } from './host.ts';
import { NetworkView } from './network-view.ts';
import { buildNodeTable } from './node-table.ts';
import { fold, heading, mark, rich, toneOfVerdict } from './parts.ts';
import { playerView } from './player.ts';
import { premisesView } from './premises.ts';
import { topologyViews } from './topology.ts';
import { changesView, othersView, verdictView } from './verdict.ts';
import { WhatIf } from './what-if.ts';

/** @param isComplete whether nothing may be folded away, as on paper. */
export function systemView(view: SystemView, host: SystemHost, choices: SystemChoices, isComplete: boolean): HTMLElement {
  const { map, topology, overview, runs = [] } = view;
  const missesGoal = overview.rows.some(({ id, isGoal }) => isGoal && id === overview.headline.row);
  const whatIf = map && map.rows.length > 0 && !missesGoal ? new WhatIf(view, map, choices, host, isComplete) : null;
  const hasNodes = topology !== null && topology.nodes.length > 0;
  const network = hasNodes && !whatIf ? new NetworkView(view, topology, choices, host) : null;
  const showOnMap = (failure: ConcreteFailure): (() => void) | null => {
    if (network) return () => network.show(failure);
    const failed = map && failedIn(failure, map);
    // An audit knows no particular failure for drains.
    if (!whatIf || !failed || JSON.stringify(failure) === JSON.stringify(noFailure)) return null;
    return () => {
      whatIf.show(failed);
      whatIf.element.scrollIntoView({ block: 'nearest' });
    };
  };
  const { simulate } = host;
  const actions: CellActions = {
    hint: simulate ? 'Click a cell to simulate it.' : (whatIf ?? network) ? 'Click a cell to see it on the map.' : '',
    actionOf: (failure, row) => (simulate ? () => simulate(overview.system, failure, row) : showOnMap(failure)),
  };
  const picture = (whatIf ?? network)?.element;
  const save = saveButton(() => host.savePicture?.([...element.querySelectorAll('.system-verdict, .stage-view')]));
  const failed = runs.filter(({ summary }) => summary.result === 'breaks');
  const warned = runs.filter(({ summary }) => summary.isWarning);
  const others = runs.filter(({ summary }) => summary.result !== 'breaks' && !summary.isWarning);
  const element: HTMLElement = h(
    'article',
    { class: isComplete ? 'system on-paper' : 'system' },
    verdictView(view, host),
    ...runsView('Scenarios that fail', failed, choices, isComplete ? failed.length : 1),
    ...runsView('Scenarios with warnings', warned, choices, isComplete ? warned.length : Number(failed.length === 0)),
    ...(picture ? [picture] : []),
    ...changesView(view),
    ...goalTables(view, showOnMap),
    ...othersView(view, host, choices, isComplete),
    ...failureTable(view, choices, actions, isComplete),
    ...runsView(
      others.length < runs.length ? 'Other scenarios' : 'Scenarios',
      others,
      choices,
      isComplete ? others.length : Number(failed.length === 0),
    ),
    ...topologyViews(overview.topology),
    ...coalitionViews(overview),
    ...overview.downtime.map(downtimeView),
    premisesView(view, host, choices, isComplete),
    ...(hasNodes && !isComplete ? [buildNodeTable(topology)] : []),
    ...(picture && host.savePicture ? [save] : []),
  );
  whatIf?.update();
  return element;
}

/** The first `opened` runs show their picture. The others are folded, with their sentence beside the name. */
function runsView(name: string, runs: readonly NamedRun[], choices: SystemChoices, opened: number): HTMLElement[] {
  if (runs.length === 0) return [];
  const folds = runs.map(({ title, summary, repeat, played }, at) =>
    fold(
      choices,
      `run ${title}`,
      [
        h('b', {}, title),
        ' ',
        h(
          'span',
          { class: 'when-closed' },
          mark(summary.isWarning ? 'risk' : toneOfVerdict[summary.result]),
          ' ',
          ...rich(summary.sentence),
        ),
      ],
      () => [
        summaryView(summary, { heading: 'h3' }),
        ...(played ? [playerView(played)] : []),
        ...(repeat === undefined ? [] : [h('p', { class: 'note' }, 'To repeat it, run ', h('code', {}, repeat), '.')]),
      ],
      at < opened,
    ),
  );
  return [h('section', { class: 'runs' }, heading(name), ...folds)];
}
