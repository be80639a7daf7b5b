// The system view and runs. The extension's panel draws them in a frame, and this file answers its requests.

import { CancellationTokenSource, type TextEdit } from 'vscode-languageserver-protocol/browser';
import { button } from '../../src/apps/panel/shared/dom.ts';
import type { ComparisonView } from '../../src/output/editor-api/comparison-view.ts';
import { growView } from '../../src/output/editor-api/growing-view.ts';
import {
  type AddLinesResult,
  type ExportFormatInfo,
  type ExportResult,
  type FailureScenarioParams,
  type FailureScenarioResult,
  type RunParams,
  type RunResult,
  requests,
  type ShrinkResult,
  type StepsResult,
  type SystemViewResult,
} from '../../src/output/editor-api/messages.ts';
import {
  type FromPanel,
  isMessage,
  type Origin,
  type PanelSubject,
  protocolVersion,
  type ToPanel,
} from '../../src/output/editor-api/panel-messages.ts';
import { addDetails, type DetailLevel, lacks, type RunDetails } from '../../src/output/editor-api/run-details.ts';
import { quickRunMs, type RunningView } from '../../src/output/editor-api/running-view.ts';
import type { SourceRange, SystemsView } from '../../src/output/editor-api/system-view.ts';
import { attempt, download, element, reasonOf, say } from './page.ts';
import type { Project } from './project.ts';
import { progressToken } from './server.ts';

type Tab = 'system' | 'run';

interface Shown {
  subject: PanelSubject;
  readonly origin: Origin;
  /** The version of the text that it was computed for. */
  readonly version: number;
  offer?: ToPanel;
}

export class Results {
  private readonly frame = element<HTMLIFrameElement>('panel');
  private readonly shown: Partial<Record<Tab, Shown>> = {};
  private tab: Tab = 'system';
  private isRunning = false;
  /** Set while the server can be asked to end what is running. */
  private stopRun: (() => void) | undefined;
  /** The scenario that was written for a click in the system view, and isn't in the file. */
  private unsaved: (FailureScenarioParams & { readonly scenario: string }) | undefined;

  constructor(
    private readonly project: Project,
    private readonly onSystems: (view: SystemsView) => void,
  ) {
    window.addEventListener('message', ({ source, data }) => {
      if (source === this.frame.contentWindow && isMessage(data)) void attempt('do that', () => this.receive(data as FromPanel));
    });
    project.editor.onCursor = (place) => {
      const message: ToPanel = { version: protocolVersion, type: 'point', place };
      this.frame.contentWindow?.postMessage(message, location.origin);
    };
    this.frame.src = 'panel.html';
    for (const tab of ['system', 'run'] as const) element(`${tab}-tab`).addEventListener('click', () => this.select(tab));
  }

  /** Says whether the view still belongs to the text, so that an old result isn't taken for a current one. */
  markOutdated(): void {
    const version = this.shown[this.tab]?.version;
    const notice = this.tab === 'run' ? 'The text has changed since this run.' : 'Updating…';
    element('outdated').textContent = version === this.project.version ? '' : notice;
    this.frame.classList.toggle('outdated', version !== this.project.version);
  }

  async updateSystem(): Promise<void> {
    const { server, version, mainUri: uri } = this.project;
    const origin = { uri, system: '', scenario: undefined, seed: undefined, isSystemView: true };
    const views = growView(this.shown.system ? 'verdict' : 'outline', (upTo) =>
      version === this.project.version
        ? server
            .request<SystemViewResult>(requests.systemView, { uri, upTo })
            .catch((error: unknown) => ({ systems: [], notice: `There is no system to show: ${reasonOf(error)}.` }))
        : Promise.resolve({ systems: [] }),
    );
    for await (const view of views) {
      if (version !== this.project.version || server !== this.project.server) return;
      if (!view.isChecking) this.onSystems(view);
      this.shown.system = { subject: { kind: 'system', view, isUpdate: true }, origin, version };
      if (this.tab === 'system') this.select('system');
    }
  }

  async run(choice: Omit<RunParams, 'uri'>): Promise<void> {
    const { server, version, mainUri: uri } = this.project;
    const params: RunParams = { ...choice, uri, keepsEvents: true, workDoneToken: progressToken };
    const run = await this.whileRunning(`run ${choice.scenario}`, () =>
      this.watch<RunResult>(requests.run, { ...params, shrinks: false, isLight: true }),
    );
    if (!run) return;
    const { scenario, seed, variant, schedule, topology } = run;
    const isUnsaved = this.unsaved?.scenario === scenario;
    const origin = {
      uri,
      system: topology.system,
      scenario,
      seed,
      variant: variant ?? undefined,
      schedule,
      isUnsaved,
      lines: choice.lines,
    };
    const shown: Shown = { subject: { kind: 'run', run }, origin, version };
    this.shown.run = shown;
    this.select('run');
    if (run.passed || choice.lines?.length) return;
    const shrunk = await server.request<ShrinkResult>(requests.shrink, { ...params, scenario }).catch(() => null);
    if (!shrunk) return;
    shown.offer = { version: protocolVersion, type: 'offer', title: shrunk.title, request: { type: 'showShrunk', params: shrunk.params } };
    if (this.shown[this.tab] === shown) this.post(shown.offer);
  }

