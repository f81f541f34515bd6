// Keeps a presenter's remote working while the frame has the focus, and lets Escape leave the frame.

import { route } from "../stills.js";
import { broadcast, find, isPresent, pause } from "./host.js";

/** @type {Record<string, string>} The method of reveal.js for each key of a remote. Other hosts ignore the message. */
const REMOTE_KEYS = { PageDown: "next", PageUp: "prev", b: "togglePause", B: "togglePause", ".": "togglePause" };

/** @type {Record<string, string>} The same for a remote that sends arrow keys. */
const ARROW_KEYS = { ArrowRight: "next", ArrowLeft: "prev" };

/** Selector of the pictures and controls that use the arrow keys themselves. `src/ui/remote.rs` has the same list. */
const ARROW_USERS = `.stage, [data-plot], [data-chip], input:not(.hands *), textarea, select, .cm-content, .menu,
  [role=tab], [role=slider], [role=separator]`;

/** @type {Record<string, string>} A figure's picture has no use for the arrow keys. */
const FIGURE_KEYS = { ArrowLeft: "left", ArrowRight: "right", ArrowUp: "up", ArrowDown: "down" };

const TEXT_FIELDS = "input:not([type=checkbox], [type=radio], [type=range]), textarea, select, .cm-content";

/** Selector of the regions that handle Escape themselves. */
const ESCAPE_HANDLERS = "[data-stage], [data-plot], [data-chip], [data-dock], .cm-content";

function releaseFocus() {
  find(":focus")?.blur();
  parent.focus();
}

/** @param {KeyboardEvent} event */
export function forwardKey(event) {
  const { key, target } = event;
  if (!(target instanceof Element) || event.ctrlKey || event.metaKey || event.altKey) return;
  // In a lab, `src/ui/embed.rs` handles Escape, and reports forwarded keys to the host.
  const isLab = isPresent(".frame");
  if (key === "Escape" && !isLab && !target.closest(ESCAPE_HANDLERS) && !isPresent("dialog[open], .menu")) {
    releaseFocus();
    broadcast({ type: "focusExit" });
  }
  const arrow = isPresent("main.figure")
    ? !target.matches("input") && FIGURE_KEYS[key]
    : !event.shiftKey && !target.closest(ARROW_USERS) && ARROW_KEYS[key];
  const method = REMOTE_KEYS[key] ?? arrow;
  if (!method || route().query.get("keys") !== "forward" || target.closest(TEXT_FIELDS)) return;
  parent.postMessage(JSON.stringify({ method }), "*");
  if (method === "togglePause") return;
  event.preventDefault();
  if (!isLab) event.stopImmediatePropagation();
  pause();
  // A hidden frame would keep the focus, and swallow every further key.
  releaseFocus();
}
