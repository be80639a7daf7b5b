// The stage of the system view, which plays what the checks predict for the user's clicks.

import type { Selection, WhatIfResult } from '../../../analysis/services/what-if-answers.ts';
import type { WhatIfMap } from '../../../analysis/services/what-if-map.ts';
import type { ConcreteFailure } from '../../../analysis/views/overview/system-overview.ts';
import { diagramOf } from '../../../output/diagram/boxes.ts';
import type { Diagram } from '../../../output/diagram/diagram.ts';
import { tellHeadline } from '../../../output/diagram/headline-story.ts';
import { predictedStory } from '../../../output/diagram/predicted-story.ts';
import type { Story } from '../../../output/diagram/story.ts';
import type { SystemView } from '../../../output/editor-api/system-view.ts';
import type { TopologyView } from '../../../output/editor-api/view-model.ts';
import { h } from '../shared/dom.ts';
import { listSteps } from '../shared/story-steps.ts';
import type { StageHost } from '../stage/host.ts';
import { mountStage } from '../stage/stage.tsx';
import type { SystemChoices, SystemHost } from './host.ts';
import { deriveTopology, markSinglePoints, predictFilm } from './predicted-film.ts';

export class Prediction {
  readonly stage: HTMLElement;
  readonly steps: HTMLElement = h('div');
  readonly topology: TopologyView;
  private readonly diagram: Diagram;

  constructor(
    private readonly view: SystemView,
    private readonly map: WhatIfMap,
    private readonly choices: SystemChoices,
    private readonly host: Pick<StageHost, 'flip' | 'picture' | 'switcher' | 'links'> & Pick<SystemHost, 'simulate'>,
  ) {
    this.stage = keepStage(choices);
    this.topology = view.topology ? markSinglePoints(view.topology, view.overview.topology) : deriveTopology(view.overview.system, map);
    this.diagram = diagramOf(map);
    // Paper doesn't scroll.
    this.stage.style.setProperty('--cards', `${this.diagram.boxes.length}`);
  }

  showAnswers(failure: ConcreteFailure, selection: Required<Selection>, result: WhatIfResult): void {
    this.play(failure, predictedStory(this.view.overview, this.map, this.diagram, selection, result));
  }

  showHeadline(failure: ConcreteFailure): void {
    this.play(failure, tellHeadline(this.view.overview, this.map, this.diagram, failure));
  }

  /** The map knows only the system before the change, so the facts alone tell what happens. */
  showStep(failure: ConcreteFailure): void {
    const { view, topology, host } = this;
    const known = new Set(topology.nodes.map(({ name }) => name));
    const names = view.overview.headline.explanation?.facts.flatMap((fact) => (fact.kind === 'too-few' && fact.nodes) || []) ?? [];
    const added = names.filter((name) => !known.has(name)).map((name) => ({ name, group: name.replace(/\[.*/, ''), zone: -1 }));
    const ofStep = { ...topology, nodes: [...topology.nodes, ...added], links: [], complete: true };
    const film = predictFilm(view, ofStep, { failure, isOfHeadline: true });
    const flip: StageHost['flip'] = (target) => (target.kind !== 'node' || target.node < known.size) && host.flip?.(target);
    mountStage(this.stage, film, film.zeroMs, { ...host, flip, links: undefined });
    this.steps.replaceChildren();
  }

  private play(failure: ConcreteFailure, story: Story): void {
    const { view, topology, diagram, host } = this;
    const { rows, headline } = view.overview;
    const subject = (rows.find(({ id }) => id === headline.row) ?? rows[0])?.component ?? 0;
    const film = predictFilm(
      view,
      topology,
      { failure, isOfHeadline: this.choices.failed === null },
      { diagram, story, subject, places: [] },
    );
    const simulateCut = (...ends: number[]): void => {
      const cut = [...failure.cut, ends.map((node) => topology.nodes[node]?.name ?? '')];
      host.simulate?.(view.overview.system, { ...failure, cut }, null);
    };
    const stage = mountStage(this.stage, film, film.zeroMs, { ...host, simulateCut: host.simulate && simulateCut });
    this.steps.replaceChildren(...listSteps(story, (time) => stage.seek(film.zeroMs + time / 1e6)));
  }
}

export function keepStage(choices: SystemChoices): HTMLElement {
  choices.stage ??= h('div', { class: 'stage-holder' });
  return choices.stage;
}
