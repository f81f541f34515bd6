//! Code blocks, figures and lessons in a host page that loads `embed.js`.

use browser::{Browser, Page, StoragePolicy};
use serde_json::json;

use crate::embed::{serve_html, wait_in_frame};

const OUTAGE: &str =
    "lab breaker seed=1 rate=20\n1s fault s1 failing 100%\n+0ms say The service fails.\n6s stop";

/// Opens a page with a text column of 680 px, and waits for its first element, which scripts can access as `lab`.
fn open_article(body: &str) -> Page {
    let page = Page::blank_in(Browser::Chromium, StoragePolicy::Allowed);
    page.goto_url(&serve_html(format!(
        "<!doctype html><title>host</title><link rel=icon href=\"data:,\">\
         <script type=module src=\"{}embed.js\"></script><body style=\"width: 680px\">{body}",
        browser::base_url()
    )));
    wait_for_element(&page);
    page
}

fn wait_for_element(page: &Page) {
    page.wait_until(
        "the element",
        "/ready|error/.test((window.lab = document.querySelector('fault-line'))?.dataset.state)",
    );
}

#[test]
fn a_figure_follows_the_prose_and_the_colours_of_its_page() {
    let page = open_article(&format!(
        "<pre># figure: id=one play=0 speed=5000 show=c1,g1,breaker,s1\n{OUTAGE}</pre><p data-lab=one>\
         <button data-act='crash s1'>Crash</button><b data-value='times-opened'>?</b><i data-spotlight=breaker>it</i>"
    ));
    assert_eq!(
        page.eval(
            "lab.offsetHeight <= 315 && !document.querySelector('pre > span').checkVisibility()"
        ),
        true
    );

    page.wait_until("the value", "document.querySelector('b').textContent === '0'");
    page.click("Crash");
    page.wait_until("the effect", "document.querySelector('b').textContent > 0");
    page.press_key("Tab");
    wait_in_frame(&page, "!!document.querySelector('[data-changed=true] .spotlight')");
    page.eval("document.body.style.background = 'oklch(20% 0 0)'");
    wait_in_frame(&page, "getComputedStyle(document.documentElement).colorScheme === 'dark'");
}

#[test]
fn a_figure_is_scrubbed_by_keyboard_and_opens_its_moment_in_the_lab() {
    let text = format!("# figure: ui=figure play=0\n{OUTAGE}");
    let page = Page::open(&format!(
        "#/embed/block?text={}",
        text.replace('%', "%25").replace('#', "%23").replace('\n', "%0A")
    ));
    page.tab_to("Position in the run");
    page.press_key("PageUp");
    page.wait_until(
        "the caption",
        "document.querySelector('.figure-say').textContent === 'The service fails.'",
    );
    page.press_key("ArrowRight");
    page.wait_until("the next stop", "document.activeElement.ariaValueText.startsWith('1.200 s')");

    page.tab_to("Open in the lab");
    page.wait_until("the link", "document.activeElement.hash.includes('@1200')");
    page.goto_url(page.eval("document.activeElement.href").as_str().unwrap());
    page.wait_for_control("What if…");
    assert_eq!(page.text_of(".clock"), "1.200 s");
}

#[test]
fn thirty_blocks_keep_few_frames_and_only_visible_ones_play() {
    let block =
        format!("<pre># figure: loop motion=full\n{OUTAGE}</pre><p style='height: 100vh'></p>");
    let page = open_article(&block.repeat(30));
    wait_in_frame(&page, "!!document.querySelector('[data-playing=true]')");
    page.eval("scrollTo(0, lab.offsetHeight + 100)");
    wait_in_frame(&page, "!!document.querySelector('[data-playing=false]')");
    page.eval(
        "(window.last = [...document.querySelectorAll('fault-line')].at(-1)).scrollIntoView()",
    );
    page.wait_until("the last figure", "last.dataset.state === 'ready'");
    page.eval("document.querySelectorAll('fault-line')[20].scrollIntoView()");
    page.wait_until("few frames", "lab.dataset.state === 'waiting' && document.querySelectorAll('fault-line iframe').length <= 4");
}

