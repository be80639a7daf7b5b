import type { Finding, Severities } from '../base/finding.ts';
import type { Span } from '../base/source.ts';
import { expectedInComments } from '../language/expected-in-comments.ts';
import type { SystemCode } from '../model/system-code.ts';

/** Findings that say more exactly what a general one says: who expects the general one is content with them. */
const special: Partial<Record<string, readonly string[]>> = { DS3001: ['DS3004'], DS3002: ['DS3004', 'DS3007'] };

interface Expectation {
  readonly code: string;
  readonly because?: string;
  readonly span: Span;
}

/**
 * `expect finding CODE` in a system says that a check must report it: the finding then is information, and its absence
 * an error (DS2090).
 */
export function applyExpectedFindings({ name, expectedFindings }: SystemCode, findings: readonly Finding[]): Finding[] {
  return applied(expectedFindings, findings, meets, [`\`${name}\``, 'line', 'system']);
}

/** The same for comments, each of which speaks of one line. An error that keeps dsys from understanding the line stays one. */
export function applyExpectedInComments(uri: string, text: string, findings: readonly Finding[]): readonly Finding[] {
  const onItsLine = (finding: Finding, expectation: ReturnType<typeof expectedInComments>[number]): boolean => {
    const { of } = expectation;
    return meets(finding, expectation) && finding.span.uri === uri && of.start <= finding.span.start && finding.span.start < of.end;
  };
  return applied(expectedInComments(uri, text), findings, onItsLine, ['this comment', 'comment', 'file']);
}

function applied<Kind extends Expectation>(
  expectations: readonly Kind[],
  findings: readonly Finding[],
  isMet: (finding: Finding, expectation: Kind) => boolean,
  [who, text, subject]: readonly [who: string, text: string, subject: string],
): Finding[] {
  const result = findings.map((finding) => {
    const expectation = expectations.find((candidate) => isMet(finding, candidate));
    return expectation ? asExpected(finding, expectation) : finding;
  });
  // Half-typed text isn't checked for all that it may hold.
  if (findings.some(isOfLanguage)) return result;
  for (const expectation of expectations) {
    if (findings.some((finding) => isMet(finding, expectation))) continue;
    result.push({
      code: 'DS2090',
      severity: 'error',
      span: expectation.span,
      message: `${who} expects finding ${expectation.code}, but no check reports it.`,
      why: `This ${text} documents a weakness that the ${subject} no longer has.`,
      help: `Remove this ${text}, or undo the change that fixed the ${subject}.`,
    });
  }
  return result;
}

const meets = (finding: Finding, { code }: Expectation): boolean => finding.code === code || special[code]?.includes(finding.code) === true;

const isOfLanguage = ({ code, severity }: Finding): boolean => severity === 'error' && /^DS[01]/.test(code);

function asExpected(finding: Finding, { because }: Expectation): Finding {
  if (isOfLanguage(finding)) return finding;
  const severity = finding.severity === 'hint' ? 'hint' : 'information';
  const note = because === undefined ? `expected by \`expect finding ${finding.code}\`` : `expected: ${because}`;
  return { ...finding, severity, notes: [...(finding.notes ?? []), note], expected: { because } };
}

/** What `dsys.json` makes of findings. Errors that keep a file from being checked stay, and so does what the file expects. */
export function withSeverities(findings: readonly Finding[], severities: Severities): readonly Finding[] {
  return findings.flatMap((finding) => {
    const severity = severities[finding.code];
    if (severity === undefined || finding.expected || (finding.severity === 'error' && /^DS20[0-8]/.test(finding.code))) return [finding];
    return severity === 'off' ? [] : [{ ...finding, severity }];
  });
}

/** The findings that `dsys.json` turns off or makes less severe. */
export function loweredBy(findings: readonly Finding[], severities: Severities): { finding: Finding; severity: Severities[string] }[] {
  const ranks: readonly Severities[string][] = ['off', 'hint', 'information', 'warning', 'error'];
  return findings.flatMap((finding) => {
    const severity = withSeverities([finding], severities)[0]?.severity ?? 'off';
    return ranks.indexOf(severity) < ranks.indexOf(finding.severity) ? [{ finding, severity }] : [];
  });
}
