import { expect, test } from 'vitest';
import { headlineOf } from '../../../src/findings/words/findings.ts';
import { renderDiffMarkdown } from '../../../src/output/report/diff.ts';
import { addFixes } from '../../../src/pipeline/diff/projects.ts';
import { workspace } from '../../support/library.ts';
import { changesOf, linesOf } from './compare.ts';

const chain = (links: string) => `import CometBFT from "dsys/products"
system Chain {
  node v[7]
  ${links}
  faults TwoDown { crash 2 of v }
  run CometBFT on v
}`;
const weak = 'link ring(v)  link v[0] -- v[3]  link v[2] -- v[4]  link v[2] -- v[6]';
const sound = `${weak}  link v[1] -- v[5]`;

test('a comment names the system, the edit, the witness and the fix, and counts the harm once', () => {
  const files = [{ uri: 'file:///now/main.dsys', path: 'main.dsys', settings: {} }];
  const changes = addFixes({ workspace, files }, changesOf(chain(sound), chain(weak)), 1).map((change) => ({ ...change, location: null }));
  const comment = renderDiffMarkdown({ version: '', names: { old: '', now: '' }, changes, notCompared: [] });
  const error = changes.find(({ finding }) => finding)!;
  expect(error.text).toBe(`New error: ${headlineOf(error.finding!)}`);
  expect(comment).toContain('1 change for the worse');
  expect(comment).toContain('Worse in `Chain`');
  expect(comment).toContain('loses 1 link (`v[1] -- v[5]`)');
  expect(comment).toMatch(/Why: .*`v\[1\]`/);
  expect(comment).toMatch(/Fix: .*v\[1\]/);
});

test.each([
  [weak, sound, 'gains 1 link (`v[1] -- v[5]`)'],
  [`${sound} with (latency: 20ms)`, `${sound} with (latency: 25ms)`, 'changes the latency from 20ms to 25ms on 1 link (`v[1] -- v[5]`)'],
  [sound, `${sound} with (loss: 1%)`, 'changes `loss` on 1 link'],
  ['link mesh(v) with (latency: 20ms)', 'link mesh(v) with (latency: 25ms)', 'changes the latency from 20ms to 25ms on 21 links'],
  ['', sound, 'loses 10 links'],
])('an edit of links is listed: %#', (old, now, edit) => {
  expect(linesOf(chain(old), chain(now)).join('\n')).toContain(`neutral: The network ${edit}`);
});

test('neither a new name nor another order changes a link', () => {
  expect(linesOf(chain(sound), chain(`link v[5] -- v[1]  ${weak}`).replace(/\bv\b/g, 'peer'))).toEqual([]);
});

const sites = `system Sites {
  node a  node b  node c (forwards: true)
  link north = a -- b with (metric: 1)
  link south = a -- b with (metric: 2)
  link b -- c with (metric: 3, count: 2)
  domain duct bridge = north
  faults Cable { cut 1 of north + south }
  faults Digger { outage 1 of [bridge] }
  requires stays_connected
}`;

test.each([
  ['forwards: true', 'forwards: false', /`c` now has `forwards: false`/],
  ['forwards: true', 'nat: true', /`c` is now behind NAT/],
  ['count: 2', 'count: 3', /gains 1 link \(`b -- c #2`/],
  ['metric: 2', 'metric: 5, reroute: 1s', /changes `metric` and `reroute` on 1 link \(`south = a -- b`/],
  ['= north', '= north + south', /^(?=.*worse).*duct `bridge` now holds `south`/s],
  ['north + south', 'north', /worse: The fault model `Cable` is weaker/],
  [/link south.*| \+ south/g, '', /^(?!.*weaker)(?=.*worse).*loses 1 link \(`south = a -- b`/s],
])('an edit of circuits is named: %s to %s', (from, to, line) => {
  expect(linesOf(sites, sites.replace(from, to)).join('\n')).toMatch(line);
});

test('cuts and ducts follow their links to other numbers', () => {
  const reordered = sites.replace(/(node a {2}node b) {2}(.*)\n(.*)\n(.*)/, '$2  $1\n$4\n$3');
  expect(linesOf(sites, reordered)).toEqual([]);
});

test('a second circuit that moves into the duct of the first is a loss, even if no fault model has that duct', () => {
  const write = (inside: string) => `system S {
    node web  node db  link north = web -- db  link south = web -- db  domain duct bridge = ${inside}
    service Shop { needs web, db }
  }`;
  expect(linesOf(write('north'), write('north + south')).join()).toMatch(/no longer survives the loss of duct `bridge`/);
  expect(linesOf(write('north + south'), write('north')).join()).toMatch(/now survives the loss of duct `bridge`/);
});
