/*
 * The examples and library tests of each release, against today's code. Their release reported no error in them and passed all
 * their scenarios, so every error and every failing scenario is a difference, which differences.ts must list with its reason.
 */
import { describe, expect, test } from 'vitest';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import type { ScenarioCode, SystemCode } from '../../src/language/model/system-code.ts';
import { type CheckReport, defaultLimits } from '../../src/pipeline/api.ts';
import { checkSystem, ownFindings, reportOf, soundSystems, unchecked } from '../../src/pipeline/check.ts';
import { foundBreak, isSearchable, listSearchSchedules } from '../../src/pipeline/search.ts';
import { runExplorations } from '../../src/tools/explorer/workers/explore.ts';
import { library } from '../support/library.ts';
import { runScenarios } from '../support/run-scenarios.ts';
import { problemsOf } from '../support/scenario-problems.ts';
import { isSoak } from '../support/tries.ts';
import { type Difference, differences } from './differences.ts';
import { formerDefaults, withFormerDefaults } from './former-defaults.ts';
import { type ReleasedFile, releasedFiles, releasedText, releases } from './releases.ts';
import { alreadyCovered, currentText, isRepeatedLater, repeatedSystems } from './repetitions.ts';

const workspace = new Workspace({
  readText(uri) {
    const [, release = '', path = ''] = /^file:\/\/\/(\w+)\/(.*)$/.exec(uri) ?? [];
    return releasedText(release, path);
  },
  library,
});

/** Quick fixes change no answer, so only the soak searches for them. */
function check({ release, path }: ReleasedFile, text: string, skipped: ReadonlySet<string> = new Set()): CheckReport {
  const uri = `file:///${release}/${path}`;
  workspace.setText(uri, text);
  const file = workspace.check(uri);
  const wanted = soundSystems(file).filter(({ name }) => !skipped.has(name));
  const systems = file.systems.map((code) => (wanted.includes(code) ? checkSystem(code, { fixes: isSoak }) : unchecked(code)));
  return reportOf(uri, text, ownFindings(file), systems);
}

/** What went wrong, by the name that differences.ts has for it: `System DS3006` for an error, `System.Scenario` for a scenario. */
type Problems = Map<string, string>;

function errorsOf({ findings, systems }: CheckReport): Problems {
  const errors = findings.filter(({ severity }) => severity === 'error');
  return new Map(
    errors.map(({ code, span, message }) => {
      const system = systems.find((each) => each.code.span.start <= span.start && span.end <= each.code.span.end);
      return [system ? `${system.code.name} ${code}` : code, message];
    }),
  );
}

function failuresOf(file: ReleasedFile, report: CheckReport, isWanted: (name: string) => boolean): Problems {
  // Later releases searched message orders in their examples only, so the answer to a search of their library tests isn't known.
  const hasKnownSearch = file.release === 'c14a328' || file.path.startsWith('examples/');
  const failures: Problems = new Map();
  for (const { code, system } of report.systems) {
    const note = (name: string, problems: () => readonly string[]): void => {
      const key = `${code.name}.${name}`;
      const found = isWanted(key) ? problems() : [];
      if (found.length > 0) failures.set(key, found.join('; '));
    };
    for (const scenario of code.scenarios) {
      const seeds = system?.scenarios.find(({ name }) => name === scenario.name)?.seeds ?? 1;
      note(scenario.name, () => {
        const problems = problemsOf(code, scenario.name, seeds);
        return problems.length === 0 && hasKnownSearch ? searchProblems(code, scenario) : problems;
      });
    }
    for (const { name } of code.explorations) note(name, () => explorationProblems(code, name));
  }
  return failures;
}

/** The search of message orders that `dsys test` adds, with one run of each schedule: five would take most of this file's time. */
function searchProblems(code: SystemCode, scenario: ScenarioCode): string[] {
  if (!isSearchable(code, scenario)) return [];
  const request = { code, scenarios: [scenario.name], seed: null, runs: 1, trace: false, constants: {} };
  return listSearchSchedules(code, scenario)
    .flatMap((schedule) => runScenarios({ ...request, schedule, safetyOnly: true, limits: defaultLimits }).results)
    .filter(foundBreak)
    .flatMap(({ findings }) => findings.map(({ message }) => `in a search: ${message}`));
}

function explorationProblems(code: SystemCode, name: string): string[] {
  const { results, findings } = runExplorations({ code, scenarios: [name], constants: {} });
  const messages = [...findings, ...results.flatMap((result) => result.findings)].map(({ message }) => message);
  return results.length > 0 && results.every(({ passed }) => passed) ? [] : ['not passed', ...messages];
}

function vanishedNumbers(numbers: ReleasedFile['numbers'], { systems }: CheckReport): string[] {
  const cards = systems.flatMap(({ code, cards }) => cards.map((card) => ({ system: code.name, card })));
  return numbers.flatMap(({ system, protocol, faultModel, keys }) => {
    const at = cards.findIndex((each) => each.system === system && each.card.protocol === protocol && each.card.faultModel === faultModel);
    const now = at < 0 ? {} : cards.splice(at, 1)[0]!.card.numbers;
    return keys.filter((key) => !(key in now)).map((key) => `${system} ${protocol} ${faultModel}: ${key}`);
  });
}

