import { describe, expect, it } from 'vitest';
import { compileDeployment } from '../../../src/compiler/compile.ts';
import { defaultSimulatorLimits } from '../../../src/execution/simulator/limits.ts';
import { runOnce } from '../../../src/execution/simulator/run-once.ts';
import { EventKind, type Trace } from '../../../src/execution/simulator/trace/trace.ts';
import { TraceBuilder } from '../../../src/execution/simulator/trace/trace-builder.ts';
import { systemOf } from '../../support/compile-text.ts';
import { rowsOf } from './rows.ts';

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

describe('the rows of state', () => {
  it('come for each variable that has changed, also beyond the 32nd, and for a number that comes back', () => {
    const names = Array.from({ length: 34 }, (_, at) => `v${at}`);
    const many = systemOf(
      `protocol Many {
        timer tick
        var maybe: Int? = none
        ${names.map((name) => `var ${name} = 0`).join(' ')}
        on start { set tick after 1ms }
        on timeout tick { v0 += 1  v1 = 0  v33 = v0 mod 2  maybe = if v0 mod 2 == 0 then none else 5  set tick after 1ms }
      }`,
      { system: 'system Test { node r[2] run Many on r scenario Short (duration: 4ms, seeds: 1) { } }' },
    );
    const trace = runOnce(many, [compileDeployment(many, 0)], many.scenarios[0] as typeof scenario, 1, { trace: true }).trace as Trace;
    const later = rowsOf(trace).filter((_, row) => trace.kind[row] === EventKind.state && trace.node[row] === 1 && trace.time[row] !== 0);
    expect(later.map((row) => row.split(' ').slice(5).join('='))).toEqual(
      [1, 2, 3, 4].flatMap((step) => [`maybe=${step % 2 === 0 ? 'none' : 5}`, `v0=${step}`, `v33=${step % 2}`]),
    );
  });

  it('are the same in parts, and a trace without the last of them says that it is cut off', () => {
    const counting = systemOf(
      `protocol Counting {
        timer tick
        var count = 0
        var half = 0.0
        on start { set tick after 1ms }
        on timeout tick {
          count = (count + random(0..2)) mod 3
          if count == 0 { half = count / 2 + random(0..1) / 2 }
          if now > 9990ms { count = 7 } else { set tick after 1ms }
        }
      }`,
      { system: 'system Test { node r[3] run Counting on r scenario Long (duration: 11s, seeds: 1) { } }' },
    );
    const run = (options: Parameters<typeof runOnce>[4]) =>
      runOnce(counting, [compileDeployment(counting, 0)], counting.scenarios[0] as typeof scenario, 1, options).trace as Trace;
    const whole = run({ trace: true });
    const parts: string[][] = [];
    run({ trace: (part) => void parts.push(rowsOf(part)) });
    expect(parts.length).toBeGreaterThan(2);
    expect(parts.flat()).toEqual(rowsOf(whole));

    expect(whole.kind[whole.length - 1]).toBe(EventKind.state);
    const isCutOff = (traceEvents: number) => run({ trace: true, limits: { traceEvents } }).truncated;
    expect([whole.length - 2, whole.length - 1, whole.length].map(isCutOff)).toEqual([true, true, false]);
  });
});

describe('a long trace', () => {
  const rows = 400_000;

  it('keeps the numbers of more nodes, names and details than narrow columns hold', () => {
    const nodes = Array.from({ length: 129 }, () => system.nodes[0] as (typeof system.nodes)[number]);
    const builder = new TraceBuilder({ ...system, nodes }, defaultSimulatorLimits, null, { now: 1 });
    for (let row = 0; row < rows; row += 1) {
      builder.texts.begin().number(row >> 3);
      builder.add(EventKind.emit, row % 129, 128, builder.nameOf(`name ${row >> 3}`), -1, builder.detail());
    }
    const { node, peer, name, detail } = builder.finish();
    expect(name.length).toBe(rows);
    expect(name.every((number, row) => number === row >> 3 && detail[row] === number && node[row] === row % 129 && peer[row] === 128)).toBe(
      true,
    );
  });
});