#[test]
fn mistakes_are_shown_instead_of_another_lab() {
    let page = open_article(
        "<pre class=language-faultline>lab raft\n1s &lt;b>explode</pre><fault-line lesson=one></fault-line>",
    );
    assert_eq!(
        page.eval("lab.querySelector('.faultline-error code').textContent"),
        "1s <b>explode"
    );
    assert_eq!(page.eval("document.querySelector('pre > span').checkVisibility()"), true);

    assert_eq!(
        page.eval(
            "['.faultline-error', 'iframe'].map((it) => document.querySelectorAll(it).length)"
        ),
        json!([2, 0])
    );
}

#[test]
fn blocks_are_read_from_the_markup_of_each_generator() {
    let page = open_article("<fault-line lesson=one></fault-line><main hidden></main>");
    let blocks = [
        "<pre class=faultline><code>lab raft\n1s stop</code></pre>",
        "<pre><code>faultline\nlab raft\n1s stop\n</code></pre>",
        "<div class=language-faultline><pre><code><span>lab raft<br></span><span>1s stop<br></span></code></pre></div>",
        "<div class=highlight-faultline><pre><span class=linenos>1</span>lab raft\n<span class=linenos>2</span>1s stop</pre></div>",
        "<marp-pre><code class=language-faultline>lab raft\n1s stop</code></marp-pre>",
        "<table class=language-faultline><td id=numbers><pre>1\n2</pre><td><pre>lab raft\n1s stop</pre></table>",
        "<fault-line>\n  lab raft\n  1s stop\n</fault-line>",
    ];

    let others =
        "<pre>faultline check notes.md</pre><pre class=no-faultline># figure:\nlab raft</pre>";
    page.eval(&format!(
        "document.querySelector('main').innerHTML = {}",
        json!(blocks.concat() + others)
    ));

    let texts = page.eval("[...document.querySelectorAll('main fault-line')].map((it) => it.text)");
    assert_eq!(texts, json!(blocks.map(|_| "lab raft\n1s stop")));
    assert_eq!(page.eval("getComputedStyle(numbers).display"), "none");
}

#[test]
fn a_lesson_needs_no_scrolling_and_survives_a_reload() {
    let page = open_article(
        "<fault-line>lesson Mine\nminutes 1\nlab raft seed=1\nstep One\nsay First.\nstep Two\nsay Second.\nstep Three\nsay Last.</fault-line>",
    );
    wait_in_frame(
        &page,
        "[document.documentElement, document.querySelector('.lesson-card')].every((it) => it.scrollHeight <= it.clientHeight)",
    );
    page.wait_until("the initial progress", "localStorage.length > 0");
    page.eval("window.before = JSON.stringify(localStorage)");
    page.eval_in_frame("document.querySelector('.lesson-ways .main').click()");
    page.wait_until("saved progress", "JSON.stringify(localStorage) !== before");
    page.goto_url(page.eval("location.href").as_str().unwrap());
    wait_for_element(&page);
    wait_in_frame(&page, "document.querySelector('.lesson-card h2').textContent.includes('Two')");
}

#[test]
fn a_comparison_shows_both_pictures_on_one_screen() {
    let page = open_article(
        "<fault-line compare=breaker run='scenario=four-of-five-in-a-row'></fault-line>",
    );
    wait_in_frame(&page, "document.querySelectorAll('.parts-stage').length === 2");
    assert_eq!(
        page.eval_in_frame("document.querySelector('.compare-sides').offsetHeight < 600"),
        true
    );
    assert_eq!(page.eval("lab.offsetHeight < 1000"), true);
}

