//! Sharing a run as a link, frame, image or file.

use browser::Page;

fn open_share_dialog() -> Page {
    let page = Page::open_on_website("#/lab/raft?seed=42");
    kill_the_leader(&page);
    page.open_share();
    page.wait_until("the dialog", "!!document.querySelector('.share textarea')");
    page
}

fn kill_the_leader(page: &Page) {
    let controls = page.controls();
    let leader = controls.iter().find_map(|control| {
        control.name.contains(", leader").then(|| control.name.split(',').next())?
    });
    page.kill(leader.expect("a leader exists").trim_start_matches('n'));
}

/// An expression for the text that the dialog offers to copy.
const SHARE_TEXT_JS: &str = "document.querySelector('.share textarea').value";

fn share_text(page: &Page) -> String {
    page.eval(SHARE_TEXT_JS).as_str().expect("the value is a string").to_string()
}

#[test]
fn shared_link_restores_the_run_and_playback_position() {
    let page = open_share_dialog();
    let url = share_text(&page);
    assert!(url.contains("/a/path/lab/raft/#sum=") && url.contains("&seed=42&f=k"), "{url}");
    let clock = page.text_of("[data-clock]");
    page.goto_url("about:blank");
    page.goto_url(&url);
    page.wait_until("the lab", "!!document.querySelector('[data-clock]')?.textContent");
    assert_eq!(page.text_of("[data-clock]"), clock);
    page.wait_for_action("crash n");
}

#[test]
fn a_frame_and_a_talk_from_a_story_keep_its_stop() {
    let page = Page::open("#/lab/raft?stop=5");
    page.open_share();
    for (tab, route) in
        [("tab:Embed", "/embed/lab/raft?stop=5"), ("tab:Present", "stop=5&theme=projector")]
    {
        page.click(tab);
        page.wait_until(route, &format!("{SHARE_TEXT_JS}.includes('{route}')"));
    }
}

#[test]
fn shared_exercise_link_includes_the_expect_statements() {
    let page = Page::open("#/lab/bully?seed=1&f=k5@1000~5s_expect_agreed~6s_stop");
    page.open_tab("Script");
    page.click("Share a link");
    let link = "document.querySelector('.share textarea')?.value";
    page.wait_until("the expectation", &format!("{link}?.includes('expect_agreed')"));
    page.click("With my actions: the same run, opened at the start");
    page.wait_until("the beginning", &format!("!{link}.includes('&at=')"));
    assert!(share_text(&page).contains("expect_agreed"), "{}", share_text(&page));
}

#[test]
fn a_run_is_shared_as_a_link_a_frame_and_a_file() {
    let page = open_share_dialog();
    share_dialog_offers_a_setup_only_link(&page);
    page.click("This moment…");
    embed_tab_shows_a_configurable_iframe_snippet_and_a_live_preview(&page);
    importing_an_invalid_file_shows_an_error_message(&page);
    file_tab_exports_every_format_and_imports_a_script(&page);
}

fn share_dialog_offers_a_setup_only_link(page: &Page) {
    page.click("Empty: the same settings, without any actions");
    page.wait_until(
        "the bare link",
        &format!("/lab.raft.#seed=42&v=[0-9.]+$/.test({SHARE_TEXT_JS})"),
    );
    page.wait_for_text("short enough to work everywhere");
    page.click("QR code");
    page.wait_until(
        "the code",
        "document.querySelector('.qr path').getAttribute('d').length > 1000",
    );
}

#[test]
fn link_with_conflicting_settings_preserves_the_seed_and_actions() {
    let page = Page::open("#/lab/raft?seed=7&variant=as-printed&job=lock&f=k1@1000~e@1100");
    page.wait_for_text("choose job=none");
    page.open_share();
    page.click("From the start: the scenario without my actions");
    let story = "&seed=7&variant=as-printed&f=k1@1000~e@1100&end&v=";
    page.wait_until("the story", &format!("{SHARE_TEXT_JS}.includes('{story}')"));
}

