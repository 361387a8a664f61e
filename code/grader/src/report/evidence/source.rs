//! The functions of a solution: which one contains a line, which others it calls, and which fields it changes.
//!
//! It reads tokens and knows no types, so it may see a call that is none. Rules stay silent if that leaves a choice.

use super::tokens::{Token, arms, is_of_a_name, next, skip, text, tokens};
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// The functions of a solution.
#[derive(Debug, Default)]
pub(super) struct Source {
    pub(super) functions: Vec<Function>,
    /// The name of the type on stable storage.
    pub(super) stable: String,
}

#[derive(Debug)]
pub(super) struct Function {
    pub(super) name: String,
    pub(super) file: PathBuf,
    /// The type that it belongs to; empty for a free function.
    owner: String,
    /// The tokens from its name to its body.
    head: Vec<Token>,
    body: Vec<Token>,
}

/// A line in a function.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Site {
    /// The index of the function.
    pub(super) function: usize,
    pub(super) line: u32,
}

/// Methods that change the value on which they are called.
const CHANGING: &str = "append apply clear drain entry extend get_mut insert iter_mut pop pop_back pop_first \
    pop_front push push_back push_front remove replace resize resize_with retain split_off take truncate";

impl Source {
    /// Reads the library of the builder's project, or else these files.
    pub(super) fn of<'a>(files: impl Iterator<Item = &'a str>) -> Self {
        let files: BTreeSet<&str> = files.collect();
        let mut files: BTreeSet<PathBuf> = files.into_iter().filter_map(found).collect();
        let library = crate::solution::project().join("src").canonicalize().ok();
        if let Some(library) = library.filter(|it| files.iter().any(|file| file.starts_with(it))) {
            add_modules(&library, &mut files);
        }
        let mut source = Source::default();
        for file in files {
            source.add(&file, &fs::read_to_string(&file).unwrap_or_default());
        }
        source
    }

    fn add(&mut self, file: &Path, code: &str) {
        let all = tokens(code);
        let (mut at, mut owner) = (0, (String::new(), 0));
        while at < all.len() {
            let open = || next(&all, at, &["{", ";"]);
            match [0, 1, 2].map(|ahead| text(&all, at + ahead)) {
                ["cfg", "(", "test"] => at = skip(&all, open()) - 1,
                ["type", "Stable", "="] => self.stable = text(&all, at + 3).to_string(),
                ["impl", ..] => owner = (type_of(&all[at..open()]), skip(&all, open())),
                ["fn", name, _] if name != "(" && text(&all, open()) == "{" => {
                    let (open, end) = (open(), skip(&all, open()));
                    self.functions.push(Function {
                        name: name.to_string(),
                        file: file.to_owned(),
                        owner: if at < owner.1 { owner.0.clone() } else { String::new() },
                        head: all[at + 1..open].to_vec(),
                        body: all[open..end].to_vec(),
                    });
                    at = end - 1;
                }
                _ => {}
            }
            at += 1;
        }
    }

    /// Returns the site of a line, if it is in one of the functions.
    pub(super) fn at(&self, file: &str, line: u32) -> Option<Site> {
        let name = Path::new(file).file_name();
        let is_around = |it: &Function| {
            it.file.file_name() == name
                && (it.line()..=it.body.last().map_or(0, |last| last.line)).contains(&line)
                && found(file).is_some_and(|file| file == it.file)
        };
        Some(Site { function: self.functions.iter().position(is_around)?, line })
    }

    /// Returns the handler of the layer with this name.
    pub(super) fn handler(&self, name: &str) -> Option<usize> {
        let layer = &self.functions.iter().find(|it| it.name == "on_recovery")?.owner;
        let is_it = |it: &Function| it.name == name && it.owner == *layer;
        only((0..self.functions.len()).filter(|&at| is_it(&self.functions[at])))
    }

    /// Returns the first line of a function.
    pub(super) fn start(&self, function: usize) -> Site {
        Site { function, line: self.functions[function].line() }
    }

    /// Returns the functions that this one may call for an event with this text, each with the line of the call.
    pub(super) fn calls(&self, function: usize, event: &str) -> Vec<(usize, u32)> {
        let caller = &self.functions[function];
        let (body, mut calls) = (caller.for_event(event), Vec::new());
        for (at, token) in body.iter().enumerate() {
            let before = |back: usize| text(&body, at.wrapping_sub(back));
            if text(&body, at + 1) != "(" && (before(1), before(2)) != ("::", "Self") {
                continue;
            }
            let fits = |called: &Function| match (before(2), before(1)) {
                ("ctx", ".") => false,
                ("self", ".") | ("Self", "::") => called.owner == caller.owner,
                (path, "::") => called.owner == path || called.owner.is_empty(),
                (_, ".") if !called.takes("self") => false,
                (_, ".") => {
                    called.owner != caller.owner || before(3) != "." && !caller.takes("self")
                }
                _ => called.owner.is_empty(),
            };
            let called = self.functions.iter().enumerate();
            let called = called.filter(|(_, it)| it.name == token.text && fits(it));
            calls.extend(called.map(|(called, _)| (called, token.line)));
        }
        calls
    }

    /// Returns this function and all that it may call for an event, directly or not.
    pub(super) fn reachable(&self, function: usize, event: &str) -> Vec<usize> {
        let (mut all, mut done) = (vec![function], 0);
        while let Some(&caller) = all.get(done) {
            for (called, _) in self.calls(caller, event) {
                if !all.contains(&called) {
                    all.push(called);
                }
            }
            done += 1;
        }
        all
    }

    /// Returns all calls of a function.
    pub(super) fn callers(&self, called: usize) -> Vec<Site> {
        let calls_in = |function| {
            let calls = self.calls(function, "").into_iter().filter(|(it, _)| *it == called);
            calls.map(move |(_, line)| Site { function, line })
        };
        (0..self.functions.len()).flat_map(calls_in).collect()
    }

    /// Returns the line in which a function calls a method of the context, itself or through a plain helper.
    pub(super) fn asks_for(&self, function: usize, method: &str) -> Option<u32> {
        let own = |function: usize| self.functions[function].line_of(&[".", method, "("]);
        let is_helper = |called: usize| own(called).is_some() && self.functions[called].is_small();
        let mut calls = self.calls(function, "").into_iter();
        own(function).or_else(|| Some(calls.find(|(called, _)| is_helper(*called))?.1))
    }
}

