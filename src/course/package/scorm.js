// SCORM 1.2: the LMS provides an `API` object on an ancestor window (run-time §3.3.6.1).

/** Finds the SCORM API among the ancestors of this window and of its opener. */
function scormApi() {
  for (const start of [window, window.opener]) {
    for (let at = start, up = 0; at && up < 10; at = at.parent, up += 1) {
      try {
        if (at.API) return at.API;
      } catch {
        // A cross-origin window cannot be read, but one of its ancestors may have the API.
      }
      if (at === at.parent) break;
    }
  }
  return null;
}

/** Returns the learner's record if the page was launched through SCORM, or else `null`. */
function scormRecord() {
  const api = scormApi();
  if (!api) return null;
  const began = Date.now();
  const get = (name) => String(api.LMSGetValue(`cmi.${name}`) ?? "");
  /** The values that the LMS refused, by name. They are set again before each commit. */
  const refused = new Map();
  const set = (name, value) => {
    if (String(api.LMSSetValue(`cmi.${name}`, String(value))) === "false") refused.set(name, value);
    else refused.delete(name);
  };
  const setRefusedAgain = () => {
    for (const [name, value] of [...refused]) set(name, value);
  };
  // Some systems return a boolean instead of a string.
  const isOpen = String(api.LMSInitialize("")) !== "false";
  let status = get("core.lesson_status");
  const counts = !["browse", "review"].includes(get("core.lesson_mode"));
  let score = Number(get("core.score.raw")) || 0;
  const mark = get("student_data.mastery_score");
  /** The latest run that the LMS has kept. */
  let kept = get("suspend_data");

  function setStatus(value) {
    if (status !== value) set("core.lesson_status", (status = value));
  }

  /** Returns the duration of the visit in SCORM's `HHHH:MM:SS` format. */
  function spent() {
    const seconds = Math.floor((Date.now() - began) / 1000);
    const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
    return parts.map((part) => String(part).padStart(2, "0")).join(":");
  }

  if (counts && !["passed", "completed", "failed"].includes(status)) setStatus("incomplete");

  return {
    counts,
    mark: mark === "" || !(Number(mark) >= 0) ? Number(document.body.dataset.mark ?? 1) : Number(mark) / 100,
    run: kept,
    get hasPassed() {
      return status === "passed";
    },
    open: async () => {
      if (!isOpen) throw new Error("LMSInitialize was refused");
    },

    keep(run) {
      if (run === kept) return true;
      // An LMS must keep 4,096 characters (run-time §3.4.4.2), and most keep more. Some cut a longer value silently.
      const isAccepted = String(api.LMSSetValue("cmi.suspend_data", run)) !== "false";
      const stored = get("suspend_data");
      if (isAccepted && stored === run) kept = run;
      else if (stored !== kept) api.LMSSetValue("cmi.suspend_data", kept);
      return run === kept;
    },

    grade({ met, of }, verdict) {
      if (!counts) return false;
      const before = `${status} ${score}`;
      // An LMS with its own pass mark decides pass or fail from the score that is stored when the visit ends. So do not
      // send such an LMS the score of an unfinished run.
      if (of > 0 && (mark === "" || verdict !== "incomplete")) {
        // The learner may keep playing: the best score counts, and a pass is never revoked.
        // Two decimals show one task among a hundred. Rounding down never lifts a score over a pass mark.
        score = Math.max(Math.floor((met * 10_000) / of) / 100, score);
        set("core.score.min", 0);
        set("core.score.max", 100);
        set("core.score.raw", score);
      }
      if (!["passed", "completed"].includes(status)) setStatus(verdict);
      return before !== `${status} ${score}`;
    },

    commit: async () => {
      setRefusedAgain();
      set("core.session_time", spent());
      if (String(api.LMSCommit("")) === "false") throw new Error("LMSCommit was refused");
      // Some systems lack the optional elements, such as the score's range.
      const lost = ["core.lesson_status", "core.score.raw"].find((name) => refused.has(name));
      if (lost) throw new Error(`cmi.${lost} was refused`);
    },

    end() {
      setRefusedAgain();
      // Suspend, so that the run resumes at the next visit.
      set("core.exit", "suspend");
      set("core.session_time", spent());
      api.LMSFinish("");
    },
  };
}
