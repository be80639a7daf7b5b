/* Lies reach services as they reach protocols, in checks and in runs. */
import { expect, test } from 'vitest';
import { judgeBoth } from '../../support/both-judges.ts';
import { factsOf } from '../../support/told.ts';

const feed = (lines: string, faults = 'byzantine 1 of indexer', behavior = 'collude') =>
  judgeBoth(`node reporter[5] (capacity: 100/s)  node indexer[3] (capacity: 1000/s)
    faults Stale { ${faults} }
    ${lines}
    scenario Run under Stale (duration: 20s, seeds: 1) { at 5s byzantine(indexer[0], ${behavior}, for: 10s)  expect downtime(Rates) <= 1s }`);

const outcomesOf = ({ errors }: ReturnType<typeof feed>) =>
  errors
    .flatMap((error) => [error, ...(error.further ?? [])])
    .flatMap(({ explanation }) => (explanation?.outcome.kind === 'harmed' ? explanation.outcome.outcomes : []));

const calls = 'workload users { call Rates with (rate: 20/s, timeout: 1s) }';
const viaReporters = (line: string, own = 'needs') => `dependencies of reporter { ${line} }  service Rates { ${own} majority(reporter) }`;

test.each([
  viaReporters('needs atleast(1, indexer)'),
  `${viaReporters('needs atleast(1, indexer)')}  ${calls}`,
  'service Rates { needs atleast(1, indexer) }',
  `service Rates { needs serving(indexer) }  ${calls}`,
  `service Rates { needs serving(reporter, behind: indexer, hits: 50%) }  ${calls}`,
  'service Rates { verifies majority(reporter)  needs atleast(1, indexer) }',
  'service Rates { needs atleast(1, indexer)  survives Stale with (rto: 1h) }',
])('one Byzantine node makes a service wrong: %s', (lines) => {
  const judged = feed(lines);
  expect(outcomesOf(judged)).toContain('unsafe');
  expect(factsOf(judged.errors[0], 'deceived')[0]!.names).toContain('Rates');
  expect(judged.measure('Run')).toBeCloseTo(10e9, -9);
  expect(judged.replay()).toBe('harm');
});

test.each([
  viaReporters('verifies atleast(1, indexer)'),
  viaReporters('needs atleast(2, indexer)'),
  `${viaReporters('needs atleast(2, indexer)')}  ${calls}`,
  'service Rates { verifies atleast(1, indexer) }',
  `service Rates { verifies serving(indexer) }  ${calls}`,
  `service Rates { needs majority(indexer) }  ${calls}`,
  'service Rates { needs majority(reporter)  verifies atleast(1, indexer) }',
  'dependencies of reporter { needs own(indexer) }  service Rates { needs majority(reporter) }',
])('checked or compared answers stop the lie: %s', (lines) => {
  const { codes, gaps, measure } = feed(lines);
  expect(codes).toEqual([]);
  expect(gaps).not.toContain('service-fault');
  expect(measure('Run')).toBe(0);
});

test('a service that verifies deceived nodes stops, but is never wrong', () => {
  const judged = feed(viaReporters('needs atleast(1, indexer)', 'verifies'));
  expect(outcomesOf(judged)).toEqual(['stops']);
  expect(judged.measure('Run')).toBeCloseTo(10e9, -9);
});

test('so does one that verifies a misled service', () => {
  const judged = feed(
    'service Index { needs atleast(1, indexer) }  service Rates { verifies Index }  accept unsafe of Index because "It is a hint."  accept stops of Index because "It is rare."',
  );
  expect(judged.errors.map(({ service }) => service)).toEqual(['Rates']);
  expect(judged.measure('Run')).toBeCloseTo(10e9, -9);
});

test('an accepted stop does not accept wrong answers', () => {
  expect(outcomesOf(feed('service Rates { needs indexer[0] }  accept stops of Rates because "It is rare."'))).toEqual(['unsafe']);
});

test('a silent node deceives nobody', () => {
  expect(feed('service Rates { needs atleast(1, indexer) }', undefined, 'silent').measure('Run')).toBe(0);
});