#[test]
fn a_link_can_include_the_theme_speed_and_panel() {
    let page = Page::open("#/lab/bully?seed=1");
    page.choose_theme("Dark");
    page.set_speed("3");
    page.open_tab("Rules");
    page.open_share();
    assert!(!share_text(&page).contains("theme="), "{}", share_text(&page));

    for look in ["checkbox:Colours: Dark", "checkbox:Speed…", "checkbox:Panel: Rules"] {
        page.click(look);
    }

    let url = share_text(&page);
    let other = Page::blank();
    other.goto_url(&url);
    other.wait_until("the panel", "!!document.querySelector('#tab-rules[aria-selected=true]')");
    assert_eq!(other.eval("document.documentElement.dataset.theme"), "dark", "{url}");
    assert!(other.has_control("Speed: 100× slower"), "{url}");

    // The link's theme applies only until the visitor chooses another theme.
    other.choose_theme("Light");
    assert_eq!(other.eval("document.documentElement.dataset.theme"), "light");
}

#[test]
fn the_link_length_notice_is_coloured_by_severity() {
    // A shared exercise includes all future actions, which makes this link long.
    let acts = (0..150).map(|place| {
        let ms = 1_000 + 350 * place;
        format!("{}5@{ms}.{:03}~", ["k", "r"][place % 2], 7_919 * place % 1_000)
    });
    let acts: String = acts.collect();
    let long = format!("#/lab/bully?seed=1&f={acts}90s_expect_agreed~91s_stop");

    for (place, words, colour) in [
        ("#/lab/bully?seed=1", "short enough to work everywhere", "--good"),
        (long.as_str(), "some programs cut off links this long", "--fault"),
    ] {
        let page = Page::open_on_website(place);
        page.open_share();
        page.wait_for_text(words);
        let is_so = format!(
            "(told => {{ const colour = getComputedStyle(told).color; told.style.color = 'var({colour})'; \
               return colour === getComputedStyle(told).color && colour !== getComputedStyle(document.body).color; \
             }})(document.querySelector('.share [role=status]'))"
        );
        assert_eq!(page.eval(&is_so), true, "{words}");
    }
}

fn embed_tab_shows_a_configurable_iframe_snippet_and_a_live_preview(page: &Page) {
    page.click("Embed");
    page.click("View only");
    page.wait_until(
        "the lock",
        "document.querySelector('.share textarea').value.includes('lock=1')",
    );

    let code = share_text(page);
    assert!(code.starts_with("<iframe src=\"http") && code.lines().count() == 1, "{code}");
    let preview = page.eval("document.querySelector('.share-preview').src");
    let preview = preview.as_str().unwrap_or_default();
    let parts = ["#/embed/lab/raft?sum=", "&seed=42", "lock=1"];
    assert!(parts.iter().all(|part| preview.contains(part)), "{preview}");
}

/// The embed checkboxes of the share dialog. Each entry has the label, the URL option, the option's value, and the
/// selector of the element that the checkbox shows or hides.
const EMBED_CHECKBOXES: [(&str, &str, &str, &str); 3] = [
    ("Lanes", "panels", "strip", ".lamps"),
    ("Stage", "panels", "stage", ".stage-region"),
    ("Partitions", "actions", "part", ".act-part"),
];

#[test]
fn embed_checkboxes_toggle_ui_components_in_the_snippet_and_preview() {
    let page = open_share_dialog();
    page.click("Embed");

    // Make the whole dialog visible, because the preview does not load while it is out of view.
    page.set_viewport_size(1280, 1800);
    let preview = "document.querySelector('.share-preview')";
    page.wait_until("the preview", &format!("{preview}.contentDocument?.querySelector('.stage')"));
    for (name, list, word, part) in EMBED_CHECKBOXES {
        let named = |code: &str| {
            let (_, after) = code.split_once(&format!("{list}=")).unwrap_or_default();
            after.split(['&', '"']).next().unwrap_or_default().split("%2C").any(|it| it == word)
        };
        let is_there = |is_there: bool| {
            let found = format!(
                "document.querySelector('.share-preview').contentDocument?.querySelector('{part}')"
            );
            let so = format!("{found} && {found}.checkVisibility() === {is_there}");
            page.wait_until(&format!("{name} in the preview: {is_there}"), &so);
        };

        is_there(true);
        page.click(name);
        is_there(false);
        assert!(
            share_text(&page).contains(&format!("{list}=")) && !named(&share_text(&page)),
            "{name}"
        );
        page.click(name);
        is_there(true);
    }
}

