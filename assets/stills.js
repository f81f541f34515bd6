// Shows the stills until the program replaces them. A still is a static HTML copy of the front page or of a lab's first
// view, written by `xtask/site/stills.rs`. Builds without stills have no `#still` element, and show only the loading
// screen.

/** Selector of the elements that can have the focus. */
const CONTROLS = "a, button";

const root = document.documentElement;

/** Parses the parts of the URL's hash that matter before the program starts. `src/ui/route.rs` has all routes. */
export function route() {
  const [path, ...query] = location.hash.slice(1).split("?");
  const parts = path.split("/").filter(Boolean);
  const isEmbedded = parts[0] === "embed";
  const [page, id, extra] = parts.slice(Number(isEmbedded));
  const isFront = !isEmbedded && !extra && (!page || (page === "course" && !!id));
  // A comparison such as `bully-raft` is represented by its first lab.
  const lab = page === "lab" || page === "compare" ? id?.match(/^\w+/)?.[0] : undefined;
  return { isEmbedded, isFront, page, id, lab, query: new URLSearchParams(query.join("?")) };
}

/**
 * Returns a saved setting. Frames use none, and the browser may deny access to the storage.
 * @param {string} name
 */
function saved(name) {
  try {
    return self === top ? localStorage.getItem(name) : null;
  } catch {
    return null;
  }
}

/**
 * Returns the language and the script of a tag, if it is valid.
 * @param {string | null} tag
 */
function writing(tag) {
  try {
    const { language, script } = new Intl.Locale(tag?.replaceAll("_", "-") ?? "").maximize();
    return `${language}-${script}`;
  } catch {
    return undefined;
  }
}

/** Returns the tag of the translation that the program will load, if any. `src/ui/language` makes the choice. */
export function expectedTranslation() {
  const { isEmbedded, query } = route();
  const shipped = document.querySelector("[data-languages]")?.getAttribute("data-languages")?.split(" ") ?? [];
  const linked = [query, new URLSearchParams(location.search)].map((it) => it.get("lang"));
  const tags = ["en", ...shipped];
  for (const name of [...linked, isEmbedded ? null : saved("language"), ...navigator.languages]) {
    const tag = tags.find((tag) => tag === name) ?? tags.find((tag) => writing(tag) === writing(name));
    if (tag) return tag === "en" ? undefined : tag;
  }
}

/** Applies the theme and the motion preference, and hides the front page on other routes. It needs no body. */
export function applySettings() {
  const { isEmbedded, isFront, page, query } = route();
  root.dataset.still = isFront ? "front" : page === "lab" && !isEmbedded ? "lab" : "none";
  // The stills are in English.
  if (root.toggleAttribute("data-translated", !!expectedTranslation())) root.dataset.still = "none";
  if (isEmbedded) return;
  const theme = (page === "lab" && query.get("theme")) || saved("theme");
  for (const [name, value] of Object.entries({ theme, motion: saved("motion") })) {
    if (value && value !== "auto") root.dataset[name] = value;
    else delete root.dataset[name];
  }
}

/**
 * Shows the still of the current route, and follows links until the program starts.
 * @param {(file: string) => string} urlOf Returns the URL of a file in the program's folder.
 */
export function showStills(urlOf) {
  const still = document.getElementById("still");
  if (!still) return;

  /** @param {string} name */
  async function load(name) {
    const response = await fetch(urlOf(`still-${name}.html`));
    const template = document.createElement("template");
    if (response.ok) template.innerHTML = await response.text();
    return template.content;
  }

  const show = async () => {
    if (!still.isConnected) return;
    applySettings();
    still.querySelector(".lab")?.remove();
    const { hash } = location;
    const { id = "", query } = route();
    const tile = document.getElementById(`course-${id}`);
    if (root.dataset.still === "front") {
      tile?.querySelector("a")?.focus();
      if (!still.querySelector(".still-stage")) addPictures(still, await load("front"));
    } else if (root.dataset.still === "lab" && still.querySelector(`[data-lab-ids~="${CSS.escape(id)}"]`)) {
      const lab = await load(id);
      if (still.isConnected && hash === location.hash) addLab(still, lab, query);
    }
  };
  // Ignore errors: without its still, a page merely appears later. If the network is down, the download of the program
  // fails too and reports the error.
  const tryToShow = () => show().catch(() => {});
  addEventListener("hashchange", tryToShow);
  tryToShow();
  prepareTakeover(still);
}

