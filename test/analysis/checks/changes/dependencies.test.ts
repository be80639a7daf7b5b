import { describe, expect, test } from 'vitest';
import { notSimulated } from '../../../../src/pipeline/simulate-change.ts';
import { told } from '../../../support/told.ts';
import { cluster, crash } from './cases.ts';
import { checked, planned, simulateStep } from './support.ts';

const [three, five] = ['a, b, c', 'a, b, c, d, e'];
const outage = 'down s[2]  restart s[0] accept downtime because "It takes seconds."';
const replace = 'node fresh in c  goal s[0..1] + fresh';
const dns = 'service Dns { needs Etcd }';
const waits = (what: string): string => `dependencies of ${what} { starts_after Dns }`;

describe('a start that waits for something else', () => {
  const single = `node dns in f  service Dns { needs dns }  accept stops of Dns because "It is small."  ${waits('s')}`;
  const cycle = 'service A { needs Etcd  starts_after B }  service B { needs Etcd  starts_after A }';
  const risky = (step: string): string => `${step} accept stops because "It is brief."`;

  test.each([
    ['a member waits for a service that the step stops', three, crash, outage, `${dns}  ${waits('s')}`, '`s` can start'],
    ['the cluster waits for it', three, crash, outage, `${dns}  ${waits('Etcd')}`, '`Etcd` can start'],
    ['it takes a fault to stop the service', three, crash, risky('restart s[0]'), `${dns}  ${waits('s')}`, '`s` can start'],
    ['a setting restarts the members', three, crash, risky('set election_timeout = 2s'), `${dns}  ${waits('s')}`, '`s` can start'],
    ['the service fails on its own', five, 'crash 1 of nodes', 'restart s[0]', single, '`s` can start'],
    ['a learner waits', three, 'crash 1 of nodes', replace, single, '`fresh` can start'],
    ['two services wait for each other', three, crash, outage, cycle, '`A` comes back'],
  ])('leaves the plan partly checked if %s', (_, zones, faults, change, more, gap) => {
    const { verdict, findings } = checked(cluster('Etcd', zones, faults, change, more));
    expect(verdict.headline).toContain(`is only partly checked: dsys didn't check whether ${gap}`);
    expect(verdict.claim).toBeNull();
    expect(verdict.isSafe).not.toBe(true);
    expect(findings.map(told).join()).not.toContain('safe order');
  });

  test.each([
    [five, 'restart s', `${dns}  ${waits('s')}`],
    [five, 'restart s', `${dns}  ${waits('Etcd')}`],
    [three, replace, `${dns}  ${waits('s')}`],
    [three, outage, single],
    [three, outage, 'service Web { needs Etcd  starts_after Etcd }'],
  ])('is fully checked if nothing can be blocked: %s; %s; %s', (zones, change, more) => {
    const { verdict, findings } = checked(cluster('Etcd', zones, crash, change, more));
    expect(verdict.steps).not.toEqual([]);
    expect(verdict.notChecked).toEqual([]);
    expect(findings.filter(({ severity }) => severity === 'error')).toEqual([]);
  });
});

test('a run attributes an outage to the members that are away', () => {
  const plan = planned(cluster('Etcd', three, 'crash 0 of s', outage, dns));
  expect(simulateStep(plan, 0, 1).failure).toBe('`Dns` is down while `s[0]` restarts and `s[2]` is down (seed 1)');
  expect(notSimulated(plan)).toContain('the return of a member that restarts or catches up');
});

describe('a problem that the system has before the change', () => {
  const fragile = 'node w in a  service W { needs Etcd, w }';

  test.each([replace, 'node fresh in c  move s[2] to fresh'])('is to be fixed or accepted first: %s', (change) => {
    const { report, verdict, findings } = checked(cluster('Etcd', three, 'crash 1 of nodes', change, fragile));
    expect(report.findings).toContainEqual(expect.objectContaining({ code: 'DS3901', severity: 'error' }));
    expect(verdict.isSafe).toBe(false);
    expect(findings).toMatchObject([{ severity: 'error', help: expect.stringMatching(/^`W` .* even before the change, so first fix/) }]);
    const accepted = `${fragile}  accept stops of W because "It is small."`;
    expect(checked(cluster('Etcd', three, 'crash 1 of nodes', change, accepted)).verdict.isSafe).toBe(true);
  });

  test('need not be fixed first if the change fixes it', () => {
    const { findings } = checked(cluster('Etcd', 'a, b', crash, 'node fresh in c  goal s + fresh'));
    expect(findings.map(({ code }) => code)).toEqual(['DS3952']);
    expect(JSON.stringify(findings)).not.toContain('before the change');
  });
});

test("needs that can never be met aren't called a restart cycle", () => {
  const kafka = 'Kafka(replication_factor: 3, min_insync_replicas: 2) on broker: s, controller: k';
  const { verdict } = checked(cluster(kafka, three, crash, 'remove s[2]', 'node k[3] in [a, b, c]  service W { needs Kafka }'));
  expect(verdict.isSafe).toBe(false);
  expect(verdict.notChecked.join()).not.toContain('restart cycle');
});