fn file_tab_exports_every_format_and_imports_a_script(page: &Page) {
    page.click("File");
    page.eval(
        "(() => { window.saved = []; let last; \
         URL.createObjectURL = (blob) => (last = blob, blob.text().then((text) => saved.push(text)), 'blob:none'); \
         HTMLAnchorElement.prototype.click = function () { saved.names = [...(saved.names ?? []), this.download]; }; })()",
    );

    page.eval(
        "document.querySelectorAll('.share-files button').forEach((button) => button.click())",
    );
    page.wait_until("nine files", "saved.length === 9 && saved.names.length === 9");
    for (what, begins) in [
        ("a script", "lab raft seed=42"),
        ("a log as a table", "step,time_us,node,cause,rules,event"),
        ("metrics", "step,time_us,"),
        ("the run's first step", "{\"index\":0,"),
        ("a drawing", "<svg"),
    ] {
        let found = format!("saved.some((text) => text.startsWith({}))", serde_json::json!(begins));
        page.wait_until(what, &found);
    }

    page.wait_until("a picture in pixels", "saved.some((text) => text.slice(1, 4) === 'PNG')");
    upload_file(page, "lab bully seed=3\n1s crash n5\n2s stop\n");
    page.wait_until("the other lab", "location.hash.startsWith('#/lab/bully?script=')");
    page.step_to_next_event();
}

/// Selects a file in the file input. The file's content is `text`.
fn upload_file(page: &Page, text: &str) {
    page.eval(&format!(
        "(() => {{ const list = new DataTransfer(); list.items.add(new File([{}], 'mine.txt')); \
          const input = document.querySelector('.share input[type=file]'); input.files = list.files; \
          input.dispatchEvent(new Event('change', {{ bubbles: true }})); }})()",
        serde_json::json!(text)
    ));
}

/// Drops a file on an element. Returns whether the browser's default action, navigating to the file, would still occur.
fn drop_file(page: &Page, on: &str, text: &str) -> bool {
    let left = page.eval(&format!(
        "(() => {{ const dataTransfer = new DataTransfer(); dataTransfer.items.add(new File([{}], 'mine.txt')); \
          const drop = (type) => document.querySelector('{on}').dispatchEvent(new DragEvent(type, {{ dataTransfer, bubbles: true, cancelable: true }})); \
          const over = drop('dragover'); return drop('drop') || over; }})()",
        serde_json::json!(text)
    ));
    left == true
}

#[test]
fn share_dialog_and_lab_page_accept_a_dropped_script_file() {
    let page = open_share_dialog();
    assert!(!drop_file(&page, ".share", "lab bully seed=3\n1s crash n5\n2s stop\n"));
    page.wait_until("the other lab", "location.hash.startsWith('#/lab/bully?script=')");
    page.step_to_next_event();
    // Kill a node first, because that action loads the chunk that also handles dropped files.
    page.kill(1);
    assert!(!drop_file(&page, ".stage", "lab raft seed=3\n1s crash n5\n2s stop\n"));
    page.wait_until("the first lab again", "location.hash.startsWith('#/lab/raft?script=')");
    page.step_to_next_event();
}

fn importing_an_invalid_file_shows_an_error_message(page: &Page) {
    page.click("File");
    upload_file(page, "hello");
    page.wait_for_text("his is not a script");
    assert!(!drop_file(page, ".share", "{\"end\":{\"script\":\"<img src=x onerror=alert(1)>\"}}"));

    drop_file(page, ".share", "lab <b>none</b> seed=1");
    page.wait_for_text("here is no lab");
    page.wait_for_text("<b>none</b>");
    upload_file(page, "lab bully seed=3\n1s crash n5\n2s fly\n");
    page.wait_for_text("he script: line 3");
    assert!(page.route().starts_with("#/lab/raft"), "it stays where it is");
}