/**
 * Copies the thumbnails and the demo's picture into the front page. `index.html` omits them, to stay small for frames.
 * @param {HTMLElement} still
 * @param {DocumentFragment} complete The front page with its pictures.
 */
function addPictures(still, complete) {
  const [slots, pictures] = [still, complete].map((page) => page.querySelectorAll(".front :is(.thumb, .live)"));
  pictures.forEach((picture, index) => {
    slots[index].replaceChildren(...picture.childNodes);
  });
}

/**
 * Shows a lab's first view. A link to a scenario, other settings or a moment starts differently, so it gets the lab's
 * summary and thumbnail instead of the picture.
 * @param {HTMLElement} still
 * @param {DocumentFragment} content
 * @param {URLSearchParams} query
 */
function addLab(still, content, query) {
  const lab = content.firstElementChild;
  if (!(lab instanceof HTMLElement)) return;
  const isDefaultRun = [...query.keys()].every((name) => name === "theme" || name === "lang");
  for (const other of lab.querySelectorAll(`[data-shown=${isDefaultRun ? "custom" : "default"}]`)) other.remove();
  const rem = root.clientWidth / Number.parseFloat(getComputedStyle(root).fontSize);
  lab.dataset.layout = rem < 45 ? "phone" : rem < 75 ? "medium" : "wide";
  document.title = `${lab.querySelector("h1")?.textContent} · Faultline`;
  still.querySelector(".lab")?.remove();
  still.append(lab);
}

/**
 * Carries the front page's scroll position, focus and demo picture over to the live page. A button that was pressed too
 * early, and still has the focus, is pressed again.
 * @param {HTMLElement} still
 */
function prepareTakeover(still) {
  /** @type {Element | null} */
  let pressed = null;
  still.addEventListener("click", ({ target }) => {
    const button = /** @type {Element} */ (target).closest("button");
    const section = document.getElementById(button?.dataset.section ?? "");
    section?.focus();
    pressed = section ? null : button;
  });

  // `src/ui/app.rs` sends this event just before it replaces the body.
  addEventListener("faultline-mount", () => {
    const isFront = root.dataset.still === "front";
    delete root.dataset.still;
    if (!isFront) return;
    const [top, focused, picture] = [scrollY, document.activeElement, still.querySelector(".live > .still-stage")];
    const findFocused = focused && still.contains(focused) ? locator(focused) : undefined;
    requestAnimationFrame(() => {
      const demo = document.querySelector(".front .live");
      if (!demo) return;
      const control = findFocused?.();
      control?.focus({ preventScroll: true });
      // The still has only the first path, so it may lack what the address names.
      if (top === 0 && route().id) document.activeElement?.scrollIntoView({ block: "center", behavior: "instant" });
      else scrollTo({ top, behavior: "instant" });
      if (focused === pressed) control?.click();
      // The live demo needs one more download, so keep its static picture until the demo has rendered.
      if (picture && !demo.firstElementChild) {
        demo.append(picture);
        new MutationObserver((_, observer) => {
          observer.disconnect();
          picture.remove();
        }).observe(demo, { childList: true });
      }
    });
  });
}

/**
 * Returns a function that finds the live counterpart of an element of the front page's still. It counts controls within
 * the nearest section, because the learner's progress may add or remove some elsewhere.
 * @param {Element} element
 * @returns {() => HTMLElement | null | undefined}
 */
function locator(element) {
  const scope = /** @type {Element} */ (element.closest("[id], .foot, .front"));
  const selector = scope.id ? `#${scope.id}` : scope.matches(".foot") ? ".foot" : ".front";
  const index = [...scope.querySelectorAll(CONTROLS)].indexOf(element);
  return () => {
    const live = /** @type {HTMLElement | null} */ (document.querySelector(selector));
    return index < 0 ? live : /** @type {HTMLElement | undefined} */ (live?.querySelectorAll(CONTROLS)[index]);
  };
}
