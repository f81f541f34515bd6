// Fits an embedded page to its host, whether it shows a figure, a lab, a comparison, a lesson or an outage. The
// requests that concern a run are answered by `src/ui/embed`.

import { route } from "../stills.js";
import { reportHeight } from "./height.js";
import { broadcast, isPresent, pause, root } from "./host.js";
import { forwardKey } from "./keys.js";
import { announceLesson, answerForLesson } from "./lesson.js";
import { takeStill } from "./still.js";

/** Selector of the messages that take the place of the content. */
const ERRORS = ".block-error, .page.lost:not(:has(form)) > .notice, #loading[role=alert] li";

/** Minimum interval between two measurements of a changing page, in milliseconds. */
const MEASURE_INTERVAL_MS = 200;

/** @type {Element | null} */
let reportedError = null;
let timer = 0;

function report() {
  timer = 0;
  const error = document.querySelector(ERRORS);
  const heading = document.querySelector("#loading h1")?.textContent;
  if (error && error !== reportedError) broadcast({ type: "invalid", why: [heading, error.textContent].filter(Boolean).join(". ") });
  reportedError = error;
  announceLesson();
  reportHeight();
}

/** Uses a timer, because a frame that is out of view gets no animation frames. */
function reportSoon() {
  if (timer === 0) timer = setTimeout(report, MEASURE_INTERVAL_MS);
}

/**
 * Handles the messages of `embed.js`, which describe the host page. They need no handshake.
 * @param {MessageEvent} event
 */
function hearPage({ data }) {
  if (data.type === "colours") {
    root.dataset.scheme = data.scheme;
    root.style.setProperty("--host-ground", data.ground);
  } else if (data.type === "fit") {
    root.dataset.fitted = data.isFitted;
    report();
  } else if (data.type === "controls") {
    root.dataset.hostControls = "";
  } else if (data.type === "leave") {
    pause();
  } else if (data.type === "still" && isPresent("main.figure[data-changed=false]")) {
    broadcast({ type: "still", ...takeStill() });
  }
}

if (route().isEmbedded && parent !== self) {
  new MutationObserver(reportSoon).observe(root, { childList: true, characterData: true, subtree: true });
  new IntersectionObserver((entries) => {
    if (!entries.at(-1)?.isIntersecting && route().page === "learn") pause();
  }).observe(root);
  reportSoon();
  addEventListener("resize", reportSoon);
  addEventListener("toggle", reportSoon, true);
  document.fonts.addEventListener("loadingdone", reportSoon);
  addEventListener("keydown", forwardKey, true);
  addEventListener("message", (event) => {
    if (event.source !== parent) return;
    if (event.data?.ns === "faultline-page") hearPage(event);
    else answerForLesson(event);
  });
}
