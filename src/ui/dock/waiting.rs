//! The dock's controls for the manual network: "Deliver the oldest", and the list of everything that waits.

use yew::prelude::{Callback, Html, MouseEvent, html};

use faultline_play::Session;
use faultline_play::explain::names::labels::message_label;
use faultline_sim::language::translate;
use faultline_sim::manual::WaitingTimer;
use faultline_sim::view::Envelope;
use faultline_sim::{Input, MsgId, Scene, tr, trn};

use crate::browser;
use crate::state::{Edit, Msg, NotifyMsg};
use crate::widgets::{Icon, Menu};

/// Maximum number of listed messages.
const MESSAGES_MAX: usize = 200;

pub struct WaitingControls<'a> {
    pub session: &'a Session,
    pub scene: &'a Scene,
    pub dispatch: Callback<Msg>,
}

/// A message or a timer in the list.
struct Row {
    title: String,
    detail: String,
    actions: Vec<(&'static str, Input)>,
}

impl WaitingControls<'_> {
    pub fn render(&self) -> Html {
        let deliveries: Vec<Input> =
            self.scene.waiting_messages().map(|it| Input::Hurry(it.id)).collect();
        let count = deliveries.len();
        let oldest = deliveries.first().cloned();

        // The button stays enabled without a message, so that it keeps the focus.
        let deliver_oldest = self.dispatch.reform(move |_: MouseEvent| match oldest.clone() {
            Some(input) => Msg::from(Edit::ApplyInputs(vec![input])),
            None => Msg::Notify(NotifyMsg::ShowError(tr!("no message is waiting").into())),
        });
        let may_deliver = self.session.permits(&Input::Hurry(MsgId(1)));
        let messages =
            self.scene.waiting_messages().take(MESSAGES_MAX).map(|it| self.message_row(it));
        let timers = self.scene.waiting_timers().iter().map(|it| self.timer_row(it));

        let heading = match count {
            0 => tr!("No message is waiting").into(),
            1..=MESSAGES_MAX => tr!("Messages, oldest first").into(),
            _ => trn!(
                count,
                "The oldest {shown} of {count} message",
                "The oldest {shown} of {count} messages",
                shown = MESSAGES_MAX
            ),
        };

        html! {
            <>
                if may_deliver {
                    <button
                        type="button"
                        class="button deliver-oldest"
                        aria-disabled={(count == 0).to_string()}
                        onclick={deliver_oldest}
                    >
                        { Icon::Mail.html() }<span>{ tr!("Deliver the oldest") }</span>
                    </button>
                }
                <Menu
                    class="waiting-menu up"
                    name={tr!("Waiting messages and timers")}
                    label={html! { <>{ Icon::Clock.html() }{ tr!("Waiting") }</> }}
                >
                    <div class="waiting-list" tabindex="-1" role="group" aria-label={tr!("Messages and timers")}>
                        <div class="waiting-heading">
                            <p class="eyebrow">{ heading }</p>
                            if may_deliver && (2..=MESSAGES_MAX).contains(&count) {
                                <button type="button" class="button small" onclick={self.on_move(deliveries, true)}>
                                    { tr!("Deliver all") }
                                </button>
                            }
                        </div>
                        { self.render_rows(messages.collect()) }
                        <p class="eyebrow">
                            {
                                if self.scene.waiting_timers().is_empty() {
                                    tr!("No timer is waiting")
                                } else {
                                    tr!("Timers")
                                }
                            }
                        </p>
                        { self.render_rows(timers.collect()) }
                    </div>
                </Menu>
            </>
        }
    }

    fn message_row(&self, message: &Envelope) -> Row {
        let lab = self.session.lab();
        let Envelope { id, kind, text, .. } = message;
        let from = lab.node_name(message.from);
        let to = lab.node_in_sentence(message.to);
        Row {
            title: tr!("{from} to {to}: {label}", label = message_label(message).text),
            detail: format!("{kind} {text}"),
            actions: vec![
                (tr!("Deliver"), Input::Hurry(*id)),
                (tr!("action on a message" => "Drop"), Input::Drop(*id)),
                (tr!("action on a message" => "Duplicate"), Input::Duplicate(*id)),
            ],
        }
    }

    fn timer_row(&self, timer: &WaitingTimer) -> Row {
        let node = self.session.lab().node_name(timer.node);
        let name = faultline_play::explain::names::words::timer_name(&timer.name);
        let title =
            tr!("{label}: {value}", label = node, value = timer.label.map_or(&*name, translate));
        Row {
            title,
            detail: String::new(),
            actions: vec![(tr!("action on a timer" => "Fire"), timer.fire())],
        }
    }

    /// Rows are keyed by position, so that the focus passes to the next row when one is removed.
    fn render_rows(&self, rows: Vec<Row>) -> Html {
        let count = rows.len();
        let row = |(index, Row { title, detail, mut actions }): (usize, Row)| {
            actions.retain(|(_, input)| self.session.permits(input));
            let buttons = actions.into_iter().map(|(verb, input)| html! {
                <button type="button" class="button small" aria-label={tr!(
                    "{label}: {value}", label = verb, value = format!("{title} {detail}").trim_end()
                )}
                    onclick={self.on_move(vec![input], index + 1 == count)}>{ verb }</button>
            });
            html! {
                <li key={index}>
                    <p>{ title.clone() }<small lang="en">{ detail.clone() }</small></p><div>{ for buttons }</div>
                </li>
            }
        };

        html! { <ul>{ for rows.into_iter().enumerate().map(row) }</ul> }
    }

    /// A button that `may_vanish` first hands the focus to the list, which would close if the focus left it.
    fn on_move(&self, inputs: Vec<Input>, may_vanish: bool) -> Callback<MouseEvent> {
        self.dispatch.reform(move |_| {
            if may_vanish {
                browser::focus(".waiting-list");
            }
            Msg::from(Edit::ApplyInputs(inputs.clone()))
        })
    }
}
