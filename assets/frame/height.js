// The frame's preferred height, which a listening host applies to the iframe.
//
// It must not follow the frame's current height, or each resize would trigger another. While a run plays it only grows,
// so that the text below the frame does not jump with every headline.

import { broadcast, find, isPresent, root } from "./host.js";

/** Selectors of the bars above and below a lab's stage. A hidden bar has no height. */
const BARS = [".frame-bar", "header.bar", ".headline", ".subtitle", ".findings", ".timeline"];

/** The margins around a lab's stage, in pixels. */
const STAGE_MARGINS = 28;

/** The least height of a lesson, in pixels. */
const LESSON_MIN = 560;

/** A paused page shrinks only by more than this many pixels. */
const SHRINK_MIN = 48;

let reported = { px: 0, layout: "" };

/** @param {string} selector */
const heightOf = (selector) => Math.ceil(find(selector)?.getBoundingClientRect().height ?? 0);

/** Returns the room for a lab's stage and panels: a share of the width, or more if the whole picture needs it. */
function workHeight() {
  const width = find(".work")?.offsetWidth ?? 0;
  // A narrow stage stacks its contents vertically, so it needs the most height.
  const usual = width < 560 ? 480 : Math.min(Math.max(width * 0.45, 340), 480);
  const picture = Number.parseFloat(find(".parts-stage")?.style.getPropertyValue("--high") ?? "0");
  return Math.ceil(Math.max(usual, picture + STAGE_MARGINS));
}

/** Returns the height at which a lesson that fills its frame needs no scrolling. */
function unfittedLessonHeight() {
  const card = find(".lesson-card");
  return Math.max(LESSON_MIN, root.scrollHeight + (card ? card.scrollHeight - card.clientHeight : 0));
}

/** Returns the preferred height in pixels, or 0 while the page is loading. */
function preferredHeight() {
  const picture = find(".figure-picture");
  if (picture) {
    // In a frame of fixed height, the picture has grown or shrunk. Until it is measured, it is only a line.
    const natural = Number.parseFloat(getComputedStyle(picture).flexBasis);
    return natural > 2 ? Math.ceil(heightOf("body") - picture.offsetHeight + natural) : 0;
  }
  if (isPresent(".lesson, .shift") && root.dataset.fitted !== "true") return unfittedLessonHeight();
  if (isPresent("main.figure, .lesson, .shift, .name-form, .failed, .later[role=alert]")) return heightOf("body");
  if (isPresent(".compare")) return heightOf(".frame-bar") + heightOf(".compare");
  return isPresent(".frame .work") ? BARS.reduce((sum, bar) => sum + heightOf(bar), workHeight()) : 0;
}

/** Sends the preferred height to the host, if it has changed. */
export function reportHeight() {
  if (innerWidth === 0 || matchMedia("print").matches) return;
  const px = preferredHeight();
  const layout = `${innerWidth} ${root.dataset.fitted} ${location.hash}`;
  const mayShrink = reported.px - px > SHRINK_MIN && !isPresent("[data-playing=true]");
  if (px === 0 || !(px > reported.px || mayShrink || layout !== reported.layout)) return;
  reported = { px, layout };
  broadcast({ type: "height", px });
}
