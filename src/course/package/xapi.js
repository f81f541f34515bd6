// xAPI 1.0.3: the record is kept in a learning record store, which the launch URL identifies. Supports the
// cmi5 launch (§8.1) and its predecessor, Tin Can.

const VERBS = "http://adlnet.gov/expapi/verbs/";
const CMI5 = "https://w3id.org/xapi/cmi5/context/";

/** Id of the state document that stores the run and the reported results for the next visit. */
const STATE = "faultline";

/** Returns a version 4 UUID. `crypto.randomUUID` is unavailable on pages served over plain HTTP. */
function uuid() {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  bytes[6] = (bytes[6] & 0x0f) | 0x40;
  bytes[8] = (bytes[8] & 0x3f) | 0x80;
  const digits = Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
  return digits.replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

/**
 * Converts an actor to xAPI 1.0. A Tin Can launch may use version 0.9, in which each property is a list.
 * @param {Record<string, any>} given
 */
function currentActor(given) {
  const lists = ["name", "account", "mbox", "mbox_sha1sum", "openid"];
  if (!lists.some((name) => Array.isArray(given[name]))) return given;
  const [name, account, ...others] = lists.map((property) => [given[property]].flat()[0]);
  const homePage = account?.homePage ?? account?.accountServiceHomePage;
  const identifiers = [account && { homePage, name: account.name ?? account.accountName }, ...others];
  // An agent has exactly one identifier (xAPI Data §2.4.2.1).
  const index = identifiers.findIndex(Boolean);
  return { objectType: "Agent", name, ...(index >= 0 && { [lists[index + 1]]: identifiers[index] }) };
}

/**
 * Adds the learner's languages to a frame's URL. The last known one counts, so the package's own language still wins.
 * @param {string} url
 * @param {{ languages?: string[] }[]} records
 */
function withLanguages(url, records) {
  const query = records.flatMap((record) => record.languages ?? []).reverse().map((tag) => `lang=${tag}`).join("&");
  return query ? url.replace(/\?|$/, (mark) => `?${query}${mark && "&"}`) : url;
}

/** Returns the learner's record if the launch URL names a store, or else `null`. */
function xapiRecord() {
  const query = new URLSearchParams(location.search);
  if (!query.get("endpoint") || !query.get("actor")) return null;
  const endpoint = query.get("endpoint").replace(/\/?$/, "/");
  const tokenUrl = query.get("fetch");
  const registration = query.get("registration");
  // cmi5 uses `activityId`, and Tin Can uses `activity_id`.
  const activityId = query.get("activityId") ?? query.get("activity_id") ?? document.body.dataset.activity;
  const began = Date.now();
  let auth = query.get("auth");
  let actor;
  /** The learner's preferences (§11). */
  let preferences;
  /** The cmi5 launch data from the LMS (§10). */
  let launch = { launchMode: "Normal" };
  /** The run, and the results reported in this registration. Some may be reported only once (§9.3). */
  let kept = { run: "", completed: false, passed: false, unconfirmed: [] };
  let isKept = true;
  /** Statements that the store has not accepted yet. */
  let waiting = [];
  /** The ids of the waiting statements whose request failed. The store may have accepted them all the same. */
  const doubtful = new Set();
  /** The statements whose request is under way. */
  let sending = [];
  /** The latest commit. Commits run one after another, so that statements arrive in order. */
  let lastCommit = Promise.resolve();

  async function request(path, parameters, options) {
    const url = new URL(path, endpoint);
    for (const [name, value] of Object.entries(parameters)) if (value) url.searchParams.set(name, value);
    const headers = { "Content-Type": "application/json", "X-Experience-API-Version": "1.0.3" };
    if (auth) headers.Authorization = auth;
    const answer = await fetch(url, { ...options, headers });
    // Only a read may find nothing.
    const isAbsent = answer.status === 404 && !options?.method;
    if (!answer.ok && !isAbsent) throw new Error(`${path}: ${answer.status}`);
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
  const put = (options) => {
    const unconfirmed = [...sending, ...waiting]
      .map(({ id, verb, result }) => ({ id, verb: verb.display.en, result }))
      .filter(({ verb }) => verb === "completed" || verb === "passed");
    return state(STATE, { method: "PUT", body: JSON.stringify({ ...kept, unconfirmed }), ...options });
  };

  /**
   * Returns whether the store has a statement, or `undefined` if it does not say.
   * @param {string} statementId
   * @returns {Promise<boolean | undefined>}
   */
  const isStored = (statementId) =>
    request("statements", { statementId }).then(
      (answer) => answer.ok,
      () => undefined,
    );

  /** Sends the waiting statements, and then the state. cmi5 refuses a repeated statement (§9.3), so none is sent twice. */
  async function send() {
    for (const id of doubtful) {
      if (await isStored(id)) waiting = waiting.filter((statement) => statement.id !== id);
      doubtful.delete(id);
    }
    [sending, waiting] = [waiting, []];
    try {
      if (sending.length > 0) await post(sending);
    } catch (error) {
      for (const { id } of sending) doubtful.add(id);
      waiting = [...sending, ...waiting];
      throw error;
    } finally {
      sending = [];
    }
    if (isKept) return;
    isKept = true;
    try {
      await put();
    } catch (error) {
      isKept = false;
      throw error;
    }
  }

  /** Queues again the results that the previous visit sent as it closed, if they did not arrive. */
  async function recoverResults() {
    for (const { id, verb, result } of kept.unconfirmed) {
      if ((await isStored(id)) === false) waiting.push(buildStatement(verb, result));
      isKept = false;
    }
  }

  /** Builds a statement about the exercise. One with a `result` counts towards cmi5's `moveOn`. */
  function buildStatement(verb, result) {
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
    get languages() {
      return String(preferences?.languagePreference ?? "").match(/[\w-]+/g) ?? [];
    },
    get returnUrl() {
      return launch.returnURL;
    },

    async open() {
      actor = currentActor(JSON.parse(query.get("actor")));
      if (tokenUrl) {
        // The token can be fetched only once (§8.2).
        const token = await (await fetch(tokenUrl, { method: "POST" })).json();
        if (!token["auth-token"]) throw new Error(token["error-text"] ?? "there is no token");
        auth = `Basic ${token["auth-token"]}`;
        const profile = request("agents/profile", { profileId: "cmi5LearnerPreferences", agent: agent() });
        [launch, preferences] = await Promise.all([read("LMS.LaunchData"), profile.then((it) => it.json().catch(() => null))]);
        if (!launch) throw new Error("there is no LMS.LaunchData");
      }
      kept = { ...kept, ...(await read(STATE)) };
      // Send this statement alone, because it must be stored before any other (§9.3).
      await post([buildStatement("initialized")]);
      if (!this.counts) return;
      await recoverResults();
      if (waiting.length > 0) await send();
    },

    keep(run) {
      isKept &&= kept.run === run;
      kept.run = run;
      return true;
    },

    grade({ met, of }, verdict) {
      if (!this.counts || verdict === "incomplete") return false;
      const before = waiting.length;
      if (!kept.completed) waiting.push(buildStatement("completed", { completion: true }));
      if (of > 0 && !kept.passed) {
        const score = { scaled: met / of, raw: met, min: 0, max: of };
        waiting.push(buildStatement(verdict, { success: verdict === "passed", score }));
      }
      kept.completed = true;
      kept.passed ||= verdict === "passed";
      if (waiting.length > before) isKept = false;
      return waiting.length > before;
    },

    /** Reports that the learner changed the run, except under cmi5, where only its own verbs are sent. */
    act() {
      if (!tokenUrl) waiting.push(buildStatement("interacted"));
    },

    commit() {
      lastCommit = lastCommit.then(send, send);
      return lastCommit;
    },

    end() {
      waiting.push(buildStatement("terminated"));
      // `keepalive` lets these requests finish after the page has closed.
      const sent = [post(waiting, { keepalive: true })];
      if (!isKept) sent.push(put({ keepalive: true }));
      [waiting, isKept] = [[], true];
      return Promise.allSettled(sent);
    },
  };
}
