// The what-if map: services by zones, in which a click fails a zone or a node. The page answers each click by itself.

import type { FailureDomain } from '../../../analysis/services/graph.ts';
import { type Answer, failedNodesOf, resultOf, type Selection, type Tone, tones } from '../../../analysis/services/what-if-answers.ts';
import type { MapRow, WhatIfMap } from '../../../analysis/services/what-if-map.ts';
import { needNotes, noFailure } from '../../../analysis/views/overview/system-overview.ts';
import { counted } from '../../../base/units.ts';
import type { Box } from '../../../output/diagram/diagram.ts';
import {
  addVerdicts,
  failedIn,
  findFailureBeyondMap,
  headlineFailure,
  openingFailure,
  selectionOf,
} from '../../../output/diagram/opening.ts';
import type { ConcreteFailure, SystemView } from '../../../output/editor-api/system-view.ts';
import { button, h } from '../shared/dom.ts';
import type { Target } from '../stage/fault-lines.ts';
import type { Surroundings, SystemChoices, SystemHost } from './host.ts';
import { fold, mark, navigable, RowChooser, rich, rowHead, sentence } from './parts.ts';
import { Prediction } from './prediction.ts';

type Failed = NonNullable<SystemChoices['failed']>;
type Kind = 'nodes' | 'domains' | 'components';

/** A cell draws this many nodes before it offers the rest. */
const maxNodesInCell = 36;
/** Further domains are folded away. */
const maxDomainButtons = 16;

export class WhatIf {
  readonly element: HTMLElement;
  private failed: Failed;
  private readonly body = h('tbody');
  private readonly modes: readonly HTMLButtonElement[];
  private readonly toggles: { readonly element: HTMLButtonElement; readonly kind: Kind; readonly index: number }[] = [];
  private readonly zoneCells: { readonly element: HTMLElement; readonly domain: number }[] = [];
  private readonly drawn = new Map<
    number,
    { readonly element: HTMLElement; readonly answer: HTMLElement; readonly doubt: string | null; shown?: Answer }
  >();
  private readonly chooser: RowChooser;
  private readonly table;
  /** The domain of each column. -1 stands for the nodes in none of them. */
  private readonly columns: readonly number[];
  private readonly columnOf: ReadonlyMap<number, number>;
  private readonly otherNodes: HTMLElement[];
  private readonly heaviest: number;
  private readonly prediction: Prediction;
  private shownRows = '';

  constructor(
    private readonly view: SystemView,
    private readonly map: WhatIfMap,
    private readonly choices: SystemChoices,
    private readonly host: SystemHost,
    private readonly around: Surroundings,
    isComplete: boolean,
  ) {
    const { graph, rows } = map;
    this.failed = choices.failed ?? openingFailure(view.overview, map);
    this.heaviest = map.weights.reduce((most, weight) => Math.max(most, weight), 0);
    this.columnOf = new Map(map.columns.flatMap((domain) => graph.domains[domain]?.nodes.map((node) => [node, domain] as const) ?? []));
    const placed = new Set(rows.flatMap(({ nodes }) => nodes));
    // On a full mesh, a node that nothing needs can't matter.
    const others = map.network === null ? [] : [...graph.nodes.keys()].filter((node) => !placed.has(node));
    this.columns = [...map.columns, ...([...placed, ...others].some((node) => !this.columnOf.has(node)) ? [-1] : [])];
    this.otherNodes =
      others.length === 0 ? [] : [h('tr', {}, rowHead('other nodes', 0, 'relays, clients'), ...this.cellsOf(others), h('td'))];
    const heads = this.columns.map((domain) =>
      this.zoneCell('th', domain, [domain < 0 ? map.elsewhere : this.toggle('domains', domain, 'domain', this.domainName(domain))]),
    );
    const head = h('tr', {}, h('td'), ...heads, h('th', { scope: 'col', class: 'answer' }, 'what happens'));
    this.table = navigable(h('table', { class: 'what-if', 'aria-label': 'What-if map' }, h('thead', {}, head), this.body));
    this.chooser = new RowChooser(
      rows.map(({ name }) => name),
      choices,
      'map',
      isComplete,
      () => this.update(),
    );
    this.modes = (map.hasByzantine ? ['crash', 'turn Byzantine'] : []).map((name, at) =>
      button({ class: 'toggle mode', onclick: () => this.show({ ...this.failed, isByzantine: at === 1 }) }, name),
    );
    // Paper can't wait for a layout, and an audit has no network.
    const isPlain = view.topology === null && graph.components.every(({ kind }) => kind !== 'service');
    const picture = isComplete || isPlain ? 'Members' : undefined;
    this.prediction = new Prediction(view, map, choices, {
      ...around.stage,
      picture,
      simulate: host.simulate,
      flip: (target) => this.flipTarget(target),
    });
    this.element = h(
      'section',
      { class: 'prediction' },
      h(
        'div',
        { class: 'chips' },
        ...(graph.domains.length > 0 ? [h('span', { class: 'note hint' }, 'Click to fail')] : []),
        ...this.placeChips(),
        ...(map.hasByzantine ? [h('span', { class: 'note' }, 'Nodes'), ...this.modes] : []),
      ),
      this.prediction.steps,
      fold(
        choices,
        'grid',
        [map.columns.length > 0 ? 'Each part in each zone' : 'The nodes of each part'],
        () => [this.table.element, this.chooser.element],
        isComplete,
      ),
    );
  }

