import { host } from '#host';
import { fingerprintOf } from '../../src/language/model/fingerprint.ts';
import type { SystemCode } from '../../src/language/model/system-code.ts';
import type { CheckReport, DeploymentCard } from '../../src/pipeline/api.ts';
import { AnalysisClient } from '../../src/pipeline/workers/analysis-client.ts';
import type { AnalysisRequest } from '../../src/pipeline/workers/analysis-worker.ts';
import { addUnusedValues, needsVariation } from '../../src/pipeline/workers/vary-report.ts';
import type { Session } from '../runs/session.ts';
import { BackgroundRuns } from './background-runs.ts';
import { DebouncedQueue, Waiters } from './debounced-queue.ts';
import { completeCheck, isUnfinished } from './thorough-check.ts';

/** Callbacks through which the background analysis updates the editor. */
export interface AnalysisListener {
  /** A file has more thorough findings than those already published. */
  publish(uri: string): void;
  /** Cards have changed, so the editor should request hints and lenses again. */
  refresh(): void;
  /** Shows progress while `work` runs. */
  progress<T>(title: string, work: () => Promise<T>): Promise<T>;
  /** Logs an internal error. */
  log(message: string): void;
}

/** Cards of a file. */
export interface KnownCards {
  readonly cards: readonly DeploymentCard[];
  /** False if the cards belong to an earlier version of the text and new ones are still being computed. */
  readonly fresh: boolean;
}

/** A factor on the work limits of searches. */
const cardEffort = 5;
/** The debounce delay after an edit, in ms. */
const quietMs = 300;
/** Values are varied only once the user has stopped typing for this many ms. */
const restingMs = 1_500;
/** The size of the card cache, which is keyed by a system's content. */
const maxCachedContents = 128;

type CardKind = Extract<AnalysisRequest['kind'], 'cards' | 'explored'>;

const defersFixes = ({ findings }: CheckReport): boolean => findings.some(({ isFixDeferred }) => isFixDeferred);

const contentOf = (code: SystemCode, kind: CardKind): string => `${kind} ${fingerprintOf(code)}`;

/**
 * Runs the analyses that are too slow for a keystroke in workers: resilience cards, small explorations, quick fixes, generated
 * runs, unused values, and the questions that the quick check left undecided.
 */
export class BackgroundAnalysis {
  private readonly cardAnalyst = new AnalysisClient(host.analysis, true);
  private readonly checkAnalyst = new AnalysisClient(host.analysis, true);
  private readonly cardWork = new DebouncedQueue(
    (uri) =>
      this.guarded(() => this.computeCards(uri)).finally(() => {
        this.reportInProgress = null;
        this.cardWaiters.wake(uri);
      }),
    () => this.cardAnalyst.cancel(),
    quietMs,
  );
  private readonly checkWork = new DebouncedQueue(
    (uri) => this.guarded(() => this.checkThoroughly(uri)),
    () => this.checkAnalyst.cancel(),
    quietMs,
  );
  private readonly runs: BackgroundRuns;
  private readonly runWork = new DebouncedQueue(
    (uri) => this.guarded(() => this.playRuns(uri)),
    () => this.runs.cancel(),
    quietMs,
  );
  private readonly valueAnalyst = new AnalysisClient(host.analysis, true);
  private readonly valueWork = new DebouncedQueue(
    (uri) => this.guarded(() => this.varyValues(uri)),
    () => this.valueAnalyst.cancel(),
    restingMs,
  );
  private readonly known = new Map<string, { readonly report: CheckReport; readonly cards: readonly DeploymentCard[] }>();
  /** The report whose cards are being computed. */
  private reportInProgress: CheckReport | null = null;
  /** Reports in which nothing is left to search for. */
  private readonly thorough = new WeakSet<CheckReport>();
  /** The versions of files for which the user has asked for a fix. */
  private readonly requested = new WeakSet<object>();
  private readonly byContent = new Map<string, readonly DeploymentCard[]>();
  private readonly cardWaiters = new Waiters();
  private readonly checkWaiters = new Waiters();

  constructor(
    private readonly session: Session,
    private readonly client: AnalysisListener,
  ) {
    this.runs = new BackgroundRuns(session);
  }

