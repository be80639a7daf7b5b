import { type Connection, DiagnosticSeverity } from 'vscode-languageserver';
import { host } from '#host';
import { LineIndex } from '../../src/base/source.ts';
import type { Severities } from '../../src/findings/finding.ts';
import { type Config, ConfigError, Configs, configName } from '../../src/language/project/config.ts';
import { toRange } from '../host/convert.ts';

/** Reads the `dsys.json` that applies to each file, and reports its errors as diagnostics in that `dsys.json`. */
export class Configuration {
  private readonly configs = new Configs(() => host.pages.codes(), {
    parent: (folder) => (isOutermost(folder) ? undefined : parentOf(folder)),
    file: (folder) => `${folder}/${configName}`,
    read: (uri) => {
      const read = host.readText(uri);
      this.read.set(uri, JSON.stringify(read));
      if (typeof read === 'object') throw new Error(read.error);
      return read;
    },
  });
  /** The host's answer for each place where a `dsys.json` was looked for. */
  private readonly read = new Map<string, string | undefined>();
  /** The URIs of the configuration files that have errors. */
  private readonly wrong = new Set<string>();

  constructor(private readonly connection: Connection) {}

  readonly severitiesOf = (uri: string): Severities | undefined => this.configOf(uri)?.severity;

  /** The URIs of the files and folders of each environment. */
  environmentsOf(uri: string): ReadonlyMap<string, readonly string[]> {
    const { folder, environments = {} } = this.configOf(uri) ?? {};
    const uriOf = (path: string): string =>
      new URL(`./${path.replace(/[%#?]/g, encodeURIComponent)}`, `${folder}/`).href.replace(/\/$/, '');
    return new Map(Object.entries(environments).map(([name, paths]) => [name, paths.map(uriOf)]));
  }

  private configOf(uri: string): Config | undefined {
    // Some documents, such as untitled ones, aren't in a folder.
    if (!uri.includes('://')) return undefined;
    try {
      return this.configs.of(parentOf(uri)) ?? undefined;
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error;
      this.show(error);
      return undefined;
    }
  }

  /** Whether the host now has another answer for one of the places where a `dsys.json` was looked for. */
  hasChanged(isWanted: (uri: string) => boolean = () => true): boolean {
    return this.read.entries().some(([uri, known]) => isWanted(uri) && JSON.stringify(host.readText(uri)) !== known);
  }

  /** Called when a `dsys.json` is changed, created or deleted. */
  changed(): void {
    this.configs.forget();
    this.read.clear();
    for (const uri of this.wrong) void this.connection.sendDiagnostics({ uri, diagnostics: [] });
    this.wrong.clear();
  }

  private show({ path: uri, text, message, start, end }: ConfigError): void {
    if (this.wrong.has(uri)) return;
    this.wrong.add(uri);
    const range = toRange({ start, end }, new LineIndex(text));
    void this.connection.sendDiagnostics({ uri, diagnostics: [{ range, message, severity: DiagnosticSeverity.Error, source: 'dsys' }] });
  }
}

const parentOf = (uri: string): string => uri.slice(0, uri.lastIndexOf('/'));

/** Whether a folder is a root, such as `vscode-vfs://github`, `file://` or `file:///c:`. */
const isOutermost = (folder: string): boolean => /^[^/]*:\/\/[^/]*(\/[a-z]:)?$/i.test(folder);
