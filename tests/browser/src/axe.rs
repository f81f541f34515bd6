//! What [axe](https://github.com/dequelabs/axe-core) finds wrong with the page for people who use it by
//! keyboard, screen reader or with little sight.

use crate::Page;
use serde_json::Value;
use std::sync::LazyLock;

static AXE: LazyLock<String> = LazyLock::new(|| {
    let package =
        faultline_build::npm::dev_dependency("axe-core").expect("axe-core can be installed");
    std::fs::read_to_string(package.join("axe.min.js")).expect("axe-core has this file")
});

impl Page {
    /// What axe finds on the page as it is now: a line for each element, with the rule that it breaks.
    ///
    /// All rules count that axe has, those of good practice and WCAG 2.2's size of targets among them.
    /// Frames are left out: what is in one is looked at on its own.
    pub fn axe(&self) -> Vec<String> {
        if self.eval("typeof globalThis.axe") != "object" {
            self.eval_async(&format!("{};\ndone();", *AXE));
        }
        let found = self.eval_async(
            "const wanted = { iframes: false, preload: false, resultTypes: ['violations'],
                              rules: { 'target-size': { enabled: true } } };
             axe.run(document, wanted).then(
               found => done(found.violations.flatMap(({ id, nodes }) => nodes.map(node =>
                 `${id}: ${node.target.join(' ')} ${node.html.slice(0, 160)}: ${node.failureSummary.split('\\n').slice(1).join(';')}`))),
               error => done([String(error)]));",
        );
        let lines = found.as_array().expect("axe gives a list");
        lines.iter().filter_map(Value::as_str).map(str::to_owned).collect()
    }
}
