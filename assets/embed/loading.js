// Decides which blocks have a frame. Each frame holds a copy of the program in memory, so a long page keeps only a few.

/** @typedef {{ open: () => Promise<unknown>, close: () => void, isOpen: () => boolean, isInUse: () => boolean }} Slot */

/** Number of frames that stay open far from the viewport: untouched ones, and those that the reader has used. */
const SPARE_MAX = 1;
const IN_USE_MAX = 4;

/** Time after which the next frame opens although the previous one is still loading, in milliseconds. */
const PATIENCE_MS = 8000;

/** @type {Map<Element, Slot>} */
const slots = new Map();
/** @type {Set<Element>} */
const near = new Set();
let isLoading = false;

const observer = new IntersectionObserver(
  (entries) => {
    for (const { target, isIntersecting } of entries) near[isIntersecting ? "add" : "delete"](target);
    update();
  },
  { rootMargin: "75% 0px" },
);

/** @param {Element} element */
function distance(element) {
  const { top, height } = element.getBoundingClientRect();
  return height === 0 ? Number.MAX_VALUE : Math.abs(top + height / 2 - innerHeight / 2);
}

/** Opens one frame at a time, nearest first, so that the first frame downloads the program for all of them. */
async function update() {
  const sorted = [...slots].sort(([a], [b]) => distance(a) - distance(b));
  const far = sorted.filter(([element, slot]) => slot.isOpen() && !near.has(element)).map(([, slot]) => slot);
  for (const slot of far.filter((slot) => !slot.isInUse()).slice(SPARE_MAX)) slot.close();
  for (const slot of far.filter((slot) => slot.isInUse()).slice(IN_USE_MAX)) slot.close();

  const next = sorted.find(([element, slot]) => near.has(element) && !slot.isOpen());
  if (!next || isLoading) return;
  isLoading = true;
  await Promise.race([next[1].open().catch(() => {}), new Promise((done) => setTimeout(done, PATIENCE_MS))]);
  isLoading = false;
  update();
}

/**
 * Opens and closes an element's frame as the reader scrolls.
 * @param {Element} element
 * @param {Slot} slot
 */
export function manage(element, slot) {
  slots.set(element, slot);
  observer.observe(element);
}

/** @param {Element} element */
export function release(element) {
  slots.delete(element);
  near.delete(element);
  observer.unobserve(element);
}
