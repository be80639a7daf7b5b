/* The requests for which Langium has no provider: those of our extension, commands and selection ranges. */

import {
  CancellationToken,
  type ExecuteCommandParams,
  ExecuteCommandRequest,
  type SelectionRangeParams,
  SelectionRangeRequest,
} from 'vscode-languageserver';
import { host } from '#host';
import type { Basis, FileVersion } from '../../src/output/editor-api/basis.ts';
import type { ComparisonView } from '../../src/output/editor-api/comparison-view.ts';
import type { CompareParams } from '../../src/output/editor-api/messages.ts';
import {
  type AddLinesParams,
  type AreCurrentParams,
  type ChangesParams,
  type DetailsParams,
  type EvaluateParams,
  type ExportParams,
  type FailureScenarioParams,
  type LibraryTextParams,
  type RepairParams,
  type RunDetailsParams,
  type RunParams,
  type RunResult,
  requests,
  type ScenariosParams,
  type StepsParams,
  type SystemViewParams,
  type TestsParams,
  type TopologyParams,
} from '../../src/output/editor-api/messages.ts';
import { checkWorkspace } from '../features/check-workspace.ts';
import { details } from '../features/hover.ts';
import { selectionRange } from '../features/selection-ranges.ts';
import { SystemViews, topologyWithCard } from '../features/topology.ts';
import { addLines, runWithLines } from '../runs/added-lines.ts';
import { Commands } from '../runs/commands.ts';
import { Comparisons } from '../runs/compare.ts';
import { DebuggedRuns } from '../runs/debugged-runs.ts';
import type { Run } from '../runs/edited-copy.ts';
import { RunExporter } from '../runs/exports.ts';
import { FailureScenarios } from '../runs/failure-scenarios.ts';
import { listTests, testFile } from '../runs/file-tests.ts';
import { LightRuns } from '../runs/light-runs.ts';
import { basisOfRun, run, scenarios, shrink } from '../runs/run.ts';
import { StepThroughService } from '../runs/steps.ts';
import { tools } from '../tools.ts';
import { answer, offsetAt } from './answer.ts';
import type { SharedServices } from './server-services.ts';

