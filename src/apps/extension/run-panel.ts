import * as vscode from 'vscode';
import type { Basis, Move } from '../../output/editor-api/basis.ts';
import type { ComparisonView } from '../../output/editor-api/comparison-view.ts';
import { type RunDetailsParams, requests, runKey } from '../../output/editor-api/messages.ts';
import {
  type FromPanel,
  isMessage,
  type Origin,
  type PanelSubject,
  protocolVersion,
  type SystemRequest,
  type ToPanel,
} from '../../output/editor-api/panel-messages.ts';
import type { ProofView } from '../../output/editor-api/proof-view.ts';
import { addDetails, type DetailLevel, lacks, type RunDetails } from '../../output/editor-api/run-details.ts';
import type { RunningView } from '../../output/editor-api/running-view.ts';
import type { SystemsView } from '../../output/editor-api/system-view.ts';
import type { RunView, StepsView } from '../../output/editor-api/view-model.ts';
import { onDidMove, withMove } from './moved-files.ts';
import { editorsOf, reveal, savePicture } from './panel-actions.ts';
import { panelHtml } from './panel-html.ts';
import { PanelStaleness } from './panel-staleness.ts';
import { basisOf, titles } from './panel-subjects.ts';
import { connectPointing } from './pointing.ts';
import type { Server } from './server.ts';

/** Type of the webview; package.json activates on it, so that a panel comes back after the window was reloaded. */
const viewType = 'dsys.run';

const maxLoads = 3;
/** Later attempts wait longer, so that a slow machine gets to finish one. */
const loadTimeoutMs = 10_000;

/** Identifies the run that is shown. */
export interface ShownRun {
  readonly uri: string;
  readonly scenario: string;
  readonly seed: number;
  readonly digest: string;
}

interface Shown {
  readonly subject: PanelSubject;
  readonly origin: Origin;
}

/** The page of a run that goes on. Once the panel shows something else, its calls do nothing. */
export interface RunningPage {
  isCurrent(): boolean;
  update(running: RunningView): void;
  /** Goes back to what the panel showed before. */
  withdraw(): void;
}

/** The single panel that shows a run or the system view beside the source. It is created on first use and then reused. */
export class RunPanel implements vscode.Disposable {
  private panel: vscode.WebviewPanel | undefined;
  /** The current content. It is sent again whenever the page reloads, because VS Code discards a hidden page. */
  private shown: Shown | undefined;
  private offered: ToPanel | undefined;
  /** The requests for details of the shown run that are in flight. */
  private loads = new Map<DetailLevel, Promise<RunView>>();
  readonly staleness: PanelStaleness;
  private waitingForDrawn: (() => void)[] = [];
  /** Runs while the page is expected to report that its script has loaded. */
  private loading: ReturnType<typeof setTimeout> | undefined;
  private readonly registration: vscode.Disposable;

  /** The position of the panel's cursor in the shown run. */
  cursor: { readonly timeMs: number; readonly node: number } = { timeMs: 0, node: 0 };

  /** Called when the user asks in the panel to export its run. */
  onExport: () => void = () => undefined;

  /** Called when the user steps through an exploration. */
  onWalk: (origin: Origin) => void = () => undefined;

  /** Called when the user wants the path that is shown as a scenario. */
  onAddScenario: (steps: StepsView, origin: Origin) => void = () => undefined;

  /** Called when the user asks in the panel for the same run again, or for another seed. */
  onRerun: (origin: Origin, after?: readonly string[]) => void = () => undefined;

  /** Called when the user stops the run that goes on, or closes the panel. */
  onStop: () => void = () => undefined;

  onDebug: (origin: Origin, timeMs: number, node: number) => void = () => undefined;

  onSystemRequest: (request: SystemRequest) => void = () => undefined;

  /** Whether a scenario exists only for a click in the system view. */
  isUnsaved: (uri: string, scenario: string) => boolean = () => false;

  constructor(
    private readonly context: vscode.ExtensionContext,
    private readonly server: Server,
  ) {
    this.staleness = new PanelStaleness(server.results, () => this.sendStaleness());
    this.registration = vscode.Disposable.from(
      vscode.window.registerWebviewPanelSerializer(viewType, { deserializeWebviewPanel: async (panel) => this.adopt(panel) }),
      onDidMove(server, (move) => this.followMove(move)),
    );
  }

