import type { CancellationToken, Diagnostic, PublishDiagnosticsParams } from 'vscode-languageserver';
import { once } from '../../src/base/once.ts';
import type { Finding } from '../../src/findings/finding.ts';
import { type PendingDiagnostics, updatingSource } from '../../src/output/editor-api/messages.ts';
import { forEditor } from '../../src/output/report/brief-findings.ts';
import { openRisks } from '../features/risks.ts';
import { withProgress } from '../runs/progress.ts';
import { InterimChecks, type InterimFindings } from '../state/interim.ts';
import { isKnown, type Publisher, type SharedServices } from './server-services.ts';

/** A check that ends within this many ms shows its findings all at once. */
const flickerMs = 250;

export class DefaultPublisher implements Publisher {
  /** By file: the URI under which the client has its diagnostics. */
  private readonly publishedUris = new Map<string, string>();

  constructor(private readonly services: SharedServices) {}

  /** Only our extension tells interim diagnostics from complete ones. */
  private readonly interim = once((): InterimChecks | null => {
    const { Editor: editor, Session: session } = this.services.dsys;
    return editor.client.isExtension ? new InterimChecks(session) : null;
  });

  diagnosticsOf(uri: string): Diagnostic[] {
    const { Session: session } = this.services.dsys;
    if (this.versionOf(uri) !== undefined) this.interim()?.remember(uri);
    return [...this.converted(uri, session.findings(uri)), ...openRisks(session, uri).map(({ diagnostic }) => diagnostic)];
  }

  async publishInterim(uri: string): Promise<boolean> {
    const interim = this.versionOf(uri) === undefined ? null : this.interim()?.findingsOf(uri);
    if (interim) await this.sendInterim(uri, interim);
    return Boolean(interim);
  }

  async check(uri: string, token: CancellationToken): Promise<void> {
    const { Session: session, Connection: connection, Editor: editor } = this.services.dsys;
    if (session.isReportAtHand(uri)) return;
    const interim = this.versionOf(uri) === undefined ? null : this.interim();
    const begun = performance.now();
    await withProgress(connection, editor.client.showsProgress, `dsys: checking ${uri.split('/').at(-1)}`, (say) =>
      session.stepwise.complete(uri, token, (step) => {
        say(step.subject);
        if (interim && performance.now() - begun > flickerMs) void this.sendInterim(uri, interim.findingsAt(uri, step));
      }),
    );
    if (!token.isCancellationRequested) interim?.recordDuration(uri, performance.now() - begun);
  }

  async publish(uri: string): Promise<void> {
    const { dsys, workspace, ServiceRegistry: registry } = this.services;
    if (!isKnown(this.services, uri)) return;
    const version = this.versionOf(uri);
    const document = await workspace.LangiumDocuments.getOrCreateDocument(dsys.Uris.toDocument(uri));
    const diagnostics = await registry.getServices(document.uri).validation.DocumentValidator.validateDocument(document);
    if (version === this.versionOf(uri)) await this.validated(uri, diagnostics);
  }

  fromLangium({ uri, diagnostics }: PublishDiagnosticsParams): Promise<void> {
    const { dsys, workspace } = this.services;
    const own = dsys.Uris.ofDocument(uri);
    if (workspace.LangiumDocuments.hasDocument(dsys.Uris.toDocument(own))) return this.validated(own, diagnostics);
    dsys.Analysis.forget(own);
    return this.send({ uri: own, diagnostics });
  }

  closed(uri: string): void {
    this.interim()?.forget(uri);
  }

  private sendInterim(uri: string, { settled, updating, risks }: InterimFindings): Promise<void> {
    const marked = [...this.converted(uri, updating), ...risks].map((each) => ({ ...each, source: updatingSource }));
    const diagnostics = [...this.converted(uri, settled), ...marked];
    return this.send({ uri, diagnostics, version: this.versionOf(uri) as number, pending: true }).catch(() => undefined);
  }

  private validated(uri: string, diagnostics: Diagnostic[]): Promise<void> {
    const { Analysis: analysis, Manifests: manifests } = this.services.dsys;
    const version = this.versionOf(uri);
    const sent = this.send({ uri, diagnostics, ...(version !== undefined && { version }) });
    analysis.published(uri, version !== undefined);
    manifests.modelChanged(uri);
    return sent;
  }

  /** Undefined unless the file is open. */
  private versionOf(uri: string): number | undefined {
    return this.services.workspace.TextDocuments.get(uri)?.version;
  }

  private converted(uri: string, findings: readonly Finding[]): Diagnostic[] {
    const { Session: session } = this.services.dsys;
    return forEditor(findings).flatMap((finding) => (finding.span.uri === uri ? (session.diagnosticOf(finding) ?? []) : []));
  }

  /** If the client now spells the URI differently, the diagnostics under the old spelling are cleared. */
  private send(params: PublishDiagnosticsParams & PendingDiagnostics): Promise<void> {
    const { Connection: connection, Uris: uris } = this.services.dsys;
    const told = uris.write(params);
    const before = this.publishedUris.get(params.uri);
    if (before !== undefined && before !== told.uri) void connection.sendDiagnostics({ uri: before, diagnostics: [] });
    this.publishedUris.set(params.uri, told.uri);
    return connection.sendDiagnostics(told);
  }
}
