//! From the text of a snippet to a program, by rustdoc's rules.

use std::collections::BTreeSet;

use crate::bundle::OWN_IMPORT;
use crate::bundle::tokens::{Token, tokens, tokens_of_piece};

/// Returns a snippet as it is compiled: rustdoc hides the lines that begin with a hash and a space, and two
/// hashes stand for one.
pub(crate) fn unhidden(code: &str) -> String {
    let line = |line: &str| match line.trim_start() {
        "#" => String::new(),
        text if text.starts_with("##") => line.replacen('#', "", 1),
        text => text.strip_prefix("# ").unwrap_or(line).to_owned(),
    };
    code.lines().flat_map(|text| [line(text), "\n".to_owned()]).collect()
}

/// Returns the snippet that is compiled as exactly this code, and hides none of it.
pub(crate) fn escaped(code: &str) -> String {
    let line = |line: &str| {
        let is_kept = unhidden(line).strip_suffix('\n') == Some(line);
        if is_kept { line.to_owned() } else { line.replacen('#', "##", 1) }
    };
    code.lines().flat_map(|text| [line(text), "\n".to_owned()]).collect()
}

/// Returns the edition of a block with these words after its fence.
pub(crate) fn edition(info: &str) -> &str {
    info.split([',', ' ', '\t']).find_map(|word| word.strip_prefix("edition")).unwrap_or("2024")
}

/// Counts the attributes such as `#[test]` and `#[tokio::test]`.
pub(crate) fn count_tests(code: &str) -> usize {
    let is_test = |it: &&[Token<'_>]| {
        (it[0].is("#") && it[1].is("[") || it[0].is(":") && it[1].is(":"))
            && it[2].is("test")
            && it[3].is("]")
    };
    tokens_of_piece(code).windows(4).filter(is_test).count()
}

/// Returns whether the code has tests, and nothing else to run.
pub(crate) fn has_only_tests(code: &str) -> bool {
    count_tests(code) > 0 && !has_main(code) && without_statements(code) == code
}

/// Returns whether the code is the body of a function that returns a `Result`.
pub(crate) fn ends_with_result(code: &str) -> bool {
    !has_main(code) && code.trim_end().ends_with("(())")
}

/// mdBook decides in the same way.
pub(crate) fn has_main(code: &str) -> bool {
    code.contains("fn main")
}

/// Removes the outermost `main` with its attributes.
pub(crate) fn without_main(code: &str) -> String {
    let tokens = tokens(code).unwrap_or_default();
    let (mut start, mut at, mut is_main) = (0, 0, false);
    while let Some(token) = tokens.get(at) {
        is_main |= token.is("main") && at > 0 && tokens[at - 1].is("fn");
        // An inner attribute belongs to the whole program.
        let is_end = token.is(";") || token.is("{") || at > 0 && tokens[at - 1].is("!");
        at = token.close.max(at) + 1;
        if is_main && token.is("{") {
            let bytes = tokens[start].offset_in(code)..tokens[at - 1].offset_in(code) + 1;
            return [&code[..bytes.start], &code[bytes.end..]].concat();
        } else if is_end && !is_main {
            start = at;
        }
    }
    code.to_owned()
}

/// Blanks the statements outside functions, so that only items remain. No line moves.
pub(crate) fn without_statements(code: &str) -> String {
    items(code, |name| name == "thread_local")
}

/// Like [`without_statements`], but keeps all calls of macros that are not known to be statements.
pub(crate) fn with_unknown_macros(code: &str) -> String {
    const STATEMENTS: [&str; 8] =
        ["assert", "dbg", "debug_assert", "eprint", "panic", "print", "todo", "write"];
    items(code, |name| !STATEMENTS.iter().any(|start| name.starts_with(start)))
}

