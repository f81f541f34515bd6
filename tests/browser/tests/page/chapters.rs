//! The chapters. The native tests check their scripts.

use browser::Page;

use crate::sample::is_full_run;

#[test]
fn a_chapter_opens_from_the_front_page_and_all_its_figures_start_on_a_phone() {
    let page = Page::blank();
    page.set_viewport_size(390, 844);
    page.goto("#/course/all");

    let links =
        page.eval("[...document.querySelectorAll('.optional > a')].map(({ href }) => href)");
    let links: Vec<String> = serde_json::from_value(links).unwrap();
    assert!(!links.is_empty());

    page.eval("localStorage.setItem('theme', 'dark')");
    for link in links.iter().take(if is_full_run() { links.len() } else { 1 }) {
        page.goto_url(link);
        assert_eq!(page.eval("getComputedStyle(document.documentElement).colorScheme"), "dark");
        let count =
            page.eval("document.querySelectorAll('.language-faultline').length").as_u64().unwrap();
        assert!(count > 0, "{link}");

        for index in 0..count {
            page.wait_until(
                "the figure",
                &format!("(it => (it.scrollIntoView(), it.dataset.state === 'ready'))(document.querySelectorAll('fault-line')[{index}])"),
            );
        }

        assert_eq!(page.eval("document.documentElement.scrollWidth"), 390, "{link}");
        assert_eq!(page.accessibility_violations(), [""; 0], "{link}");
        let download = page.eval_async(
            "fetch(document.querySelector('a[download]').href).then((it) => it.text()).then(done);",
        );
        assert_eq!(download, page.eval("document.querySelector('#markdown').value"));
    }
}
