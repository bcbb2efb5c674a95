/** The code editor of "Build your own Raft", on CodeMirror. */

import { acceptCompletion, closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { javascriptLanguage, localCompletionSource } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput, indentUnit } from '@codemirror/language';
import { search, searchKeymap } from '@codemirror/search';
import { Compartment, EditorState, type Extension, type StateEffect, type Transaction } from '@codemirror/state';
import { EditorView, keymap, lineNumbers } from '@codemirror/view';
import { type Code, type Language, SOURCE_LENGTH_MAX, type StepNote } from '../../engine/workshop/types';
import { EDITOR } from '../../i18n/en/workshop-editor';
import { whenSpoken } from '../../i18n/languages';
import { completion } from './editor-completion';
import { marks, problemEffect, stepEffect } from './editor-marks';
import { look } from './editor-theme';

export interface EditorOptions {
  /** The element's shadow root. CodeMirror adds its style sheet there, which the page's security policy allows. */
  readonly root: ShadowRoot;
  /** Called after each edit by the user. */
  readonly onChange: (source: string) => void;
}

export interface LineProblem {
  readonly text: string;
  readonly line?: number;
}

const INDENT: Record<Language, string> = { javascript: '  ', python: '    ' };
const JAVASCRIPT = [javascriptLanguage, javascriptLanguage.data.of({ autocomplete: localCompletionSource })];
const KEYS = keymap.of([
  { key: 'Tab', run: acceptCompletion },
  ...closeBracketsKeymap,
  ...defaultKeymap,
  ...historyKeymap,
  ...searchKeymap,
  indentWithTab,
]);

/** A dropped file is left to the page, which keeps the current code as a version first. */
const FILE_DROPS = EditorView.domEventHandlers({ drop: (event) => (event.dataTransfer?.files.length ?? 0) > 0 });

export class Editor {
  /** It fills the height of its parent. */
  readonly dom = document.createElement('div');
  private readonly notice = document.createElement('div');
  private readonly keyHint = document.createElement('div');
  private readonly view: EditorView;
  private readonly syntax = new Compartment();
  private readonly texts = new Compartment();
  private readonly stopListening = whenSpoken(() => this.change(this.texts.reconfigure(this.spokenTexts())));
  private language: Language | undefined;

  constructor(private readonly options: EditorOptions) {
    this.view = new EditorView({ root: options.root, parent: this.dom });
    this.dom.className = 'workshop-editor';
    Object.assign(this.dom.style, { height: '100%', minHeight: '0' });
    this.notice.className = 'cm-notice';
    this.notice.setAttribute('role', 'alert');
    this.keyHint.className = 'cm-key-hint';
    this.keyHint.id = 'workshop-editor-keys';
    this.view.dom.append(this.notice, this.keyHint);
    // The page has shortcuts of one key, and opens pasted text as a trace.
    for (const type of ['keydown', 'paste']) this.dom.addEventListener(type, (event) => event.stopPropagation());
    this.load({ language: 'javascript', source: '' });
  }

  get source(): string {
    return this.view.state.doc.toString();
  }

  /** Replaces the text, its marks and its undo history. Does not call `onChange`. */
  load({ language, source }: Code): void {
    if (language === this.language && source === this.source) return;
    this.language = language;
    this.notice.textContent = '';
    this.view.setState(EditorState.create({ doc: source, extensions: this.extensions(language) }));
    if (language === 'python') void this.loadPython();
  }

  /** Shows an error below its line. A problem without a line is not shown here. */
  showProblem(problem: LineProblem | null): void {
    this.change(problemEffect.of(problem?.line === undefined ? null : { text: problem.text, line: problem.line }));
  }

  /** Marks the lines of one step, without scrolling. `widget` stands below the marked line. */
  showStep(note: StepNote | null, markedLine?: number | null, widget?: HTMLElement | null, server?: number): void {
    this.change(stepEffect.of({ note, markedLine: markedLine ?? null, widget: widget ?? null, server }));
  }

  /** Scrolls to a line. With `edit`, it also puts the cursor at the line's end and takes the focus. */
  goTo(line: number, edit = false): void {
    const { doc } = this.view.state;
    const { from, to } = doc.line(Math.max(1, Math.min(doc.lines, Math.floor(line) || 1)));
    const effects = EditorView.scrollIntoView(from, { y: 'center' });
    this.view.dispatch(edit ? { effects, selection: { anchor: to } } : { effects });
    if (edit) this.focus();
  }

  get hasFocus(): boolean {
    return this.view.hasFocus;
  }

  focus(): void {
    this.view.focus();
  }

  destroy(): void {
    this.stopListening();
    this.view.destroy();
  }

  private change(effects: StateEffect<unknown>): void {
    this.view.dispatch({ effects });
  }

  private extensions(language: Language): Extension {
    return [
      this.syntax.of(language === 'javascript' ? JAVASCRIPT : []),
      this.texts.of(this.spokenTexts()),
      indentUnit.of(INDENT[language]),
      [lineNumbers(), history(), indentOnInput(), bracketMatching(), closeBrackets(), search({ top: true })],
      completion(language),
      [KEYS, FILE_DROPS, EditorView.lineWrapping, marks, look],
      EditorState.transactionFilter.of((transaction) => (this.admits(transaction) ? transaction : [])),
      EditorView.updateListener.of((update) => {
        if (update.docChanged) this.options.onChange(this.source);
      }),
    ];
  }

  private spokenTexts(): Extension {
    this.keyHint.textContent = EDITOR.leave;
    return [
      EditorState.phrases.of(EDITOR.phrases),
      EditorView.contentAttributes.of({
        'aria-label': EDITOR.label,
        'aria-describedby': this.keyHint.id,
        tabindex: '0',
      }),
    ];
  }

  /** Text that is already too long can still be shortened. */
  private admits({ docChanged, newDoc, startState }: Transaction): boolean {
    if (!docChanged) return true;
    const fits = newDoc.length <= Math.max(SOURCE_LENGTH_MAX, startState.doc.length);
    this.notice.textContent = fits ? '' : EDITOR.tooLong(newDoc.length, SOURCE_LENGTH_MAX);
    return fits;
  }

  private async loadPython(): Promise<void> {
    const loaded = await import('./editor-python').catch(() => null);
    if (this.language !== 'python') return;
    if (loaded) this.change(this.syntax.reconfigure(loaded.PYTHON));
    else this.notice.textContent = EDITOR.noPython;
  }
}