  /** Called after a file's diagnostics were published. Cancels any work on its previous text. */
  published(uri: string, isOpenFile: boolean): void {
    const report = this.session.report(uri);
    // Restart only interrupted work. Otherwise, the editor's next request for hints triggers it.
    if (this.reportInProgress !== report && this.cardWork.stop(uri)) this.cardWork.want(uri);
    else this.cardWork.touch(uri);
    this.valueWork.drop(uri);
    this.runWork.drop(uri);
    if (isOpenFile && !this.isLeftOpen(report)) this.runWork.want(uri);
    if (this.thorough.has(report)) return;
    this.checkWork.drop(uri);
    if (isOpenFile && this.isLeftOpen(report)) this.checkWork.want(uri);
  }

  /** Shows a report of the current text that has the thorough check and generated runs. */
  adopt(report: CheckReport): void {
    const { uri } = report;
    this.checkWork.drop(uri);
    this.thorough.add(report);
    this.session.improve(uri, report);
    this.client.publish(uri);
    this.client.refresh();
    this.checkWaiters.wake(uri);
  }

  /** Cancels the work on a file that is gone, which also ends its progress indicator. */
  forget(uri: string): void {
    this.cardWork.drop(uri);
    this.valueWork.drop(uri);
    this.runWork.drop(uri);
    this.checkWork.drop(uri);
  }

  /** Returns the cards known so far, and schedules an update if they are stale. */
  cards(uri: string): KnownCards {
    const report = this.session.report(uri);
    const known = this.known.get(uri);
    if (known?.report === report) return { cards: known.cards, fresh: true };
    if (this.reportInProgress !== report && report.systems.some(({ system }) => system !== null)) this.cardWork.want(uri);
    return { cards: known?.cards ?? [], fresh: false };
  }

  /** Waits up to `atMostMs` for the cards of the current text, and otherwise returns those that are ready. */
  async waitForCards(uri: string, atMostMs: number): Promise<readonly DeploymentCard[]> {
    const now = this.cards(uri);
    if (now.fresh) return now.cards;
    if (this.reportInProgress === null) this.cardWork.hurry(uri);
    await this.cardWaiters.wait(uri, atMostMs);
    return this.session.report(uri).systems.flatMap(({ code }) => this.findCards(code) ?? []);
  }

  /** The cards of a system as it is now, or undefined until they are ready. */
  findCards(code: SystemCode): readonly DeploymentCard[] | undefined {
    return this.byContent.get(contentOf(code, 'cards'));
  }

  /** Lifts the budget for fixes, and waits up to `atMostMs` for the thorough check to finish what was left open. */
  async waitForFixes(uri: string, atMostMs: number): Promise<void> {
    const report = this.session.report(uri);
    this.requested.add(this.session.file(uri));
    if (defersFixes(report)) this.thorough.delete(report);
    if (!this.isLeftOpen(report)) return;
    this.checkWork.hurry(uri);
    await this.checkWaiters.wait(uri, atMostMs);
  }

  /** Whether the thorough check or generated runs may still decide a promise. */
  mayCloseCells(uri: string): boolean {
    const report = this.session.report(uri);
    return this.runs.isNeeded(report) || (!this.thorough.has(report) && report.systems.some(({ leftOpen }) => leftOpen));
  }

  /** Waits up to `atMostMs` until they have, or until the text changes. */
  async waitForCells(uri: string, atMostMs: number): Promise<void> {
    const { versions } = this.session;
    const basis = versions.basisOf(uri);
    const deadline = performance.now() + atMostMs;
    while (performance.now() < deadline && versions.isCurrent(basis) && this.mayCloseCells(uri)) {
      (this.isLeftOpen(this.session.report(uri)) ? this.checkWork : this.runWork).hurry(uri);
      await this.checkWaiters.wait(uri, quietMs);
    }
  }

  dispose(): void {
    this.cardWork.dispose();
    this.checkWork.dispose();
    this.valueWork.dispose();
    this.runWork.dispose();
    this.valueAnalyst.close();
    this.cardAnalyst.close();
    this.checkAnalyst.close();
  }

  private isLeftOpen(report: CheckReport): boolean {
    return !this.thorough.has(report) && report.systems.some(isUnfinished);
  }

  /** Whether no newer or better report has replaced it. It never waits for the check of a newer text. */
  private isLatest(uri: string, report: CheckReport): boolean {
    return this.session.isReportAtHand(uri) && this.session.report(uri) === report;
  }

