// Marks the lines in the editor at which nodes are waiting or have stopped. For a stopped node, also shows the error
// and its traceback.

import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, WidgetType } from "@codemirror/view";

/**
 * A line to highlight. `faultline_play::program::Mark` is its source.
 * @typedef {object} Mark
 * @property {number} line
 * @property {"waiting" | "warning" | "error"} kind
 * @property {string} label The nodes: "n2 stopped here".
 * @property {string} message The error, or nothing.
 * @property {[number, string][]} callers The lines and descriptions of the calls that led there, innermost first.
 */

/** @type {import("@codemirror/state").StateEffectType<Mark[]>} */
export const setMarks = StateEffect.define();

/**
 * @param {EditorView} view
 * @param {number} number
 * @param {boolean} takesFocus
 */
export function goToLine(view, number, takesFocus) {
  const line = view.state.doc.line(Math.max(1, Math.min(number, view.state.doc.lines)));
  if (takesFocus) {
    view.dispatch({ selection: { anchor: line.to }, effects: EditorView.scrollIntoView(line.from, { y: "center" }) });
    view.focus();
  } else {
    // Scroll only the editor, not the page: on a phone, the stage must stay visible.
    view.scrollDOM.scrollTop = view.lineBlockAt(line.from).top - view.scrollDOM.clientHeight / 3;
  }
}

/**
 * @param {string} tag
 * @param {string} text
 */
function element(tag, text) {
  return Object.assign(document.createElement(tag), { textContent: text });
}

class Message extends WidgetType {
  /** @param {Mark} mark */
  constructor(mark) {
    super();
    this.mark = mark;
  }

  /** @param {Message} other */
  eq(other) {
    return JSON.stringify(this.mark) === JSON.stringify(other.mark);
  }

  /** @param {EditorView} view */
  toDOM(view) {
    const [, name = "", rest] = /^(\w+:)?(.*)$/s.exec(this.mark.message) ?? [];
    const message = element("p", "");
    message.append(element("b", name), rest);
    const box = element("div", "");
    box.append(message);
    for (const [line, text] of this.mark.callers) {
      const link = element("button", text);
      link.addEventListener("click", () => goToLine(view, line, true));
      box.append(link);
    }
    const frame = element("div", "");
    frame.className = `mark-message is-${this.mark.kind}`;
    frame.append(box);
    return frame;
  }
}

/**
 * @param {Mark} mark
 * @param {import("@codemirror/state").Text} text
 */
function decorations(mark, text) {
  if (mark.line < 1 || mark.line > text.lines) return [];
  const line = text.line(mark.line);
  const attributes = { class: `mark-line is-${mark.kind}`, "data-label": mark.label };
  const all = [Decoration.line({ attributes }).range(line.from)];
  if (mark.message) {
    const start = line.to - line.text.trimStart().length;
    if (start < line.to) all.push(Decoration.mark({ class: "mark-code" }).range(start, line.to));
    all.push(Decoration.widget({ widget: new Message(mark), block: true, side: 1 }).range(line.to));
  }
  return all;
}

export const marks = StateField.define({
  create: () => Decoration.none,
  update(shown, transaction) {
    const effect = transaction.effects.find((it) => it.is(setMarks));
    if (!effect) return shown.map(transaction.changes);
    const all = /** @type {Mark[]} */ (effect.value).flatMap((mark) => decorations(mark, transaction.newDoc));
    return Decoration.set(all, true);
  },
  provide: (field) => EditorView.decorations.from(field),
});

/** @type {import("@codemirror/state").StateEffectType<{ line: number, before: string }>} */
export const setChange = StateEffect.define();

class RemovedLine extends WidgetType {
  /** @param {string} text */
  constructor(text) {
    super();
    this.text = text;
  }

  toDOM() {
    return Object.assign(element("del", this.text), { className: "removed-line" });
  }
}

/** Shows a replaced line below its previous text, until the next edit. */
export const change = StateField.define({
  create: () => Decoration.none,
  update(shown, transaction) {
    const effect = transaction.effects.find((it) => it.is(setChange));
    if (!effect) return transaction.docChanged ? Decoration.none : shown;
    const { from } = transaction.newDoc.line(effect.value.line);
    const removed = Decoration.widget({ widget: new RemovedLine(effect.value.before), block: true, side: -1 });
    return Decoration.set([removed.range(from), Decoration.line({ class: "changed-line" }).range(from)], true);
  },
  provide: (field) => EditorView.decorations.from(field),
});
