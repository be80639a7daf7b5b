import {
  type CodeAction,
  CodeActionRequest,
  type Connection,
  type Diagnostic,
  DiagnosticSeverity,
  DidChangeTextDocumentNotification,
  DidChangeWatchedFilesNotification,
  DidCloseTextDocumentNotification,
  DidOpenTextDocumentNotification,
  type Range,
  TextDocumentSyncKind,
} from 'vscode-languageserver';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { host } from '#host';
import { fixAction } from '../../../../language-server/features/code-actions.ts';
import { type LinesOf, toDiagnostic, toRange } from '../../../../language-server/host/convert.ts';
import type { UriMapper } from '../../../../language-server/host/uris.ts';
import { DebouncedQueue } from '../../../../language-server/state/debounced-queue.ts';
import { LineIndex } from '../../../base/source.ts';
import { uniqueBy } from '../../../base/unique-by.ts';
import type { Finding } from '../../../findings/finding.ts';
import { gapId } from '../../../findings/gap-names.ts';
import type { Statement } from '../../../findings/statement.ts';
import {
  hasWorkload,
  isManifest,
  isYamlFile,
  manifestFiles,
  manifestLanguage,
  manifestLimits,
} from '../../../output/editor-api/manifests.ts';
import { rangeIn, type SystemView, systemViewOf } from '../../../output/editor-api/system-view.ts';
import type { Audit } from '../audit.ts';
import type { Judge } from '../judge.ts';
import type { InputFile } from '../reader.ts';
import type { ModelAudits } from './model-audits.ts';

/** What the audit says about one open manifest. */
interface Audited {
  readonly findings: readonly Finding[];
  readonly notChecked: readonly Statement[];
  readonly linesOf: LinesOf;
  /** The audit of the whole folder, if there was one. */
  readonly whole: Audit | null;
}

const nothing: Audited = { findings: [], notChecked: [], linesOf: () => undefined, whole: null };

/** How long a manifest must stay unchanged before it is audited, in ms. */
const quietMs = 300;

/** Audits the open YAML documents, each with the other manifests of its folder. They never become part of the workspace. */
export class Manifests {
  private readonly open = new Map<string, TextDocument>();
  private readonly audits = new Map<string, Promise<Audited>>();
  private readonly revisions = new Map<string, number>();
  /** It keeps the compiled products and its answers from one edit to the next. */
  private judge: Judge | undefined;
  private readonly queue = new DebouncedQueue(
    (uri) => this.publish(uri),
    () => undefined,
    quietMs,
  );

  constructor(
    private readonly connection: Connection,
    private readonly uris: UriMapper,
    private readonly isEnabled: () => Promise<boolean>,
    private readonly models: ModelAudits,
    private readonly onChanged: (uris: readonly string[]) => void,
  ) {}

  /** Takes the notifications about YAML documents. The result passes on those about all others. */
  otherDocuments(): Connection {
    const { connection, open } = this;
    return {
      ...connection,
      onDidOpenTextDocument: (next) =>
        connection.onDidOpenTextDocument((params) => {
          const { uri, languageId, version, text } = params.textDocument;
          if (languageId !== manifestLanguage) return next(params);
          open.set(uri, TextDocument.create(uri, languageId, version, text));
          this.changed(uri);
          this.queue.hurry(uri);
        }),
      onDidChangeTextDocument: (next) =>
        connection.onDidChangeTextDocument((params) => {
          const { uri, version } = params.textDocument;
          const document = open.get(uri);
          if (!document) return next(params);
          open.set(uri, TextDocument.update(document, params.contentChanges, version));
          this.changed(uri);
        }),
      onDidCloseTextDocument: (next) =>
        connection.onDidCloseTextDocument((params) => {
          const { uri } = params.textDocument;
          if (!open.delete(uri)) return next(params);
          this.audits.delete(uri);
          this.queue.drop(uri);
          void connection.sendDiagnostics(this.uris.write({ uri, diagnostics: [] }));
          this.changed(uri);
        }),
    };
  }

