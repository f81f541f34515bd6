// Reads the text that an element or a code block holds.

import { ATTRIBUTES, BLOCK_MAX, CONTENT } from "./address.js";

/** Selector of the line numbers and buttons that highlighters put into a code block. */
const DECORATION = ".linenos, .lineno, .ln, .hljs-ln-numbers, .line-numbers-rows, [style*='user-select:none'], button, .buttons, nav";

/**
 * Returns the code in an element, without line numbers, common indentation and surrounding blank lines.
 * @param {Element} element
 */
export function codeIn(element) {
  /** @type {(node: Node) => string} */
  const textOf = (node) => {
    if (!(node instanceof Element)) return node instanceof Text ? node.data : "";
    if (node.matches(DECORATION)) return "";
    return [...node.childNodes].map(textOf).join("") + (node.matches("br, tr") ? "\n" : "");
  };
  const lines = textOf(element).replace(/^\s*\n/, "").trimEnd().split("\n");
  const indent = lines.reduce((least, line) => (line.trim() ? Math.min(least, line.search(/\S/)) : least), Infinity);
  return lines.map((line) => line.slice(indent)).join("\n");
}

/**
 * Downloads the file that a `file` attribute names.
 * @param {string} file
 */
export async function download(file) {
  const response = await fetch(file).catch(() => undefined);
  if (response?.ok) return response.text();
  const cause = response ? `the server answered ${response.status}` : "it is unreachable, or on a site that forbids it";
  throw new Error(`The file “${file}” could not be loaded: ${cause}. Check its path, which is relative to this page.`);
}

/**
 * Returns why an element cannot be shown, as far as that is known without a frame.
 * @param {Element} element
 * @param {string} text
 */
export function findMistake(element, text) {
  if (text.length > BLOCK_MAX) return `A block may have at most ${BLOCK_MAX >> 10} KiB.`;
  if (CONTENT.some((name) => element.hasAttribute(name))) return;
  const known = [...ATTRIBUTES, "class", "role", "width", "name", ...Object.keys(HTMLElement.prototype), "id", "slot", "part"];
  // Frameworks add attributes of their own, whose names are not plain words.
  const isUnknown = (/** @type {string} */ name) => /^[a-z]+$/.test(name) && !known.some((it) => it.toLowerCase() === name);
  const unknown = element.getAttributeNames().find(isUnknown);
  return unknown && `<fault-line> has no attribute “${unknown}”. Use lab, compare, learn or file, or put a script between its tags.`;
}
