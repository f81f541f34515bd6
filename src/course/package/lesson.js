// Opens a lesson in a frame, and records its score and its state in a learning management system.
// `lms.js` documents the record interface that `scorm.js` and `xapi.js` implement. A page with a list of tasks
// keeps them all in one record, through `course.js`.

/**
 * @typedef {"incomplete" | "completed" | "passed" | "failed"} Verdict
 * @typedef {{ points: number, of: number, finished: boolean, missed: boolean, solved?: boolean }} Score
 * @typedef {object} LearnerRecord
 * @property {() => Promise<void>} open
 * @property {string} run
 * @property {number} mark
 * @property {boolean} counts
 * @property {boolean} hasPassed
 * @property {string[]} [languages]
 * @property {string} [returnUrl]
 * @property {(state: string) => boolean} keep
 * @property {(score: { met: number, of: number }, verdict: Verdict) => boolean} grade
 * @property {() => Promise<void>} commit
 * @property {() => unknown} end
 */
(() => {
  /** @param {string} english A text that `texts.rs` lists. */
  const tr = (english) => new URLSearchParams(document.documentElement.dataset.texts).get(english) ?? english;

  /** Maximum delay before sending a state that does not change the result. */
  const COMMIT_MS = 60_000;

  /** @param {string} id */
  const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
  /**
   * @typedef {object} Helpers
   * @property {(url: string, records: LearnerRecord[]) => string} withLanguages
   * @property {(record: LearnerRecord, list: HTMLSelectElement) => LearnerRecord & import("./course.js").Course} courseRecord
   */
  const scripts = /** @type {Record<string, () => LearnerRecord | null> & Helpers} */ (/** @type {unknown} */ (window));

  const list = document.querySelector("select");
  const scorm = scripts.scormRecord();
  const course = list && scorm && scripts.courseRecord(scorm, list);
  /** @type {LearnerRecord[]} */
  let records = (list ? [course] : [scorm, scripts.xapiRecord()]).filter((record) => record !== null);
  /** The data of the current task: its `src`, and its pass `mark`. */
  const task = () => (list?.selectedOptions[0] ?? document.body).dataset;
  /** @type {HTMLIFrameElement | undefined} */
  let frame;
  /** @type {Score | undefined} */
  let score;
  /** The state with which the lesson opened. Nothing is recorded until the learner has changed it. */
  let opening = "";
  let hasActed = false;
  let hasEnded = false;
  /** Whether the last commit failed. */
  let isUnsent = false;
  /** Whether the course refused to start the visit. */
  let isRefused = false;
  /** Whether the course has the latest state. */
  let isKept = true;
  let timer = 0;

  /** @param {string} state */
  function openLesson(state) {
    const source = scripts.withLanguages(task().src ?? "", records);
    // A page opened from disk has no origin that `postMessage` could target.
    const origin = location.protocol === "file:" ? "*" : location.origin;
    const query = new URLSearchParams({ origin, ...(state && { state }) });
    frame?.remove();
    frame = Object.assign(document.createElement("iframe"), { title: document.title, allow: "clipboard-write" });
    frame.src = `${source}${source.includes("?") ? "&" : "?"}${query}`;
    [score, opening] = [undefined, ""];
    document.body.append(frame);
  }

  /** Opens the current task with its stored state. */
  function openTask() {
    const state = records.map((record) => record.run).find(Boolean) ?? "";
    // The learner may have switched tasks before this one's score was known.
    hasActed = Boolean(course && state);
    isKept = true;
    openLesson(state);
    show();
  }

  /**
   * @param {number} mark The share of the points needed to pass.
   * @returns {Verdict}
   */
  function verdict(mark) {
    if (!score?.finished) return score?.missed ? "failed" : "incomplete";
    if (score.of === 0) return "completed";
    if (score.points / score.of < mark) return "failed";
    // The package's own mark also requires a solved outage. cmi5 forbids "failed" with a score that reaches the mark.
    return score.solved === false && mark === Number(task().mark) ? "incomplete" : "passed";
  }

  /**
   * Passes the score to the records, and returns whether any result changed.
   * @param {boolean} isLast Whether the visit is ending. A failure is reported only then.
   */
  function grade(isLast) {
    if (!score || !hasActed) return false;
    const points = { met: score.points, of: score.of };
    const changes = records.map((record) => {
      const judged = verdict(record.mark);
      return record.grade(points, judged === "failed" && !isLast ? "incomplete" : judged);
    });
    return changes.includes(true);
  }

  async function commit() {
    clearTimeout(timer);
    timer = 0;
    if (hasEnded || !(hasActed || course) || records.length === 0) return;
    try {
      await Promise.all(records.map((record) => record.commit()));
      if (isUnsent) element("trouble").textContent = "";
      isUnsent = false;
    } catch (error) {
      isUnsent = true;
      console.warn("the record could not be saved", error);
      element("trouble").textContent = tr("Your course can't be reached. Keep this page open: it tries again in a minute.");
      timer = setTimeout(commit, COMMIT_MS);
    }
    show();
  }

  /**
   * Sets a status. Setting the same text would make a screen reader announce it again.
   * @param {HTMLElement} target
   * @param {string} text
   */
  function say(target, text) {
    if (target.textContent !== text) target.textContent = text;
  }

  function showStorage() {
    const dropped = (course?.dropped() ?? []).map((index) => list?.options[index].value).join(", ");
    const warning = tr("Your course has no room for your latest work. Your points count, but to keep the work, choose Menu, then Submit.");
    const note = tr("Your course has no more room for the answers of these passed tasks, but keeps their points: {tasks}");
    say(element("unkept"), isKept ? dropped && note.replace("{tasks}", () => dropped) : warning);
  }

  function showCourse() {
    if (!list) return;
    for (const option of list.options) say(option, `${course?.isPassed(option.index) ? "✓ " : ""}${option.value}`);
    if (course) say(element("total"), tr("All tasks: {percent} %.").replace("{percent}", `${course.total()}`));
    element("next").hidden = !score?.finished || list.selectedIndex === list.length - 1;
  }

  function show() {
    showStorage();
    showCourse();
    element("again").hidden = !score?.finished;
    if (!score) return say(element("result"), "");
    const mark = records[0]?.mark ?? Number(task().mark);
    const judged = records.some((record) => record.hasPassed) ? "passed" : verdict(mark);
    const unsolved = score.finished && score.solved === false ? tr("Not passed yet: restore the service and name the cause.") : "";
    const words = {
      incomplete: unsolved,
      completed: tr("Completed."),
      passed: tr("Passed."),
      failed: unsolved || tr("Not passed yet: that takes {points}.").replace("{points}", `${Math.ceil(mark * score.of - 1e-9)}`),
    };
    const isLost = (isUnsent || isRefused) && ["passed", "completed"].includes(judged);
    const points = tr("{points} of {total} points.").replace("{points}", `${score.points}`).replace("{total}", `${score.of}`);
    say(element("result"), `${points} ${isLost ? tr("Your result is not recorded.") : words[judged]}`.trim());
  }

  async function end() {
    if (hasEnded) return;
    hasEnded = true;
    grade(true);
    await Promise.all(records.map((record) => record.end()));
  }

  addEventListener("message", ({ source, data }) => {
    if (source !== frame?.contentWindow || data?.ns !== "faultline" || data.type !== "progress") return;
    opening ||= data.state;
    hasActed ||= data.state !== opening;
    if (hasActed) isKept = records.map((record) => record.keep(data.state)).every(Boolean);
    score = data.score ?? score;
    if (grade(false)) commit();
    else timer ||= setTimeout(commit, COMMIT_MS);
    show();
  });
  addEventListener("visibilitychange", () => document.hidden && commit());
  addEventListener("pagehide", end);
  // A page restored from the back/forward cache has already ended its visit, so start a new visit.
  addEventListener("pageshow", ({ persisted }) => persisted && location.reload());
  element("again").onclick = () => openLesson("");
  element("next").onclick = () => {
    if (list) list.selectedIndex += 1;
    openTask();
  };
  list?.addEventListener("change", openTask);

  (async () => {
    const isAlone = records.length === 0;
    const opened = await Promise.allSettled(records.map((record) => record.open()));
    records = records.filter((_, index) => opened[index].status === "fulfilled");
    if (isAlone) {
      element("trouble").textContent = tr("This page was opened outside a course, so nothing is recorded.");
    } else if (records.length < opened.length) {
      isRefused = true;
      element("trouble").textContent = tr("This visit can't be recorded. Open the lesson from your course again.");
    } else if (!records.some((record) => record.counts)) {
      element("trouble").textContent = tr("Review: your result won't change. To try again, start a new attempt.");
    }
    const returnUrl = records.map((record) => record.returnUrl ?? "").find((url) => /^https?:/.test(url));
    element("back").hidden = !returnUrl;
    element("back").onclick = async () => {
      // Stay if this is the first that the learner hears of a failure.
      const wasUnsent = isUnsent;
      await commit();
      if (isUnsent && !wasUnsent) return;
      await end();
      location.assign(returnUrl ?? "");
    };
    openTask();
  })();
})();
