//! Reads saved emails and mailboxes.

use mail_parser::mailbox::mbox::MessageIterator;
use mail_parser::{Message, MessageParser, PartKind};

use super::{Document, DocumentReader, DocumentSource, markup};
use faultline_course::lesson::submission::text::has_submission;

impl DocumentReader {
    /// Returns the documents in an email or a mailbox, or `None` if the file is neither.
    pub(super) fn read_mails(
        &mut self,
        source: &DocumentSource,
        bytes: &[u8],
    ) -> Option<Vec<Document>> {
        if has_mail_headers(bytes) {
            return Some(self.read_mail(source, bytes));
        }

        let first_line_end =
            bytes.strip_prefix(b"From ").and(bytes.iter().position(|it| *it == b'\n'))?;
        has_mail_headers(&bytes[first_line_end + 1..]).then(|| {
            let mails = MessageIterator::new(bytes).flatten().enumerate();
            mails
                .flat_map(|(index, mail)| {
                    let place = format!("{}, mail {}", source.place, index + 1);
                    self.read_mail(&DocumentSource { place, ..source.clone() }, mail.contents())
                })
                .collect()
        })
    }

    /// Returns a single document that combines an email's text and its attachments. If an attachment holds several
    /// documents, those are returned as separate documents instead.
    fn read_mail(&mut self, source: &DocumentSource, bytes: &[u8]) -> Vec<Document> {
        let Some(mail) = MessageParser::default().parse(bytes) else {
            return source.single_document(Err("this email is damaged: save it again".into()));
        };

        let source = with_sender(source, &mail);
        let mut text = String::new();
        let mut problem = None;
        let mut others = Vec::new();
        for part in mail.root().parts() {
            let attached = source.nested(part.attachment_name().unwrap_or("attachment"));
            let mut inside = match (part.kind(), part.text()) {
                (PartKind::Multipart, _) => continue,
                (PartKind::Html, Some(html)) => {
                    source.single_document(Ok(markup::html_text(&html)))
                }
                (_, Some(text)) if part.attachment_name().is_none() => {
                    source.single_document(Ok(text.into()))
                }
                // An attached text has been converted from the charset that the email names.
                (_, Some(text)) => self.read(&attached, text.as_bytes()),
                (_, None) => self.read(&attached, &part.decoded()),
            };

            let is_single = inside.len() == 1;
            match inside.pop_if(|only| is_single && only.source.id == source.id) {
                Some(Document { text: Ok(more), .. }) => text.extend([more.as_str(), "\n"]),
                Some(Document { text: Err(why), .. }) => {
                    problem = Some(format!("its attachment cannot be read: {why}"))
                }
                None => others.extend(inside),
            }
        }

        let mut documents = source
            .single_document(problem.filter(|_| !has_submission(&text)).map_or(Ok(text), Err));
        documents.extend(others);
        documents
    }
}

fn with_sender(source: &DocumentSource, mail: &Message<'_>) -> DocumentSource {
    match mail.from().and_then(|from| from.first()) {
        // Prefer a platform id to an email address.
        Some(sender) if source.id.is_empty() || source.id.contains('@') => DocumentSource {
            place: source.place.clone(),
            id: sender.address().unwrap_or_default().to_lowercase(),
            name: sender.name().unwrap_or_default().into(),
        },
        Some(_) | None => source.clone(),
    }
}

/// Returns whether the lines before the first empty line are email headers (RFC 5322, section 2.2).
fn has_mail_headers(bytes: &[u8]) -> bool {
    let mut is_mail = false;
    for line in bytes.split(|it| *it == b'\n') {
        let name =
            line.iter().position(|it| *it == b':').map(|colon| line[..colon].to_ascii_lowercase());
        match (line, name) {
            ([] | [b'\r'], _) => return is_mail,
            ([b' ' | b'\t', ..], _) => {}
            (_, Some(name))
                if name.iter().all(|it| it.is_ascii_alphanumeric() || b"-_.".contains(it)) =>
            {
                is_mail |= name == b"from" || name.starts_with(b"content-t");
            }
            _ => return false,
        }
    }
    false
}
