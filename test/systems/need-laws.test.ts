// A need is judged from the node that has it, a deployment answers for its needs, and `own` is only a shorter way to write them.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { answersTo } from '../../src/analysis/services/what-if-answers.ts';
import { mappedOverview } from '../../src/pipeline/mapped-overview.ts';
import { summaryOf } from '../../src/pipeline/summary.ts';
import { check } from '../analysis/engine/commands.ts';
import { fileWith, resultsOf } from '../support/replays.ts';
import { casesOf } from '../support/tries.ts';
import { leavesOf, named, withLines } from './design.ts';
import { type Dice, drawnBy } from './dice.ts';
import { textOf } from './print.ts';
import { subsets } from './reference/disasters.ts';
import { listOwned } from './reference/tiers.ts';
import { drafts } from './systems.ts';
import { type Lost, tiers } from './tiers.ts';

function judge(text: string) {
  const { report, errors } = check(text);
  if (errors.some(({ outcomes }) => outcomes?.includes('stops'))) return 'stops';
  const gaps = summaryOf(report, { scenarios: 'apart' }).map(({ gap }) => gap?.name);
  return gaps.includes('service-stop') ? 'open' : 'stays up';
}

test('`check` says that firewalled tiers stop exactly if a brute force does', async () => {
  const verdicts = new Set<string>();
  await fc.assert(
    fc.property(tiers, ({ text, losses, isUp }) => {
      const verdict = losses.every(isUp) ? 'stays up' : 'stops';
      verdicts.add(verdict);
      expect(judge(text)).toBe(verdict);
    }),
    casesOf(400),
  );
  expect(verdicts.size).toBe(2);
});

test('the what-if agrees with the brute force on any two crashes', async () => {
  await fc.assert(
    fc.property(tiers, ({ text, nodes, isUp }) => {
      const { report, checked, system } = check(text);
      const map = JSON.parse(JSON.stringify(mappedOverview(report, checked, { mostDowntimes: 0 }).map));
      const isDown = (crashed: readonly string[]) =>
        answersTo(map, { nodes: crashed.map((name) => named(system.nodes, name)!.index) })[0]!.text.startsWith('down');
      expect(subsets(Object.values(nodes).flat(), 2).filter((crashed) => isDown(crashed) === isUp(crashed))).toEqual([]);
    }),
    casesOf(100),
  );
});

test('runs agree with the brute force', async () => {
  const inject = (lost: Lost) => lost.map((each) => `at 1s ${typeof each === 'string' ? `crash(${each})` : `cut(${each.join()})`}`);
  await fc.assert(
    fc.property(tiers, ({ text, losses, isUp }) => {
      fc.pre(isUp([]));
      const tried = [...losses.filter(isUp).slice(-3), ...losses.filter((lost) => !isUp(lost)).slice(-3)];
      const scenarios = tried.map(
        (lost, at) => `scenario Case${at} (duration: 5s, seeds: 1) { ${inject(lost).join('  ')}  expect downtime(Site) <= 1s }`,
      );
      const results = resultsOf(fileWith(text.replace(/\}$/, `${scenarios.join('\n')}\n}`)).systems[0]!);
      expect(results.map(({ verdicts }) => verdicts.every(({ passed }) => passed))).toEqual(tried.map(isUp));
    }),
    casesOf(150),
  );
});

test('a service that only needs a deployment changes no exit code', async () => {
  const withoutServices = drafts.map((drawn) => {
    const isKept = ({ name }: { name: string }) => !named(drawn.services, name);
    const design = withLines(drawn, (lines) => lines.filter(({ need }) => leavesOf(need).every(isKept)));
    const scenery = design.scenery.filter(({ text }) => !/requires|service|accept/.test(text));
    return { ...design, services: [], traffic: [], accepts: [], scenery };
  });
  await fc.assert(
    fc.property(withoutServices, (design) => {
      fc.pre(design.deployments.length > 0 && design.dependencies.length > 0);
      const text = textOf(design);
      const { errors } = check(text);
      fc.pre(errors.every(({ code }) => code >= 'DS2100'));
      for (const { name } of design.deployments) {
        const served = text.replace(/\}$/, `  service Probe { needs ${name} }\n}`);
        expect(check(served).errors.length > 0, served).toBe(errors.length > 0);
      }
    }),
    casesOf(400),
  );
});

