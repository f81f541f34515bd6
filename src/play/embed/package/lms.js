// Stands between the lab in the frame and the learner's record in a learning management system. Shows which
// goals are met, and records what the learner has reached, the time it took, and the run, which goes on at
// the next visit. Nothing is sent anywhere else.
//
// `scorm.js` and `xapi.js` know how a system keeps such a record. Each gives `null` or an object with
//
//   open()                      begins the visit; then `run`, `mark`, `counts`, `hasPassed` and `returnUrl` are
//                               known
//   keep(run)                   takes the run, as a text
//   grade({met, of}, verdict)   takes the grade: "incomplete", "completed", "passed" or "failed"; says whether
//                               that is new to the record
//   commit()                    sends what was taken; fails if the system refuses it
//   end()                       ends the visit, and sends what was taken

const frame = document.querySelector("iframe");
const goals = [...document.querySelectorAll("#goals li")];
/** Where the learner reads how it went, and what is wrong with the record. */
const [result, trouble] = document.querySelectorAll("[role=status]");
const back = document.querySelector("#back");

/** What is new is sent within a minute at the latest. Each time is a request, for which some systems halt the page. */
const COMMIT_MS = 60_000;
/** While time runs, the run is asked for so often: when the page goes away, it is too late. */
const LOOK_MS = 1_000;

let records = [scormRecord(), xapiRecord()].filter(Boolean);

/** The goals that were tried, in their order: the line of each in the script, and whether it was met. */
let tried = [];
/** How many goals there are. The lab tells it with the first that is tried. */
let of = goals.length;
/** Whether there is nothing left to see: the script has ended, or time has run in a lab without one. */
let isOver = false;

/** Whether the lab shows the run that this visit goes on with. */
let isSettled = false;
let isRestoring = false;
/** The run as the lab gave it last, and as an earlier visit left it. */
let run = "";
let found = "";
/** The run as it was last sent. */
let sent = "";
let hasEnded = false;
/** Whether the run has moved since it was opened. Nothing is recorded before that. */
let hasActed = false;

const reached = () => ({ met: tried.filter((goal) => goal.met).length, of });

/** What the goals come to, given the share of them that is enough. */
function verdict(mark = Math.min(1, ...records.map((record) => record.mark))) {
  const { met } = reached();
  if (of === 0) return isOver ? "completed" : "incomplete";
  if (met === of) return "passed";
  if (tried.length < of) return "incomplete";
  return met / of >= mark ? "passed" : "failed";
}

// ---- what the learner sees ----

const SIGNS = { open: "○ To do:", met: "✓ Met:", missed: "✗ Missed:" };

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
    completed: "Completed.",
    passed: "Passed.",
    failed: `Not every goal is met. Step back and try again.${counts ? " If you leave now, this is your result." : ""}`,
  };
  const told = words[records.some((record) => record.hasPassed) ? "passed" : hasActed || found ? verdict() : "incomplete"];
  // Said again, it would be read out again.
  if (result.textContent !== told) result.textContent = told;
}

// ---- what is recorded ----

/** Does something once, at the earliest time that was asked for. */
function timer(act) {
  let [id, at] = [0, Infinity];
  return (ms) => {
    if (Date.now() + ms >= at) return;
    clearTimeout(id);
    at = Date.now() + ms;
    id = setTimeout(() => ((at = Infinity), act()), ms);
  };
}

const look = timer(() => ask({ type: "getState" }));

const UNSENT = "Your course can't be reached. Keep this page open: your result will be sent again within a minute.";

const commit = timer(async () => {
  if (hasEnded || sent === run) return;
  sent = run;
  try {
    await Promise.all(records.map((record) => record.commit()));
    if (trouble.textContent === UNSENT) trouble.textContent = "";
  } catch (error) {
    console.warn("the record was not taken", error);
    trouble.textContent = UNSENT;
    sent = "nothing";
    commit(COMMIT_MS);
  }
});

/** Puts run and grade into the records; says whether the grade is new to one. */
function take(isLast) {
  // Who only looks at the run of an earlier visit has not tried again.
  const taking = run === found || !hasActed ? [] : records;
  const news = taking.map((record) => {
    const judged = verdict(record.mark);
    record.keep(run);
    // What was missed can be tried again: failed is who leaves it at that.
    return record.grade(reached(), judged === "failed" && !isLast ? "incomplete" : judged);
  });
  return news.includes(true);
}

// ---- the talk with the lab ----

let asked = 0;

function ask(request) {
  asked += 1;
  frame.contentWindow.postMessage({ ns: "faultline", v: 1, id: `lms-${asked}`, ...request }, "*");
}

function settle() {
  isSettled = true;
  frame.inert = false;
  look(0);
}

const hear = {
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
      // The lab is ready again once it has the run.
      isRestoring = true;
      ask({ type: "setState", state: kept });
    });
  },
  check({ line, pass, of: all }) {
    const place = tried.findIndex((goal) => goal.line === line);
    tried[place < 0 ? tried.length : place] = { line, met: pass };
    of = all;
    look(0);
  },
  uncheck({ line }) {
    tried = tried.filter((goal) => goal.line !== line);
    look(0);
  },
  completed() {
    isOver = true;
    look(0);
  },
  event() {
    isOver ||= "free" in document.body.dataset;
    look(LOOK_MS);
  },
  xapi({ statement }) {
    if (!statement.verb.id.endsWith("/interacted")) return;
    for (const record of records) record.act?.();
    look(LOOK_MS);
  },
  // All that the lab has told before is of this run, so that run and grade fit together.
  state({ state }) {
    if (!isSettled) return;
    run = state;
    if (isRestoring) found = run;
    isRestoring = false;
    const isNews = take(false);
    show();
    // Of the run as it was opened, the record need not know.
    if (isNews || !sent) sent = isNews ? "nothing" : run;
    commit(isNews || document.hidden ? 0 : COMMIT_MS);
  },
  error({ why }) {
    console.warn("the lab refused:", why);
    if (!isRestoring || isSettled) return;
    isRestoring = false;
    settle();
    trouble.textContent = "The run of your last visit can't be opened, so this one starts at the beginning.";
  },
};

addEventListener("message", ({ source, data }) => {
  if (source !== frame.contentWindow || data?.ns !== "faultline") return;
  hasActed ||= run !== "" && ["check", "uncheck", "completed", "event", "xapi"].includes(data.type);
  hear[data.type]?.(data);
});

// ---- the visit ----

// Until the run of the last visit is there, nothing can be done that would be lost.
frame.inert = true;
// Loaded from here, for it tells only once that it is there.
frame.src = frame.dataset.src;

const opened = (async () => {
  const begun = await Promise.allSettled(records.map((record) => record.open()));
  const refused = begun.find(({ reason }) => reason);
  records = records.filter((_, place) => begun[place].status === "fulfilled");
  if (refused) {
    console.warn("there is no record", refused.reason);
    trouble.textContent =
      "This visit can't be recorded. Open the exercise from your course again.";
  } else if (records.length === 0) {
    trouble.textContent = "This page was opened outside a course, so nothing is recorded.";
  } else if (!records.some((record) => record.counts)) {
    trouble.textContent = "Review: your result won't change. To try again, start a new attempt in your course.";
  }
  const returnUrl = records.map((record) => record.returnUrl).find((url) => /^https?:/.test(url));
  back.hidden = !returnUrl;
  back.onclick = async () => {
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

addEventListener("visibilitychange", () => document.hidden && look(0));
addEventListener("pagehide", end);
// A page that the browser brings back from its memory has ended its visit.
addEventListener("pageshow", ({ persisted }) => persisted && location.reload());
