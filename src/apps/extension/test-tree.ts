import * as vscode from 'vscode';
import { requests, type ScenarioInfo, type TestedFile, type TestsParams } from '../../output/editor-api/messages.ts';
import { respell } from './moved-files.ts';
import type { Server } from './server.ts';

/** How long a file must stay unchanged before its tests are listed again, in ms. */
const quietMs = 300;

export const checksLabel: string = 'Checks and generated runs';

/** No scenario has this id, because theirs have a dot. */
export const checksId: string = 'checks';

export function idOf({ system, scenario }: Pick<ScenarioInfo, 'system' | 'scenario'>): string {
  return `${system}.${scenario}`;
}

/** The items of the Testing view: the files that the server lists, each with its checks and its scenarios. */
export class TestTree implements vscode.Disposable {
  private readonly scenarios = new WeakMap<vscode.TestItem, ScenarioInfo>();
  private readonly changed = new Set<string>();
  private readonly listening: vscode.Disposable;
  private timer: ReturnType<typeof setTimeout> | undefined;
  /** Lists are applied in the order in which they were asked for. */
  private latest: Promise<void> = Promise.resolve();
  private hasListedAll = false;

  constructor(
    private readonly server: Server,
    private readonly controller: vscode.TestController,
  ) {
    controller.resolveHandler = () => this.update({});
    controller.refreshHandler = () => this.update({ rereads: true });
    this.listening = vscode.Disposable.from(
      server.onFilesChanged(({ files }) => this.updateSoon(files)),
      server.onStarted(() => this.hasListedAll && this.updateQuietly({})),
    );
  }

  /** Undefined for a file, and for its checks. */
  scenarioOf(item: vscode.TestItem): ScenarioInfo | undefined {
    return this.scenarios.get(item);
  }

  find(uri: vscode.Uri, id: string): vscode.TestItem | undefined {
    return this.controller.items.get(uri.toString())?.children.get(id);
  }

  update(params: TestsParams): Promise<void> {
    const updated = this.latest.then(() => this.list(params));
    this.latest = updated.catch(() => undefined);
    return updated;
  }

  /** The tests that a request includes, as the disk has them now. */
  async listWanted({ include, exclude = [] }: vscode.TestRunRequest): Promise<vscode.TestItem[]> {
    await this.update({ rereads: true, ...(include && { files: [...new Set(include.map(({ uri }) => String(uri)))] }) });
    const isAmong = (item: vscode.TestItem, others: readonly vscode.TestItem[]): boolean =>
      others.some((other) => other === item || other === item.parent);
    const all = [...this.controller.items].flatMap(([, file]) => [...file.children].map(([, item]) => item));
    return all.filter((item) => (!include || isAmong(item, include)) && !isAmong(item, exclude));
  }

  dispose(): void {
    this.listening.dispose();
    clearTimeout(this.timer);
  }

  private updateSoon(files: readonly string[]): void {
    for (const file of files) this.changed.add(respell(file));
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      this.updateQuietly({ files: [...this.changed] });
      this.changed.clear();
    }, quietMs);
  }

  private updateQuietly(params: TestsParams): void {
    this.update(params).catch((error: unknown) => this.server.log(`Couldn't list the tests: ${error}`));
  }

  private async list(params: TestsParams): Promise<void> {
    const { items } = this.controller;
    const tested = await this.server.request<readonly TestedFile[]>(requests.tests, params);
    const listed = new Set(tested.map(({ uri }) => respell(uri)));
    for (const id of params.files ?? [...items].map(([known]) => known)) if (!listed.has(id)) items.delete(id);
    for (const file of tested) this.show(file);
    this.hasListedAll ||= params.files === undefined;
  }

  /** Updates existing items in place, so that the tree keeps its expansion state and its results. */
  private show({ uri: spelled, scenarios }: TestedFile): void {
    const uri = vscode.Uri.parse(spelled);
    const { children } = this.ensure(this.controller.items, uri.toString(), vscode.workspace.asRelativePath(uri), uri);
    const ids = new Set([checksId, ...scenarios.map(idOf)]);
    for (const [id] of [...children]) if (!ids.has(id)) children.delete(id);
    this.ensure(children, checksId, checksLabel, uri);
    for (const info of scenarios) {
      const item = this.ensure(children, idOf(info), info.scenario, uri);
      const range = new vscode.Range(info.startLine, 0, info.endLine, 0);
      item.description ??= info.system;
      if (!item.range?.isEqual(range)) item.range = range;
      this.scenarios.set(item, info);
    }
  }

  private ensure(items: vscode.TestItemCollection, id: string, label: string, uri: vscode.Uri): vscode.TestItem {
    const known = items.get(id);
    if (known) return known;
    const item = this.controller.createTestItem(id, label, uri);
    items.add(item);
    return item;
  }
}
