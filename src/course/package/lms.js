// Connects the lab in the frame to the learner's record in a learning management system (LMS). It shows which
// goals are met, and records the result, the time spent and the run, which resumes at the next visit. Data is
// sent only to the LMS.
//
// `scorm.js` and `xapi.js` each provide a function that returns `null` or a record with these methods:
//
//   open()                      starts the visit, after which `run`, `mark`, `counts`, `hasPassed` and
//                               `returnUrl` are available
//   keep(run)                   stores the run, as a string; returns false if the LMS has no room for it
//   grade({met, of}, verdict)   stores the grade: "incomplete", "completed", "passed" or "failed"; returns
//                               whether the record changed
//   commit()                    sends the stored data; fails if the LMS rejects it
//   end()                       ends the visit, and sends the stored data

/** @param {string} english A text that `texts.rs` lists. */
const tr = (english) => new URLSearchParams(document.documentElement.dataset.texts).get(english) ?? english;

const frame = document.querySelector("iframe");
const goals = [...document.querySelectorAll("#goals li")];
/** The status lines for the learner's result, for recording errors, and for a run that is not stored. */
const [result, trouble, unkept] = document.querySelectorAll("[role=status]");
const back = document.querySelector("#back");

/** Maximum delay before changes are sent. Each commit is a request, which blocks the page in some systems. */
const COMMIT_MS = 60_000;
/** Interval for fetching the run during playback. Fetching it when the page closes would be too late. */
const POLL_MS = 1_000;

let records = [scormRecord(), xapiRecord()].filter(Boolean);

/** The goals checked so far, in order, each with its script line and whether it was met. */
let tried = [];
/** The total number of goals. The lab reports it with the first check. */
let of = goals.length;
/** Whether the exercise is over: the script has ended, or time has advanced in a lab without a script. */
let isOver = false;

/** Whether the lab has loaded this visit's run, either restored or new. */
let isSettled = false;
let isRestoring = false;
/** The latest run from the lab, and the run restored from an earlier visit. */
let run = "";
let found = "";
/** The run as it was last sent. */
let sent = "";
let hasEnded = false;
/** Whether the last commit failed. */
let isUnsent = false;
/** Whether the course refused to start the visit. */
let isRefused = false;
/** Whether the run has moved since it was opened. Nothing is recorded before that. */
let hasActed = false;

const reached = () => ({ met: tried.filter((goal) => goal.met).length, of });

/** Returns the verdict, given the share of the goals needed to pass. */
function verdict(mark = Math.min(1, ...records.map((record) => record.mark))) {
  const { met } = reached();
  if (of === 0) return isOver ? "completed" : "incomplete";
  if (met === of) return "passed";
  if (tried.length < of) return "incomplete";
  return met / of >= mark ? "passed" : "failed";
}

// ---- display ----

const SIGNS = { open: tr("○ To do:"), met: tr("✓ Met:"), missed: tr("✗ Missed:") };

function show() {
  for (const [place, goal] of goals.entries()) {
    const is = tried[place] ? (tried[place].met ? "met" : "missed") : "open";
    if (goal.className === is) continue;
    goal.className = is;
    goal.querySelector("b").textContent = SIGNS[is];
  }
  const counts = records.some((record) => record.counts);
  const words = {
    incomplete: "",
    completed: tr("Completed."),
    passed: tr("Passed."),
    failed: counts
      ? tr("Not every goal is met. Step back and try again. If you leave now, this is your result.")
      : tr("Not every goal is met. Step back and try again."),
  };
  const judged = records.some((record) => record.hasPassed) ? "passed" : hasActed || found ? verdict() : "incomplete";
  const isLost = (isUnsent || isRefused) && ["passed", "completed"].includes(judged);
  const text = isLost ? tr("Your result is not recorded.") : words[judged];
  // Setting the same text would make a screen reader announce it again.
  if (result.textContent !== text) result.textContent = text;
}

// ---- recording ----

/** Returns a function that schedules `act`. Pending calls merge into one, at the earliest requested time. */
function timer(act) {
  let [id, at] = [0, Infinity];
  return (ms) => {
    if (Date.now() + ms >= at) return;
    clearTimeout(id);
    at = Date.now() + ms;
    id = setTimeout(() => ((at = Infinity), act()), ms);
  };
}

const fetchRun = timer(() => ask({ type: "getState" }));

const UNSENT = tr("Your course can't be reached. Keep this page open: your result will be sent again within a minute.");

const commit = timer(sendRecords);

async function sendRecords() {
  if (hasEnded || sent === run) return;
  sent = run;
  try {
    await Promise.all(records.map((record) => record.commit()));
    if (isUnsent) trouble.textContent = "";
    isUnsent = false;
  } catch (error) {
    isUnsent = true;
    console.warn("the record could not be saved", error);
    trouble.textContent = UNSENT;
    sent = "nothing";
    commit(COMMIT_MS);
  }
  show();
}

