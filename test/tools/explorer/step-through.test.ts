import { describe, expect, test } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import { EventKind } from '../../../src/execution/simulator/trace/trace.ts';
import type { SystemCode } from '../../../src/language/model/system-code.ts';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import type { StepThroughView } from '../../../src/pipeline/step-view.ts';
import { runExplorations } from '../../../src/tools/explorer/workers/explore.ts';
import { stepViewOf } from '../../../src/tools/explorer/workers/step-through.ts';
import { runScenarios } from '../../support/run-scenarios.ts';
import { seedFrom } from '../../support/tries.ts';
import { checked, twoLeaders } from './kit.ts';

/* Going through the runs of an exploration by hand. */

const text = (more = '') => `protocol Vote {
  message Ask(term: Int)
  message Grant(term: Int)
  timer retry
  var granted = 0
  var votes = 0
  operation Run(term: Int)
  on op: Run { votes = 1  broadcast Ask(op.term)  set retry after 10ms  reply }
  on m: Ask from candidate { granted = m.term  send Grant(m.term) to candidate }
  on m: Grant { votes += 1 }
  on timeout retry { votes = 0 }
  invariant OneLeader { members.count(m => m.votes >= 2) <= 1 }
}
system Voting {
  node replica[3]
  node client
  faults OneCrash { crash 1 of replica with (recovers: true) }
  run Vote on replica
  explore TwoCandidates under OneCrash (timeouts: 1) {
    call Run(term: 1) from client to replica[0]
    call Run(term: 2) from client to replica[1]
  }
${more}}
`;

function codeOf(source: string): SystemCode {
  const { systems, findings } = checked(source);
  const [system] = systems;
  if (!system?.runnable) throw new Error(findings.map(({ message }) => message).join('\n'));
  return system.code;
}

const standAt = (code: SystemCode, path: readonly string[]): StepThroughView => {
  const standing = stepViewOf(code, 'TwoCandidates', path);
  if (!standing) throw new Error('it can be explored');
  return standing;
};

const request = { seed: null, runs: null, trace: true, constants: {}, limits: defaultLimits };