#[test]
fn the_exported_diagram_has_the_displayed_zoom_level() {
    let page = Page::open("#/lab/bully?seed=1&f=k5@1000~9s_stop&at=90");
    page.open_diagram();
    let saved = |zoom: &str| {
        page.click(zoom);
        page.click(zoom);
        page.open_share();
        page.click("tab:File");
        page.eval(
            "(window.saved = '', URL.createObjectURL = (blob) => (blob.text().then((text) => saved = text), 'blob:none'), \
             HTMLAnchorElement.prototype.click = () => {})",
        );
        page.click("Diagram .svg");
        page.wait_until("the diagram", "saved.startsWith('<svg')");
        page.press_key("Escape");

        // The time between the first and last labels of the time axis.
        let span = "(times => times.at(-1) - times[0])([...saved.matchAll(/middle[^>]*>([0-9.]+) s</g)].map(([, time]) => Number(time)))";
        page.eval(span).as_f64().expect("there are moments")
    };

    let wide = saved("Zoom out");
    let near = saved("Zoom in");
    let nearer = saved("Zoom in");
    assert!(wide > 2.0 * near && near > 2.0 * nearer, "{wide} s, {near} s, {nearer} s");
}

#[test]
fn the_stage_is_exported_as_one_slide_or_a_slide_per_step() {
    let page = Page::open("#/lab/bully?seed=1&f=k5@1000~3s_stop&at=90");
    page.open_share();
    page.click("tab:File");
    page.eval(
        "(() => { window.saved = {}; let last; URL.createObjectURL = (blob) => (last = blob, 'blob:none'); \
         HTMLAnchorElement.prototype.click = function () { saved[this.download] = last; }; })()",
    );
    page.click("Save images");
    page.wait_until("a picture", "!!saved['bully-stage.png']");
    let size = "createImageBitmap(saved['bully-stage.png']).then(({ width, height }) => done([width, height]))";
    assert_eq!(page.eval_async(size), serde_json::json!([1920, 1080]));

    page.set_value("Moments", "2");
    page.wait_until("how many", "/[0-9]+ images, 16:9/.test(document.body.innerText)");
    let amount = page.eval("Number(document.body.innerText.match(/([0-9]+) images, 16:9/)[1])");
    for format in ["png", "svg"] {
        page.set_value("Format", if format == "png" { "0" } else { "1" });
        page.eval("(saved = {}, 0)");
        page.click("Save images");
        page.wait_until("the pictures", "!!saved['bully-slides.zip']");
        let count = format!(
            "saved['bully-slides.zip'].text().then((text) => done(new Set(text.match(/bully-[0-9]+[.]{format}/g)).size))"
        );
        assert_eq!(page.eval_async(&count), amount, "{format}");
    }
}

#[test]
fn the_share_dialog_works_by_keyboard() {
    let page = Page::open("#/lab/raft?seed=42");
    page.tab_to("Share");
    page.press_key("Enter");
    page.tab_to("Embed, QR code, present, file");
    page.press_key("Enter");
    page.wait_until("the dialog", "!!document.querySelector('.share textarea')");

    let link = share_text(&page);
    page.tab_to("This moment: the run with all actions, opened at the current time");
    page.press_key("ArrowUp");
    page.wait_until("the bare link", &format!("/#seed=42&v=[0-9.]+$/.test({SHARE_TEXT_JS})"));
    assert_ne!(share_text(&page), link);

    page.tab_to("tab:Embed");
    page.press_key("Space");
    page.wait_until(
        "the frame",
        "document.querySelector('.share textarea').value.startsWith('<iframe')",
    );
    page.tab_to("View only");
    page.press_key("Space");
    page.wait_until(
        "the lock",
        "document.querySelector('.share textarea').value.includes('lock=1')",
    );
    page.press_key("Escape");
    page.wait_until("it is closed", "!document.querySelector('.share')");
    assert_eq!(page.focused_control().map(|control| control.name).as_deref(), Some("Share"));
}

#[test]
fn projector_link_preserves_playback_speed_and_has_a_fullscreen_qr_code() {
    let page = Page::open_on_website("#/lab/raft?seed=3");
    page.click("Play");
    page.click("Pause");
    page.open_share();
    page.click("Present");

    let link = page.eval("document.querySelector('.share-text').value");
    let link = link.as_str().expect("there is a link").to_string();
    assert!(link.contains("theme=projector") && link.contains("seed=3"), "{link}");

    page.eval("document.querySelector('details.wall summary').click()");
    let share = "document.querySelector('.wall .qr').clientHeight / innerHeight";
    page.wait_until("the code", &format!("{share} > 0.8"));
    page.goto_url(&link);
    page.wait_until("the wall", "document.documentElement.dataset.theme === 'projector'");
}
