//! The caption next to a node on the ring: at most two lines, shortened to fit the available space.

use faultline_kit::Lab;
use faultline_play::explain::names::labels::{has_name, note_with_names};
use faultline_play::explain::names::words::{SceneExt, cropped, describe_field};
use faultline_play::explain::narrate::capitalized_unless_name;
use faultline_sim::language::translate;
use faultline_sim::view::{DeliveryOutcome, SceneNode};
use faultline_sim::{Condition, Look, NodeCaption, Scene, Value, language, tr};

use crate::card::{DataMiniature, NodeCard};
use crate::ring::{Detail, Point, Ring, Seat, Side};
use faultline_picture::{Anchor, Paint, text_metrics};

/// The size to which a translated caption may shrink.
const FONT_SIZE_MIN: f64 = 12.0;

/// One positioned line of a caption.
#[derive(Clone, Debug, PartialEq)]
pub struct CaptionLine {
    /// The text, already shortened to fit.
    pub text: String,
    /// The anchor point, on the baseline.
    pub at: Point,
    /// The horizontal alignment of the text relative to `at`.
    pub anchor: Anchor,
    /// The font size in pixels.
    pub size: f64,
    /// Whether this is the first line, which is bold.
    pub is_title: bool,
    /// The colour of the text.
    pub paint: Paint,
}

/// Returns the lines of a node's caption: first its role or condition, then a detail such as the leader it follows or a
/// fault that it has.
pub fn caption(scene: &Scene, ring: &Ring, node: &SceneNode, seat: &Seat) -> Vec<CaptionLine> {
    caption_with_names(&Lab::EMPTY, scene, ring, node, seat)
}

/// Like [`caption`], but the first line has the node's [display name](Lab::node_name), if it has one and there is room.
pub fn caption_with_names(
    lab: &Lab,
    scene: &Scene,
    ring: &Ring,
    node: &SceneNode,
    seat: &Seat,
) -> Vec<CaptionLine> {
    let card = NodeCard::new(scene, node);
    let sizes: &[(f64, f64)] = match ring.detail {
        Detail::Full => &[(16.0, 16.0), (15.0, 37.0)],
        Detail::Belief => &[(14.0, 14.0), (13.0, 31.0)],
        Detail::Words => &[(13.0, 13.0)],
        Detail::Bare => &[(12.0, 12.0)],
        Detail::Dots => &[],
    };

    let room = &seat.card;
    let (x, anchor) = match room.side {
        Side::Left => (room.left + room.width, Anchor::End),
        Side::Right => (room.left, Anchor::Start),
        Side::Above | Side::Below => (room.left + room.width / 2.0, Anchor::Middle),
    };

    let mut title = title_alternatives(node, &card);
    let mut detail = detail_alternatives(scene, node, &card);
    title.0.splice(..0, named_titles(lab, node, &card));

    // The discs show ids, so a detail that has no room for a name can still refer to a node.
    if let Some(longest) = detail.0.first() {
        detail.0.insert(0, note_with_names(lab, longest));
    }

    // English texts have short forms instead of smaller letters, but a role and a term should both fit on one line.
    let has_one_line = sizes.len() == 1;
    let may_shrink = language::current().is_some() || has_one_line && term_label(node).is_some();
    if let Some(term) = term_label(node) {
        if !has_one_line && detail.0.first().is_some_and(|it| it.contains(&term)) {
            detail.0.push(term);
        } else {
            let both = tr!("{items}, {item}", items = title.0[0], item = term);
            title.0 = vec![both, term];
        }
    } else if has_one_line
        && !has_name(lab, node.id)
        && let Some(caption) = &node.caption
    {
        title = only_line_alternatives(node, caption);
    }

    let lines = [title, detail].into_iter().zip(sizes).enumerate();
    lines
        .filter_map(|(index, ((forms, paint), (size, base)))| {
            let size = size * ring.unit;
            let is_title = index == 0;
            let least = if may_shrink { FONT_SIZE_MIN * ring.unit } else { size };
            let size = fitting_size(&forms, (size, least), is_title, room.width);
            let text = first_that_fits(&forms, size, is_title, room.width)?;
            let at = Point { x, y: room.top + base * ring.unit };
            Some(CaptionLine { text, at, anchor, size, is_title, paint })
        })
        .collect()
}

/// Returns the term of a leader or a candidate, which the ring shows at every size.
pub(crate) fn term_label(node: &SceneNode) -> Option<String> {
    let has_term = node.view.badge == "term"
        && node.condition != Condition::Down
        && matches!(node.view.look, Look::Leader | Look::Candidate);
    if has_term { badge_text(node) } else { None }
}

