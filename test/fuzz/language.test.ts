import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatText } from '../../src/language/frontend/format/format.ts';
import { nodeLibrary } from '../../src/language/frontend/node-library.ts';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import { defaultLimits } from '../../src/pipeline/api.ts';
import { checkFile, soundSystems } from '../../src/pipeline/check.ts';
import { samples } from '../language/frontend/samples.ts';
import { readMap } from '../support/map-files.ts';
import { fuzz, mutatedBytes, place } from '../support/mutations.ts';
import { runScenarios } from '../support/run-scenarios.ts';
import { tries } from '../support/tries.ts';
import { callerSamples } from './caller-samples.ts';
import { mutatedTokens, tokensOf } from './mutated-tokens.ts';
import { networkSamples } from './network-samples.ts';
import { serviceSamples } from './service-samples.ts';
import { studySamples } from './study-samples.ts';

const uri = 'file:///a.dsys';
const texts = Object.values(samples);
const workspace = new Workspace({ readText: readMap, library: nodeLibrary(import.meta.url) });

/** Whether the text could be formatted. If so, only white space has changed, and a second pass changes nothing. */
function formatsInOnePass(text: string): boolean {
  const once = formatText(uri, text);
  if ('findings' in once) return false;
  expect(once.text.replace(/\s/g, '')).toBe(text.replace(/\s/g, ''));
  expect(formatText(uri, once.text)).toEqual(once);
  return true;
}

function checkAndFormat(text: string): void {
  workspace.setText(uri, text);
  const outside = checkFile(workspace, uri).findings.filter(
    ({ span }) => span.uri === uri && !(span.start >= 0 && span.start <= span.end && span.end <= text.length),
  );
  expect(outside).toEqual([]);
  formatsInOnePass(text);
}

describe('a mutated specification is checked and formatted without an exception', () => {
  it('bytes', async () => await fuzz(mutatedBytes(texts), 300, checkAndFormat));

  // Most of these texts still parse, so they reach the type checker and the checks.
  it('names, numbers and lines', async () => await fuzz(mutatedTokens(texts), 300, checkAndFormat));
});

describe.each(Object.entries(serviceSamples))('a mutated system with %s', (_, sample) => {
  it('starts from a text without syntax or type errors', () => {
    workspace.setText(uri, sample);
    expect(checkFile(workspace, uri).findings.filter(({ code }) => /^DS([01]|20)/.test(code))).toEqual([]);
  });
  it('bytes', async () => await fuzz(mutatedBytes([sample]), 200, checkAndFormat));
  it('names, numbers and lines', async () => await fuzz(mutatedTokens([sample]), 300, checkAndFormat));
});

describe.each(Object.entries({ ...networkSamples, ...callerSamples, ...studySamples }))('a mutated small file with %s', (_, sample) => {
  it('starts from a text without syntax or type errors', () => {
    workspace.setText(uri, sample);
    expect(checkFile(workspace, uri).findings.filter(({ code }) => /^DS([01]|20)/.test(code))).toEqual([]);
  });
  it('bytes', async () => await fuzz(mutatedBytes([sample]), 400, checkAndFormat));
  it('names, numbers and lines', async () => await fuzz(mutatedTokens([sample]), 200, checkAndFormat));
});

/** The number of runs. Two seeds give a figure its interval. */
function runBriefly(text: string): number {
  workspace.setText(uri, text);
  const limits = { ...defaultLimits, events: 5000, handlerSteps: 100_000 };
  const request = { scenarios: [], seed: null, runs: 2, trace: false, summary: true, constants: {}, limits };
  return soundSystems(workspace.check(uri)).flatMap((code) => runScenarios({ ...request, code }).results.flatMap(({ runs }) => runs))
    .length;
}

it.each(Object.entries(studySamples))('a mutated scenario with %s runs without an exception', async (_, sample) => {
  expect(runBriefly(sample)).toBeGreaterThan(0);
  // Only a worker has a limit on memory, which so many nodes would reach.
  const small = mutatedTokens([sample]).filter((text) => !/99999\b/.test(text));
  await fuzz(small, 100, runBriefly);
});

it('a mutated small file with typing mistakes', async () => {
  const typed =
    'system S {\n  node a (capacity: 1,000/s, mtbf: 1h30min, mttr: ５min, cpu: 1e3us)\n  faults F { crash a }\n  service W { rto 15min }\n}';
  await fuzz(mutatedBytes([typed]), 1000, checkAndFormat);
});

it('a list with as many items as fit into a file is formatted', () => {
  expect(formatText(uri, `const a = [${'1,'.repeat(tries(200_000))}1]`)).toHaveProperty('text');
});

describe('one pass of the formatter is enough', () => {
  it('with comments at random places', async () => {
    const space = fc.constantFrom('', ' ', '    ', '\t', '\n', '\n\n\n', '\n      ', '\r\n');
    const comment = fc.constantFrom(
      ...['// a\n', '//\n', '// 漢字  \n', `// ${'long '.repeat(20)}\n`, '/* a */', '/**/', '/** a */', '/* a // b */'],
      ...['/* a\n * b\n */', '/**\n* a\n\n*/', '/* a\n     b\n c */', '/* a  \n\tb\n*/', '/*\n*/'],
    );
    // Comments interact where they are close to each other, so a group of them shares a stretch of a few tokens.
    const group = fc.tuple(place, fc.array(fc.tuple(fc.nat(12), space, comment, space), { minLength: 1, maxLength: 5 }));
    const commented = fc
      .tuple(fc.constantFrom('', 'const size = 3', ...texts), fc.array(group, { minLength: 1, maxLength: 3 }))
      .map(([text, groups]) => {
        const gaps = [0, ...tokensOf(text).map(({ end }) => end)];
        return groups
          .flatMap(([first, comments]) =>
            comments.map(([later, ...parts]) => ({ at: gaps[(first + later) % gaps.length]!, added: parts.join('') })),
          )
          .sort((a, b) => b.at - a.at)
          .reduce((result, { at, added }) => result.slice(0, at) + (result[at - 1] === '/' ? ' ' : '') + added + result.slice(at), text);
      });
    // A line break is a syntax error in some places, such as before the arguments of a call.
    await fuzz(commented, 1000, (text) => fc.pre(formatsInOnePass(text)));
  });

  it('with a comment of several lines right behind code', () => {
    expect(formatText(uri, 'const size = 3/* three,\n * for a majority\n */')).toEqual({
      text: 'const size = 3 /* three,\n  * for a majority\n  */\n',
    });
  });
});
