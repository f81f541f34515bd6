// The script of a Web Worker that runs the page's long jobs. It starts a second copy of the program, which answers the
// page's messages: see `src/ui/worker.rs`.

/**
 * The messages that arrive before the program listens.
 * @type {MessageEvent[]}
 */
const early = [];

/** @param {MessageEvent} event */
const hold = (event) => early.push(event);

async function start() {
  const { default: init } = await import(new URL("./page.js", import.meta.url).href);
  await init({ module_or_path: new URL("./page_bg.wasm", import.meta.url) });
  removeEventListener("message", hold);
  for (const { data } of early) dispatchEvent(new MessageEvent("message", { data }));
}

addEventListener("message", hold);
// Report failures as error events. When the page receives such an event, it runs the job without the worker.
addEventListener("unhandledrejection", (event) => reportError(event.reason));
start().catch(reportError);
