/* What `dsys test` does with a file before its scenarios: the thorough check, and the generated runs. */

import { interruptAndCheck } from 'langium';
import type { CancellationToken } from 'vscode-languageserver';
import { host } from '#host';
import { noFailure } from '../../src/analysis/views/overview/system-overview.ts';
import { isLibraryUri } from '../../src/base/source.ts';
import type { Finding } from '../../src/findings/finding.ts';
import { isOpenPromise } from '../../src/findings/mark.ts';
import { headlineOf } from '../../src/findings/words/findings.ts';
import type { FailureScenarioParams, FileTestResult, TestedFile } from '../../src/output/editor-api/messages.ts';
import type { Report } from '../../src/output/report/report.ts';
import { markOfReport, statementsOf } from '../../src/output/report/statements.ts';
import type { CheckReport } from '../../src/pipeline/api.ts';
import { checkFile } from '../../src/pipeline/check.ts';
import { isInSystem } from '../../src/pipeline/copies/owners.ts';
import { showFindings } from '../../src/pipeline/copies/shown-findings.ts';
import { findGeneratedRun } from '../../src/pipeline/promises/find.ts';
import { addRuns } from '../../src/pipeline/promises/judge.ts';
import { summaryOf } from '../../src/pipeline/summary.ts';
import { AnalysisClient } from '../../src/pipeline/workers/analysis-client.ts';
import { cancelled } from '../services/answer.ts';
import { knownFiles, type SharedServices } from '../services/server-services.ts';
import { completeCheck } from '../state/thorough-check.ts';
import { replayParams } from './failure-scenarios.ts';
import { placeOf, pools, scenarios } from './run.ts';
import type { Session } from './session.ts';

const isError = ({ severity }: Finding): boolean => severity === 'error';

/** Those of these files, or of all, about which `dsys test` has something to say. */
export async function listTests(
  shared: SharedServices,
  files: readonly string[] | undefined,
  token: CancellationToken,
): Promise<TestedFile[]> {
  const { Session: session, Disk: disk } = shared.dsys;
  const known = new Set(knownFiles(shared));
  // An editor keeps the text of a deleted file for a while.
  const exists = (uri: string): boolean => disk.files.has(uri) || !uri.startsWith('file:') || host.readText(uri) !== undefined;
  const tested: TestedFile[] = [];
  for (const uri of files ?? [...known].sort()) {
    await interruptAndCheck(token);
    if (!known.has(uri) || isLibraryUri(uri) || !exists(uri)) continue;
    if (session.file(uri).systems.length > 0 || session.report(uri).findings.some(isError))
      tested.push({ uri, scenarios: scenarios(session, uri) });
  }
  return tested;
}

/** An edit moves the spans of the code that is being judged, so it starts the test again. */
export async function testFile({ dsys }: SharedServices, uri: string, token: CancellationToken): Promise<FileTestResult> {
  const { Session: session, Analysis: analysis } = dsys;
  const analyst = new AnalysisClient(host.analysis, true);
  const abort = new AbortController();
  token.onCancellationRequested(() => {
    abort.abort();
    analyst.cancel();
  });
  try {
    while (!token.isCancellationRequested) {
      await session.stepwise.complete(uri, token);
      const basis = session.versions.basisOf(uri);
      const file = session.file(uri);
      const isUnchanged = (): boolean => session.file(uri) === file && session.versions.isCurrent(basis);
      const report = await judge(session, uri, analyst, abort.signal, isUnchanged);
      if (!report || token.isCancellationRequested || !isUnchanged()) continue;
      analysis.adopt(report);
      return { ...describe(session, report), basis };
    }
    throw cancelled;
  } finally {
    analyst.close();
  }
}

/** It starts from a new report, because the session's may have the runs of `dsys check`. Null if it has ended early. */
async function judge(
  session: Session,
  uri: string,
  analyst: AnalysisClient,
  signal: AbortSignal,
  isUnchanged: () => boolean,
): Promise<CheckReport | null> {
  const severities = session.severitiesOf(uri);
  const quick = checkFile(session.workspace, uri, { severities, fixes: false });
  const checked = await completeCheck(session, analyst, quick, false);
  if (!checked || !isUnchanged()) return null;
  return addRuns(checked, {
    command: 'test',
    severities,
    fileAs: (text) => session.fileAs(uri, text),
    play: (request) => (isUnchanged() ? pools().run(request, { signal }) : Promise.reject(cancelled)),
  }).catch((error: unknown) => (isUnchanged() ? Promise.reject(error) : null));
}

/** The generated run that has broken a promise. */
function findWitness({ uri, systems }: CheckReport, finding: Finding): FailureScenarioParams | undefined {
  const own = systems.filter(({ code }) => isInSystem(code, finding));
  const found = finding.witness?.kind === 'run' ? findGeneratedRun(own, undefined, finding.witness.scenario) : undefined;
  return found && { uri, system: found.code.name, failure: noFailure, row: null, shrunk: found.scenario };
}

/** The scenarios have marks of their own, also those that need a program. */
function describe(session: Session, check: CheckReport): Omit<FileTestResult, 'basis'> {
  const { uri } = check;
  const findings = showFindings(check);
  const statements = summaryOf(check, { scenarios: 'run', withoutProgram: () => [] });
  const files = [{ uri, findings, statements, cards: [] }];
  const report: Report = { command: 'test', version: host.version, files, scenarios: [], stopped: 'no', strict: false };
  const errors = findings.filter(isError);
  const said = statementsOf(report);
  const problems =
    errors.length > 0
      ? errors.map((finding) => ({ text: headlineOf(finding), span: finding.span }))
      : said.filter(isOpenPromise).map(({ text, span }) => ({ text: `Not checked: ${text}.`, span }));
  return {
    mark: markOfReport(report),
    problems: problems.map(({ text, span }) => ({ text, place: span ? placeOf(session, span) : null })),
    claims: said.flatMap(({ kind, text, isPartial, isDetail }) => (kind === 'holds' && !isPartial && !isDetail ? text : [])),
    replay: errors.flatMap((finding) => replayParams(session, uri, finding) ?? findWitness(check, finding) ?? [])[0],
  };
}
