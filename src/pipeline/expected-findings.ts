import { acceptLines } from '../analysis/harms/accept-lines.ts';
import { contains, type Span } from '../base/source.ts';
import { counted } from '../base/units.ts';
import type { Finding, Severities } from '../findings/finding.ts';
import { predicateOf } from '../findings/outcomes.ts';
import { joined } from '../findings/words/grammar.ts';
import { expectedInComments } from '../language/frontend/expected-in-comments.ts';
import type { SystemCode } from '../language/model/system-code.ts';

interface Expectation {
  readonly code: string;
  readonly because?: string;
  readonly span: Span;
}

/**
 * `expect finding CODE` in a system says that a check must report it: the finding then is information, and its absence
 * an error (DS2090).
 */
export function applyExpectedFindings(system: SystemCode, findings: readonly Finding[]): Finding[] {
  const { name, expectedFindings } = system;
  const broad = [...new Set(expectedFindings.map(({ code }) => code))].flatMap((code) =>
    broadLine(
      system,
      expectedFindings.filter((line) => line.code === code),
      findings,
    ),
  );
  return [...applied(expectedFindings, findings, meets, [`\`${name}\``, 'line', 'system']), ...broad];
}

/** The warning for equal `expect finding` lines that cover several deployments, or both an outage and a safety violation. */
function broadLine(system: SystemCode, lines: readonly Expectation[], findings: readonly Finding[]): Finding[] {
  const [line, ...repeated] = lines as readonly [Expectation, ...Expectation[]];
  const covered = findings.filter((finding) => meets(finding, line) && !finding.expected);
  const runs = system.runs.filter(({ span }) => covered.some((finding) => contains(span, finding.span)));
  if (runs.length < 2 && !mixesKinds(covered)) return [];
  const names = [...new Set(runs.map(({ called }) => called))].map((name) => {
    const { length } = runs.filter(({ called }) => called === name);
    return length === 1 ? `\`${name}\`` : `${length} of \`${name}\``;
  });
  const accepts = acceptLines(system, covered, line.because);
  const edits = [{ span: line.span, text: accepts?.join('\n  ') ?? '' }, ...repeated.map(({ span }) => ({ span, text: '' }))];
  const warning = mixedWarning(line, covered);
  const several = `\`expect finding ${line.code}\` hides findings of ${runs.length} deployments: ${joined(names)}.`;
  const help = covered.every(({ outcome }) => outcome !== undefined)
    ? 'Give each deployment a name with `as`, and accept each outcome on its own: `accept stops of NAME because "…"`.'
    : `Write the comment \`// expect finding ${line.code}\` above each \`run\` that it is meant for.`;
  return [
    {
      ...warning,
      message: runs.length < 2 ? warning.message : several,
      ...(accepts === null ? { help } : { fixes: [{ title: `Replace it with ${counted(accepts.length, '`accept` line')}`, edits }] }),
    },
  ];
}

/** Whether one finding is an outage, and another one is a safety violation with a worse outcome. */
const mixesKinds = (findings: readonly Finding[]): boolean =>
  findings.some(({ requirementKind }) => requirementKind === 'liveness') &&
  findings.some(({ requirementKind, outcome }) => requirementKind === 'safety' && outcome !== 'stops');

/** The same warning for a single deployment. */
function mixedWarning({ code, span }: Expectation, covered: readonly Finding[]): Finding {
  const possible = [...new Set(covered.flatMap(({ outcomes = [] }) => outcomes))];
  return {
    code: 'DS2092',
    severity: 'warning',
    span,
    message: `\`expect finding ${code}\` hides both a safety violation and an outage: \`${covered[0]?.deployment}\` ${predicateOf(possible)}.`,
    why: 'It matches every finding with this code, so a reason that justifies one of them silences the others too.',
    help: 'Write one `accept` line for each outcome that you really accept, and fix the others.',
    notes: [...new Set(covered.map(({ message }) => message))],
  };
}

/** Applies `expect finding` comments, each of which covers one line. Language errors can't be suppressed this way. */
export function applyExpectedInComments(uri: string, text: string, findings: readonly Finding[]): readonly Finding[] {
  const onItsLine = (finding: Finding, expectation: ReturnType<typeof expectedInComments>[number]): boolean => {
    const { of } = expectation;
    return meets(finding, expectation) && finding.span.uri === uri && of.start <= finding.span.start && finding.span.start < of.end;
  };
  const comments = expectedInComments(uri, text);
  const broad = comments.flatMap((comment) => {
    const covered = findings.filter((finding) => onItsLine(finding, comment) && !finding.expected);
    return mixesKinds(covered) ? [mixedWarning(comment, covered)] : [];
  });
  return [...applied(comments, findings, onItsLine, ['this comment', 'comment', 'file']), ...broad];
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
  // Language errors prevent later checks from running, so a missing finding proves nothing.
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

/** DS3004 and DS3007 say more exactly what DS3001 (safety) or DS3002 (liveness) would, so those codes cover them, each for its kind. */
function meets({ code, requirementKind }: Finding, expected: Expectation): boolean {
  if (code === expected.code) return true;
  if (code === 'DS3004') return expected.code === (requirementKind === 'safety' ? 'DS3001' : 'DS3002');
  return code === 'DS3007' && expected.code === 'DS3002';
}

const isOfLanguage = ({ code, severity }: Finding): boolean => severity === 'error' && /^DS[01]/.test(code);

function asExpected(finding: Finding, { because, code }: Expectation): Finding {
  if (isOfLanguage(finding) || finding.expected) return finding;
  const severity = finding.severity === 'hint' ? 'hint' : 'information';
  const note = because === undefined ? `expected by \`expect finding ${code}\`` : `expected: ${because}`;
  const shared = finding.sharedCause === undefined ? {} : { isExpectedByCode: true as const };
  return { ...finding, severity, notes: [...(finding.notes ?? []), note], expected: { because }, ...shared };
}

/** Applies the severities from `dsys.json`, except to expected findings and to errors that prevent checking a file. */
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
