// Downloads the parts into which the program is split. Each part's file is a concatenation of wasm modules, and a
// module may belong to several parts. The wasm splitter's loader requests modules one by one, and gets them from the
// `fetch` function below.

/**
 * For each part, the names and lengths of the modules in its file. `cargo xtask build` fills it in.
 * @type {Record<string, [string, number][]>}
 */
const parts = {};

/** @type {Map<string, Promise<ArrayBuffer>>} */
const downloads = new Map();

/**
 * Downloads a part once. A failure is forgotten, so that the download can be retried.
 * @param {string} part
 */
function download(part) {
  let bytes = downloads.get(part);
  if (!bytes) {
    bytes = globalThis.fetch(new URL(`./${part}.wasm`, import.meta.url)).then((response) => {
      if (!response.ok) throw new Error(`${response.url}: ${response.status}`);
      return response.arrayBuffer();
    });
    bytes.catch(() => downloads.delete(part));
    downloads.set(part, bytes);
  }
  return bytes;
}

/**
 * Returns the module at `url` from the file of a part that contains it.
 * @param {URL} url
 */
export async function fetch(url) {
  const module = url.pathname.slice(url.pathname.lastIndexOf("/") + 1, -".wasm".length);
  const owners = Object.keys(parts).filter((part) => parts[part].some(([name]) => name === module));
  // The loader requests all modules of a part at once. A request for a shared module waits briefly, so that the request
  // for the part's own module decides which file is downloaded.
  if (owners.length > 1) await Promise.resolve();
  const part = owners.find((part) => downloads.has(part)) ?? owners[0];
  const index = parts[part].findIndex(([name]) => name === module);
  const start = parts[part].slice(0, index).reduce((sum, [, length]) => sum + length, 0);
  const bytes = new Uint8Array(await download(part), start, parts[part][index][1]);
  return new Response(bytes, { headers: { "content-type": "application/wasm" } });
}

// The parts of the first route are downloaded in parallel with the main file.
const [, framed, route, lab] = location.hash.match(/^#\/(embed\/)?(lab|compare)\/(\w+)/) ?? [];
const other = location.hash.startsWith("#/embed/block") ? "block" : "front";
for (const part of lab ? [lab, route, framed && "embed"] : [other]) {
  // A worker has no route.
  if (globalThis.document && Object.hasOwn(parts, part)) download(part);
}
