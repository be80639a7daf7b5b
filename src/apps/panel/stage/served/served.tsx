// The Served picture on the stage: a film's summary, with its facts, leaders, previous run and player.

import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { nodeLabel } from '../../../../base/node-label.ts';
import { findStep } from '../../../../findings/served-rows.ts';
import { describePeriod, groupBands } from '../../../../output/editor-api/band-words.ts';
import type { FaultPeriod, ServedRow, Served as Summary } from '../../../../output/editor-api/call-counts.ts';
import type { BandView } from '../../../../output/editor-api/view-model.ts';
import { listWrongAnswers, type NumberedFact } from '../account.ts';
import type { Target } from '../fault-lines.ts';
import { findSubjectBox } from '../figure/footage.ts';
import type { Film } from '../film.ts';
import { listKeyLanes } from '../keys/words.ts';
import { asButton, type PictureProps } from '../picture.ts';
import { listLeaders } from '../timeline/lanes.ts';
import { listMarks } from '../timeline/marks.ts';
import type { Before } from './bars.tsx';
import { identifyRow, listCallers, sortByHarm } from './callers.ts';
import { ServedChart, type ServedScene } from './chart.tsx';
import type { Course, Span, SpanLane } from './head.tsx';
import { listOutageLanes } from './outages.ts';

const maxFaults = 200;

type Choose = PictureProps['choose'];

export function Served({ film, timeMs, size, view, player, choose }: PictureProps): VNode {
  const scene = useMemo(() => buildScene(film, choose), [film, choose]);
  return <ServedChart scene={scene} size={size} zoom={view.k} cursor={{ timeMs, player }} />;
}

function buildScene(film: Film, choose: Choose): ServedScene {
  const served = film.run.summary?.served as Summary;
  const runs = [{ served }];
  const subject = findSubject(film, served);
  const rows = sortByHarm(listCallers(runs), subject).flatMap((caller) => caller.rows[0] ?? []);
  const facts = Map.groupBy(film.account.facts, (fact) => findRow(film, fact, rows));
  return {
    runs,
    subject,
    callee: findCallee(film, served),
    ...tellCourse(film, subject, choose),
    listFacts: (row) => facts.get(row)?.map(({ number }) => number) ?? [],
    findBefore: (row) => findBefore(film, row, served),
    asButton: (row) => {
      const [label, target] = findTarget(film, row, served) ?? [];
      return label && target ? asButton(label, target, choose) : undefined;
    },
    listWrongSteps: (row) => listWrongSteps(film, row, served),
  };
}

function listWrongSteps(film: Film, { callers, steps }: ServedRow, { duration }: Summary): number[] {
  const own = listWrongAnswers(film).filter(({ node }) => callers.includes(node));
  return own.map(({ at }) => findStep(at, duration)).filter((step) => steps[step]?.slice(0, 2).some(Boolean));
}

/** A stall of writes has their deployment as its subject, and is the longest wait of any of its operations. */
function findSubject({ account, run }: Film, { rows }: Summary): string | undefined {
  const { subject, outcome } = account.explanation ?? {};
  if (outcome?.kind !== 'stalls' || !outcome.isOfWrites) return rows.find(({ name }) => name === subject?.name)?.name;
  const strips = run.summary?.picture?.kind === 'timeline' ? run.summary.picture.strips : [];
  return strips.find(({ outages }) => outages.some(({ from, to }) => to - from === outcome.time))?.name;
}

/** With further deployments or services, some rows may be theirs. */
function findCallee(film: Film, { rows }: Summary): string | undefined {
  const box = findSubjectBox(film);
  const isOnly = film.run.playback?.diagram.boxes.every((other) => other === box || other.component < 0);
  return isOnly && rows.every(({ name }) => name !== box?.name) ? box?.name : undefined;
}

/** The worst row that a fact names, or else the worst one of all, whose harm it explains. */
function findRow({ topology }: Film, { names, nodes }: NumberedFact, rows: readonly ServedRow[]): ServedRow | undefined {
  const isNamed = (name: string | undefined): boolean => name !== undefined && names.includes(name);
  const hasCaller = ({ callers }: ServedRow): boolean =>
    callers.some((node) => isNamed(topology.nodes[node]?.name) || (names.length === 0 && nodes.includes(node)));
  const called = names.map((name) => rows.find((row) => row.name === name)).find(Boolean);
  return rows.find((row) => isNamed(row.zone) || isNamed(row.group) || hasCaller(row)) ?? called ?? rows[0];
}

/** If the summary describes another seed than the film, only the summary tells what happened. */
function tellCourse(film: Film, subject: string | undefined, choose: Choose): Course {
  const { summary, bands } = film.run;
  const timeline = summary?.picture?.kind === 'timeline' ? summary.picture : undefined;
  const { kind } = film.account.explanation?.outcome ?? {};
  const told = kind === 'stalls' || kind === 'down-for' ? timeline?.strips.filter(({ name }) => name === subject) : undefined;
  const outages = listOutageLanes(told ?? [], false);
  if (summary?.seed !== undefined) return { faults: timeline?.faults, lanes: outages };
  return {
    faults: groupBands(bands)
      .slice(0, maxFaults)
      .map((same): FaultPeriod => {
        const { fromMs, toMs } = same[0] as BandView;
        return { from: 1e6 * fromMs, to: 1e6 * toMs, label: describePeriod(same, film.run) };
      }),
    marks: listMarks(film).filter((mark) => mark.kind !== 'event' && mark.untilMs === undefined),
    lanes: [...listReignLanes(film, choose), ...outages, ...listKeyLanes(film)],
  };
}

function listReignLanes(film: Film, choose: Choose): SpanLane[] {
  const { nodes, zones } = film.topology;
  const toSpan = ({ node, fromMs, toMs }: { readonly node: number; readonly fromMs: number; readonly toMs: number }): Span => {
    const name = nodeLabel(nodes[node]?.name ?? '');
    const zone = zones[nodes[node]?.zone ?? -1]?.name;
    const button = asButton(`${name} leads`, { kind: 'node', node }, choose);
    return { from: 1e6 * fromMs, to: 1e6 * toMs, texts: zone === undefined ? [name] : [`${name} in ${zone}`, name], button };
  };
  return listLeaders(film, 1).flatMap(({ name, rows }) =>
    rows.map((reigns, at): SpanLane => ({ name: at === 0 ? name : '', kind: 'reign', spans: reigns.map(toSpan) })),
  );
}

/** Merged rows may stand for other callers than before. */
function findBefore({ previous }: Film, row: ServedRow, { duration }: Summary): Before | undefined {
  const served = previous?.run.summary?.served;
  const same = row.others === undefined ? served?.rows.find((each) => identifyRow(each) === identifyRow(row)) : undefined;
  return served && same && { steps: same.steps, length: served.duration / duration };
}

/** What a click on the name of a row is about: the zone of its callers, the only caller, or what they call. */
function findTarget({ topology, run }: Film, row: ServedRow, { rows }: Summary): readonly [string, Target] | undefined {
  const isAlone = rows.every((each) => each === row || each.name !== row.name);
  const zone = topology.zones.findIndex(({ name }) => name === row.zone);
  if (!isAlone && zone >= 0) return [`zone ${row.zone}`, { kind: 'zone', zone }];
  const [node = -1] = row.callers;
  if (!isAlone) return row.callerCount === 1 ? [topology.nodes[node]?.name ?? '', { kind: 'node', node }] : undefined;
  const box = run.playback?.diagram.boxes.find(({ name }) => name === row.name);
  return box && [box.name, { kind: 'box', box }];
}
