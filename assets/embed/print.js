// Printing. An open frame prints itself, but a browser does not wait for other figures to load. So while the reader is
// not scrolling, one hidden frame visits each figure once, and keeps its height and a drawing of its last moment.

import { Connection, describePage } from "./connection.js";
import { allElements } from "./element.js";
import { create } from "./styles.js";

/** @typedef {import("../frame/still.js").Shape} Shape */
/** @typedef {import("./connection.js").Message} Message */

/** Time without scrolling before the visits begin, and the longest wait for one message, in milliseconds. */
const QUIET_MS = 4000;
const TIMEOUT_MS = 20_000;

/** The SVG elements that a drawing may have. None of them runs or loads anything. */
const TAGS = ["svg", "g", "defs", "pattern", "path", "rect", "circle", "ellipse", "line", "polyline", "polygon", "text", "tspan"];

/** @type {WeakMap<Element, Shape[]>} */
const stills = new WeakMap();
/** @type {Connection | undefined} */
let visitor;
/** @type {(message: Message) => void} */
let onMessage = () => {};
let isQuiet = false;
let isVisiting = false;

/** @type {(type: string) => Promise<Message>} */
function nextMessage(type) {
  return new Promise((resolve, reject) => {
    setTimeout(reject, TIMEOUT_MS);
    onMessage = (message) => (message.type === "invalid" ? reject() : message.type === type && resolve(message));
  });
}

/**
 * @param {import("./element.js").FaultLine} figure
 * @param {number} index
 */
async function visit(figure, index) {
  const url = `${figure.source?.address(`still-${index}`)}&theme=light&motion=reduce`;
  visitor?.frame.contentWindow?.location.replace(url);
  visitor ??= new Connection(url, (message) => onMessage(message));
  const { frame } = visitor;
  frame.style.cssText = `position:fixed;top:-5000px;left:0;width:${figure.clientWidth}px;height:2000px;border:0;visibility:hidden`;
  if (!frame.isConnected) document.body.append(frame);
  await nextMessage("ready");
  const { px } = await nextMessage("height");
  // Resizing a figure above the viewport would move the text in browsers without scroll anchoring.
  if (!figure.connection && figure.getBoundingClientRect().top > 0) figure.fit(px);
  const takeStill = () => {
    describePage(frame, { type: "still" });
    return nextMessage("still");
  };
  await visitor.ask({ type: "seek", t: (await takeStill()).end });
  return (await takeStill()).shapes;
}

async function visitAll() {
  isQuiet = true;
  const figures = allElements().filter((it) => it.source?.isFigure && it.clientWidth > 0);
  // Wait for a first figure to download the program. A short page has all its frames anyway.
  if (isVisiting || !figures.some((it) => it.connection?.isReady)) return;
  isVisiting = true;
  for (const [index, figure] of figures.entries()) {
    if (!isQuiet || stills.has(figure) || figure.dataset.state !== "waiting") continue;
    stills.set(figure, await visit(figure, index).catch(() => []));
  }
  visitor?.close("all figures were visited");
  visitor = undefined;
  isVisiting = false;
}

/** @type {(shape: Shape) => Node | string} */
function draw(shape) {
  if (typeof shape === "string") return shape;
  if (!TAGS.includes(shape.tag)) return "";
  const element = document.createElementNS("http://www.w3.org/2000/svg", shape.tag);
  for (const [name, value] of Object.entries(shape.attributes)) {
    if (!/^(on|style|class|data-)|href/i.test(name)) element.setAttribute(name, value);
  }
  element.append(...shape.children.map(draw));
  return element;
}

function removePrintedParts() {
  for (const part of document.querySelectorAll(".faultline-print")) part.remove();
}

function addPrintedParts() {
  removePrintedParts();
  for (const figure of allElements()) {
    const href = location.href.replace(/#[^/].*|$/, figure.id && !location.hash.includes("/") ? `#${figure.id}` : "");
    const isEnglish = /^en/i.test(figure.closest("[lang]")?.getAttribute("lang") || "en");
    const link = Object.assign(create("a", "", isEnglish ? `Live version: ${href}` : href), { href });
    const shapes = (figure.dataset.state !== "ready" && stills.get(figure)) || [];
    figure.append(create("div", "faultline-print", ...shapes.map(draw), location.protocol === "file:" ? "" : link));
  }
}

export function prepareForPrint() {
  addEventListener("beforeprint", addPrintedParts);
  addEventListener("afterprint", removePrintedParts);
  // Phones rarely print, and pay for the downloads and the battery.
  if (matchMedia("(pointer: coarse)").matches || Reflect.get(navigator, "connection")?.saveData) return;
  let timer = 0;
  const postpone = () => {
    isQuiet = false;
    clearTimeout(timer);
    timer = setTimeout(visitAll, QUIET_MS);
  };
  for (const type of ["scroll", "faultline-ready"]) document.addEventListener(type, postpone, true);
}
