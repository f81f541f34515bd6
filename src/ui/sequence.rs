//! Links to the items of the learner's path.

use yew::prelude::*;

use faultline_course::course::{Item, Record};
use faultline_sim::language::translate;
use faultline_sim::tr;

use crate::widgets::Icon;
use crate::widgets::menu::MenuItem;
use crate::{browser, manual, progress, store};

/// Returns whether this build of the page has the item.
pub fn is_available(item: &Item) -> bool {
    !matches!(item, Item::Chapter(_)) || manual::is_available()
}

/// Returns the address and the label of *Next*. After a path's last item, it leads to the front page, which
/// has the ending of a finished path.
fn next(item: Item) -> (String, String) {
    let path = progress::path().through(item);
    if path.ends_after(item, &progress::load()) {
        return (format!("#/course/{}", path.id), tr!("See what you learned").into());
    }

    match path.after(item).next() {
        Some(next @ Item::Task(task)) if next.has_questions() => {
            (next.address(), tr!("Take the lesson ({minutes} min)", minutes = task.minutes))
        }
        Some(next) => (next.address(), tr!("Next: {title}", title = translate(next.title()))),
        None => (format!("#/course/{}", progress::path().id), tr!("The course").into()),
    }
}

pub fn next_link(item: Item, class: &'static str) -> Html {
    let (href, label) = next(item);
    html! { <a {class} {href} rel="next">{ label }</a> }
}

/// Finishes an item and opens the next one. A chapter links here, because a static page does not know the learner's path.
pub fn go_on_from(item: Item) -> Html {
    progress::note(item, true, false);
    // An open front page may outlast this route.
    store::announce_change();
    _ = browser::window().location().replace(&next(item).0);
    html! {}
}

#[derive(Properties, PartialEq)]
pub struct StoryEndProps {
    pub lab: &'static str,
}

/// The button at the end of a story, which is finished once this is shown.
#[component]
pub fn StoryEnd(props: &StoryEndProps) -> Html {
    let story = Item::Story(props.lab);
    use_effect_with(story, |story| progress::note(*story, true, false));
    next_link(story, "button break story-button")
}

/// Renders a lab's sequence as menu items.
pub fn menu_items(lab: &'static str, record: &Record, current: Option<Item>) -> Html {
    let render = |item: Item| {
        menu_item(item, record)
            .with_current(current == Some(item))
            .into_link(&record.address(item)[1..])
    };
    Item::of_lab(lab).map(render).collect()
}

/// Returns an item's entry in a menu, with the learner's progress or else its duration.
pub fn menu_item(item: Item, record: &Record) -> MenuItem {
    let title = translate(item.title());
    let (icon, title) = match item {
        Item::Story(_) => (Icon::Play, tr!("Story")),
        Item::Task(_) if item.has_questions() => (Icon::Book, title),
        Item::Task(_) => (Icon::Flag, title),
        _ => (Icon::Question, title),
    };

    let icon = if record.is_mastered(item) { Icon::Check } else { icon };
    MenuItem::new(icon, title).with_note(progress_note(item, record))
}

/// Returns the learner's progress in an item, or else its duration.
pub fn progress_note(item: Item, record: &Record) -> String {
    if record.is_mastered(item) && item.has_questions() {
        tr!("progress" => "Mastered").into()
    } else if record.is_finished(item) {
        tr!("progress" => "Finished").into()
    } else if record.is_begun(item) {
        tr!("progress" => "Begun").into()
    } else {
        item.minutes().map(|minutes| tr!("{minutes} min")).unwrap_or_default()
    }
}
