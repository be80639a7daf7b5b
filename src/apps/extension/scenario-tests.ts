import * as vscode from 'vscode';
import { printable } from '../../base/printable.ts';
import { type FileTestResult, type RunParams, type RunResult, requests } from '../../output/editor-api/messages.ts';
import type { Watch } from './current-results.ts';
import { programsOf } from './programs.ts';
import type { Finished, Simulations } from './run.ts';
import type { Server } from './server.ts';
import { describeFile, describeRun, type Outcome } from './test-outcomes.ts';
import { checksId, idOf, TestTree } from './test-tree.ts';
import { mayRun } from './trust.ts';

/** The Testing view and the gutter. Together, the tests of a file are `dsys test`. */
export class ScenarioTests implements vscode.Disposable {
  private readonly controller = vscode.tests.createTestController('dsys.scenarios', 'dsys scenarios');
  private readonly tree: TestTree;
  private readonly listening: vscode.Disposable;
  /** The tests that show a result. */
  private readonly watches = new Map<vscode.TestItem, Watch>();
  /** The tests whose results have just become old. */
  private readonly outdated: vscode.TestItem[] = [];

  constructor(
    private readonly server: Server,
    private readonly simulations: Simulations,
  ) {
    this.tree = new TestTree(server, this.controller);
    this.controller.createRunProfile('Test', vscode.TestRunProfileKind.Run, (request, cancel) => this.runAll(request, cancel), true);
    this.listening = simulations.onFinished((finished) => void this.record(finished).catch(() => undefined));
  }

  dispose(): void {
    vscode.Disposable.from(this.listening, this.tree, this.controller, ...this.watches.values()).dispose();
  }

  private async runAll(request: vscode.TestRunRequest, cancel: vscode.CancellationToken): Promise<void> {
    if (!(await mayRun())) return;
    const wanted = await this.tree.listWanted(request);
    const run = this.begin(request);
    for (const item of wanted) {
      this.forget(item);
      run.enqueued(item);
    }
    for (const item of wanted) await this.runOne(run, item, wanted.length === 1, cancel);
    run.end();
  }

  private async runOne(run: vscode.TestRun, item: vscode.TestItem, isAlone: boolean, cancel: vscode.CancellationToken): Promise<void> {
    if (cancel.isCancellationRequested) return run.skipped(item);
    run.started(item);
    const started = Date.now();
    try {
      const outcome = await this.judge(item, isAlone, cancel);
      if (outcome) this.report(run, item, outcome, Date.now() - started);
      else run.skipped(item);
    } catch (error) {
      if (cancel.isCancellationRequested) return run.skipped(item);
      const problems = [{ text: error instanceof Error ? error.message : String(error), place: null }];
      const basis = await this.server.basisOf(String(item.uri)).catch(() => undefined);
      this.report(run, item, { mark: 'not-checked', problems, lines: [], note: "didn't run", basis }, Date.now() - started);
    }
  }

  /** A scenario that runs alone opens in the panel. Undefined if the user has stopped it. */
  private async judge(item: vscode.TestItem, isAlone: boolean, cancel: vscode.CancellationToken): Promise<Outcome | undefined> {
    const { server } = this;
    const uri = item.uri as vscode.Uri;
    const info = this.tree.scenarioOf(item);
    if (!info) return describeFile(await server.request<FileTestResult>(requests.testFile, { uri: uri.toString() }, cancel));
    const { system, scenario } = info;
    const programs = await programsOf(server, uri, system, 'reuse');
    if (!programs) throw new Error('it needs a program');
    const params: RunParams = { uri: uri.toString(), system, scenario, programs };
    const result = await (isAlone ? this.simulations.test(params, cancel) : server.request<RunResult>(requests.run, params, cancel));
    return result && describeRun(result);
  }

  /** Records the result of a run that was started elsewhere, such as by a code lens. */
  private async record(finished: Finished): Promise<void> {
    const { uri } = finished;
    await this.tree.update({ files: [uri.toString()] });
    const id = 'run' in finished ? idOf({ system: finished.run.topology.system, scenario: finished.run.scenario }) : checksId;
    const item = this.tree.find(uri, id);
    if (!item) return;
    const run = this.beginQuietly([item]);
    this.report(run, item, 'run' in finished ? describeRun(finished.run) : describeFile(finished.file));
    run.end();
  }

  /** VS Code has no state for an open promise. Of those it has, only `errored` keeps the file from turning green. */
  private report(run: vscode.TestRun, item: vscode.TestItem, { mark, lines, problems, note, basis }: Outcome, milliseconds?: number): void {
    for (const line of lines) run.appendOutput(`${item.label}: ${printable(line)}\r\n`, undefined, item);
    this.forget(item, note);
    if (basis)
      this.watches.set(
        item,
        this.server.results.watch(basis, () => this.markOld(item)),
      );
    if (mark === null) run.skipped(item);
    else if (mark === 'holds') run.passed(item, milliseconds);
    else if (mark === 'breaks') run.failed(item, problems.map(toTestMessage), milliseconds);
    else run.errored(item, problems.map(toTestMessage), milliseconds);
  }

  /** VS Code keeps a test's icon, and the labels of a failure in the text, until there is a newer result. */
  private markOld(item: vscode.TestItem): void {
    this.forget(item, 'changed since its run');
    if (this.outdated.push(item) > 1) return;
    queueMicrotask(() => {
      const items = this.outdated.splice(0).filter((each) => this.tree.find(each.uri as vscode.Uri, each.id) === each);
      if (items.length === 0) return;
      const run = this.beginQuietly(items);
      for (const each of items) run.skipped(each);
      run.end();
    });
  }

  private forget(item: vscode.TestItem, note?: string): void {
    this.watches.get(item)?.dispose();
    this.watches.delete(item);
    item.description = [this.tree.scenarioOf(item)?.system, note].filter(Boolean).join(' · ');
  }

  /** Results aren't stored, because nothing could tell after a reload whether they are current. */
  private begin(request: vscode.TestRunRequest): vscode.TestRun {
    return this.controller.createTestRun(request, undefined, false);
  }

  /** VS Code must not open the test results over the panel or the text. */
  private beginQuietly(items: readonly vscode.TestItem[]): vscode.TestRun {
    return this.begin(new vscode.TestRunRequest(items, undefined, undefined, false, true));
  }
}

function toTestMessage({ text, place }: Outcome['problems'][number]): vscode.TestMessage {
  const message = new vscode.TestMessage(printable(text));
  if (place) message.location = new vscode.Location(vscode.Uri.parse(place.uri), new vscode.Position(place.line, place.character));
  return message;
}