  /** Shows a run; resolves when it is drawn, or when the panel was closed before. */
  showRun(uri: vscode.Uri, run: RunView, lines?: readonly string[]): Promise<void> {
    return this.show(
      { kind: 'run', run },
      {
        uri: uri.toString(),
        system: run.topology.system,
        scenario: run.scenario,
        seed: run.seed,
        variant: run.variant ?? undefined,
        schedule: run.schedule,
        isUnsaved: this.isUnsaved(uri.toString(), run.scenario),
        lines,
      },
      run.isGenerated ? run.topology.system : run.scenario,
    );
  }

  get isOpen(): boolean {
    return this.panel !== undefined;
  }

  showRunning(origin: Origin, running: RunningView): RunningPage {
    const { offered } = this;
    const before = this.panel && this.shown;
    const title = this.panel?.title ?? '';
    void this.show({ kind: 'running', running }, origin, running.scenario ?? running.system);
    const isCurrent = (): boolean => this.shown?.origin === origin;
    return {
      isCurrent,
      update: (latest) => {
        if (!isCurrent()) return;
        this.shown = { subject: { kind: 'running', running: latest }, origin };
        this.send();
      },
      withdraw: () => {
        if (!isCurrent() || !this.panel) return;
        this.replace(before);
        this.offered = offered;
        this.panel.title = title;
        if (!before) this.panel.dispose();
        this.tellShown();
        this.send();
      },
    };
  }

  /** Resolves with the run once it has these details. If it is still shown, the page gets them too. */
  complete(run: RunView, level: DetailLevel): Promise<RunView> {
    const key = run.deferred?.key;
    if (key === undefined || !lacks(run, level)) return Promise.resolve(run);
    const loads = this.run?.deferred?.key === key ? this.loads : undefined;
    const loading = loads?.get(level) ?? this.loadDetails(run, { key, level }).finally(() => loads?.delete(level));
    loads?.set(level, loading);
    return loading;
  }

  private async loadDetails(run: RunView, { key, level }: RunDetailsParams): Promise<RunView> {
    const details = await this.server.request<RunDetails>(requests.runDetails, { key, level });
    if (!this.shown || this.run?.deferred?.key !== key) return addDetails(run, level, details);
    const fuller = addDetails(this.run, level, details);
    this.shown = { ...this.shown, subject: { kind: 'run', run: fuller } };
    void this.panel?.webview.postMessage({ version: protocolVersion, type: 'details', key, level, details } satisfies ToPanel);
    return fuller;
  }

  private async loadForPage(level: DetailLevel): Promise<void> {
    const { run } = this;
    if (!run?.deferred) return;
    try {
      await this.complete(run, level);
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      void this.panel?.webview.postMessage({
        version: protocolVersion,
        type: 'noDetails',
        key: run.deferred.key,
        reason,
      } satisfies ToPanel);
    }
  }

  /** Details make a new view of the same run. */
  private shows(run: RunView): boolean {
    return this.run !== undefined && runKey(this.run) === runKey(run);
  }

  /** Adds a button to a run, if that is still shown. */
  offer(run: RunView, title: string, request: SystemRequest): void {
    if (!this.shows(run)) return;
    this.offered = { version: protocolVersion, type: 'offer', title, request };
    void this.panel?.webview.postMessage(this.offered);
  }

  /** The file now has all that the shown run had, and this basis if nothing else has changed. */
  markSaved(basis: Basis | undefined): void {
    if (this.shown) this.shown = { ...this.shown, origin: { ...this.shown.origin, isUnsaved: false, lines: undefined } };
    if (basis) this.staleness.follow(basis);
    this.sendStaleness();
  }

  /** A run that goes on follows when it ends. */
  private followMove(move: Move): void {
    if (!this.panel || !this.shown || this.shown.subject.kind === 'running') return;
    const moved = withMove(this.shown, move);
    if (moved === this.shown) return;
    this.offered &&= withMove(this.offered, move);
    this.replace(moved);
    this.send();
  }

  private replace(shown: Shown | undefined): void {
    this.shown = shown;
    this.staleness.follow(shown && basisOf(shown.subject));
  }

  /** Runs a command of the editor in the shown file, and returns the focus to the panel. */
  async runInSource(command: string): Promise<void> {
    const [editor] = editorsOf(this.shown?.origin.uri);
    if (!editor) return;
    await vscode.window.showTextDocument(editor.document, editor.viewColumn);
    await vscode.commands.executeCommand(command);
    this.panel?.reveal();
  }

