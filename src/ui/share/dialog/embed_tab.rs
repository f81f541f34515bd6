//! The Embed tab: a frame's options, the code to paste and the course package.

use faultline_play::script::values;
use faultline_play::share::embed::generators::{GENERATORS, block_text};
use faultline_play::share::embed::options::{Action, Part, Theme};
use faultline_play::share::embed::{Frame, SNIPPETS, Ui};
use faultline_play::share::link::Link;
use faultline_sim::tr;
use yew::prelude::{Context, Event, Html, InputEvent, html};

use super::{DEFAULT_FRAME_HEIGHT, ShareDialog, ShareMsg};
use crate::browser;
use crate::language::with_chosen_language;
use crate::share::widgets::{copy_button, length_notice, render_readonly_text, with_url};
use crate::share::{ShareData, file};
use crate::state::Copied;

impl ShareDialog {
    pub(super) fn render_embed_tab(&self, ctx: &Context<ShareDialog>, share: &ShareData) -> Html {
        let link = self.chosen_link(share);
        let mut hash = format!("/embed{}", link.share_route());
        for (name, value) in self.embed.query() {
            hash.push_str(&format!("&{name}={}", browser::percent_encode(&value)));
        }

        let hash = with_chosen_language(&hash);
        let generator =
            self.snippet_index.checked_sub(SNIPPETS.len()).map(|index| &GENERATORS[index]);
        let block = block_text(&link, &self.embed, self.is_figure);
        let route = if generator.is_some() || self.is_figure {
            with_chosen_language(&format!(
                "/embed/block?text={}%0A",
                browser::percent_encode(&block)
            ))
        } else {
            hash.clone()
        };
        let preview = format!("#{route}");

        let render_code = |how: &'static str, setup: Html, code: String, length: Html, copied| {
            html! {
                <>
                    <p class="soft small" lang="en">{ how }</p>
                    { setup }
                    { render_readonly_text(tr!("Code to paste"), &code) }
                    { length }
                    <div class="row">{ copy_button(share, code, copied) }</div>
                </>
            }
        };
        let code = match generator {
            Some(generator) => with_url(browser::page_url("embed.js"), |url| {
                let setup = render_readonly_text(tr!("Set-up"), &generator.setup(&url));
                render_code(generator.how, setup, generator.wrap(&block), html! {}, Copied::Code)
            }),
            None => with_url(browser::page_url(&preview), |url| {
                let snippet = &SNIPPETS[self.snippet_index];
                let length = length_notice(&url);
                let frame = Frame { url, title: share.title.clone(), height: self.height() };
                render_code(snippet.how, html! {}, (snippet.write)(&frame), length, Copied::Frame)
            }),
        };

        let figure =
            ctx.link().callback(|event: Event| ShareMsg::Figure(browser::is_checked(&event)));
        let height = ctx
            .link()
            .callback(|event: InputEvent| ShareMsg::Height(browser::target_value(&event)));

