//! Additions of the server to a page: its token, live reload, and a content policy.

use std::collections::BTreeSet;
use std::sync::Mutex;

use base64::prelude::{BASE64_STANDARD, Engine as _};

/// The script that carries the token and reloads the page after a rebuild.
const SCRIPT: &str = include_str!("page.js");

/// A page as it is sent.
pub(super) struct Page {
    pub(super) html: String,
    pub(super) policy: String,
}

/// Puts the server's script at the head of a page and states the policy that fits it.
pub(super) fn dress(html: &str, token: &str, version: &str) -> Page {
    let script = SCRIPT.replace("{{token}}", token).replace("{{version}}", version);
    let script = format!("<script>\n{script}</script>");
    // Browsers normalise line endings before they hash a script.
    let html = html.replace("\r\n", "\n");
    let head = html.find("<head>").map_or(0, |start| start + "<head>".len());
    let html = format!("{}\n{script}{}", &html[..head], &html[head..]);
    let policy = policy(&html);
    Page { html, policy }
}

/// Returns a policy that allows the page's own files, pictures from the web and, by their hashes, its current inline scripts.
///
/// The editor of mdBook writes inline styles, so these are allowed; `wasm-unsafe-eval` lets the
/// labs run WebAssembly (and nothing else). Their worker is a text that the page itself makes, and has the page's policy.
fn policy(html: &str) -> String {
    let hashes: String =
        inline_scripts(html).map(|script| format!(" 'sha256-{}'", hash(script))).collect();
    format!(
        "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'{hashes}; \
         style-src 'self' 'unsafe-inline'; img-src 'self' data: https: http:; font-src 'self'; \
         connect-src 'self'; frame-src 'self'; worker-src blob:; base-uri 'self'; form-action 'none'; \
         frame-ancestors 'self'"
    )
}

/// Names each script from another site on the terminal, once, because only the browser's console would show it.
pub(super) fn warn_about_scripts(path: &str, html: &str) {
    static NAMED: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
    for script in outside_scripts(html) {
        if NAMED.lock().is_ok_and(|mut named| named.insert(script.clone())) {
            eprintln!(
                "warning: {path}: the script {script} is blocked, because it could run code on your computer \
                 through this server. If you trust it, save a copy below src/ and load that."
            );
        }
    }
}

/// Returns the addresses of the scripts that a page loads from other sites.
fn outside_scripts(html: &str) -> impl Iterator<Item = String> {
    let tags = html.split("<script").skip(1).filter_map(|rest| rest.split_once('>'));
    tags.flat_map(|(tag, _)| notes::html::attributes(&format!("<script{tag}>"), &["src"]))
        .filter(|address| address.starts_with("//") || address.contains("://"))
}

/// Returns the contents of the `<script>` elements that have no `src`.
fn inline_scripts(html: &str) -> impl Iterator<Item = &str> {
    html.split("<script").skip(1).filter_map(|rest| {
        let (attributes, body) = rest.split_once('>')?;
        let (body, _) = body.split_once("</script")?;
        (!attributes.contains("src=")).then_some(body)
    })
}

/// Returns a script's SHA-256 in the form of a content policy.
fn hash(script: &str) -> String {
    BASE64_STANDARD.encode(hmac_sha256::Hash::hash(script.as_bytes()))
}

#[cfg(test)]
mod tests {
    use super::{dress, hash, outside_scripts};

    #[test]
    fn pictures_may_come_from_the_web_and_scripts_from_there_are_named() {
        let html = "<script src=a.js></script><script async src='//b.test/b.js'></script>";
        assert_eq!(outside_scripts(html).collect::<Vec<_>>(), ["//b.test/b.js"]);
        let policy = dress(html, "", "").policy;
        let open: Vec<_> = policy.split("; ").filter(|rule| rule.contains("https:")).collect();
        assert_eq!(open, ["img-src 'self' data: https: http:"]);
    }

    #[test]
    fn a_hash_is_in_base64_with_padding() {
        assert_eq!(hash(""), "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU=");
    }

    #[test]
    fn the_policy_names_every_inline_script_and_no_other() {
        let html = "<html><head><script>one()</script></head><body>\
                    <script src=\"two.js\"></script><script>\r\nthree()</script></body></html>";
        let page = dress(html, "TOKEN", "VERSION");
        assert!(page.policy.contains(&hash("one()")));
        assert!(page.policy.contains(&hash("\nthree()")));
        assert_eq!(page.policy.matches("'sha256-").count(), 3);
        assert!(page.html.contains("TOKEN"));
    }
}
