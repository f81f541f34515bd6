// <fault-line lab="raft" run="seed=42&f=k1@1000"></fault-line>
//
// A custom element that embeds a Faultline lab in any page. Attributes: `lab`; `run`, the query part of a link; every
// frame option by its name (`OPTIONS` below); `compare` instead of `lab`, for a comparison; `title`; `height`, a fixed
// height in pixels; `src`, the URL of another Faultline site. Each attribute can change at any time. It can also be set
// as a property, which is how React and Vue set it.
//
// Methods return promises: play, pause, step, back, seek({t} or {step}), reset, inject(act), getState,
// setState(state), getGrade, subscribe([...]), setTheme(theme), setLang(lang), focusLab. The lab's notifications
// are dispatched as events: faultline-ready, -event, -stage, -check, -completed, -xapi, -key, -error.

// A bundler moves this script away from the other files; `src` must then give their location.
const here = new URL(/* @vite-ignore */ "./", import.meta.url);
const OPTIONS = [
  "ui", "panels", "controls", "actions", "theme", "motion", "lock", "play", "keys", "t", "until",
  "speed", "step", "lang", "answers", "origin", "v", "view", "fuzz", "fuzzboard",
];
/** The attributes that define a run's start. Changing one of them discards the learner's run. */
const START = ["lab", "run", "compare", "src", "t", "step"];
const ATTRIBUTES = [...new Set([...OPTIONS, ...START, "height", "title"])];
let frames = 0;

class FaultLine extends HTMLElement {
  static observedAttributes = ATTRIBUTES;

  #frame;
  /** Takes the focus when the learner leaves the lab, so that the next Tab continues after it. */
  #after = document.createElement("span");
  #name = `faultline-${++frames}`;
  #waiting = new Map();
  #sent = 0;
  #ready;
  #isThere = false;
  #told;
  #gone;
  #changed = new Set();
  /** The lab's preferred height, in pixels. */
  #px = 600;
  /** The learner's run, saved because moving the element reloads its frame. */
  #run;
  #isPlayedWith = false;
  #watch;
  #hear = (event) => {
    if (event.source === this.#frame.contentWindow) this.#take(event.data);
  };

