// The Python editor: CodeMirror 6. `xtask/build/editor.rs` bundles it, and `src/ui/program/codemirror.rs` calls it.

import { closeBrackets, closeBracketsKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentLess, indentMore, indentWithTab, toggleComment } from "@codemirror/commands";
import { pythonLanguage } from "@codemirror/lang-python";
import { bracketMatching, forceParsing, indentOnInput, indentUnit, syntaxHighlighting } from "@codemirror/language";
import { EditorState } from "@codemirror/state";
import { EditorView, highlightActiveLineGutter, keymap, lineNumbers } from "@codemirror/view";
import { tagHighlighter, tags } from "@lezer/highlight";
import { StyleModule } from "style-mod";
import { change, goToLine, marks, setChange, setMarks } from "./marks.js";

/** @typedef {{ changed: (text: string) => void, run: () => void }} Listener */

// A content security policy may forbid <style> elements. Given a root without a head, style-mod uses a constructed
// style sheet instead, which every policy allows.
const sheets = /** @type {ShadowRoot} */ ({
  ownerDocument: document,
  get adoptedStyleSheets() {
    return document.adoptedStyleSheets;
  },
  set adoptedStyleSheets(list) {
    document.adoptedStyleSheets = list;
  },
});
const mountStyles = StyleModule.mount;
if (document.adoptedStyleSheets) StyleModule.mount = (_, modules) => mountStyles(sheets, modules);

const highlighter = tagHighlighter([
  { tag: [tags.keyword, tags.bool, tags.null], class: "py-keyword" },
  { tag: tags.string, class: "py-string" },
  { tag: tags.number, class: "py-number" },
  { tag: tags.comment, class: "py-comment" },
  {
    tag: [
      tags.function(tags.variableName),
      tags.function(tags.propertyName),
      tags.function(tags.definition(tags.variableName)),
      tags.definition(tags.className),
    ],
    class: "py-function",
  },
]);

/** @type {Listener | undefined} */
let listener;

function run() {
  listener?.run();
  return true;
}

/**
 * Completes the syntax tree, from which the next line's indentation is derived. On a busy computer, the parser can run
 * out of the 20 ms that it gets after each edit.
 * @param {EditorView} view
 */
function parseBeforeIndenting(view) {
  forceParsing(view, view.state.doc.length, 5000);
  return false;
}

// When typing replaces a selection, Chromium copies the selection's styles into a style attribute, which a content
// security policy reports as an error. The editor therefore replaces the selection itself.
const typeOverSelection = EditorView.domEventHandlers({
  beforeinput(event, view) {
    const { from, to } = view.state.selection.main;
    const text = event.data;
    if (event.inputType !== "insertText" || event.isComposing || from === to || !text) return false;
    const insert = () => view.state.update(view.state.replaceSelection(text), { userEvent: "input.type" });
    const handlers = view.state.facet(EditorView.inputHandler);
    if (!handlers.some((handle) => handle(view, from, to, text, insert))) view.dispatch(insert());
    return true;
  },
});

/** @param {string} text */
function stateOf(text) {
  return EditorState.create({
    doc: text,
    extensions: [
      lineNumbers(),
      highlightActiveLineGutter(),
      history(),
      pythonLanguage,
      syntaxHighlighting(highlighter),
      indentUnit.of("    "),
      indentOnInput(),
      bracketMatching(),
      closeBrackets(),
      marks,
      change,
      typeOverSelection,
      keymap.of([{ key: "Enter", run: parseBeforeIndenting }]),
      // The page names the shortcuts with Ctrl, so they also work on macOS, where Mod is Command.
      keymap.of([{ key: "Ctrl-Enter", run }, { key: "Ctrl-/", run: toggleComment }]),
      keymap.of([{ key: "Mod-Enter", run }, ...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap, indentWithTab]),
      EditorView.contentAttributes.of({ "aria-label": "Program", "aria-describedby": "editor-keys", tabindex: "0" }),
      EditorView.updateListener.of((update) => {
        if (update.docChanged) listener?.changed(update.state.doc.toString());
      }),
    ],
  });
}

// The same editor view is used for the whole visit. Running a program rebuilds the page around the editor, and the
// cursor, the scroll position and the undo history must survive that rebuild.
const view = new EditorView({ state: stateOf("") });
let hadFocus = false;
let scroll = view.scrollSnapshot();

// Typing must not trigger the player's keyboard shortcuts. F6 is the exception, because it moves the focus between the
// regions of the page.
view.dom.addEventListener("keydown", (event) => {
  if (event.key !== "F6") event.stopPropagation();
});

/**
 * Returns whether the editor holds this text, apart from the white space that running it removes.
 * @param {string} text
 */
function holds(text) {
  const normal = (/** @type {string} */ it) => it.replace(/[ \t]+$/gm, "").trimEnd();
  return normal(view.state.doc.toString()) === normal(text);
}

/**
 * Marks the changed line and puts the cursor there, if the text differs from the previous one in only one line.
 * @param {import("@codemirror/state").Text} previous
 */
function revealChangedLine(previous) {
  const before = previous.toString().trimEnd().split("\n");
  const after = view.state.doc.toString().trimEnd().split("\n");
  const [line, another] = after.flatMap((text, index) => (text === before[index] ? [] : [index + 1]));
  if (!line || another || before.length !== after.length) return;
  const effects = setChange.of({ line, before: before[line - 1] ?? "" });
  view.dispatch({ selection: { anchor: view.state.doc.line(line).to }, effects });
  requestAnimationFrame(() => goToLine(view, line, false));
}

const editor = {
  /**
   * Shows the editor in an element.
   * @param {HTMLElement} parent
   * @param {string} text
   * @param {Listener["changed"]} changed
   * @param {Listener["run"]} run
   */
  attach(parent, text, changed, run) {
    listener = undefined;
    parent.append(view.dom);
    if (holds(text)) {
      view.dispatch({ effects: scroll });
      if (hadFocus) view.focus();
    } else {
      const previous = view.state.doc;
      view.setState(stateOf(text));
      revealChangedLine(previous);
    }
    listener = { changed, run };
  },

  /**
   * Stops calling a listener, unless a newer one has replaced it.
   * @param {Listener["changed"]} changed
   */
  detach(changed) {
    if (listener?.changed === changed) listener = undefined;
  },

  /** Remembers the focus and the scroll position, before the page is rebuilt. */
  remember() {
    hadFocus = view.hasFocus;
    scroll = view.scrollSnapshot();
  },

  /**
   * Replaces the text, in one step that can be undone. The listener does not hear of it.
   * @param {string} text
   */
  setText(text) {
    if (holds(text)) return;
    const previous = view.state.doc;
    const muted = listener;
    listener = undefined;
    view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text }, selection: { anchor: 0 } });
    revealChangedLine(previous);
    listener = muted;
  },

  /** @param {string} json An array of marks: see marks.js. */
  setMarks: (json) => view.dispatch({ effects: setMarks.of(JSON.parse(json)) }),

  /**
   * @param {number} line
   * @param {boolean} takesFocus
   */
  goToLine: (line, takesFocus) => goToLine(view, line, takesFocus),

  /** @param {boolean} isDeeper */
  indent(isDeeper) {
    (isDeeper ? indentMore : indentLess)(view);
    view.focus();
  },

  focus: () => view.focus(),
};

Object.assign(window, { faultlineEditor: editor });