  private sendStaleness(): void {
    const kind = this.shown?.subject.kind;
    if (kind && kind !== 'running') void this.panel?.webview.postMessage(this.staleness.describe(kind === 'run' || kind === 'comparison'));
  }

  /** Shows the system view; resolves when it is drawn, or when the panel was closed before. */
  showSystems(uri: vscode.Uri, view: SystemsView): Promise<void> {
    const system = view.chosen ?? view.systems[0]?.overview.system ?? '';
    const origin = { uri: uri.toString(), system, scenario: undefined, seed: undefined, isSystemView: true };
    return this.show({ kind: 'system', view, isUpdate: false }, origin, system);
  }

  /** Replaces the system view with a newer version, without revealing the panel. */
  updateSystems(view: SystemsView): void {
    if (this.shown?.subject.kind !== 'system') return;
    this.replace({ ...this.shown, subject: { kind: 'system', view, isUpdate: true } });
    this.send();
  }

  /** The system view that the panel shows, with the URI of its file. */
  get systems(): { readonly uri: string; readonly view: SystemsView } | undefined {
    return this.panel && this.shown?.subject.kind === 'system' ? { uri: this.shown.origin.uri, view: this.shown.subject.view } : undefined;
  }

  /** Shows where a path through an exploration leads; resolves when it is drawn, or when the panel was closed before. */
  showSteps(uri: vscode.Uri, steps: StepsView): Promise<void> {
    const path = steps.taken.map(({ key }) => key);
    const { system, exploration } = steps;
    return this.show({ kind: 'steps', steps }, { uri: uri.toString(), system, scenario: exploration, seed: undefined, path }, exploration);
  }

  showComparison(uri: vscode.Uri, comparison: ComparisonView): Promise<void> {
    const { system, scenario } = comparison;
    return this.show(
      { kind: 'comparison', comparison },
      { uri: uri.toString(), system, scenario, seed: undefined, compares: true },
      scenario,
    );
  }

  showProof(uri: vscode.Uri, proof: ProofView): Promise<void> {
    return this.show(
      { kind: 'proof', proof },
      { uri: uri.toString(), system: proof.name, scenario: undefined, seed: undefined },
      proof.name,
    );
  }

  /** The run that the panel shows; undefined where it shows none. */
  get run(): RunView | undefined {
    return this.panel && this.shown?.subject.kind === 'run' ? this.shown.subject.run : undefined;
  }

  get shownRun(): ShownRun | undefined {
    const { run } = this;
    return run && this.shown && { uri: this.shown.origin.uri, scenario: run.scenario, seed: run.seed, digest: run.digest };
  }

  /** Moves the panel to the debugger's position, if it shows the run that is being debugged. */
  follow(run: RunView, timeMs: number, node: number, message: number): void {
    if (!this.shows(run)) return;
    const place: ToPanel = { version: protocolVersion, type: 'follow', timeMs, node, message };
    void this.panel?.webview.postMessage(place);
  }

  private async show(subject: PanelSubject, origin: Origin, name: string): Promise<void> {
    this.replace({ subject, origin });
    this.offered = undefined;
    this.loads = new Map();
    const panel = this.panel ?? this.create();
    this.tellShown();
    panel.title = `${titles[subject.kind]}: ${name}`;
    const drawn = new Promise<void>((resolve) => this.waitingForDrawn.push(resolve));
    panel.reveal(this.columnBeside(origin.uri), true);
    this.send();
    await drawn;
  }

  private create(): vscode.WebviewPanel {
    const panel = vscode.window.createWebviewPanel(
      viewType,
      'dsys',
      { viewColumn: this.columnBeside(this.shown?.origin.uri), preserveFocus: true },
      this.options(),
    );
    this.adopt(panel);
    return panel;
  }

  /** Keeps the panel in its editor group, unless that would cover its source file. */
  private columnBeside(uri: string | undefined): vscode.ViewColumn {
    const sources = editorsOf(uri).map(({ viewColumn }) => viewColumn ?? vscode.ViewColumn.One);
    const own = this.panel?.viewColumn;
    if (own !== undefined && !sources.includes(own)) return own;
    return sources.length === 0 ? vscode.ViewColumn.Beside : Math.max(...sources) + 1;
  }

