// Each protocol with proposers says whose turns fail, and blames nobody else.
import { describe, expect, test } from 'vitest';
import { judge } from '../support/promises.ts';
import { playTurns } from '../support/turns.ts';

const files: Readonly<Record<string, string>> = {
  Tendermint: 'consensus/tendermint',
  Qbft: 'consensus/qbft',
  Pbft: 'consensus/pbft',
  HotStuff: 'consensus/hotstuff',
  Jolteon: 'consensus/jolteon',
  Minimmit: 'consensus/minimmit',
  Mysticeti: 'consensus/mysticeti',
  ProofOfAuthority: 'ledger/proof_of_authority',
  ProofOfStake: 'ledger/proof_of_stake',
  DelegatedProofOfStake: 'ledger/delegated_proof_of_stake',
};

const chain = (run: string, lines: string, size = 6) => {
  const name = /\w+/.exec(run)![0];
  return `import ${name} from "dsys/${files[name]}"\nsystem S {\nnode v[${size}]\nrun ${run} as chain on v\n${lines}\n}`;
};
const scenario = (seconds: number, ...lines: string[]) => `scenario X (duration: ${seconds}s, seeds: 1) {\n${lines.join('\n')}\n}`;
const calls = (rate: number) => `workload w on v[0] { call Submit(command: unique) to v[0] with (rate: ${rate}/s, timeout: 10s) }`;
const namesOf = (fact: { members: readonly { name: string }[] } | undefined) => fact?.members.map(({ name }) => name) ?? [];

describe.each([
  ['Tendermint', 40, 1],
  ['Qbft', 30, 1],
  ['HotStuff', 30, 2],
  ['Jolteon', 20, 2],
  ['Minimmit', 15, 1],
  ['Mysticeti', 6, 1],
  ['ProofOfAuthority(period: 3s)', 120, 6],
  ['ProofOfStake(slot: 1s)', 80, 1],
  ['DelegatedProofOfStake(slot: 1s, seats: 6)', 40, 1],
])('%s', (run, seconds, mostBlamed) => {
  test('misses no turn without faults', () => {
    expect(playTurns(chain(run, scenario(seconds, 'expect success(Led) == 100%'))).marks).toEqual(['holds']);
  });

  // A leader that collects votes takes its predecessor's block with it, and a signer that steps in forfeits its own turn.
  test('misses all turns of a crashed member', () => {
    const { shares, find } = playTurns(chain(run, scenario(seconds, 'crash(v[2])', 'expect success(Led) >= 1% on v[2]')));
    expect(shares).toEqual([0]);
    expect(namesOf(find('missed-turns', 'Led'))).toContain('v[2]');
    expect(namesOf(find('missed-turns', 'Led')).length).toBeLessThanOrEqual(mostBlamed);
  });
});

test('only the primary of Pbft has turns, and it misses the one in which it is replaced', () => {
  const lines = ['at 3s crash(v[0])', ...[0, 1, 2].map((at) => `expect success(Led) == 100% on v[${at}]`)];
  const workload = 'workload w on v[3] { call Submit(command: unique) to v[3] with (rate: 5/s, timeout: 10s) }';
  expect(playTurns(chain('Pbft', `${workload}\n${scenario(15, ...lines)}`, 4)).marks).toEqual(['breaks', 'holds', 'open']);
});

test.each([
  ['Tendermint', 30, 1],
  ['Qbft', 30, 1],
  ['HotStuff', 10, 40],
  ['Jolteon(batch_delay: 10ms)', 8, 100],
  ['Minimmit(batch_delay: 10ms)', 8, 100],
])('a missed goal for latency names the far leader of %s, and not its neighbors', (run, seconds, rate) => {
  const links = 'link mesh(v) with (latency: 20ms)\nchannel v[3] -- v with (latency: 200ms)';
  const { find } = playTurns(chain(run, `${links}\n${calls(rate)}\n${scenario(seconds, 'expect p50(latency(Submit)) <= 1ms')}`));
  expect(namesOf(find('slow-turns'))).toEqual(['v[3]']);
});

test.each([
  ['300ms', []],
  ['700ms', ['v[3]']],
])('a validator that is %s away signs if its precommit comes within the pause', (latency, missing) => {
  const lines = `link mesh(v) with (latency: 5ms)\nchannel v[3] -- v with (latency: ${latency})`;
  const { find } = playTurns(chain('Tendermint', `${lines}\n${scenario(40, 'expect success(Signed) >= 95%')}`));
  expect(namesOf(find('missed-turns', 'Signed'))).toEqual(missing);
});

describe('the clocks of Qbft', () => {
  const skewed = (nodes: string, offset: string) =>
    playTurns(chain('Qbft', scenario(40, `at 5s skew(${nodes}, offset: ${offset})`, 'expect success(Led) >= 95%'), 4));

  test('halt the chain if two of four are behind', () => {
    const { outcome, find } = skewed('v[0..1]', '-10min');
    expect(outcome?.kind).toBe('turns-halt');
    expect(find('wrong-clocks')).toMatchObject({ names: ['v[0]', 'v[1]'], offset: -600e9 });
  });

  test.each(['10min', '-10min', '3s'])('cost only its own turns if one is off by %s', (offset) => {
    expect(namesOf(skewed('v[1]', offset).find('missed-turns'))).toEqual(['v[1]']);
  });

  test.each(['400ms', '-400ms'])('can be off by %s', (offset) => {
    expect(skewed('v[0..1]', offset).shares).toEqual([1]);
  });

  test.each([
    ['skew 2 of v with (offset: 10min)', 'breaks'],
    ['skew 1 of v with (offset: 10min)', 'holds'],
    ['skew 2 of v with (offset: 500ms)', 'holds'],
  ])('are judged under `%s`', async (budget, mark) => {
    expect((await judge(chain('Qbft', `faults Clocks { ${budget} }`, 4))).mark).toBe(mark);
  });

  test.each([
    ['5s', 'breaks'],
    ['200ms', 'holds'],
  ])('are no excuse for missed turns if they stay off by %s', async (offset, mark) => {
    const lines = `faults Clocks { skew 1 of v[3] with (offset: ${offset}) }\nrequires success(Led) >= 90% on v[3]`;
    expect((await judge(chain('Qbft', lines, 4))).mark).toBe(mark);
  });
});

describe.each(['Tendermint', 'Qbft'])('the `replay` of %s', (name) => {
  const lastMiss = (replay: string) => {
    const text = chain(`${name}(replay: ${replay})`, scenario(150, 'at 10s crash(v[2], for: 40s)', 'expect success(Led) >= 1%'), 7);
    return playTurns(text).find('missed-turns', 'Led')!.members[0]!.missed.at(-1)!.to / 1e9;
  };

  test('keeps a restarted validator from its turns for a while', () => {
    expect(lastMiss('10ms')).toBeLessThan(60);
    expect(lastMiss('600ms')).toBeGreaterThan(65);
    expect(lastMiss('600ms')).toBeLessThan(110);
  });

  test('is a risk once it reaches the pause between blocks', async () => {
    const { errors } = await judge(chain(`${name}(replay: 1s)`, 'faults Restart { crash 1 of v with (for: 10s) }'));
    expect(errors.map(({ code }) => code)).toEqual(['DS3014']);
  });
});
