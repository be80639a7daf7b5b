import { createHash } from 'node:crypto';
import { jsonText } from '../../base/printable.ts';
import type { Span } from '../../base/source.ts';
import type { ScenarioResult } from '../../execution/simulator/result.ts';
import type { Finding, Fix, Label, Severity } from '../../findings/finding.ts';
import { isOpenPromise } from '../../findings/mark.ts';
import { type ByKind, failsStrict, type Statement } from '../../findings/statement.ts';
import { listNotes, writeWhy } from '../../findings/words/findings.ts';
import { lineHashes } from './line-hashes.ts';
import { allFindings, type Report, type ReportedFinding, reducedRunOf, scenarioName } from './report.ts';
import type { SourceLocator } from './sources.ts';
import { adviseInSentences } from './statement-lines.ts';
import { markOfReport, statementsOf } from './statements.ts';
import { eventsBefore } from './trace-text.ts';
import { describeWitness } from './witness.ts';

/** Returns the Markdown page in docs/checks for a finding code, if there is one. */
export type Documentation = (code: string) => string | undefined;

const levels: Readonly<Record<Severity, 'error' | 'warning' | 'note'>> = {
  error: 'error',
  warning: 'warning',
  information: 'note',
  hint: 'note',
};

/** Statements are notifications (§3.58): as results, code scanning would open an alert for each. */
const notificationLevels: ByKind<'warning' | 'note'> = {
  holds: 'note',
  breaks: 'note',
  risk: 'warning',
  accepted: 'note',
  assumed: 'note',
  'not-checked': 'warning',
};

/** An open promise fails the command, so it is also a result of this rule. With `--strict`, so is a hint. */
const notCheckedRule = {
  id: 'not-checked',
  shortDescription: { text: 'something that was not checked' },
  fullDescription: { text: 'dsys could not check this part of the system.' },
  help: { text: 'Add what the message says is missing, or acknowledge it with an `accept unchecked` line.' },
  defaultConfiguration: { level: 'error' },
} as const;

/** The same for a guarantee that a deployment gives up, unless the file accepts that. */
const riskRule = {
  id: 'risk',
  shortDescription: { text: 'a guarantee that a deployment gives up' },
  fullDescription: { text: "The protocol doesn't give this guarantee with these arguments, and --strict makes that a failure." },
  help: { text: 'Change the arguments or the protocol, or add an `accept` line for the outcome.' },
  defaultConfiguration: { level: 'error' },
} as const;

/** The maximum number of a counterexample's steps to show as a code flow. */
const maxFlowSteps = 50;
/** The number of characters of a rule's description that GitHub shows. */
const maxDescriptionLength = 1024;

/**
 * Renders a report as SARIF 2.1.0, following GitHub's "SARIF support for code scanning". GitHub only shows locations
 * inside the repository, so locations in the library are described in the message.
 */
export function renderSarif(report: Report, places: SourceLocator, documentation: Documentation): string {
  // Code scanning ignores `suppressions`, and would open an alert for an accepted finding. The notifications have those.
  const findings = allFindings(report).filter(({ finding }) => !finding.expected);
  const codes = [...new Set(findings.map(({ finding }) => finding.code))].sort();
  const fingerprints = new Fingerprints(places);
  const statements = statementsOf(report);
  const failing = statements.filter((each) => (report.strict ? failsStrict(each) : isOpenPromise(each) && !report.allowsOpen));
  const statementRules = [notCheckedRule, riskRule].filter(({ id }) => failing.some(({ kind }) => kind === id));
  const log = {
    $schema: 'https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: {
          driver: {
            name: 'dsys',
            version: report.version,
            semanticVersion: report.version,
            rules: [...codes.map((code) => ruleOf(code, documentation(code), findings)), ...statementRules],
          },
        },
        properties: { mark: markOfReport(report) },
        columnKind: 'utf16CodeUnits',
        originalUriBaseIds: { '%SRCROOT%': { description: { text: 'The root of the repository.' } } },
        invocations: [
          {
            executionSuccessful: report.stopped === 'no' && !report.unread,
            toolExecutionNotifications: statements.map((statement) => ({
              descriptor: { id: statement.kind },
              level: notificationLevels[statement.kind],
              ...placedMessage(statement, places),
            })),
          },
        ],
        results: [
          ...findings.map((reported) => resultOf(reported, report, places, { codes, fingerprints })),
          ...failing.map((each) => ({
            ruleId: each.kind,
            ruleIndex: codes.length + statementRules.findIndex(({ id }) => id === each.kind),
            level: report.strict ? 'error' : 'warning',
            ...placedMessage(each, places),
          })),
        ],
      },
    ],
  };
  return `${jsonText(log, 2)}\n`;
}

