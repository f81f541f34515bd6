// Translates an element's attributes, and the options in its text, into the URL of its frame.

import { canSaveProgress } from "./progress.js";

/** The frame options. */
const OPTIONS = [
  "ui", "panels", "controls", "actions", "theme", "motion", "lock", "play", "keys", "t", "until",
  "speed", "step", "lang", "answers", "origin", "v", "view", "fuzz", "fuzzboard",
];
const FIGURE_OPTIONS = ["loop", "show", "chart", "sliders"];
/** The attributes that name the content. */
export const CONTENT = ["lab", "compare", "learn", "file", "text"];
/** The attributes that define a run's start. Changing one of them discards the learner's run. */
export const START = [...CONTENT, "run", "src", "t", "step"];
export const ATTRIBUTES = [...new Set([...OPTIONS, ...FIGURE_OPTIONS, ...START, "height", "title", "remember"])];

/** Maximum length of a block, as in `src/course/block.rs`. */
export const BLOCK_MAX = 128 << 10;

/** The folder of this script. A bundler moves the script away from the other files; `src` must then give their URL. */
export const HERE = import.meta.url.replace(/[^/?#]*([?#].*)?$/, "");

/**
 * Returns the options in a block's `# figure:` lines. The frame validates them.
 * @param {string} text
 * @returns {Record<string, string>}
 */
export function readOptions(text) {
  const lines = [...text.matchAll(/^[ \t]*# *figure:(.*)/gm)].map(([, line]) => line);
  const options = [...lines.join("\n").matchAll(/([^\s=]+)(?:=(?:"(.*?)"|(\S*)))?/g)];
  return Object.fromEntries(options.map(([, name, quoted, plain]) => [name, quoted ?? plain ?? "1"]));
}

/** @param {Record<string, string | undefined>} query */
export function encodeQuery(query) {
  const pairs = Object.entries(query).filter(([, value]) => value !== undefined);
  // A frame does not read `+` as a space.
  return String(new URLSearchParams(/** @type {string[][]} */ (pairs))).replaceAll("+", "%20");
}

/** The content and the options of one element. */
export class Source {
  /**
   * @param {Element} element
   * @param {string} text The element's script or lesson, or an empty string.
   */
  constructor(element, text) {
    const present = ATTRIBUTES.filter((name) => element.hasAttribute(name));
    /** @param {string} name */
    const read = (name) => element.getAttribute(name) || ([...OPTIONS, "loop"].includes(name) ? "1" : "");
    this.text = text;
    /** @type {Record<string, string | undefined>} */
    this.attributes = Object.fromEntries(present.map((name) => [name, read(name)]));
    /** @type {Record<string, string | undefined>} */
    const options = { ...readOptions(text), ...this.attributes };
    if (element.closest(".reveal")) options.keys ??= "forward";
    this.options = options;
    /** The first line that is not a comment. */
    this.statement = text.match(/^[ \t]*([^#\s].*)/m)?.[1] ?? "";
    this.isLesson = "learn" in options || /^(lesson|challenge|outage)\b/i.test(this.statement);
    const hasFigureOption = options.ui === "figure" || FIGURE_OPTIONS.some((name) => name in options);
    this.isFigure = !this.isLesson && (hasFigureOption || /^[# ]*offer /m.test(text));
    // A small figure is part of the text around it.
    if (this.isFigure) options.lang ??= element.closest("[lang]")?.getAttribute("lang") ?? undefined;
    /** Whether the frame reads the content as a block. Such a frame exists only near the viewport. */
    this.isBlock = text !== "" || "file" in options || this.isLesson || this.isFigure;
  }

  /** The frame's accessible name. */
  get title() {
    const { title, caption, compare, learn, lab } = this.options;
    const own = this.isLesson ? this.statement : this.statement.split(/\s+/)[1];
    return title ?? caption ?? `Faultline: ${compare ?? learn ?? lab ?? own ?? "raft"}`;
  }

  /**
   * Returns the frame's URL.
   * @param {string} id
   * @param {string} [state] The learner's run, or the progress in a lesson.
   */
  address(id, state) {
    const url = new URL(this.attributes.src ?? HERE, location.href);
    const isResumed = state && !this.isLesson && !this.isFigure;
    url.hash = `/embed${this.isBlock && !isResumed ? this.#blockRoute(id, state) : this.#labRoute(id, state)}`;
    return url.href;
  }

  /** @type {(id: string, state?: string) => string} */
  #blockRoute(id, state) {
    const names = [...OPTIONS, ...FIGURE_OPTIONS, "lab", "compare", "learn", "run"];
    const query = Object.fromEntries(names.map((name) => [name, this.attributes[name]]));
    if (this.isLesson) {
      const origin = self.origin.startsWith("http") ? self.origin : "*";
      const remember = canSaveProgress(this) ? undefined : "off";
      query.run = `${this.options.run ?? ""}&${encodeQuery({ state, origin, remember })}`;
    }
    return `/block?${encodeQuery({ text: this.text, ...query, keys: this.options.keys, lang: this.options.lang, id })}`;
  }

  /** @type {(id: string, state?: string) => string} */
  #labRoute(id, state) {
    // A resumed run keeps its position, so omit the options that control how a run starts.
    const names = OPTIONS.filter((name) => !(state && [...START, "play"].includes(name)));
    const query = encodeQuery({ ...Object.fromEntries(names.map((name) => [name, this.options[name]])), id });
    const kind = "compare" in this.options ? "compare" : "lab";
    const start = `/${kind}/${encodeURIComponent(this.options[kind] ?? "raft")}?${this.options.run ?? ""}`;
    return `${state ?? start}&${query}`.replace("?&", "?");
  }
}
