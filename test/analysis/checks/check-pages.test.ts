import { describe, expect, it } from 'vitest';
import type { FindingCode, Fix } from '../../../src/findings/finding.ts';
import { examplesOf, pagesOf } from '../../support/check-pages.ts';
import { findingsOf } from './findings-of.ts';

// DS209x depend on requirements, which `findingsOf` leaves out. outcomes.test.ts checks the pages about accepting.
const codes = pagesOf(/^DS(20(?!9)|21|4)/);
const examples = (code: FindingCode): string[] => examplesOf(code).map(({ text }) => text);

function applied(text: string, fix: Fix): string {
  const edits = [...fix.edits].sort((a, b) => b.span.start - a.span.start);
  return edits.reduce((result, { span, text: added }) => result.slice(0, span.start) + added + result.slice(span.end), text);
}

// Hints about what an example leaves out would drown what it shows.
const beside = new Set(['hint', 'information']);

describe('the page of each check', () => {
  for (const code of codes) {
    it(`${code} shows an example that has it and one that has not`, () => {
      const [wrong, fixed] = examples(code) as [string, string];
      const found = findingsOf(wrong);
      expect(found.map((finding) => finding.code)).toContain(code);
      expect(found.filter((finding) => finding.code !== code && !beside.has(finding.severity)).map(say)).toEqual([]);
      const left = findingsOf(fixed).filter((finding) => finding.code === code || !beside.has(finding.severity));
      expect(left.map(say)).toEqual([]);
    });
  }
});

describe('each fix that is offered', () => {
  for (const code of codes) {
    const [wrong] = examples(code) as [string];
    for (const fix of findingsOf(wrong).flatMap((finding) => (finding.code === code ? (finding.fixes ?? []) : []))) {
      it(`${code}: ${fix.title}`, () => {
        const left = findingsOf(applied(wrong, fix)).filter((finding) => finding.code === code || finding.severity === 'error');
        expect(left.map(say)).toEqual([]);
      });
    }
  }
});

function say(finding: { code: string; message: string }): string {
  return `${finding.code} ${finding.message}`;
}