impl Function {
    fn line(&self) -> u32 {
        self.head.first().map_or(0, |name| name.line)
    }

    /// Whether this word is in its signature.
    pub(super) fn takes(&self, word: &str) -> bool {
        self.head.iter().any(|token| token.text == word)
    }

    /// Whether it has a name that contains one of these parts.
    pub(super) fn speaks_of(&self, parts: &[&str]) -> bool {
        let names = self.body.iter().filter(|token| token.text != "match");
        names.into_iter().any(|token| parts.iter().any(|part| token.text.contains(part)))
    }

    /// Whether its result is of this type.
    pub(super) fn returns(&self, name: &str) -> bool {
        self.head.windows(2).any(|pair| pair[0].text == "->" && pair[1].text == name)
    }

    /// Whether it has at most two statements.
    pub(super) fn is_small(&self) -> bool {
        self.body.iter().filter(|token| token.text == ";").count() <= 2
    }

    /// Whether it has a condition.
    pub(super) fn decides(&self) -> bool {
        ["if", "match", "while", "else"].iter().any(|word| self.line_of(&[word]).is_some())
    }

    /// Returns the number of words that begin a branch, in an event with this text.
    pub(super) fn branches(&self, event: &str) -> usize {
        let is_branch = |it: &&Token| ["if", "match", "while", "else"].contains(&&*it.text);
        self.for_event(event).iter().filter(is_branch).count()
    }

    /// Whether every way through the line `from` goes on to the later line `to`, as far as blocks and `return` show.
    pub(super) fn leads(&self, from: u32, to: u32) -> bool {
        let mut depth = 0_usize;
        for token in self.body.iter().filter(|it| (from..to).contains(&it.line)) {
            match &*token.text {
                "{" => depth += 1,
                "}" => depth = depth.saturating_sub(1),
                "return" => return false,
                _ => {}
            }
        }
        depth == 0
    }

    /// Returns the first line with these tokens in a row.
    pub(super) fn line_of(&self, words: &[&str]) -> Option<u32> {
        let is_it = |row: &&[Token]| row.iter().map(|it| &it.text).eq(words);
        Some(self.body.windows(words.len()).find(is_it)?[0].line)
    }

    /// Returns the names of the fields that it uses.
    pub(super) fn fields(&self) -> BTreeSet<&str> {
        let is_field = |row: &&[Token]| row[0].text == "." && row[2].text != "(";
        self.body.windows(3).filter(is_field).map(|row| &*row[1].text).collect()
    }

    /// Whether a line is inside a loop.
    pub(super) fn repeats(&self, line: u32) -> bool {
        self.body.iter().enumerate().any(|(at, token)| {
            let end = || skip(&self.body, next(&self.body, at + 1, &["{", ";"]));
            let is_loop = ["for", "while", "loop", "for_each"].contains(&&*token.text);
            is_loop
                && token.line <= line
                && self.body.get(end() - 1).is_some_and(|it| line <= it.line)
        })
    }

