// <fault-line lab="raft" run="seed=42&f=k1@1000"></fault-line>
//
// The element that embeds a lab, a figure, a comparison or a lesson. `docs/frames.md` lists its attributes, methods and
// events. Each attribute can change at any time. It can also be set as a property, which is how React and Vue set it.

import { ATTRIBUTES, CONTENT, Source, START } from "./address.js";
import { Connection, describePage } from "./connection.js";
import { codeIn, download, findMistake } from "./content.js";
import { manage, release } from "./loading.js";
import { roomOnSlide, shareColours } from "./page.js";
import { loadProgress, saveProgress } from "./progress.js";
import { adoptStyles, create } from "./styles.js";

/** @typedef {import("./connection.js").Message} Message */

/** The heights that are reserved until a frame reports its own, in pixels. */
const FIGURE_HEIGHT = 300;
const LAB_HEIGHT = 600;

/** A figure grows with text that is larger than this, until it has only this width for its layout. Both are in pixels. */
const FONT_SIZE = 20;
const FIGURE_WIDTH_MIN = 600;

let count = 0;

export class FaultLine extends HTMLElement {
  static observedAttributes = ATTRIBUTES;

  /** @type {Source | undefined} The content. Other modules of this script read it; it is not part of the API. */
  source;
  /** @type {Connection | undefined} The open frame. It is not part of the API either. */
  connection;

  /** Takes the focus when the learner leaves the lab, so that the next Tab continues after it. */
  #after = Object.assign(create("span", "faultline-exit"), { tabIndex: -1 });
  #name = `faultline-${++count}`;
  /** @type {Set<string>} */
  #changed = new Set();
  /** @type {Promise<void> | undefined} Resolves once the content has been read. */
  #started;
  /** @type {string | undefined} */
  #error;
  /** @type {number | undefined} The frame's preferred height, in pixels. */
  #px;
  /** The greatest preferred height so far. Unlike the current one, it cannot make the scale oscillate. */
  #pxMax = 0;
  /** @type {string | undefined} The learner's run or progress, which outlives the frame. */
  #state;
  #isInUse = false;
  #hasUnsavedRun = false;
  #saveTimer = 0;

  connectedCallback() {
    // Upgrade properties that were set before this element was defined.
    for (const name of ATTRIBUTES.filter((name) => Object.hasOwn(this, name))) {
      const value = Reflect.get(this, name);
      Reflect.deleteProperty(this, name);
      Reflect.set(this, name, value);
    }
    // The frame replaces the children. An attribute keeps the text, also in copies of the element.
    const text = this.dataset.state || CONTENT.some((name) => this.hasAttribute(name)) ? "" : codeIn(this);
    if (text) this.setAttribute("text", text);
    adoptStyles(/** @type {Document | ShadowRoot} */ (this.getRootNode()));
    this.#saveTimer = setInterval(() => this.#saveRun(), 1000);
    this.#started = this.#start();
  }

