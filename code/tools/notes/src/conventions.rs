//! The ways in which other tools keep notes private, each with its source. The rules of Hugo and Jekyll that need
//! more than a sign are in `import/sites.rs` of the package `book`.

use std::borrow::Cow;

/// A sign that a page, a file or a part of a page is private, or that it is meant to be published.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sign {
    /// A property of a page with the value that keeps it private.
    Hides(&'static str, bool),
    /// A property that is true of the pages to be published. The tool publishes no others.
    Selects(&'static str),
    /// A folder of unpublished or old versions, in lower case.
    Folder(&'static str),
    /// A part of the name of a conflict copy, in lower case.
    Conflict(&'static str),
    /// The marks between which a comment stands, in lower case.
    Block(&'static str, &'static str),
    /// A tool's settings, and the key of their list of folders and files that are not published.
    Excludes(&'static str, &'static str),
    /// The same for a list of those that are published. The tool publishes no others, unless they opt in.
    Includes(&'static str, &'static str),
    /// A word by which owners mark a private page, in a tag, a property or the name of a folder. It is in lower case.
    Suggests(&'static str),
    /// A part of a computer's name, in lower case. A conflict copy has that name after the name of its original.
    Device(&'static str),
}

/// All signs, each with the tool and the part of its manual that defines it.
pub(crate) const CONVENTIONS: &[(Sign, &str)] = &[
    (Sign::Hides("publish", false), "Obsidian Publish, \"Publish your content\""),
    (Sign::Selects("publish"), "the same; Quartz, \"Private Pages\" (ExplicitPublish)"),
    (
        Sign::Excludes(".obsidian/publish.json", "\"excluded\""),
        "Obsidian Publish, \"Publish filters\"",
    ),
    (Sign::Includes(".obsidian/publish.json", "\"included\""), "the same"),
    (Sign::Excludes("../quartz.config.ts", "ignorePatterns"), "Quartz, \"Private Pages\""),
    (Sign::Hides("draft", true), "Hugo, \"Front matter\"; Quartz, \"Private Pages\""),
    (Sign::Hides("headless", true), "Hugo, \"Front matter\""),
    (Sign::Block("{{< comment >}}", "{{< /comment >}}"), "Hugo, \"Shortcodes\""),
    (Sign::Block("{{% comment %}}", "{{% /comment %}}"), "the same"),
    (Sign::Block("{% comment %}", "{% endcomment %}"), "Liquid, \"Template\", for Jekyll"),
    (Sign::Block("{%- comment -%}", "{%- endcomment -%}"), "the same"),
    (Sign::Block("{% #", "%}"), "the same"),
    (Sign::Block("{::comment}", "{:/comment}"), "kramdown, \"Extensions\", for Jekyll"),
    (Sign::Excludes("_config.yml", "exclude"), "Jekyll, \"Configuration Options\""),
    (Sign::Hides("published", false), "Jekyll, \"Front Matter\""),
    (Sign::Folder("_drafts"), "Jekyll, \"Posts\""),
    (Sign::Hides("private", true), "no one tool: owners write it by themselves"),
    (Sign::Hides("dg-publish", false), "Digital Garden for Obsidian, \"Getting started\""),
    (Sign::Selects("dg-publish"), "the same"),
    (Sign::Hides("share", false), "Enveloppe for Obsidian, its share key"),
    (Sign::Selects("share"), "the same"),
    (Sign::Hides("public", false), "Logseq, \"Publishing\""),
    (Sign::Selects("public"), "the same"),
    (Sign::Folder("logseq/bak"), "Logseq, the folder of a graph"),
    (Sign::Folder("logseq/version-files"), "the same"),
    (Sign::Folder("logseq/.recycle"), "the same"),
    (Sign::Excludes("logseq/config.edn", ":hidden"), "Logseq, the comments in that file"),
    (Sign::Block("#+begin_comment", "#+end_comment"), "Logseq, \"Advanced commands\""),
    (Sign::Conflict("conflicted copy "), "Dropbox, Nextcloud and Obsidian Sync, on conflicts"),
    (Sign::Conflict("(conflicted copy)"), "Dropbox, for folders"),
    (Sign::Conflict("(case conflict"), "Dropbox, \"Case conflicts\""),
    (Sign::Folder(".stversions"), "Syncthing, \"File Versioning\""),
    (Sign::Conflict(".sync-conflict-"), "Syncthing, \"Understanding Synchronization\""),
    (Sign::Conflict("(sfconflict "), "Seafile, \"File conflicts\""),
    (Sign::Conflict("_conflict-20"), "ownCloud's desktop client, \"Conflicts\""),
    (Sign::Device("desktop-"), "OneDrive, \"Duplicate files\"; the names that Windows suggests"),
    (Sign::Device("laptop-"), "the same"),
    (Sign::Device("-pc"), "the same"),
    (Sign::Device("macbook"), "the same, with the names that macOS suggests"),
    (Sign::Device("imac"), "the same"),
    (Sign::Suggests("private"), "no one tool: owners write it by themselves"),
    (Sign::Suggests("draft"), "the same"),
    (Sign::Suggests("drafts"), "the same"),
    (Sign::Suggests("personal"), "the same"),
    (Sign::Suggests("confidential"), "the same"),
    (Sign::Suggests("secret"), "the same"),
    (Sign::Suggests("unpublished"), "the same"),
    (Sign::Suggests("nopublish"), "the same"),
    (Sign::Suggests("no publish"), "the same"),
    (Sign::Suggests("do not publish"), "the same"),
];

/// Returns all signs.
pub fn signs() -> impl Iterator<Item = Sign> {
    CONVENTIONS.iter().map(|(sign, _)| *sign)
}

/// Returns whether a path is that of a conflict copy, or leads through a folder of unpublished or old versions.
pub fn is_other_version(path: &str) -> bool {
    let path = format!("/{}", path.to_lowercase());
    signs().any(|sign| match sign {
        Sign::Folder(folder) => path.contains(&format!("/{folder}/")),
        Sign::Conflict(part) => path.contains(part),
        _ => false,
    })
}

/// Returns a text in which a carriage return by itself, as old Macs wrote it, is a line feed. No byte moves.
pub fn with_line_feeds(text: &str) -> Cow<'_, str> {
    if !text.as_bytes().contains(&b'\r') {
        return text.into();
    }
    let lines: Vec<_> = text.split("\r\n").map(|part| part.replace('\r', "\n")).collect();
    lines.join("\r\n").into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn copies_and_old_versions_are_known_by_their_paths() {
        let others = [
            "Diary (Ann's conflicted copy 2024-01-01).md",
            "a/Diary.sync-conflict-20240101-120000-ABCDEFG.md",
            "graph/logseq/bak/pages/Clocks/2024.md",
            "_drafts/post.md",
        ];
        let notes =
            ["Conflicted copy.md", "Conflict-free types.md", "mylogseq/bak/a.md", "logseq/a.md"];
        assert_eq!(
            (others.map(is_other_version), notes.map(is_other_version)),
            ([true; 4], [false; 4])
        );
    }
}
