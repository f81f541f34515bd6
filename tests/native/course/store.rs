//! Tests of the store of work: several tabs and names over one storage, the storage of each release, and moving work.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::LazyLock;

use faultline::labs::ALL;
use faultline_course::lesson::submission::{
    self, CardWork, Invalidation, LessonRef, TaskWork, Work, find_in_plain, saved_work,
};
use faultline_course::lesson::{self, Lesson, Prompt, SavedState};
use faultline_course::store::{Assignment, Entry, Storage, Store, StoreKey, Transfer};
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

const TASK: &str = "leader-in-the-minority";

thread_local! {
    static LESSON: LazyLock<Lesson> =
        LazyLock::new(|| lesson::read(lesson::text_of(TASK).unwrap(), ALL).unwrap());
    static ANSWER_KEY: Rc<submission::LessonKey> =
        Rc::new(submission::LessonKey::new(about(), LESSON.with(|it| Lesson::clone(it))));
}

/// A browser's local storage.
#[derive(Clone, Default)]
struct Browser {
    values: Rc<RefCell<SavedState>>,
    is_full: Rc<Cell<bool>>,
}

impl Storage for Browser {
    fn get(&self, key: &str) -> Option<String> {
        self.values.get(key)
    }

    fn set(&self, key: &str, value: &str) -> bool {
        !self.is_full.get() && self.values.set(key, value)
    }

    fn remove(&self, key: &str) {
        self.values.remove(key);
    }

    fn keys(&self) -> Vec<String> {
        self.values.keys()
    }
}

impl Browser {
    fn with(values: &[(&str, &str)]) -> Browser {
        let browser = Browser::default();
        for (key, value) in values {
            browser.set(key, value);
        }
        browser
    }

    fn store(&self) -> Store {
        Store::open(Box::new(self.clone()))
    }

    /// Opens a tab, and changes the browser's name.
    fn tab_of(&self, name: &str) -> Tab {
        self.store().set_name(name);
        Tab::open(self)
    }
}

/// A page with a lesson and an editor.
struct Tab {
    store: Store,
    answers: Entry,
    work: Work,
    change: Option<Invalidation>,
    draft: Entry,
}

impl Tab {
    fn open(browser: &Browser) -> Tab {
        let mut store = browser.store();
        let (answers, restored) =
            ANSWER_KEY.with(|it| store.read_work(store.desk(), answers(), it));
        let draft = store.read(store.desk(), draft());
        Tab { work: restored.work, change: restored.change, store, answers, draft }
    }

    fn is_outdated(&self) -> bool {
        self.store.is_outdated(&self.answers) || self.store.is_outdated(&self.draft)
    }

    fn answer(&mut self, question: usize, choice: usize) -> bool {
        self.work.entry(questions()[question]).or_insert(CardWork::Answered(choice));
        self.save()
    }

    /// Solves the first task, unless the page shows it as solved.
    fn solve(&mut self) {
        self.work.entry(first_task()).or_insert(success());
        self.save();
    }

    fn save(&mut self) -> bool {
        self.store.write(&mut self.answers, &format_work("", &self.work))
    }

    fn type_line(&mut self, line: &str) -> bool {
        let text = format!("{}{line}\n", self.draft.value().unwrap_or_default());
        self.store.write(&mut self.draft, &text)
    }

    /// Returns the draft, followed by its other versions.
    fn texts(&self) -> Vec<String> {
        let mut texts: Vec<_> = self.draft.value().map(String::from).into_iter().collect();
        texts.extend(self.store.versions(self.store.desk(), &draft()));
        texts
    }
}

fn answers() -> StoreKey {
    StoreKey::answers(TASK, Assignment::Free)
}

fn draft() -> StoreKey {
    StoreKey::draft("workbench", "pass")
}

fn cards_with(is_wanted: fn(&Prompt) -> bool) -> Vec<usize> {
    LESSON.with(|lesson| {
        (0..lesson.cards.len()).filter(|it| is_wanted(&lesson.cards[*it].prompt)).collect()
    })
}

fn questions() -> Vec<usize> {
    cards_with(|it| matches!(it, Prompt::Ask(_)))
}

fn first_task() -> usize {
    cards_with(|it| matches!(it, Prompt::Try(_)))[0]
}

