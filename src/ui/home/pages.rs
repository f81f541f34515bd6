//! Text pages: keyboard help, "About", and the error page for broken links.

use yew::prelude::{Callback, Html, html};

use faultline_kit::catalogue;
use faultline_sim::language::translate;
use faultline_sim::tr;

use crate::route::lab_hash;
use crate::settings::Settings;
use crate::widgets::Help;

use super::licences::Licences;
use super::offline::OfflineCopy;

pub fn keys((settings, set_settings): (Settings, Callback<Settings>)) -> Html {
    html! {
        <main class="page">
            <h1>{ tr!("keyboard" => "Keys") }</h1>
            <Help {settings} {set_settings} is_comparison={false} />
            <p><a href="#/">{ tr!("All labs") }</a></p>
        </main>
    }
}

pub fn not_found(message: String) -> Html {
    html! {
        <main class="page lost">
            <h1>{ tr!("This link leads nowhere") }</h1>
            <p class="notice">{ message }</p>
            <ul class="row">
                <>{ for catalogue::listing().iter().map(|lab| html! {
                    <li><a class="button" href={format!("#{}", lab_hash(lab.id))}>{ translate(lab.title) }</a></li>
                }) }</>
                <li><a class="button main" href="#/">{ tr!("All labs") }</a></li>
            </ul>
        </main>
    }
}

/// Renders the "About" page: the model, its limits, privacy and accessibility.
pub fn about((): ()) -> Html {
    html! {
        <main class="page prose">
            <h1>{ tr!("About Faultline") }</h1>
            <p>
                { tr!("Faultline runs distributed protocols in your browser, in a small simulated world. You can break whatever you like in it and see what follows.") }
            </p>
            <OfflineCopy />
            <h2>{ tr!("What the model is") }</h2>
            <p>
                { tr!("Nodes exchange messages over links with latency, loss, duplication and damage. Time is simulated and exact. The same seed and the same actions give the same run, on every computer: that is why a link can be the whole experiment.") }
            </p>
            <h2>{ tr!("What it leaves out") }</h2>
            <p>
                { tr!("Bandwidth, queues in the network, real disks, and processors that share their work. A crash stops a node between two events, never in the middle of one. A checksum always detects damaged messages.") }
            </p>
            <h2>{ tr!("For teachers") }</h2>
            <p>
                { tr!("Choose the theme “Projector” for a lecture hall. Prepare a run and copy its URL, or press “Share” for a link that begins where you like: everyone who opens it sees the same run, event for event. Everything works by keyboard; press ? in a lab for the shortcuts.") }
            </p>
            <p>
                { tr!("Learners can submit their work on a lesson or a challenge, and you can grade a whole class at once.") }
            </p>
            <p><a class="button" href="#/grade">{ tr!("Assign and grade tasks") }</a></p>
            <h2>{ tr!("Privacy") }</h2>
            <p>
                { tr!("Nothing leaves your browser: no accounts, no cookies, no trackers, no third-party requests. If it allows storage, this browser keeps your preferences (language, theme, keys, motion, announcements), your progress, answers, programs and designs with the name that you entered, and, if the site uses HTTPS, a copy of the site for offline use. An embedded lab stores nothing, but a course page may keep your progress in its lessons.") }
            </p>
            <h2>{ tr!("Access") }</h2>
            <p>
                { tr!("Everything can be done by mouse, by touch and by keyboard. Every state has a word and a shape besides its colour. “Everything as tables” in the menu shows all that is on the stage as tables. Reduced motion, high contrast and forced colours are respected.") }
            </p>
            <p class="soft">
                { tr!(
                    "Version {version}. Set in Inter (SIL Open Font License), with Lucide icons (ISC License).",
                    version = env!("CARGO_PKG_VERSION")
                ) }
            </p>
            <Licences />
            <p><a class="button" href="#/">{ tr!("All labs") }</a></p>
        </main>
    }
}
