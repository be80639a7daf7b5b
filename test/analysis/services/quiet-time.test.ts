/* A deployment that no fault reaches gets fewer probes in long runs. */
import { expect, test } from 'vitest';
import { prepared } from './runs.ts';

/** The run of a drill, and the same with a fault that changes nothing but makes all probes necessary. */
function runsOf(declarations: string, fault: string) {
  const scenario = (name: string, more: string): string =>
    `scenario ${name} (duration: 20min, seeds: 1) { ${fault}  ${more}  expect downtime(Shop) <= 5min  expect lost_data(Shop) <= 1min }`;
  const { runs } = prepared(`import RDS from "dsys/products"
protocol Closes {
  operation Ask(): Bool
  on op: Ask { reply now < 602s or now > 1000s }
}
system S {
  zone east, west
  node db[2] in east
  node spare in west
  node web in west
  ${declarations}
  ${scenario('Skipping', '')}
  ${scenario('Probing', 'at 1s skew(nodes, 0s)')}
}`);
  const [skipping, probing] = runs().flat();
  return { skipping: skipping!, probing: probing! };
}

const orders = `run RDS(multi_az: true) as orders on db
  run RDS as copy on spare
  standby copy of orders (lag: 5s, failover: 7min)
  backup nightly of orders in west (every: 24h, restore: 8min)
  service Shop { needs web, orders }`;

test.each(['at 30s corrupt(orders)', 'at 10min corrupt(orders)', 'at 401s outage(east)', 'at 613s crash(web, for: 2s)'])(
  'skipping probes keeps the verdicts of `%s`',
  (fault) => {
    const { skipping, probing } = runsOf(orders, fault);
    expect(skipping.expectations).toEqual(probing.expectations);
    expect(skipping.violations).toEqual(probing.violations);
    expect(skipping.steps).toBeLessThan(probing.steps);
  },
);

test('a deployment that stops by itself in quiet time is noticed within 5 s', () => {
  const { skipping, probing } = runsOf('run Closes on db  service Shop { needs Closes }', 'at 1s crash(web)');
  const [fewer, all] = [skipping.expectations[0]!, probing.expectations[0]!];
  expect([fewer.held, all.held]).toEqual([false, false]);
  expect(Math.abs(all.measured! - fewer.measured!)).toBeLessThanOrEqual(5e9);
});
