// Finds the `faultline` code blocks of a page, and puts a <fault-line> element into each. Nothing is added beside a
// block, because a framework that hydrates the page would mistake it for the content that follows.

import { readOptions } from "./address.js";
import { codeIn } from "./content.js";
import { create } from "./styles.js";

/** Selector of the ways in which generators mark the language, on a block, its `code` or a wrapper. */
const LANGUAGE = `.language-faultline, .lang-faultline, .highlight-faultline, :is(pre, code).faultline,
  [data-lang=faultline], [data-language=faultline], pre[lang=faultline]`;

/** Selector of the places whose code stays code: editors, and the author's examples. */
const EXCLUDED = ".no-faultline, [contenteditable], .CodeMirror, fault-line, [data-faultline=source]";

/** @type {Map<Element, Element>} The figure of each converted block. */
const figures = new Map();
/** @type {Element[]} The boxes around the blocks, and their decoration. */
let marked = [];

/**
 * Returns whether a node is a column of line numbers, the language's label, or a copy button.
 * @param {Node} node
 */
function isDecoration(node) {
  const text = node.textContent?.trim() ?? "";
  if (!(node instanceof Element)) return !text || node instanceof Comment;
  return (node.matches("button, :has(> button)") ? /^(copy.{0,20})?$/i : /^(1[\d\s]*|faultline)$/).test(text);
}

/**
 * Returns the text of a `pre`, or of an element that holds only lines of `code`, if it is a block.
 * @param {Element} block
 */
function blockText(block) {
  const [inner, all] = [block.querySelector("code") ?? block, block.textContent ?? ""];
  if (!block.matches("pre") && !(inner.textContent === all && all.includes("\n"))) return;
  const isMarked = inner.closest(LANGUAGE);
  if (block.closest(EXCLUDED) || isDecoration(block) || !(isMarked || /figure:|faultline/.test(all))) return;
  const code = codeIn(inner);
  // An exported notebook has the language in the first line.
  const text = code.replace(/^faultline *\n(?=\s*(#|lab |lesson|challenge|outage))/, "");
  return isMarked || text !== code || /^# *figure:/.test(text) ? text : undefined;
}

/**
 * Marks the boxes that hold only this block and decoration, so that the style sheet can make them invisible.
 * @param {Element} inner
 */
function markBoxes(inner) {
  const box = inner.parentElement;
  if (!box?.matches("div, figure, table, tbody, tr, td:last-child")) return;
  if (![...box.childNodes].every((it) => it === inner || isDecoration(it))) return;
  for (const element of [box, ...box.children].filter((it) => it !== inner)) {
    element.setAttribute("data-faultline", element === box ? "box" : "decoration");
    marked.push(element);
  }
  markBoxes(box);
}

/** @type {(block: Element, text: string) => void} */
function convert(block, text) {
  const { id, caption } = readOptions(text);
  const element = document.createElement("fault-line");
  element.setAttribute("text", text);
  if (id) element.id = id;
  const figure = create("figure", "faultline", element);
  if (caption) figure.append(create("figcaption", "", caption));
  // A style sheet cannot hide bare text.
  if (!block.querySelector("code")) block.append(create("span", "", ...block.childNodes));
  block.setAttribute("data-faultline", "source");
  block.removeAttribute("tabindex");
  // A custom element would lay the figure out as code.
  block[block.shadowRoot ? "after" : "append"](figure);
  figures.set(block, figure);
  if (id && location.hash === `#${id}`) element.scrollIntoView();
}

/** Converts the blocks that are new, or that a framework has restored. */
export function convertBlocks() {
  for (const [block, figure] of figures) {
    if (block.isConnected && figure.isConnected) continue;
    figure.remove();
    figures.delete(block);
    marked.push(block);
  }
  for (const element of marked) element.removeAttribute("data-faultline");
  marked = [];
  for (const block of document.querySelectorAll("pre, :has(> code)")) {
    const text = blockText(block);
    if (text) convert(block, text);
  }
  for (const block of figures.keys()) markBoxes(block);
}
