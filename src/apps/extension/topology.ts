import * as vscode from 'vscode';
import type { Fix } from '../../findings/finding.ts';
import type { Basis, Move } from '../../output/editor-api/basis.ts';
import { growView } from '../../output/editor-api/growing-view.ts';
import { manifestLanguage } from '../../output/editor-api/manifests.ts';
import type { SystemViewParams } from '../../output/editor-api/messages.ts';
import {
  type AddLinesResult,
  type FailureScenarioParams,
  type FailureScenarioResult,
  lensCommands,
  type PreviewParams,
  previewCommand,
  requests,
  type SystemViewResult,
  simulateCommand,
  type TopologyResult,
} from '../../output/editor-api/messages.ts';
import type { Origin, SystemRequest } from '../../output/editor-api/panel-messages.ts';
import type { Located, Preview, SystemsView, SystemView } from '../../output/editor-api/system-view.ts';
import { withFault } from '../../output/editor-api/with-fault.ts';
import { fileOf } from './active-file.ts';
import { LastCommit } from './last-commit.ts';
import { onDidMove, respell, withMove } from './moved-files.ts';
import type { RunPanel } from './run-panel.ts';
import type { Server } from './server.ts';

/** How long the text must stay unchanged before the view follows it, in ms. */
const quietMs = 300;
/** How long an invalid text must stay unchanged before the view says so, in ms. */
const idleMs = 1_000;

/** `dsys.showTopology` opens the system view. It resolves with the nodes, zones and links of the system once that is drawn. */
export function registerTopology(server: Server, panel: RunPanel): vscode.Disposable {
  const view = new SystemViewer(server, panel);
  panel.onSystemRequest = (request) => void view.handle(request).catch(complain("Couldn't do that"));
  panel.isUnsaved = (uri, scenario) => view.isUnsaved(uri, scenario);
  return vscode.Disposable.from(
    vscode.commands.registerCommand(lensCommands.showTopology, async (file?: unknown, name?: unknown) => {
      const active = vscode.window.activeTextEditor?.document;
      const uri = fileOf(file) ?? (active?.languageId === manifestLanguage ? active.uri : undefined);
      if (!uri) {
        void vscode.window.showInformationMessage('Open a .dsys file or a Kubernetes manifest to see what it survives.');
        return undefined;
      }
      const system = typeof name === 'string' ? name : undefined;
      const shown = await view.show(uri, system).catch(complain("Couldn't show the system view"));
      if (!shown?.systems.some(({ topology }) => topology !== null)) return undefined;
      return server.request<TopologyResult>(requests.topology, { uri: uri.toString(), system }).catch(() => undefined);
    }),
    vscode.commands.registerCommand(simulateCommand, (params: FailureScenarioParams) =>
      view.simulate(params).catch(complain("Couldn't simulate that")),
    ),
    vscode.commands.registerCommand(previewCommand, (params: PreviewParams) =>
      view.show(vscode.Uri.parse(params.uri), params.system, params.preview).catch(complain("Couldn't show that")),
    ),
    view,
  );
}

function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

function complain(what: string): (error: unknown) => undefined {
  return (error) => void vscode.window.showErrorMessage(`${what}: ${reasonOf(error)}`);
}

class SystemViewer {
  private timer: ReturnType<typeof setTimeout> | undefined;
  private readonly listening: vscode.Disposable;
  private editedAt = -Infinity;
  private readonly lastCommit: LastCommit;
  private previewed: { readonly preview: Preview; readonly basis: Basis } | undefined;
  private followed: AsyncGenerator<SystemsView> | undefined;
  private simulated: FailureScenarioParams | undefined;
  private unsaved: (FailureScenarioParams & { readonly scenario: string }) | undefined;