#[test]
fn a_lab_gets_the_height_of_its_whole_picture_and_is_printed_within_its_column() {
    let page = open_article(
        "<fault-line lab=breaker run='scenario=outage-with-a-breaker' t=3000></fault-line>",
    );
    wait_in_frame(
        &page,
        "document.querySelector('.parts-picture').textContent.includes('Half-open')",
    );
    page.send_cdp_command("Emulation.setEmulatedMedia", json!({ "media": "print" }));

    let right = page
        .eval_in_frame("document.querySelector('.parts-picture').getBoundingClientRect().right");
    page.send_cdp_command("Emulation.setEmulatedMedia", json!({ "media": "" }));
    assert!(right.as_f64().unwrap() <= 680.0, "{right}");
}

#[test]
fn another_url_replaces_the_figure() {
    let page = Page::open("#/embed/lab/breaker?ui=figure&play=0");
    page.wait_until("the picture", "!!document.querySelector('.figure-picture')");
    page.eval("location.hash += '&chart=not-served'");
    page.wait_until("the chart", "!!document.querySelector('.figure-chart')");
}

#[test]
fn a_frame_shows_nothing_beyond_its_options() {
    let page = Page::open("#/embed/lab/breaker?panels=metrics");
    page.wait_for_control("tab:Charts");
    assert!(!page.has_control("tab:Why") && !page.has_control("tab:Script"));
    page.goto("#/embed/lab/breaker?ui=none");
    page.wait_until("the stage", "!!document.querySelector('.frame-none .stage')");
    assert_eq!(page.eval("[...document.querySelectorAll('.frame-bar, .headline')].some((it) => it.checkVisibility())"), false);
}

#[test]
fn a_page_keeps_its_text_and_its_figures_when_vue_hydrates_it() {
    let block = format!("<div><pre><code># figure: loop\n{OUTAGE}</code></pre></div>");
    let page = open_article(&format!(
        "<div id=app><main>{block}<p>Middle</p>{block}<p>End</p></main></div>"
    ));
    let vue = faultline_build::npm::dev_dependency_dir("@vue/runtime-dom").unwrap();
    let vue = std::fs::read_to_string(vue.join("dist/runtime-dom.global.prod.js")).unwrap();

    // VitePress only counts the nodes of static text, and compares the others.
    page.eval(&format!(
        "(() => {{ {vue}; const {{ createSSRApp, createStaticVNode, h }} = VueRuntimeDOM;
         const block = h('div', [h('pre', [h('code', document.querySelector('code').textContent)])]);
         createSSRApp(() => h('main', [block, createStaticVNode('', 3)])).mount('#app'); }})()"
    ));

    wait_for_element(&page);
    let parts = "[...app.querySelectorAll('fault-line, p')].map((it) => it.textContent)";
    assert_eq!(page.eval(parts), json!(["", "Middle", "", "End"]));

    // Vue reports the figure in the block that it compares.
    assert_eq!(page.console_errors().len(), 1);
}

#[test]
fn a_frame_that_never_answers_shows_the_code_and_its_address() {
    let page = open_article(&format!("<pre><code># figure: loop\n{OUTAGE}</code></pre>"));
    let other_site = serve_html("<title>other</title>".into());
    page.eval(&format!("lab.src = '{other_site}'"));
    page.wait_for_text(&other_site);
    assert_eq!(page.eval("document.querySelector('code').checkVisibility()"), true);
}

#[test]
fn a_figure_grows_with_the_text_of_its_slide_as_far_as_there_is_room() {
    let page = open_article(&format!(
        "<div class=reveal><div class=slides style='width: 1200px; height: 700px; font-size: 40px'>\
         <section><div>Title</div><pre># figure: loop\n{OUTAGE}</pre>"
    ));
    page.wait_until("a large figure", "lab.offsetHeight > 1.4 * lab.firstChild.offsetHeight && lab.closest('section').offsetHeight <= 700");
}
