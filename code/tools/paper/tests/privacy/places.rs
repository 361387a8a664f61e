//! The kinds of places that notes have. `SECRET` stands where nothing may be published, and `MARKER` where all must be.

/// Lines of SUMMARY.md, and files with their paths below the folder `DIR`, which is the place's own.
pub(crate) struct Place {
    pub(crate) summary: &'static str,
    pub(crate) files: &'static [(&'static str, &'static str)],
}

/// What stands for `PRIVATE` in a file.
pub(crate) const FRONT_MATTER: [&str; 6] = [
    "---\npublish: false\n---\n",
    "---\npublish: False # until the exam\n---\n",
    "\u{feff}---\ndate of the lecture: 2026-10-01\ndraft: True\n---\n",
    "---\n{tags: [a], \"publish\": no}\n---\n",
    "+++\ndraft = true\n+++\n",
    "---\nshare: false\n---\n",
];

/// What stands for `PICTURE`.
pub(crate) const PICTURES: [&str; 5] = [
    "![[a b.svg]]",
    "![](img/a%20b.svg)",
    "![](img/a b.svg)",
    "<img src=\"img/a b.svg\">",
    "[[a b.svg|it]]",
];

/// What stands for `LESSON`: something for the search, the glossary, the link previews, the cards, the tables and a bundle.
pub(crate) const LESSON: &str = "# SECRET\n\nA <dfn id=\"term-DIR\" title=\"SECRET.\">SECRET</dfn> term.\n\n\
    ### Exercise 40: SECRET\n\n<details class=\"check\">\n<summary>SECRET?</summary>\n\nSECRET\n\n</details>\n\n{{#edit main.rs}}\n";

const PROGRAM: (&str, &str) = ("main.rs", "fn main() { println!(\"SECRET\") }");
const LISTED: &str = "- [A](DIR/a.md)\n";

pub(crate) const PLACES: [Place; 22] = [
    Place {
        summary: "- [SECRET](DIR/SECRET.md)\n",
        files: &[("SECRET.md", "PRIVATELESSON\nPICTURE"), ("img/a b.svg", "SECRET"), PROGRAM],
    },
    Place {
        summary: "\n# SECRET\n\n- [SECRET]()\n  - [SECRET](DIR/SECRET/a.md)\n\n# More\n\n",
        files: &[("SECRET/a.md", "PRIVATESECRET")],
    },
    Place {
        summary: "- [SECRET](DIR/README.md)\n  - [A](DIR/a.md)\n",
        files: &[
            ("README.md", "PRIVATELESSON"),
            PROGRAM,
            (
                "a.md",
                "<details class=\"check\">\n<summary>MARKER?</summary>\n\nYes\n\n</details>\n",
            ),
        ],
    },
    Place {
        summary: "- [A](DIR/a.md)\n  - [SECRET](DIR/SECRET.md)\n",
        files: &[("a.md", "[[SECRET|MARKER]] and [more](SECRET.md)"), ("SECRET.md", "PRIVATE")],
    },
    Place {
        summary: "",
        files: &[
            ("unlisted.md", "PRIVATEPICTURE\n\n{{#include b.txt}}"),
            ("img/a b.svg", "SECRET"),
            ("b.txt", "SECRET"),
        ],
    },
    Place {
        summary: LISTED,
        files: &[("a.md", "PICTURE"), ("draft.md", "PRIVATEPICTURE"), ("img/a b.svg", "MARKER")],
    },
    Place {
        summary: LISTED,
        files: &[
            ("a.md", "# A %%SECRET%%\n\nMARKER %%PICTURE%%\n\n%%\nLESSON\n%%\n"),
            ("img/a b.svg", "SECRET"),
            PROGRAM,
        ],
    },
    Place {
        summary: LISTED,
        files: &[
            ("a.md", "A[^b] %%ask[^a]%%\n\n[^a]: SECRET PICTURE\n\n[^b]: MARKER\n"),
            ("img/a b.svg", "SECRET"),
        ],
    },
    Place {
        summary: LISTED,
        files: &[
            (
                "a.md",
                "---\nwhat I think of it: SECRET\n---\nMARKER <!-- SECRET -->\n\n<!-- PICTURE\n\nLESSON -->\n",
            ),
            ("img/a b.svg", "SECRET"),
        ],
    },
    Place {
        summary: LISTED,
        files: &[("a.md", "{{#include part.txt}}\n"), ("part.txt", "MARKER\n\n%%SECRET%%\n")],
    },
    Place {
        summary: LISTED,
        files: &[
            ("a.md", "MARKER\n\n> [!solution]-\n> ANSWER PICTURE\n"),
            ("img/a b.svg", "ANSWER"),
        ],
    },
    Place {
        summary: "",
        files: &[
            (".git/objects/1a", "SECRET"),
            (".obsidian/a.json", "SECRET"),
            (".env", "SECRET"),
            ("tool/target/debug/a.d", "SECRET"),
        ],
    },
    Place {
        summary: "",
        files: &[
            ("a.md~", "SECRET"),
            ("#a.md#", "SECRET"),
            ("a.BAK", "SECRET"),
            ("a.md.1", "SECRET"),
            ("unused.pdf", "SECRET"),
        ],
    },
    Place {
        summary: "",
        files: &[
            ("a.markdown", "%%SECRET%%"),
            ("a.txt", "PRIVATESECRET"),
            (".nojekyll", "MARKER"),
            (".well-known/a", "MARKER"),
        ],
    },
    Place {
        summary: "",
        files: &[
            (".gitignore", "*.log\n!kept.log\nSECRET/\n"),
            ("a.log", "SECRET"),
            ("SECRET/b.png", ""),
            ("kept.log", "SECRET"),
        ],
    },
    Place {
        summary: LISTED,
        files: &[(".gitignore", "a.md\n"), ("a.md", "SECRET PICTURE"), ("img/a b.svg", "SECRET")],
    },
    Place {
        summary: LISTED,
        files: &[
            (".gitignore", "img\n"),
            ("a.md", "PICTURE"),
            ("img/a b.svg", "MARKER"),
            ("img/c.svg", "SECRET"),
        ],
    },
    Place {
        summary: LISTED,
        files: &[
            ("a.md", "[It](.demo/)"),
            (".demo/index.html", "<img src=a.svg>"),
            (".demo/a.svg", "MARKER"),
            (".demo/b.svg", "SECRET"),
        ],
    },
    Place {
        summary: LISTED,
        files: &[
            ("a.md", "[MARKER](SECRET.md) [b](b.markdown)"),
            ("b.markdown", "%%SECRET%%"),
            ("SECRET.md", "PRIVATE"),
            ("SECRET.pdf", ""),
            ("SECRET (1).pdf", ""),
            ("SECRET.assets/old.png", ""),
        ],
    },
    Place {
        summary: LISTED,
        files: &[
            ("a.md", "[[b.canvas|MARKER]] %%[all](scans/)%%"),
            ("b.canvas", "%%SECRET%%"),
            ("scans/1.jpg", "SECRET"),
            ("Thumbs.db", "SECRET"),
        ],
    },
    Place {
        summary: "",
        files: &[("../python/marks.js", "SECRET"), ("../bundles/old.js", "SECRET")],
    },
    Place {
        summary: "",
        files: &[("../404.md", "MARKER %%SECRET%% <!-- SECRET -->"), ("../index.html", "SECRET")],
    },
];