describe('standing in an exploration', () => {
  const code = codeOf(text());

  test('at first, clients can call and nodes can crash', () => {
    const { lanes, next, taken, scenario } = standAt(code, []);
    expect(lanes).toEqual(['client', 'replica[0]', 'replica[1]', 'replica[2]']);
    expect(next.map(({ title, lane }) => `${lane}: ${title}`)).toEqual([
      '1: client calls Run(term: 1)',
      '2: client calls Run(term: 2)',
      '1: replica[0] crashes',
      '2: replica[1] crashes',
      '3: replica[2] crashes',
    ]);
    expect({ taken, scenario }).toEqual({ taken: [], scenario: null });
  });

  test('a step says what it does, and where its message comes from', () => {
    const call = 'client calls Run(term: 1) at replica[0]';
    const { next, variables, taken } = standAt(code, [call]);
    expect(taken).toMatchObject([
      { kind: 'call', effects: ['sends Ask to replica[1] and replica[2]', 'answers client'], changes: ['votes'] },
    ]);
    expect(variables).toContainEqual({ name: 'votes', values: [null, '1', '0', '0'] });
    expect(next.find(({ lane }) => lane === 3)).toMatchObject({
      title: 'Ask(term: 1) from replica[0]',
      from: { lane: 1, step: 0 },
      effects: ['sends Grant to replica[0]'],
      changes: ['granted'],
    });
    expect(next.map(({ kind }) => kind)).toContain('timer');
  });

  test('the steps that an exploration has found lead to the violation', () => {
    const steps = runExplorations({ code, constants: {}, scenarios: [] }).results[0]?.explored?.found[0]?.steps ?? [];
    const before = standAt(code, steps.slice(0, -1));
    expect(before.taken).toHaveLength(steps.length - 1);
    expect(before.next.find(({ key }) => key === steps.at(-1))?.breaks).toEqual(['OneLeader']);
    expect(standAt(code, steps).taken.at(-1)?.breaks).toEqual(['OneLeader']);
  });

  test('those of a run with a liar, too', () => {
    const liar = codeOf(text().replace('crash 1 of replica with (recovers: true)', 'byzantine 1 of replica'));
    const { next } = standAt(liar, []);
    expect(next.map(({ title }) => title)).toContain('replica[0] is Byzantine');
    const steps = runExplorations({ code: liar, constants: {}, scenarios: [] }).results[0]?.explored?.found[0]?.steps ?? [];
    expect(standAt(liar, steps).taken.at(-1)?.breaks).toEqual(['OneLeader']);
  });

  test('a path through other code leads as far as it can', () => {
    expect(standAt(code, ['client calls Run(term: 1) at replica[0]', 'nothing like this']).taken).toHaveLength(1);
  });

  test('a path that was added as a scenario comes to the same state', () => {
    const random = new Random(seedFrom(1), 'paths');
    for (let walk = 0; walk < 12; walk++) {
      let standing = standAt(code, []);
      for (let step = 0; step < 9 && standing.next.length > 0; step++) {
        const chosen = standing.next[random.nextUint32() % standing.next.length];
        standing = standAt(code, [...standing.taken.map(({ key }) => key), chosen?.key ?? '']);
      }
      if (!standing.scenario) continue;
      const { name, text: scenario } = standing.scenario;
      const report = runScenarios({ ...request, code: codeOf(text(`${scenario}\n`)), scenarios: [name] });
      const trace = report.results[0]?.shown?.trace;
      const last = new Map<string, string>();
      for (let row = 0; row < (trace?.length ?? 0); row++) {
        if (trace?.kind[row] !== EventKind.state) continue;
        last.set(`${trace.nodes[trace.node[row] ?? 0]} ${trace.names[trace.name[row] ?? 0]}`, trace.details[trace.detail[row] ?? 0] ?? '');
      }
      expect(last.size).toBeGreaterThan(0);
      const stands = new Map(
        standing.variables.flatMap((each) => each.values.map((value, lane) => [`${standing.lanes[lane]} ${each.name}`, value])),
      );
      for (const [variable, value] of last) expect(`${variable} ${stands.get(variable)}`, scenario).toBe(`${variable} ${value}`);
    }
  });

  test('a step after which nothing more need happen breaks what must happen in the end', () => {
    const news = codeOf(`protocol News {
  message Tell()
  var knows = false
  operation Publish()
  on op: Publish { knows = true  broadcast Tell()  reply }
  on m: Tell { knows = true }
  eventually Spread { forall a, b in correct: a.knows leads_to b.knows }
}
system Press {
  node office[2]
  node editor
  timing asynchronous
  faults BadLinks { loss 1% }
  run News on office
  explore TwoCandidates under BadLinks (liveness: true) { call Publish() from editor }
}
`);
    const [publish] = standAt(news, []).next;
    const { next } = standAt(news, [publish?.key ?? '']);
    expect({ publish: publish?.breaks, next: next.map(({ breaks }) => breaks) }).toEqual({ publish: ['Spread'], next: [[]] });
  });
});

test('with a clock, the path of a run that was found leads to the step that breaks it, whatever nodes chose at random', () => {
  const code = codeOf(`protocol Lock {
  message Grant(token: Int)
  role server {
    timer free
    var granted = 0
    on start { pass_on() }
    on timeout free { pass_on() }
    fun pass_on() { granted += 1  send Grant(granted) to choose(worker)  set free after 20ms }
  }
  role worker {
    var token = 0
    on m: Grant { token = m.token }
  }
  invariant Few { not (worker.any(w => w.token == 2) and worker.any(w => w.token == 3)) }
}
system Shop {
  node server
  node worker[2]
  timing synchronous(delay: 10ms)
  run Lock on server: server, worker: worker
  explore Passed (duration: 60ms) { }
}`);
  const [result] = runExplorations({ code, scenarios: [], ...request }).results;
  const steps = result?.explored?.found[0]?.steps ?? [];
  const last = steps.at(-1);
  expect(last).toMatch(/^40ms: Grant\(token: 3\) from server arrives at worker\[\d\]$/);
  const standing = stepViewOf(code, 'Passed', steps, true);
  expect(standing?.next.find(({ key }) => key === last)?.breaks).toEqual(['Few']);
  const taken = standing?.taken.filter(({ kind }) => kind !== 'time' && kind !== 'start') ?? [];
  expect(taken.map(({ key }) => key.replace(/ #\d$/, ''))).toEqual(steps.slice(0, -1));
});

test('a run that was found only in shorter steps than the first ones leads there too', () => {
  const code = codeOf(twoLeaders('duration: 500ms'));
  const [result] = runExplorations({ code, scenarios: [], ...request }).results;
  const steps = result?.explored?.found[0]?.steps ?? [];
  expect(steps).toHaveLength(9);
  expect(stepViewOf(code, 'Leases', steps)?.taken.at(-1)?.breaks).toEqual(['OneLeader']);
});
