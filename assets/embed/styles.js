// The styles that the script adds to its host page. Those in `:where()` yield to any rule of the site.

/** Selects a block, or a box around it, whose figure shows no error. */
const WORKS = ":not(:has(fault-line[data-state=error], + .faultline > [data-state=error]))";

const CSS = `
:where(fault-line:not([hidden])) { display: flow-root; scroll-margin: 4rem 0 1rem; break-inside: avoid; }
fault-line > iframe:not(.faultline-figure) { border-radius: 10px; box-shadow: 0 0 0 1px #8884; }
.faultline-exit { outline: none; }
:where(figure.faultline) { min-width: 100%; margin-inline: 0; margin-block: 1.5em; break-inside: avoid; }
:where(figure.faultline > figcaption) { margin-top: .5em; font-size: .875em; }
:is(.reveal, foreignObject) figure.faultline { margin: .25em 0 !important; }
:where(:is(.reveal, foreignObject) figure.faultline > figcaption) { font-size: .6em; }
[data-faultline=source]${WORKS} { all: unset !important; display: block !important; }
[data-faultline=box]${WORKS} { background: none !important; border: 0 !important; padding: 0 !important; box-shadow: none !important; overflow: visible !important; color: inherit !important; font: inherit !important; }
table[data-faultline=box]${WORKS}, table[data-faultline=box]${WORKS} [data-faultline=box] { display: block !important; width: auto !important; }
[data-faultline=source]${WORKS} > :not(figure), [data-faultline=box]${WORKS} > [data-faultline=decoration] { display: none !important; }
fault-line[data-state=error] > iframe { height: 1px !important; margin: 0 !important; opacity: 0; }
.faultline-error { padding: .6em 1em; border-inline-start: 4px solid #d43c0c; background: #fbece7; color: #222; font-family: system-ui; white-space: normal; overflow-wrap: anywhere; }
.faultline-error > code { display: block; margin-top: .4em; background: none !important; color: inherit !important; white-space: pre-wrap; }
:where([data-lab], [data-lab] *):where([data-value]) { font-weight: 600; font-variant-numeric: tabular-nums; }
:where([data-lab], [data-lab] *):where([data-spotlight]) { text-decoration-line: underline; text-decoration-style: dotted; text-decoration-color: #c98a00; text-decoration-thickness: 2px; text-underline-offset: .2em; cursor: help; }
:where([data-lab], [data-lab] *):where([data-spotlight]:is(:hover, :focus)) { background: #f7bb3c44; }
:where([data-lab], [data-lab] *):where(input[data-act]) { vertical-align: middle; }
button:where([data-lab], [data-lab] *):where([data-act]) { padding: 0 .45em; border: 1px solid #6d89dc; border-radius: .4em; background: #6d89dc22; color: inherit; font: inherit; line-height: 1.4; cursor: pointer; }
button:where([data-lab], [data-lab] *):where([data-act]:hover) { background: #6d89dc44; }
.faultline-print { display: none; font: 13px/1.4 Inter, Arial, sans-serif; }
.faultline-print > * { display: block; max-width: 100%; height: auto; overflow: visible; overflow-wrap: anywhere; }
.faultline-print > [preserveAspectRatio=none] { width: 100%; height: 90px; }
@keyframes faultline-wait { from, to { opacity: 0; } }
@media screen {
  fault-line:is([data-state=waiting], [data-state=loading]) { height: var(--faultline-height); border-radius: 10px; background: #8881; }
  [data-state=loading] > .faultline-figure { animation: faultline-wait 4s; }
  html:not(.print-pdf) .reveal:not(.overview) section:is(.past, .future) .faultline-figure { translate: 0 -1000vh; }
}
@media print {
  .faultline-print { display: block; }
  fault-line > iframe { color-scheme: light !important; box-shadow: none !important; }
  [data-state=loading] > .faultline-figure { display: none !important; }
}`;

// Unlike a <style> element, a constructed sheet is allowed by a strict content security policy.
const sheet = new CSSStyleSheet();
sheet.replaceSync(CSS);

/** @param {Document | ShadowRoot} root */
export function adoptStyles(root) {
  if (!root.adoptedStyleSheets.includes(sheet)) root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
}

/**
 * Creates an element with a class and content.
 * @param {string} tag
 * @param {string} className
 * @param {(Node | string)[]} content
 */
export function create(tag, className, ...content) {
  const element = Object.assign(document.createElement(tag), { className });
  element.append(...content);
  return element;
}
