/* A missing value leaves a promise open only if it can decide it. */
import { describe, expect, test } from 'vitest';
import { judge } from '../../support/promises.ts';

async function listOpen(text: string): Promise<string[]> {
  const { errors, open } = await judge(text, 'test');
  expect(errors).toEqual([]);
  return open.map(({ name }) => name);
}

describe('the time of a switch', () => {
  const site = (faults: string, needs = 'atleast(1, web)') => `system S {
    node web[3] (cpu: 5ms)
    node app
    external Mail
    external Post
    faults Some { ${faults} }
    service Site { needs ${needs}  requires downtime <= 30s }
    workload users on app { call Site with (rate: 2/s, timeout: 2s, retries: 2) }
  }`;

  test.each(['loss 1%', 'crash 1 of web with (for: 10s)', 'pause 2 of web with (for: 10s)'])('is not needed under %s', async (faults) => {
    expect(await listOpen(site(faults))).toEqual([]);
  });

  test.each(['crash 1 of web', 'crash 1 of web with (for: 29s)', 'crash 2 of web with (for: 20s)'])(
    'is needed under %s',
    async (faults) => {
      expect(await listOpen(site(faults))).toEqual(['downtime-switch']);
    },
  );

  test('is needed among external services, whatever the faults', async () => {
    expect(await listOpen(site('loss 1%', 'serving(web), atleast(1, [Mail, Post])'))).toContain('downtime-switch');
  });
});

describe('the number of nodes that a call of a quorum loads', () => {
  const site = (cpu: string, faults: string) => `system S {
    node web[4] (cpu: ${cpu})
    node app
    faults Some { ${faults} }
    service Site { needs atleast(2, web)  requires success >= 95% }
    workload users on app { call Site with (rate: 2/s, timeout: 2s, retries: 2) }
  }`;

  test('is not needed if all of them answer in time', async () => {
    expect(await listOpen(site('100ms', 'crash 1 of web'))).toEqual([]);
  });

  test.each([
    ['the retries could overload them', '200ms', 'crash 1 of web'],
    ['a slow one could fall behind', '100ms', 'slow 1 of web with (factor: 2)'],
    ['each call may be lost', '100ms', 'loss 10%'],
  ])('is needed if %s', async (_, cpu, faults) => {
    expect((await listOpen(site(cpu, faults))).sort()).toEqual(['load-goal', 'service-load']);
  });
});

test('the probes of a generated run leave slow members time for their calls', async () => {
  const text = `import Pbft from "dsys/consensus/pbft"
  system S {
    node db[4] (cpu: 10ms)
    node app
    timing partially_synchronous(delay: 100ms, gst: 0s)
    run Pbft(patience: 2s) as store on db
    faults Some { pause 1 of db with (for: 1s) }
    workload users on app { call Submit(command: unique) to any(db) with (rate: 2/s, arrival: constant, timeout: 3s, retries: 4) }
    requires downtime(store) <= 15s
  }`;
  expect(await listOpen(text)).toEqual([]);
});