  /** Ends the run that goes on. Returns false if only a new server can end the work. */
  stop(): boolean {
    const { stopRun } = this;
    stopRun?.();
    return stopRun !== undefined;
  }

  /** Shows the progress of a request in the panel. Resolves with undefined if the user stops it. */
  private async watch<Result>(method: string, params: RunParams): Promise<Result | undefined> {
    const { server, version } = this.project;
    const { uri, system = '', scenario, seed, variant, schedule, lines } = params;
    const isUnsaved = this.unsaved !== undefined && this.unsaved.scenario === scenario;
    const origin: Origin = { uri, system, scenario, seed, variant, schedule, lines, isUnsaved, compares: method === requests.compare };
    const before = this.shown.run;
    const cancel = new CancellationTokenSource();
    let running: RunningView = { system, scenario: isUnsaved ? undefined : scenario };
    const shown: Shown = { subject: { kind: 'running', running }, origin, version };
    const change = (part: Partial<RunningView>): void => {
      running = { ...running, ...part };
      shown.subject = { kind: 'running', running };
      if (this.shown[this.tab] === shown) this.select(this.tab);
    };
    const open = (): void => {
      this.shown.run = shown;
      this.select('run');
    };
    const opening = setTimeout(open, quickRunMs);
    server.onRunProgress = ({ progress }) => {
      if (!running.isStopped) change({ progress });
    };
    this.stopRun = () => {
      // A server that is busy with a check can't answer, so a second click replaces it.
      this.stopRun = undefined;
      cancel.cancel();
      change({ isStopped: true });
      open();
    };
    try {
      const result = await server.request<Result>(method, { ...params, progressToken }, cancel.token);
      return running.isStopped ? undefined : result;
    } catch (error) {
      if (running.isStopped) return undefined;
      this.shown.run = before;
      this.select(before ? this.tab : 'system');
      throw error;
    } finally {
      clearTimeout(opening);
      this.stopRun = undefined;
    }
  }

  /** Gives the shown run these details. */
  private async complete(level: DetailLevel): Promise<void> {
    const shown = this.shown.run;
    if (shown?.subject.kind !== 'run' || !lacks(shown.subject.run, level)) return;
    const key = shown.subject.run.deferred?.key ?? '';
    const details = await this.project.server.request<RunDetails>(requests.runDetails, { key, level });
    shown.subject = { kind: 'run', run: addDetails(shown.subject.run, level, details) };
    this.post({ version: protocolVersion, type: 'details', key, level, details });
  }

  private async load(level: DetailLevel): Promise<void> {
    const subject = this.shown.run?.subject;
    const key = subject?.kind === 'run' ? (subject.run.deferred?.key ?? '') : '';
    await this.complete(level).catch((error: unknown) =>
      this.post({ version: protocolVersion, type: 'noDetails', key, reason: reasonOf(error) }),
    );
  }

  private async simulate(params: FailureScenarioParams): Promise<void> {
    const { scenario, edit } = await this.project.server.request<FailureScenarioResult>(requests.failureScenario, params);
    this.unsaved = edit === null ? undefined : { ...params, scenario };
    return this.run({ system: params.system, scenario, shrinks: false });
  }

  showProgress(message: string): void {
    if (this.isRunning) element('progress').textContent = message;
  }

  async compare(system: string, scenario: string | undefined): Promise<void> {
    const { version, mainUri: uri } = this.project;
    const params = { uri, system, scenario, workDoneToken: progressToken };
    const comparison = await this.whileRunning(`run ${scenario}`, () => this.watch<ComparisonView>(requests.compare, params));
    if (!comparison) return;
    const origin = { uri, system, scenario, seed: undefined, compares: true };
    this.shown.run = { subject: { kind: 'comparison', comparison }, origin, version };
    this.select('run');
  }

  private async whileRunning<Result>(what: string, work: () => Promise<Result>): Promise<Result | undefined> {
    if (this.isRunning) return void say('A run is still in progress. Wait for it, or stop it first.');
    const { server } = this.project;
    const setRunning = (isRunning: boolean): void => {
      this.isRunning = isRunning;
      element('run').hidden = isRunning;
      element('stop').hidden = !isRunning;
      element('progress').textContent = isRunning ? 'Running…' : '';
    };
    say('');
    setRunning(true);
    try {
      return await work();
    } catch (error) {
      return void say(server === this.project.server ? `Couldn't ${what}: ${reasonOf(error)}.` : 'The run was stopped and has no result.');
    } finally {
      setRunning(false);
    }
  }

  private select(tab: Tab): void {
    this.tab = tab;
    element<HTMLButtonElement>('run-tab').disabled = this.shown.run === undefined;
    for (const each of ['system', 'run']) element(`${each}-tab`).setAttribute('aria-pressed', String(each === tab));
    this.markOutdated();
    const shown = this.shown[tab];
    if (!shown) return;
    this.post({ version: protocolVersion, type: 'show', subject: shown.subject, origin: shown.origin });
    if (shown.offer) this.post(shown.offer);
  }

