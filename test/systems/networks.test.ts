import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Engine } from '../../src/analysis/engine/engine.ts';
import { componentOf } from '../../src/analysis/needs/service-graph.ts';
import { expand } from '../../src/language/model/expand/expand.ts';
import { analyze, check } from '../analysis/engine/commands.ts';
import { fileWith, replaysOf } from '../support/replays.ts';
import { casesOf, isSoak, scaleToSample } from '../support/tries.ts';
import { networks } from './networks.ts';
import { isMetUnder, isMetWithout } from './reference/network.ts';
import { compareChecks, compareRuns, compareViews, judgeComponent } from './wiring-laws.ts';

const engineOf = (text: string) => new Engine(expand(fileWith(text).systems[0]!).system!, { effort: 5 });

function judge(engine: Engine) {
  const { system } = engine;
  return (goal: string, model: string) => {
    // A line that lists fault models is one goal for each.
    const own = goal.replace(/under .*, .*/, `under ${model}`);
    const deployment = system.deployments.find((each) => `requires ${each.goal?.text}` === own)!;
    return judgeComponent(engine, componentOf(system, deployment), system.faultModels.find(({ name }) => name === model)!);
  };
}

test('the goals, quorums and services of a network agree with the reference', async () => {
  const seen: unknown[] = [];
  await fc.assert(
    fc.property(networks, (network) => {
      const engine = engineOf(network.text);
      const verdictOf = judge(engine);
      expect([...compareChecks(network, engine)]).toEqual([]);
      for (const goal of network.goals) {
        const withoutHubs = [[], ...network.hubs.slice(0, network.hubs.length > 1 ? 2 : 0).map((hub) => [hub])];
        const expected = new Map(network.design.models.map((model) => [model.name, isMetUnder(network, goal, model)]));
        expected.set(
          'Hubs',
          withoutHubs.every((lost) => isMetWithout(network, goal, lost)),
        );
        for (const [model, isMet] of expected) {
          const verdict = verdictOf(goal.text, model);
          const applies = (goal.under ?? model) === model;
          if (applies) seen.push(verdict);
          if (isMet !== null && verdict !== 'undecided') expect(verdict, `${goal.text}, ${model}`).toBe(isMet || !applies);
        }
        if (verdictOf(goal.text, 'Aimed') === true) expect(verdictOf(goal.text, 'Luck'), goal.text).not.toBe(false);
      }
    }),
    casesOf(1500),
  );
  const shareOf = (verdict: unknown) => seen.filter((each) => each === verdict).length / seen.length;
  expect(Math.min(shareOf(true), shareOf(false))).toBeGreaterThan(0.2);
  expect(shareOf('undecided')).toBeLessThan(0.1);
});

test('removing the bandwidth of a link between routers never lets a missed goal pass', async () => {
  let missed = 0;
  const loaded = networks.filter(({ flows }) => flows.length > 0);
  await fc.assert(
    fc.property(loaded, fc.array(fc.boolean(), { minLength: 5, maxLength: 5 }), ({ text, goals, hosts, design }, drops) => {
      const isOfRouters = (line: string) => /^ *link /.test(line) && !hosts.some((host) => line.includes(host));
      const drop = (line: string, at: number) => (isOfRouters(line) && drops[at % 5] ? line.replace(/, bandwidth: \w+/, '') : line);
      const [before, after] = [text, text.split('\n').map(drop).join('\n')].map((each) => judge(engineOf(each)));
      const goal = goals.at(-1)!.text;
      for (const { name } of design.models.filter((model) => before!(goal, model.name) === false)) {
        expect(after!(goal, name), name).not.toBe(true);
        missed++;
      }
    }),
    casesOf(400, 40),
  );
  expect(missed).toBeGreaterThan(0);
});

test('a goal changes no other verdict, adds only findings of its own, and shows in the headline', async () => {
  await fc.assert(
    fc.property(networks, ({ text, withoutGoals }) => {
      const [before, after] = [check(withoutGoals), analyze(text)];
      const others = ({ checked }: Pick<typeof after, 'checked'>) =>
        checked.findings.flatMap(({ code, severity, message, explanation }) => {
          // A pass of the goal may need relays that the file doesn't state.
          const isOfGoal = /DS3005|DS3090|DS3603/.test(code) || (code === 'DS3303' && explanation?.subject.kind === 'network');
          return /error|warning/.test(severity) && !isOfGoal ? message : [];
        });
      expect(others(after)).toEqual(others(before));
      if (after.checked.findings.some(({ severity }) => severity === 'error')) expect(after.overview.headline.verdict).toBe('breaks');
    }),
    casesOf(isSoak ? 1000 : 50),
  );
});

test('views and runs agree with the reference on failed ducts and links', async () => {
  const wired = networks.filter(({ carried }) => carried !== undefined);
  await fc.assert(
    fc.property(wired, (network) => {
      expect([...compareViews(network), ...compareRuns(network)]).toEqual([]);
    }),
    casesOf(scaleToSample(500), 10),
  );
});

test('a run shows each missed goal', async () => {
  let runs = 0;
  await fc.assert(
    fc.property(networks, ({ text }) => {
      const { findings, run } = replaysOf(text);
      for (const { replay, message } of findings.filter((each) => each.replay.measure.kind === 'network' && each.severity === 'error')) {
        const { outcome, detail, scenario } = run(replay);
        expect(outcome, `${message}\n${detail}\n${scenario}`).toBe('harm');
        runs++;
      }
    }),
    casesOf(scaleToSample(200), scaleToSample(50)),
  );
  expect(runs).toBeGreaterThan(scaleToSample(20));
});
