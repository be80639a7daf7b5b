// The picture of many services: the path from one cause to its victims. The rest is folded in a narrow panel, and dimmed in a wide one.

import type { VNode } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { counted } from '../../../../base/units.ts';
import type { Cause, TimedCause } from '../../../../output/diagram/causes.ts';
import { type Arrow, type Diagram, focusedOn } from '../../../../output/diagram/diagram.ts';
import type { Account } from '../account.ts';
import { drawArrow, listArrowKeys, listToneKeys, lookOfArrow, type Route } from '../components/arrows.tsx';
import { CardView, toneLooks } from '../components/card.tsx';
import type { Playback, Situation } from '../components/playback.ts';
import { Sheet } from '../components/sheet.tsx';
import { Icon } from '../icons.tsx';
import { classes, isCramped } from '../page.ts';
import type { PictureProps } from '../picture.ts';
import { listFaultKeys } from '../subject-keys.tsx';
import { foldDiagram } from './folding.ts';
import { type ServicesLayout, useServicesLayout } from './layout.ts';

/** How many boxes are shown whole at first. */
const maxWhole = { narrow: 10, wide: 45 } as const;
const maxTabs = 12;
/** What a tab usually takes at most. */
const tabWidth = 155;
const minWideWidth = 900;
/** As in the style sheet. */
const tabsHeight = 46;
const scrollbarSize = 12;

export function Services({ film, timeMs, moment, size, view, choose, seek }: PictureProps): VNode {
  const playback = film.playback as Playback;
  const whole = playback.diagram;
  // These are names, so that they survive edits.
  const [chosen, setChosen] = useState('');
  const [focused, setFocused] = useState('');
  const [wantsAll, setWantsAll] = useState<boolean | null>(null);
  const [pointed, setPointed] = useState<string | null>(null);
  const causes = playback.listCauses();
  const cause = causes.find(({ box }) => box.name === chosen) ?? causes[0];
  const root = whole.boxes.find(({ name, isService }) => isService && name === focused);
  const showsAll = !root && (wantsAll ?? whole.boxes.length <= maxWhole[size.width < minWideWidth ? 'narrow' : 'wide']);
  const folded = useMemo(() => (root ? focusedOn(whole, root.id) : foldDiagram(playback, cause)), [playback, cause, root]);
  const diagram = showsAll ? whole : folded;
  const layout = useServicesLayout(diagram, playback, {
    width: size.width - scrollbarSize,
    height: size.height - tabsHeight - scrollbarSize,
  });
  const situation = playback.situationAt(timeMs);
  const current = [cause, ...causes].find((each) => situation.causes.some(({ box }) => box === each?.box));
  const drawing = useMemo(
    () =>
      layout &&
      drawGraph({
        account: film.account,
        diagram,
        layout,
        situation,
        cause: root ? undefined : cause,
        current,
        pointed,
        point: setPointed,
        choose,
      }),
    [layout, situation, cause, pointed, choose],
  );
  const open = ({ box, time }: TimedCause): void => {
    setChosen(box.name);
    setFocused('');
    seek(playback.findTimeSoonAfter(time, film.run.durationMs));
  };
  const flip = (): void => {
    setWantsAll(!showsAll);
    setFocused('');
  };
  const focus = layout?.cards.find(({ box }) => box === (root ?? cause?.box));
  const isLarge = whole.boxes.length > maxWhole.narrow;
  const tabs = causes.slice(0, isLarge || causes.length > 1 ? countTabs(causes.length, size.width) : 0);
  const room = { width: size.width - 2, height: size.height - 2 - (tabs.length > 0 ? tabsHeight : 0) };
  return (
    <>
      <div class="causes" role="group" aria-label="Causes" aria-busy={!layout}>
        {tabs.map((each) => drawTab(each, each === cause && !root, playback, () => open(each)))}
        {tabs.length > 0 && causes.length > tabs.length && <span class="key">{`and ${causes.length - tabs.length} more`}</span>}
      </div>
      {layout && (
        <Sheet label={`The services of ${film.topology.system}`} content={layout} room={room} focus={focus} view={view}>
          {drawing}
        </Sheet>
      )}
      <div class="stage-legend">
        {isLarge && folded.boxes.length < whole.boxes.length && (
          <button type="button" class="link" onClick={flip}>
            {showsAll ? 'Only the path' : `Show ${folded.omitted} more`}
          </button>
        )}
        {isLarge && drawChooser(whole, root?.name ?? '', setFocused)}
        {listFaultKeys(film, moment.faults.bands)}
        {listArrowKeys(diagram)}
        {listToneKeys(diagram, situation)}
      </div>
    </>
  );
}