  /** Asks the extension for YAML documents and their code actions only. Everything else is left to the user's YAML extension. */
  register(folders: readonly string[]): void {
    const schemes = new Set(['file', 'untitled', ...folders.map((folder) => folder.slice(0, folder.indexOf(':')))]);
    const documentSelector = [...schemes].map((scheme) => ({ scheme, language: manifestLanguage }));
    const { client } = this.connection;
    void Promise.allSettled([
      client.register(DidChangeTextDocumentNotification.type, { documentSelector, syncKind: TextDocumentSyncKind.Incremental }),
      client.register(DidCloseTextDocumentNotification.type, { documentSelector }),
      client.register(DidOpenTextDocumentNotification.type, { documentSelector }),
      client.register(CodeActionRequest.type, { documentSelector, codeActionKinds: ['quickfix'] }),
      client.register(DidChangeWatchedFilesNotification.type, { watchers: [{ globPattern: `**/${manifestFiles}` }] }),
    ]);
  }

  has(uri: string): boolean {
    return this.open.has(uri);
  }

  versionOf(uri: string): string | undefined {
    return this.open.has(uri) ? `revision ${this.revisions.get(uri)}` : undefined;
  }

  /** Audits the open manifests next to a file or in its environment again, or all of them. */
  changed(uri?: string): void {
    this.renew((other) => uri === undefined || folderOf(other) === folderOf(uri) || this.models.areRelated(other, uri));
  }

  modelChanged(uri: string): void {
    this.renew((other) => this.models.areRelated(other, uri));
  }

  private renew(isAffected: (uri: string) => boolean): void {
    const affected = [...this.open.keys()].filter(isAffected);
    for (const other of affected) {
      this.revisions.set(other, (this.revisions.get(other) ?? 0) + 1);
      this.audits.delete(other);
      this.queue.touch(other);
      this.queue.want(other);
    }
    if (affected.length > 0) this.onChanged(affected);
  }

  /** Editors also ask by themselves after each keystroke. Those requests don't start an audit. */
  async codeActions(uri: string, { start, end }: Range, isAsked: boolean): Promise<CodeAction[]> {
    const { findings, linesOf } = await (isAsked ? this.auditOf(uri) : (this.audits.get(uri) ?? nothing));
    const [from = 0, to = 0] = [start, end].map(({ line, character }) => linesOf(uri)?.offset({ line, column: character }));
    const actions = findings
      .filter(({ span }) => span.start <= to && from <= span.end)
      .flatMap((finding) =>
        (finding.fixes ?? []).flatMap((fix) => {
          const [action, diagnostic] = [fixAction({ linesOf }, fix, fix.title), toDiagnostic(finding, linesOf, host.pages, 'none')];
          return action && diagnostic ? [{ ...action, diagnostics: [diagnostic] }] : [];
        }),
      );
    return uniqueBy(actions, ({ title, edit }) => JSON.stringify([title, edit]));
  }

  /** The system view of a manifest, together with the others in its folder. */
  async view(uri: string): Promise<SystemView | null> {
    const { whole, linesOf } = await this.auditOf(uri);
    if (whole === null || this.judge === undefined) return null;
    const { auditOverview } = await import('../overview.ts');
    const name = decodeURIComponent(uri.slice(uri.lastIndexOf('/') + 1));
    return systemViewOf(auditOverview(name, { uri, start: 0, end: 0 }, whole, this.judge), null, (span) =>
      rangeIn(linesOf(span.uri), span),
    );
  }

  dispose(): void {
    this.queue.dispose();
  }

  private async publish(uri: string): Promise<void> {
    const audit = this.auditOf(uri);
    const { findings, notChecked, linesOf } = await audit;
    const version = this.open.get(uri)?.version;
    if (version === undefined || this.audits.get(uri) !== audit) return;
    const hints = notChecked.map(({ text, span }): Diagnostic => {
      const range = toRange(span, linesOf(uri) ?? new LineIndex(''));
      return { range, severity: DiagnosticSeverity.Hint, source: 'dsys', message: `Not checked: ${text}.` };
    });
    const diagnostics = [...findings.flatMap((finding) => toDiagnostic(finding, linesOf, host.pages, 'none') ?? []), ...hints];
    void this.connection.sendDiagnostics(this.uris.write({ uri, version, diagnostics }));
  }

