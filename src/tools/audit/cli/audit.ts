import { environmentPaths } from '../../../apps/api/configuration.ts';
import { ExitCode, UsageError } from '../../../apps/api/exit-code.ts';
import { displayPath, isFolder } from '../../../apps/api/files.ts';
import { installed } from '../../../apps/api/installation.ts';
import type { AuditOptions } from '../../../apps/cli/options.ts';
import { Output } from '../../../apps/cli/output.ts';
import type { Terminal } from '../../../apps/cli/terminal.ts';
import { printableLine } from '../../../base/printable.ts';
import type { Span } from '../../../base/source.ts';
import { uniqueBy } from '../../../base/unique-by.ts';
import { counted, enumerated, listed } from '../../../base/units.ts';
import type { Finding, Severity } from '../../../findings/finding.ts';
import { type GapId, gapId } from '../../../findings/gap-names.ts';
import type { Statement } from '../../../findings/statement.ts';
import { isSpecification } from '../../../language/frontend/library.ts';
import { nodeLibrary } from '../../../language/frontend/node-library.ts';
import { searchedFolder } from '../../../language/project/find-files.ts';
import { citation } from '../../../output/report/citation.ts';
import { renderFinding } from '../../../output/report/finding-text.ts';
import type { Report } from '../../../output/report/report.ts';
import { SourceLocator } from '../../../output/report/sources.ts';
import type { Style } from '../../../output/report/style.ts';
import type { TextOptions } from '../../../output/report/text.ts';
import { edgeText, singlePointsCode } from '../application/check.ts';
import type { Audit } from '../audit.ts';
import type { InputError } from '../input.ts';
import { Judge } from '../judge.ts';
import { readableNames } from '../terraform/source/folders.ts';
import { withFewUnread } from '../words.ts';
import { AuditInput } from './audit-input.ts';
import { renderAnswers, renderAudit, renderOneLiners } from './audit-text.ts';
import { withListingAcceptances } from './listing-acceptances.ts';
import { auditEnvironments, type EnvironmentAudit, statementsOfAll } from './repository/environments.ts';
import { ledgerOf, ledgerText } from './repository/ledger.ts';
import { managedCallStatements } from './repository/managed-calls.ts';
import { skippedStatements, withAcceptedSource } from './repository/skipped-files.ts';

