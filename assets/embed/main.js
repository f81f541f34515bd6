// `embed.js`: turns `faultline` code blocks and <fault-line> elements in any page into live labs and figures. The build
// bundles this folder into one module. `docs/course_pages.md` is the manual.

import { convertBlocks } from "./blocks.js";
import { FaultLine } from "./element.js";
import { followPage } from "./page.js";
import { prepareForPrint } from "./print.js";
import { connectProse, listenToProse } from "./prose.js";
import { adoptStyles } from "./styles.js";

function scan() {
  convertBlocks();
  connectProse();
}

function start() {
  adoptStyles(document);
  customElements.define("fault-line", FaultLine);
  followPage();
  listenToProse();
  prepareForPrint();
  scan();
  // Sites with instant navigation replace their content without loading the script again.
  new MutationObserver((changes) => {
    const nodes = changes.flatMap((change) => [...change.addedNodes, ...change.removedNodes]);
    if (nodes.some((node) => node instanceof Element)) scan();
  }).observe(document.documentElement, { childList: true, subtree: true });
}

/** A page may load the script twice, as a notebook does when a cell runs again. */
const startOnce = () => customElements.get("fault-line") || start();

if (document.readyState === "loading") addEventListener("DOMContentLoaded", startOnce);
else startOnce();
