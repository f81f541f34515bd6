// The part of the host protocol that a lesson or an outage supports. The host cannot play or change its run.

import manifest from "../package.json";
import { route } from "../stills.js";
import { broadcast, find, isPresent, pause, root } from "./host.js";

const THEMES = ["auto", "light", "dark", "projector", "contrast"];

let isAnnounced = false;

/** @param {string} theme */
function setTheme(theme) {
  if (theme === "auto") delete root.dataset.theme;
  else root.dataset.theme = theme;
}

/** Applies the URL's display options and sends `ready`, once a lesson has appeared. */
export function announceLesson() {
  if (isAnnounced || !isPresent(".lesson, .shift, .name-form")) return;
  isAnnounced = true;
  const { theme, motion } = Object.fromEntries(route().query);
  if (THEMES.includes(theme)) setTheme(theme);
  if (motion === "reduce" || motion === "full") root.dataset.motion = motion;
  broadcast({ type: "ready", version: manifest.version, lab: "" });
}

/** @param {MessageEvent} event */
export function answerForLesson({ data, origin }) {
  if (!isAnnounced || data?.ns !== "faultline" || data.v !== 1) return;
  if (![null, "*", origin].includes(route().query.get("origin"))) return;
  /** @type {object} */
  let reply = { type: "done" };
  if (data.type === "pause") pause();
  else if (data.type === "focus") find("button, input")?.focus();
  else if (data.type === "setTheme" && THEMES.includes(data.theme)) setTheme(data.theme);
  else if (data.type !== "hello") {
    reply = { type: "error", why: "a lesson accepts only hello, pause, focus, and setTheme with a known theme" };
  }
  broadcast({ ...reply, id: data.id });
}