  private adopt(panel: vscode.WebviewPanel): void {
    this.panel = panel;
    panel.webview.options = this.options();
    panel.iconPath = {
      light: vscode.Uri.joinPath(this.context.extensionUri, 'icons/file-light.svg'),
      dark: vscode.Uri.joinPath(this.context.extensionUri, 'icons/file-dark.svg'),
    };
    panel.webview.onDidReceiveMessage((message: unknown) => this.receive(message));
    connectPointing(panel, () => this.server.results.isCurrent(this.shown && basisOf(this.shown.subject)));
    panel.onDidDispose(() => {
      if (this.panel === panel) this.panel = undefined;
      if (this.shown?.subject.kind === 'running') this.onStop();
      if (!this.panel) this.staleness.follow(undefined);
      clearTimeout(this.loading);
      this.tellShown();
      this.finishDrawn();
    });
    this.load(panel, 1);
  }

  /** Loads the page, and loads it again if its script doesn't report back, because VS Code sometimes fails to serve it. */
  private load(panel: vscode.WebviewPanel, attempt: number): void {
    panel.webview.html = panelHtml(panel.webview, this.assets());
    clearTimeout(this.loading);
    this.loading = setTimeout(() => {
      // A hidden panel loads nothing until it is shown.
      if (!panel.visible) return;
      this.server.log(`panel: its script didn't load (attempt ${attempt} of ${maxLoads})`);
      if (attempt < maxLoads) this.load(panel, attempt + 1);
      else this.finishDrawn();
    }, attempt * loadTimeoutMs);
  }

  private receive(value: unknown): void {
    if (!isMessage(value)) return;
    const message = value as FromPanel;
    switch (message.type) {
      case 'ready':
        clearTimeout(this.loading);
        if (this.shown) this.send();
        else if (!this.staleness.isRunning)
          void this.panel?.webview.postMessage({ version: protocolVersion, type: 'empty' } satisfies ToPanel);
        break;
      case 'drawn':
        this.finishDrawn();
        break;
      case 'reveal':
        void reveal(message.place, message.keepsFocus, this.panel?.viewColumn);
        break;
      case 'cursor':
        this.cursor = message;
        break;
      case 'load':
        void this.loadForPage(message.level);
        break;
      case 'stop':
        this.onStop();
        break;
      case 'rerun':
        this.onRerun(message.origin);
        break;
      case 'debug':
        this.onDebug(message.origin, message.timeMs, message.node);
        break;
      case 'exploreFrom':
        this.onRerun(message.origin, message.origin.path);
        break;
      case 'walk':
        this.onWalk(message.origin);
        break;
      case 'addScenario':
        if (this.shown?.subject.kind === 'steps') this.onAddScenario(this.shown.subject.steps, this.shown.origin);
        break;
      case 'showSystem':
        if (!message.isRestore || this.shown === undefined) this.onSystemRequest(message);
        break;
      case 'applyFix':
      case 'undo':
      case 'simulate':
      case 'showShrunk':
      case 'addFault':
      case 'saveScenario':
        this.onSystemRequest(message);
        break;
      case 'picture':
        void savePicture(message.svg, this.panel?.title ?? 'dsys', this.shown?.origin.uri);
        break;
      case 'export':
        this.onExport();
        break;
      case 'problem':
        this.server.log(`panel: ${message.message}`);
        // The drawing won't finish, so release the callers that are waiting for it.
        this.finishDrawn();
        break;
    }
  }

  private send(): void {
    if (!this.panel || !this.shown) return;
    const message: ToPanel = { version: protocolVersion, type: 'show', ...this.shown };
    void this.panel.webview.postMessage(message);
    if (this.offered) void this.panel.webview.postMessage(this.offered);
    this.sendStaleness();
  }

  /** Updates the context key that enables commands for the shown run. */
  private tellShown(): void {
    void vscode.commands.executeCommand('setContext', 'dsys.runShown', this.shownRun !== undefined);
  }

  private finishDrawn(): void {
    for (const resolve of this.waitingForDrawn.splice(0)) resolve();
  }

  private assets(): vscode.Uri {
    return vscode.Uri.joinPath(this.context.extensionUri, 'dist/panel');
  }

  private options(): vscode.WebviewOptions {
    return { enableScripts: true, localResourceRoots: [this.assets()] };
  }

  dispose(): void {
    this.registration.dispose();
    this.panel?.dispose();
  }
}
