// xAPI 1.0.3: the record lies in a store on the network, which the address of the launch names. The launch is
// cmi5's (§8.1), or the one that came before it ("tin can").

const VERBS = "http://adlnet.gov/expapi/verbs/";
const CMI5 = "https://w3id.org/xapi/cmi5/context/";

/** The name of the document that keeps the run, and what was told of it, for the next visit. */
const STATE = "faultline";

/** A UUID of version 4. `crypto.randomUUID` is missing on a page that came by plain http. */
function uuid() {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  bytes[6] = (bytes[6] & 0x0f) | 0x40;
  bytes[8] = (bytes[8] & 0x3f) | 0x80;
  const digits = Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
  return digits.replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

/** The learner's record where the launch names a store; otherwise `null`. */
function xapiRecord() {
  const query = new URLSearchParams(location.search);
  if (!query.get("endpoint") || !query.get("actor")) return null;
  const endpoint = query.get("endpoint").replace(/\/?$/, "/");
  const tokenUrl = query.get("fetch");
  const registration = query.get("registration");
  // cmi5 calls it the one, the older launch the other.
  const activityId = query.get("activityId") ?? query.get("activity_id") ?? document.body.dataset.activity;
  const began = Date.now();
  let auth = query.get("auth");
  let actor;
  /** What cmi5's system says of the launch (§10). */
  let launch = { launchMode: "Normal" };
  /** What was told in this registration, of which some may be told only once (§9.3). */
  let kept = { run: "", completed: false, passed: false };
  let isKept = true;
  /** Statements that the store has not taken yet. */
  let waiting = [];

  async function request(path, parameters, options) {
    const url = new URL(path, endpoint);
    for (const [name, value] of Object.entries(parameters)) if (value) url.searchParams.set(name, value);
    const headers = { "Content-Type": "application/json", "X-Experience-API-Version": "1.0.3" };
    if (auth) headers.Authorization = auth;
    const answer = await fetch(url, { ...options, headers });
    if (!answer.ok && answer.status !== 404) throw new Error(`${path}: ${answer.status}`);
    return answer;
  }

  const agent = () => JSON.stringify(actor);
  const state = (stateId, options) =>
    request("activities/state", { stateId, activityId, agent: agent(), registration }, options);
  const read = async (stateId) => {
    const answer = await state(stateId);
    return answer.ok ? answer.json() : null;
  };
  const post = (statements, options) => {
    const body = JSON.stringify(statements.length === 1 ? statements[0] : statements);
    return request("statements", {}, { method: "POST", body, ...options });
  };
  const put = (options) => state(STATE, { method: "PUT", body: JSON.stringify(kept), ...options });

  /** A statement about the exercise. One with a `result` moves the learner on. */
  function say(verb, result) {
    const context = structuredClone(launch.contextTemplate ?? {});
    if (registration) context.registration = registration;
    if (tokenUrl) {
      const activities = (context.contextActivities ??= {});
      const kinds = result ? ["cmi5", "moveon"] : ["cmi5"];
      const categories = kinds.map((kind) => ({ id: `${CMI5}categories/${kind}` }));
      activities.category = [...(activities.category ?? []), ...categories];
      if (result?.score && launch.masteryScore !== undefined) {
        context.extensions = { ...context.extensions, [`${CMI5}extensions/masteryscore`]: launch.masteryScore };
      }
    }
    const duration = `PT${((Date.now() - began) / 1000).toFixed(2)}S`;
    return {
      id: uuid(),
      timestamp: new Date().toISOString(),
      actor,
      verb: { id: VERBS + verb, display: { en: verb } },
      object: { id: activityId, definition: { name: { en: document.title } } },
      context,
      ...(verb !== "initialized" && { result: { ...result, duration } }),
    };
  }

  return {
    get counts() {
      return launch.launchMode === "Normal";
    },
    get mark() {
      return launch.masteryScore ?? Number(document.body.dataset.mark ?? 1);
    },
    get run() {
      return kept.run;
    },
    get hasPassed() {
      return kept.passed;
    },
    get returnUrl() {
      return launch.returnURL;
    },

    async open() {
      actor = JSON.parse(query.get("actor"));
      if (tokenUrl) {
        // The token is given out once (§8.2).
        const token = await (await fetch(tokenUrl, { method: "POST" })).json();
        if (!token["auth-token"]) throw new Error(token["error-text"] ?? "there is no token");
        auth = `Basic ${token["auth-token"]}`;
        // The learner's preferences have to be asked for (§11), though there is one language and no sound.
        const preferences = request("agents/profile", { profileId: "cmi5LearnerPreferences", agent: agent() });
        [launch] = await Promise.all([read("LMS.LaunchData"), preferences]);
        if (!launch) throw new Error("there is no LMS.LaunchData");
      }
      kept = { ...kept, ...(await read(STATE)) };
      // By itself: until it is stored, no other may come (§9.3).
      await post([say("initialized")]);
    },

    keep(run) {
      if (kept.run === run) return;
      kept.run = run;
      isKept = false;
    },

    grade({ met, of }, verdict) {
      if (!this.counts || verdict === "incomplete") return false;
      const before = waiting.length;
      if (!kept.completed) waiting.push(say("completed", { completion: true }));
      if (of > 0 && !kept.passed) {
        const score = { scaled: met / of, raw: met, min: 0, max: of };
        waiting.push(say(verdict, { success: verdict === "passed", score }));
      }
      kept.completed = true;
      kept.passed ||= verdict === "passed";
      if (waiting.length > before) isKept = false;
      return waiting.length > before;
    },

    /** The learner has changed the run. In a session of cmi5 only what cmi5 defines is told. */
    act() {
      if (!tokenUrl) waiting.push(say("interacted"));
    },

    async commit() {
      const [statements, wasKept] = [waiting, isKept];
      [waiting, isKept] = [[], true];
      try {
        if (statements.length > 0) await post(statements);
        if (!wasKept) await put();
      } catch (error) {
        // They bear an id, so that it does no harm to send them again.
        [waiting, isKept] = [[...statements, ...waiting], false];
        throw error;
      }
    },

    end() {
      waiting.push(say("terminated"));
      // These go on when the page has gone.
      const sent = [post(waiting, { keepalive: true })];
      if (!isKept) sent.push(put({ keepalive: true }));
      [waiting, isKept] = [[], true];
      return Promise.allSettled(sent);
    },
  };
}