/** `dsys audit PATH…` reports the failures that manifests and listings allow. */
export async function audit(terminal: Terminal, given: readonly string[], options: AuditOptions): Promise<void> {
  const all = [...(options.environment === undefined ? [] : environmentPaths(options.environment)), ...given];
  const modelPaths = all.filter((path) => isSpecification(path) && !isFolder(path));
  const paths = all.filter((path) => !modelPaths.includes(path));
  if (paths.length === 0) throw new UsageError(`name the infrastructure too, as in \`dsys audit ${modelPaths[0]} k8s plan.json\``);
  const input = await AuditInput.open(paths, { ...options, takesAll: modelPaths.length > 0 });
  const library = nodeLibrary(installed('package.json'));
  const judge = new Judge(library);
  // The checks of a whole model take long to load.
  const tied = modelPaths.length === 0 ? undefined : (await import('./repository/models.ts')).modelsAt(modelPaths, library);
  const { origins } = input;
  const located = (all: readonly Finding[]): readonly Finding[] => all.map((finding) => origins.locateFinding(finding));
  const found = auditEnvironments(input, library, judge, { ...input.readOptions, ...(tied && { isModeled: tied.isModeled }) }).map(
    (each) => ({ ...each, findings: located(each.findings), replaced: located(each.replaced) }),
  );
  const audits = found.map((each) => ({ ...each, findings: each.findings.map((finding) => escalated(finding, options)) }));
  const errors = uniqueBy(
    audits.flatMap((each) => each.errors),
    ({ uri, line, message }) => `${uri} ${line} ${message}`,
  );
  const foreign = new Set(audits.flatMap((each) => each.foreign));
  const models = tied?.audit(found, input);
  const sources = models?.sources ?? input.sources;
  const own = statementsOfAll(audits)
    .map(withAcceptedSource)
    .filter((statement) => !models?.answers(statement));
  const { statements, hint, mistakes } = withListingAcceptances(
    [...(models?.statements ?? managedCallStatements(found, input.files)), ...own, ...followedStatements(input)],
    input.files,
  );
  for (const mistake of mistakes) terminal.complain(`dsys: ${printableLine(mistake)}\n`);
  const unrendered = options.failOn === 'warning' ? located(input.unrendered.map(unrenderedFinding)) : [];
  const ofModels = located(models?.findings ?? []).map((finding) => escalated(finding, options));
  const findings = [...ofModels, ...findingsOf(audits), ...unrendered];
  const refusals = input.refusals(errors, [...foreign]);
  for (const refusal of refusals) terminal.complain(`dsys: ${refusal}\n`);
  if (refusals.length > 0 && findings.length + statements.length + input.gaps.length + input.unrendered.length === 0) {
    process.exitCode = ExitCode.usage;
    return;
  }
  const places = new SourceLocator(sources);
  const isBrief = options.format === 'text' && !options.verbose && options.report.length === 0;
  const edges = (isBrief ? [] : audits.flatMap((each) => each.edges)).map(
    (edge): Statement => ({
      kind: 'assumed',
      text: `${edgeText(edge)} at ${citation(origins.locate(edge.at), places)}`,
      subject: null,
      span: edge.at,
      isDetail: true,
    }),
  );
  const fragments = audits.flatMap((each) => each.fragments);
  const written = input.files.flatMap((file) => file.origins?.filter((uri) => input.found.has(uri)) ?? file.uri);
  const read = written.filter((uri) => !foreign.has(uri) && !fragments.includes(uri));
  const speaking = new Set([...findings, ...statements].map(({ span }) => span.uri));
  const gaps = gapsOf(
    input,
    errors.filter((error) => !speaking.has(error.uri) || input.isTemplate(error)),
    [...foreign],
    read[0] ?? input.home,
    findings.length + statements.length === 0,
    options,
  );
  const hasPlan = audits.some(({ plans }) => plans.some(({ uri }) => !readableNames.test(uri)));
  const skipped = skippedStatements(
    { ...input.skipped, undeployed: [...input.skipped.undeployed, ...fragments] },
    read[0] ?? input.home,
    hasPlan,
    options.verbose || options.format !== 'text',
  );
  const findingsIn = Map.groupBy(findings, ({ span }) => span.uri);
  const isTerse = options.format === 'text' && !options.verbose && !options.quiet;
  const leadsWithAnswers = isTerse && !models && audits.some(({ applications }) => applications.length > 0);
  const brief = (each: Statement): Statement =>
    leadsWithAnswers && each.kind === 'accepted' ? { ...each, isDetail: true } : withFewUnread(each);
  const statementsIn = Map.groupBy(
    [...(isBrief ? statements.map(brief) : statements), ...edges, ...gaps, ...skipped].map((each) => ({
      ...each,
      span: origins.locate(each.span),
    })),
    ({ span }) => span.uri,
  );
  const states = skipped.length > 0 ? ledgerOf(input, found) : undefined;
  const ledger = states ? `${ledgerText(states)}\n` : '';
  const judgedFiles = states && [...states.values()].filter((state) => state === 'judged').length + (models?.uris.length ?? 0);
  const isRepository = paths.some((path) => path !== '-' && searchedFolder(path) !== null);
  const calls = found.flatMap((each) => each.edges);
  const keyOf = ({ uri, start }: Span): string => `${uri} ${start}`;
  const callsAt = Map.groupBy(calls, ({ to }) => keyOf(origins.locate(to.at)));
  const callsTo = Map.groupBy(calls, ({ to }) => to.name);
  const countCallers = ({ span, deployment = '' }: Finding): number => (callsTo.get(deployment) ?? callsAt.get(keyOf(span)) ?? []).length;
  const renderText = (report: Report, text: TextOptions): string => {
    const answers = leadsWithAnswers ? answersText(found, unrendered, options, places, text.style) : undefined;
    return renderAudit(report, { answers, ledger, skipped, isRepository, countCallers }, places, text);
  };
  const hasOwnText = isTerse && !models && (isRepository || leadsWithAnswers);
  // The files describe one system, however many they are.
  const output = new Output(
    terminal,
    'check',
    sources,
    { ...options, allowsOpen: true, isOneSystem: true, judgedFiles, renderText: hasOwnText ? renderText : undefined },
    async (report) => (await import('./repository/audit-html.ts')).auditHtml(audits, report, places, library, judge),
  );
  // The goals of a model matter most.
  const first = [...ofModels.map(({ span }) => span.uri), ...(models?.uris ?? [])];
  for (const uri of new Set([...first, ...read, ...findingsIn.keys(), ...statementsIn.keys()]))
    output.file({ uri, findings: (findingsIn.get(uri) ?? []).sort(byPlace), statements: statementsIn.get(uri) ?? [], cards: [] });
  for (const finding of isTerse ? ofModels.filter(({ severity }) => severity === 'hint') : [])
    terminal.print(renderFinding(finding, places, terminal.style(options.color)));
  if (options.format === 'text' && !options.quiet && !hasOwnText) terminal.print(ledger);
  process.exitCode = await output.finish(refusals.length);
  const hitLimit = audits.some(({ applications }) => applications.some(({ singlePoints }) => singlePoints === null));
  if (process.exitCode === ExitCode.good && options.failOn === 'warning' && hitLimit) process.exitCode = ExitCode.stopped;
  if (hint && options.strict && options.format === 'text') terminal.complain(`${printableLine(hint)}\n`);
}

