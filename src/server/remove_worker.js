// Takes the place of the service worker wherever the page needs no offline copy. A browser that has the worker of a
// release installs this one as an update, which deletes that worker's copy and removes itself.

async function remove() {
  const copy = `faultline ${new URL(registration.scope).pathname}`;
  for (const name of await caches.keys()) {
    if (name === copy || name.startsWith(`${copy} `)) await caches.delete(name);
  }
  await registration.unregister();
}

addEventListener("install", () => skipWaiting());
addEventListener("activate", (event) => event.waitUntil(remove()));
