/* Requests spread over equal routes, and each action on links takes their names. */
import { expect, test } from 'vitest';
import { judgeBoth } from '../../support/both-judges.ts';

const bundle = 'link left = edge -- core with (metric: 1, reroute: 20s)  link right = edge -- core with (metric: 1, reroute: 20s)';
const diamond = `node up (forwards: true)  node down (forwards: true)  link up + down -- core with (metric: 1)
  link left = edge -- up with (metric: 1, reroute: 20s)  link right = edge -- down with (metric: 1, reroute: 20s)`;

const campus = (links: string, actions: string, more = '', needs = 'app', calls = '') =>
  judgeBoth(`node office (forwards: false)  node edge (forwards: true)  node core (forwards: true)  node app (forwards: false)
    link office -- edge with (metric: 1)  ${links}  link core -- app with (metric: 1)  ${more}
    service Portal { needs ${needs} }
    workload staff on office { call Portal with (rate: 100/s, timeout: 1s${calls}) }
    scenario Run (duration: 40s, seeds: 1) { ${actions}  expect success(Portal) >= 95% }`);

const halfTheRun = (action: string, more = ''): string => `at 5s ${action}${more}, for: 10s)  at 25s ${action}${more}, for: 10s)`;

test.each([
  ['left', bundle, 'app'],
  ['right', bundle, 'app'],
  ['left', diamond, 'app'],
  ['right', diamond, 'app'],
  ['left', bundle, 'edge, app'],
  ['right', bundle, 'edge, app'],
])('a quarter of the requests fail if %s is dead for half of the run (%#)', (link, links, needs) => {
  const { measure, explain } = campus(links, halfTheRun(`cut(${link}`), '', needs);
  expect(Math.abs(measure('Run') - 0.75)).toBeLessThan(0.03);
  expect(explain('Run').map(({ kind }) => kind)).toContain('dead-route');
});

test('retries find the other link', () => {
  expect(campus(bundle, halfTheRun('cut(left'), '', 'app', ', retries: 5').measure('Run')).toBeGreaterThan(0.98);
});

test.each([
  [halfTheRun('loss(left'), 0.75],
  [halfTheRun('loss(right', ', 50%'), 1 - 0.75 / 4],
  [halfTheRun('loss(left + right'), 0.5],
  [halfTheRun('loss(edge, core', ', copy: 1'), 0.75],
  [halfTheRun('delay(left', ', 600ms'), 0.75],
  [halfTheRun('hold(right'), 1 - 9 / 40],
  [halfTheRun('slow(left', ', factor: 5000'), 0.75],
  [halfTheRun('duplicate(left'), 1],
  [halfTheRun('reorder(left'), 1],
  ['churn(left, up: 1s, down: 1s)', 0.75],
  ['churn(right, up: 1s, down: 1s)', 0.75],
])('%s leaves a success of %d', (actions, success) => {
  const { codes, measure } = campus(bundle, actions);
  expect(codes).toEqual([]);
  expect(Math.abs(measure('Run') - success)).toBeLessThan(0.03);
});

test('the check treats both links of a bundle alike', () => {
  const judge = (link: string) => {
    const { codes, warnings, gaps } = campus(bundle.replaceAll('20s', '5min'), '', `faults Fiber { cut 1 of ${link} }`);
    return [...codes, ...warnings, ...gaps];
  };
  expect(judge('left')).toEqual(judge('right'));
});

test.each(['left', 'right'])('a goal for latency counts the slowest equal link, if that is %s', (slow) => {
  const link = (name: string): string => `link ${name} = office -- app with (metric: 1, latency: ${name === slow ? 100 : 1}ms)`;
  const { codes, measure } = judgeBoth(`node office  node app (cpu: 1ms)  ${link('left')}  ${link('right')}
    service Portal { needs app  requires p99(latency) <= 50ms }
    workload staff on office { call Portal with (rate: 100/s, timeout: 1s) }
    scenario Run (duration: 10s, seeds: 1) { expect p99(latency(Portal)) <= 50ms }`);
  expect(codes).toEqual(['DS3907']);
  expect(measure('Run')).toBeGreaterThan(200e6);
});
