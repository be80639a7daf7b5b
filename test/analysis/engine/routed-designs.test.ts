/* Small whole designs whose answers generated ones meet only rarely. */
import { expect, test } from 'vitest';
import { check } from './commands.ts';

const listErrors = (body: string, head = '') => check(`${head} system Routed { ${body} }`).errors.map(({ code }) => code);

const server = '(capacity: 1000/s, cpu: 1ms, forwards: false)';

test('a cut link of a near twin slows the calls of all twins that call it', () => {
  const withGoal = (ms: number) => `
    node web[2] ${server}  node api[2] ${server}  node user (forwards: false)  node core[2] (forwards: true)
    link core[0] -- core[1] with (latency: 7ms)
    link web + api[0] + user -- core[0] with (latency: 1ms)
    link web + api + user -- core[1] with (latency: 1ms)
    link api[1] -- core[0] with (latency: 90ms)
    workload visits on user { call Shop with (rate: 5/s) }
    faults Bad { cut 1 of nodes }
    service Shop { needs serving(web), serving(api)  requires mean(latency) <= ${ms}ms }`;
  expect([70, 140].map(withGoal).map((body) => listErrors(body))).toEqual([['DS3907'], []]);
});

test('a detour counts if only the answer takes it', () => {
  const withGoal = (ms: number) => `
    node web ${server}  node api ${server}  node user (forwards: false)  node core[2] (forwards: true)
    link core[0] -- core[1] with (latency: 5ms)
    link web + user -- core[0] with (latency: 1ms)
    link api -- core[1] with (latency: 1ms)
    link api -- core[0] with (latency: 90ms)
    workload visits on user { call Shop with (rate: 5/s) }
    faults Bad { crash 1 of core[1] }
    service Shop { needs serving(web), serving(api)  requires mean(latency) <= ${ms}ms }`;
  expect([140, 250].map(withGoal).map((body) => listErrors(body))).toEqual([['DS3907'], []]);
});

test('members that lose each other are down, although their caller reaches both', () => {
  const vote = 'protocol Vote { quorum Enough = majority(members)  requires liveness available(Enough)  pauses never }';
  const withGoal = (rto: number) => `
    node web (forwards: false)  node db[2] (forwards: false)  node leaf[2] (forwards: true)  node spine (forwards: true)
    link db -- own(leaf)
    link web + spine -- leaf
    run Vote as store on db
    faults Bad { crash 1 of spine with (for: 20s) }
    service Shop { needs web, store  survives Bad with (rto: ${rto}s) }`;
  expect([8, 30].map(withGoal).map((body) => listErrors(body, vote))).toEqual([['DS3906'], []]);
});

test('a detour that uses up the workers of a node stops its service, and enough workers leave the year decided', () => {
  const withWorkers = (workers: number) => `system Routed {
    node web (capacity: 1000/s, cpu: 1ms, workers: ${workers}, forwards: false, availability: 100%)
    node api (capacity: 1000/s, cpu: 1ms, forwards: false, availability: 100%)
    node near (forwards: true, mtbf: 100d, mttr: 1h)
    node far (forwards: true, availability: 100%)
    link web + api -- near with (latency: 1ms)
    link web + api -- far with (latency: 50ms, metric: 10)
    workload visits { call Shop with (rate: 100/s, timeout: 5s) }
    faults Bad { crash 1 of near }
    service Shop { needs serving(web), serving(api)  requires availability >= 99.9% }
  }`;
  const judge = (workers: number) => {
    const [shop] = check(withWorkers(workers)).checked.services;
    return { survives: shop!.faultModels[0]!.survives === true, isAvailable: shop!.availability!.holds === true };
  };
  // By Little's law, the detour keeps 100/s × 200 ms = 20 workers waiting.
  expect([10, 10_000].map(judge)).toEqual([
    { survives: false, isAvailable: false },
    { survives: true, isAvailable: true },
  ]);
});

test('a cut link of the only node of one need counts, although a node of another need has the same links', () => {
  const body = `
    node web (forwards: false)  node api (forwards: false)  node db[2] (forwards: false)  node core[2] (forwards: true)
    link core[0] -- core[1]
    link web + api + db[0] -- core[0]
    link web + db[1] -- core[1]
    faults Bad { cut 1 of nodes }
    service Shop { needs web, api, atleast(1, db)  survives Bad with (rto: 1s) }`;
  expect(listErrors(body)).toEqual(['DS3901']);
});

test('a paused router keeps its hosts apart for as long as the pause lasts', () => {
  const withGoal = (rto: number) => `
    node web (forwards: false)  node api (forwards: false)  node core (forwards: true)
    link web + api -- core
    faults Bad { pause 1 of core with (for: 2s) }
    service Shop { needs web, api  survives Bad with (rto: ${rto}s) }`;
  expect([1, 3].map(withGoal).map((body) => listErrors(body))).toEqual([['DS3906'], []]);
});