  constructor(
    private readonly server: Server,
    private readonly panel: RunPanel,
  ) {
    this.lastCommit = new LastCommit(vscode, server, () => void this.update());
    this.listening = vscode.Disposable.from(
      server.onFilesChanged(({ files }) => this.changed(files)),
      // A busy server reports keystrokes late, which would look like a pause.
      vscode.workspace.onDidChangeTextDocument(
        ({ document, contentChanges }) => contentChanges.length > 0 && this.changed([document.uri.toString()]),
      ),
      server.onStarted(() => {
        this.writeAgain();
        this.updateSoon();
      }),
      onDidMove(server, (move) => this.followMove(move)),
    );
  }

  /** A preview stays until the text changes. */
  async show(uri: vscode.Uri, chosen: string | undefined, preview?: Preview): Promise<SystemsView> {
    this.previewed = preview && { preview, basis: await this.server.basisOf(uri.toString()) };
    const views = this.grow(uri.toString(), 'outline');
    const first: SystemsView = (await views.next()).value;
    if (chosen !== undefined && !first.systems.some(({ overview }) => overview.system === chosen))
      throw new Error(`this file has no system ${chosen}`);
    await Promise.all([this.panel.showSystems(uri, { ...first, chosen }), this.follow(uri.toString(), views)]);
    return first;
  }

  private changed(files: readonly string[]): void {
    const uri = this.panel.systems?.uri;
    if (!files.some((file) => respell(file) === uri)) return;
    this.editedAt = performance.now();
    this.updateSoon();
  }

  private followMove(move: Move): void {
    this.simulated &&= withMove(this.simulated, move);
    this.unsaved &&= withMove(this.unsaved, move);
    this.writeAgain();
    this.updateSoon();
  }

  /** The server runs a scenario that isn't in the file only if it has written it under that URI. */
  private writeAgain(): void {
    if (this.unsaved) this.server.request(requests.failureScenario, this.unsaved).catch(() => undefined);
  }

