// Keeps a lesson's progress in the host page's storage. The browser may deny access; the lesson then starts afresh.

/** @typedef {import("./address.js").Source} Source */

/** @param {Source} source */
function keyOf({ options, statement }) {
  const page = location.pathname.replace(/index\.html$/, "");
  return `faultline:${page}:${options.id ?? options.learn ?? statement}:${options.run ?? ""}`;
}

/**
 * Returns whether progress would be saved.
 * @param {Source} source
 */
export function canSaveProgress(source) {
  const probe = "faultline:";
  try {
    if (source.options.remember === "off") return false;
    localStorage.setItem(probe, " ".repeat(9999));
    localStorage.removeItem(probe);
    return true;
  } catch {
    return false;
  }
}

/** @param {Source} source */
export function loadProgress(source) {
  try {
    return (source.isLesson && source.options.remember !== "off" && localStorage.getItem(keyOf(source))) || undefined;
  } catch {
    return undefined;
  }
}

/**
 * @param {Source} source
 * @param {string} state
 */
export function saveProgress(source, state) {
  try {
    if (source.options.remember !== "off") localStorage.setItem(keyOf(source), state);
  } catch (error) {
    console.warn("Faultline could not save the lesson's progress.", error);
  }
}
