//! The files of a new project.

use crate::{Step, Template};
use std::fmt::Write;

/// The place of `distsys` and the grader in a project's Cargo.toml.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Source {
    /// The folder `code/` of a copy of the notebook on this machine.
    Path(String),
    /// The URL of a Git repository.
    Git(String),
}

impl Source {
    fn of(&self, below: &str) -> String {
        match self {
            Source::Path(code) => format!("path = {:?}", format!("{code}{below}")),
            Source::Git(url) => format!("git = {url:?}"),
        }
    }
}

/// The parts of a project that are read from the notebook when the project is made.
#[derive(Clone, Debug)]
pub struct Texts {
    /// The file to fill in.
    pub given: String,
    /// The sections of the README on what is required and what a builder may choose.
    pub about: String,
    /// The table of guarantees.
    pub guarantees: String,
    /// The declarations of the library's items that the project uses.
    pub reference: String,
}

impl Template {
    /// Returns the text of a project's `src/main.rs`.
    pub fn program(&self) -> String {
        include_str!("../frame/main.rs.txt").replace("{scenario}", &self.made_of("mine"))
    }

    /// Returns the files of a project, each with its path and text.
    pub fn files(
        &self,
        package: &str,
        source: &Source,
        texts: &Texts,
    ) -> Vec<(&'static str, String)> {
        let fill = |text| self.fill(text, package, source, texts);
        let mut files = vec![
            ("Cargo.toml", fill(include_str!("../frame/Cargo.toml.txt"))),
            ("README.md", fill(include_str!("../frame/README.md"))),
            (".gitignore", "/target\n".to_string()),
            (".cargo/config.toml", include_str!("../frame/config.toml.txt").to_string()),
            ("src/lib.rs", texts.given.clone()),
            ("src/main.rs", self.program()),
            ("src/live.rs", fill(include_str!("../frame/live.rs.txt"))),
            ("tests/grade.rs", fill(include_str!("../frame/grade.rs.txt"))),
        ];
        files[0].1 += &fill(include_str!("../frame/live.toml.txt"));
        if let Some(service) = self.service {
            // The file is written for FIFO links, so that it compiles, and runs as a test of the
            // notebook.
            let own = include_str!("../frame/own.rs").replace("FifoLink<String>", service);
            files.push(("tests/own.rs", own.replace("fifo-link", self.scenario)));
            files[0].1 += &fill(include_str!("../frame/own.toml.txt"));
            files[1].1 += include_str!("../frame/own.md");
        }
        if let Some(cluster) = self.cluster("mine") {
            let program = include_str!("../frame/cluster.rs.txt").replace("{cluster}", &cluster);
            files.push(("src/cluster.rs", program));
            files[0].1 += &fill(include_str!("../frame/cluster.toml.txt"));
            let shown = cluster.replace("\n    ", "\n");
            files[1].1 += &include_str!("../frame/cluster.md").replace("{cluster}", &shown);
        }
        if self.name == crate::raft::RAFT.name {
            files[1].1 += include_str!("../frame/service.md");
        }
        files[1].1 += &fill(include_str!("../frame/end.md"));
        files[1].1 += &texts.reference;
        files
    }

    /// Replaces the names in braces in a file of the folder `frame`.
    fn fill(&self, text: &str, package: &str, source: &Source, texts: &Texts) -> String {
        text.replace("{package}", package)
            .replace("{source}", &source.of(""))
            .replace("{source_of_grader}", &source.of("/grader"))
            .replace("{source_of_live}", &source.of("/live"))
            .replace("{source_of_zoo}", &source.of("/zoo"))
            .replace("{source_of_net}", &source.of("/net"))
            .replace("{topic}", self.topic())
            .replace("{feature}", self.feature())
            .replace("{scenario}", &self.made_of("mine"))
            .replace("{title}", self.title)
            .replace("{name}", self.name)
            .replace("{steps}", self.steps_as_text().trim_end())
            .replace("{guarantees}", texts.guarantees.trim_end())
            .replace("{about}", texts.about.trim())
    }

    /// Returns the steps as a Markdown list.
    pub(crate) fn steps_as_text(&self) -> String {
        let mut text = String::new();
        for (number, Step { name, wanted, write, .. }) in (1..).zip(self.steps) {
            // Writing to a String cannot fail.
            let _ = write!(text, "{number}. **{name}**: {wanted}");
            if !write.is_empty() {
                let names: Vec<_> = write.iter().map(|name| format!("`{name}`")).collect();
                let _ = write!(text, " Write {}.", names.join(", "));
            }
            text += "\n";
        }
        text
    }
}
