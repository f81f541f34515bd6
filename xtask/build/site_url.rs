//! The URL at which the site is hosted.

use std::str::FromStr;

/// The site's absolute URL, with a trailing slash: `https://HOST/path/`.
#[derive(Clone, Debug)]
pub struct SiteUrl(pub String);

impl FromStr for SiteUrl {
    type Err = String;

    fn from_str(address: &str) -> Result<SiteUrl, String> {
        let host = ["https://", "http://"].iter().find_map(|scheme| address.strip_prefix(scheme));
        let plain = |host: &&str| {
            !host.is_empty() && !host.starts_with('/') && !host.contains(['?', '#', '"', '<', ' '])
        };
        match host.filter(plain) {
            Some(_) => Ok(SiteUrl(format!("{}/", address.trim_end_matches('/')))),
            None => Err("expected the URL of a folder, such as https://HOST/path/".into()),
        }
    }
}