  private auditOf(uri: string): Promise<Audited> {
    const audit =
      this.audits.get(uri) ??
      this.audited(uri).catch((error: unknown) => {
        this.connection.console.error(`The audit of ${uri} failed: ${error instanceof Error ? error.stack : String(error)}`);
        return unchecked(uri, 'this file, because of an internal error that the output channel of dsys shows');
      });
    this.audits.set(uri, audit);
    return audit;
  }

  private async audited(uri: string): Promise<Audited> {
    if (!(await this.isEnabled()) || !hasWorkload(this.open.get(uri)?.getText() ?? '')) return nothing;
    // Loading the readers would slow down the start of the server.
    const [{ audit }, judging] = await Promise.all([import('../audit.ts'), import('../judge.ts')]);
    this.judge ??= new judging.Judge(host.library);
    const files = this.filesAround(uri);
    if (!files) {
      const { files: most, mebibytes } = manifestLimits;
      return unchecked(
        uri,
        `this file, because its folder has more than ${most} YAML files or ${mebibytes} MiB of manifests; run \`dsys audit\``,
      );
    }
    const whole = audit(files, host.library, this.judge);
    // Other files can be invalid, or be variants of this one, such as dev.yaml next to prod.yaml.
    const unusable = new Set(whole.errors.map((error) => error.uri));
    if (unusable.has(uri)) return nothing;
    const usable = files.filter((file) => !unusable.has(file.uri));
    const audited = unusable.size > 0 ? audit(usable, host.library, this.judge) : whole;
    const { findings, statements } = audited;
    const modeled = await this.models.findingsIn(uri, this.judge, (file) => this.open.get(file)?.getText());
    const texts = [...modeled.texts, ...usable.map((file) => [file.uri, file.text] as const)];
    const lines = new Map(texts.map(([file, text]) => [file, new LineIndex(text)]));
    return {
      findings: [...modeled.findings, ...findings.filter(({ span }) => span.uri === uri)],
      notChecked: [
        ...statements.filter(({ kind, span }) => kind === 'not-checked' && span.uri === uri),
        ...modeled.gaps.flatMap((text) => unchecked(uri, text).notChecked),
      ],
      linesOf: (file) => lines.get(file),
      whole: audited,
    };
  }

  /** A manifest, followed by the others of its folder. Null if they exceed the limits, since a part of them would give wrong findings. */
  private filesAround(uri: string): readonly InputFile[] | null {
    const folder = folderOf(uri);
    const onDisk = host
      .filesIn(folder)
      .filter(isYamlFile)
      .map((file) => this.uris.own(file));
    const all = new Set([uri, ...[...onDisk, ...this.open.keys()].filter((other) => folderOf(other) === folder).sort()]);
    if (all.size > manifestLimits.files) return null;
    const files: InputFile[] = [];
    let size = 0;
    for (const file of all) {
      const text = this.open.get(file)?.getText() ?? host.readText(file);
      if (typeof text !== 'string' || !isManifest(text)) continue;
      size += text.length;
      if (size > manifestLimits.mebibytes * 2 ** 20) return null;
      // Lines and columns stay the same.
      files.push({ uri: file, text: text.replace(/\r\n?/g, '\n') });
    }
    return files;
  }
}

function unchecked(uri: string, text: string): Audited {
  return {
    ...nothing,
    notChecked: [{ kind: 'not-checked', gap: gapId('unread-input'), text, subject: null, span: { uri, start: 0, end: 0 } }],
  };
}

/** A document that was never saved has no folder, and stands alone. */
function folderOf(uri: string): string {
  return uri.slice(0, uri.lastIndexOf('/') + 1) || uri;
}