        let lock = ctx.link().callback(|event: Event| ShareMsg::Lock(browser::is_checked(&event)));
        html! {
            <>
                <div class="share-options">
                    { render_select(
                        ctx, tr!("How much of the page"), (Ui::ALL, ui_label), self.embed.ui, ShareMsg::Ui
                    ) }
                    { render_select(ctx, tr!("Colours"), (Theme::ALL, theme_label), self.embed.theme, ShareMsg::Theme) }
                    <label class="field"><span>{ tr!("Height in pixels") }</span>
                        <input
                            type="text"
                            inputmode="numeric"
                            class="number"
                            value={self.height.clone()}
                            oninput={height}
                        />
                    </label>
                </div>
                { checkboxes(ctx, tr!("Parts"), (Part::ALL, part_label), &self.embed.panels, ShareMsg::TogglePanel) }
                { checkboxes(
                    ctx,
                    tr!("Allowed actions"),
                    (Action::ALL, action_label),
                    &self.embed.actions,
                    ShareMsg::ToggleAction
                ) }
                <label class="check">
                    <input type="checkbox" checked={self.embed.lock} onchange={lock} />{ tr!("View only") }
                </label>
                <label class="check">
                    <input type="checkbox" checked={self.is_figure} onchange={figure} />
                    { tr!("Only the picture, in a loop") }
                </label>
                { self.platform_menu(ctx) }
                { code }
                { self.render_exercise_form(ctx, share, link, hash) }
                <iframe class="share-preview" title={tr!("Preview")} src={preview} loading="lazy" />
            </>
        }
    }

    /// Returns the frame's height in pixels: the typed value, clamped to the allowed range.
    fn height(&self) -> u32 {
        let typed = values::whole(&self.height).ok().and_then(|height| u32::try_from(height).ok());
        typed.unwrap_or(DEFAULT_FRAME_HEIGHT).clamp(480, 2_000)
    }

    /// Renders the form that exports the frame as a course package, with a title and a task.
    fn render_exercise_form(
        &self,
        ctx: &Context<ShareDialog>,
        share: &ShareData,
        link: Link,
        hash: String,
    ) -> Html {
        let title = self.title.clone().unwrap_or_else(|| share.title.clone());
        let task = self.task.clone();
        let set_title =
            ctx.link().callback(|event: InputEvent| ShareMsg::Title(browser::target_value(&event)));

        let set_task =
            ctx.link().callback(|event: InputEvent| ShareMsg::Task(browser::target_value(&event)));
        html! {
            <fieldset class="stack">
                <legend>{ tr!("In a course") }</legend>
                <label class="field"><span>{ tr!("Title") }</span>
                    <input placeholder={share.title.clone()} value={self.title.clone()} oninput={set_title} />
                </label>
                <label class="field"><span>{ tr!("Task for the learner") }</span>
                    <input value={task.clone()} oninput={set_task} />
                </label>
                <div class="row">
                    { file::render_package_button(share, file::Exercise { title, task, link, hash }) }
                </div>
            </fieldset>
        }
    }

    fn platform_menu(&self, ctx: &Context<ShareDialog>) -> Html {
        let onchange = ctx.link().callback(|event: Event| {
            ShareMsg::SetPlatform(browser::target_value(&event).parse().unwrap_or_default())
        });
        let names = SNIPPETS.iter().map(|it| it.place).chain(GENERATORS.iter().map(|it| it.name));
        html! {
            <label class="field"><span>{ tr!("Paste into") }</span>
                <select {onchange}>
                    { for names.enumerate().map(|(index, name)| html! {
                        <option lang="en" value={index.to_string()} selected={index == self.snippet_index}>
                            { name }
                        </option>
                    }) }
                </select>
            </label>
        }
    }
}

/// An option's values with their URL keywords, and the function that returns their labels.
type LabelledChoices<T> = (&'static [(T, &'static str)], fn(T) -> &'static str);

fn ui_label(ui: Ui) -> &'static str {
    match ui {
        Ui::Std => tr!("Standard"),
        Ui::Full => tr!("Everything"),
        Ui::Min => tr!("Stage and controls"),
        Ui::None => tr!("Stage only"),
    }
}

pub(super) fn theme_label(theme: Theme) -> &'static str {
    match theme {
        Theme::Auto => tr!("System default"),
        Theme::Light => tr!("Light"),
        Theme::Dark => tr!("Dark"),
        Theme::Projector => tr!("Projector"),
        Theme::Contrast => tr!("High contrast"),
    }
}

fn part_label(part: Part) -> &'static str {
    match part {
        Part::Stage => tr!("Stage"),
        Part::Space => tr!("Message diagram"),
        Part::Strip => tr!("Lanes"),
        Part::Rules => tr!("Rules"),
        Part::State => tr!("State"),
        Part::Log => tr!("Events"),
        Part::Metrics => tr!("Charts"),
    }
}

fn action_label(action: Action) -> &'static str {
    match action {
        Action::Kill => tr!("Nodes"),
        Action::Cut => tr!("Links"),
        Action::Partition => tr!("Partitions"),
        Action::Message => tr!("Messages and timers"),
        Action::Load => tr!("Requests and parameters"),
    }
}

fn render_select<T: Copy + PartialEq + 'static>(
    ctx: &Context<ShareDialog>,
    name: &'static str,
    (all, words): LabelledChoices<T>,
    chosen: T,
    msg: fn(usize) -> ShareMsg,
) -> Html {
    let onchange = ctx.link().callback(move |event: Event| {
        msg(browser::target_value(&event).parse().unwrap_or_default())
    });
    html! {
        <label class="field"><span>{ name }</span>
            <select {onchange}>
                { for all.iter().enumerate().map(|(index, (value, _))| html! {
                    <option value={index.to_string()} selected={*value == chosen}>{ words(*value) }</option>
                }) }
            </select>
        </label>
    }
}

fn checkboxes<T: Copy + PartialEq + 'static>(
    ctx: &Context<ShareDialog>,
    name: &'static str,
    (all, words): LabelledChoices<T>,
    chosen: &[T],
    msg: fn(usize, bool) -> ShareMsg,
) -> Html {
    html! {
        <fieldset class="row">
            <legend>{ name }</legend>
            <>{ for all.iter().enumerate().map(|(index, (value, _))| {
                let onchange = ctx.link().callback(move |event: Event| msg(index, browser::is_checked(&event)));
                html! {
                    <label class="check">
                        <input type="checkbox" checked={chosen.contains(value)} {onchange} />{ words(*value) }
                    </label>
                }
            }) }</>
        </fieldset>
    }
}
