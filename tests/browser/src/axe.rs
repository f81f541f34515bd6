//! Accessibility checks with [axe](https://github.com/dequelabs/axe-core).

use crate::Page;
use serde_json::Value;
use std::sync::LazyLock;

static AXE_SCRIPT: LazyLock<String> = LazyLock::new(|| {
    let package =
        faultline_build::npm::dev_dependency_dir("axe-core").expect("axe-core can be installed");
    std::fs::read_to_string(package.join("axe.min.js")).expect("axe-core has this file")
});

impl Page {
    /// Runs axe on the current page, and returns one line for each element that violates a rule.
    ///
    /// The check includes axe's best-practice rules and WCAG 2.2's target size. Frames are skipped, because their
    /// contents are checked separately.
    pub fn accessibility_violations(&self) -> Vec<String> {
        if self.eval("typeof globalThis.axe") != "object" {
            self.eval_async(&format!("{};\ndone();", *AXE_SCRIPT));
        }

        let found = self.eval_async(
            "const wanted = { iframes: false, preload: false, resultTypes: ['violations'],
                              rules: { 'target-size': { enabled: true } } };
             axe.run(document, wanted).then(
               found => done(found.violations.flatMap(({ id, nodes }) => nodes.map(node =>
                 `${id}: ${node.target.join(' ')} ${node.html.slice(0, 160)}: ${node.failureSummary.split('\\n').slice(1).join(';')}`))),
               error => done([String(error)]));",
        );

        let lines = found.as_array().expect("axe returns a list");
        lines.iter().filter_map(Value::as_str).map(str::to_owned).collect()
    }
}