  private async computeCards(uri: string): Promise<void> {
    await this.session.stepwise.complete(uri);
    const report = this.session.report(uri);
    this.reportInProgress = report;
    const before = this.known.get(uri)?.cards ?? [];
    const wasUpdating = report.systems.some(({ code, system }) => system && !this.findCards(code));
    const cards: DeploymentCard[] = [];
    for (const { code, system } of report.systems) {
      if (system === null) {
        // The system has errors, probably in the middle of an edit, so keep its previous cards.
        cards.push(...before.filter((card) => card.system === code.name));
        continue;
      }
      const own = await this.cardsOf(code, 'cards');
      if (own === null) return;
      cards.push(...own);
    }
    if (!this.isLatest(uri, report)) return;
    this.known.set(uri, { report, cards });
    if ((wasUpdating && before.length > 0) || JSON.stringify(before) !== JSON.stringify(cards)) this.client.refresh();
    // Explorations take longer, so release the requests that wait for cards first.
    this.cardWaiters.wake(uri);
    for (const { code, runnable } of report.systems) {
      if (!runnable || this.explored(code)) continue;
      if ((await this.cardsOf(code, 'explored')) === null) return;
      this.client.refresh();
    }
  }

  /** The results of a system's background explorations, or undefined until they are ready. */
  explored(code: SystemCode): readonly DeploymentCard[] | undefined {
    return code.explorations.length === 0 ? [] : this.byContent.get(contentOf(code, 'explored'));
  }

  /** The cards of a system, or null if canceled. They are cached by content, so unrelated edits cost nothing. */
  private async cardsOf(code: SystemCode, kind: CardKind): Promise<readonly DeploymentCard[] | null> {
    const content = contentOf(code, kind);
    const known = this.byContent.get(content);
    if (known !== undefined) return known;
    const cards: DeploymentCard[] = [];
    const answer = await this.cardAnalyst.ask({ kind, code, effort: cardEffort }, (card) => cards.push(card));
    if (answer.kind === 'stopped' && answer.why === 'cancelled') return null;
    // If the worker ran out of memory, cache the partial result, because a retry would fail too.
    this.byContent.set(content, cards);
    for (const oldest of this.byContent.keys()) {
      if (this.byContent.size <= maxCachedContents) break;
      this.byContent.delete(oldest);
    }
    return cards;
  }

  /** Repeats the undecided checks with higher work limits, and publishes the result unless the file has changed. */
  private async checkThoroughly(uri: string): Promise<void> {
    // The check of a newer text asks again when it is published.
    if (!this.session.isReportAtHand(uri)) return;
    const report = this.session.report(uri);
    const file = this.session.file(uri);
    const isFixRequested = this.requested.has(file);
    const better = await this.client.progress(`dsys: checking ${uri.split('/').at(-1)} thoroughly`, () =>
      completeCheck(this.session, this.checkAnalyst, report, isFixRequested),
    );
    if (better === null) return;
    // The user has asked for a fix meanwhile.
    if (defersFixes(better) && this.requested.has(file)) return this.checkThoroughly(uri);
    this.thorough.add(better);
    this.session.improve(uri, better);
    this.client.publish(uri);
    this.checkWaiters.wake(uri);
  }

  /** The calculated marks are published already. Values are varied once no cell is left to runs. */
  private async playRuns(uri: string): Promise<void> {
    if (!this.session.isReportAtHand(uri)) return;
    const report = this.session.report(uri);
    const judged = this.runs.isNeeded(report)
      ? await this.client.progress(`dsys: running ${uri.split('/').at(-1)}`, () => this.runs.add(report))
      : report;
    if (judged === null || !this.isLatest(uri, report)) return;
    if (judged === report) return this.valueWork.want(uri, restingMs - quietMs);
    this.adopt(judged);
  }

  private async varyValues(uri: string): Promise<void> {
    if (!this.session.isReportAtHand(uri)) return;
    const report = this.session.report(uri);
    if (!report.systems.some((system) => needsVariation(system))) return;
    const varied = await addUnusedValues(report, this.valueAnalyst, { severities: this.session.severitiesOf(uri) });
    if (varied === null || !this.isLatest(uri, report)) return;
    this.thorough.add(varied);
    this.session.improve(uri, varied);
    if (varied.findings.length !== report.findings.length) this.client.publish(uri);
    if (varied.systems.some(({ unused }) => unused?.unchecked.length)) this.client.refresh();
  }

  private async guarded(work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      this.client.log(error instanceof Error ? (error.stack ?? error.message) : String(error));
    }
  }
}