/// Returns the term of a follower, whose caption has no room for it.
pub(crate) fn follower_term(node: &SceneNode) -> Option<&Value> {
    let has_term = node.view.badge == "term"
        && node.condition != Condition::Down
        && node.view.look == Look::Follower;
    node.view.fields.iter().find(|field| has_term && field.name == "term").map(|field| &field.value)
}

/// Returns the texts for a caption of one line. The node's shape shows its role, so the line is for the lab's caption.
fn only_line_alternatives(node: &SceneNode, caption: &NodeCaption) -> (Vec<String>, Paint) {
    let paint = caption_paint(caption, Paint::Ink);
    if node.view.look != Look::Client {
        return (vec![caption.text.clone(), caption.short.clone()], paint);
    }

    let named = tr!("{label}: {value}", label = node.id, value = caption.short);
    (vec![named, node.id.to_string()], paint)
}

/// Returns the font size for the first alternative that can be shrunk to fit.
fn fitting_size(
    alternatives: &[String],
    (size, least): (f64, f64),
    is_bold: bool,
    max_width: f64,
) -> f64 {
    let largest = |text: &String| (max_width / text_metrics::width(text, 1.001, is_bold)).floor();
    alternatives.iter().map(largest).find(|it| *it >= least).unwrap_or(least).min(size)
}

/// Offers one word in place of a text, but only in English: other languages order their words differently.
fn with_english_abbreviation(text: String, word: String) -> Vec<String> {
    if language::current().is_none() { vec![text, word] } else { vec![text] }
}

/// Returns the first alternative that fits into `max_width`. If none fits, returns the last alternative, cropped to
/// fit.
fn first_that_fits(
    alternatives: &[String],
    size: f64,
    is_bold: bool,
    max_width: f64,
) -> Option<String> {
    let last = alternatives.last().filter(|last| !last.is_empty())?;
    let shortened = (2..last.chars().count()).rev().map(|count| cropped(last, count));
    alternatives
        .iter()
        .cloned()
        .chain(shortened)
        .find(|text| text_metrics::width(text, size, is_bold) <= max_width)
}

/// Returns whether a node is a client of a job that the leader runs, such as the lock service. The role of such a
/// client is its current activity, such as "holds lock".
fn is_job_client(node: &SceneNode) -> bool {
    node.view.look == Look::Client && node.id.letter() == 'w'
}

/// Returns the titles that contain the node's display name, the longest first.
fn named_titles(lab: &Lab, node: &SceneNode, card: &NodeCard) -> Vec<String> {
    let name = lab.node_name(node.id);
    match (node.condition, node.view.look) {
        _ if !has_name(lab, node.id) => Vec::new(),
        (Condition::Down, _) => vec![tr!("{name}: down")],
        (Condition::Paused, _) => vec![tr!("{name}: paused")],
        (Condition::Up, Look::Leader | Look::Candidate)
            if !name.eq_ignore_ascii_case(&card.role) =>
        {
            vec![tr!("{label}: {value}", label = name, value = card.role), name]
        }
        (Condition::Up, _) => vec![name],
    }
}

fn title_alternatives(node: &SceneNode, card: &NodeCard) -> (Vec<String>, Paint) {
    let id = node.id;
    match (node.condition, node.view.look) {
        (Condition::Down, _) => (vec![tr!("{id} is down"), tr!("{id} down")], Paint::BadInk),
        (Condition::Paused, _) => {
            (vec![tr!("{id} is paused"), tr!("Paused").into()], Paint::BadInk)
        }
        (Condition::Up, _) if is_job_client(node) => {
            (vec![tr!("Client {id}"), id.to_string()], Paint::Ink)
        }
        (Condition::Up, Look::Client) => (
            vec![format!("{} {id}", capitalized_unless_name(&card.role)), id.to_string()],
            Paint::Ink,
        ),
        (Condition::Up, look) => {
            let paint = match look {
                Look::Leader => Paint::Blue,
                Look::Candidate => Paint::DoubtInk,
                _ => Paint::Ink,
            };
            let last_word = card.role.rsplit(' ').next().unwrap_or_default();
            (
                with_english_abbreviation(
                    capitalized_unless_name(&card.role),
                    capitalized_unless_name(last_word),
                ),
                paint,
            )
        }
    }
}

