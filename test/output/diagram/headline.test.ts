// The picture agrees with the headline. `words/shape.test.ts` asks the same of the shipped files and of generated systems.
import { expect, test } from 'vitest';
import { diagramOf } from '../../../src/output/diagram/boxes.ts';
import { mappedOverview } from '../../../src/pipeline/mapped-overview.ts';
import { checkedFile } from '../../support/library.ts';
import { listFiles, readWithErrors } from '../../support/shipped-harms.ts';
import { listContradictions } from './contradictions.ts';

test.each([...listFiles('test/findings/words/inputs', '.dsys'), 'examples/kafka-acks.dsys'])('in %s', (path) => {
  expect(listContradictions(checkedFile(path, readWithErrors(path)))).toEqual([]);
});

test('if the table needs fewer crashes than the finding', () => {
  const text = 'system S { node v[120]  link tree(v)  faults F { crash 2 of v[1..119] }  requires connected_share >= 90% }';
  expect(listContradictions(checkedFile('tree.dsys', text))).toEqual([]);
});

test.each([
  ['broadcast/gossipsub', 'GossipSub', false],
  ['consensus/raft', 'Raft', true],
])('only a protocol with a quorum has a bar of votes: %s', (file, protocol, hasVotes) => {
  const text = `import ${protocol} from "dsys/${file}"  system S { node n[5]  domain provider p = n[0..1]  run ${protocol} on n }`;
  const report = checkedFile('votes.dsys', text);
  const { map } = mappedOverview(report, report.systems[0]!, { mostDowntimes: 0 });
  expect(diagramOf(map!).boxes.some(({ stake }) => stake)).toBe(hasVotes);
});