/** Stores the run and the grade in the records, and returns whether any grade changed. */
function take(isLast) {
  // Merely viewing the run of an earlier visit is not a new attempt.
  const taking = run === found || !hasActed ? [] : records;
  const isKept = taking.map((record) => record.keep(run)).every(Boolean);
  const warning = isKept ? "" : tr("Your course has no room for this run. Your result counts, but your next visit resumes from an earlier point.");
  if (unkept.textContent !== warning) unkept.textContent = warning;
  const news = taking.map((record) => {
    const judged = verdict(record.mark);
    // The learner can retry goals that were missed, so report a failure only when the learner leaves.
    return record.grade(reached(), judged === "failed" && !isLast ? "incomplete" : judged);
  });
  return news.includes(true);
}

// ---- messages to and from the lab ----

let asked = 0;

function ask(request) {
  asked += 1;
  frame.contentWindow.postMessage({ ns: "faultline", v: 1, id: `lms-${asked}`, ...request }, "*");
}

function settle() {
  isSettled = true;
  frame.inert = false;
  fetchRun(0);
}

const handlers = {
  ready() {
    tried = [];
    isOver = false;
    ask({ type: "hello" });
    ask({ type: "subscribe", to: ["check", "event", "xapi"] });
    if (isSettled) return;
    if (isRestoring) return settle();
    opened.then(() => {
      const kept = records.map((record) => record.run).find(Boolean);
      if (!kept) return settle();
      // The lab sends `ready` again once it has loaded the run.
      isRestoring = true;
      ask({ type: "setState", state: kept });
    });
  },
  check({ line, pass, of: all }) {
    const place = tried.findIndex((goal) => goal.line === line);
    tried[place < 0 ? tried.length : place] = { line, met: pass };
    of = all;
    fetchRun(0);
  },
  uncheck({ line }) {
    tried = tried.filter((goal) => goal.line !== line);
    fetchRun(0);
  },
  completed() {
    isOver = true;
    fetchRun(0);
  },
  event() {
    isOver ||= "free" in document.body.dataset;
    fetchRun(POLL_MS);
  },
  xapi({ statement }) {
    if (!statement.verb.id.endsWith("/interacted")) return;
    for (const record of records) record.act?.();
    fetchRun(POLL_MS);
  },
  // All earlier messages refer to this state, so the run and the grade are consistent.
  state({ state }) {
    if (!isSettled) return;
    run = state;
    if (isRestoring) found = run;
    isRestoring = false;
    const isNews = take(false);
    show();
    // The initial run does not need to be sent.
    if (isNews || !sent) sent = isNews ? "nothing" : run;
    commit(isNews || document.hidden ? 0 : COMMIT_MS);
  },
  error({ why }) {
    console.warn("the lab refused:", why);
    if (!isRestoring || isSettled) return;
    isRestoring = false;
    settle();
    trouble.textContent = tr("The run of your last visit can't be opened, so this one starts at the beginning.");
  },
};

addEventListener("message", ({ source, data }) => {
  if (source !== frame.contentWindow || data?.ns !== "faultline") return;
  hasActed ||= run !== "" && ["check", "uncheck", "completed", "event", "xapi"].includes(data.type);
  handlers[data.type]?.(data);
});

// ---- starting and restoring a session ----

// Block input until the previous visit's run is restored, because earlier actions would be lost.
frame.inert = true;

const opened = (async () => {
  const begun = await Promise.allSettled(records.map((record) => record.open()));
  frame.src = withLanguages(frame.dataset.src, records);
  const refused = begun.find(({ reason }) => reason);
  records = records.filter((_, place) => begun[place].status === "fulfilled");
  if (refused) {
    isRefused = true;
    console.warn("there is no record", refused.reason);
    trouble.textContent =
      tr("This visit can't be recorded. Open the exercise from your course again.");
  } else if (records.length === 0) {
    trouble.textContent = tr("This page was opened outside a course, so nothing is recorded.");
  } else if (!records.some((record) => record.counts)) {
    trouble.textContent = tr("Review: your result won't change. To try again, start a new attempt in your course.");
  }
  const returnUrl = records.map((record) => record.returnUrl).find((url) => /^https?:/.test(url));
  back.hidden = !returnUrl;
  back.onclick = async () => {
    // Stay if this is the first that the learner hears of a failure.
    const wasUnsent = isUnsent;
    await sendRecords();
    if (isUnsent && !wasUnsent) return;
    await end();
    location.assign(returnUrl);
  };
})();

async function end() {
  if (hasEnded) return;
  hasEnded = true;
  take(true);
  await Promise.all(records.map((record) => record.end()));
}

addEventListener("visibilitychange", () => document.hidden && fetchRun(0));
addEventListener("pagehide", end);
// A page restored from the back/forward cache has already ended its visit, so start a new visit.
addEventListener("pageshow", ({ persisted }) => persisted && location.reload());