  /** Null if the map can't show the failure. An audit knows no particular one for drains. */
  offer(failure: ConcreteFailure): (() => void) | null {
    const failed = failedIn(failure, this.map);
    if (!failed || JSON.stringify(failure) === JSON.stringify(noFailure)) return null;
    return () => {
      this.show(failed);
      this.prediction.stage.scrollIntoView({ block: 'nearest' });
    };
  }

  private show(failed: Failed): void {
    this.failed = failed;
    this.choices.failed = failed;
    this.update();
  }

  private flip(kind: Kind, index: number): void {
    const name = this.nameOf(kind, index);
    const names = this.failed[kind];
    const { graph } = this.map;
    const around =
      kind === 'nodes' ? selectionOf(this.map, this.failed).domains.filter((domain) => graph.domains[domain]?.nodes.includes(index)) : [];
    if (around.length === 0) {
      this.show({ ...this.failed, [kind]: names.includes(name) ? names.filter((other) => other !== name) : [...names, name] });
      return;
    }
    // Repairing one node of a failed zone leaves its other nodes down.
    const rest = around.flatMap((domain) => graph.domains[domain]?.nodes ?? []).map((node) => this.nameOf('nodes', node));
    const domains = this.failed.domains.filter((other) => !around.some((domain) => this.nameOf('domains', domain) === other));
    this.show({ ...this.failed, domains, nodes: [...new Set([...names, ...rest])].filter((other) => other !== name) });
  }

  private flipTarget(target: Exclude<Target, { kind: 'link' }>): void {
    if (target.kind === 'node') this.flip('nodes', target.node);
    else if (target.kind === 'box') this.flipBox(target.box);
    else {
      const name = target.kind === 'domain' ? target.name : this.prediction.topology.zones[target.zone]?.name;
      const domain = this.map.graph.domains.findIndex((each) => each.name === name);
      this.flip('domains', domain);
    }
  }

  private flipBox({ nodes, component }: Box): void {
    if (nodes.length === 0) {
      if (component >= 0) this.flip('components', component);
      return;
    }
    const names = nodes.map((node) => this.nameOf('nodes', node));
    const rest = this.failed.nodes.filter((name) => !names.includes(name));
    const isFailed = names.every((name) => this.failed.nodes.includes(name));
    this.show({ ...this.failed, nodes: isFailed ? rest : [...rest, ...names] });
  }

  private showBeyondMap(failure: ConcreteFailure): void {
    const { overview } = this.view;
    const { simulate } = this.host;
    const row = overview.rows.find(({ id }) => id === overview.headline.row)?.name ?? null;
    this.prediction.showHeadline(failure);
    const play = simulate ? [button({ class: 'link', onclick: () => simulate(overview.system, failure, row) }, 'Simulate')] : [];
    this.around.tell([this.clearButton(), ...play], []);
  }

  private clearButton(disabled = false): HTMLElement {
    const onclick = (): void => {
      this.show({ ...this.failed, nodes: [], domains: [], components: [] });
      this.prediction.stage.querySelector<HTMLElement>('[tabindex="0"]')?.focus();
    };
    return button({ class: 'link', 'aria-label': 'Clear the failures', disabled, onclick }, 'Clear');
  }

  private toFailure(selection: Required<Selection>): ConcreteFailure {
    const named = (kind: Kind, indices: Iterable<number>): string[] => Array.from(indices, (index) => this.nameOf(kind, index));
    if (selection.isByzantine) return { ...noFailure, byzantine: named('nodes', failedNodesOf(this.map, selection)) };
    return { ...noFailure, zones: named('domains', selection.domains), crashed: named('nodes', selection.nodes) };
  }

  /** Each zone with the zones in it, and then the other domains. */
  private placeChips(): HTMLElement[] {
    const { domains } = this.map.graph;
    const within = (outer: number | undefined): HTMLElement[] =>
      domains.flatMap(({ name, parent, fault }, domain) => {
        if (parent !== outer) return [];
        const [chip, inner] = [this.toggle('domains', domain, 'domain', name, fault ? undefined : this.domainName(domain)), within(domain)];
        return inner.length === 0 ? chip : h('span', { class: 'chips' }, chip, ...inner);
      });
    const chips = within(undefined);
    if (domains.length <= maxDomainButtons) return chips;
    return [fold(this.choices, 'places', [counted(domains.length, 'failure domain')], () => [h('p', { class: 'chips' }, ...chips)])];
  }

