// Connects the text to its figures: `data-act` acts, `data-value` shows a value, and `data-spotlight` highlights a part.

import { describePage } from "./connection.js";
import { allElements } from "./element.js";

/** @type {WeakMap<object, string>} The names that each connection has been asked to report. */
const watched = new WeakMap();

/**
 * Returns the figure that the nearest `data-lab` names. A heading may have the same id, so only figures are searched.
 * @param {Element} element
 */
function figureOf(element) {
  const id = element.closest("[data-lab]")?.getAttribute("data-lab");
  return id ? allElements().find((figure) => figure.id === id) : undefined;
}

/** @param {string} attribute */
function marked(attribute) {
  const all = document.querySelectorAll(`[${attribute}]:is([data-lab], [data-lab] *)`);
  return [...all].filter((element) => element instanceof HTMLElement);
}

/** @param {EventTarget | null} figure */
const valuesOf = (figure) => marked("data-value").filter((element) => figureOf(element) === figure);

/** @param {EventTarget | null} figure */
const controlsOf = (figure) => marked("data-act").filter((element) => figureOf(element) === figure);

/** @param {Element} element */
const isField = (element) => element instanceof HTMLInputElement || element instanceof HTMLSelectElement;

/** Makes new references reachable by keyboard, and asks the open figures for the values that the text shows. */
export function connectProse() {
  for (const element of marked("data-spotlight")) if (element.tabIndex < 0) element.tabIndex = 0;
  for (const figure of allElements()) {
    const { connection } = figure;
    if (!connection) continue;
    const settings = controlsOf(figure).filter(isField).map((field) => field.dataset.act);
    const names = [...new Set([...valuesOf(figure).map((element) => element.dataset.value), ...settings])];
    if ((watched.get(connection) ?? "") === names.join()) continue;
    watched.set(connection, names.join());
    // If the frame closes first, the text keeps its own values.
    connection.ask({ type: "watch", names }).catch(() => {});
  }
}

/** @param {Event} event */
async function act(event) {
  const control = event.target instanceof Element && event.target.closest("[data-act]");
  const figure = control && figureOf(control);
  if (!figure) return;
  if (isField(control) !== (event.type === "input")) return;
  event.preventDefault();
  const isCalm = matchMedia("(prefers-reduced-motion: reduce)").matches;
  // A figure plays only while it is visible. A field must stay under the pointer.
  if (!isField(control)) figure.scrollIntoView({ block: "nearest", behavior: isCalm ? "instant" : "smooth" });
  const actions = `${control.getAttribute("data-act")} ${isField(control) ? control.value : ""}`;
  try {
    for (const action of actions.split(";")) await figure.inject(action.trim());
    await figure.play();
  } catch (error) {
    // A figure also shows the reason in place of its caption.
    console.warn(`Faultline could not perform “${actions.trim()}”.`, error);
  }
}

/** @param {Event} event */
function spotlight({ target, type }) {
  const element = target instanceof Element && target.closest("[data-spotlight]");
  if (!element) return;
  // A finger leaves at once, so the focus keeps the highlight after a tap.
  const isOn = type === "pointerover" || type === "focusin" || (type === "pointerout" && element.matches(":focus"));
  const names = (isOn && element.getAttribute("data-spotlight")?.match(/[^\s,]+/g)) || [];
  figureOf(element)?.connection?.ask({ type: "spotlight", names }).catch(() => {});
}

/** @param {Event} event */
function showValues(event) {
  const { values } = /** @type {CustomEvent} */ (event).detail;
  for (const field of controlsOf(event.target).filter(isField)) {
    if (field !== document.activeElement) field.value = values[field.dataset.act ?? ""] ?? field.value;
  }
  for (const element of valuesOf(event.target)) {
    const text = values[element.dataset.value ?? ""] ?? "–";
    if (element.textContent === text) continue;
    // A number never gives room back, so that it does not keep reflowing its paragraph.
    const width = /^\d/.test(text) && element.getClientRects().length === 1 ? element.offsetWidth : 0;
    element.textContent = text;
    element.style.paddingInlineStart = "";
    if (width > element.offsetWidth) element.style.paddingInlineStart = `${width - element.offsetWidth}px`;
  }
}

export function listenToProse() {
  for (const type of ["click", "input"]) document.addEventListener(type, act);
  for (const type of ["pointerover", "pointerout", "focusin", "focusout"]) document.addEventListener(type, spotlight);
  document.addEventListener("faultline-values", showValues);
  document.addEventListener("faultline-ready", ({ target }) => {
    const frame = allElements().find((figure) => figure === target)?.connection?.frame;
    if (frame && controlsOf(target).length > 0) describePage(frame, { type: "controls" });
  });
}
