// Helpers that the parts of the frame's script share.

import { route } from "../stills.js";

export const root = document.documentElement;

/** @param {string} selector */
export const find = (selector) => /** @type {HTMLElement | null} */ (document.querySelector(selector));

/** @param {string} selector */
export const isPresent = (selector) => find(selector) !== null;

/**
 * Sends a message to the host, whatever its origin. The message must reveal nothing about the learner.
 * @param {object} message
 */
export function broadcast(message) {
  parent.postMessage({ ns: "faultline", v: 1, id: route().query.get("id") ?? "", ...message }, "*");
}

/** Pauses a lab, a lesson or an outage. A figure stops by itself while it is out of view. */
export function pause() {
  find("[data-playing=true] .play")?.click();
}
