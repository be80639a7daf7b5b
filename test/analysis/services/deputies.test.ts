/* In a large deployment, a few servers call for the others. That must neither hide an outage nor invent one. */
import { describe, expect, test } from 'vitest';
import { prepared } from './runs.ts';

const protocols = {
  /** Answers take twenty intervals, so a server that takes over has to wait that long. */
  slow: `var open: List<Call> = []
    timer due
    var ticks: List<Duration> = []
    on start { set due after 5ms }
    on op: Ask { open = open + op  ticks = ticks + now }
    on timeout due {
      for tick in ticks.filter(t => t + 200ms <= now and not is_closed()) {
        reply true to open.first
        open = open.drop(1)
        ticks = ticks.drop(1)
      }
      set due after 5ms
    }`,
  batches: `var open: List<Call> = []
    timer due
    on start { set due after 200ms }
    on op: Ask { if not is_closed() { open = open + op } }
    on timeout due {
      for each in open { reply true to each }
      open = []
      set due after 200ms
    }`,
  /** The lead passes through all servers, and only the leader answers. */
  leader: 'on op: Ask { reply not is_closed() and self == members.to_list()[floor(now / 200ms) mod members.size] }',
};

function run(protocol: keyof typeof protocols, faults: string, closed = 'false', servers = 12) {
  const { runs } = prepared(`protocol Store {
    operation Ask(): Bool
    event Asked()
    fun is_closed(): Bool = ${closed}
    ${protocols[protocol].replace('on op: Ask {', '$& emit Asked() ')}
    requires liveness available(atleast(1, members))
  }
  system S {
    node s[${servers}]
    run Store on s
    service Shop { needs Store }
    scenario Test (duration: 6s, seeds: 1) { ${faults}  expect downtime(Shop) <= 5s }
  }`);
  const { expectations, metrics } = runs().flat()[0]!;
  return { downtime: expectations[0]!.measured, calls: metrics.counts.Asked! };
}

describe.each(['slow', 'batches'] as const)('with %s answers', (protocol) => {
  test.each(['at 3s crash(s[0..10])', 'at 3s partition([{s[11]}, s[0..10]])  at 3050ms crash(s[0..10])'])(
    'a server that takes over shows no outage after `%s`',
    (faults) => {
      expect(run(protocol, faults).downtime).toBe(0);
    },
  );

  test.each(['', 'at 3s crash(s[0..4])'])('an outage is as long as if all servers called, after `%s`', (faults) => {
    const [few, all] = [12, 9].map((servers) => run(protocol, faults, 'now > 3s and now < 4500ms', servers).downtime!);
    expect(all).toBeGreaterThan(1e9);
    expect(Math.abs(few! - all!)).toBeLessThanOrEqual(2e7);
  });

  test('forty servers make fewer calls than nine', () => {
    expect(run(protocol, '', 'false', 40).calls).toBeLessThan(run(protocol, '', 'false', 9).calls);
  });
});

test('a new leader is found at once', () => {
  expect(run('leader', '').downtime).toBe(0);
});
