import { describe, expect, test } from 'vitest';
import { importedChain, tenSteps } from './cases.ts';
import { checked } from './support.ts';

const chain = (stakes: string, faults: string, change: string, more = '', run = 'CometBFT') => `import ${run} from "dsys/products"
system Chain {
  node v[${stakes.includes('[') ? stakes.split(',').length : 4}] ${stakes && `(stake: ${stakes})`}
  ${more}
  ${faults && `faults F { ${faults} }`}
  run ${run} on v
  change C {
    ${change}
  }
}`;
const crash = 'crash 1 of v';
const seven = '[20, 15, 15, 15, 15, 10, 10]';
const two = 'domain provider north = v[0] + v[5]  domain provider south = v[1..2]';
const four = `${two}  domain provider east = v[3..4]  domain provider west = v[6]`;
const hosted = (change: string, faults = 'outage any provider') => checked(chain(seven, faults, change, four));
const helps = ({ findings }: ReturnType<typeof checked>) => findings.flatMap(({ help }) => help ?? []);

describe('the usual changes', () => {
  test('a Besu validator is replaced through a learner', () => {
    const { verdict, steps } = checked(chain('', 'byzantine 1 of v', 'node fresh  goal v[0..2] + fresh', '', 'BesuQbft'));
    expect(steps).toEqual(['add fresh as learner', 'promote fresh', 'remove v[3]']);
    expect(verdict.isSafe).toBe(true);
    expect(verdict.steps[1]?.instructions.join()).toMatch(/qbft_proposeValidatorVote.*true/);
    expect(verdict.steps[2]?.instructions.join()).toMatch(/qbft_proposeValidatorVote.*false/);
  });

  test('a newcomer brings too much stake', () => {
    const result = checked(chain('10', crash, 'node whale (stake: 25)  add whale'));
    expect(result.verdict.headline).toContain('stops if `whale` crashes');
    expect(helps(result)).toEqual([expect.stringMatching(/largest stake of `whale` .* is 19, if it catches up first/)]);
  });

  test("a provider's share grows when a validator leaves", () => {
    const result = checked(chain(seven, 'outage 1 of [north, south]', 'remove v[3]', two));
    expect(result.verdict.headline).toContain('stops if provider `north` fails');
    expect(helps(result)).toEqual([expect.stringMatching(/smallest stake of `v\[3\]` .* is 6/)]);
  });

  test('the target of a move inherits the stake', () => {
    const { verdict } = checked(chain('[30, 30, 20, 20]', crash, 'node fresh  move v[3] to fresh'));
    expect(verdict.isSafe).toBe(true);
    expect(verdict.steps[1]?.instructions.join()).toContain('`20`');
    expect(verdict.steps[1]?.verify).toContain('`16.7%`');
  });

  test('the checklist gives a share of the voting power, whatever the unit of the stakes', () => {
    for (const unit of [1, 1_000_000]) {
      const { verdict } = checked(chain(`${25 * unit}`, crash, `set stake = ${30 * unit} on v[0]`));
      expect(verdict.steps[0]?.verify).toContain('`28.6%`');
    }
  });

  test('the checklist guards against jailing, and against a candidate that fills the set', () => {
    const instructions = (step: string): readonly string[] => checked(chain('25', '', step)).verdict.steps[0]?.instructions ?? [];
    const lowering = instructions('set stake = 20 on v[0]');
    const guard = lowering.findIndex((line) => line.includes('`min_self_delegation`'));
    expect(lowering.findIndex((line) => line.includes('tx staking unbond'))).toBeGreaterThan(guard);
    expect(guard).toBeGreaterThanOrEqual(0);
    expect(instructions('remove v[0]')[0]).toContain('candidate');
  });

  test('a delegation is too large', () => {
    const result = checked(chain('10', crash, 'set stake = 30 on v[0]'));
    expect(result.verdict.headline).toMatch(/stops if `v\[0\]` crashes.*30 of 60/);
    expect(helps(result)).toEqual([expect.stringMatching(/largest stake of `v\[0\]` .* is 14\./)]);
    expect(result.findings[0]?.fixes?.[0]?.edits[0]?.text).toBe('14');
  });

  test('stakes that are shares get a limit in hundredths', () => {
    expect(helps(checked(chain('25%', crash, 'set stake = 50% on v[0]')))).toEqual([expect.stringContaining('is 0.37.')]);
  });

  test('a goal with too large a stake', () => {
    expect(helps(checked(chain('10', crash, 'node whale (stake: 25)  goal v + whale')))).toEqual([expect.stringContaining('is 19.')]);
  });

  test('an imported set', () => {
    expect(checked(importedChain(tenSteps(600_000))).verdict).toMatchObject({ isSafe: true, steps: { length: 10 } });
    expect(helps(checked(importedChain(tenSteps(9_000_000))))).toEqual([expect.stringContaining('largest stake of `validator[0]`')]);
  });

  test('the advice for several exposed steps is given once', () => {
    const exposed = checked(`import Etcd from "dsys/products"
      system S { zone a, b, c  node s[3] in [a, b, c]  faults F { outage any zone }  run Etcd on s
        change C { node x[2] in [b, c]  move s[1] to x[0]  move s[2] to x[1] } }`);
    expect(helps(exposed).map((help) => help.includes('No order of these nodes is safe'))).toEqual([true, false]);
  });
});