  update(): void {
    const { map } = this;
    const selection = selectionOf(map, this.failed);
    const result = addVerdicts(this.view.overview, map, selection, resultOf(map, selection));
    const { answers } = result;
    const failed = failedNodesOf(map, selection);
    const { rows: named, headline } = this.view.overview;
    const isUrgent = (row: number): boolean => isBadCause(answers[row] as Answer);
    const rankOf = (row: number): number =>
      named[row]?.id === headline.row
        ? -2
        : isUrgent(row)
          ? -1
          : Math.min(tones.indexOf((answers[row] as Answer).tone), tones.indexOf('degraded'));
    const shown = this.chooser.shown(this.body, rankOf, isUrgent);
    const rows = shown.map((row) => this.rowAt(row, answers[row] as Answer));
    if (`${shown}` !== this.shownRows) {
      const { activeElement } = document;
      this.shownRows = `${shown}`;
      this.body.replaceChildren(...rows, ...this.otherNodes);
      if (activeElement instanceof HTMLElement && this.body.contains(activeElement)) activeElement.focus();
      this.table.refresh();
    }
    for (const { element, kind, index } of this.toggles) {
      setPressed(element, kind === 'nodes' ? failed.has(index) : selection[kind].includes(index));
    }
    for (const { element, domain } of this.zoneCells) {
      const { nodes = [] } = map.graph.domains[domain] ?? {};
      element.classList.toggle('down', selection.domains.length > 0 && nodes.length > 0 && nodes.every((node) => failed.has(node)));
    }
    for (const [at, mode] of this.modes.entries()) setPressed(mode, Number(selection.isByzantine) === at);
    this.element.classList.toggle('is-byzantine', selection.isByzantine);
    if (this.choices.failed === null && headline.explanation?.trigger.phase) {
      this.prediction.showStep(headlineFailure(this.view.overview) ?? noFailure);
      this.around.tell([this.clearButton()], []);
      return;
    }
    const beyond = this.choices.failed === null && findFailureBeyondMap(this.view.overview, map);
    if (beyond) {
      this.showBeyondMap(beyond);
      return;
    }
    this.prediction.showAnswers(this.toFailure(selection), selection, result);
    this.describe(selection, answers);
  }

  private nameOf(kind: Kind, index: number): string {
    return this.map.graph[kind][index]?.name ?? '';
  }

  private domainName(domain: number): string {
    const { kind, name, fault } = this.map.graph.domains[domain] as FailureDomain;
    return fault?.kind === 'corruption' ? `the data of ${fault.name}` : `${kind} ${name}`;
  }

  private toggle(kind: Kind, index: number, look: string, text: string, label?: string): HTMLButtonElement {
    const attributes = { class: look === 'domain' ? 'toggle' : look, 'aria-label': label, title: label, 'aria-pressed': 'false' };
    const element = button({ ...attributes, onclick: () => this.flip(kind, index) }, text);
    this.toggles.push({ element, kind, index });
    return element;
  }

  private zoneCell(tag: 'th' | 'td', domain: number, content: readonly (Node | string)[]): HTMLElement {
    const element = h(tag, { class: 'place-cell', scope: tag === 'th' && 'col' }, ...content);
    this.zoneCells.push({ element, domain });
    return element;
  }

  private cellsOf(nodes: readonly number[]): HTMLElement[] {
    return this.columns.map((domain) => {
      const own = nodes.filter((node) => (this.columnOf.get(node) ?? -1) === domain);
      const first = own.length > maxNodesInCell + 4 ? own.slice(0, maxNodesInCell) : own;
      const onclick = (): void => {
        const rest = own.slice(first.length).map((node) => this.dot(node));
        more.replaceWith(...rest);
        rest[0]?.focus();
        this.update();
      };
      const more = button({ class: 'link', onclick }, `${own.length - first.length} more`);
      return this.zoneCell('td', domain, [...first.map((node) => this.dot(node)), ...(first === own ? [] : [more])]);
    });
  }

  private dot(node: number): HTMLButtonElement {
    const { weights, alreadyDown } = this.map;
    const weight = weights[node];
    const isDown = alreadyDown.includes(node);
    const label = `${this.nameOf('nodes', node)}${weight === undefined ? '' : `, weight ${weight}`}${isDown ? ', already down' : ''}`;
    const dot = this.toggle('nodes', node, 'dot', '', label);
    if (isDown) dot.setAttribute('aria-disabled', 'true');
    // The area shows the weight.
    if (weight !== undefined) dot.style.setProperty('--size', `${Math.max(8, Math.round(22 * Math.sqrt(weight / this.heaviest)))}px`);
    return dot;
  }

