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

/// Returns whether Sakai puts a file with this path and text into every student's folder, whatever they submit.
pub(crate) fn is_sakai_boilerplate(path: &str, text: &str) -> bool {
    let mut parts = path.rsplit(SEPARATORS);
    let file = parts.next().unwrap_or_default();
    let is_own = ["timestamp.txt", "comments.txt", "feedbackText.html"].contains(&file)
        || file.ends_with("_submissionText.html") && text.trim().is_empty();

    is_own && parts.next().and_then(sakai_name).is_some()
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

    let has_year = |date: &str| date.split(|c: char| !c.is_ascii_digit()).any(|it| it.len() == 4);
    let name = fields[1..].windows(2).find(|pair| has_year(pair[1]))?[0].trim();
    let is_valid = is_number(number) && is_number(assignment) && !name.is_empty();
    is_valid.then_some(Uploader { platform: Platform::Brightspace, name, number })
}

/// Parses `Able, Ann(aable)`.
fn sakai_name(part: &str) -> Option<Uploader<'_>> {
    let (name, number) = part.strip_suffix(')')?.rsplit_once('(')?;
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