  private post(message: ToPanel): void {
    this.frame.contentWindow?.postMessage(message, location.origin);
  }

  private async receive(message: FromPanel): Promise<void> {
    const { project } = this;
    switch (message.type) {
      case 'ready':
        return this.select(this.tab);
      case 'showSystem':
        return this.select('system');
      case 'reveal':
        return project.reveal(message.place, message.keepsFocus);
      case 'mark':
        return project.editor.mark(message.range);
      case 'applyFix':
        return project.edit(this.shown.system?.version ?? -1, byFile(message.fix.edits));
      case 'simulate': {
        const { system, failure, row } = message;
        return this.simulate({ uri: project.mainUri, system, failure, row });
      }
      case 'showShrunk':
        return this.simulate(message.params);
      case 'saveScenario':
        return this.saveScenario(message.origin);
      case 'rerun': {
        const { system, scenario, seed, variant, schedule, lines } = message.origin;
        if (message.origin.compares) return this.compare(system, scenario);
        return this.run({ system, scenario, seed, variant, schedule, lines });
      }
      case 'load':
        return this.load(message.level);
      case 'stop':
        return void this.stop();
      case 'walk':
        return this.walk(message.origin);
      case 'addScenario':
        return this.addSteps();
      case 'picture':
        return download('dsys.svg', [message.svg]);
      case 'export':
        return this.offerExport();
      case 'problem':
        return say(`Couldn't draw the result: ${message.message}`);
    }
  }

  /** The text may have changed since the run, so the edits are computed now. */
  private async saveScenario({ uri, system, scenario, lines = [], isUnsaved }: Origin): Promise<void> {
    const { project, unsaved } = this;
    if (isUnsaved && unsaved) {
      const { version } = project;
      const { edit } = await project.server.request<FailureScenarioResult>(requests.failureScenario, unsaved);
      if (edit) project.edit(version, byFile([edit]));
      this.unsaved = undefined;
    }
    if (lines.length > 0) {
      const { version } = project;
      const edit = await project.server.request<AddLinesResult>(requests.addLines, { uri, system, scenario, lines });
      project.edit(version, byFile([edit]));
    }
    if (this.shown.run) this.shown.run = { ...this.shown.run, origin: { ...this.shown.run.origin, isUnsaved: false, lines: undefined } };
  }

  private async walk(origin: Origin): Promise<void> {
    const { server, version } = this.project;
    const { uri, system, scenario: exploration, path = [], stopsBefore } = origin;
    const steps = await this.whileRunning('take the step', () =>
      server.request<StepsResult>(requests.steps, { uri, system, exploration, path, stopsBefore }),
    );
    if (!steps) return;
    const taken = { ...origin, path: steps.taken.map(({ key }) => key), stopsBefore: false };
    this.shown.run = { subject: { kind: 'steps', steps }, origin: taken, version };
    this.select('run');
  }

  private addSteps(): void {
    const shown = this.shown.run;
    if (shown?.subject.kind !== 'steps') return;
    const { scenario, insertAt } = shown.subject.steps;
    if (!scenario || !insertAt) return;
    this.project.edit(shown.version, { [insertAt.uri]: [{ range: { start: insertAt, end: insertAt }, newText: `\n\n${scenario.text}` }] });
  }

  private async offerExport(): Promise<void> {
    const subject = this.shown.run?.subject;
    if (subject?.kind !== 'run') return;
    const dialog = element<HTMLDialogElement>('export');
    const formats = await this.project.server.request<ExportFormatInfo[]>(requests.exportFormats, {});
    const choices = formats.map((format) => {
      const onclick = (): void => {
        dialog.close();
        void attempt('export the run', () => this.exportRun(subject.run, format));
      };
      return button({ onclick }, `${format.title} (${format.opensIn})`);
    });
    element('formats').replaceChildren(...choices);
    dialog.showModal();
  }

  private async exportRun({ digest, scenario }: RunResult, { format, ending }: ExportFormatInfo): Promise<void> {
    await this.complete('everything');
    const parts: string[] = [];
    for (;;) {
      const part = await this.project.server.request<ExportResult | null>(requests.exportRun, {
        digest,
        format,
        begin: parts.length === 0,
      });
      if (!part) throw new Error('its events are no longer kept, so run it again');
      parts.push(part.text);
      if (part.truncated) say('The run has more events than are kept, so the export is incomplete.');
      if (!part.more) return download(`${scenario}.${ending}`, parts);
    }
  }
}

function byFile(edits: readonly { readonly span: SourceRange; readonly text: string }[]): Record<string, TextEdit[]> {
  const changes: Record<string, TextEdit[]> = {};
  for (const { span, text } of edits) {
    const range = { start: span, end: { line: span.endLine, character: span.endCharacter } };
    changes[span.uri] = [...(changes[span.uri] ?? []), { range, newText: text }];
  }
  return changes;
}
