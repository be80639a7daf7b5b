import { expect, test } from 'vitest';
import { frameAt } from '../../src/output/diagram/story.ts';
import { viewOf } from '../support/run-view.ts';

function playbackOf(lines: string) {
  const text = `import Etcd from "dsys/products"
system Shop {
  zone a, b, c
  node etcd[3] in [a, b, c]
  run Etcd as config on etcd
  service Api { needs config }
  scenario Drill (duration: 20s, seeds: 1) { ${lines} }
}`;
  const { diagram, story } = viewOf('shop.dsys', 1, text).playback!;
  expect(JSON.parse(JSON.stringify(story))).toEqual(story);
  const statusAt = (name: string, seconds: number) =>
    frameAt(story, seconds * 1e9).statusOf(diagram.boxes.find((box) => box.name === name)!.id);
  return { story, statusAt };
}

test('a measured service goes down and returns, and the ending says by how much it misses its limit', () => {
  const { story, statusAt } = playbackOf('at 5s outage(a, for: 6s)  at 5s outage(b, for: 6s)  expect downtime(Api) <= 2s');
  expect(story.steps[0]).toMatchObject({ time: 5e9, text: 'zone `a` fails; zone `b` fails; Api is down' });
  expect([4, 8, 19].map((time) => statusAt('Api', time).tone)).toEqual(['ok', 'stops', 'ok']);
  expect(story.endings).toEqual([{ tone: 'stops', text: expect.stringMatching(/^Api is down for .*, and misses its limit of 2 s by /) }]);
});

test('without a measurement, lost quorums show, and nothing is called up during a partition', () => {
  const { statusAt } = playbackOf('at 2s crash({etcd[0], etcd[1]}, for: 2s)  at 10s partition(etcd[0], etcd[1], etcd[2], for: 5s)');
  expect([1, 3, 8, 12, 16].map((time) => statusAt('config', time).tone)).toEqual(['ok', 'stops', 'ok', 'unknown', 'ok']);
});