function differencesOf({ release, path }: ReleasedFile): Difference[] {
  return differences.filter((difference) => difference.release === release && path in difference.files);
}

function listedFor(file: ReleasedFile, cause?: Difference['cause']): string[] {
  return differencesOf(file).flatMap((difference) => (cause && difference.cause !== cause ? [] : (difference.files[file.path] ?? [])));
}

/** The file after following the changelog's advice on defaults. */
function withAdvice(file: ReleasedFile): string {
  return withFormerDefaults(differencesOf(file).reduce((text, { edit }) => (edit ? text.replace(edit.from, edit.to) : text), file.text));
}

/**
 * Other tests check today's files, but don't know which numbers a release reported. So for each key of each protocol, the
 * latest system that has it is checked here, even if it is repeated.
 */
function sampleNumbers(): Map<ReleasedFile, Set<string>> {
  const seen = new Set<string>();
  const samples = new Map<ReleasedFile, Set<string>>();
  for (const file of releasedFiles.toReversed()) {
    const systems = new Set<string>();
    for (const { system, protocol, keys } of file.numbers) {
      const unseen = keys.map((key) => `${protocol} ${key}`).filter((each) => !seen.has(each));
      for (const each of unseen) seen.add(each);
      if (unseen.length > 0) systems.add(system);
    }
    if (systems.size > 0) samples.set(file, systems);
  }
  return samples;
}

const numberSamples = sampleNumbers();

function skippedSystems(file: ReleasedFile): Set<string> {
  if (isSoak) return new Set();
  const listed = listedFor(file).map((name) => name.split(/[ .]/)[0]);
  const needed = [...listed, ...(numberSamples.get(file) ?? [])];
  return new Set([...repeatedSystems(file)].filter((name) => !needed.includes(name)));
}

describe('the specifications of earlier releases give the same answers, or a listed difference', () => {
  const files = releasedFiles.filter((file) => isSoak || listedFor(file).length > 0 || numberSamples.has(file) || !isRepeatedLater(file));
  for (const file of files) {
    test(`${file.release} ${file.path}`, () => {
      const listed = listedFor(file);
      const skipped = skippedSystems(file);
      const report = check(file, file.text, skipped);
      const covered = alreadyCovered(file);
      // A scenario of the latest release runs here as soon as today's file changes it. Older ones run if listed, or in the soak.
      const runsAll = isSoak || file.release === releases.at(-1)?.commit;
      const isWanted = (name: string): boolean => !covered.has(name) && (runsAll || listed.includes(name));
      const found = new Map([...errorsOf(report), ...failuresOf(file, report, isWanted)]);
      expect(
        [...found].filter(([name]) => !listed.includes(name)),
        'differences that are not listed',
      ).toEqual([]);
      expect(
        listed.filter((name) => !found.has(name)),
        'listed differences that no longer occur',
      ).toEqual([]);
      const numbers = file.numbers.filter(({ system }) => !skipped.has(system));
      expect(vanishedNumbers(numbers, report), 'keys of `deployments[].numbers` that are gone').toEqual([]);

      if (file.text === currentText(file.path)) {
        const all = report.systems.flatMap(({ code }) =>
          [...code.scenarios, ...code.explorations].map(({ name }) => `${code.name}.${name}`),
        );
        const importsFiles = /from "\./.test(file.text);
        if (!importsFiles) expect([...covered].sort(), 'an unchanged file is not run again').toEqual(all.sort());
      }

      const ofDefaults = listedFor(file, 'changed default');
      if (ofDefaults.length === 0) return;
      const restored = check(file, withAdvice(file));
      const left = new Map([...errorsOf(restored), ...failuresOf(file, restored, (name) => ofDefaults.includes(name))]);
      const corrected = listedFor(file, 'corrected result');
      expect(
        [...left].filter(([name]) => !corrected.includes(name)),
        'differences with the former defaults',
      ).toEqual([]);
    });
  }
});

test('each listed difference is in a released file', () => {
  const paths = differences.flatMap(({ release, files }) => Object.keys(files).map((path) => ({ release, path })));
  expect(paths.filter(({ release, path }) => releasedText(release, path) === undefined)).toEqual([]);
});

test("the changelog's former defaults are valid arguments", () => {
  expect(formerDefaults.size).toBeGreaterThan(0);
  for (const protocol of formerDefaults.keys()) {
    const file = releasedFiles.find(({ release, text }) => release === 'c14a328' && new RegExp(`^ *run ${protocol}\\b`, 'm').test(text))!;
    const uri = `file:///${file.release}/${file.path}`;
    workspace.setText(uri, withFormerDefaults(file.text));
    expect(workspace.check(uri).findings.filter(({ severity }) => severity === 'error')).toEqual([]);
  }
});
