// Keeps what the visitor opens for offline use, or the whole site on request. The kept `index.html` decides which build
// opens offline, so it is replaced last, and only by a page that has started.

import { route } from "./stills.js";

/** Time for which a page's first moments stay undisturbed, in milliseconds. */
const DELAY_MS = 2000;

/** A cache entry that exists if the visitor wants the whole site. Its text names the build that was saved completely. */
const FULL_COPY = "full-copy";

/** The URLs of the site and of this build's program folder, and the name of the cache. */
let [site, program, cacheName] = ["", "", ""];

const status = { state: "partial", percent: 0, bytes: 0 };
/** @type {((state: string, percent: number, bytes: number) => void) | undefined} */
let watcher;

/** @param {Partial<typeof status>} change */
function report(change) {
  Object.assign(status, change);
  watcher?.(status.state, status.percent, status.bytes);
}

/** @type {(file: string, cache?: RequestCache) => Promise<Response>} */
async function download(file, cache) {
  const response = await fetch(file, { cache });
  if (!response.ok) throw new Error(`${file}: ${response.status}`);
  // Browsers refuse to navigate to a kept response that is marked as redirected.
  return new Response(response.body, response);
}

/** @type {(url: string, mode?: RequestCache) => Promise<void>} */
async function keep(url, mode) {
  const cache = await caches.open(cacheName);
  // The files of a program never change.
  if (!(url.startsWith(program) && (await cache.match(url)))) await cache.put(url, await download(url, mode));
}

/** @returns {Promise<[string, number][]>} Each file of the site, with the size of its download. */
async function listFiles() {
  const files = Object.entries(await (await download(`${program}files.json`)).json());
  report({ bytes: files.reduce((sum, [, bytes]) => sum + bytes, 0) });
  return files;
}

/** Releases up to 0.3.0 kept a full copy for every visitor, in a cache for each build. */
const earlierCaches = async () => (await caches.keys()).filter((name) => name.startsWith(`${cacheName} `));

/** Makes this build the one that opens offline, and deletes the others. */
async function switchBuild() {
  const [cache, page] = [await caches.open(cacheName), await download(site)];
  if (!(await page.clone().text()).includes(program.slice(site.length))) throw new Error("the site was updated");
  await cache.put("index.html", page);
  for (const { url } of await cache.keys()) {
    if (url.startsWith(`${site}program/`) && !url.startsWith(program)) await cache.delete(url);
  }
  for (const name of await earlierCaches()) await caches.delete(name);
}

/** Saves the whole site. The next visit continues an interrupted download. */
async function saveEverything() {
  if (status.state === "saving") return;
  report({ state: "saving", percent: 0 });
  try {
    await navigator.serviceWorker.register("sw.js");
    const cache = await caches.open(cacheName);
    await cache.put(FULL_COPY, new Response(""));
    let saved = 0;
    // One file at a time, so that a lab that is playing stays smooth.
    for (const [file, bytes] of await listFiles()) {
      await keep(site + file, "no-cache");
      saved += bytes;
      report({ percent: Math.floor((100 * saved) / status.bytes) });
    }
    await switchBuild();
    await cache.put(FULL_COPY, new Response(program));
    report({ state: "saved" });
  } catch {
    report({ state: "failed" });
  }
}

async function removeEverything() {
  await caches.delete(cacheName);
  // This page has downloaded every file, so only a new visit keeps no more than it needs.
  location.reload();
}

/** Keeps this page's files, which the worker does not see on a first visit or after a forced reload. */
async function keepVisit() {
  await navigator.serviceWorker.register("sw.js");
  const seen = new Set();
  /** @param {PerformanceEntryList} entries */
  const keepNew = (entries) => {
    const urls = entries.map(({ name }) => name).filter((url) => url.startsWith(program) && !seen.has(url) && seen.add(url));
    return Promise.allSettled(urls.map((url) => keep(url, "force-cache")));
  };
  new PerformanceObserver((list) => keepNew(list.getEntries())).observe({ type: "resource" });
  await keepNew(performance.getEntriesByType("resource"));
  // A shared link leads through the lab's landing page.
  const { lab } = route();
  if (lab) await Promise.allSettled(["stub.js", `lab/${lab}/index.html`].map((file) => keep(file)));
  const saved = await savedBuild();
  const wantsAll = saved !== undefined || (await earlierCaches()).length > 0;
  await (wantsAll && saved !== program ? saveEverything() : switchBuild());
}

const savedBuild = async () => (await caches.match(FULL_COPY))?.text();

/** @param {typeof watcher} callback */
async function watch(callback) {
  watcher = callback;
  if (!callback) return;
  const [saved] = await Promise.all([savedBuild(), listFiles()]).catch(() => []);
  if (saved === program) report({ state: "saved" });
}

/**
 * Offers the offline copy to `src/ui/home/offline.rs`, and returns the function to call once the program has started.
 * Only the complete site can be kept, unless `faultline serve` has removed the mark. A frame keeps nothing.
 * @param {string} folder The URL of the program's folder.
 */
export function prepareOfflineCopy(folder) {
  if (!document.querySelector("link[data-keeps-copy]")) return;
  if (self !== top || route().isEmbedded || !("serviceWorker" in navigator)) return;
  const { href, pathname } = new URL(".", location.href);
  [site, program, cacheName] = [href, folder, `faultline ${pathname}`];
  Object.assign(self, { offlineCopy: { watch, save: saveEverything, remove: removeEverything } });
  // The browser may refuse storage.
  return () => setTimeout(() => keepVisit().catch(() => {}), DELAY_MS);
}
