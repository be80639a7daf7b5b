import type { CodeAction, CodeActionParams, Diagnostic, PublishDiagnosticsParams } from 'vscode-languageserver-protocol';
import { button, h, rich } from '../../src/apps/panel/shared/dom.ts';
import type { SystemsView } from '../../src/output/editor-api/system-view.ts';
import type { SourcePlace } from '../../src/output/editor-api/view-model.ts';
import { attempt, element } from './page.ts';
import { offsetOf } from './positions.ts';
import type { Project } from './project.ts';

interface Problem {
  readonly diagnostic: Diagnostic;
  fixes: readonly { readonly name: string; readonly apply: () => void }[];
}

const severities = ['error', 'warning', 'info', 'hint'] as const;
const severityOf = ({ severity = 1 }: Diagnostic): (typeof severities)[number] => severities[severity - 1] ?? 'error';

/** The list shows this many findings of a file, the most severe first. The editor underlines all of them. */
const longestList = 30;

/** The findings with their quick fixes, in the editor and in the list below it. */
export class Problems {
  private readonly byFile = new Map<string, readonly Problem[]>();
  /** The risks in the system view that aren't findings. Null until the view has caught up with the text. */
  private risks: readonly HTMLElement[] | null = null;
  private notChecked: readonly HTMLElement[] = [];
  private isChecked = false;

  constructor(private readonly project: Project) {}

  edited(): void {
    element('problem-count').textContent = 'Checking…';
    this.risks = null;
    this.notChecked = [];
    this.isChecked = false;
  }

  showCaveats({ systems }: SystemsView): void {
    this.risks = systems
      .flatMap(({ overview }) => [overview.headline, ...overview.others])
      .filter(({ verdict, code }) => verdict === 'at-risk' && code === null)
      .map(({ text, cause, span }) =>
        h('li', { class: 'risk' }, this.place('risk', span), ...rich(`: ${text}${cause ? `: ${cause}` : ''}.`)),
      );
    this.notChecked = systems
      .flatMap(({ overview }) => overview.notChecked)
      .map(({ text, span }) => h('li', {}, this.place('not checked', span), ...rich(`: ${text}.`)));
    if (this.isChecked) this.list();
  }

  async show({ uri, diagnostics }: PublishDiagnosticsParams): Promise<void> {
    if (!this.project.editor.textOf(uri)) return;
    const { version, server } = this.project;
    const sorted = diagnostics.toSorted((a, b) => (a.severity ?? 1) - (b.severity ?? 1));
    // `showCaveats` lists the risks.
    const problems = sorted.filter(({ code }) => code !== 'risk').map((diagnostic): Problem => ({ diagnostic, fixes: [] }));
    this.byFile.set(uri, problems);
    this.draw(uri);
    for (const problem of problems.slice(0, longestList)) {
      const { diagnostic } = problem;
      // For an error, ask as a user would, so that the server waits for the fixes that it is still verifying.
      const triggerKind = severityOf(diagnostic) === 'error' ? 1 : 2;
      const params: CodeActionParams = { textDocument: { uri }, range: diagnostic.range, context: { diagnostics: [], triggerKind } };
      const actions = await server.request<CodeAction[]>('textDocument/codeAction', params).catch((): CodeAction[] => []);
      if (version !== this.project.version || this.byFile.get(uri) !== problems) return;
      problem.fixes = actions
        .filter((action) => action.diagnostics?.some(({ message }) => message === diagnostic.message) ?? true)
        .map(({ title, edit }) => ({
          name: title,
          apply: () => void attempt('apply the fix', () => this.project.edit(version, edit?.changes ?? {})),
        }));
      if (problem.fixes.length > 0) this.draw(uri);
    }
  }

  private draw(uri: string): void {
    const { editor } = this.project;
    const text = editor.textOf(uri);
    if (!text) return;
    const underlines = (this.byFile.get(uri) ?? []).map(({ diagnostic, fixes }) => ({
      from: offsetOf(text, diagnostic.range.start),
      to: offsetOf(text, diagnostic.range.end),
      severity: severityOf(diagnostic),
      message: messageOf(diagnostic),
      actions: fixes,
    }));
    editor.underline(uri, underlines);
    this.isChecked = true;
    this.list();
  }

  private list(): void {
    const { risks, notChecked } = this;
    const files = [...this.byFile];
    element('problems').replaceChildren(
      ...files.flatMap(([file, problems]) => problems.slice(0, longestList).map((problem) => this.item(file, problem))),
      ...(risks ?? []),
      ...notChecked,
    );
    const all = [
      ...files.flatMap(([, problems]) => problems.map(({ diagnostic }) => severityOf(diagnostic))),
      ...(risks ?? []).map(() => 'risk'),
    ];
    const count = (severity: string): string => {
      const { length } = all.filter((each) => each === severity);
      return `${length} ${severity}${length === 1 ? '' : 's'}`;
    };
    const ofRisks = risks === null ? ', checking for risks…' : risks.length > 0 ? `, ${count('risk')}` : '';
    const ofGaps = notChecked.length > 0 ? `, ${notChecked.length} not checked` : '';
    const isCut = files.some(([, problems]) => problems.length > longestList);
    element('problem-count').textContent =
      `${count('error')}, ${count('warning')}${ofRisks}${ofGaps}${isCut ? `; the first ${longestList} are listed` : ''}`;
  }

  private place(kind: string, { uri, ...position }: SourcePlace): HTMLElement {
    const file = uri === this.project.mainUri ? '' : `${uri.split('/').at(-1)}, `;
    const onclick = (): void => this.project.editor.reveal(uri, position, false);
    return button({ class: 'place', onclick }, `${kind} in ${file}line ${position.line + 1}`);
  }

  private item(uri: string, { diagnostic, fixes }: Problem): HTMLElement {
    const { range, code } = diagnostic;
    const severity = severityOf(diagnostic);
    const page = `../docs/checks/${encodeURIComponent(String(code))}.html`;
    return h(
      'li',
      { class: severity },
      this.place(severity, { uri, ...range.start }),
      ...rich(`: ${messageOf(diagnostic).split('\n')[0]} `),
      ...(code === undefined ? [] : [h('a', { href: page, target: '_blank' }, String(code))]),
      h('div', { class: 'fixes' }, ...fixes.map(({ name, apply }) => button({ onclick: apply }, ...rich(name)))),
    );
  }
}

function messageOf({ message }: Diagnostic): string {
  return typeof message === 'string' ? message : message.value;
}
