// Copies a figure's drawing as plain data, so that the host can print a figure that has no frame.

import { find } from "./host.js";

/** @typedef {string | { tag: string, attributes: Record<string, string>, children: Shape[] }} Shape */

/** The inherited properties through which the style sheets affect a drawing. */
const PAINT = [
  "fill", "fill-opacity", "stroke", "stroke-width", "stroke-opacity", "stroke-dasharray", "stroke-linecap",
  "stroke-linejoin", "paint-order", "font-size", "font-weight", "text-anchor", "dominant-baseline", "visibility",
];

/**
 * @param {Node} node
 * @param {CSSStyleDeclaration} [inherited]
 * @returns {Shape}
 */
function copy(node, inherited) {
  if (!(node instanceof Element)) return node.textContent ?? "";
  const style = getComputedStyle(node);
  if (style.display === "none") return "";
  const own = [...node.attributes].filter(({ name }) => !PAINT.includes(name));
  const attributes = Object.fromEntries(own.map(({ name, value }) => [name, value]));
  for (const name of [...PAINT, "vector-effect"]) {
    const value = style.getPropertyValue(name);
    if (value !== inherited?.getPropertyValue(name)) attributes[name] = value;
  }
  if (style.opacity !== "1") attributes.opacity = style.opacity;
  if (style.transform !== "none") attributes.transform ??= style.transform;
  return { tag: node.localName, attributes, children: [...node.childNodes].map((child) => copy(child, style)) };
}

/** Returns the figure's drawings and texts in reading order, and the time at which its run ends, in milliseconds. */
export function takeStill() {
  const parts = document.querySelectorAll(".stage svg:not(svg *, button *), .figure-chart > :is(p, svg), .figure-say");
  const textOf = (/** @type {Element} */ part) => [...part.childNodes].map((node) => node.textContent).join(": ");
  const shapes = [...parts].map((part) => (part instanceof HTMLElement ? textOf(part) : copy(part)));
  return { shapes, end: Number(find("main.figure")?.dataset.end) };
}