    /// Returns the first line that may change this field in an event with this text.
    pub(super) fn changes(&self, field: &str, event: &str) -> Option<u32> {
        let body = self.for_event(event);
        let is_changed = |at: usize| {
            let is_field = matches!(text(&body, at.wrapping_sub(1)), "." | "*");
            let mut end = at + 1;
            while matches!(text(&body, end), "." | "[") {
                if CHANGING.split(' ').any(|it| it == text(&body, end + 1)) {
                    return true;
                }
                end = if text(&body, end) == "." { end + 2 } else { skip(&body, end) };
            }
            let is_borrowed = (2..6).any(|back| {
                let from = at.wrapping_sub(back);
                (text(&body, from), text(&body, from.wrapping_add(1))) == ("mut", "self")
            });
            let after_tuple = next(&body, end, &[")", ";"]);
            let is_in_tuple =
                (text(&body, after_tuple), text(&body, after_tuple + 1)) == (")", "=");
            let is_assigned = matches!(text(&body, end), "=" | "+=" | "-=" | "^=");
            is_field && (is_assigned || is_borrowed || is_in_tuple)
        };
        let at = (0..body.len()).find(|&at| text(&body, at) == field && is_changed(at))?;
        Some(body[at].line)
    }

    /// Returns its body without the arms for other packets, timers and requests than that of an event.
    fn for_event(&self, event: &str) -> Vec<Token> {
        let words: BTreeSet<&str> = event.split(|c| !is_of_a_name(c)).collect();
        let mut dead = Vec::new();
        for at in
            (0..self.body.len()).filter(|&at| !event.is_empty() && self.body[at].text == "match")
        {
            let arms = arms(&self.body, at).into_iter().filter_map(|(pattern, body)| {
                let pattern = &self.body[pattern];
                let pattern = &pattern[..next(pattern, 0, &["if"])];
                let mut names = pattern.windows(2).filter(|pair| pair[0].text == "::").peekable();
                names.peek()?;
                Some((names.any(|pair| words.contains(&*pair[1].text)), body))
            });
            let (taken, others): (Vec<_>, Vec<_>) = arms.partition(|(is_taken, _)| *is_taken);
            // The function may match on something other than the event.
            dead.extend(others.into_iter().filter(|_| !taken.is_empty()).map(|(_, body)| body));
        }
        let live =
            self.body.iter().enumerate().filter(|(at, _)| !dead.iter().any(|it| it.contains(at)));
        live.map(|(_, token)| token.clone()).collect()
    }
}

/// Returns the item if there is exactly one.
pub(super) fn only<T>(items: impl IntoIterator<Item = T>) -> Option<T> {
    let mut items = items.into_iter();
    items.next().filter(|_| items.next().is_none())
}

/// Returns the name of the type in the head of an `impl`.
fn type_of(head: &[Token]) -> String {
    let (mut depth, mut name) = (0, "");
    for token in head.iter().take_while(|token| token.text != "where") {
        match &*token.text {
            "<" => depth += 1,
            ">" => depth -= 1,
            word if depth == 0 => name = word,
            _ => {}
        }
    }
    name.to_string()
}

/// Adds the Rust files in and below a folder, except the programs of a project.
fn add_modules(folder: &Path, files: &mut BTreeSet<PathBuf>) {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let path = entry.path();
        if ["bin", "main.rs", "live.rs", "cluster.rs"].iter().any(|it| path.ends_with(it)) {
            continue;
        }
        if entry.file_type().is_ok_and(|it| it.is_dir()) {
            add_modules(&path, files);
        } else if path.extension().is_some_and(|it| it == "rs") {
            files.insert(path);
        }
    }
}

/// Returns the path as builders see it: relative to the project, with forward slashes.
pub(super) fn shown(path: &Path) -> String {
    let project = crate::solution::project().canonicalize().unwrap_or_default();
    path.strip_prefix(project).unwrap_or(path).display().to_string().replace('\\', "/")
}

/// Finds a source file. In a workspace, the compiler names files relative to the workspace's root,
/// which may be any folder above the project.
fn found(file: &str) -> Option<PathBuf> {
    let starts = [crate::solution::project(), std::env::current_dir().unwrap_or_default()];
    let mut paths = starts.iter().flat_map(|start| start.ancestors()).map(|root| root.join(file));
    paths.find(|path| path.is_file())?.canonicalize().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    const CODE: &str = "impl<M> Layer for Node<M> {
        fn on_receive(&mut self, msg: Msg, ctx: &mut Context<Self>) {
            match msg {
                Msg::Put { key } => self.put(key),
                Msg::Get(key) if key > 0 => { ctx.send(key); self.table.send(); }
            }
        }
        fn put(&mut self, key: u8) { (self.last, self.any) = (key, self.seen == key); }
        fn send(&self) {}
    }
    #[cfg(test)]
    mod tests { fn put() {} }";

    #[test]
    fn calls_and_changes_are_those_of_the_event() {
        let mut source = Source::default();
        source.add(Path::new("lib.rs"), CODE);
        assert_eq!(source.functions.len(), 3);
        assert_eq!(source.calls(0, "Put { key: 1 }"), [(1, 4)]);
        assert_eq!(source.calls(0, "Get(1)"), []);
        let changes = ["last", "any", "seen"].map(|it| source.functions[1].changes(it, ""));
        assert_eq!(changes, [Some(8), Some(8), None]);
    }
}