/** A cramped panel has only those that need no scrolling. */
function countTabs(causes: number, width: number): number {
  if (!isCramped()) return maxTabs;
  return causes * tabWidth <= width ? causes : Math.max(1, Math.floor((width - 70) / tabWidth));
}

interface Drawing extends Pick<PictureProps, 'choose'> {
  readonly account: Account;
  readonly diagram: Diagram;
  readonly layout: ServicesLayout;
  readonly situation: Situation;
  readonly cause: Cause | undefined;
  /** The chosen cause, or the next one at a time at which that does no harm. */
  readonly current: Cause | undefined;
  readonly pointed: string | null;
  readonly point: (id: string | null) => void;
}

function drawGraph({ account, diagram, layout, situation, cause, current, pointed, point, choose }: Drawing): VNode {
  const { boxes, arrows, omitted } = diagram;
  const facts = account.assignTo(boxes);
  const path = cause && boxes.length + omitted > maxWhole.narrow ? new Set([cause.box.id, ...cause.victims]) : null;
  const isOnPath = (id: string): boolean => path?.has(id) ?? true;
  const lit = new Set(arrows.filter(({ from, to }) => from === pointed || to === pointed));
  const near = new Set([...lit].flatMap(({ from, to }) => [from, to]));
  const levelOf = (arrow: Arrow): number =>
    lit.has(arrow) ? 2 : Number(isOnPath(arrow.from) && (isOnPath(arrow.to) || arrow.kind === 'copy'));
  const lowestFirst = [...arrows.entries()].sort(([, a], [, b]) => levelOf(a) - levelOf(b));
  return (
    <>
      <g>
        {lowestFirst.map(([at, arrow]) => {
          const look = ['aside', lookOfArrow(arrow, situation), 'lit'][levelOf(arrow)] as string;
          return drawArrow(arrow, layout.routes[at] as Route, look);
        })}
      </g>
      {layout.cards.map((card) => {
        const { id, replaces = id } = card.box;
        const look = classes(!isOnPath(id) && !isOnPath(replaces) && 'aside', near.has(id) && 'near');
        return (
          <CardView
            key={id}
            {...{ card, situation, look, choose, point }}
            facts={facts.get(card.box)}
            isCause={card.box === current?.box}
          />
        );
      })}
    </>
  );
}

function drawTab({ box, status, victims, stopped }: Cause, isChosen: boolean, playback: Playback, open: () => void): VNode {
  const { boxes } = playback.diagram;
  const { look, icon, word: state } = toneLooks[status.tone];
  const word = status.tone === 'stops' && playback.isBrieflyOut(box) ? `briefly ${state}` : state;
  const affected = boxes.filter(({ id, isService }) => isService && victims.includes(id)).length;
  const milder = affected > 0 ? `${word}, affects ${affected}` : word;
  return (
    <button key={box.id} type="button" class={look} aria-pressed={isChosen} title={status.text.replaceAll('`', '')} onClick={open}>
      <b>
        <Icon path={icon} />
        {box.name}
      </b>
      {isChosen && box.isService && stopped.length > 0 && `${status.text.replaceAll('`', '')}, `}
      {stopped.length > 0 ? `stops ${counted(stopped.length, 'service')}` : milder}
    </button>
  );
}

function drawChooser({ boxes }: Diagram, focused: string, focus: (name: string) => void): VNode {
  const names = boxes.filter(({ isService }) => isService).map(({ name }) => name);
  return (
    <select aria-label="Focus on" value={focused} onChange={(event) => focus(event.currentTarget.value)}>
      <option value="">Focus on…</option>
      {names.sort().map((name) => (
        <option key={name}>{name}</option>
      ))}
    </select>
  );
}