function resultOf(
  reported: ReportedFinding,
  report: Report,
  places: SourceLocator,
  { codes, fingerprints }: { readonly codes: readonly string[]; readonly fingerprints: Fingerprints },
): object {
  const { finding, scenario, home } = reported;
  const others: readonly Label[] = [
    ...(home === finding.span ? [] : [{ span: finding.span, message: 'declared here' }]),
    ...(finding.labels ?? []),
  ];
  const fixes = (finding.fixes ?? []).filter(({ edits }) => edits.length > 0 && edits.every(({ span }) => isOfUser(span)));
  return {
    ruleId: finding.code,
    ruleIndex: codes.indexOf(finding.code),
    level: levels[finding.severity],
    message: toMessage(
      describeFinding(
        finding,
        others.filter(({ span }) => !isOfUser(span)),
        places,
      ),
    ),
    locations: [{ physicalLocation: physical(home, places) }],
    ...nonEmpty(
      'relatedLocations',
      others
        .filter(({ span }) => isOfUser(span))
        .map(({ span, message }, index) => ({ id: index + 1, physicalLocation: physical(span, places), message: toMessage(message) })),
    ),
    partialFingerprints: fingerprints.of(reported),
    ...nonEmpty(
      'fixes',
      fixes.map((fix) => fixOf(fix, places)),
    ),
    ...nonEmpty('codeFlows', codeFlows(reported, places)),
    properties: propertiesOf(finding, scenario, report),
  };
}

function placedMessage(statement: Statement, places: SourceLocator): object {
  return {
    message: toMessage(adviseInSentences(statement)),
    locations: [{ physicalLocation: physical(statement.span, places) }],
  };
}

function isOfUser({ uri }: Span): boolean {
  return uri.startsWith('file:');
}

function ruleOf(code: string, page: string | undefined, findings: readonly ReportedFinding[]): object {
  const title = /^#\s*(?:DS\d+\s*[:\u2014-]?\s*)?(.+)$/m.exec(page ?? '')?.[1] ?? code;
  const worst = (['error', 'warning', 'information', 'hint'] as const).find((severity) =>
    findings.some(({ finding }) => finding.code === code && finding.severity === severity),
  );
  return {
    id: code,
    shortDescription: { text: title },
    fullDescription: { text: firstParagraph(page) ?? title },
    help: { text: page ?? title, markdown: page ?? title },
    defaultConfiguration: { level: levels[worst ?? 'warning'] },
  };
}

