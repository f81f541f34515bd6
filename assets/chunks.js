// Loads the parts into which the program is split. `xtask/site/split.rs` describes their files.

/**
 * The names of the parts. `cargo xtask build` fills them in.
 * @type {string[]}
 */
const parts = [];

/** The length of the number and the size that precede each module. */
const HEADER_BYTES = 8;

/** Older versions of Chromium refuse to compile a larger module synchronously. */
const SMALL_MODULE_BYTES = 4096;

/** @type {Map<string, Promise<ArrayBuffer>>} */
const downloads = new Map();

/**
 * The modules that were started, by number. Starting one again would reset its data.
 * @type {Map<number, Promise<unknown>>}
 */
const instances = new Map();

/**
 * Starts a task once for each key. A failure is forgotten, so that the task can be retried.
 * @template Key, Value
 * @param {Map<Key, Promise<Value>>} tasks
 * @param {Key} key
 * @param {() => Promise<Value>} start
 */
function once(tasks, key, start) {
  let task = tasks.get(key);
  if (!task) {
    task = start();
    task.catch(() => tasks.delete(key));
    tasks.set(key, task);
  }
  return task;
}

/** @param {string} part */
function download(part) {
  return once(downloads, part, async () => {
    const response = await fetch(new URL(`./${part}.wasm`, import.meta.url));
    if (!response.ok) throw new Error(`${response.url}: ${response.status}`);
    return response.arrayBuffer();
  });
}

/**
 * Most modules are so small that scheduling their compilation would take longer than compiling them.
 * @param {ArrayBuffer} bytes
 * @param {WebAssembly.Imports} imports
 */
async function instantiate(bytes, imports) {
  if (bytes.byteLength > SMALL_MODULE_BYTES) return WebAssembly.instantiate(bytes, imports);
  return new WebAssembly.Instance(new WebAssembly.Module(bytes), imports);
}

/**
 * Starts all modules in a part's file.
 * @param {ArrayBuffer} file
 * @param {WebAssembly.Exports} main
 */
function startModules(file, main) {
  const view = new DataView(file);
  const started = [];
  let end = 0;
  do {
    const number = view.getUint32(end, true);
    const start = end + HEADER_BYTES;
    end = start + view.getUint32(end + 4, true);
    started.push(once(instances, number, () => instantiate(file.slice(start, end), { __wasm_split: main })));
  } while (end < file.byteLength);
  return Promise.all(started);
}

/**
 * Returns the function that the program calls to load a part. It reports the result to a callback of the program.
 * @param {string} part
 * @param {() => WebAssembly.Exports} mainExports
 * @returns {(callback: number, data: number) => Promise<void>}
 */
export function loader(part, mainExports) {
  return async (callback, data) => {
    let hasLoaded = false;
    try {
      await startModules(await download(part), mainExports());
      hasLoaded = true;
    } catch (error) {
      downloads.delete(part);
      // Removing a frame cancels its downloads. It runs no more timers, so its host's console stays clean.
      setTimeout(() => console.error(error));
    }
    const table = /** @type {WebAssembly.Table} */ (mainExports().__indirect_function_table);
    table.get(callback)(data, hasLoaded);
  };
}

// The parts of the first route are downloaded in parallel with the main file.
const [, framed, route, lab] = location.hash.match(/^#\/(embed\/)?(lab|compare)\/(\w+)/) ?? [];
const other = location.hash.startsWith("#/embed/block") ? "block" : "front";
for (const part of lab ? [lab, route, framed && "embed"] : [other]) {
  // A worker has no route.
  if (globalThis.document && parts.includes(part)) download(part);
}