/** A chain whose validators have their own signers, and the same with a group for each validator. */
function drawChain(dice: Dice) {
  const stakes = dice.times(2, 5, () => dice.pick([1, 1, 2, 3, 7]));
  const signers = dice.times(1, 8, (at) => `signer[${at}]`);
  const names = stakes.map((_, at) => `v${at}`);
  const need = dice.pick(['@', 'majority(@)', 'atleast(1, @)', '@ or Kms', 'failover(@, Kms, after: 3s)']);
  const line = `${dice.pick(['needs', 'needs', 'needs', 'verifies', 'leader needs', 'starts_after'])} ${need}`;
  const budgets = dice.several(
    ['crash 1 of signer', 'crash 2 of nodes', 'outage 1 of [Kms]', 'byzantine 1 of signer', 'cut 1 of nodes'],
    2,
  );
  const rest = `node signer[${signers.length}] (forwards: false)  external Kms  faults Some { ${budgets.slice(dice.between(0, 1)).join('  ')} }
  ${dice.pick(['', 'service Api { needs CometBFT }', 'service Api { needs CometBFT  survives Some with (rto: 10s) }'])}`;
  const isLinked = dice.chance(40);
  const write = (members: string, lines: readonly string[]) =>
    `import CometBFT from "dsys/products"\nsystem Chain {\n${lines.join('\n')}\n${rest}\n${isLinked ? `link mesh(${members})` : ''}\nrun CometBFT on ${members}\n}`;
  const declare = (head: string, name: string, stake: unknown, owned: string) =>
    `node ${head} (stake: ${stake})  dependencies of ${name} { ${line.replace('@', owned)} }  ${isLinked ? `link ${name} -- ${owned}` : ''}`;
  const apart = names.map((name, at) => declare(`${name}[1]`, name, stakes[at], `(signer & {${listOwned(names, name, signers)}})`));
  return { text: write('v', [declare(`v[${names.length}]`, 'v', `[${stakes}]`, 'own(signer)')]), apart: write(names.join(' + '), apart) };
}

test('`own` gives the same verdicts as one group for each node', async () => {
  const listVerdicts = (text: string) => [judge(text), ...check(text).errors.map(({ code, outcomes }) => `${code} ${outcomes}`)];
  await fc.assert(
    fc.property(drawnBy(drawChain), ({ text, apart }) => {
      expect(listVerdicts(text), apart).toEqual(listVerdicts(apart));
    }),
    casesOf(300),
  );
});

function drawStakes(dice: Dice) {
  const stakes = dice.times(3, 5, () => dice.between(1, 9));
  const names = stakes.map((_, at) => `v[${at}]`);
  const signers = dice.times(3, 9, (at) => `signer[${at}]`);
  const targets = dice.pick(['signer', 'signer', 'v + signer', 'v[0] + signer']);
  const count = dice.between(1, 4);
  const text = `import CometBFT from "dsys/products"
system Chain {
  node v[${stakes.length}] (stake: [${stakes}])  node signer[${signers.length}]
  dependencies of v { needs majority(own(signer)) }
  faults Some { crash ${count} of ${targets} }
  run CometBFT on v
}`;
  const sum = (some: readonly number[]) => some.reduce((a, b) => a + b, 0);
  const isLive = (crashed: readonly string[]) => {
    const signs = (name: string) => {
      const owned = listOwned(names, name, signers);
      return !crashed.includes(name) && 2 * owned.filter((signer) => !crashed.includes(signer)).length > owned.length;
    };
    return 3 * sum(stakes.filter((_, at) => signs(names[at]!))) > 2 * sum(stakes);
  };
  const fallible = [...names.filter((name) => targets.startsWith('v ') || targets.startsWith(name)), ...signers];
  return { text, verdict: subsets(fallible, count).every(isLive) ? 'stays up' : 'stops' };
}

test('validators with unequal stakes and their own signers stop exactly if a brute force does', async () => {
  await fc.assert(
    fc.property(drawnBy(drawStakes), ({ text, verdict }) => {
      expect(judge(text)).toBe(verdict);
    }),
    casesOf(400),
  );
});

test('a service hides no stop of a deployment that only a `dependencies` line can do without', () => {
  const text = `protocol P { quorum Any = atleast(1, members)  requires liveness available(Any) }
    system S {
      node keys[2]  node disk  node db[2]  external Vault
      run P as Keys on keys  run P as Db on db
      faults One { crash 1 of nodes }
      dependencies of keys { needs disk }
      dependencies of db { needs Keys or Vault }
      service Shop { needs Db }
    }`;
  expect(check(text).errors).toMatchObject([{ code: 'DS3901', deployment: 'Keys' }]);
});