/** dsys doesn't compare the address and revision of a source with those of the working tree. */
function followedStatements({ followed, home }: AuditInput): readonly Statement[] {
  const paths = [...new Set(followed.map(({ path }) => path))];
  const text = `Flux or Argo CD takes ${listed(paths)} from these files, and not from another repository or revision`;
  return paths.length === 0 ? [] : [{ kind: 'assumed', text, subject: null, span: { uri: home, start: 0, end: 0 } }];
}

/** Environments can share files, and with them findings. */
function findingsOf(audits: readonly Audit[]): readonly Finding[] {
  const all = audits.flatMap(({ findings }) => findings);
  if (audits.length < 2) return all;
  const keyOf = ({ message, span }: Finding): string => `${span.uri} ${span.start} ${message}`;
  const replaced = new Set(audits.flatMap((each) => each.replaced).map(keyOf));
  return uniqueBy(all, keyOf).filter((each) => !replaced.has(keyOf(each)));
}

function unrenderedFinding({ text, uri }: AuditInput['unrendered'][number]): Finding {
  return {
    code: 'DS6013',
    severity: 'error',
    span: { uri, start: 0, end: 0 },
    message: `Problems may hide in ${text}.`,
    notes: ['This is an error because of --fail-on warning.'],
  };
}

/** The errors in full, then the applications, then a line for each warning. */
function answersText(
  audits: readonly EnvironmentAudit[],
  unrendered: readonly Finding[],
  options: AuditOptions,
  places: SourceLocator,
  style: Style,
): string {
  // Next to manifests, Compose files are usually for development.
  const local = new Set(
    audits.flatMap(({ applications }) => applications).flatMap(({ unit, entries }) => (unit === 'container' ? entries[0].at : [])),
  );
  const findings = findingsOf(audits).toSorted((a, b) => Number(local.has(a.span)) - Number(local.has(b.span)));
  const isMixed = audits.filter(({ clusters }) => clusters.length > 0).length + Math.min(1, local.size) > 1;
  const groups = Map.groupBy([...findings, ...unrendered], ({ code, severity }) => (code === singlePointsCode ? 'answer' : severity));
  const shown = (group: Severity | 'answer'): readonly Finding[] => (groups.get(group) ?? []).map((each) => escalated(each, options));
  const clear = audits.flatMap(({ name, applications }) =>
    applications
      .filter(({ singlePoints }) => singlePoints?.length === 0)
      .map((each) => `\`${each.name}\`${name === null ? '' : ` in \`${name}\``}`),
  );
  return [
    ...shown('error').map((finding) => renderFinding(finding, places, style)),
    renderAnswers(shown('answer'), places, style),
    clear.length === 0 ? '' : `${printableLine(`No single pod or container is known to stop ${enumerated(clear)}.`)}\n\n`,
    renderOneLiners([...shown('warning'), ...shown('information')], places, style),
    isMixed && findings.length > 0 ? `${style.dim('To audit only production, name its overlay, values file or folder.')}\n\n` : '',
  ].join('');
}

/** The files that weren't audited. */
function gapsOf(
  input: AuditInput,
  errors: readonly InputError[],
  foreign: readonly string[],
  home: string,
  isEmpty: boolean,
  { strict, verbose, format, failOn }: AuditOptions,
): readonly Statement[] {
  const gap = (id: GapId, text: string, uri: string = home): Statement => ({
    kind: 'not-checked',
    gap: id,
    text,
    subject: null,
    span: { uri, start: 0, end: 0 },
    lacksVerdict: true,
  });
  const unread = (uris: readonly string[]): GapId => gapId('unread-input', uris.map(displayPath));
  const unrelated =
    foreign.length > 1
      ? [`${foreign.length} files that aren't in a format that dsys can audit: ${listed(foreign.map(displayPath), 3)}`]
      : foreign.map((uri) => `\`${displayPath(uri)}\`, which ${input.foreignText(uri)}`);
  const mindsUnrelated = strict || verbose || format !== 'text' || isEmpty || foreign.some((uri) => input.isNamed(uri));
  const unrendered = failOn === 'warning' ? [] : input.unrendered.map(({ text }) => text);
  const listings = input
    .skippedListings()
    .map((uri) => gap(unread([uri]), `\`${displayPath(uri)}\`, which looks like a listing; name it on the command line to audit it`));
  const gaps = [
    ...uniqueBy(errors, ({ uri }) => uri).map(({ uri, line, message }) =>
      gap(
        unread([uri]),
        `\`${displayPath(uri)}\`, which has an error in line ${line}${readableNames.test(uri) ? `: ${message}` : ''}`,
        uri,
      ),
    ),
    ...[...unrendered, ...input.gaps].map((text) => gap(unread([]), text)),
    ...(mindsUnrelated ? unrelated : []).map((text) => gap(unread(foreign), text)),
    ...listings,
  ];
  if (!mindsUnrelated && foreign.length > 0) {
    const text = `${counted(foreign.length, 'file in another format is', 'files in other formats are')} unrelated`;
    gaps.push({ kind: 'assumed', text, subject: null, span: { uri: home, start: 0, end: 0 }, lacksVerdict: true });
  }
  if (gaps.length > 0 || !isEmpty) return gaps;
  return [gap(gapId('no-deployment'), 'fault tolerance, because these files deploy nothing by themselves')];
}

/** A warning that fails the command becomes an error, so that every format shows the failure. `--strict` only minds outages and losses. */
function escalated(finding: Finding, { strict, failOn }: AuditOptions): Finding {
  const flag = failOn === 'warning' ? '--fail-on warning' : strict && finding.outcome !== undefined ? '--strict' : null;
  if (finding.severity !== 'warning' || flag === null) return finding;
  return { ...finding, severity: 'error', notes: [...(finding.notes ?? []), `This warning is an error because of ${flag}.`] };
}

function byPlace(a: Finding, b: Finding): number {
  return (
    Number(b.code === singlePointsCode) - Number(a.code === singlePointsCode) || a.span.start - b.span.start || (a.code < b.code ? -1 : 1)
  );
}
