// The stage for a network on which nothing runs, or which misses its own goal. A click fails a node, and shows what it cuts off.

import { type ConcreteFailure, noFailure } from '../../../analysis/views/overview/system-overview.ts';
import { counted, formatCount } from '../../../base/units.ts';
import { headlineFailure } from '../../../output/diagram/opening.ts';
import type { SystemView } from '../../../output/editor-api/system-view.ts';
import type { TopologyView } from '../../../output/editor-api/view-model.ts';
import { button } from '../shared/dom.ts';
import type { Film } from '../stage/film.ts';
import type { StageHost } from '../stage/host.ts';
import { mountStage } from '../stage/stage.tsx';
import type { Surroundings, SystemChoices, SystemHost } from './host.ts';
import { markSinglePoints, predictFilm } from './predicted-film.ts';
import { keepStage } from './prediction.ts';

export class NetworkView {
  private readonly topology: TopologyView;

  constructor(
    private readonly view: SystemView,
    topology: TopologyView,
    private readonly choices: SystemChoices,
    private readonly host: SystemHost,
    private readonly around: Surroundings,
  ) {
    this.topology = markSinglePoints(topology, view.overview.topology);
    this.draw(choices.damage ?? findOpeningFailure(view));
  }

  offer(failure: ConcreteFailure): () => void {
    return () => this.show(failure);
  }

  private show(failure: ConcreteFailure): void {
    this.choices.damage = failure;
    this.draw(failure);
  }

  private draw(failure: ConcreteFailure): void {
    const { topology, host } = this;
    const { system, rows, headline } = this.view.overview;
    const row = rows.find(({ id }) => id === headline.row)?.name ?? null;
    const nameOf = (node: number): string => topology.nodes[node]?.name ?? '';
    const flip: StageHost['flip'] = (target) => {
      if (target.kind === 'node') this.show({ ...failure, crashed: toggle(failure.crashed, nameOf(target.node)) });
      if (target.kind === 'zone') this.show({ ...failure, zones: toggle(failure.zones, topology.zones[target.zone]?.name ?? '') });
    };
    const simulateCut = (...ends: number[]): void => host.simulate?.(system, { ...failure, cut: [...failure.cut, ends.map(nameOf)] }, row);
    const film = predictFilm(this.view, topology, { failure, isOfHeadline: !this.choices.damage });
    mountStage(keepStage(this.choices), film, film.zeroMs, { ...this.around.stage, flip, simulateCut: host.simulate && simulateCut });
    const hasFailed = film.run.bands.length > 0;
    const play = host.simulate ? [button({ class: 'link', onclick: () => host.simulate?.(system, failure, row) }, 'Simulate')] : [];
    const clear = button({ class: 'link', 'aria-label': 'Clear the failures', onclick: () => this.show(noFailure) }, 'Clear');
    const outcome = hasFailed ? describeLoss(film) : 'Nothing is down.';
    this.around.tell(hasFailed ? [clear, ...play] : [], hasFailed || this.choices.damage ? [outcome] : []);
  }
}

function toggle(names: readonly string[], name: string): string[] {
  return names.includes(name) ? names.filter((other) => other !== name) : [...names, name];
}

function findOpeningFailure({ overview }: SystemView): ConcreteFailure {
  const split = overview.rows.length === 0 ? overview.topology?.faultModels.find(({ failure }) => failure) : undefined;
  return headlineFailure(overview) ?? split?.failure ?? noFailure;
}

/** The stage ignores the direction of links and may lack some, so it never says that a network stays connected. */
function describeLoss(film: Film): string {
  const { faults } = film.momentAt(film.zeroMs);
  const down = film.topology.nodes.filter((_, node) => faults.conditionOf(node) === 'crash').length;
  const { size } = faults.stranded;
  const ofDown = down > 0 ? [`${counted(down, 'node is', 'nodes are')} down.`] : [];
  const working = counted(film.topology.nodes.length - down, 'working node');
  return [...ofDown, ...(size > 0 ? [`${formatCount(size)} of ${working} ${size === 1 ? 'is' : 'are'} cut off.`] : [])].join(' ');
}