/// Blanks all but the items, and the calls in parentheses of each macro that `makes_items`.
fn items(code: &str, makes_items: fn(&str) -> bool) -> String {
    const ITEMS: &str =
        "async const enum extern fn impl macro_rules mod pub static struct trait type union use";
    let (tokens, mut kept) = (tokens(code).unwrap_or_default(), code.as_bytes().to_vec());
    let is = |at: usize, words: &str| {
        tokens.get(at).is_some_and(|it| words.split(' ').any(|word| it.is(word)))
    };
    let after = |at: usize| tokens[at].close.max(at) + 1;
    let offset = |at: usize| tokens.get(at).map_or(code.len(), |it| it.offset_in(code));
    let mut at = 0;
    while at < tokens.len() && !has_main(code) {
        let start = at;
        while is(at, "# ! [ unsafe") {
            at = after(at);
        }
        let mut name = at;
        while is(name + 1, ":") && is(name + 2, ":") {
            name += 3;
        }
        let is_call = is(name + 1, "!") && is(name + 2, "( [") && is(after(name + 2), ";");
        let is_item = is(at, ITEMS) || is_call && makes_items(tokens[name].text);
        let ends =
            if is(at, "const let static type use") && !is(at + 1, "fn") { ";" } else { "; {" };
        while at < tokens.len() && !is(at, ends) {
            at = after(at);
        }
        // A macro with braces, such as `proptest!`, usually makes items.
        let is_macro = at > start && is(at - 1, "!") && is(at, "{");
        at = if at < tokens.len() { after(at) } else { at };
        if !is_item && !is_macro {
            kept[offset(start)..offset(at)]
                .iter_mut()
                .filter(|it| **it != b'\n')
                .for_each(|it| *it = b' ');
        }
    }
    String::from_utf8_lossy(&kept).into_owned()
}

/// Returns the program that `run.js` sends to the Playground.
pub(crate) fn for_playground(code: &str, bundle: &str) -> String {
    let mut code = code
        .replace("extern crate distsys;", "use {};")
        .replace("extern crate my_code;", "use {};");
    // The crates are modules there, so each module of the snippet must import them.
    let crates = if bundle.ends_with(OWN_IMPORT) { "{distsys, my_code}" } else { "distsys" };
    for end in ends_of_modules(&code).into_iter().rev().filter(|_| !bundle.is_empty()) {
        code.insert_str(end, &format!("#[allow(unused)] use crate::{crates}; "));
    }
    if has_main(&code) || has_only_tests(&code) {
        return format!("{code}\n{bundle}");
    }
    let result = if ends_with_result(&code) { "-> Result<(), impl std::fmt::Debug>" } else { "" };
    format!("fn main() {result} {{ {code}\n}}\n{bundle}")
}

/// Returns the offsets of the braces that close the modules in some code.
fn ends_of_modules(code: &str) -> BTreeSet<usize> {
    let tokens = tokens(code).unwrap_or_default();
    let modules = tokens.windows(3).filter(|it| it[0].is("mod") && it[2].is("{"));
    modules.map(|it| tokens[it[2].close].offset_in(code)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hidden_lines_are_compiled() {
        assert_eq!(unhidden("# use a;\n#[b]\n#\n ## c\n"), "use a;\n#[b]\n\n # c\n");
    }

    #[test]
    fn items_stay_on_their_lines_among_any_statements() {
        let items = [
            "use a::{b, c};\n",
            "#[test] fn t() { let a; }\n",
            "const A: B = B { c: 1 };\n",
            "struct S(u8);\n",
            "const fn f() {}\n",
            "a::m! { b }\n",
            "std::thread_local!(static A: u8 = 1);\n",
        ];
        let statements = [
            "let ü = S { a: \"}\" }.b();\n",
            "if a { b } else { c }\n",
            "println!(\"#[test]\");\n",
            "unsafe { f() }\n",
            "[1].map(f);\n",
        ];
        for seed in 0..500 {
            let code = notes::stock::shuffled(&[&items[..], &statements].concat(), 6, seed);
            let expected = code
                .split_inclusive('\n')
                .map(|it| if items.contains(&it) { it.trim() } else { "" });
            assert!(without_statements(&code).lines().map(str::trim).eq(expected), "{code}");
            assert_eq!(count_tests(&code), code.matches(items[1]).count());
        }
    }
}
