// The service worker. It answers from the network, keeps each answer, and uses the kept one when the network fails.
// `offline.js` registers it, and decides which build opens offline.

const { scope } = registration;
const index = `${scope}index.html`;

async function answer(event) {
  const { origin, pathname } = new URL(event.request.url);
  const key = origin + pathname.replace(/\/$/, "/index.html");
  const response = await fetch(event.request).catch(() => Response.error());
  if (response.status === 200 && !response.redirected && key !== index) {
    const copy = response.clone();
    // The disk may be full.
    event.waitUntil(caches.open(`faultline ${new URL(scope).pathname}`).then((it) => it.put(key, copy)).catch(() => {}));
  }
  const hasFailed = response.type === "error" || response.status === 404 || response.status >= 500;
  return (hasFailed && (await caches.match(key, { ignoreVary: true }))) || response;
}

addEventListener("install", () => skipWaiting());
addEventListener("activate", (event) => event.waitUntil(clients.claim()));
addEventListener("fetch", (event) => {
  const { method, url } = event.request;
  if (method === "GET" && url.startsWith(scope)) event.respondWith(answer(event));
});
