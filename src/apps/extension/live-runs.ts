import * as vscode from 'vscode';
import { type RunParams, requests } from '../../output/editor-api/messages.ts';
import type { Origin } from '../../output/editor-api/panel-messages.ts';
import { quickRunMs, type RunningView } from '../../output/editor-api/running-view.ts';
import type { RunningPage, RunPanel } from './run-panel.ts';
import type { Server } from './server.ts';

/** Shows the progress of a run or a comparison in the panel. That has room for one, so a new request ends the last. */
export class LiveRuns {
  private count = 0;
  private latest: vscode.CancellationTokenSource | undefined;

  constructor(
    private readonly server: Server,
    private readonly panel: RunPanel,
  ) {}

  /** Resolves with undefined if it was stopped or has failed. */
  async request<Result>(method: string, params: RunParams): Promise<Result | undefined> {
    const { server, panel } = this;
    const { uri, system = '', scenario, seed, variant, lines } = params;
    const isUnsaved = panel.isUnsaved(uri, scenario ?? '');
    const origin: Origin = { uri, system, scenario, seed, variant, lines, isUnsaved, compares: method === requests.compare };
    const progressToken = `dsys-run-${++this.count}`;
    const cancel = new vscode.CancellationTokenSource();
    this.latest?.cancel();
    this.latest = cancel;
    let view: RunningView = { system, scenario: isUnsaved ? undefined : scenario };
    let page: RunningPage | undefined;
    const change = (part: Partial<RunningView>): void => {
      view = { ...view, ...part };
      page?.update(view);
    };
    const open = (): void => {
      if (!cancel.token.isCancellationRequested) page = panel.showRunning(origin, view);
    };
    const opening = setTimeout(open, panel.isOpen ? quickRunMs : 0);
    const listening = server.onRunProgress(({ token, progress }) => {
      if (token === progressToken) change({ progress });
    });
    panel.onStop = () => {
      cancel.cancel();
      change({ isStopped: true });
    };
    try {
      const result = await panel.whileRunning(server.request<Result>(method, { ...params, progressToken }, cancel.token));
      return cancel.token.isCancellationRequested ? undefined : result;
    } catch (error) {
      if (cancel.token.isCancellationRequested) return undefined;
      page?.withdraw();
      void vscode.window.showErrorMessage(`Couldn't run it: ${error instanceof Error ? error.message : String(error)}`);
      return undefined;
    } finally {
      clearTimeout(opening);
      listening.dispose();
      if (this.latest === cancel) this.latest = undefined;
      cancel.dispose();
    }
  }
}
