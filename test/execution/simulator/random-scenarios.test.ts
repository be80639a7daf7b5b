/** Random scenarios of everything at once, under every schedule: what must hold of a run whatever strikes it. */
import { beforeAll, describe, expect, it } from 'vitest';
import { compileDeployment } from '../../../src/compiler/compile.ts';
import type { Program } from '../../../src/compiler/program.ts';
import type { Kernel } from '../../../src/execution/simulator/kernel.ts';
import { type RunOptions, type RunOutcome, runWithSample } from '../../../src/execution/simulator/run-once.ts';
import { EventKind, type Trace } from '../../../src/execution/simulator/trace/trace.ts';
import { CoverageRecorder } from '../../../src/execution/simulator/verdicts/coverage-recorder.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { expand } from '../../../src/language/model/expand/expand.ts';
import type { Scenario } from '../../../src/language/model/scenario.ts';
import type { System } from '../../../src/language/model/system.ts';
import { scenarioText } from '../../../src/language/model/text/scenario-text.ts';
import { randomScenario } from '../../support/random-scenario.ts';
import { seedsOf } from '../../support/tries.ts';

interface Made {
  readonly system: System;
  readonly programs: readonly Program[];
  readonly covered: readonly Program[];
  readonly scenario: Scenario;
}

function make(text: string): Made {
  const uri = 'file:///random.dsys';
  const workspace = new Workspace({ readText: () => undefined, library: { list: () => [], read: () => undefined } });
  workspace.setText(uri, text);
  const { systems, findings } = workspace.check(uri);
  expect(findings.filter(({ severity }) => severity === 'error').map(({ message }) => message)).toEqual([]);
  const { system, findings: more } = expand(systems[0]!);
  expect(more.filter(({ severity }) => severity === 'error').map(({ message }) => message)).toEqual([]);
  return {
    system: system!,
    programs: system!.deployments.map(({ index }) => compileDeployment(system!, index)),
    covered: system!.deployments.map(({ index }) => compileDeployment(system!, index, { coverage: true })),
    scenario: system!.scenarios[0]!,
  };
}

/** Keeps hold of the kernel of a run, to look at what is left of it. */
class Witness extends CoverageRecorder {
  seen!: Kernel;
  override attach(kernel: Kernel): void {
    this.seen = kernel;
    super.attach(kernel);
  }
}

function run({ system, programs, scenario }: Made, seed: number, options: Partial<RunOptions> = {}, actions = scenario): RunOutcome {
  return runWithSample(system, programs, actions, seed, { trace: false, limits: { events: 2_000_000 }, ...options });
}

