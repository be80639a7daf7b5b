import { describe, expect, it } from 'vitest';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import { library } from '../support/library.ts';
import { recordModule } from './library.ts';
import { addRelease, brokenPromises, type Exception, parseSurface, Recorder, readRelease, type Surface, surfaceText } from './record.ts';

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

function brokenBy(from: string, to: string, exceptions: Exception[] = []): string[] {
  expect(released).toContain(from);
  const record = parseSurface(surfaceText(surfaceOf(released)));
  const broken = brokenPromises('v1', record, surfaceOf(released.replace(from, to)), exceptions);
  return broken.map((message) => message.replace('library p > ', '').replace('protocol P > ', ''));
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
    ['a removed property', 'invariant Holds { true }', '', ['property Holds: it was in v1 and is gone.']],
    ['a renamed protocol, once', 'protocol P', 'protocol Q', ['protocol P: it was in v1 and is gone.']],
    ['a removed enum member', 'Fast, Safe', 'Fast', ['enum P.Mode > member Safe: it was in v1 and is gone.']],
    ['a parameter in the middle', 'mode:', 'more: Int = 1, mode:', ['parameter mode: its position was `4` in v1, and is now `5`. Users']],
    [
      'swapped fields',
      'key: Int, value: Int',
      'value: Int, key: Int',
      ['Done > field key: its position', 'Done > field value: its position'],
    ],
    ['another default', '1000ms', '2s', ['parameter wait: its default was `1s` in v1, and is now `2s`. Defaults never change']],
    ['a default that differs slightly', '1000ms', '1000.001ms', ['parameter wait: its default was `1s`']],
    [
      'another constant behind a default',
      '= 50ms',
      '= 60ms',
      ['constant base: its default', 'parameter beat: its default was `(2 * 50ms)`'],
    ],
    [
      'a removed default',
      ' = Mode.Fast',
      '',
      ['its default was `P.Mode.Fast` in v1, and is now gone', 'parameter mode: it is now required'],
    ],
    ['another type', 'value: String', 'value: Int', ['operation Put > field value: its type was `String` in v1, and is now `Int`']],
    ['a new parameter without a default', 'Mode.Fast)', 'Mode.Fast, more: Int)', ['parameter more: it is now required']],
    ['a new field of an operation', 'value: String', 'value: String, ttl: Int', ['operation Put > field ttl: it is now required']],
  ])('reports %s', (_, from, to, messages) => {
    expect(brokenBy(from, to)).toEqual(messages.map((message) => expect.stringContaining(message)));
  });

  it('lets an exception cover only its own fact', () => {
    const exceptions = [{ item: 'library p > protocol P > parameter wait', fact: 'default', reason: 'It was wrong.' }];
    expect(brokenBy('1000ms', '2s', exceptions)).toEqual([]);
    expect(brokenBy('wait:', 'pause:', exceptions)).toEqual([expect.stringContaining('parameter wait: it was in v1 and is gone')]);
  });

  it('lets an exception for one release cover no other', () => {
    const exception = { item: 'library p > protocol P > parameter wait', fact: 'default', reason: 'It was wrong.' };
    expect(brokenBy('1000ms', '2s', [{ ...exception, release: 'v1' }])).toEqual([]);
    expect(brokenBy('1000ms', '2s', [{ ...exception, release: 'v2' }])).toHaveLength(1);
  });

  it('reads back values that contain its separators', () => {
    const recorder = new Recorder();
    recorder.add('a').add('b', { type: 'x: Int | String', default: 'one\ntwo' });
    expect(parseSurface(`# comment\r\n${surfaceText(recorder.surface).replaceAll('\n', '\r\n')}`)).toEqual(recorder.surface);
  });
});

describe('the record of all releases', () => {
  const surfaces = ['a\nb | default: 1\nc', 'a\nb | default: 2\nd | default: ', 'a\nb | default: 1\nc\ne'].map(parseSurface);
  const record = surfaces.reduce((text, surface, at) => addRelease(text, `v${at}`, surface), '');

  it('gives each release back, even if an item changes, goes or returns', () => {
    expect(surfaces.map((_, at) => readRelease(record, `v${at}`))).toEqual(surfaces);
    expect(record.match(/^a$/gm)).toHaveLength(1);
  });

  it('refuses to rewrite a release, or to read one that it lacks', () => {
    expect(() => addRelease(record, 'v1', new Map())).toThrow('already recorded');
    expect(() => readRelease(record, 'v')).toThrow("isn't recorded");
  });
});
