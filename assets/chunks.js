// Fetches the parts of the program with which the page does not start.
//
// Each is a file of its own. What it shares with other parts lies in a file as sections called "shared",
// each a module by itself, and is started once, whichever file brings it. `cargo xtask build` fills in
// what this build's parts are; a program that is one file has none and does not need this.

import { initSync } from "./page.js";

// The shared modules in each part's file.
const parts = {};
// The labs that cannot be shown without the part "pictures".
const pictured = [];

const known = new Map();

// Does it once. A failure is not kept, so that one may try again.
function once(key, act) {
  if (!known.has(key)) {
    const acting = act();
    known.set(key, acting);
    acting.catch(() => known.delete(key));
  }
  return known.get(key);
}

const compile = (part) =>
  once("compile " + part, async () => {
    const answer = await fetch(new URL(`./${part}.wasm`, import.meta.url));
    if (!answer.ok) throw new Error(`${answer.url}: ${answer.status}`);
    // Some hosts do not know what a .wasm file is.
    const known = answer.headers.get("content-type") === "application/wasm";
    return known ? WebAssembly.compileStreaming(answer) : WebAssembly.compile(await answer.arrayBuffer());
  });

// Begins to fetch a part and what comes with it. Whoever starts them hears of a failure.
function askFor(part) {
  if (Object.hasOwn(parts, part)) compile(part).catch(() => {});
  if (pictured.includes(part)) askFor("pictures");
}

const instantiate = (module) => WebAssembly.instantiate(module, { __wasm_split: initSync() });

async function start(part) {
  const module = await compile(part);
  const shared = WebAssembly.Module.customSections(module, "shared");
  await Promise.all(parts[part].map((name, place) => once(name, () => instantiate(shared[place]))));
  await instantiate(module);
}

// What the program calls: starts a part, then calls back and says whether it is here.
const loader = (part) => async (callback, data) => {
  let here = true;
  askFor(part);
  try {
    await once("start " + part, () => start(part));
  } catch (error) {
    console.error(error);
    here = false;
  }
  initSync().__indirect_function_table.get(callback)(data, here);
};

// What is opened first is fetched while the program itself is still on its way.
const [, framed, place, lab] = location.hash.match(/^#\/(embed\/)?(lab|compare)\/(\w+)/) ?? [];
const packed = /[?&]zp?=/.test(location.hash);
for (const part of lab ? [lab, place, framed && "embed", packed && "unpack"] : ["front"]) askFor(part);
