//! Chooses the repository and the commit from which a project gets the notebook.

use super::git;
use anyhow::{Context, Result, ensure};
use scaffold::folders::absolute;
use std::fmt;
use std::path::Path;

/// A builder's choices, from the command line or from the project's manifest.
#[derive(Default)]
pub(super) struct Wanted {
    pub(super) url: Option<String>,
    /// A commit, a tag or a branch.
    pub(super) rev: Option<String>,
}

impl Wanted {
    /// Fills in the missing choices.
    pub(super) fn or(self, other: Wanted) -> Wanted {
        Wanted { url: self.url.or(other.url), rev: self.rev.or(other.rev) }
    }
}

/// One commit of the notebook.
pub(super) struct Pin {
    pub(super) url: String,
    pub(super) commit: String,
}

impl fmt::Display for Pin {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "commit {:.10} of {}", self.commit, self.url)
    }
}

impl Pin {
    /// Completes the builder's choices from the copy of the notebook in this folder, and points out their drawbacks.
    pub(super) fn choose(notebook: &Path, wanted: Wanted) -> Result<Self> {
        let url = wanted.url.or_else(|| ask(notebook, &["remote", "get-url", "origin"])).context(
            "this copy of the notebook has no remote `origin`: add --git URL, with the address of the notebook's repository. \
             If you downloaded a ZIP file, the address is on the same page: on GitHub, under Code and then HTTPS",
        )?;
        let url = if Path::new(&url).is_dir() {
            file_url(Path::new(&url))?
        } else {
            for_cargo(&url, |url| references(url).is_ok())
        };
        let commit = match wanted.rev {
            Some(rev) => resolve(&url, &rev)?,
            None => newest_shared(notebook, resolve(&url, "HEAD")?),
        };
        if url.starts_with("file:") || url.starts_with("ssh:") {
            eprintln!(
                "note: GitHub's runners cannot read {url}; for them, repeat this command with --git and a public https URL"
            );
        }
        if ask(notebook, &["diff", "--quiet", &commit, "--", "code"]).is_none() {
            eprintln!(
                "note: your copy of the notebook may have other code than commit {commit:.10}, so run `cargo test` again"
            );
        }
        Ok(Pin { url, commit })
    }
}

/// Returns git's answer about the notebook. A copy from an archive has no answers.
fn ask(notebook: &Path, arguments: &[&str]) -> Option<String> {
    git::is_root(notebook).then(|| git::run(notebook, arguments).ok())?
}

/// Returns the newest commit of this copy that is published, or else `tip`, the newest of the repository.
fn newest_shared(notebook: &Path, tip: String) -> String {
    // A copy that is out of date does not know the tip.
    let published = [&tip, "origin/HEAD", "@{upstream}"];
    published.iter().find_map(|it| ask(notebook, &["merge-base", "HEAD", it])).unwrap_or(tip)
}

/// Returns git's list of the branches and tags of a repository.
fn references(url: &str) -> Result<String> {
    let listed = git::run(Path::new("."), &["ls-remote", "--", url]);
    listed.with_context(|| format!("cannot read the repository {url}"))
}

/// Returns the commit that a name stands for in a repository.
fn resolve(url: &str, rev: &str) -> Result<String> {
    let listed = references(url)?;
    // The first form is the commit behind an annotated tag.
    for name in [
        &format!("refs/tags/{rev}^{{}}"),
        &format!("refs/tags/{rev}"),
        &format!("refs/heads/{rev}"),
        rev,
    ] {
        if let Some(commit) =
            listed.lines().find_map(|it| it.strip_suffix(name)?.strip_suffix('\t'))
        {
            return Ok(commit.to_string());
        }
    }
    let is_commit = rev.len() >= 7 && rev.chars().all(|digit| digit.is_ascii_hexdigit());
    ensure!(is_commit, "{url} has no branch or tag `{rev}`: choose one, or a commit, with --rev");
    Ok(rev.to_string())
}

fn file_url(folder: &Path) -> Result<String> {
    let path = absolute(folder)?.display().to_string().replace('\\', "/");
    Ok(format!("file:///{}", path.trim_start_matches('/')))
}

/// Returns a remote's address in a form that Cargo accepts, and without a token, which would be published.
fn for_cargo(address: &str, is_readable: impl Fn(&str) -> bool) -> String {
    match (address.split_once("://"), address.split_once(':')) {
        (Some((scheme @ ("http" | "https"), rest)), _) => {
            let authority = rest.split('/').next().unwrap_or(rest);
            format!("{scheme}://{}", &rest[authority.rfind('@').map_or(0, |at| at + 1)..])
        }
        // A single letter is a drive of Windows.
        (None, Some((host, path))) if host.len() > 1 => ssh_url(host, path, is_readable),
        _ => address.to_string(),
    }
}

/// Returns the URL for git's short form `host:path`.
fn ssh_url(host: &str, path: &str, is_readable: impl Fn(&str) -> bool) -> String {
    // A relative path starts in the home folder, but services such as GitHub have none. Only trying tells them apart.
    let is_relative = !path.starts_with(['/', '~']);
    let in_home = format!("ssh://{host}/~/{path}");
    if is_relative && is_readable(&in_home) {
        return in_home;
    }
    format!("ssh://{host}/{}", path.trim_start_matches('/'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_relative_path_starts_in_the_home_folder() {
        for (address, url) in [
            ("host:a/b", "ssh://host/~/a/b"),
            ("host:/a/b", "ssh://host/a/b"),
            ("host:~/b", "ssh://host/~/b"),
            ("host:~al/b", "ssh://host/~al/b"),
        ] {
            assert_eq!(for_cargo(address, |_| true), url);
        }
    }

    #[test]
    fn an_address_becomes_a_url_without_a_token() {
        for host in ["example.org", "é.example"] {
            for path in ["", "a/b.git", "a@b/c:d"] {
                let ssh = format!("ssh://git@{host}/{path}");
                assert_eq!(for_cargo(&format!("git@{host}:{path}"), |_| false), ssh);
                assert_eq!(for_cargo(&ssh, |_| true), ssh);
                for user in ["", "token@", "me:p@ss@"] {
                    let url = for_cargo(&format!("https://{user}{host}:8/{path}"), |_| true);
                    assert_eq!(url, format!("https://{host}:8/{path}"));
                }
            }
        }
    }
}
