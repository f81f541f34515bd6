//! Faultline's web page, built with Yew. It renders a session and turns the user's input into actions.
//!
//! The crate depends on no lab. A binary lists its labs with [`page!`] and is compiled for `wasm32-unknown-unknown`:
//!
//! ```text
//! faultline_ui::page!(
//!     include_str!("../docs/lessons.md");
//!     request: faultline_request::LAB,
//!     raft: faultline_raft::LAB,
//! );
//! ```
//!
//! # Modules
//!
//! | module | purpose |
//! |---|---|
//! | `app.rs`, `route.rs` | the root component and routing |
//! | `home/` | the front page: a live cluster and the course |
//! | `prerender.rs` | the front page and each lab's first view as static HTML |
//! | `store/`, `progress.rs`, `last_text.rs` | the learner's stored work: drafts, progress, and each lab's last text |
//! | `glossary.rs` | the glossary page |
//! | `player/` | shows one to four runs, and performs the effects of their controller |
//! | `stage/` | the ring of nodes, links and messages |
//! | `pictures/` | lab-specific stages, and charts |
//! | `diagram.rs` | the message diagram, in sequence or to scale |
//! | `bar/` | the top bar and its menus |
//! | `dock/` | the actions and settings below the stage |
//! | `timeline/` | the playback controls, the lamps, and the track with its lanes and markers |
//! | `panels/` | inspector, rules, log, causes, script |
//! | `widgets/`, `collapsible.rs` | shared widgets: icons, menus, dialogs, tables, a collapsible section |
//! | `program.rs` | the editor for learners' programs |
//! | `design/` | the editor for a system's design |
//! | `lesson/` | lessons, submissions and grading |
//! | `teach/` | pages for teachers: the course plan, notes and worksheets |
//! | `seeds.rs` | runs one script with many seeds |
//! | `fault_search/` | searches for a failing run |
//! | `jobs/`, `worker.rs` | long computations: the page's side, and the Web Worker's |
//! | `share.rs` | exports a run as a link, a frame, an image or a file |
//! | `import.rs` | opens a dropped or pasted run |
//! | `embed.rs` | the page inside an iframe |
//! | `host.rs` | what a frame or a lesson adds to the player's page |
//! | `keys.rs`, `keyboard_nav.rs` | the keyboard map, and keyboard navigation on the stage |
//! | `highlight.rs` | highlights an event in all views at once |
//! | `state/` | the player's messages and shared view state |
//! | `language/`, `link_language.rs` | the choice of language, its catalogue, and previews of PO files |
//! | `settings.rs` | user preferences |
//! | `chunk.rs`, `labs.rs` | code splitting; each lab is a chunk |
//! | `browser.rs`, `files.rs` | wrappers for browser APIs; reading and saving files |
//! | `crash_report.rs` | the screen shown after a panic |
//! | `diagnostics.rs`, `fuzz.rs` | benchmarks, the self-test and the UI fuzzer |
//!
//! # Rendering
//!
//! `Player` holds a `Controller` from `faultline-controller`, which owns the runs. Its children are function components whose properties hold `Shared` data and one `dispatch`
//! callback, so they render only when the simulation or the user changes something. Between two events,
//! `stage::Painter` animates the screen by setting attributes directly.
//!
//! The Content Security Policy forbids inline styles. To position an element, set an SVG attribute or the `style`
//! property (`~style`), never the `style` attribute.

mod allowed;
mod app;
mod bar;
mod browser;
mod causes;
#[doc(hidden)]
pub mod chunk;
mod collapsible;
mod crash_report;
mod design;
mod diagnostics;
mod diagram;
mod dock;
mod embed;
mod fault_search;
mod files;
mod focus;
mod fuzz;
mod glossary;
mod highlight;
mod home;
mod host;
mod import;
mod jobs;
mod keyboard_nav;
mod keys;
pub mod labs;
mod language;
mod last_text;
mod lesson;
mod link_language;
mod link_targets;
mod manual;
mod number;
mod order_search;
mod panels;
mod pictures;
mod player;
#[cfg(feature = "prerender")]
pub mod prerender;
mod program;
mod progress;
mod remote;
mod route;
mod scroll_memory;
mod seeds;
mod sequence;
mod settings;
mod share;
mod stage;
mod state;
mod store;
mod teach;
mod text;
mod timeline;
mod widgets;
mod worker;

#[doc(hidden)]
pub use faultline_kit as kit;

/// Mounts the page or, in a Web Worker, waits for tasks. Call it through [`page!`].
pub fn start(labs: &'static [labs::LabChunk], lesson_guide: &'static str) {
    labs::register(labs);
    if web_sys::window().is_none() {
        return worker::serve();
    }
    crash_report::install_panic_hook();
    teach::register_guide(lesson_guide);
    app::mount();
}

/// Defines the `main` function and the catalogue of a page with these labs.
///
/// `page!(GUIDE; raft: faultline_raft::LAB, …)`: `GUIDE` is the text of `docs/lessons.md`, and each name must be the
/// id of its lab.
#[macro_export]
macro_rules! page {
    ($guide:expr; $($id:ident: $lab:path),+ $(,)?) => {
        $crate::kit::register_catalogue!($crate::kit::catalogue!($($lab),+; loaded: $crate::labs::loaded_labs));

        fn main() {
            static LABS: [$crate::labs::LabChunk; [$(stringify!($id)),+].len()] = [$(
                $crate::chunk::Chunk::new($crate::fetch!(&'static $crate::kit::Lab = &$lab, in $id))
            ),+];
            $crate::start(&LABS, $guide);
        }
    };
}
