// The service worker, which caches the site for offline use. Only the top-level site registers it, never an
// embedded lab.
//
// A build is cached completely or not at all. Each file has an integrity hash, so the browser rejects a file from
// another build, for example during a deployment. A new worker takes over once no page of the previous build is open.
//
// When online, pages come from the network and so are never stale, unless the host has only part of a new build.
// The files in a build's program folder never change, so they always come from the cache.

// `cargo xtask build` fills in the build's id and its files.
const build = "";
const files = {};
// Large, rarely used files, which are cached only after their first use.
const large = {};

const scope = new URL(registration.scope);
const prefix = `faultline ${scope.pathname} `;

// Returns the large files that an earlier build's cache contains.
async function opened() {
  const name = (path) => path.split("/").pop();
  const before = await Promise.all((await ownCaches()).map((name) => caches.open(name)));
  const requests = (await Promise.all(before.map((cache) => cache.keys()))).flat();
  const known = new Set(requests.map(({ url }) => name(url)));
  return Object.entries(large).filter(([file]) => known.has(name(file)));
}

async function ownCaches() {
  return (await caches.keys()).filter((name) => name.startsWith(prefix));
}

async function keep() {
  const wanted = [...Object.entries(files), ...(await opened())];
  const kept = await caches.open(prefix + build);
  try {
    // Download sequentially, so that a lab that is playing stays smooth.
    for (const [file, integrity] of wanted) {
      const address = new URL(file, scope);
      const answer = await fetch(address, { integrity, cache: "no-cache" });
      if (!answer.ok) throw new Error(`${address}: ${answer.status}`);
      // Some hosts redirect `lab/raft/index.html` to `lab/raft/`. Browsers refuse to navigate to a cached response
      // that is marked as redirected, so store a copy without the mark.
      await kept.put(address, answer.redirected ? new Response(answer.body, answer) : answer);
    }
  } catch (error) {
    await caches.delete(prefix + build);
    throw error;
  }
}

async function forgetOthers() {
  const names = (await ownCaches()).filter((name) => name !== prefix + build);
  await Promise.all(names.map((name) => caches.delete(name)));
}

// Returns whether the host has every program file that a page refers to. During a deployment, some may be missing.
async function isWhole(page) {
  const [, program] = (await page.text()).match(/"(program\/\w+\/)/) ?? [];
  const own = Object.keys(files).filter((file) => file.startsWith("program/"));
  if (!program || own[0].startsWith(program) || registration.waiting) return true;
  const names = own.map((file) => new URL(program + file.split("/").pop(), scope));
  const answers = await Promise.all(names.map((name) => fetch(name, { method: "HEAD" })));
  return answers.every(({ ok }) => ok);
}

async function answer(request) {
  const kept = await caches.open(prefix + build);
  const { origin, pathname } = new URL(request.url);
  const own = await kept.match(origin + pathname.replace(/\/$/, "/index.html"));
  if (!own) {
    const answer = await fetch(request);
    const isLarge = Object.keys(large).some((file) => new URL(file, scope).pathname === pathname);
    if (isLarge && answer.ok) await kept.put(origin + pathname, answer.clone());
    return answer;
  }
  if (pathname.startsWith(scope.pathname + "program/")) return own;
  try {
    const answer = await fetch(request);
    const isThere = answer.status !== 404 && answer.status < 500;
    const isSound = isThere && (request.mode !== "navigate" || (await isWhole(answer.clone())));
    return isSound ? answer : own;
  } catch {
    return own;
  }
}

// Caches the large files among those that a page has downloaded without this worker.
async function keepUsed(urls) {
  const kept = await caches.open(prefix + build);
  for (const [file, integrity] of Object.entries(large)) {
    const { href } = new URL(file, scope);
    if (urls.includes(href) && !(await kept.match(href))) await kept.add(new Request(href, { integrity }));
  }
}

addEventListener("message", (event) => event.waitUntil(keepUsed(event.data)));
addEventListener("install", (event) => event.waitUntil(keep()));
addEventListener("activate", (event) => event.waitUntil(forgetOthers()));
addEventListener("fetch", (event) => {
  const { method, url } = event.request;
  if (method === "GET" && url.startsWith(scope.href)) event.respondWith(answer(event.request));
});