/** The first paragraph after a page's heading, on one line. */
function firstParagraph(page: string | undefined): string | undefined {
  const [text] = (page ?? '').split(/\n\s*\n/).filter((block) => /^[^#`|\s]/.test(block));
  return text?.replace(/\s+/g, ' ').trim().slice(0, maxDescriptionLength);
}

/** Joins all parts of a finding, including its labels in the library, because viewers show only one text. */
function describeFinding(finding: Finding, inLibrary: readonly Label[], places: SourceLocator): string {
  return [
    sentence(finding.message),
    ...[writeWhy(finding)].map((why) => why && sentence(why)),
    finding.witness && sentence(`Witness: ${describeWitness(finding.witness)}`),
    ...listNotes(finding).map(sentence),
    ...inLibrary.map(({ span, message }) => {
      const { path, line } = places.of(span);
      return sentence(`In ${path}, line ${line}: ${message}`);
    }),
    finding.help && sentence(finding.help),
    finding.source && `Source: ${sentence(finding.source)}`,
  ]
    .filter((text) => text !== undefined && text !== '')
    .join(' ');
}

/** Single braces would be a placeholder (§3.11.5), and `[text](target)` a link (§3.11.6). */
function toMessage(text: string): { readonly text: string } {
  return { text: text.replace(/[{}]/g, '$&$&').replaceAll('](', '] (') };
}

function sentence(text: string): string {
  const trimmed = text.trim();
  return trimmed === '' || /[.!?\u2026]$/.test(trimmed) ? trimmed : `${trimmed}.`;
}

function physical(span: Span, places: SourceLocator): object {
  const place = places.of(span);
  return {
    artifactLocation: artifact(span.uri, places),
    region: { startLine: place.line, startColumn: place.column, endLine: place.endLine, endColumn: place.endColumn },
  };
}

/** Files of the repository are relative to its root, all others keep their own URI. */
function artifact(uri: string, places: SourceLocator): object {
  const path = places.sources.repositoryPathOf(uri);
  return path === null ? { uri } : { uri: path.split('/').map(encodeURIComponent).join('/'), uriBaseId: '%SRCROOT%' };
}

function fixOf(fix: Fix, places: SourceLocator): object {
  const uris = [...new Set(fix.edits.map((edit) => edit.span.uri))];
  return {
    description: toMessage(fix.title),
    artifactChanges: uris.map((uri) => ({
      artifactLocation: artifact(uri, places),
      replacements: fix.edits
        .filter((edit) => edit.span.uri === uri)
        .map((edit) => {
          const place = places.of(edit.span);
          return {
            deletedRegion: { startLine: place.line, startColumn: place.column, endLine: place.endLine, endColumn: place.endColumn },
            insertedContent: { text: edit.text },
          };
        }),
    })),
  };
}

/** The last events of the run that shows the finding. */
function codeFlows({ finding, scenario, home }: ReportedFinding, places: SourceLocator): object[] {
  const run = scenario?.shown;
  if (!run?.trace || finding.witness?.kind !== 'run' || finding.witness.seed !== run.seed) return [];
  const { time } = finding.witness;
  const violation = run.violations.find((candidate) => candidate.time === time);
  const steps = eventsBefore(run.trace, violation?.event ?? -1, time, maxFlowSteps);
  if (steps.length === 0) return [];
  const location = (text: string) => ({ physicalLocation: physical(home, places), message: toMessage(text) });
  const locations = steps.map((step) => ({ location: location(`${step.time}  ${step.node}  ${step.text}`) }));
  return [{ message: toMessage(`The last events of seed ${run.seed}`), threadFlows: [{ locations }] }];
}

function propertiesOf(finding: Finding, scenario: ScenarioResult | null, report: Report): object {
  const reduced = reducedRunOf(report, finding);
  return {
    severity: finding.severity,
    ...(finding.deployment ? { deployment: finding.deployment } : {}),
    ...(finding.outcome ? { outcome: finding.outcome, outcomes: finding.outcomes } : {}),
    ...(finding.faultModel ? { faultModel: finding.faultModel } : {}),
    ...(finding.witness ? { witness: finding.witness } : {}),
    ...(finding.numbers ? { numbers: finding.numbers } : {}),
    ...(scenario ? { scenario: scenarioName(scenario) } : {}),
    ...(reduced ? { reduced } : {}),
  };
}

function nonEmpty<T>(key: string, list: readonly T[]): Record<string, readonly T[]> {
  return list.length === 0 ? {} : { [key]: list };
}

/** Computes fingerprints that keep identifying a finding when lines above it move or measured values change. */
class Fingerprints {
  private readonly seen = new Map<string, number>();
  private readonly hashes = new Map<string, readonly string[]>();

  constructor(private readonly places: SourceLocator) {}

  of({ finding, home }: ReportedFinding): Readonly<Record<string, string>> {
    const own = this.ownPrint(finding);
    return { primaryLocationLineHash: this.mayHash(home) ? this.lineHash(home) : `${own.slice(0, 16)}:1`, 'dsysFinding/v1': own };
  }

  /** A short password can be recovered from a hash, which is harmless only if the reader of the report can open the file too. */
  private mayHash({ uri }: Span): boolean {
    const { sources } = this.places;
    return !sources.isConfidential || sources.repositoryPathOf(uri) !== null;
  }

  private lineHash({ uri, start }: Span): string {
    const lines = this.places.lines(uri);
    const known = this.hashes.get(uri) ?? lineHashes(lines.text);
    this.hashes.set(uri, known);
    return known[lines.position(start).line] as string;
  }

  /** Hashes the finding's code, its file, the text of its line, and the number of identical findings before it. */
  private ownPrint({ code, span, message }: Finding): string {
    const place = this.places.of(span);
    const text = this.mayHash(span) ? this.places.lines(span.uri).line(place.line - 1) : message;
    const base = [code, place.path, text.replace(/\s+/g, ' ').trim()].join('\u0000');
    const count = this.seen.get(base) ?? 0;
    this.seen.set(base, count + 1);
    return createHash('sha256').update(`${base}\u0000${count}`).digest('hex').slice(0, 32);
  }
}
