// Wraps a lab as an Open edX problem. This page reads a route from its URL hash and shows that route in a frame. The
// platform (JSInput) requests the grade and the state over jschannel, as JSON calls with names such as
// "JSInput::getGrade". The platform decodes the results with `decodeURI`.

const SCOPE = "JSInput::";

document.body.style.cssText = "margin:0";
const frame = document.createElement("iframe");
frame.src = `./${location.hash}`;
frame.title = "Faultline";
frame.allow = "clipboard-write";
frame.style.cssText = "display:block;width:100%;height:100vh;border:0";
document.body.append(frame);

// ---- the lab ----

const waiting = new Map();
let asked = 0;
let begun;
const ready = new Promise((told) => (begun = told));

function post(request) {
  const id = `jsinput-${++asked}`;
  const answer = new Promise((keep, fail) => waiting.set(id, { keep, fail }));
  frame.contentWindow.postMessage({ ns: "faultline", v: 1, id, ...request }, location.origin);
  return answer;
}

async function ask(request) {
  await ready;
  return post(request);
}

/** The methods that the platform may call. */
const METHODS = {
  async getGrade() {
    const { met, of } = await ask({ type: "getGrade" });
    return encodeURI(JSON.stringify({ met, of }));
  },
  async getState() {
    return encodeURI((await ask({ type: "getState" })).state);
  },
  async setState(state) {
    await ask({ type: "setState", state });
  },
};

// ---- the platform ----

const tell = (message) => parent.postMessage(JSON.stringify(message), "*");

async function answer({ id, method, params }) {
  const name = method.slice(SCOPE.length);
  // Either side may load first and miss the other's greeting, so both send a ping and answer with a pong.
  if (name === "__ready") return params === "ping" && tell({ method, params: "pong" });
  try {
    tell({ id, result: (await METHODS[name](params)) ?? null });
  } catch (error) {
    tell({ id, error: "runtime_error", message: error.message });
  }
}

addEventListener("message", ({ source, data }) => {
  if (source === frame.contentWindow && data?.ns === "faultline") {
    if (data.type === "ready") post({ type: "hello" }).then(begun);
    const { keep, fail } = waiting.get(data.id) ?? {};
    waiting.delete(data.id);
    if (data.type === "error") fail?.(new Error(data.why));
    else keep?.(data);
  } else if (source === parent && String(data).includes(`"${SCOPE}`)) {
    answer(JSON.parse(data));
  }
});

tell({ method: `${SCOPE}__ready`, params: "ping" });
