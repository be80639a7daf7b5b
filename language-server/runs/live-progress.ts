// Tells a client that has asked for it how far its run has come.

import type { Connection } from 'vscode-languageserver';
import { lookAtPlan } from '../../src/execution/simulator/run-progress.ts';
import type { System } from '../../src/language/model/system.ts';
import { type RunParams, type RunProgressParams, runProgressNotification } from '../../src/output/editor-api/messages.ts';
import type { LiveProgress } from '../../src/output/editor-api/running-view.ts';
import type { RunProgress } from '../../src/pipeline/api.ts';
import type { CampaignHooks } from '../../src/pipeline/workers/campaign-task.ts';
import { watchMs } from '../../src/pipeline/workers/worker-messages.ts';

/** Sends the latest state of one request, at most twice a second. */
export class ProgressSender {
  private latest: LiveProgress = {};
  private isSent = true;
  private timer: ReturnType<typeof setTimeout> | undefined;
  /** Workers run several seeds at once. The picture stays with one, until a seed ends or that one falls silent. */
  private followed = { key: '', done: 0, until: 0 };

  constructor(
    private readonly connection: Connection,
    private readonly token: RunParams['progressToken'],
  ) {}

  /** The first picture needs no worker. */
  begin(system: System | null, name: string, choice: Pick<RunParams, 'seed' | 'runs'>, protocol?: string): void {
    if (this.token === undefined) return;
    const scenario = system?.scenarios.find((each) => each.name === name);
    if (system && scenario) {
      const total = choice.seed === undefined ? (choice.runs ?? scenario.seeds) : 1;
      const seed = choice.seed ?? scenario.seed ?? 1;
      this.update({ protocol, seed, seeds: { done: 0, total, failing: 0 }, moment: lookAtPlan(system, scenario) });
    } else this.update({ states: 0 });
  }

  explored(states: number): void {
    this.update({ states });
  }

  hooksFor(protocol?: string): Required<Pick<CampaignHooks, 'onProgress' | 'onMoment'>> {
    return {
      onProgress: (progress) => {
        const isShown = protocol === this.latest.protocol && progress.variant === (this.latest.variant ?? null);
        if (isShown) this.update({ ...this.latest, seeds: countSeeds(progress) });
      },
      onMoment: (progress, { seed, moment }, isRepeat) => {
        const key = `${protocol} ${progress.variant} ${seed}`;
        const now = performance.now();
        if (key !== this.followed.key && progress.done === this.followed.done && now < this.followed.until) return;
        this.followed = { key, done: progress.done, until: now + 1.5 * watchMs };
        this.update({ protocol, variant: progress.variant, seed, seeds: countSeeds(progress), isRepeat, moment });
      },
    };
  }

  end(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
  }

  private update(progress: LiveProgress): void {
    this.latest = progress;
    this.isSent = false;
    if (this.timer === undefined) this.send();
  }

  private send(): void {
    const { token, latest: progress } = this;
    this.timer = undefined;
    if (token === undefined || this.isSent) return;
    this.isSent = true;
    void this.connection.sendNotification(runProgressNotification, { token, progress } satisfies RunProgressParams);
    this.timer = setTimeout(() => this.send(), watchMs);
  }
}

function countSeeds({ done, total, failing }: RunProgress): LiveProgress['seeds'] {
  return { done, total, failing };
}
