// The rows of one caller: its name, its calls over time, and its latency beside its failures.

import type { VNode } from 'preact';
import { formatCount } from '../../../../base/units.ts';
import { countSteps, type ServedRow } from '../../../../output/editor-api/call-counts.ts';
import { FactMarks, markSize, ofFacts } from '../fact-mark.tsx';
import { Line } from '../figure/figure.tsx';
import { Bars, type Before, fitBars, withOpen } from './bars.tsx';
import { type Caller, readLatency } from './callers.ts';
import { type Columns, type Rows, writeHarm, writeLatency, writeTotal } from './layout.ts';

/** What the page around the picture adds to the rows. `run` is an index of the runs. */
export interface RowExtras {
  /** The numbers of the facts that are about a row. */
  readonly listFacts?: (row: ServedRow, run: number) => readonly number[];
  readonly findBefore?: (row: ServedRow) => Before | undefined;
  /** The attributes that make the name of a row a button. */
  readonly asButton?: (row: ServedRow, run: number) => Record<string, unknown> | undefined;
  /** The step of each answer that is wrong. */
  readonly listWrongSteps?: (row: ServedRow) => readonly number[];
}

interface CallerProps {
  readonly caller: Caller;
  readonly runs: readonly { readonly title?: string; readonly color?: string /** Of the time axis. */; readonly share: number }[];
  readonly columns: Columns;
  readonly rows: Rows;
  readonly extras: RowExtras;
}

export function CallerRows({ caller, runs, columns, rows: { pitch, lead }, extras }: CallerProps): VNode {
  const isCompared = runs.length > 1;
  const before = isCompared || !caller.rows[0] ? undefined : extras.findBefore?.(caller.rows[0]);
  const all = caller.rows.map((row) => (row ? withOpen(row) : []));
  const scale = fitBars(all, pitch, before);
  const title = [caller.title, caller.note].filter(Boolean).join(': ');
  const drawRow = (row: ServedRow | undefined, run: number): VNode | undefined => {
    if (!row) return undefined;
    const { title: protocol = '', color, share } = runs[run] as CallerProps['runs'][number];
    const facts = extras.listFacts?.(row, run) ?? [];
    const names = isCompared ? [protocol] : [caller.title, caller.note, writeTotal(row)].filter(Boolean).slice(0, pitch < 52 ? 2 : 3);
    return (
      <g class="served-row" transform={`translate(0 ${lead + run * pitch})`} {...ofFacts(facts)}>
        <g class="served-name" style={color && { '--ink': color }}>
          <rect x="1" y="1" width={columns.left - 6} height={pitch - 2} rx="4" {...extras.asButton?.(row, run)} />
          {names.map((text, at) => (
            <Line
              text={text}
              x={0}
              y={pitch / 2 + 17 * (at - (names.length - 1) / 2)}
              room={columns.left - 8}
              font={at === 0 ? 'strong' : 'plain'}
              anchor="start"
              ink={color && 'of-run'}
            />
          ))}
        </g>
        <g transform={`translate(${columns.left} 0)`}>
          <title>{`${title}${protocol && `, ${protocol}`}: ${describeRow(row)}`}</title>
          <Bars
            steps={row.steps}
            openSteps={row.openSteps}
            wrongSteps={extras.listWrongSteps?.(row)}
            width={share * columns.plot}
            before={before}
            {...scale}
          />
        </g>
        {drawFigures(row, columns, pitch, facts, listNotes(row, before, extras))}
      </g>
    );
  };
  return (
    <>
      <path class="base" d={`M0 0.5H${columns.right}`} />
      {isCompared && <Line text={title} x={0} y={12} room={columns.right} font="strong" anchor="start" />}
      {caller.rows.map(drawRow)}
    </>
  );
}

function describeRow({ steps, open }: ServedRow): string {
  const { good, late, failed } = countSteps(steps);
  return `${formatCount(good)} good, ${formatCount(late)} late, ${formatCount(failed)} failed${open > 0 ? `, ${formatCount(open)} open` : ''}`;
}

interface Note {
  readonly text: string;
  readonly ink?: string;
}

function listNotes(row: ServedRow, before: Before | undefined, { listWrongSteps }: RowExtras): Note[] {
  const isWrong = Boolean(listWrongSteps?.(row).length);
  const failed = before ? countSteps(before.steps).failed : 0;
  const notes = [
    { text: writeHarm(row), ink: 'bad harm' },
    { text: isWrong ? 'conflict' : '', ink: 'byzantine' },
    { text: row.openSteps ? `${formatCount(row.open)} still open` : '' },
    { text: before && failed !== countSteps(row.steps).failed ? `before: ${formatCount(failed)} failed` : '' },
  ];
  return notes.filter(({ text }) => text !== '');
}

function drawFigures(row: ServedRow, columns: Columns, pitch: number, facts: readonly number[], all: readonly Note[]): VNode {
  const { gauge, gaugeLength, slowest, right, statistic } = columns;
  const { time } = readLatency(row);
  const notes = all.slice(0, pitch < 56 ? 1 : 2);
  const below = Math.max(notes.length, Math.sign(facts.length));
  const y = pitch / 2 - 9 * below - (time === null && below > 0 ? 9 : 0);
  const lengthOf = (latency: number): number => Math.max(2, (latency / slowest) * gaugeLength);
  const isMissed = time !== null && row.goal !== undefined && time > row.goal.limit;
  return (
    <>
      {time !== null && (
        <rect class={`gauge ${isMissed ? 'warn' : 'plain'}`} x={gauge} y={y - 4} width={lengthOf(time)} height="8" rx="2" />
      )}
      {time !== null && row.goal && <path class="goal" d={`M${gauge + lengthOf(row.goal.limit)} ${y - 7}v14`} />}
      {time !== null && <Line text={writeLatency(row, statistic)} x={right} y={y} font="strong" anchor="end" ink={isMissed && 'warn'} />}
      {notes.map(({ text, ink }, at) => (
        <Line
          text={text}
          x={right}
          y={y + 18 * (at + 1)}
          room={right - gauge - (at === 0 ? facts.length * markSize : 0)}
          anchor="end"
          ink={ink}
        />
      ))}
      <FactMarks numbers={facts} x={gauge + 8} y={y + 18} />
    </>
  );
}
