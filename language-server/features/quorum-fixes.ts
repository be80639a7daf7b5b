import type { CodeAction, Range } from 'vscode-languageserver';
import { host } from '#host';
import type { Fix } from '../../src/findings/finding.ts';
import type { SystemCode } from '../../src/language/model/system-code.ts';
import { AnalysisClient } from '../../src/pipeline/workers/analysis-client.ts';
import type { Session } from '../runs/session.ts';
import { fixAction, offsetsOf } from './code-actions.ts';

/** The debounce delay before a search starts, in ms. */
const quietMs = 300;
/** How long an automatically triggered request waits for a search, in ms. */
const automaticMs = 1000;

/** Code actions that replace a quorum system with a better one over the same nodes. */
export class QuorumFixes {
  /** Keyed by the checked system, which is replaced by any edit inside it. */
  private readonly known = new WeakMap<SystemCode, Fix | null>();
  private searching: Promise<void> | null = null;

  constructor(
    private readonly session: Session,
    private readonly log: (message: string) => void,
  ) {}

  /** A search that takes longer than `patienceMs` continues, and the next request gets its result. */
  async at(uri: string, range: Range, patienceMs = automaticMs): Promise<CodeAction[]> {
    const code = this.systemAt(uri, range);
    if (code === undefined) return [];
    const end = performance.now() + patienceMs;
    // The running search may be for an earlier version of the text.
    while (!this.known.has(code) && this.systemAt(uri, range) === code && performance.now() < end) {
      this.searching ??= this.search(uri, range, code).finally(() => {
        this.searching = null;
      });
      await Promise.race([this.searching, after(end - performance.now())]);
    }
    const fix = this.known.get(code);
    return fix && this.systemAt(uri, range) === code ? [fixAction(this.session, fix)].filter((action) => action !== undefined) : [];
  }

  /** The system that declares a quorum in this range, if it states the capacity of some of its nodes. */
  private systemAt(uri: string, range: Range): SystemCode | undefined {
    const offsets = offsetsOf(this.session, uri, range);
    if (offsets === null) return undefined;
    const told = new Set(['cpu', 'read_capacity', 'write_capacity']);
    return this.session
      .report(uri)
      .systems.find(
        ({ code, system }) =>
          system !== null &&
          code.groups.some(({ attributes }) => attributes.some(({ name }) => told.has(name))) &&
          code.quorums.some(({ span }) => span.uri === uri && span.start <= offsets.end && offsets.start <= span.end),
      )?.code;
  }

  private async search(uri: string, range: Range, code: SystemCode): Promise<void> {
    await after(quietMs);
    if (this.systemAt(uri, range) !== code) return;
    const analyst = new AnalysisClient(host.analysis);
    try {
      const answer = await analyst.ask({ kind: 'better', code, effort: 1 });
      this.known.set(code, answer.kind === 'done' ? answer.fix : null);
    } catch (error) {
      this.known.set(code, null);
      this.log(error instanceof Error ? (error.stack ?? error.message) : String(error));
    } finally {
      analyst.close();
    }
  }
}

function after(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
