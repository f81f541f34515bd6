// Downloads and starts the WebAssembly program, which is in the same folder as this script. The build bundles this file
// and its imports into a classic script that runs before the body is parsed, so the first paint already has the right
// theme and route.

import { poster, showCrash, showLoadError, warnIfBrowserIsOld } from "./errors.js";
import { prepareOfflineCopy } from "./offline.js";
import { applySettings, expectedTranslation, route, showStills } from "./stills.js";

/** Time after which the loading message shows the download size, in milliseconds. */
const SLOW_MS = 1000;

const script = /** @type {HTMLScriptElement} */ (document.currentScript);

/**
 * Returns the URL of a file in the program's folder.
 * @param {string} file
 */
const urlOf = (file) => new URL(file, script.src).href;

/** @type {Promise<HTMLElement>} The loading screen, once the document is parsed. */
const loadingScreen = new Promise((resolve) => {
  const done = () => resolve(/** @type {HTMLElement} */ (document.getElementById("loading")));
  if (document.readyState === "loading") addEventListener("DOMContentLoaded", done);
  else done();
});

async function start() {
  applySettings();
  const { isEmbedded, lab } = route();
  // Tells `embed.js` that the address is right, however long the program takes.
  if (self.name === "fault-line") parent.postMessage({ ns: "faultline-page", type: "loading" }, "*");
  const framedLab = isEmbedded ? lab : undefined;
  const early = framedLab ? undefined : download();

  const loading = await loadingScreen;
  loading.querySelector(".stuck")?.remove();
  // During a deployment, any file may be missing.
  if (getComputedStyle(loading).display !== "flex") throw new Error("the style sheet is missing");
  warnIfBrowserIsOld();
  showStills(urlOf);
  if (framedLab) await waitUntilVisible(loading, framedLab);

  const [{ default: init }, wasm] = await (early ?? download());
  await init({ module_or_path: wasm });
}

/**
 * Requests the program and everything that it imports at once. Resolves to the program's script and the response with
 * its wasm, once the style sheets have loaded too.
 */
function download() {
  const wasm = fetch(urlOf("page_bg.wasm"));
  wasm.then(showSize, () => {}); // `start` reports any error.
  preloadTranslation();
  const styles = (script.dataset.preload?.split(" ") ?? []).map(preload);
  const frame = route().isEmbedded && import(urlOf("frame.js"));
  const all = Promise.all([import(urlOf("page.js")), wasm, frame, ...styles]);
  all.catch(() => {});
  return all;
}

function preloadTranslation() {
  const tag = expectedTranslation();
  if (!tag) return;
  const attributes = { rel: "preload", as: "fetch", crossOrigin: "anonymous", href: urlOf(`languages/${tag}.txt`) };
  document.head.append(Object.assign(document.createElement("link"), attributes));
}

/**
 * Adds a style sheet, or preloads a module. Resolves when a style sheet has loaded.
 * @param {string} file
 */
async function preload(file) {
  const link = document.createElement("link");
  link.rel = file.endsWith(".css") ? "stylesheet" : "modulepreload";
  link.href = urlOf(file);
  document.head.append(link);
  if (link.rel !== "stylesheet") return;
  await new Promise((resolve, reject) => {
    link.onload = resolve;
    link.onerror = () => reject(new Error("the style sheet is missing"));
  });
}

/**
 * If loading is slow, shows the download size. Adds the lab's poster on a route that has no still.
 * @param {Response} response
 */
function showSize(response) {
  const size = Math.round(Number(response.headers.get("content-length")) / 1000);
  setTimeout(() => {
    const message = document.querySelector("#loading:not(.poster, [role=alert]) > p");
    if (!message || !size) return;
    message.textContent = `Loading the simulation (${size} kB)…`;
    const { page, lab } = route();
    if (lab && page === "compare") message.after(poster(lab));
  }, SLOW_MS);
}

/**
 * Shows an embedded lab's poster, and resolves when the frame becomes visible or is clicked. This keeps pages with
 * several labs light.
 * @param {HTMLElement} loading
 * @param {string} lab
 */
async function waitUntilVisible(loading, lab) {
  const button = document.createElement("button");
  button.type = "button";
  button.textContent = "Start the lab";
  loading.classList.add("poster");
  loading.replaceChildren(poster(lab), button);
  await new Promise((resolve) => {
    const observer = new IntersectionObserver((entries) => entries.some((entry) => entry.isIntersecting) && done());
    const done = () => resolve(observer.disconnect());
    observer.observe(document.documentElement);
    button.addEventListener("click", done);
  });
  button.disabled = true;
  button.textContent = "Loading…";
}

addEventListener("error", showCrash);
start().then(prepareOfflineCopy(urlOf(".")), showLoadError);
