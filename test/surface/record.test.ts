import { describe, expect, it } from 'vitest';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import { library } from '../support/library.ts';
import { type Break, findBreaks, findUnannounced, isCoveredBy } from './breaks.ts';
import { recordModule } from './library.ts';
import { parseSurface, Recorder, type Surface, surfaceText } from './record.ts';

const released = `const base = 50ms
protocol P(size: Int, beat: Duration = 2 * base, wait: Duration = 1000ms, mode: Mode = Mode.Fast) {
  enum Mode { Fast, Safe }
  event Done(key: Int, value: Int)
  operation Put(key: Int, value: String): Bool
  on p: Put { reply true }
  invariant Holds { true }
}`;

function surfaceOf(text: string): Surface {
  const workspace = new Workspace({ readText: () => undefined, library });
  workspace.setText('file:///p.dsys', text);
  const file = workspace.check('file:///p.dsys');
  expect(file.findings.filter(({ severity }) => severity === 'error')).toEqual([]);
  const recorder = new Recorder();
  recordModule(recorder, 'p', file);
  return recorder.surface;
}

function breaksOf(from: string, to: string): Break[] {
  expect(released).toContain(from);
  return findBreaks(parseSurface(surfaceText(surfaceOf(released))), surfaceOf(released.replace(from, to)));
}

function brokenBy(from: string, to: string): string[] {
  const shorten = (item: string) => item.replace('library p > ', '').replace('protocol P > ', '');
  return breaksOf(from, to).map(({ item, fact }) => `${shorten(item)}: ${fact ?? 'gone'}`);
}

describe('a comparison with a release', () => {
  it.each([
    ['a last parameter with a default', 'Mode.Fast)', 'Mode.Fast, more: Int = 1)'],
    ['a first default', 'size: Int', 'size: Int = 3'],
    ['the same default in another unit', '1000ms', '1s'],
    ['a constant replaced by its value', '2 * base', '2 * 50ms'],
    ['a new enum member', 'Fast, Safe', 'Fast, Safe, Slow'],
    ['a last field of an event', 'value: Int)', 'value: Int, term: Int)'],
    ['a new operation with fields', 'invariant', 'operation Get(key: Int)  on g: Get { reply }  invariant'],
    ['a new protocol with required parameters', 'protocol', 'protocol Q(size: Int) { }\nprotocol'],
  ])('accepts %s', (_, from, to) => {
    expect(brokenBy(from, to)).toEqual([]);
  });

  it.each([
    ['a removed property', 'invariant Holds { true }', '', ['property Holds: gone']],
    ['a renamed protocol, once', 'protocol P', 'protocol Q', ['protocol P: gone']],
    ['a removed enum member', 'Fast, Safe', 'Fast', ['enum P.Mode > member Safe: gone']],
    ['a parameter in the middle', 'mode:', 'more: Int = 1, mode:', ['parameter mode: position']],
    [
      'swapped fields',
      'key: Int, value: Int',
      'value: Int, key: Int',
      ['event Done > field key: position', 'event Done > field value: position'],
    ],
    ['another default', '1000ms', '2s', ['parameter wait: default']],
    ['a default that differs slightly', '1000ms', '1000.001ms', ['parameter wait: default']],
    ['another constant behind a default', '= 50ms', '= 60ms', ['constant base: default', 'parameter beat: default']],
    ['a removed default', ' = Mode.Fast', '', ['parameter mode: default', 'parameter mode: required']],
    ['another type', 'value: String', 'value: Int', ['operation Put > field value: type']],
    ['a new parameter without a default', 'Mode.Fast)', 'Mode.Fast, more: Int)', ['parameter more: required']],
    ['a new field of an operation', 'value: String', 'value: String, ttl: Int', ['operation Put > field ttl: required']],
  ])('reports %s', (_, from, to, broken) => {
    expect(brokenBy(from, to)).toEqual(broken);
  });

  it('lets an upgrade step cover only its own fact', () => {
    const step = { items: ['library p > protocol P > parameter wait'], fact: 'default', phrase: 'wait: 1s' };
    expect(breaksOf('1000ms', '2s').map((each) => isCoveredBy(each, step))).toEqual([true]);
    expect(breaksOf('wait:', 'pause:').map((each) => isCoveredBy(each, step))).toEqual([false]);
  });

  it('reads back values that contain its separators', () => {
    const recorder = new Recorder();
    recorder.add('a').add('b', { type: 'x: Int | String', default: 'one\ntwo' });
    expect(parseSurface(`# comment\r\n${surfaceText(recorder.surface).replaceAll('\n', '\r\n')}`)).toEqual(recorder.surface);
  });
});

describe('an upgrade step', () => {
  const changelog = '# Changelog\n\n## 2.0.0\n\n### Upgrading\n\n- Write `new`\n  instead.\n\n## 1.0.0\n\n- Write `old`.\n';
  const isAnnounced = (phrase: string) => findUnannounced([{ items: [], phrase }], changelog).length === 0;

  it('may be wrapped in the changelog', () => {
    expect(isAnnounced('Write `new` instead')).toBe(true);
  });

  it('must be in the first section', () => {
    expect(isAnnounced('Write `old`')).toBe(false);
  });

  it('needs a phrase', () => {
    expect(isAnnounced('')).toBe(false);
  });
});
