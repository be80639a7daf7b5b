import * as vscode from 'vscode';
import { once } from '../../base/once.ts';
import type { Move } from '../../output/editor-api/basis.ts';
import { type RunParams, requests } from '../../output/editor-api/messages.ts';
import type { Origin } from '../../output/editor-api/panel-messages.ts';
import { quickRunMs, type RunningView } from '../../output/editor-api/running-view.ts';
import { onDidMove, withMove } from './moved-files.ts';
import type { RunningPage, RunPanel } from './run-panel.ts';
import { type Server, ServerStopped } from './server.ts';

/** Shows the progress of a run or a comparison in the panel. That has room for one, so a new request ends the last. */
export class LiveRuns {
  private count = 0;
  private stopLatest: (() => void) | undefined;

  constructor(
    private readonly server: Server,
    private readonly panel: RunPanel,
  ) {
    panel.onStop = () => this.stopLatest?.();
  }

  /** Resolves with undefined if it was stopped. */
  async request<Result>(method: string, params: RunParams, token?: vscode.CancellationToken): Promise<Result | undefined> {
    const { server, panel } = this;
    const { uri, system = '', scenario, seed, variant, schedule, lines } = params;
    const isUnsaved = panel.isUnsaved(uri, scenario ?? '');
    const origin: Origin = { uri, system, scenario, seed, variant, schedule, lines, isUnsaved, compares: method === requests.compare };
    const progressToken = `dsys-run-${++this.count}`;
    const cancel = new vscode.CancellationTokenSource();
    let view: RunningView = { system, scenario: isUnsaved ? undefined : scenario };
    let page: RunningPage | undefined;
    const change = (part: Partial<RunningView>): void => {
      view = { ...view, ...part };
      page?.update(view);
    };
    const stop = (): void => {
      cancel.cancel();
      change({ isStopped: true });
    };
    this.stopLatest?.();
    this.stopLatest = stop;
    const stopping = token?.onCancellationRequested(stop);
    const open = (): void => {
      if (!view.isStopped) page = panel.showRunning(origin, view);
    };
    const opening = setTimeout(open, panel.isOpen ? quickRunMs : 0);
    const running = panel.staleness.whileRunning(server.request<Result>(method, { ...params, progressToken }, cancel.token));
    const moves: Move[] = [];
    const moving = onDidMove(server, (move) => moves.push(move));
    const offerCancel = once(() => notify(`Simulating ${view.scenario ?? system}`, running, stop));
    const listening = server.onRunProgress(({ token, progress }) => {
      if (token !== progressToken || view.isStopped) return;
      change({ progress });
      if (page && !page.isCurrent()) offerCancel();
    });
    try {
      const result = await running;
      return view.isStopped ? undefined : moves.reduce<Result>(withMove, result);
    } catch (error) {
      if (view.isStopped) return undefined;
      // What was measured stays, with the offer to run again.
      if (error instanceof ServerStopped) stop();
      else page?.withdraw();
      throw error;
    } finally {
      clearTimeout(opening);
      listening.dispose();
      moving.dispose();
      stopping?.dispose();
      if (this.stopLatest === stop) this.stopLatest = undefined;
      cancel.dispose();
    }
  }
}

/** The user has put something else into the panel, and still needs a way to stop the run. */
function notify(title: string, running: Promise<unknown>, stop: () => void): Thenable<unknown> {
  return vscode.window.withProgress({ location: vscode.ProgressLocation.Notification, title, cancellable: true }, (_, token) => {
    token.onCancellationRequested(stop);
    return running.catch(() => undefined);
  });
}
