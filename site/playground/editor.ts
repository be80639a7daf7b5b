import { acceptCompletion, closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { bracketMatching } from '@codemirror/language';
import { type Diagnostic, lintGutter, setDiagnostics } from '@codemirror/lint';
import { searchKeymap } from '@codemirror/search';
import { EditorState, type Extension, StateEffect, StateField, type Text, type TransactionSpec } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, highlightActiveLine, keymap, lineNumbers } from '@codemirror/view';
import type { Position, TextEdit } from 'vscode-languageserver-protocol';
import { h } from '../../src/apps/panel/shared/dom.ts';
import type { SourcePlace, SourceRange } from '../../src/output/editor-api/view-model.ts';
import { dsysLanguage } from './highlighting.ts';
import { changesOf, offsetOf, positionOf } from './positions.ts';

const theme = EditorView.theme({
  '&': { height: '100%', fontSize: '13.5px' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.55' },
  '.cm-content': { caretColor: 'var(--text) !important' },
  '.cm-gutters': { background: 'var(--background)', color: 'var(--muted)', border: 'none' },
  '.cm-activeLine': { background: 'rgb(128 128 128 / 9%)' },
  '.pointed': { background: 'rgb(55 148 255 / 25%)' },
  '.cm-tooltip, .cm-panels': { background: 'var(--surface)', color: 'var(--text)', border: '1px solid var(--border)' },
  '.cm-textfield, .cm-button': { background: 'var(--background)', color: 'var(--text)' },
  '.cm-diagnostic, .documentation': { maxWidth: 'min(600px, 90vw)', maxHeight: '280px', overflow: 'auto' },
  '.documentation': { padding: '0 10px' },
  '.documentation th, .documentation td': { paddingRight: '16px', textAlign: 'left' },
  '.documentation pre': { whiteSpace: 'pre-wrap' },
  '.cm-diagnosticAction': { display: 'block', margin: '4px 0 0', textAlign: 'left' },
});

const setMarks = StateEffect.define<DecorationSet>();
/** What the user points at in the picture. */
const marks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (old, { effects, changes }) => effects.find((effect) => effect.is(setMarks))?.value ?? old.map(changes),
  provide: (field) => EditorView.decorations.from(field),
});

/** The editor, which shows one of several files at a time. */
export class Editor {
  private readonly view: EditorView;
  private readonly states = new Map<string, EditorState>();
  private readonly language = dsysLanguage();
  private shown = '';
  onCursor: (place: SourcePlace) => void = () => undefined;

  constructor(
    holder: HTMLElement,
    private readonly picker: HTMLSelectElement,
    onEdit: (uri: string) => void,
  ) {
    // In a shadow root, CodeMirror needs no <style> element, which the page's policy forbids.
    const root = holder.attachShadow({ mode: 'open' });
    this.view = new EditorView({
      parent: root,
      root,
      dispatchTransactions: (transactions, view) => {
        view.update(transactions);
        this.states.set(this.shown, view.state);
        if (transactions.some(({ docChanged }) => docChanged)) onEdit(this.shown);
        else if (transactions.some(({ selection }) => selection))
          this.onCursor({ uri: this.shown, ...positionOf(view.state.doc, view.state.selection.main.head) });
      },
    });
    picker.addEventListener('change', () => this.show(picker.value));
  }

  /** Adds a file. Without `assistance`, it is read-only. */
  add(uri: string, name: string, text: string, assistance?: Extension): void {
    const extensions = [
      theme,
      marks,
      this.language,
      lineNumbers(),
      lintGutter(),
      history(),
      closeBrackets(),
      bracketMatching(),
      highlightActiveLine(),
      EditorView.contentAttributes.of({ 'aria-label': name }),
      keymap.of([{ key: 'Tab', run: acceptCompletion }, ...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap, ...searchKeymap]),
      assistance ?? EditorState.readOnly.of(true),
    ];
    this.states.set(uri, EditorState.create({ doc: text, extensions }));
    this.picker.append(h('option', { value: uri }, assistance ? name : `${name} (read-only)`));
    this.picker.hidden = this.states.size === 1;
    if (this.states.size === 1) this.show(uri);
  }

  textOf(uri: string): Text | undefined {
    return this.states.get(uri)?.doc;
  }

  reveal(uri: string, position: Position, keepsFocus: boolean): void {
    if (!this.states.has(uri)) return;
    this.show(uri);
    const anchor = offsetOf(this.view.state.doc, position);
    this.view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) });
    if (!keepsFocus) this.view.focus();
  }

  /** Applies edits, or none of them if a file can't be edited. */
  edit(changes: Readonly<Record<string, readonly TextEdit[]>>): void {
    if (Object.keys(changes).some((uri) => this.states.get(uri)?.readOnly !== false)) throw new Error('the file is read-only');
    for (const [uri, edits] of Object.entries(changes)) {
      this.show(uri);
      this.view.dispatch({ changes: changesOf(this.view.state.doc, edits) });
      if (edits[0]) this.reveal(uri, edits[0].range.start, true);
    }
  }

  mark(range: SourceRange | null): void {
    const { doc } = this.view.state;
    const ends = range?.uri === this.shown ? [range, { line: range.endLine, character: range.endCharacter }] : [];
    const [from = 0, to = 0] = ends.map((end) => offsetOf(doc, end));
    this.view.dispatch({ effects: setMarks.of(Decoration.set(from < to ? Decoration.mark({ class: 'pointed' }).range(from, to) : [])) });
  }

  underline(uri: string, diagnostics: readonly Diagnostic[]): void {
    const state = this.states.get(uri);
    if (!state) return;
    const change: TransactionSpec = setDiagnostics(state, diagnostics);
    if (uri === this.shown) this.view.dispatch(change);
    else this.states.set(uri, state.update(change).state);
  }

  private show(uri: string): void {
    const state = this.states.get(uri);
    if (!state || uri === this.shown) return;
    this.shown = uri;
    this.picker.value = uri;
    this.view.setState(state);
  }
}