  disconnectedCallback() {
    clearInterval(this.#saveTimer);
    release(this);
    this.#close("the lab was removed");
  }

  /** `moveBefore` moves the element without reloading its frame, so there is nothing to do. */
  connectedMoveCallback() {}

  /** @type {(name: string, before: string | null, now: string | null) => void} */
  attributeChangedCallback(name, before, now) {
    if (before === now || !this.isConnected || !this.source) return;
    // Batch attributes that change in the same task into one update.
    if (this.#changed.size === 0) queueMicrotask(() => this.#change());
    this.#changed.add(name);
  }

  async #change() {
    const changed = [...this.#changed];
    this.#changed.clear();
    const live = this.source?.isLesson || !this.connection ? ["height", "title"] : ["height", "title", "theme", "play"];
    if (changed.some((name) => !live.includes(name))) {
      if (changed.some((name) => START.includes(name))) this.#state = undefined;
      else await this.#saveRun(true);
      this.#started = this.#start();
      return;
    }
    this.source = new Source(this, this.source?.text ?? "");
    this.fit();
    const asked = [];
    if (changed.includes("theme")) asked.push(this.setTheme(this.getAttribute("theme") || "auto"));
    if (changed.includes("play")) asked.push(this.hasAttribute("play") ? this.play() : this.pause());
    await Promise.allSettled(asked);
  }

  async #start() {
    release(this);
    this.#close("another run was opened");
    this.#error = undefined;
    this.source = new Source(this, this.getAttribute("text") ?? "");
    this.replaceChildren(this.#after);
    this.fit();
    const file = this.getAttribute("file");
    if (file) {
      const text = await download(file).catch((/** @type {Error} */ error) => error);
      if (file !== this.getAttribute("file") || !this.isConnected) return;
      if (text instanceof Error) return this.#showError(text.message);
      this.source = new Source(this, text);
    }
    const mistake = findMistake(this, this.source.text);
    if (mistake) return this.#showError(mistake);
    if (!this.source.isBlock) return void this.#open();
    manage(this, {
      open: () => this.#open().ready,
      close: () => this.#close("the figure was unloaded"),
      isOpen: () => this.connection !== undefined,
      isInUse: () => this.#isInUse,
    });
  }

  #open() {
    const { source } = this;
    if (this.#error || !source || !this.isConnected) throw new Error(this.#error ?? "the lab was removed");
    if (this.connection) return this.connection;
    const id = this.id.replace(/[^\w.-]/g, "-").slice(0, 64) || this.#name;
    const address = source.address(id, this.#state ?? loadProgress(source));
    const notice = this.#errorMessage(`Faultline does not answer at ${address.split("#")[0]}. Check the connection, and the address from which this page loads embed.js.`);
    this.connection = new Connection(address, (it) => this.#hear(it), (isSilent) => {
      this.dataset.state = isSilent ? "error" : "loading";
      if (isSilent) this.append(notice);
      else notice.remove();
    });
    const { frame } = this.connection;
    if (!source.isBlock) frame.loading = "lazy";
    frame.classList.toggle("faultline-figure", source.isFigure);
    frame.style.cssText = "display:block;max-width:none;max-height:none;border:0;transform-origin:0 0";
    this.dataset.state = "loading";
    this.fit();
    this.prepend(frame);
    return this.connection;
  }

  /** @param {string} why */
  #close(why) {
    this.connection?.close(why);
    this.connection = undefined;
    this.#isInUse = false;
    this.dataset.state = "waiting";
    this.querySelector(".faultline-error")?.remove();
  }

  /** @param {string} why */
  #showError(why) {
    release(this);
    this.#close(why);
    this.#error = why;
    this.dataset.state = "error";
    this.replaceChildren(this.#errorMessage(why));
  }

  /**
   * Returns the reason with the line that it names, or else with the whole code, unless a block shows that.
   * @param {string} why
   */
  #errorMessage(why) {
    const text = this.source?.text ?? "";
    const line = text.split("\n")[Number(why.match(/^\D+(\d+), \D+\d+:/)?.[1]) - 1];
    const code = line ?? (this.closest("figure.faultline") ? "" : text);
    return Object.assign(create("p", "faultline-error", why, code && create("code", "", code)), { role: "alert" });
  }

