//! Tests that the site and the single file use no nested CSS, and show a notice in unsupported browsers.

use browser::Page;
use serde_json::json;

/// Returns the URLs of a lab on the site and in the single file.
fn lab_urls() -> [String; 2] {
    let file = browser::dist_dir().join("faultline.html");
    [browser::base_url(), browser::file_url(&file)].map(|url| url + "#/lab/raft")
}

#[test]
fn no_style_rule_is_nested() {
    for url in lab_urls() {
        let page = Page::blank();
        page.goto_url(&url);
        page.wait_for_control("Share");

        let nested = page.eval(
            "(function nested(parent) {
                const own = parent instanceof CSSStyleRule && parent.cssRules.length ? [parent.selectorText] : [];
                return own.concat([...parent.cssRules ?? []].flatMap(nested));
            })({ cssRules: document.styleSheets })",
        );
        assert_eq!(nested, json!([]), "{url}");
    }
}

#[test]
fn a_browser_that_lacks_a_needed_feature_gets_a_notice() {
    for url in lab_urls() {
        let page = Page::blank();
        let script = json!({ "source": "CSS.supports = () => false" });
        page.send_cdp_command("Page.addScriptToEvaluateOnNewDocument", script);
        page.goto_url(&url);
        page.wait_until("the notice", "document.querySelector('.old-browser')?.checkVisibility()");
    }
}
