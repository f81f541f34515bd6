// Finds the `faultline` code blocks that site generators produce, and puts a <fault-line> element after each.

import { readOptions } from "./address.js";
import { codeIn } from "./content.js";
import { create } from "./styles.js";

/** Selector of the ways in which generators mark the language, on a `pre`, its `code` or a wrapper. */
const LANGUAGE = `.language-faultline, .lang-faultline, .highlight-faultline, :is(pre, code).faultline,
  [data-lang=faultline], [data-language=faultline], pre[lang=faultline]`;

/** Selector of the boxes that generators put around a `pre`, with its line numbers and its copy button. */
const WRAPPER = `div:is(.highlight, [class^=highlight-], .highlighter-rouge, .codehilite, .sourceCode, .theme-code-block,
  .code-copy-outer-scaffold, .language-faultline), .highlighttable`;

/** Selector of the places whose code stays code: editors, line numbers, and the author's examples. */
const EXCLUDED = ".no-faultline, [contenteditable], .CodeMirror, .linenos, fault-line, [data-faultline-source]";

/** @type {Map<Element, Element>} The figure of each converted block. */
const figures = new Map();

/**
 * Returns the text of a `pre` if it is a block.
 * @param {Element} pre
 */
function blockText(pre) {
  const isMarked = pre.closest(LANGUAGE) ?? pre.querySelector(LANGUAGE);
  if (pre.closest(EXCLUDED) || !(isMarked || /figure:|faultline/.test(pre.textContent ?? ""))) return;
  const code = codeIn(pre.querySelector("code") ?? pre);
  // An exported notebook has the language in the first line.
  const text = code.replace(/^faultline *\n(?=\s*(#|lab |lesson|challenge|outage))/, "");
  return isMarked || text !== code || /^# *figure:/.test(text) ? text : undefined;
}

/**
 * Returns the outermost box that holds only this block.
 * @param {Element} inner
 * @returns {Element}
 */
function wrapperOf(inner) {
  const outer = inner.parentElement?.closest(WRAPPER);
  return outer?.querySelectorAll("pre:not(.linenos *)").length === 1 ? wrapperOf(outer) : inner;
}

/** Converts the blocks that are new, and removes the figures of those that are gone. */
export function convertBlocks() {
  for (const [source, figure] of figures) {
    if (source.isConnected) continue;
    figure.remove();
    figures.delete(source);
    source.removeAttribute("data-faultline-source");
  }
  for (const pre of document.querySelectorAll("pre")) {
    const text = blockText(pre);
    if (!text) continue;
    const { id, caption } = readOptions(text);
    const element = document.createElement("fault-line");
    element.setAttribute("text", text);
    if (id) element.id = id;
    const figure = create("figure", "faultline", element);
    if (caption) figure.append(create("figcaption", "", caption));
    const source = wrapperOf(pre);
    source.setAttribute("data-faultline-source", "");
    source.after(figure);
    figures.set(source, figure);
    if (id && location.hash === `#${id}`) element.scrollIntoView();
  }
}
