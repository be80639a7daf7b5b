import { readFileSync } from 'node:fs';
import { Ajv } from 'ajv';
import { describe, expect, it } from 'vitest';
import { ConfigError, parseConfig } from '../../../src/language/project/config.ts';

const codes = ['DS1001', 'DS2110', 'DS3004', 'DS4012', 'DS5005'];
const schema = JSON.parse(readFileSync(new URL('../../../library/dsys.schema.json', import.meta.url), 'utf8'));
const isValid = new Ajv().compile(schema);

/** What is underlined, and what is said of it. */
function mistakeOf(text: string): string | null {
  try {
    parseConfig('dsys.json', text, codes);
    return null;
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return `${text.slice(error.start, error.end)}: ${error.message}`;
  }
}

describe('dsys.json', () => {
  it.each([
    '{}',
    '{"$schema": "x", "paths": ["a", "b/**"], "severity": {"DS3004": "off", "DS2110": "error"}, "format": "sarif"}',
    '{"limits": {"jobs": 1, "search": 0, "shrinkRuns": 1, "effort": 1}}',
  ])('%s is fine, for editors too', (text) => {
    expect(mistakeOf(text)).toBeNull();
    expect(isValid(JSON.parse(text))).toBe(true);
  });

  it.each([
    ['[]', '""'],
    ['{"path": ["a"]}', '"path"'],
    ['{"paths": "a"}', '"paths"'],
    ['{"paths": []}', '"paths"'],
    ['{"paths": [1]}', '"paths"'],
    ['{"format": "xml"}', '"format"'],
    ['{"severity": {"DS3004": true}}', '"DS3004"'],
    ['{"severity": {"DS5005": "off"}}', '"DS5005"'],
    ['{"limits": {"jobs": 1.5}}', '"jobs"'],
    ['{"limits": {"jobs": 2, "format": 1}, "format": "text"}', '"format"'],
    ['{"limits": {"toString": 1}}', '"toString"'],
  ])('%s is a mistake at %s, for editors too', (text, place) => {
    expect(mistakeOf(text)).not.toBeNull();
    if (place !== '""') expect(mistakeOf(text)?.startsWith(`${place}: `)).toBe(true);
    expect(isValid(JSON.parse(text))).toBe(false);
  });

  it('a key with two values is a mistake, wherever it is', () => {
    expect(() => parseConfig('dsys.json', '{ "strict": true, "strict": false }', codes)).toThrow('has the key "strict" twice');
    expect(() => parseConfig('dsys.json', '{ "strict": true, "strict": true }', codes)).not.toThrow();
  });

  it('a code that no finding has is a mistake that names the nearest one', () => {
    expect(mistakeOf('{"severity": {"DS3040": "off"}}')).toBe('"DS3040": unknown key `DS3040` in `severity`; did you mean `DS3004`?');
  });
});
