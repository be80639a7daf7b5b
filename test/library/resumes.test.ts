/* A protocol can take longer to resume than to fail over, as when its timers back off. */
import { expect, test } from 'vitest';
import { uniqueBy } from '../../src/base/unique-by.ts';
import { fateOf } from '../../src/findings/gap-fates.ts';
import { notCheckedIn } from '../../src/pipeline/summary.ts';
import { checkOne, runScenarioOf } from '../support/one-system.ts';
import { judge } from '../support/promises.ts';
import { isSample } from '../support/tries.ts';
import { type PauseCase, pauseCases } from './pause-cases.ts';
import { productPauseCases } from './product-pause-cases.ts';

const goals = [20, 25, 30, 40, 60, 90, 150];

function write({ imports, system }: PauseCase, fault: string, goal: number | null): string {
  const [name] = Object.keys(imports);
  const lines = Object.entries(imports).map(([each, path]) => `import ${each} from "dsys/${path}"`);
  const accepted = ['lost_writes', 'split_brain', 'data_loss'].map((harm) => `accept ${harm} of ${name} because "Only stops count here."`);
  return `${lines.join('\n')}
    system S {
      ${system}
      timing partially_synchronous(delay: 5ms, gst: 0s)
      faults Stall { ${fault} }
      ${goal === null ? '' : `requires downtime(${name}) <= ${goal}s`}
      ${accepted.join('\n')}
    }`;
}

async function findStrictest(each: PauseCase, fault: string): Promise<string | null> {
  for (const goal of goals) {
    const text = write(each, fault, goal);
    if ((await judge(text)).mark === 'holds') return text;
  }
  return null;
}

const cases = uniqueBy([...pauseCases, ...productPauseCases], ({ imports }) => `${Object.keys(imports)}`);

test.each(['partition with (for: 17s)', ...(isSample ? [] : ['pause 2 of nodes with (for: 17s)'])])(
  'after a %s, the strictest goal that `check` confirms holds in runs',
  async (fault) => {
    const confirmed: string[] = [];
    const refuted: string[] = [];
    for (const each of cases) {
      const text = await findStrictest(each, fault);
      if (text === null) continue;
      confirmed.push(text);
      refuted.push(...(await judge(text, 'test')).errors.map(({ why }) => `${why}\n${text}`));
    }
    expect(refuted).toEqual([]);
    expect(confirmed.length).toBeGreaterThan(cases.length / 2);
  },
);

/** In whole seconds, or 0 if the calculation alone confirms none. */
function findLongestPartition(each: PauseCase): number {
  let low = 0;
  for (let high = 61; high - low > 1;) {
    const seconds = (low + high) >> 1;
    if (isCalculated(writeSplit(each, seconds))) low = seconds;
    else high = seconds;
  }
  return low;
}

function writeSplit(each: PauseCase, seconds: number): string {
  return write({ ...each, system: each.system.replace('r[3]', 'r[4]') }, `partition with (for: ${seconds}s)`, null);
}

function isCalculated(text: string): boolean {
  const { checked, problems } = checkOne(text, { effort: 20 });
  return (
    problems.every(({ severity }) => severity !== 'error') && notCheckedIn(checked, 'skipped').every(({ gap }) => fateOf(gap) === 'hint')
  );
}

test.skipIf(isSample)(
  'after the longest partition that the calculation confirms without a goal, an even number of members resumes within the minute',
  async () => {
    const confirmed: string[] = [];
    const refuted: string[] = [];
    for (const each of cases) {
      const seconds = findLongestPartition(each);
      if (seconds === 0) continue;
      // These runs probe once a second, so they round a partition of 59 s and a short failover up to over a minute.
      const text = writeSplit(each, Math.min(seconds, 58));
      confirmed.push(text);
      refuted.push(...(await judge(text, 'test')).errors.map(({ why }) => `${why}\n${text}`));
    }
    expect(refuted).toEqual([]);
    expect(confirmed.length).toBeGreaterThan(cases.length / 2);
  },
);

test('a follower of Zab whose acknowledgment of the leader is lost still counts for commits', () => {
  const { system } = checkOne(`import Zab from "dsys/consensus/zab"
    system S {
      node db[3]  run Zab on db  channel db -- db with (latency: 10ms)
      scenario Lost (duration: 5s) {
        at 45ms loss(db[2], db[0], for: 10ms)
        at 2s crash(db[1])
        at 3s call Submit(command: "a") from db[0] to db[0]
        expect success(Submit) == 100%
      }
    }`);
  expect(runScenarioOf(system).expectations.map(({ held }) => held)).toEqual([true]);
});
