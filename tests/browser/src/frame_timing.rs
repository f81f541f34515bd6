//! Measures the main thread's work for each frame, the times between frames, and input latency.

use crate::Page;
use serde_json::Value;

/// Duration of a frame measurement, in milliseconds.
const MEASURE_MS: u32 = 4_000;

/// The buttons that are pressed in turn to measure input latency.
const MEASURED_BUTTONS: [&str; 6] = ["Play", "Pause", "Step back", "Step", "Kill n1", "Restart n1"];

/// Number of presses of each button.
const PRESSES_PER_BUTTON: usize = 10;

/// The slider position of real-time speed.
const REAL_TIME_SLIDER_POSITION: &str = "9";
const FASTEST_SLIDER_POSITION: &str = "11";

/// Measures the Raft lab with the CPU slowed down by the given factor. Returns `(name, nanoseconds)` for the mean
/// frame, the longest frame, and the 95th percentile of the time from a button press to the next paint.
pub fn measure_raft(cpu_slowdown: u32) -> Vec<(String, f64)> {
    let page = Page::open_with_motion("#/lab/raft?at=50");
    page.click("n1,…");
    page.throttle_cpu(f64::from(cpu_slowdown));
    page.click("Play");

    let frames = page.eval_async(&frame_times_js());
    page.click("Pause");
    let answers = page.eval_async(&format!(
        "const times = [], names = {MEASURED_BUTTONS:?};
         const button = (name) => [...document.querySelectorAll('button')]
           .find(button => (button.getAttribute('aria-label') ?? button.textContent.trim()) === name);
         const press = () => {{
           const pressed = button(names[times.length % names.length]);
           const begin = performance.now();
           pressed.click();
           requestAnimationFrame(() => {{
             const port = new MessageChannel();
             port.port1.onmessage = () => {{
               times.push(performance.now() - begin);
               if (times.length < {PRESSES_PER_BUTTON} * names.length) setTimeout(press, 100); else done(times);
             }};
             port.port2.postMessage(null);
           }});
         }};
         press();"
    ));

    let frames = to_f64_vec(&frames);
    let mut answers = to_f64_vec(&answers);
    answers.sort_by(f64::total_cmp);

    let mean = frames.iter().sum::<f64>() / frames.len() as f64;
    let longest = frames.iter().copied().fold(0.0, f64::max);
    let answer = answers[answers.len() * 95 / 100];
    [("frame", mean), ("longest-frame", longest), ("press-to-picture", answer)]
        .map(|(name, ms)| (format!("page/{cpu_slowdown}x-slower/{name}"), ms * 1e6))
        .to_vec()
}

/// Measures fifty SWIM members, one of which crashes, with the CPU slowed down by the given factor. Returns
/// `(name, nanoseconds)` for the mean, 95th percentile and longest frame.
pub fn measure_fifty_swim_members(cpu_slowdown: u32) -> Vec<(String, f64)> {
    let page = Page::open_with_motion("#/lab/swim?scenario=fifty-nodes&at=1500");
    page.throttle_cpu(f64::from(cpu_slowdown));
    page.click("Play");

    let mut frames = to_f64_vec(&page.eval_async(&frame_times_js()));
    frames.sort_by(f64::total_cmp);
    let mean = frames.iter().sum::<f64>() / frames.len() as f64;
    let most = frames[frames.len() * 95 / 100];
    let longest = frames[frames.len() - 1];
    [("frame", mean), ("most-frames", most), ("longest-frame", longest)]
        .map(|(name, ms)| (format!("page/{cpu_slowdown}x-slower/swim-50/{name}"), ms * 1e6))
        .to_vec()
}

