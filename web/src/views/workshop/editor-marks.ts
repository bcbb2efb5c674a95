/** The editor's marks for a step and for an error. They move with their lines, and an edit of a line removes its marks. */

import { type Extension, type Range, RangeSet, StateEffect, type StateEffectType, StateField } from '@codemirror/state';
import type { ChangeSet, RangeValue, Text } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, gutterLineClass } from '@codemirror/view';
import { GutterMarker, WidgetType } from '@codemirror/view';
import type { StepNote } from '../../engine/workshop/types';
import { lineNotes } from './editor-notes';

interface ShownStep {
  readonly note: StepNote | null;
  readonly markedLine: number | null;
  readonly widget: HTMLElement | null;
  readonly server: number | undefined;
}

export const stepEffect = StateEffect.define<ShownStep>();
export const problemEffect = StateEffect.define<{ readonly text: string; readonly line: number } | null>();

const PROBLEM_CHARACTERS_MAX = 500;

interface LineMark {
  readonly line: number;
  readonly className: 'cm-ran' | 'cm-marked' | 'cm-problem';
  readonly note?: string;
  readonly below?: HTMLElement | string | null;
}

interface Marks {
  readonly lines: DecorationSet;
  readonly gutter: RangeSet<GutterMarker>;
}

const observers = new WeakMap<HTMLElement, ResizeObserver>();

/** A box below a line, with the page's own element or with a text. */
class Below extends WidgetType {
  constructor(private readonly content: HTMLElement | string) {
    super();
  }

  override eq(other: Below): boolean {
    return other.content === this.content;
  }

  override toDOM(view: EditorView): HTMLElement {
    const box = document.createElement('div');
    box.className = typeof this.content === 'string' ? 'cm-below cm-problem-text' : 'cm-below';
    box.append(this.content);
    // The content grows when more help is shown, and the line numbers must follow.
    const observer = new ResizeObserver(() => view.requestMeasure());
    observer.observe(box);
    observers.set(box, observer);
    return box;
  }

  override destroy(box: HTMLElement): void {
    observers.get(box)?.disconnect();
  }
}

class NumberMark extends GutterMarker {
  constructor(override readonly elementClass: string) {
    super();
  }
}

/**
 * The box is attached to the next line. With a block attached after a line, CodeMirror 6.44 deletes the line break when
 * a character is typed at that line's end.
 */
function boxBelow(content: HTMLElement | string, lineEnd: number, doc: Text): Range<Decoration> {
  const isLast = lineEnd === doc.length;
  const box = Decoration.widget({ widget: new Below(content), block: true, side: isLast ? 1 : -1 });
  return box.range(isLast ? lineEnd : lineEnd + 1);
}

function marksOf(list: readonly LineMark[], doc: Text): Marks {
  const lines: Range<Decoration>[] = [];
  const gutter: Range<GutterMarker>[] = [];
  for (const { line, className, note, below } of list) {
    if (!Number.isInteger(line) || line < 1 || line > doc.lines) continue;
    const { from, to } = doc.line(line);
    lines.push(Decoration.line({ class: className, attributes: note ? { 'data-note': note } : {} }).range(from));
    gutter.push(new NumberMark(`${className}-number`).range(from));
    if (below) lines.push(boxBelow(below, to, doc));
  }
  return { lines: Decoration.set(lines, true), gutter: RangeSet.of(gutter, true) };
}

/** Moves marks through an edit. `doc` is the text before it. */
function following<Value extends RangeValue>(set: RangeSet<Value>, changes: ChangeSet, doc: Text): RangeSet<Value> {
  const isUntouched = (position: number, _: number, mark: Value): boolean => {
    const isBox = mark instanceof Decoration && 'widget' in mark.spec;
    const { from, to } = doc.lineAt(isBox && mark.startSide < 0 ? position - 1 : position);
    return changes.touchesRange(from, to) === false;
  };
  return set.update({ filter: isUntouched }).map(changes);
}

function markField<Shown>(
  type: StateEffectType<Shown>,
  listOf: (shown: Shown, doc: Text) => readonly LineMark[],
): StateField<Marks> {
  return StateField.define<Marks>({
    create: (state) => marksOf([], state.doc),
    update(now, { effects, docChanged, changes, startState, newDoc }) {
      const effect = effects.findLast((one) => one.is(type));
      if (effect) return marksOf(listOf(effect.value, newDoc), newDoc);
      if (!docChanged) return now;
      const { doc } = startState;
      return { lines: following(now.lines, changes, doc), gutter: following(now.gutter, changes, doc) };
    },
    provide: (field) => [
      EditorView.decorations.from(field, ({ lines }) => lines),
      gutterLineClass.from(field, ({ gutter }) => gutter),
    ],
  });
}

function stepMarks({ note, markedLine, widget, server }: ShownStep, doc: Text): LineMark[] {
  const notes = note ? lineNotes(note, doc.toJSON(), server) : new Map<number, string>();
  if (markedLine !== null && !notes.has(markedLine)) notes.set(markedLine, '');
  return [...notes].map(([line, text]) =>
    line === markedLine
      ? { line, className: 'cm-marked', note: text, below: widget }
      : { line, className: 'cm-ran', note: text },
  );
}

/** An unexpected end of the text can be reported after its last line. */
const problemMarks = markField(problemEffect, (problem, doc) => {
  if (!problem) return [];
  const below = problem.text.slice(0, PROBLEM_CHARACTERS_MAX);
  return [{ line: Math.min(problem.line, doc.lines), className: 'cm-problem', below }];
});

export const marks: Extension = [markField(stepEffect, stepMarks), problemMarks];