/** Returns the names of the commands. */
export function handleRequests(shared: SharedServices): string[] {
  const { Connection: connection, Session: session, Analysis: analysis, Manifests: manifests, Editor: editor } = shared.dsys;
  const { Changes: changes, Uris: uris } = shared.dsys;
  const exports = new RunExporter(host.version);
  const debugged = new DebuggedRuns();
  const lightRuns = new LightRuns();
  const comparisons = new Comparisons(session, connection);
  const steps = new StepThroughService(session);
  const systemViews = new SystemViews(session, manifests, analysis);
  const failureScenarios = new FailureScenarios(session);

  /** Runs a scenario, then updates the diagnostics and code lenses with its result. */
  async function simulate(params: RunParams, token: CancellationToken): Promise<RunResult> {
    changes.reread(params.uri);
    const basis = basisOfRun(session, params);
    const runAsWritten: Run = (given) => run({ session, connection, exports, debugged, lightRuns }, given, params.uri, token);
    const result = await failureScenarios.run(
      params,
      (given) => runWithLines(session, given, runAsWritten),
      () => token.isCancellationRequested,
    );
    await showResults(params.uri);
    return { ...result, basis };
  }

  async function compare(params: CompareParams, token: CancellationToken): Promise<ComparisonView> {
    changes.reread(params.uri);
    const result = await withBasis(params.uri, () => comparisons.compare(params, token));
    await showResults(params.uri);
    return result;
  }

  /** The basis is taken first, so that a change during the work makes the result old. */
  async function withBasis<Result>(uri: string, compute: () => Result | Promise<Result>): Promise<Result> {
    const basis = session.versions.basisOf(uri);
    const result = await compute();
    return result && { ...result, basis };
  }

  /** The client has spelled the URIs. */
  function isCurrent({ files, ...rest }: Basis): boolean {
    const own = ({ file, version }: FileVersion): FileVersion => ({ file: uris.own(file), version });
    return session.versions.isCurrent({ ...rest, files: [own(files[0]), ...files.slice(1).map(own)] });
  }

  async function showResults(uri: string): Promise<void> {
    await shared.dsys.Publisher.publish(uri);
    void connection.sendRequest('workspace/codeLens/refresh').catch(() => undefined);
  }
  const commands = new Commands(connection, session, simulate, compare, () => editor.client.showsProgress);

  function on<Params>(method: string, handler: (params: Params, token: CancellationToken) => unknown): void {
    connection.onRequest(method, (params: Params, ...rest: unknown[]) => {
      // The token follows the last parameter, and a client may send any number of parameters.
      const token = [params, ...rest].find(CancellationToken.is) ?? CancellationToken.None;
      return answer(shared, token, () => handler(params, token));
    });
  }

  function onAboutFile<Params extends ScenariosParams>(
    method: string,
    handler: (params: Params, token: CancellationToken) => unknown,
  ): void {
    on(method, (params: Params, token) => withBasis(params.uri, () => handler(params, token)));
  }

  on(SelectionRangeRequest.method, ({ textDocument: { uri }, positions }: SelectionRangeParams) => {
    const lines = session.linesOf(uri);
    return lines ? positions.map((position) => selectionRange(session.file(uri), lines, offsetAt(shared, uri, position))) : [];
  });
  // Langium's handler would strip the progress token from the parameters.
  on(ExecuteCommandRequest.method, (params: ExecuteCommandParams, token) => commands.execute(params, token));
  on(requests.compare, compare);
  on(requests.scenarios, ({ uri }: ScenariosParams) => scenarios(session, uri));
  on(requests.run, simulate);
  on(requests.tests, async ({ files, rereads }: TestsParams, token) => {
    await shared.workspace.WorkspaceManager.ready;
    if (rereads) changes.rereadAll();
    const own = files?.map((file) => uris.own(file));
    return listTests(shared, own, token);
  });
  on(requests.testFile, ({ uri }: ScenariosParams, token) => {
    changes.reread(uri);
    return testFile(shared, uri, token);
  });
  on(requests.basis, ({ uri }: ScenariosParams) => session.versions.basisOf(uri));
  on(requests.areCurrent, ({ bases }: AreCurrentParams) => bases.map(isCurrent));
  on(requests.runDetails, (params: RunDetailsParams, token) => lightRuns.load(params, token));
  on(requests.shrink, async (params: RunParams, token) => {
    const result = await shrink(session, params, token);
    await shared.dsys.Publisher.publish(params.uri);
    return result;
  });
  on(requests.topology, (params: TopologyParams) => topologyWithCard(session, analysis, params));
  on(requests.changes, async (params: ChangesParams) => (await import('../features/changes-since.ts')).changesSince(session, params));
  onAboutFile(requests.systemView, (params: SystemViewParams) => systemViews.of(params));
  on(requests.failureScenario, (params: FailureScenarioParams) => failureScenarios.write(params));
  on(requests.replays, ({ uri }: ScenariosParams) => failureScenarios.offers(uri));
  on(requests.addLines, (params: AddLinesParams) => addLines(session, params));
  onAboutFile(requests.steps, (params: StepsParams) => steps.after(params));
  for (const tool of tools) tool.handleRequests?.(session, onAboutFile);
  on(requests.details, (params: DetailsParams) => details(session, analysis, params));
  on(requests.repair, async (params: RepairParams, token) =>
    (await import('../features/repair.ts')).repair(session, connection, params, token),
  );
  on(requests.checkWorkspace, () => checkWorkspace(session));
  // These answers are text, in which nothing is a URI.
  connection.onRequest(requests.exportFormats, () => exports.formats());
  connection.onRequest(requests.exportRun, (params: ExportParams) => exports.piece(params));
  connection.onRequest(requests.evaluate, (params: EvaluateParams) => debugged.evaluate(params));
  connection.onRequest(requests.libraryText, ({ uri }: LibraryTextParams) => session.workspace.text(uri) ?? '');
  connection.onShutdown(() => {
    for (const each of [analysis, steps, systemViews, manifests]) each.dispose();
  });
  return commands.names;
}
