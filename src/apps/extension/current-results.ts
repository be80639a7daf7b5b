import * as vscode from 'vscode';
import type { Basis } from '../../output/editor-api/basis.ts';
import { type AreCurrentParams, requests } from '../../output/editor-api/messages.ts';

/** The part of the language server that is used here. */
interface Server {
  onFilesChanged(listener: () => void): vscode.Disposable;
  onStarted(listener: () => void): vscode.Disposable;
  request<Result>(method: string, params: unknown): Promise<Result>;
}

/** Stands for the result that something shows. */
export interface Watch extends vscode.Disposable {
  /** The server's latest answer. */
  readonly isCurrent: boolean;
}

interface Watched {
  readonly basis: Basis;
  readonly onChange: (isCurrent: boolean) => void;
  isCurrent: boolean;
}

/** Asks the server whether the shown results are current, whenever a file has changed. Nothing in the extension decides that itself. */
export class CurrentResults implements vscode.Disposable {
  private readonly watched = new Set<Watched>();
  private readonly listening: vscode.Disposable;
  private isAsking = false;
  private isOutdated = false;

  constructor(private readonly server: Server) {
    this.listening = vscode.Disposable.from(
      server.onFilesChanged(() => void this.update()),
      server.onStarted(() => void this.update()),
    );
  }

  /** For the moment before a result is used. Without an answer, it is not current. */
  async isCurrent(basis: Basis | undefined): Promise<boolean> {
    return basis === undefined || (await this.ask([basis]))[0] === true;
  }

  /** The files may have changed while the result was computed, so it asks at once too. */
  watch(basis: Basis, onChange: (isCurrent: boolean) => void): Watch {
    const watched: Watched = { basis, onChange, isCurrent: true };
    this.watched.add(watched);
    void this.update();
    return {
      get isCurrent() {
        return watched.isCurrent;
      },
      dispose: () => this.watched.delete(watched),
    };
  }

  dispose(): void {
    this.listening.dispose();
    this.watched.clear();
  }

  /** One question at a time, so that a burst of keystrokes doesn't queue many. */
  private async update(): Promise<void> {
    this.isOutdated = true;
    if (this.isAsking) return;
    this.isAsking = true;
    try {
      while (this.isOutdated && this.watched.size > 0) {
        this.isOutdated = false;
        await this.tell([...this.watched]);
      }
    } finally {
      this.isAsking = false;
    }
  }

  private async tell(all: readonly Watched[]): Promise<void> {
    const answers = await this.ask(all.map(({ basis }) => basis));
    for (const [at, watched] of all.entries()) {
      const isCurrent = answers[at] === true;
      if (!this.watched.has(watched) || watched.isCurrent === isCurrent) continue;
      watched.isCurrent = isCurrent;
      watched.onChange(isCurrent);
    }
  }

  private ask(bases: readonly Basis[]): Promise<readonly boolean[]> {
    return this.server.request<readonly boolean[]>(requests.areCurrent, { bases } satisfies AreCurrentParams).catch(() => []);
  }
}