/// Measures a circuit breaker at a thousand requests per second. Returns `(name, nanoseconds)` for two measurements:
/// the work per frame at real-time speed, and the work to simulate ten minutes without drawing. Work is measured as the
/// CPU time of the page's thread, so other processes do not affect the result.
pub fn measure_heavy_traffic() -> Vec<(String, f64)> {
    let script = "lab breaker seed=1 rate=1000 threads=100\n60s stop\n";
    let page = Page::open_with_motion(
        "#/lab/breaker?at=1&script=lab%20breaker%20seed%3D1%20rate%3D1000%20threads%3D100",
    );
    page.set_speed(REAL_TIME_SLIDER_POSITION);
    page.click("Play");
    page.eval_async("setTimeout(done, 2000)");

    let mut all = measure_work(&page, "1000-requests-a-second");
    page.click("Pause");
    page.choose_menu_item("What if…", "Run many seeds…");
    page.set_value("Script to run with each seed", script);
    page.set_value("Seeds", "10");

    let before = page.performance_metric("TaskDuration");
    page.set_timeout(std::time::Duration::from_secs(120));
    page.click("Run them");
    page.wait_for_text("All 10 runs are finished.");
    all.push((
        "page/1000-requests-a-second/ten-minutes".into(),
        (page.performance_metric("TaskDuration") - before) * 1e9,
    ));
    all
}

/// Measures the hands in labs of three sizes: the median time from a click on a node to the paint of its verbs, and the
/// frames of a stroke that grows in each of them.
pub fn measure_hands() -> Vec<(String, f64)> {
    let measure = |(name, route)| {
        let page = Page::open_with_motion(route);
        page.set_viewport_size(1440, 900);
        page.wait_until("the nodes", "document.querySelector('[data-node]')");
        let mut times = to_f64_vec(&page.eval_async(
            "const times = [], nodes = document.querySelectorAll('[data-node]');
             const press = () => {
               const begin = performance.now();
               nodes[times.length % nodes.length].click();
               requestAnimationFrame(() => setTimeout(() => {
                 times.push(performance.now() - begin);
                 if (times.length < 15) setTimeout(press, 50); else done(times);
               }));
             };
             setTimeout(press, 500);",
        ));
        times.sort_by(f64::total_cmp);

        page.click("Deselect");
        page.eval(
            "(stage => {
               const { x, y, width, height } = stage.getBoundingClientRect();
               const send = (kind, turn) => stage.dispatchEvent(new PointerEvent(kind, {
                 pointerType: 'mouse', isPrimary: true, buttons: 1,
                 clientX: x + width * (0.3 + 0.25 * Math.sin(turn)), clientY: y + height * (0.5 - 0.49 * Math.cos(turn)),
               }));
               let turn = 0;
               send('pointerdown', turn);
               (function move() { send('pointermove', turn += 0.03); requestAnimationFrame(move); })();
             })(document.querySelector('.stage'))",
        );
        let verbs = (format!("page/verbs/{name}"), times[times.len() / 2] * 1e6);
        [vec![verbs], measure_work(&page, &format!("stroke/{name}"))].concat()
    };

    let labs = [
        ("raft", "#/lab/raft?seed=1"),
        ("bully", "#/lab/bully?seed=1"),
        ("swim-50", "#/lab/swim?seed=1&members=50"),
    ];
    labs.into_iter().flat_map(measure).collect()
}

/// Measures playback with full lanes: a detector that flaps, after 10 and after 1,000 simulated seconds.
pub fn measure_full_lanes() -> Vec<(String, f64)> {
    let measure = |steps: u32| {
        let route = format!("#/lab/heartbeat?seed=1&threshold=1&loss_percent=20&at={steps}");
        let page = Page::open_with_motion(&route);
        page.set_viewport_size(1440, 900);
        page.click("Play");
        measure_work(&page, &format!("lanes/{steps}-events"))
    };
    [2_000, 200_000].into_iter().flat_map(measure).collect()
}

/// Presses *Step* twenty times in each core lab, through a crash and its outcome. Returns the longest time from a press
/// to the next paint.
pub fn measure_slowest_step() -> Vec<(String, f64)> {
    let crashes = [
        ("bully", "n5"),
        ("raft", "n4"),
        ("breaker", "s1"),
        ("retry", "d1"),
        ("shed", "s1"),
        ("detectors", "n3"),
    ];

    let measure = |(lab, node)| {
        let page = Page::open(&format!("#/lab/{lab}?seed=1&f=1s_crash_{node}&at=0"));
        page.wait_for_control("Step");
        let times = page.eval_async(
            "const times = [];
             const press = () => {
               const begin = performance.now();
               document.querySelector('.transport .step').click();
               requestAnimationFrame(() => setTimeout(() => {
                 times.push(performance.now() - begin);
                 if (times.length < 20) setTimeout(press, 50); else done(times);
               }));
             };
             setTimeout(press, 500);",
        );

        let slowest = to_f64_vec(&times).into_iter().fold(0.0, f64::max);
        (format!("page/slowest-step/{lab}"), slowest * 1e6)
    };

    crashes.map(measure).to_vec()
}