/// Returns whether the ring marks a node as suspected. A suspicion can long outlast its cause, so the lab's own caption
/// or a follower's leader takes its place. Marking only the monitor's other suspects would single them out.
pub fn shows_suspicion(scene: &Scene, node: &SceneNode) -> bool {
    let shows_leader = |node: &SceneNode| {
        node.condition != Condition::Down
            && node.view.look == Look::Follower
            && node.beliefs.first().is_some_and(|it| it.about == "leader")
    };
    let mut monitors = scene.suspected_by(node.id).into_iter().filter_map(|id| scene.node(id));
    node.condition != Condition::Down
        && node.caption.is_none()
        && monitors.any(|it| !it.suspects.iter().filter_map(|id| scene.node(*id)).any(shows_leader))
}

fn detail_alternatives(scene: &Scene, node: &SceneNode, card: &NodeCard) -> (Vec<String>, Paint) {
    let soft = |text: String| (vec![text], Paint::Soft);
    let has_backlog = || {
        scene
            .messages
            .iter()
            .any(|it| it.message.to == node.id && it.fate == DeliveryOutcome::Waiting)
    };

    match node.condition {
        Condition::Down if node.view.look == Look::Leader => {
            // Another leader may have been in office at the same time, or since.
            let has_rival = scene.nodes.iter().any(|it| {
                it.id != node.id
                    && (it.view.look == Look::Leader || it.condition == Condition::Down)
            });
            let text = if has_rival { tr!("was a leader") } else { tr!("was the leader") };
            return soft(text.into());
        }
        Condition::Down => return soft(String::new()),
        Condition::Paused if node.view.look == Look::Client && !is_job_client(node) => {
            return soft(String::new());
        }
        Condition::Paused if has_backlog() && node.view.look != Look::Client => {
            return (vec![tr!("has a backlog").into(), tr!("backlog").into()], Paint::Soft);
        }
        Condition::Paused | Condition::Up => {}
    }

    let is_suspicion = shows_suspicion(scene, node);
    let skips_suspicion = !is_suspicion && !scene.suspected_by(node.id).is_empty();
    if let Some(state) = card.states.get(usize::from(skips_suspicion)) {
        let first_word = state.split([' ', ',']).next().unwrap_or_default();
        let forms = if is_suspicion {
            vec![state.clone(), tr!("suspected").into()]
        } else {
            with_english_abbreviation(state.clone(), first_word.into())
        };
        return (forms, Paint::BadInk);
    }

    if is_job_client(node) {
        return soft(card.role.clone());
    }
    if let Some(caption) = &node.caption {
        let paint = caption_paint(caption, Paint::Soft);
        return (vec![caption.text.clone(), caption.short.clone()], paint);
    }

    match (&card.crown, &card.strip) {
        (Some(belief), _) if belief.about == "leader" && node.view.look != Look::Leader => {
            let knows_none = node.beliefs.first().is_some_and(|it| it.believes == Value::None);
            match (belief.believes.as_str(), belief.right) {
                _ if knows_none => soft(tr!("no leader").into()),
                (leader, true) => soft(tr!("follows {leader}")),
                (leader, false) => (vec![tr!("follows {leader}")], Paint::BadInk),
            }
        }
        (Some(belief), _) if !belief.right && belief.about != "leader" => (
            vec![
                tr!("wrong about {subject}", subject = translate(belief.about)),
                tr!("mistaken").into(),
            ],
            Paint::BadInk,
        ),
        (_, DataMiniature::Level { percent, .. }) => soft(tr!("{percent} % full")),
        (_, DataMiniature::State(state)) => soft(translate(state).into()),
        _ => soft(badge_text(node).unwrap_or_default()),
    }
}

/// Returns the name and the value of the field that a node shows as its badge.
fn badge_text(node: &SceneNode) -> Option<String> {
    let value = &node.view.fields.iter().find(|field| field.name == node.view.badge)?.value;
    Some(match node.view.badge {
        // The caption's title already says so.
        "leader" if value.to_string() == node.id.to_string() => return None,
        "leader" => tr!("leader {node}", node = value),
        "term" => tr!("term {term}", term = value),
        "round" => tr!("round {round}", round = value),
        "promised" => tr!("promised {ballot}", ballot = value),
        // Translators: the number of a client's requests that got an answer.
        "answered" => tr!("answered {count}", count = value),
        name => describe_field(name, value),
    })
}

/// Returns the colour of a caption, which is `usual` unless the node has trouble or waits.
fn caption_paint(caption: &faultline_sim::NodeCaption, usual: Paint) -> Paint {
    match (caption.is_trouble, caption.is_waiting) {
        (true, _) => Paint::BadInk,
        (false, true) => Paint::DoubtInk,
        (false, false) => usual,
    }
}