describe.each(seedsOf(240))('random scenario %i', (number) => {
  const { text } = randomScenario(number);
  const seed = 1 + (number % 3);
  let made: Made;
  let plain: RunOutcome;
  let traced: RunOutcome;
  let trace: Trace;
  beforeAll(() => {
    made = make(text);
    plain = run(made, seed);
    traced = run(made, seed, { trace: true, logCalls: true });
    trace = traced.result.trace as Trace;
  });

  it('has the same digest however it is looked at', () => {
    const { digest } = plain.result;
    expect(run(made, seed).result.digest).toBe(digest);
    expect(traced.result.digest).toBe(digest);
    let rows = 0;
    const streamed = run(made, seed, {
      trace: (part) => {
        rows += part.length;
      },
    });
    expect(streamed.result.digest).toBe(digest);
    expect(rows).toBe(trace.length);
    const witness = new Witness(made.covered);
    const covered = runWithSample(made.system, made.covered, made.scenario, seed, { trace: false, coverage: witness });
    expect(covered.result.digest).toBe(digest);
  });

  it('is the same run when what was drawn is written', () => {
    const written = { ...made.scenario, actions: plain.replay };
    const again = run(made, seed, { trace: true }, written);
    expect(firstDifference(again.result.trace as Trace, trace)).toBeNull();
    expect(again.result.digest).toBe(plain.result.digest);
    // Printed and read again as well, beside the scenario that it comes of.
    const named = { ...written, name: 'Again' };
    const pasted = make(`${text.trimEnd().replace(/\}$/, '')}\n${scenarioText(named, made.system)}\n}\n`);
    const read = pasted.system.scenarios[1]!;
    expect(run(pasted, seed, {}, read).result.digest).toBe(plain.result.digest);
  });

  it('accounts for every message', () => {
    const { sent, delivered, lost, duplicated } = plain.result.metrics.messages;
    const witness = new Witness(made.covered);
    runWithSample(made.system, made.covered, made.scenario, seed, { trace: false, coverage: witness });
    expect(plain.result.metrics).toEqual(traced.result.metrics);
    if (plain.result.error) return;
    expect(delivered + lost).toBeLessThanOrEqual(sent + duplicated);
    // By the trace, message by message.
    const copies = new Map<number, number>();
    const counts = [0, 0, 0, 0];
    const names = new Set(['Ping', 'Pong', 'News']);
    for (let row = 0; row < trace.length; row += 1) {
      const kind = trace.kind[row]!;
      const link = trace.link[row]!;
      const isProtocol = names.has(trace.names[trace.name[row]!] ?? '');
      if (kind === EventKind.send) {
        if (copies.has(link)) expect(`row ${row}`).toBe('a message of its own');
        copies.set(link, 1);
        if (isProtocol) counts[0]! += 1;
      } else if (kind === EventKind.duplicate) {
        copies.set(link, (copies.get(link) ?? Number.NaN) + 1);
        if (isProtocol) counts[3]! += 1;
      } else if (kind === EventKind.deliver || kind === EventKind.lose) {
        copies.set(link, (copies.get(link) ?? Number.NaN) - 1);
        if (!(copies.get(link)! >= 0)) expect(`row ${row}`).toBe('a message that was on its way');
        if (isProtocol) counts[kind === EventKind.deliver ? 1 : 2]! += 1;
      }
    }
    expect(counts).toEqual([sent, delivered, lost, duplicated]);
  });

  it('delivers nothing to who is down or paused, and goes through time in order', () => {
    const down = new Set<number>();
    const paused = new Set<number>();
    // At the very moment at which a pause ends, what was due fires first.
    const ends = new Set<string>();
    const due = new Map<number, number>();
    for (let row = 0; row < trace.length; row += 1) {
      const [time, node, kind] = [trace.time[row]!, trace.node[row]!, trace.kind[row]];
      if (kind === EventKind.pause) due.set(node, time + 1e6 * Number(/^(\d+)ms$/.exec(trace.details[trace.detail[row]!] ?? '')?.[1]));
      // A node that crashes in that first step has no row for the end of its pause.
      const isEnd = kind === EventKind.pause ? trace.detail[row]! < 0 : kind === EventKind.crash && due.get(node) === time;
      if (isEnd) ends.add(`${time} ${node}`);
    }
    // An `expect` for each row would take most of the time.
    const wrong: unknown[] = [];
    const must = (holds: boolean, row: number): void => {
      if (!holds) wrong.push([row, trace.kind[row], trace.time[row], trace.node[row]]);
    };
    const isPaused = (row: number): boolean => paused.has(trace.node[row]!) && !ends.has(`${trace.time[row]} ${trace.node[row]}`);
    for (let row = 0; row < trace.length; row += 1) {
      const node = trace.node[row]!;
      must(trace.time[row]! >= (row > 0 ? trace.time[row - 1]! : 0) && trace.time[row]! <= made.scenario.duration, row);
      const detail = trace.details[trace.detail[row]!] ?? '';
      switch (trace.kind[row]) {
        case EventKind.crash:
          down.add(node);
          paused.delete(node);
          break;
        case EventKind.recover:
          down.delete(node);
          break;
        case EventKind.pause:
          if (detail === '') paused.delete(node);
          else paused.add(node);
          break;
        case EventKind.start:
          must(!isPaused(row) && !down.has(node), row);
          break;
        case EventKind.deliver:
        case EventKind.timeout:
        case EventKind.emit:
        case EventKind.reply:
          // Clients that are paused go on calling, and hear answers when they go on.
          must(!isPaused(row) && !down.has(node), row);
          break;
        case EventKind.state:
          must(!isPaused(row), row);
          break;
        case EventKind.send:
          must(!down.has(node), row);
          break;
      }
    }
    expect(wrong).toEqual([]);
  });
});

function firstDifference(a: Trace, b: Trace): string | null {
  const row = (trace: Trace, at: number): string =>
    [trace.time[at], trace.kind[at], trace.node[at], trace.peer[at], trace.names[trace.name[at]!], trace.details[trace.detail[at]!]].join(
      ' ',
    );
  for (let at = 0; at < Math.max(a.length, b.length); at += 1) {
    if (row(a, at) !== row(b, at)) return `row ${at}: ${row(a, at)} ≠ ${row(b, at)}; before: ${at > 0 ? row(b, at - 1) : ''}`;
  }
  return null;
}
