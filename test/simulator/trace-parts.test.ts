import { describe, expect, it } from 'vitest';
import { compileDeployment } from '../../src/compiler/compile.ts';
import { defaultSimulatorLimits } from '../../src/simulator/limits.ts';
import { runOnce } from '../../src/simulator/run-once.ts';
import { EventKind, type Trace } from '../../src/simulator/trace.ts';
import { TraceBuilder } from '../../src/simulator/trace-builder.ts';
import { systemOf } from '../support/compile-text.ts';

const system = systemOf(
  `protocol Chat {
    message Word(number: Int)
    record Line(author: Node, words: List<String>)
    var count = 0
    var lines: Map<Int, Line> = {}     // longer than a trace shows, and written at both ends
    var said: Set<String> = {}
    var best: Line? = none             // written over and over with what it was
    var rarely: List<Int> = []         // the same for several parts on end
    on start { broadcast Word(number: 0) }
    on m: Word from p {
      count += 1
      said = {"word", "é" + (if m.number mod 2 == 0 then "even" else "odd")}
      best = Line(p, ["x"])
      if m.number mod 2000 == 0 { rarely += m.number }
      let line = m.number mod 12
      if not (line in lines) { lines[line] = Line(p, []) }
      if lines[line].words.size > 8 { lines[line] = Line(p, []) }
      lines[line].words += "word"
      send Word(number: m.number + 1) to p
    }
  }`,
  { system: 'system Test { node r[4] run Chat on r scenario Long (duration: 3s, seeds: 1) { } }' },
);
const [scenario] = system.scenarios;
if (!scenario) throw new Error('no scenario');
const programs = system.deployments.map(({ index }) => compileDeployment(system, index));

/** Each row in words, whatever the numbers of its texts. */
function rowsOf(trace: Trace): string[] {
  return Array.from({ length: trace.length }, (_, row) =>
    [
      ...[trace.time[row], trace.kind[row], trace.node[row], trace.peer[row], trace.link[row]],
      ...[trace.names[trace.name[row] as number], trace.details[trace.detail[row] as number]],
    ].join(' '),
  );
}

describe('a trace handed out in parts', () => {
  it('has the rows of the whole one, and none of them changes the digest', () => {
    const whole = runOnce(system, programs, scenario, 1, { trace: true });
    const rows: string[] = [];
    const lengths: number[] = [];
    const inParts = runOnce(system, programs, scenario, 1, {
      // The limit is of what is kept in memory only.
      limits: { traceEvents: 10 },
      trace: (part) => {
        lengths.push(part.length);
        rows.push(...rowsOf(part));
        // Workers give the columns away.
        structuredClone(null, { transfer: [part.time.buffer as ArrayBuffer, part.node.buffer as ArrayBuffer] });
      },
    });
    expect(lengths.length).toBeGreaterThan(2);
    expect(Math.max(...lengths)).toBeLessThanOrEqual(16_384);
    expect(rows).toEqual(rowsOf(whole.trace as Trace));
    expect(inParts.trace?.length).toBe(0);
    expect([inParts.digest, runOnce(system, programs, scenario, 1).digest]).toEqual([whole.digest, whole.digest]);
  });

  it('goes on without texts where they are too many, with a row for each change that there is', () => {
    const brief = { ...scenario, duration: scenario.duration / 10 };
    const whole = runOnce(system, programs, brief, 1, { trace: true }).trace as Trace;
    const short = runOnce(system, programs, brief, 1, { trace: true, limits: { traceText: 3_000 } }).trace as Trace;
    const lastText = short.detail.findLastIndex((detail) => detail >= 0);
    expect(lastText).toBeGreaterThan(100);
    expect(lastText).toBeLessThan(short.length / 2);
    const withoutTexts = { ...whole, detail: whole.detail.map((detail, row) => (row > lastText ? -1 : detail)) };
    expect(rowsOf(short)).toEqual(rowsOf(withoutTexts));
  });
});

describe('a long trace', () => {
  const rows = 400_000;
  /** Of a run of a million ns whose rows come at these times. */
  const traced = (timeOf: (row: number) => number, traceEvents = 1_000_000): Trace => {
    const clock = { now: 0, end: 1e6 };
    const builder = new TraceBuilder(system, { ...defaultSimulatorLimits, traceEvents }, null, clock);
    for (let row = 0; row < rows; row += 1) {
      clock.now = timeOf(row);
      builder.add(EventKind.send, row % 4, 3, -1, row, -1);
    }
    return builder.finish();
  };

  it.each<[string, (row: number) => number]>([
    ['evenly', (row) => 2.5 * row],
    ['all at the beginning', () => 0],
    ['most of them late', (row) => (row < 1_000 ? 900 * row : 9e5 + row / 4)],
    ['most of them early', (row) => row / 100],
  ])('keeps every row that comes %s', (_, timeOf) => {
    const { length, truncated, time, node, link } = traced(timeOf);
    expect([length, truncated, time.length, node.length, link.length]).toEqual([rows, false, rows, rows, rows]);
    expect(link.every((number, row) => number === row && time[row] === timeOf(row) && node[row] === row % 4)).toBe(true);
  });

  it('keeps the numbers of more nodes, names and details than narrow columns hold', () => {
    const nodes = Array.from({ length: 129 }, () => system.nodes[0] as (typeof system.nodes)[number]);
    const builder = new TraceBuilder({ ...system, nodes }, defaultSimulatorLimits, null, { now: 1, end: 1 });
    for (let row = 0; row < rows; row += 1) {
      builder.texts.begin().number(row >> 3);
      builder.add(EventKind.send, row % 129, 128, builder.nameOf(`name ${row >> 3}`), -1, builder.detail());
    }
    const { node, peer, name, detail } = builder.finish();
    expect(name.length).toBe(rows);
    expect(name.every((number, row) => number === row >> 3 && detail[row] === number && node[row] === row % 129 && peer[row] === 128)).toBe(
      true,
    );
  });

  it('says where it was cut off', () => {
    const { length, truncated, link } = traced((row) => row, 300_000);
    expect([length, truncated, link.length, link[299_999]]).toEqual([300_000, true, 300_000, 299_999]);
  });
});
