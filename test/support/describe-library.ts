import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { risksOf } from '../../src/analysis/views/summary/risks.ts';
import type { SystemCode } from '../../src/language/model/system-code.ts';
import type { CheckedSystem } from '../../src/pipeline/api.ts';
import { runExplorations } from '../../src/tools/explorer/workers/explore.ts';
import { silentRoles } from './borders.ts';
import { checkedFile, library, libraryEntries, libraryParts, listOutside } from './library.ts';
import { headlineProblems, wronglyHidden } from './outcomes.ts';
import { showsLibraryFile } from './products.ts';
import { scenarioProblems } from './scenario-problems.ts';
import { allOf } from './tries.ts';

/*
 * Every protocol of the library, both ways. test/library-tests/FOLDER/NAME.dsys holds systems in which all requirements of
 * library/FOLDER/NAME.dsys hold, with scenarios whose every seed must keep its properties; and for each `requires` clause a
 * system in which it does not, with the finding, and the run that breaks what the clause protects.
 */

const root = fileURLToPath(new URL('../..', import.meta.url));

/** Labels that every protocol's documentation has, each at the beginning of a paragraph. */
const labels = ['Model', 'Guarantees', 'For', 'Not for', 'Messages'];
const partLabels = ['Sources', 'You add', 'Survives'];

/** The tests of all protocols of one folder of the library. */
export function describeLibrary(folder: string): void {
  const paths = library.list().filter((path) => path.startsWith(`${folder}/`));
  const tests = readdirSync(join(root, 'test/library-tests', folder)).map((name) => `${folder}/${name.replace('.dsys', '')}`);

  test(`every protocol of library/${folder} has its tests, and they have theirs`, () => {
    expect(tests.sort()).toEqual([...paths].sort());
  });

  test(`every protocol of library/${folder} is shown in an example`, () => {
    const examples = readdirSync(join(root, 'examples'))
      .filter((name) => name.endsWith('.dsys'))
      .map((name) => readFileSync(join(root, 'examples', name), 'utf8'));
    expect(paths.filter((path) => !examples.some((text) => showsLibraryFile(text, path)))).toEqual([]);
  });

  for (const path of allOf(paths).filter((each) => existsSync(join(root, `test/library-tests/${each}.dsys`)))) describeProtocol(path);
}

/** These runs end before the replicas have converged, and give no wrong answer. */
const onlyLate = ['broadcast/push_pull_gossip Push', 'replication/leaderless FourHours'];

function expectsBreak({ scenarios, explorations }: SystemCode): boolean {
  return [...scenarios, ...explorations].some(({ expectations }) =>
    expectations.some(({ expect: wanted }) => wanted.kind === 'violated' || (wanted.kind === 'history' && wanted.negated)),
  );
}

function isClean({ system, findings }: CheckedSystem): boolean {
  return system !== null && !findings.some(({ expected }) => expected) && risksOf(system).length === 0;
}

function describeProtocol(path: string): void {
  const report = checkedFile(`test/library-tests/${path}.dsys`);

  describe(path, () => {
    test('the checks find what is expected and nothing else', () => {
      const own = checkedFile(`library/${path}.dsys`).findings;
      const shown = [...own, ...report.findings].filter(({ severity }) => severity === 'error' || severity === 'warning');
      expect(shown.map(({ code, message }) => `${code}: ${message}`)).toEqual([]);
    });

    test('every headline is a plain sentence', () => {
      expect(report.findings.flatMap(headlineProblems)).toEqual([]);
    });

    test('accepting one outcome hides nothing else', () => {
      expect(report.systems.flatMap(wronglyHidden)).toEqual([]);
    });

    test('no system whose runs break a guarantee comes out clean', () => {
      const clean = report.systems.filter((each) => expectsBreak(each.code) && isClean(each)).map(({ code }) => `${path} ${code.name}`);
      expect(clean).toEqual(onlyLate.filter((name) => name.startsWith(`${path} `)));
    });

    for (const { protocol, outside } of libraryEntries(path, report)) {
      test(`${protocol.name}: doc comments tell its model, its guarantees, and what its parameters, operations and events are`, () => {
        const wanted = path.startsWith('consensus/') ? [...labels, 'Failed leader'] : labels;
        const missing = wanted.filter((label) => !new RegExp(`(^|\\n\\n)${label}: `).test(protocol.documentation));
        const { parameters, operations, events } = protocol;
        const bare = [...parameters, ...operations, ...events].filter(({ documentation }) => documentation === '');
        expect([...missing, ...bare.map(({ name }) => `/** … */ ${name}`)]).toEqual([]);
      });

      test(`${protocol.name}: what must happen in the end has more time if its waits are longer`, () => {
        const waits = protocol.parameters.filter(({ type }) => type.kind === 'Duration');
        const fixed = [...protocol.eventualities, ...protocol.responses].filter(
          ({ within }) => within?.kind === 'literal' && Number(within.value) > 1e6,
        );
        expect(waits.length > 0 ? fixed.map(({ name }) => name) : []).toEqual([]);
      });

      protocol.requirements.forEach(({ text }, clause) => {
        test(`${protocol.name}: a system is outside \`${text}\`, says what breaks, and breaks`, () => {
          const [system] = outside[clause] ?? [];
          const { documentation, scenarios } = system?.code ?? { documentation: 'no such system', scenarios: [] };
          expect(documentation).not.toMatch(/^(|no such system)$/);
          // What makes no sense cannot always be run; then it says so.
          if (!/\bno run\b/.test(documentation)) expect(scenarios.flatMap(({ expectations }) => expectations)).not.toEqual([]);
        });
      });
    }

    for (const part of libraryParts(path)) {
      test(`${part.name}: doc comments tell its sources, what it needs and survives, and what its parameters are`, () => {
        const missing = partLabels.filter((label) => !part.documentation.includes(`\n\n${label}: `));
        expect([...missing, ...part.parameters.flatMap(({ name, documentation }) => (documentation === '' ? name : []))]).toEqual([]);
      });

      test(`${part.name}: one system with a copy passes, and another breaks and says why`, () => {
        const outside = listOutside(part, report);
        const all = report.systems.filter(({ system }) => system?.copies?.some((copy) => copy.part === part.name));
        expect(outside).not.toEqual([]);
        expect(all.length).toBeGreaterThan(outside.length);
        expect(outside.filter(({ code }) => code.documentation === '')).toEqual([]);
      });
    }

    test('someone must be left to answer each call', () => {
      expect(report.systems.flatMap(({ system }) => (system ? silentRoles(system) : []))).toEqual([]);
    });

    for (const { code, system } of report.systems) {
      for (const { name } of code.explorations) {
        test(`${code.name}: ${name}`, () => {
          const { results, findings } = runExplorations({ code, scenarios: [name], constants: {} });
          expect([...findings, ...results.flatMap((result) => result.findings)].map(({ message }) => message)).toEqual([]);
          expect(results.map((result) => result.explored?.isProof)).toEqual([true]);
        });
      }
      for (const scenario of system?.scenarios ?? []) {
        test(`${code.name}: ${scenario.name}`, () => {
          expect(scenarioProblems(code, scenario)).toEqual([]);
        });
      }
    }
  });
}
