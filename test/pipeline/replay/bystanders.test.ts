import { expect, test } from 'vitest';
import { replaysOf } from '../../support/replays.ts';

function replayFor(name: string, text: string) {
  const { findings, run } = replaysOf(text);
  return run(findings.find(({ service }) => service === name)!.replay).outcome;
}

test('a node that rejects most requests is out for its other users', () => {
  const text = `system S {
    node web (capacity: 100/s, queue: 500ms)  faults F { slow 1 of web with (factor: 4) }
    workload w { call Shop with (rate: 80/s, timeout: 1s) }
    service Shop { needs serving(web) }  service Search { needs web  survives F with (rto: 20s) }
  }`;
  expect(replayFor('Search', text)).toBe('harm');
});

test('the side of a partition without a deployment waits for its switch', () => {
  const text = `protocol Echo {
    quorum Any = atleast(1, members)  requires liveness available(Any)  pauses never  operation Put(key: Int)  on op: Put { reply }
  }
  system S {
    node web  node spare  run Echo as it on web  faults F { partition with (for: 8s) }
    service Shop { needs failover(it, spare, after: 40s)  survives F with (rto: 5s) }
  }`;
  expect(replayFor('Shop', text)).toBe('harm');
});
