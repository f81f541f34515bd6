// SCORM 1.2: the learner's record is an object `API` of some window above this one (run-time §3.3.6.1).

/** So many characters of a run fit into the record (run-time §3.4.4.2). */
const SUSPEND_DATA_MAX = 4096;

/** Some window above, or the one that opened this one, has the API. */
function scormApi() {
  for (const start of [window, window.opener]) {
    for (let at = start, up = 0; at && up < 10; at = at.parent, up += 1) {
      try {
        if (at.API) return at.API;
      } catch {
        // A window of another origin shows nothing; one above it may have the API.
      }
      if (at === at.parent) break;
    }
  }
  return null;
}

/** The learner's record in a system that has opened the page as SCORM; otherwise `null`. */
function scormRecord() {
  const api = scormApi();
  if (!api) return null;
  const began = Date.now();
  const get = (name) => String(api.LMSGetValue(`cmi.${name}`) ?? "");
  const set = (name, value) => api.LMSSetValue(`cmi.${name}`, String(value));
  // Some systems answer with a boolean.
  const isOpen = String(api.LMSInitialize("")) !== "false";
  let status = get("core.lesson_status");
  const counts = !["browse", "review"].includes(get("core.lesson_mode"));
  let score = Number(get("core.score.raw")) || 0;
  const mark = get("student_data.mastery_score");

  function setStatus(value) {
    if (status !== value) set("core.lesson_status", (status = value));
  }

  /** `HHHH:MM:SS`, as the standard writes a span of time. */
  function spent() {
    const seconds = Math.floor((Date.now() - began) / 1000);
    const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
    return parts.map((part) => String(part).padStart(2, "0")).join(":");
  }

  if (counts && !["passed", "completed", "failed"].includes(status)) setStatus("incomplete");

  return {
    counts,
    mark: mark === "" || !(Number(mark) >= 0) ? Number(document.body.dataset.mark ?? 1) : Number(mark) / 100,
    run: get("suspend_data"),
    get hasPassed() {
      return status === "passed";
    },
    open: async () => {
      if (!isOpen) throw new Error("LMSInitialize was refused");
    },

    keep(run) {
      // Of one that is longer the record keeps an earlier moment.
      if (run.length <= SUSPEND_DATA_MAX) set("suspend_data", run);
    },

    grade({ met, of }, verdict) {
      if (!counts) return false;
      const before = `${status} ${score}`;
      // Where the system has a pass mark of its own, it judges whatever score there is at the end, also
      // that of a run that is not over.
      if (of > 0 && (mark === "" || verdict !== "incomplete")) {
        // A learner may go on playing: the best score counts, and what was passed stays so.
        score = Math.max(Math.floor((met * 100) / of), score);
        set("core.score.min", 0);
        set("core.score.max", 100);
        set("core.score.raw", score);
      }
      if (!["passed", "completed"].includes(status)) setStatus(verdict);
      return before !== `${status} ${score}`;
    },

    commit: async () => {
      set("core.session_time", spent());
      if (String(api.LMSCommit("")) === "false") throw new Error("LMSCommit was refused");
    },

    end() {
      // The run is kept, and goes on at the next visit.
      set("core.exit", "suspend");
      set("core.session_time", spent());
      api.LMSFinish("");
    },
  };
}