describe("a step needs the deployment's own quorum", () => {
  test('most validators are down, but most of the stake is up', () => {
    expect(checked(chain('[70, 10, 10, 5, 5]', '', 'down v[1..3]  remove v[1]'))).toMatchObject({ findings: [], steps: ['remove v[1]'] });
  });

  test.each([
    ['CometBFT', '[30, 30, 15, 25]', 'needs a stake of 47 to go on, and only 45 of 70 would be up'],
    ['BesuQbft', '[1, 1, 1, 1, 1, 1]', 'needs a quorum to go on, and only 3 of 5 voters would be up'],
  ])('a majority is too little for %s', (run, stakes, text) => {
    const down = run === 'CometBFT' ? 'v[3]' : 'v[3..4]';
    const { findings } = checked(chain(stakes, '', `down ${down}  remove v[0] accept downtime because "Brief."`, '', run));
    expect(findings).toMatchObject([{ code: 'DS3953', message: expect.stringContaining(text) }]);
  });
});

describe('a new voter without a stake', () => {
  test.each(['node fresh  add fresh', 'node fresh  goal v + fresh'])('is named where stakes differ: %s', (change) => {
    const { verdict } = checked(chain(seven, crash, change));
    expect(verdict).toMatchObject({ isSafe: 'undecided', notChecked: [expect.stringContaining('`fresh` has no stake')] });
  });

  test('gets the one that all have', () => {
    const { verdict } = checked(chain('10', crash, 'node fresh  goal v[0..2] + fresh'));
    expect(verdict).toMatchObject({ isSafe: true, assumed: expect.arrayContaining(['`fresh` gets a stake of 10']) });
  });

  test('needs none where heads count', () => {
    expect(checked(chain(seven, crash, 'node fresh  goal v + fresh', '', 'BesuQbft')).verdict.isSafe).toBe(true);
  });
});

describe('the provider of a new node', () => {
  test.each([
    ['domain provider west = fresh', true],
    ['domain provider north = fresh', false],
    ['domain north = north + fresh', false],
    ['domain provider other = fresh', true],
    ['', 'undecided'],
  ])('%s', (line, isSafe) => expect(hosted(`node fresh  ${line}  move v[3] to fresh`).verdict.isSafe).toBe(isSafe));

  test.each(['outage any provider', 'byzantine any provider', 'outage any domain', 'outage 1 of [north, south, east, west]'])(
    'can fail if it is new too: %s',
    (faults) => {
      const change = 'node x[2] (stake: 30)  domain provider other = x  add x as learner  promote x';
      expect(hosted(change, faults).verdict.headline).toContain('`other`');
    },
  );

  test('is said to be missing', () => {
    expect(hosted('node fresh  move v[3] to fresh').verdict.notChecked).toEqual([
      expect.stringContaining('`fresh`, which has no provider'),
    ]);
    expect(hosted('node fresh  move v[3] to fresh', crash).verdict.assumed).toContain('`fresh` has no provider');
  });

  test('is not that of the last member', () => {
    const text = chain(seven, 'outage any provider', 'node fresh (stake: 1)  add fresh', 'domain provider last = v[v.size - 1]');
    expect(checked(text).verdict.assumed).toContain('`fresh` has no provider');
  });
});

test.each([
  ['set stake = 30', 'set stake = 30 on v[0]'],
  ['set stake = 30% on v[0]', '30% of their sum is 30'],
  ['set stake = -1 on v[0]', 'must be 0 or more'],
  ['set power = 3 on v[0]', 'set stake = NUMBER on v[0]'],
  ['set v[0].stake = 30', 'set stake = 30 on v[0]'],
  ['set stake of v[0] to 30', 'set stake = 30 on v[0]'],
  ['set stake 30 on v[0]', 'set stake = 30 on v[0]'],
  ['set stake += 30 on v[0]', 'set stake = weight(v[0]) + 30 on v[0]'],
  ['delegate 30 to v[0]', 'set stake = weight(v[0]) + 30 on v[0]'],
  ['node x\n replace v[0] with x', 'move v[0] to x'],
  ['move v[0] to newcomer', 'Add `node newcomer`'],
  ['add newcomer (stake: 3)', 'node newcomer (stake: 3)'],
  ['add node x (stake: 3, provider: north)', 'domain provider north = x'],
  ['node x  set stake = 3 on x  add x', '(stake: 3)'],
  ['domain provider north = v[1]  restart v[0]', 'move v[1] to fresh'],
  ['node x  domain operator north = x  add x', 'domain provider north = x'],
])('the error for `%s` shows the right line', (change, line) => {
  const errors = hosted(change).report.findings.filter(({ severity }) => severity === 'error');
  expect(errors.map(({ message, help }) => `${message} ${help}`)).toEqual([expect.stringContaining(line)]);
});

test('a stake is no step where heads count', () => {
  expect(checked(chain('', crash, 'set stake = 3 on v[0]', '', 'BesuQbft')).findings).toMatchObject([{ code: 'DS3953' }]);
});

test('a product needs no line for the step that sets a stake', () => {
  const product = 'product Own() { version "1"  runs Tendermint()  step restart with (run: ["Restart it."], verify: "It signs.") }';
  const text = chain('10', crash, 'set stake = 14 on v[0]', '', 'Own');
  const { verdict } = checked(text.replace(/^.*/, `import Tendermint from "dsys/consensus/tendermint"\n${product}`));
  expect(verdict).toMatchObject({ isSafe: true, steps: [{ instructions: ['Change the stake of `v[0]` to `14`.'] }] });
});

test.each([0, 1, 6])('a safe order is found whichever member leaves: v[%i]', (leaving) => {
  const text = chain(seven, crash, `down v[3]  node fresh  add fresh  remove v[${leaving}]`, '', 'BesuQbft');
  const { findings } = checked(text);
  expect(findings[0]?.help).toContain(`\`add fresh as learner\`, \`promote fresh\`, \`remove v[${leaving}]\``);
  const labeled = findings[0]?.explanation?.trigger.lines?.map(({ span }) => text.slice(span.start, span.end));
  expect(labeled).toEqual([crash]);
});
