// The card of a headline's subject shows its harm, and the picture has the faults that the headline names.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { resultOf } from '../../../src/analysis/services/what-if-answers.ts';
import { diagramOf } from '../../../src/output/diagram/boxes.ts';
import { tellHeadline } from '../../../src/output/diagram/headline-story.ts';
import { addVerdicts, findFailureBeyondMap, headlineFailure, openingFailure, selectionOf } from '../../../src/output/diagram/opening.ts';
import { predictedStory } from '../../../src/output/diagram/predicted-story.ts';
import { mappedOverview } from '../../../src/pipeline/mapped-overview.ts';
import { checkedFile } from '../../support/library.ts';
import { listFiles, readWithErrors, shippedFiles } from '../../support/shipped-harms.ts';
import { casesOf, isSample } from '../../support/tries.ts';
import { textOf } from '../../systems/print.ts';
import { drafts } from '../../systems/systems.ts';

function listContradictions(path: string, text: string): string[] {
  const report = checkedFile(path, text);
  return report.systems.flatMap((checked) => {
    const { overview, map } = mappedOverview(report, checked, { mostDowntimes: 0 });
    const { headline, rows } = overview;
    const { crashed = [], zones = [] } = headlineFailure(overview) ?? {};
    const { faults = [] } = headline.explanation?.trigger ?? {};
    const named = faults.every(({ kind }) => kind === 'crash' || kind === 'outage') ? faults.flatMap(({ names }) => names) : [];
    const drawn = [...crashed, ...zones];
    if (named.some((name) => !drawn.includes(name))) return `${headline.text}, but the picture fails ${drawn}`;
    if (!map || !['breaks', 'at-risk'].includes(headline.verdict)) return [];
    const diagram = diagramOf(map);
    const failure = findFailureBeyondMap(overview, map);
    const selection = selectionOf(map, openingFailure(overview, map));
    const result = addVerdicts(overview, map, selection, resultOf(map, selection));
    const story = failure ? tellHeadline(overview, map, diagram, failure) : predictedStory(overview, map, diagram, selection, result);
    const box = diagram.boxes.find(({ component }) => component === rows.find(({ id }) => id === headline.row)?.component);
    const track = box && story.tracks[box.id];
    return track?.every(({ tone, text }) => tone === 'ok' || !text) ? `${headline.text}, but its card says ${track.at(-1)?.text}` : [];
  });
}

const shipped = ['examples/kafka-acks.dsys', ...shippedFiles.filter((_, at) => !isSample || at % 20 === 0)];

test.each([...listFiles('test/output/words/inputs', '.dsys'), ...new Set(shipped)])('in %s', (path) => {
  expect(listContradictions(path, readWithErrors(path))).toEqual([]);
});

test('if the table needs fewer crashes than the finding', () => {
  const text = 'system S { node v[120]  link tree(v)  faults F { crash 2 of v[1..119] }  requires connected_share >= 90% }';
  expect(listContradictions('tree.dsys', text)).toEqual([]);
});

test('in generated systems', () => {
  const texts = fc.sample(drafts, casesOf(600)).map((design) => textOf(design));
  expect(texts.flatMap((text) => listContradictions('generated.dsys', text))).toEqual([]);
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
