/* A protocol can take longer to resume than to fail over, as when its timers back off. */
import { expect, test } from 'vitest';
import { uniqueBy } from '../../src/base/unique-by.ts';
import { judge } from '../support/promises.ts';
import { isSample } from '../support/tries.ts';
import { type PauseCase, pauseCases } from './pause-cases.ts';
import { productPauseCases } from './product-pause-cases.ts';

const goals = [20, 25, 30, 40, 60, 90, 150];

function write({ imports, system }: PauseCase, fault: string, goal: number): string {
  const [name] = Object.keys(imports);
  const lines = Object.entries(imports).map(([each, path]) => `import ${each} from "dsys/${path}"`);
  const accepted = ['lost_writes', 'split_brain', 'data_loss'].map((harm) => `accept ${harm} of ${name} because "Only stops count here."`);
  return `${lines.join('\n')}
    system S {
      ${system}
      timing partially_synchronous(delay: 5ms, gst: 0s)
      faults Stall { ${fault} }
      requires downtime(${name}) <= ${goal}s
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