  connectedCallback() {
    // Upgrade properties that were set before this element was defined.
    for (const name of ATTRIBUTES) {
      if (!Object.hasOwn(this, name)) continue;
      const value = this[name];
      delete this[name];
      this[name] = value;
    }
    this.#after.tabIndex = -1;
    this.#after.style.outline = "none";
    addEventListener("message", this.#hear);
    this.#watch = setInterval(() => this.#keepRun(), 1000);
    this.#open();
  }

  disconnectedCallback() {
    removeEventListener("message", this.#hear);
    clearInterval(this.#watch);
    this.#fail("the lab was removed");
  }

  /** `moveBefore` moves the element without reloading its frame, so there is nothing to do. */
  connectedMoveCallback() {}

  attributeChangedCallback(name, before, now) {
    if (before === now || !this.isConnected || !this.#frame) return;
    // Batch attributes that change in the same task into one update.
    if (this.#changed.size === 0) queueMicrotask(() => this.#change());
    this.#changed.add(name);
  }

  async #change() {
    const changed = [...this.#changed];
    this.#changed.clear();
    this.#fit();
    const others = changed.filter((name) => !["height", "title", "theme", "play"].includes(name));
    if (others.length > 0) {
      if (others.some((name) => START.includes(name))) this.#run = undefined;
      else await this.#keepRun(true);
      return this.#open();
    }
    const asked = [];
    if (changed.includes("theme")) asked.push(this.setTheme(this.getAttribute("theme") || "auto"));
    if (changed.includes("play")) asked.push(this.hasAttribute("play") ? this.play() : this.pause());
    await Promise.allSettled(asked);
  }

  #fit() {
    const what = this.getAttribute("compare") ?? this.getAttribute("lab") ?? "raft";
    this.#frame.title = this.getAttribute("title") ?? `Faultline: ${what}`;
    this.#frame.style.height = `${this.getAttribute("height") || this.#px}px`;
  }

  #address() {
    const base = new URL(this.getAttribute("src") ?? here, location.href);
    const query = new URLSearchParams();
    for (const name of OPTIONS) {
      // A resumed run keeps its position, so omit the options that control how a run starts.
      const isOver = this.#run && [...START, "play"].includes(name);
      if (this.hasAttribute(name) && !isOver) query.set(name, this.getAttribute(name) || "1");
    }
    query.set("id", this.id.replace(/[^\w.-]/g, "-").slice(0, 64) || this.#name);
    const run = this.getAttribute("run");
    const kind = this.hasAttribute("compare") ? "compare" : "lab";
    const what = encodeURIComponent(this.getAttribute(kind) ?? "raft");
    base.hash = `/embed${this.#run ?? `/${kind}/${what}?${run ?? ""}`}&${query}`.replace("?&", "?");
    return base;
  }

  #open() {
    this.#fail("another run was opened");
    this.#isThere = false;
    this.#ready = new Promise((told, gone) => ([this.#told, this.#gone] = [told, gone]));
    // Suppress the "unhandled rejection" error if nobody awaits the promise. Callers that do await it still get the
    // rejection.
    this.#ready.catch(() => {});
    this.#frame = document.createElement("iframe");
    this.#frame.src = this.#address();
    this.#frame.loading = "lazy";
    this.#frame.allow = "clipboard-write";
    this.#frame.style.cssText = "display:block;width:100%;border:0";
    this.#fit();
    this.replaceChildren(this.#frame, this.#after);
  }

  #fail(why) {
    const error = new Error(why);
    this.#gone?.(error);
    for (const { fail } of this.#waiting.values()) fail(error);
    this.#waiting.clear();
  }

  /** Saves the run's state while the learner interacts with it, and once more afterwards. */
  async #keepRun(now) {
    const isHere = this.getRootNode().activeElement === this.#frame;
    const isDue = this.#isThere && (now || isHere || this.#isPlayedWith);
    this.#isPlayedWith = isHere;
    // Ignore errors: a comparison has no state.
    if (isDue) await this.#post({ type: "getState" }).then(({ state }) => (this.#run = state), () => {});
  }

  #take(message) {
    if (message?.ns !== "faultline" || message.v !== 1) return;
    const { type, id } = message;
    if (type === "ready") {
      this.#post({ type: "hello" }).then(() => this.#told((this.#isThere = true)), () => {});
    } else if (type === "height") {
      this.#px = message.px;
      this.#fit();
    } else if (this.#waiting.has(id)) {
      const { keep, fail } = this.#waiting.get(id);
      this.#waiting.delete(id);
      return type === "error" ? fail(new Error(message.why)) : keep(message);
    } else if (type === "focusExit") {
      this.#after.focus({ preventScroll: true });
    }
    this.dispatchEvent(new CustomEvent(`faultline-${type}`, { detail: message, bubbles: true }));
  }

  #post(request) {
    // A notification carries its frame's id, which cannot contain `#`. Request ids start with `#`, so a notification is
    // never mistaken for a reply.
    const id = `#${++this.#sent}`;
    const answer = new Promise((keep, fail) => this.#waiting.set(id, { keep, fail }));
    // A sandboxed page's frames are sandboxed too, and their opaque origin can only be addressed with `*`.
    const to = self.origin === "null" ? "*" : new URL(this.#frame.src).origin;
    this.#frame.contentWindow.postMessage({ ns: "faultline", v: 1, id, ...request }, to);
    return answer;
  }

  /** Sends any request of the protocol, once the lab is ready. */
  async ask(request) {
    await this.#ready;
    this.#isPlayedWith = true;
    return this.#post(request);
  }

  play() { return this.ask({ type: "play" }); }
  pause() { return this.ask({ type: "pause" }); }
  step() { return this.ask({ type: "step" }); }
  back() { return this.ask({ type: "back" }); }
  seek(to) { return this.ask({ type: "seek", ...to }); }
  reset() { return this.ask({ type: "reset" }); }
  inject(act) { return this.ask({ type: "inject", act }); }
  async getState() { return (await this.ask({ type: "getState" })).state; }
  setState(state) { return this.ask({ type: "setState", state }); }
  getGrade() { return this.ask({ type: "getGrade" }); }
  subscribe(to) { return this.ask({ type: "subscribe", to }); }
  setTheme(theme) { return this.ask({ type: "setTheme", theme }); }
  setLang(lang) { return this.ask({ type: "setLang", lang }); }
  focusLab() { return this.ask({ type: "focus" }); }
}

for (const name of ATTRIBUTES) {
  // `title` and `lang` are properties of every element.
  if (name in HTMLElement.prototype) continue;
  // `play` and `step` are also methods: assigning sets the attribute, and calling runs the method.
  const method = FaultLine.prototype[name];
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

customElements.define("fault-line", FaultLine);
