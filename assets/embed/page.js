// Keeps frames in step with their host page: its colours, and the current slide of a reveal.js deck.

import { describePage } from "./connection.js";

/** The least height that a frame gets on a slide, in pixels. */
const SLIDE_ROOM_MIN = 320;

/** @type {Map<HTMLIFrameElement, string>} The frames that have loaded, each with the background that it was told. */
const frames = new Map();

/** @type {CanvasRenderingContext2D | null} */
let pixel;

/**
 * Paints CSS colours over each other, whatever their notation, and returns red, green and blue.
 * @param {string[]} colours
 */
function blend(colours) {
  pixel ??= document.createElement("canvas").getContext("2d", { willReadFrequently: true });
  if (!pixel) return [255, 255, 255];
  for (const colour of colours) {
    pixel.fillStyle = colour;
    pixel.fillRect(0, 0, 1, 1);
  }
  return [...pixel.getImageData(0, 0, 1, 1).data.slice(0, 3)];
}

/** @param {number[]} colour */
const isDark = ([red, green, blue]) => 0.299 * red + 0.587 * green + 0.114 * blue < 128;

/** @param {Element} element */
function backgroundBehind(element) {
  const layers = [];
  for (let /** @type {Node | null} */ at = element.parentNode; at; at = at instanceof ShadowRoot ? at.host : at.parentNode) {
    // reveal.js paints a slide's background in a separate element.
    if (at instanceof HTMLElement) layers.unshift(getComputedStyle(at).backgroundColor, at.dataset.backgroundColor ?? "#0000");
  }
  // If nothing has a background colour, light text implies a dark page.
  return blend([isDark(blend(["gray", getComputedStyle(element).color])) ? "#fff" : "#121212", ...layers]);
}

/** @param {HTMLIFrameElement} frame */
function updateColours(frame) {
  const colour = backgroundBehind(frame);
  const [ground, scheme] = [`rgb(${colour})`, isDark(colour) ? "dark" : "light"];
  if (frames.get(frame) === ground) return;
  frames.set(frame, ground);
  // A frame is transparent only if its colour scheme is that of its iframe element.
  frame.style.colorScheme = scheme;
  describePage(frame, { type: "colours", scheme, ground });
}

function updateFrames() {
  for (const frame of frames.keys()) {
    if (frame.isConnected) updateColours(frame);
    else frames.delete(frame);
  }
}

/**
 * Tells a frame that has loaded the page's colours, now and whenever they change.
 * @param {HTMLIFrameElement} frame
 */
export function shareColours(frame) {
  frames.set(frame, "");
  updateFrames();
}

/**
 * Returns the height that the rest of a reveal.js or Marp slide leaves for an element, if the element is on a visible slide.
 * @param {HTMLElement} element
 */
export function roomOnSlide(element) {
  const [slide, deck] = [element.closest("section"), element.closest(".reveal .slides, foreignObject")];
  if (!slide?.offsetHeight || !deck || element.closest(".reveal-scroll")) return;
  const content = new Range();
  content.selectNodeContents(slide);
  const scale = slide.getBoundingClientRect().height / slide.offsetHeight;
  const others = content.getBoundingClientRect().height / scale - element.offsetHeight;
  const padding = Number.parseFloat(getComputedStyle(slide).paddingTop);
  return Math.max(SLIDE_ROOM_MIN, Math.round(deck.clientHeight * 0.95 - padding - others));
}

function leaveOtherSlides() {
  for (const frame of frames.keys()) {
    if (!frame.closest(".reveal :is(.past, .future)")) continue;
    describePage(frame, { type: "leave" });
    if (document.activeElement !== frame) continue;
    frame.blur();
    focus();
  }
}

export function followPage() {
  let request = 0;
  const updateSoon = () => {
    cancelAnimationFrame(request);
    request = requestAnimationFrame(updateFrames);
  };
  // A site's switch changes an attribute or a style sheet, and the colour may then change gradually.
  new MutationObserver(updateSoon).observe(document.documentElement, { attributes: true, subtree: true });
  for (const type of ["transitionend", "load", "change", "click"]) document.addEventListener(type, updateSoon, true);
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", updateSoon);

  document.addEventListener("slidechanged", leaveOtherSlides);
  // reveal.js centres a slide by its height.
  document.addEventListener("faultline-height", () => Reflect.get(self, "Reveal")?.layout?.());

  // Plain iframes follow the page too.
  addEventListener("message", ({ source, data }) => {
    if (data?.ns !== "faultline" || data.type !== "ready") return;
    const frame = [...document.querySelectorAll("iframe")].find((frame) => frame.contentWindow === source);
    if (frame) shareColours(frame);
  });
}