/// Presses *Step* three times at the largest rate of requests. Returns the longest frame, and the longest time from a
/// press to its moment.
pub fn measure_steps_at_high_load() -> Vec<(String, f64)> {
    let measure = |lab| {
        let page = Page::open(&format!("#/lab/{lab}?seed=1&rate=5000"));
        page.wait_for_control("Step");
        let times = page.eval_async(
            "const frame = () => new Promise(it => requestAnimationFrame(() => setTimeout(it)));
             (async () => {
               let longestFrame = 0, longestStep = 0;
               for (let press = 0; press < 3; press++) {
                 const begin = performance.now();
                 let last = begin;
                 document.querySelector('.transport .step').click();
                 do {
                   await frame();
                   longestFrame = Math.max(longestFrame, performance.now() - last);
                   last = performance.now();
                 } while (document.querySelector('[data-playing=true]'));
                 longestStep = Math.max(longestStep, last - begin);
               }
               done([longestFrame, longestStep]);
             })();",
        );

        let names = ["frame", "step"].map(|it| format!("page/high-load/{lab}/longest-{it}"));
        names.into_iter().zip(to_f64_vec(&times).into_iter().map(|ms| ms * 1e6))
    };

    ["breaker", "retry", "shed"].into_iter().flat_map(measure).collect()
}

/// Presses through each story of the first hour, with motion. Returns the longest times from a press to the next paint,
/// and to its stop.
pub fn measure_stories() -> Vec<(String, f64)> {
    let measure = |lab| {
        let page = Page::open_with_motion(&format!("#/lab/{lab}"));
        page.set_viewport_size(1440, 900);
        page.wait_for_control("Explore");

        let mut slowest = [0.0_f64; 2];
        while page.eval("!!document.querySelector('button.story-button')") == true {
            let times = page.eval_async(
                "const begin = performance.now();
                 document.querySelector('.story-button').click();
                 requestAnimationFrame(() => setTimeout(() => {
                   const painted = performance.now() - begin;
                   const wait = () => document.querySelector('[data-playing=false]')
                     ? done([painted, performance.now() - begin]) : requestAnimationFrame(wait);
                   wait();
                 }));",
            );
            for (slowest, time) in slowest.iter_mut().zip(to_f64_vec(&times)) {
                *slowest = slowest.max(time);
            }
        }

        let named = ["paint", "stop"].into_iter().zip(slowest);
        named.map(move |(name, ms)| (format!("page/slowest-story-{name}/{lab}"), ms * 1e6))
    };

    let labs = ["progression", "bully", "raft", "breaker", "retry", "shed", "detectors"];
    labs.into_iter().flat_map(measure).collect()
}

/// Measures the core labs after their first suggested fault, a comparison and a chapter.
pub fn measure_main_pages() -> Vec<(String, f64)> {
    let mut results = Vec::new();
    for lab in ["bully", "raft", "breaker", "retry", "shed", "detectors"] {
        for slowdown in [1, 2] {
            let page = Page::open_with_motion(&format!("#/lab/{lab}"));
            page.set_viewport_size(1440, 900);
            page.click("Explore");
            page.wait_until("the dock", "document.querySelector('.dock .offered')");
            page.throttle_cpu(f64::from(slowdown));
            page.eval("document.querySelector('.dock .offered').click()");
            results.extend(measure_work(&page, &format!("{slowdown}x-slower/{lab}")));
        }
    }

    let page = Page::open_with_motion("#/compare/bully-raft?story=leader-crash&at=1000");
    page.click("Play");
    results.extend(measure_work(&page, "comparison"));

    let chapter = page.eval("new URL('read/overload/', document.baseURI).href");
    page.goto_url(chapter.as_str().expect("an address is a string"));
    page.wait_until("the figure", "(it => (it?.scrollIntoView(), it?.dataset.state === 'ready'))(document.querySelector('fault-line'))");
    results.extend(measure_work(&page, "chapter"));
    results
}