  private updateSoon(): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => void this.updateIfOld(), quietMs);
  }

  private async updateIfOld(): Promise<void> {
    const view = this.panel.systems?.view;
    if (!view || (view.basis && !view.isPartial && (await this.server.results.isCurrent(view.basis)))) return;
    // The views that are being followed may be the last of the old text, or of the old URI.
    if (this.followed) this.updateSoon();
    else await this.update();
  }

  async handle(request: SystemRequest): Promise<void> {
    const { panel } = this;
    if (request.type === 'showSystem') await this.show(vscode.Uri.parse(request.origin.uri), request.origin.system);
    else if (request.type === 'applyFix') {
      if (!(await this.server.results.isCurrent(panel.systems?.view.basis)))
        throw new Error('the file has changed, so wait for the view to update');
      await apply(request.fix.edits);
    } else if (request.type === 'undo' && panel.systems) {
      await panel.runInSource('undo');
    } else if (request.type === 'simulate' && panel.systems) {
      const { system, failure, row } = request;
      await this.simulate({ uri: panel.systems.uri, system, failure, row });
    } else if (request.type === 'addFault' && this.simulated) {
      await this.simulate(withFault(this.simulated, request.fault));
    } else if (request.type === 'showShrunk') await this.simulate(request.params);
    else if (request.type === 'saveScenario') await this.save(request.origin);
  }

  /** The file may have changed since the run, so the edits are computed now. */
  private async save({ uri, system, scenario, lines = [], isUnsaved }: Origin): Promise<void> {
    const { server, unsaved } = this;
    const wasCurrent = this.panel.staleness.isCurrent;
    if (isUnsaved && unsaved) {
      const { edit } = await server.request<FailureScenarioResult>(requests.failureScenario, unsaved);
      this.unsaved = undefined;
      if (edit !== null) await apply([edit]);
    }
    if (lines.length > 0) await apply([await server.request<AddLinesResult>(requests.addLines, { uri, system, scenario, lines })]);
    this.panel.markSaved(wasCurrent ? await server.basisOf(uri) : undefined);
  }

  async simulate(params: FailureScenarioParams): Promise<void> {
    const { scenario, edit } = await this.server.request<FailureScenarioResult>(requests.failureScenario, params);
    this.simulated = params;
    this.unsaved = edit === null ? undefined : { ...params, scenario };
    await vscode.commands.executeCommand(lensCommands.run, params.uri, { system: params.system, scenario, shrinks: false });
  }

  isUnsaved(uri: string, scenario: string): boolean {
    return this.unsaved?.uri === uri && this.unsaved.scenario === scenario;
  }

  dispose(): void {
    this.lastCommit.dispose();
    this.listening.dispose();
    clearTimeout(this.timer);
  }

  /** The views of the current text. It asks again if the text changes in the meantime. */
  private grow(uri: string, first: SystemViewParams['upTo']): AsyncGenerator<SystemsView> {
    const { results } = this.server;
    return growView(first, async (upTo) => {
      while (this.sinceEdit() < quietMs) await delay(quietMs - this.sinceEdit());
      const plain = await this.server.request<SystemViewResult>(requests.systemView, { uri, upTo });
      const view = plain && !plain.isPartial ? await this.lastCommit.withChanges(uri, plain) : plain;
      if (view === null || !(await results.isCurrent(view.basis))) return null;
      const { previewed } = this;
      return previewed && (await results.isCurrent(previewed.basis)) ? { ...view, preview: previewed.preview } : view;
    });
  }

  private async update(): Promise<void> {
    const uri = this.panel.systems?.uri;
    if (uri !== undefined && !this.followed) await this.follow(uri, this.grow(uri, 'verdict'));
  }

  /** Shows each view, until the panel shows something else. */
  private async follow(uri: string, views: AsyncGenerator<SystemsView>): Promise<void> {
    const findShown = (): SystemsView | undefined =>
      this.followed === views && this.panel.systems?.uri === uri ? this.panel.systems.view : undefined;
    this.followed = views;
    try {
      for await (const view of views) {
        const before = findShown();
        if (!before) return;
        this.replace(before, view);
      }
    } catch (error) {
      const before = findShown();
      if (before?.isPartial) this.panel.updateSystems({ systems: [], notice: `There is no result: ${reasonOf(error)}.` });
      else if (before) void this.keep(`Now, ${reasonOf(error)}`);
    } finally {
      if (this.followed === views) this.followed = undefined;
    }
  }

  /** In the middle of an edit, a file often has a syntax error. The last picture is then more useful than an empty page. */
  private replace(before: SystemsView, view: SystemsView): void {
    const isBlank = ({ map, topology }: SystemView): boolean => map === null && topology === null;
    const countDrawn = ({ systems }: SystemsView): number => systems.filter((system) => !isBlank(system)).length;
    const error = view.systems.find(isBlank)?.overview.headline;
    if (error && countDrawn(view) < countDrawn(before)) void this.keep(`Line ${error.span.line + 1} has an error`);
    else this.panel.updateSystems({ ...view, chosen: before.chosen });
  }

  /** The picture stays, and says why it is old once the user rests. */
  private async keep(why: string): Promise<void> {
    const { editedAt, panel } = this;
    const kept = panel.systems?.view;
    await delay(idleMs - this.sinceEdit());
    if (editedAt === this.editedAt && kept === panel.systems?.view) panel.staleness.markInvalid(why);
  }

  private sinceEdit(): number {
    return performance.now() - this.editedAt;
  }
}

function delay(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

/** Applies edits, and shows the first one. */
async function apply(edits: Located<Fix>['edits']): Promise<void> {
  const change = new vscode.WorkspaceEdit();
  const ranges = edits.map(({ span, text }) => {
    const range = new vscode.Range(span.line, span.character, span.endLine, span.endCharacter);
    change.replace(vscode.Uri.parse(span.uri), range, text);
    return range;
  });
  if (!(await vscode.workspace.applyEdit(change))) throw new Error("the file can't be edited");
  const editor = vscode.window.visibleTextEditors.find(({ document }) => document.uri.toString() === edits[0]?.span.uri);
  if (ranges[0]) editor?.revealRange(ranges[0], vscode.TextEditorRevealType.InCenterIfOutsideViewport);
}
