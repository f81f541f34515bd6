//! Reads the uploader of a file from the name that Moodle or Canvas gives it in a bulk download.

/// A learning platform. Each numbers its users in its own way, so numbers of different platforms cannot be compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Platform {
    /// The number is a participant's number in one assignment, or a group's id.
    Moodle,
    /// The number is a user's id.
    Canvas,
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
    /// Parses a path: a Moodle name anywhere in it, or else a Canvas name at its end.
    pub fn of_path(path: &'a str) -> Option<Uploader<'a>> {
        let mut parts = path.split(['/', '\\']);
        parts.clone().find_map(moodle_name).or_else(|| canvas_name(parts.next_back()?))
    }

    /// Returns the uploader with this number in a path that may lead through archives and emails.
    pub fn with_number(path: &'a str, number: &str) -> Option<Uploader<'a>> {
        let parts = path.split(['/', '\\']);
        let moodle = parts.clone().filter_map(moodle_name);
        moodle.chain(parts.rev().filter_map(canvas_name)).find(|it| it.number == number)
    }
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