  private rowAt(at: number, answer: Answer): HTMLElement {
    let row = this.drawn.get(at);
    if (row === undefined) {
      const mapped = this.map.rows[at] as MapRow;
      const { name, depth, note, nodes, component, doubt } = mapped;
      const head = rowHead(name, depth, [note, ...needNotes(mapped)].filter((part) => part !== '').join(', '));
      if (this.map.graph.components[component]?.kind === 'external')
        head.append(' ', this.toggle('components', component, 'dot', '', name));
      const cell = h('td');
      row = { element: h('tr', {}, head, ...this.cellsOf(nodes), cell), answer: cell, doubt };
      this.drawn.set(at, row);
    }
    if (row.shown?.text !== answer.text || row.shown.tone !== answer.tone) {
      row.shown = answer;
      row.answer.className = `answer tone-${answer.tone}`;
      row.answer.replaceChildren(
        mark(answer.tone),
        ' ',
        ...rich(answer.text),
        ...(answer.tone === 'unknown' && row.doubt ? [h('small', {}, ...sentence(row.doubt))] : []),
      );
    }
    return row.element;
  }

  /** One sentence about all rows, including those that aren't shown. */
  private describe(selection: Required<Selection>, answers: readonly Answer[]): void {
    const { nodes, domains, components, isByzantine } = selection;
    const named = (kind: Kind, indices: readonly number[]): string[] => indices.map((index) => this.nameOf(kind, index));
    const names = [
      ...domains.map((domain) => this.domainName(domain)),
      ...named('components', components),
      ...(nodes.length > 3 ? [counted(nodes.length, 'node')] : named('nodes', nodes)),
    ];
    const isOne = nodes.length + domains.length + components.length === 1;
    const fails = this.map.graph.domains[domains[0] ?? -1]?.fault?.kind === 'corruption' ? 'is corrupted' : 'fails';
    const verb = isByzantine ? `${isOne ? 'is' : 'are'} Byzantine` : isOne ? fails : 'fail';
    const effects = tones.flatMap((tone) => {
      const rows = this.map.rows
        .filter((_, at) => answers[at]?.also === tone || (answers[at]?.tone === tone && !(tone === 'unsafe' && answers[at].harm)))
        .map(({ name }) => name);
      const [one, several] = effectWords[tone];
      const subject = rows.length > 3 ? `${rows.slice(0, 2).join(', ')} and ${rows.length - 2} more` : inWords(rows);
      return rows.length === 0 || tone === 'ok' ? [] : [`${subject} ${rows.length === 1 ? one : several}`];
    });
    const harms = this.map.rows.flatMap(({ name }, at) => (answers[at]?.harm ? [`${name} ${answers[at].harm}`] : []));
    const more = harms.length > 2 ? [`${harms.length - 2} more ${effectWords.unsafe[harms.length === 3 ? 0 : 1]}`] : [];
    const parts = [...harms.slice(0, 2), ...more, ...effects.slice(0, 3)];
    const condition = names.length === 0 ? 'If nothing fails' : `If ${inWords(names)} ${verb}`;
    const outcome = [h('b', {}, `${condition}, `), `${parts.join('; ') || 'everything stays up'}.`];
    const failure = this.toFailure(selection);
    const { simulate } = this.host;
    // No fault action takes a whole service down.
    const disabled = names.length === 0 || components.length > 0;
    const onclick = (): void => simulate?.(this.view.overview.system, failure, null);
    const play = simulate ? [button({ class: 'link', disabled, onclick }, 'Simulate')] : [];
    this.around.tell([this.clearButton(names.length === 0), ...play], this.choices.failed || names.length > 0 ? outcome : []);
  }
}

const effectWords: Readonly<Record<Tone, readonly [one: string, several: string]>> = {
  stops: ['is down', 'are down'],
  unsafe: ['is unsafe', 'are unsafe'],
  risk: ['has a known risk', 'have known risks'],
  unknown: ['is not checked', 'are not checked'],
  degraded: ['is degraded', 'are degraded'],
  pause: ['pauses', 'pause'],
  ok: ['stays up', 'stay up'],
};

function isBadCause({ isCause, tone }: Answer): boolean {
  return isCause && (tone === 'stops' || tone === 'unsafe');
}

function inWords(parts: readonly string[]): string {
  return parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`;
}

function setPressed(element: HTMLElement, isPressed: boolean): void {
  if (element.getAttribute('aria-pressed') !== `${isPressed}`) element.setAttribute('aria-pressed', `${isPressed}`);
}