fn success() -> CardWork {
    CardWork::Tried(TaskWork { was_reached: true, ..TaskWork::default() })
}

fn about() -> LessonRef {
    LessonRef { id: TASK.into(), sum: "01234567".into(), ..LessonRef::default() }
}

/// Changes the first task, so that it refuses every stored success. The stored work is that of the release `version`.
fn change_task(browser: &Browser, version: &str) {
    for value in browser.values.borrow_mut().0.values_mut() {
        *value = value
            .replace("[task 1, reached]\n", "[task 1, reached]\n[9s set loss 50]\n")
            .replace(env!("CARGO_PKG_VERSION"), version);
    }
}

fn answered(choices: &[(usize, usize)]) -> Work {
    choices
        .iter()
        .map(|(question, choice)| (questions()[*question], CardWork::Answered(*choice)))
        .collect()
}

fn format_work(name: &str, work: &Work) -> String {
    LESSON.with(|lesson| saved_work(name, &about(), lesson, work))
}

fn parse(stored: Option<&str>) -> Work {
    let Some(text) = stored else { return Work::new() };
    let submission = find_in_plain(text).pop().unwrap().unwrap();
    LESSON.with(|lesson| submission.work(lesson).unwrap())
}

#[derive(Clone, Debug)]
enum Deed {
    Answer {
        question: usize,
        choice: usize,
    },
    Solve,
    Type,
    Reload,
    /// The tab gains the focus.
    TakeUp,
    EnterName(&'static str),
    CorrectName(&'static str),
    /// Work arrives from another browser, under this name.
    Import(&'static str),
    /// A new release changes the task. The stored work has this version.
    Release(&'static str),
    /// An attempt to delete work that has a name.
    StartOver,
}

const NAMES: &[&str] = &["", "Zoë", "Zoe\u{308}", "Ben", "ben", "Ada"];

fn arbitrary_deed() -> impl Strategy<Value = Deed> {
    prop_oneof![
        3 => (0..2_usize, 0..3_usize).prop_map(|(question, choice)| Deed::Answer { question, choice }),
        3 => Just(Deed::Type),
        1 => Just(Deed::Reload),
        1 => Just(Deed::TakeUp),
        2 => Just(Deed::Solve),
        2 => select(NAMES).prop_map(Deed::EnterName),
        1 => select(&NAMES[1..]).prop_map(Deed::CorrectName),
        1 => select(NAMES).prop_map(Deed::Import),
        1 => select(["0.4.0", env!("CARGO_PKG_VERSION")].as_slice()).prop_map(Deed::Release),
        1 => Just(Deed::StartOver),
    ]
}

/// The expected work of one person.
#[derive(Clone, Default)]
struct Person {
    /// In lower case. It is empty until they enter one.
    name: String,
    first_answers: BTreeMap<usize, usize>,
    has_solved: bool,
    lines: BTreeSet<String>,
}

fn identity(name: &str) -> String {
    name.to_lowercase().replace("e\u{308}", "ë")
}

/// Returns the index of the person whose work it is after a correction of the name.
fn correct_name(people: &mut [Person], current: usize, name: &str) -> usize {
    let source = people[current].clone();
    let index = people.iter().position(|it| it.name == identity(name)).unwrap_or(current);

    let target = &mut people[index];
    target.name = identity(name);
    target.has_solved |= source.has_solved;
    target.lines.extend(source.lines);
    for (question, choice) in source.first_answers {
        target.first_answers.entry(question).or_insert(choice);
    }
    index
}

/// Returns the index of the person who has entered a name.
fn person_named(people: &mut Vec<Person>, name: &str) -> usize {
    let name = identity(name);
    let find = |name: &str| people.iter().position(|it| it.name == name);
    let index = find(&name).or(find("")).unwrap_or(people.len());
    people.resize_with(people.len().max(index + 1), Person::default);
    people[index].name = name;
    index
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 300, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn tabs_lose_no_first_answer_or_text_and_no_name_sees_another(
        deeds in prop::collection::vec((0..3_usize, arbitrary_deed()), 1..40),
    ) {
        let browser = Browser::default();
        let mut people = vec![Person::default()];
        let mut current = 0;
        let mut tabs = [0; 3].map(|person| (Tab::open(&browser), person, browser.store().desk()));

        for (number, (index, deed)) in deeds.into_iter().enumerate() {
            let (tab, person, desk) = &mut tabs[index];
            let mut reopens = false;
            match deed {
                Deed::Answer { question, choice } => {
                    people[*person].first_answers.entry(question).or_insert(choice);
                    tab.answer(question, choice);
                }
                Deed::Solve => {
                    people[*person].has_solved = true;
                    tab.solve();
                }
                Deed::CorrectName(_) if people[current].name.is_empty() => {}
                Deed::CorrectName(name) => {
                    let before = current;
                    current = correct_name(&mut people, current, name);
                    prop_assert!(tab.store.correct_name(name));
                    if current != before {
                        Tab::open(&browser).save();
                    }
                    reopens = true;
                }
                Deed::Import(name) => {
                    let mut other = Browser::default().tab_of(name);
                    other.answer(2, 1);
                    other.solve();
                    other.type_line(&format!("line {number}"));
                    prop_assert!(tab.store.import(&other.store.export()));

                    let had_name = !people[current].name.is_empty();
                    let owner = if name.is_empty() { current } else { person_named(&mut people, name) };
                    if !had_name {
                        current = owner;
                    }
                    prop_assert_eq!(&identity(&tab.store.name().unwrap_or_default()), &people[current].name);

                    people[owner].first_answers.insert(2, 1);
                    people[owner].has_solved = true;
                    people[owner].lines.insert(format!("line {number}"));
                }
                Deed::Release(version) => {
                    change_task(&browser, version);
                    people.iter_mut().for_each(|it| it.has_solved = false);
                    tabs = [current; 3].map(|person| (Tab::open(&browser), person, browser.store().desk()));
                }
                Deed::Type => {
                    people[*person].lines.insert(format!("line {number}"));
                    tab.type_line(&format!("line {number}"));
                }
                Deed::Reload => reopens = true,
                Deed::TakeUp => {
                    reopens = tab.is_outdated();
                    prop_assert!(reopens || *person == current && tab.work == Tab::open(&browser).work);
                }
                Deed::EnterName(name) => {
                    current = person_named(&mut people, name);
                    tab.store.set_name(name);
                    reopens = true;
                }
                Deed::StartOver if people[*person].name.is_empty() => {}
                Deed::StartOver => tab.store.start_over(*desk, &[answers(), draft()]),
            }
            if reopens {
                tabs[index] = (Tab::open(&browser), current, browser.store().desk());
            }
        }

        for person in &people {
            let tab = browser.tab_of(&person.name);
            let mut expected = answered(&person.first_answers.clone().into_iter().collect::<Vec<_>>());
            expected.extend(person.has_solved.then(|| (first_task(), success())));
            prop_assert_eq!(&tab.work, &expected);

            let lines: BTreeSet<_> = tab.texts().concat().lines().map(String::from).collect();
            prop_assert_eq!(&lines, &person.lines);
        }
    }

    #[test]
    fn damaged_work_is_read_whole_or_refused(cut in any::<prop::sample::Index>(), length in 1..200_usize) {
        let mut tab = Browser::default().tab_of("Ada");
        tab.answer(0, 1);
        tab.type_line("x = 1");
        let mut text = tab.store.export().write().unwrap();
        let start = cut.index(text.len());
        text.replace_range(start..text.len().min(start + length), "");

        if let Ok(Some(work)) = Transfer::read(&text) {
            prop_assert_eq!(work.write(), tab.store.export().write());
        }
    }
}

#[test]
fn an_older_tab_cannot_replace_finished_work() {
    let browser = Browser::default();
    let mut newer = browser.tab_of("Ben");
    let mut older = Tab::open(&browser);
    let task = cards_with(|it| matches!(it, Prompt::Try(_)))[0];
    let attempt = |was_reached| CardWork::Tried(TaskWork { was_reached, ..TaskWork::default() });

    newer.work.insert(task, attempt(true));
    newer.answer(0, 2);
    older.work.insert(task, attempt(false));
    older.answer(0, 0);
    older.answer(1, 1);

    let mut expected = answered(&[(0, 2), (1, 1)]);
    expected.insert(task, attempt(true));
    assert_eq!(Tab::open(&browser).work, expected);
    assert!(older.is_outdated() && newer.is_outdated());
}

#[test]
fn a_success_that_no_longer_replays_is_kept_and_gives_way() {
    let browser = Browser::default();
    let mut tab = browser.tab_of("Ada");
    tab.answer(0, 1);
    tab.solve();
    change_task(&browser, env!("CARGO_PKG_VERSION"));

    let mut tab = Tab::open(&browser);
    assert_eq!((&tab.work, tab.change), (&answered(&[(0, 1)]), Some(Invalidation::Task)));
    tab.save();
    assert_eq!(Tab::open(&browser).change, Some(Invalidation::Task));

    tab.solve();
    let tab = Tab::open(&browser);
    assert_eq!((tab.work.get(&first_task()), tab.change), (Some(&success()), None));
    assert!(tab.store.versions(tab.store.desk(), &answers())[0].contains("set loss 50"));
}

#[test]
fn a_released_success_that_misses_the_goals_is_unfinished() {
    let text = format_work("", &Work::from([(first_task(), success())]));
    let text = text.replace(env!("CARGO_PKG_VERSION"), "0.4.0");
    let tab = Tab::open(&Browser::with(&[("lesson-leader-in-the-minority-work", &text)]));

    let unfinished = Work::from([(first_task(), CardWork::Tried(TaskWork::default()))]);
    assert_eq!((tab.work, tab.change), (unfinished, Some(Invalidation::Task)));
}

#[test]
fn work_with_the_seed_of_another_name_starts_again() {
    let seeded = LessonRef { seed: Some(7), ..about() };
    let text = LESSON.with(|lesson| saved_work("", &seeded, lesson, &answered(&[(0, 1)])));
    let tab = Tab::open(&Browser::with(&[("lesson-leader-in-the-minority-work", &text)]));

    assert_eq!((tab.work, tab.change), (Work::new(), Some(Invalidation::Name)));
    assert_eq!(tab.store.versions(tab.store.desk(), &answers()), [text]);
}

/// A browser passes one tab's writes to the others with a delay, so any write of the open tab could replace an import.
#[test]
fn a_task_that_is_merely_open_writes_nothing() {
    let browser = Browser::default();
    let mut tab = browser.tab_of("Zoë");
    let before = browser.values.borrow().clone();
    assert!(tab.save());
    assert_eq!(*browser.values.borrow(), before);
}

#[test]
fn a_corrected_name_keeps_homework_and_programs() {
    let browser = Browser::default();
    let mut store = browser.tab_of("Ada").store;
    let homework = StoreKey::answers(TASK, Assignment::Homework);
    let program = |name| StoreKey::program("two-phase-commit", Some(name), 0);
    store.add(store.desk(), &homework, &format_work("Ada", &answered(&[(0, 2)])));
    store.add(store.desk(), &program("Ada"), "x = 1");
    assert!(store.correct_name("Ada & Ben"));

    let work_of = |name| {
        let store = browser.tab_of(name).store;
        let get = |key: &StoreKey| store.get(store.desk(), key);
        (parse(get(&homework).as_deref()), get(&program(name)))
    };
    assert_eq!(work_of("Ada"), (Work::new(), None));
    assert_eq!(work_of("Ada & Ben"), (answered(&[(0, 2)]), Some("x = 1".into())));
}

#[test]
fn the_desks_of_two_spellings_are_joined() {
    let browser = Browser::with(&[
        ("learners", "1\nMüller\nMu\u{308}ller"),
        ("lesson-leader-in-the-minority-work", &format_work("", &answered(&[(0, 2)]))),
        ("desk 1 lesson-leader-in-the-minority-work", &format_work("", &answered(&[(1, 0)]))),
    ]);
    assert_eq!(Tab::open(&browser).work, answered(&[(0, 2), (1, 0)]));
}

#[test]
fn the_keys_of_another_application_are_not_adopted() {
    let foreign =
        [("name", "Todo list 3"), ("learners", "Ann\nBob"), ("path", "/a"), ("latest", "token")];
    for value in foreign {
        let browser = Browser::with(&[value]);
        Tab::open(&browser).answer(0, 1);

        let store = browser.store();
        assert!(!store.has_names(), "{value:?}");
        assert!(!format!("{:?}", store.export()).contains(value.1), "{value:?}");
    }
}

#[test]
fn the_name_of_a_released_submission_is_adopted() {
    let text = format_work("", &answered(&[(0, 2)])).replace(env!("CARGO_PKG_VERSION"), "0.4.0");
    let browser = Browser::with(&[("name", "Ada"), ("lesson-leader-in-the-minority-work", &text)]);
    assert_eq!(browser.store().name().as_deref(), Some("Ada"));
}

#[test]
fn the_text_of_the_other_tab_is_kept_as_a_version() {
    let browser = Browser::default();
    let mut first = Tab::open(&browser);
    let mut second = Tab::open(&browser);

    first.type_line("one");
    second.type_line("two");
    second.type_line("three");
    assert_eq!(Tab::open(&browser).texts(), ["two\nthree\n", "one\n"]);

    // The first tab has not read the draft that it would remove.
    first.store.clear(&mut first.draft);
    first.store.discard_version(first.store.desk(), &draft(), "one\n");
    assert_eq!(Tab::open(&browser).texts(), ["two\nthree\n"]);
}

#[test]
fn only_work_without_a_name_can_be_deleted() {
    for (name, left) in [("", 0), ("Ada", 1)] {
        let browser = Browser::default();
        let mut tab = browser.tab_of(name);
        tab.answer(0, 1);
        tab.store.start_over(tab.store.desk(), &[answers()]);
        assert_eq!(Tab::open(&browser).work.len(), left, "{name}");
    }
}

#[test]
fn a_full_storage_is_reported_and_gets_the_work_once_it_has_room() {
    let browser = Browser::default();
    let mut tab = Tab::open(&browser);
    assert!(tab.store.can_store());

    browser.is_full.set(true);
    tab.store.set_name("Ada");
    assert!(!tab.store.can_store() && !tab.answer(0, 1) && tab.store.has_unsaved_work());
    assert_eq!((tab.store.name().as_deref(), tab.is_outdated()), (Some("Ada"), false));

    browser.is_full.set(false);
    assert!(tab.type_line("x = 1"));
    let reloaded = Tab::open(&browser);
    assert_eq!((reloaded.store.name(), reloaded.work), (Some("Ada".into()), answered(&[(0, 1)])));
}

/// The keys are those of 523e26e, which had no homework and one name for each task.
#[test]
fn the_storage_of_one_learner_opens_whole_under_their_name() {
    let answers = format_work("Ada Lovelace", &answered(&[(0, 2)]));
    let free_answers = format_work("", &answered(&[(1, 0)]));
    let old_draft = StoreKey::draft("workbench", "pass");
    let browser = Browser::with(&[
        ("theme", "dark"),
        ("name", "ada lovelace"),
        ("done-slow-or-wrong", "done"),
        ("lesson-leader-in-the-minority", "2"),
        ("lesson-leader-in-the-minority-work", &free_answers),
        ("lesson-leader-in-the-minority-named", &answers),
        ("lesson-two-phase-commit-program-0", "x = 1"),
        ("program workbench as-printed", &format!("{}\nx = 2", checksum("pass"))),
        ("design draft", "users -> web\0users -> we"),
    ]);

    let store = browser.store();
    let get = |key| store.get(store.desk(), &key).unwrap_or_default();
    assert_eq!(store.name().as_deref(), Some("Ada Lovelace"));
    assert_eq!(get(StoreKey::answers(TASK, Assignment::Seeded)), answers);
    assert_eq!(get(StoreKey::answers(TASK, Assignment::Free)), free_answers);
    assert_eq!(
        [get(StoreKey::done("slow-or-wrong")), get(StoreKey::position(TASK, Assignment::Free))],
        ["done", "2"]
    );
    assert_eq!(
        [get(StoreKey::program("two-phase-commit", None, 0)), get(old_draft)],
        ["x = 1", "x = 2"]
    );
    assert_eq!(get(StoreKey::draft("system", "users -> web")), "users -> we");
    assert_eq!(browser.get("theme").as_deref(), Some("dark"));
}

/// The keys are those of f98ab79d, and the drafts those of 2a7ccc9b and 5994bf03.
#[test]
fn work_that_a_release_saved_under_several_names_stays_with_them() {
    let zoe = format_work("Zoë Müller", &answered(&[(0, 2)]));
    let ben = format_work("Ben", &answered(&[(0, 1), (1, 0)]));
    let draft_key = format!("draft workbench {}", checksum("pass"));
    let browser = Browser::with(&[
        ("name", "Ben"),
        ("done-slow-or-wrong", "done"),
        ("lesson-leader-in-the-minority-homework", &ben),
        ("lesson-leader-in-the-minority-homework-step", "3"),
        ("lesson-leader-in-the-minority-homework@zoë müller", &zoe),
        ("lesson-leader-in-the-minority-homework-step@zoë müller", "1"),
        ("lesson-two-phase-commit@zoë müller-program-0", "program of Zoë"),
        ("lesson-two-phase-commit@ben-program-0", "program of Ben"),
        (&format!("{draft_key}@ben"), "draft of Ben"),
        (&draft_key, "draft of anybody"),
    ]);
    assert_eq!(browser.store().name(), None);

    let opened = browser.values.borrow().clone();
    browser.store();
    assert_eq!(*browser.values.borrow(), opened, "the work is moved once");

    let work_of = |name: &str| {
        let Tab { store, draft, .. } = browser.tab_of(name);
        let work = parse(
            store.get(store.desk(), &StoreKey::answers(TASK, Assignment::Homework)).as_deref(),
        );
        let keys = [
            StoreKey::position(TASK, Assignment::Homework),
            StoreKey::program("two-phase-commit", Some(name), 0),
            StoreKey::done("slow-or-wrong"),
        ];

        let values = keys.map(|key| store.get(store.desk(), &key).unwrap_or_default());
        (
            store.name().unwrap(),
            work,
            format!("{} | {}", values.join(" | "), draft.value().unwrap()),
        )
    };
    assert_eq!(
        work_of("ZOË MÜLLER"),
        (
            "Zoë Müller".into(),
            parse(Some(&zoe)),
            "1 | program of Zoë | done | draft of anybody".into()
        )
    );
    assert_eq!(
        work_of("Ben"),
        ("Ben".into(), parse(Some(&ben)), "3 | program of Ben | done | draft of Ben".into())
    );
    assert_eq!(work_of("Ada"), ("Ada".into(), Work::new(), " |  | done | draft of anybody".into()));
}

fn checksum(text: &str) -> String {
    use std::hash::Hasher;

    let mut digest = faultline_sim::Digest::default();
    digest.write(text.as_bytes());
    digest.text()
}

#[test]
fn moved_work_joins_that_of_its_name_and_has_nobody_elses() {
    let school = Browser::with(&[("theme", "dark")]);
    school.tab_of("Ben").type_line("of Ben");
    let mut at_school = school.tab_of("Zoë");
    at_school.answer(0, 2);
    at_school.answer(1, 1);
    at_school.type_line("at school");

    let home = Browser::default();
    let mut at_home = home.tab_of("Zoë");
    at_home.answer(0, 0);
    at_home.type_line("at home");
    home.tab_of("Ada");

    let text = at_school.store.export().write().unwrap();
    let mailed =
        format!("Hello [Zoë],\r\n> {}", text.replace('\n', "\r\n> ").replace(": ", ":\r\n> "));
    assert!(home.store().import(&Transfer::read(&mailed).unwrap().unwrap()));

    let tab = home.tab_of("Zoë");
    assert_eq!(tab.work, answered(&[(0, 0), (1, 1)]));
    assert_eq!(tab.texts(), ["at school\n", "at home\n"]);
    assert_eq!((home.get("theme"), home.tab_of("Ada").texts()), (None, Vec::new()));
}

#[test]
fn an_import_under_another_name_does_not_change_the_learner() {
    let mut team = Browser::default().tab_of("María García & Ben Okafor");
    team.answer(1, 1);

    let browser = Browser::default();
    let mut own = browser.tab_of("María García");
    own.answer(0, 2);
    assert!(browser.store().import(&team.store.export()));

    assert_eq!(own.store.name().as_deref(), Some("María García"));
    assert_eq!(own.store.owner_of(&team.store.export()), team.store.name());
    assert!(!own.is_outdated());
    assert_eq!(Tab::open(&browser).work, answered(&[(0, 2)]));
    assert_eq!(browser.tab_of("María García & Ben Okafor").work, answered(&[(1, 1)]));
}

#[test]
fn a_text_of_an_earlier_release_has_no_work() {
    assert!(
        Transfer::read(include_str!("../../released/5994bf03/progress.txt")).unwrap().is_none()
    );
}
