// One iframe, and the host's side of the protocol in `docs/frames.md`.

/** @typedef {Record<string, any>} Message */

/** How long a frame may stay silent after it is created, and after its page has loaded, in milliseconds. */
const SILENCE_MS = { created: 15_000, loaded: 1000 };

/**
 * Posts a message to a frame.
 * @param {HTMLIFrameElement} frame
 * @param {Message} message
 */
export function post(frame, message) {
  // The opaque origin of a sandboxed frame or a local file can only be addressed with `*`.
  const isOpaque = self.origin === "null" || frame.hasAttribute("sandbox") || frame.src.startsWith("file:");
  frame.contentWindow?.postMessage(message, isOpaque ? "*" : new URL(frame.src).origin);
}

/**
 * Tells a frame about its host page. `assets/frame/main.js` receives these messages.
 * @param {HTMLIFrameElement} frame
 * @param {Message} message
 */
export const describePage = (frame, message) => post(frame, { ns: "faultline-page", ...message });

export class Connection {
  frame = document.createElement("iframe");
  isReady = false;
  /** @type {Map<string, { resolve: (reply: Message) => void, reject: (error: Error) => void }>} */
  #pending = new Map();
  #sent = 0;
  #listening = new AbortController();

  /**
   * @param {string} url
   * @param {(message: Message) => void} onNotification
   * @param {(isSilent: boolean) => void} [onSilence] Called when the frame fails to answer, and if it answers after all.
   */
  constructor(url, onNotification, onSilence) {
    let [hasAnswered, isSilent] = [false, false];
    const checkSilence = () => {
      if (isSilent !== hasAnswered || this.#listening.signal.aborted) return;
      isSilent = !hasAnswered;
      onSilence?.(isSilent);
    };
    setTimeout(() => this.frame.loading === "lazy" || checkSilence(), SILENCE_MS.created);
    this.frame.onload = () => setTimeout(checkSilence, SILENCE_MS.loaded);
    this.frame.src = url;
    // `boot.js` answers at once in a frame with this name.
    this.frame.name = "fault-line";
    this.frame.allow = "clipboard-write";
    /** Resolves once the frame has answered `hello`. */
    this.ready = this.#replyTo("#hello");
    this.ready.then(() => Object.assign(this, { isReady: true }), () => {});
    /** @param {MessageEvent} event */
    const hear = ({ source, data }) => {
      if (source !== this.frame.contentWindow || !/^faultline/.test(data?.ns)) return;
      hasAnswered = true;
      checkSilence();
      if (data.ns !== "faultline" || data.v !== 1) return;
      if (data.type === "ready") post(this.frame, { ns: "faultline", v: 1, id: "#hello", type: "hello" });
      // A notification carries its frame's id, which cannot contain `#`.
      if (!String(data.id).startsWith("#")) return onNotification(data);
      const request = this.#pending.get(data.id);
      this.#pending.delete(data.id);
      if (data.type === "error") request?.reject(new Error(data.why));
      else request?.resolve(data);
    };
    addEventListener("message", hear, { signal: this.#listening.signal });
  }

  /** @type {(id: string) => Promise<Message>} */
  #replyTo(id) {
    return new Promise((resolve, reject) => this.#pending.set(id, { resolve, reject }));
  }

  /**
   * Sends a request once the frame is ready, and resolves to the reply.
   * @param {Message} request
   */
  async ask(request) {
    await this.ready;
    this.#listening.signal.throwIfAborted();
    const id = `#${++this.#sent}`;
    post(this.frame, { ns: "faultline", v: 1, ...request, id });
    return this.#replyTo(id);
  }

  /**
   * Removes the frame, and rejects the open requests.
   * @param {string} why
   */
  close(why) {
    const error = new Error(why);
    this.#listening.abort(error);
    for (const { reject } of this.#pending.values()) reject(error);
    this.frame.remove();
  }
}
