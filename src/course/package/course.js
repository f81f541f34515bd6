// Keeps several tasks in one SCORM record, whose score is the mean of their best scores. Separate items would not
// add up: by default, Moodle grades a package with the highest score of any item.
//
// The record's state is `INDEX|RESULTS|STATE|STATE…`. The current task's index and the results have a fixed length,
// so they always have room.

/** @typedef {import("./lesson.js").LearnerRecord} LearnerRecord */
/**
 * @typedef {object} Course
 * @property {() => number} total The total score, in percent with two decimals.
 * @property {(index: number) => boolean} isPassed
 * @property {() => number[]} dropped The passed tasks whose states have made room for others during this visit.
 */

/**
 * Returns a record of the task that is selected in the list.
 * @param {LearnerRecord} record
 * @param {HTMLSelectElement} list
 * @returns {LearnerRecord & Course}
 */
function courseRecord(record, list) {
  const results = Array.from(list.options, () => ({ percent: 0, isPassed: false }));
  /** The latest state of each task. */
  let states = results.map(() => "");
  /** The states that the LMS has. */
  let kept = states;

  const sum = () => results.reduce((total, { percent }) => total + percent, 0);
  const padded = (/** @type {number} */ number) => String(number).padStart(3, "0");

  /** @param {string[]} candidate */
  function store(candidate) {
    const marks = results.map(({ percent, isPassed }) => padded(percent) + (isPassed ? "p" : "-"));
    const isStored = record.keep([padded(list.selectedIndex), marks.join(""), ...candidate].join("|"));
    if (isStored) kept = candidate;
    return isStored;
  }

  return {
    counts: record.counts,
    get mark() {
      return Number(list.selectedOptions[0].dataset.mark);
    },
    get run() {
      return states[list.selectedIndex];
    },
    get hasPassed() {
      return results[list.selectedIndex].isPassed;
    },
    total: () => Math.floor((100 * sum()) / results.length) / 100,
    isPassed: (index) => results[index].isPassed,
    dropped: () => [...states.keys()].filter((index) => results[index].isPassed && states[index] && !kept[index]),

    async open() {
      await record.open();
      const [current, marks = "", ...stored] = record.run.split("|");
      for (const [index, result] of results.entries()) {
        result.percent = Number(marks.slice(4 * index, 4 * index + 3)) || 0;
        result.isPassed = marks[4 * index + 3] === "p";
      }
      kept = results.map((_, index) => stored[index] ?? "");
      states = [...kept];
      list.selectedIndex = list.options[Number(current)]?.index ?? 0;
    },

    keep(state) {
      const current = list.selectedIndex;
      states = states.with(current, state);
      let candidate = kept.with(current, state);
      // Unfinished work matters more than the answers of a task that is passed.
      const spare = [...kept.keys()].filter((index) => index !== current && kept[index] && results[index].isPassed);
      while (!store(candidate)) {
        const index = spare.shift();
        if (index === undefined) return false;
        candidate = candidate.with(index, "");
      }
      return true;
    },

    grade({ met, of }, verdict) {
      const result = results[list.selectedIndex];
      const isPassed = result.isPassed || ["passed", "completed"].includes(verdict);
      const percent = Math.max(result.percent, of > 0 ? Math.floor((met * 100) / of) : Number(isPassed) * 100);
      if (!record.counts || (percent === result.percent && isPassed === result.isPassed)) return false;

      Object.assign(result, { percent, isPassed });
      store(kept);
      // Moodle opens a passed or failed attempt only for review, so the record stays incomplete while tasks remain.
      const points = { met: sum(), of: 100 * results.length };
      const isOver = results.every((it) => it.isPassed) || points.met / points.of >= record.mark;
      record.grade(points, isOver ? "passed" : "incomplete");
      return true;
    },

    commit: () => record.commit(),
    end: () => record.end(),
  };
}