/// Asks each core lab's first question after its first suggested fault. Returns the time until both runs are painted, the
/// further time until their dots are, and the longest time between two frames in each of the two, after 10, 60 and 600
/// simulated seconds. Then returns their frames.
pub fn measure_what_if() -> Vec<(String, f64)> {
    let measure = |(lab, seconds): (&str, u32)| {
        let page = Page::open_with_motion(&format!("#/lab/{lab}"));
        page.set_viewport_size(1440, 900);
        page.click("Explore");
        page.wait_until("the dock", "document.querySelector('.dock .offered')");
        page.eval("document.querySelector('.dock .offered').click()");
        page.set_speed(FASTEST_SLIDER_POSITION);
        page.set_timeout(std::time::Duration::from_secs(120));
        let clock = "parseFloat(document.querySelector('.clock').textContent)";
        page.wait_until("the run's end", &format!("{clock} >= {seconds}"));
        page.set_speed(REAL_TIME_SLIDER_POSITION);
        page.click("Pause");

        page.click("What if…");
        let times = to_f64_vec(&page.eval_async(
            "const until = (isDone) => new Promise((resolve) => {
               const begin = performance.now();
               let last = begin, longest = 0;
               const wait = () => requestAnimationFrame(() => setTimeout(() => {
                 const now = performance.now();
                 longest = Math.max(longest, now - last);
                 last = now;
                 isDone() ? resolve([now - begin, longest]) : wait();
               }));
               wait();
             });
             const hasDots = () => document.querySelector('.dots') ||
               document.querySelector('.remarks').textContent.includes('too long');
             until(() => document.querySelector('[data-preparing=false]'))
               .then(async (pair) => done([...pair, ...await until(hasDots)]));
             document.querySelector('.questions .item').click();",
        ));

        let name = format!("what-if/{lab}/{seconds}s");
        let waits =
            ["ready", "longest-block", "dots", "longest-block-of-dots"].into_iter().zip(times);
        let waits = waits.map(|(part, ms)| (format!("page/{name}/{part}"), ms * 1e6)).collect();
        page.click("Play");
        [waits, measure_work(&page, &name)].concat()
    };

    let labs = ["bully", "raft", "breaker", "retry", "shed", "detectors"];
    labs.into_iter().flat_map(|lab| [(lab, 10), (lab, 60), (lab, 600)]).flat_map(measure).collect()
}

/// Returns the mean time between frames, and the main thread's processor time for each, in nanoseconds.
fn measure_work(page: &Page, name: &str) -> Vec<(String, f64)> {
    let parts = [
        ("work", "TaskDuration"),
        ("script", "ScriptDuration"),
        ("style", "RecalcStyleDuration"),
        ("layout", "LayoutDuration"),
    ];

    page.enable_cpu_metrics();
    let before = parts.map(|(_, metric)| page.performance_metric(metric));
    let frames = to_f64_vec(&page.eval_async(&frame_times_js()));
    let seconds = parts
        .iter()
        .zip(before)
        .map(|((part, metric), before)| (*part, page.performance_metric(metric) - before));
    let seconds = seconds.chain([("frame", frames.iter().sum::<f64>() / 1e3)]);

    seconds
        .map(|(part, total)| (format!("page/{name}/{part}"), total * 1e9 / frames.len() as f64))
        .collect()
}

fn to_f64_vec(list: &Value) -> Vec<f64> {
    list.as_array().into_iter().flatten().filter_map(Value::as_f64).collect()
}

/// Returns a script that collects the duration of each frame, in milliseconds.
fn frame_times_js() -> String {
    format!(
        "const frames = []; let last; const end = performance.now() + {MEASURE_MS};
         const frame = now => {{
           if (last !== undefined) frames.push(now - last);
           last = now;
           if (now < end) requestAnimationFrame(frame); else done(frames);
         }};
         requestAnimationFrame(frame);"
    )
}
