//! Reads the uploader of a file from the name that a learning platform gives it in a bulk download.

const SEPARATORS: [char; 2] = ['/', '\\'];

/// A learning platform. Each numbers its users in its own way, so numbers of different platforms cannot be compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Platform {
    /// The number is a participant's number in one assignment, or a group's id.
    Moodle,
    /// The number is a user's id.
    Canvas,
    /// The number is an internal id, which no class list has.
    Brightspace,
    /// The number is a user's login name, which a class list has as *Student ID*.
    Sakai,
}

/// The student or group that a file name mentions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Uploader<'a> {
    pub platform: Platform,
    /// The name of the student or group. Canvas writes it in lower case and without spaces.
    pub name: &'a str,
    pub number: &'a str,
}

impl<'a> Uploader<'a> {
    /// Parses a path. The outermost name counts, because a student chooses the ones inside it. Any file name may look
    /// like one from Canvas, so that is tried last, and only at the end.
    pub(crate) fn of_path(path: &'a str) -> Option<Uploader<'a>> {
        distinct_names(path).next().or_else(|| canvas_name(path.rsplit(SEPARATORS).next()?))
    }

    /// Returns the uploader with this number in a path that may lead through archives and emails.
    pub(crate) fn with_number(path: &'a str, number: &str) -> Option<Uploader<'a>> {
        let canvas = path.rsplit(SEPARATORS).filter_map(canvas_name);
        distinct_names(path).chain(canvas).find(|it| it.number == number)
    }
}

/// Returns whether Sakai gives every student a file with this path and text, whatever they submit.
pub(crate) fn is_sakai_boilerplate(path: &str, text: &str) -> bool {
    let mut parts = path.rsplit(SEPARATORS);
    let file = parts.next().unwrap_or_default();
    let is_in_own_folder = parts.next().and_then(sakai_name).is_some();
    let own_name = file.split_once(")_").filter(|_| sakai_name(file).is_some()).map(|it| it.1);

    own_name.or(is_in_own_folder.then_some(file)).is_some_and(|name| {
        ["timestamp.txt", "comments.txt", "feedbackText.html"].contains(&name)
            || name.ends_with("submissionText.html") && text.trim().is_empty()
    })
}

/// Returns the paths of the overviews that a platform adds to a download with this upload.
pub(crate) fn overview_paths(path: &str) -> Vec<String> {
    let mut folder = String::new();
    for part in path.split_inclusive(SEPARATORS) {
        let name = part.trim_end_matches(SEPARATORS);
        let files = match distinct_names(name).next().map(|it| it.platform) {
            Some(Platform::Brightspace) => vec!["index.html".into()],
            Some(Platform::Sakai) => vec!["grades.csv".into(), "grades.xls".into()],
            _ => Vec::from_iter(blackboard_receipt(name)),
        };
        if !files.is_empty() {
            return files.into_iter().map(|file| format!("{folder}{file}")).collect();
        }
        folder.push_str(part);
    }
    Vec::new()
}

/// Returns the name of the receipt for `HW1_aable_attempt_2027-01-05-10-30-00_work.txt`.
fn blackboard_receipt(part: &str) -> Option<String> {
    let (student, rest) = part.split_once("_attempt_")?;
    let (time, _) = rest.split_once('_')?;
    let is_time = time.split('-').filter(|it| is_number(it)).count() == 6;
    is_time.then(|| format!("{student}_attempt_{time}.txt"))
}

/// Returns the uploaders in a path whose form only a platform produces, from the outside in.
fn distinct_names(path: &str) -> impl Iterator<Item = Uploader<'_>> {
    let parse = |part| brightspace_name(part).or_else(|| moodle_name(part)).or(sakai_name(part));
    path.split(SEPARATORS).filter_map(parse)
}

/// Parses `101-900 - Ann Able - Jan 5, 2027 1030 AM`, which a file's name may follow. A group may precede the name.
fn brightspace_name(part: &str) -> Option<Uploader<'_>> {
    let fields: Vec<&str> = part.split(" - ").collect();
    let (number, assignment) = fields[0].trim().split_once('-')?;

    let name = fields[1..].windows(2).find(|pair| is_date_and_time(pair[1]))?[0].trim();
    let is_valid = is_number(number) && is_number(assignment) && !name.is_empty();
    is_valid.then_some(Uploader { platform: Platform::Brightspace, name, number })
}

/// Returns whether a text has a year, a day and a time of day, in the order and the language of any locale. The name
/// of a term or a deadline has no time.
fn is_date_and_time(text: &str) -> bool {
    let numbers: Vec<&str> =
        text.split(|c: char| !c.is_ascii_digit()).filter(|it| !it.is_empty()).collect();
    let is_year = |it: &&str| it.len() == 4 && it.starts_with("20");
    let is_date = |date: &[&str]| {
        let is_day = |it: &&str| it.len() <= 2;
        date.iter().filter(|it| is_year(it)).count() == 1
            && date.iter().any(is_day)
            && date.iter().all(|it| is_year(it) || is_day(it))
    };

    match &numbers[..] {
        [date @ .., time] if (3..=4).contains(&time.len()) => is_date(date),
        [date @ .., _, minutes] => minutes.len() == 2 && is_date(date),
        _ => false,
    }
}

/// Parses `Able, Ann(aable)`. In a download without folders, `_` and the file's name follow.
fn sakai_name(part: &str) -> Option<Uploader<'_>> {
    let student = part.split_once(")_").map(|it| it.0).or(part.strip_suffix(')'))?;
    let (name, number) = student.rsplit_once('(')?;
    let is_name = name.contains(", ") && !name.ends_with(' ') && !name.contains(char::is_numeric);
    let is_valid = is_name && !number.is_empty() && !number.contains(' ');
    is_valid.then_some(Uploader { platform: Platform::Sakai, name, number })
}

/// Parses `Ann Able_11_assignsubmission_file`.
fn moodle_name(part: &str) -> Option<Uploader<'_>> {
    let (name, number) = part.split_once("_assignsubmission_")?.0.rsplit_once('_')?;
    is_number(number).then_some(Uploader { platform: Platform::Moodle, name, number })
}

/// Parses `ableann_LATE_11_9001_work.txt` or `ableann_11_text.html`.
fn canvas_name(part: &str) -> Option<Uploader<'_>> {
    let words: Vec<&str> =
        part.split('_').filter(|word| !word.eq_ignore_ascii_case("late")).collect();
    let (name, number) = match words[..] {
        [name, number, "text.html" | "link.html"] => (name, number),
        [name, number, attachment, _, ..] if is_number(attachment) && attachment.len() > 2 => {
            (name, number)
        }
        _ => return None,
    };

    is_number(number).then_some(Uploader { platform: Platform::Canvas, name, number })
}

fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|it| it.is_ascii_digit())
}