  /**
   * Applies the title, the height and the scale. It is not part of the API.
   * @param {number | undefined} px The preferred height.
   */
  fit(px = this.#px) {
    const { source, connection } = this;
    if (!source) return;
    this.#px = px;
    const wanted = px ?? (source.isFigure ? FIGURE_HEIGHT : LAB_HEIGHT);
    const room = roomOnSlide(this);
    const fixed = Number(source.options.height) || (room && (source.isLesson || room < wanted) ? room : 0);
    const height = fixed || wanted;
    this.#pxMax = Math.max(this.#pxMax, px ?? 0);
    const textScale = Number.parseFloat(getComputedStyle(this).fontSize) / FONT_SIZE;
    const limit = Math.min(textScale, this.clientWidth / FIGURE_WIDTH_MIN, (room ?? Infinity) / (this.#pxMax || wanted));
    const scale = source.isFigure && !fixed && limit > 1 ? limit : 1;
    this.style.setProperty("--faultline-height", `${height * scale}px`);
    if (!connection) return;
    connection.frame.title = source.title;
    const margin = `0 auto ${height * (scale - 1)}px 0`;
    Object.assign(connection.frame.style, { height: `${height}px`, width: `${100 / scale}%`, scale, margin });
    if (connection.isReady) describePage(connection.frame, { type: "fit", isFitted: !fixed });
  }

  /** Saves a lab's run while the learner interacts with it, and once more afterwards. */
  async #saveRun(now = false) {
    const { connection, source } = this;
    if (!connection?.isReady) return;
    const hasFocus = /** @type {Document} */ (this.getRootNode()).activeElement === connection.frame;
    const isDue = now || hasFocus || this.#hasUnsavedRun;
    this.#hasUnsavedRun = hasFocus;
    this.#isInUse ||= hasFocus;
    if (!isDue || source?.isFigure || source?.isLesson) return;
    // Ignore errors: a comparison has no state.
    const reply = await connection.ask({ type: "getState" }).catch(() => undefined);
    if (reply) this.#state = reply.state;
  }

  /** @param {Message} message */
  #hear(message) {
    const { connection, source } = this;
    if (!connection || !source) return;
    if (message.type === "ready") {
      shareColours(connection.frame);
      connection.ready.then(() => this.fit(), () => {});
    } else if (message.type === "height") {
      this.fit(message.px);
      this.dataset.state = "ready";
    } else if (message.type === "progress") {
      this.#state = message.state;
      saveProgress(source, message.state);
    } else if (message.type === "invalid") {
      this.#showError(message.why);
    } else if (message.type === "focusExit") {
      this.#after.focus({ preventScroll: true });
    }
    this.dispatchEvent(new CustomEvent(`faultline-${message.type}`, { detail: message, bubbles: true }));
  }

  /**
   * Sends any request of the protocol, once the lab is ready.
   * @param {Message} request
   */
  async ask(request) {
    await this.#started;
    const connection = this.#open();
    this.#isInUse = true;
    // A subscription would end with its frame.
    if (request.type === "subscribe") release(this);
    await connection.ready;
    this.#hasUnsavedRun = true;
    return connection.ask(request);
  }

  play() { return this.ask({ type: "play" }); }
  pause() { return this.ask({ type: "pause" }); }
  step() { return this.ask({ type: "step" }); }
  back() { return this.ask({ type: "back" }); }
  seek(/** @type {{ t?: number, step?: number }} */ to) { return this.ask({ type: "seek", ...to }); }
  reset() { return this.ask({ type: "reset" }); }
  inject(/** @type {string} */ act) { return this.ask({ type: "inject", act }); }
  async getState() { return (await this.ask({ type: "getState" })).state; }
  setState(/** @type {string} */ state) { return this.ask({ type: "setState", state }); }
  getGrade() { return this.ask({ type: "getGrade" }); }
  subscribe(/** @type {string[]} */ to) { return this.ask({ type: "subscribe", to }); }
  setTheme(/** @type {string} */ theme) { return this.ask({ type: "setTheme", theme }); }
  setLang(/** @type {string} */ lang) { return this.ask({ type: "setLang", lang }); }
  focusLab() { return this.ask({ type: "focus" }); }
}

for (const name of ATTRIBUTES) {
  // `title` and `lang` are properties of every element.
  if (name in HTMLElement.prototype) continue;
  // `play` and `step` are also methods: assigning sets the attribute, and calling runs the method.
  const method = Reflect.get(FaultLine.prototype, name);
  Object.defineProperty(FaultLine.prototype, name, {
    get() {
      return method ? method.bind(this) : this.getAttribute(name);
    },
    set(value) {
      if (value === false || value == null) this.removeAttribute(name);
      else this.setAttribute(name, value === true ? "" : value);
    },
  });
}

/** Returns the page's elements, in document order. */
export const allElements = () => [...document.querySelectorAll("fault-line")].filter((it) => it instanceof FaultLine);
