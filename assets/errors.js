// The error screens that the program cannot show itself, because it failed to load or stopped without a panic.

import { route } from "./stills.js";

/** The oldest browsers that the page supports. */
const BROWSERS = "Safari 16.4, Chrome 117, Edge 117, Firefox 133";

/**
 * Creates an element with this content.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {(Node | string)[]} content
 */
function element(tag, ...content) {
  const created = document.createElement(tag);
  created.append(...content);
  return created;
}

/**
 * Returns a lab's poster image.
 * @param {string} lab
 */
export function poster(lab) {
  const image = new Image();
  image.alt = "";
  image.src = `lab/${lab}/poster.svg`;
  return image;
}

/**
 * Shows why the program could not be loaded, and possible fixes.
 * @param {unknown} error
 */
export function showLoadError(error) {
  console.error(error);
  const loading = document.getElementById("loading");
  if (!loading) return; // The program is running, and shows its own errors.

  document.getElementById("still")?.remove();
  loading.setAttribute("role", "alert");
  loading.replaceChildren(
    element("h1", "Faultline could not start"),
    element("p", "Its program (WebAssembly) could not be loaded. What may help:"),
    element(
      "ul",
      element("li", "Reload the page in a minute: the connection may have been lost, or the site is just being updated."),
      element("li", `Use ${BROWSERS} or later, in a mode that does not block WebAssembly.`),
      element("li", "If this is your own server: send .wasm files as application/wasm, and let the content " +
        "security policy, if there is one, allow script-src 'self' 'wasm-unsafe-eval'."),
    ),
    element("pre", String(error)),
    element("p", "This is how it looks when it runs:"),
    poster(route().lab ?? "raft"),
  );
}

/** Warns if the browser lacks features that the page needs. The page still starts, because much of it may work. */
export function warnIfBrowserIsOld() {
  const needed = ["selector(:has(a))", "color: color-mix(in srgb, red, blue)", "grid-template-rows: subgrid"];
  // A course package needs `keepalive` to send its result while the window closes.
  if (needed.every((feature) => CSS.supports(feature)) && "keepalive" in Request.prototype) return;
  const close = element("button", "Close");
  const notice = element("p", `This browser is too old to show Faultline correctly. Use ${BROWSERS} or later. `, close);
  notice.className = "old-browser";
  notice.setAttribute("role", "alert");
  close.addEventListener("click", () => notice.remove());
  document.documentElement.append(notice);
}

/**
 * Reports a fatal error such as running out of memory, with a link to the run stored in `data-run`. The program reports
 * its own panics.
 * @param {ErrorEvent} event
 */
export function showCrash({ error }) {
  const isFatal = globalThis.WebAssembly && error instanceof WebAssembly.RuntimeError;
  if (!isFatal || document.querySelector(".failed")) return;
  const { run = "/" } = document.documentElement.dataset;
  const again = element("a", "Start again");
  again.href = `?again=${Date.now()}#${run}`;
  const report = element("pre", `${error}\n\n${decodeURIComponent(run)}`);
  report.className = "code";
  const page = element("div", element("h1", "Faultline stopped"), again, report);
  page.className = "failed";
  page.setAttribute("role", "alert");
  document.body.replaceChildren(page);
}
