// The service worker. It keeps the site's own files, and uses them when the network fails or stalls. Any answer of the
// server stands, because another application may have the address by now. `offline.js` registers the worker, and decides
// which build opens offline.

/** @typedef {Event & { waitUntil(work: Promise<unknown>): void }} LastingEvent */
/** @typedef {LastingEvent & { request: Request, respondWith(answer: Promise<Response>): void }} FetchEvent */
/** @typedef {{ registration: ServiceWorkerRegistration, clients: { claim(): Promise<void> }, skipWaiting(): Promise<void> }} WorkerScope */

const worker = /** @type {WorkerScope} */ (/** @type {unknown} */ (self));
const { scope } = worker.registration;
const cacheName = `faultline ${new URL(scope).pathname}`;

/**
 * The site's files outside `program/`. The build fills in the list.
 * @type {string[]}
 */
const FILES = [];

/** A file of any build. It never changes. */
const PROGRAM_FILE = /^program\/[0-9a-z]+\/./;

/** How long the network may take while a kept file is waiting, in milliseconds: at first, and once it has stalled. */
const PATIENCE_MS = 2500;
const STALLED_PATIENCE_MS = 200;

let isStalled = false;

/**
 * Returns the path of one of the site's files, or nothing for any other address.
 * @param {string} url
 */
function ownFile(url) {
  const { origin, pathname } = new URL(url);
  const address = origin + pathname.replace(/\/$/, "/index.html");
  const file = address.slice(scope.length);
  return address.startsWith(scope) && (FILES.includes(file) || PROGRAM_FILE.test(file)) ? file : undefined;
}

/** @type {(event: FetchEvent, file: string) => Promise<Response>} */
async function download(event, file) {
  const response = await fetch(event.request);
  isStalled = false;
  if (file === "index.html") {
    event.waitUntil(leaveIfSiteIsGone());
  } else if (response.status === 200 && !response.redirected) {
    const copy = response.clone();
    // The disk may be full.
    event.waitUntil(caches.open(cacheName).then((it) => it.put(scope + file, copy)).catch(() => {}));
  }
  return response;
}

/** @type {(event: FetchEvent, file: string) => Promise<Response>} */
async function answer(event, file) {
  const kept = await caches.match(scope + file, { ignoreVary: true }).catch(() => undefined);
  if (!kept) return download(event, file);
  if (PROGRAM_FILE.test(file)) return kept;

  return new Promise((resolve) => {
    const giveUp = () => {
      isStalled = true;
      resolve(kept);
    };
    const timer = setTimeout(giveUp, isStalled ? STALLED_PATIENCE_MS : PATIENCE_MS);
    download(event, file).then(resolve, () => resolve(kept)).finally(() => clearTimeout(timer));
  });
}

/** A browser keeps a worker whose script has disappeared. */
async function leaveIfSiteIsGone() {
  const script = await fetch(location.href, { method: "HEAD", cache: "no-store" }).catch(() => undefined);
  if (script?.status === 404) await worker.registration.unregister();
}

/** The worker of version 0.4.0 kept the answers of other applications too. */
async function deleteForeignFiles() {
  const cache = await caches.open(cacheName);
  for (const { url } of await cache.keys()) {
    if (!ownFile(url) && url !== `${scope}full-copy`) await cache.delete(url);
  }
}

addEventListener("install", () => worker.skipWaiting());
addEventListener("activate", (event) => {
  /** @type {LastingEvent} */ (event).waitUntil(Promise.allSettled([worker.clients.claim(), deleteForeignFiles()]));
});
addEventListener("fetch", (anyEvent) => {
  const event = /** @type {FetchEvent} */ (anyEvent);
  const file = event.request.method === "GET" && ownFile(event.request.url);
  if (file) event.respondWith(answer(event, file));
});
