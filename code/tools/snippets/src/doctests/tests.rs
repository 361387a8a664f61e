use std::collections::BTreeSet;

use notes::fixture::Fixture;
use notes::stock;

use super::*;

/// A block of every form. `MARK` is replaced by a statement that fails and names its line.
const FORMS: &str = r###"# Forms

> ```rust
> MARK
> ```
>
> > - ~~~rust,editable
> >   MARK
> >   ~~~

10. ```
    let text = "
      two blanks";
    assert_eq!(text, "\n  two blanks");
    MARK
    ```

Indented:

    MARK

`````rust
let fences = "
````
~~~~
";
MARK
`````

```rust
# let snippets = "
## a hash";
#
assert_eq!(snippets, "\n# a hash");
MARK
```

``` edition2015
let dyn = 1; let async = dyn;
MARK
```

```rust	edition2021
let gen = 1;
MARK
```

```rust
fn main() -> Result<(), String> {
    MARK
    Ok(())
}
```

```rust,noplayground
{{#include parts.rs:first}} {{#include parts.rs:second}}
```

```rust
{{#rustdoc_include whole.rs:3}}
```

{{#playground whole.rs editable}}

{{#include sub/nested.txt}}

```test_harness
#[test]
fn it() { MARK }
```

Note.[^a]

[^a]: With code:

    ```rust
    MARK
    ```

```should_panic
panic!("on purpose");
```

```rust,compile_fail
let number: u8 = "one";
```

```no_run
MARK
```

```rust,ignore,mdbook-runnable
MARK
```

```text
MARK
```

```editable
MARK
```

```rusty
MARK
```

<!--
```rust
MARK
```
-->
"###;

/// Returns a stock book with [`FORMS`]. If `fails`, each marked block that is run panics.
fn book(fails: bool) -> Fixture {
    let statement = |name: &str| format!("assert!({}, \"<<{name}>>\");", !fails);
    let line = |(i, line): (usize, &str)| line.replace("MARK", &statement(&i.to_string())) + "\r\n";
    let page: String = (1..).zip(FORMS.lines()).map(line).collect();
    let parts = "// ANCHOR: first\nlet a = 1;\n// ANCHOR_END: first\n// ANCHOR: second\n";
    Fixture::new(&[
        ("book.toml", "[rust]\nedition = \"2024\"\n"),
        ("src/SUMMARY.md", "- [Forms](forms.md)\n"),
        ("src/forms.md", &format!("\u{feff}{page}")),
        ("src/parts.rs", &format!("{parts}let _ = a; {}\n// ANCHOR_END: second\n", statement("p"))),
        ("src/whole.rs", &format!("fn f() {{}}\nfn main() {{\nf(); {}\n}}\n", statement("w"))),
        ("src/sub/nested.txt", "```rust\n{{#include inner.rs}}\n```\n"),
        ("src/sub/inner.rs", &statement("n")),
    ])
}

fn tested(fixture: &Fixture) -> Outcome {
    test(fixture.project(), &fixture.pages(), &[]).unwrap()
}

/// Returns the names of the statements that have failed.
fn marks(report: &str) -> BTreeSet<&str> {
    let lines = report.lines().map(str::trim);
    lines.filter_map(|line| line.strip_prefix("<<")?.strip_suffix(">>")).collect()
}

#[test]
fn every_form_of_block_passes() {
    let outcome = tested(&book(false));
    assert_eq!((outcome.passed, outcome.problems), (18, Vec::new()));
}

#[test]
fn a_failure_names_its_line() {
    let problems = tested(&book(true)).problems;
    let lines: Vec<_> = problems.iter().filter_map(|problem| problem.line).collect();
    assert_eq!(lines, [3, 7, 11, 20, 22, 30, 38, 43, 48, 55, 59, 63, 65, 67, 76]);
    assert!(problems.iter().all(|problem| problem.file == "src/forms.md"));
}

#[needs::tools(mdbook)]
#[test]
fn the_same_blocks_are_run_as_in_stock_mdbook() {
    let fixture = book(true);
    let Outcome { passed, problems, .. } = tested(&fixture);
    let output = stock::mdbook("test", &fixture);
    let theirs = String::from_utf8_lossy(&output.stderr);
    let ours: String = problems.iter().map(|problem| format!("{problem}\n")).collect();
    assert_eq!(marks(&ours), marks(&theirs));
    assert_eq!(marks(&ours).len(), 14, "{ours}");
    assert_eq!(passed, theirs.matches("... ok").count());
}

#[test]
fn a_compiler_error_names_the_file_and_the_line_of_the_code() {
    let page = "Text.\n\n> ```rust\n> {{#include x.rs:2}}\n> foo();\n> ```\n";
    let fixture = Fixture::new(&[("src/p.md", page), ("src/x.rs", "\nbar();\n")]);
    let text = tested(&fixture).problems[0].to_string();
    assert!(text.starts_with("src/p.md:3: this snippet fails:\n"), "{text}");
    assert!(text.contains("--> src/x.rs:2:1") && text.contains("--> src/p.md:5:1"), "{text}");
}

#[test]
fn a_false_test_in_a_snippet_or_in_its_file_names_file_and_line() {
    let page = "```rust\n{{#include whole.rs}}\n```\n\
        ```rust\n{{#include part.rs:1}}\n```\n\
        ```rust\nfn one() -> u8 { 1 }\nprintln!(\"{}\", one());\n# #[test] fn it() { assert_eq!(one(), N); }\n```\n";
    let file = "fn main() {}\n#[cfg(test)]\nmod tests { #[test] fn it() { assert_eq!(1, N); } }\n";
    let with = |n| {
        let [page, file] = [page, file].map(|text| text.replace('N', n));
        tested(&Fixture::new(&[
            ("src/p.md", &page),
            ("src/whole.rs", &file),
            ("src/part.rs", &file),
        ]))
    };
    let (right, wrong) = (with("1"), with("2").problems);
    assert_eq!((right.passed, right.problems, wrong.len()), (6, Vec::new(), 3));
    for (problem, place) in wrong.iter().zip(["src/whole.rs:3:", "src/part.rs:3:", "src/p.md:10:"])
    {
        assert!(problem.what.contains(&format!("panicked at {place}")), "{problem}");
    }
}

#[test]
fn a_test_that_cannot_run_does_not_pass_in_silence() {
    let page =
        "```rust\nfn main() { #[test] fn inner() {} }\n```\n```rust\n{{#include x.rs:1}}\n```\n";
    let part = "fn f() {}\n#[test] fn it() { crate::elsewhere() }\n";
    let beside = |file| tested(&Fixture::new(&[("src/p.md", page), ("src/x.rs", part), file]));
    let alone = beside(("src/other.rs", "")).problems;
    assert_eq!((alone[0].line, alone[1].line), (Some(1), Some(4)));
    assert!(alone[1].what.contains("--> src/x.rs:2:"), "{alone:?}");
    for rest_of_crate in [("src/Cargo.toml", ""), ("src/main.rs", "mod x;")] {
        let outcome = beside(rest_of_crate);
        assert_eq!((outcome.problems.len(), outcome.skipped[0].line), (1, Some(4)));
        assert!(outcome.skipped[0].what.contains("`elsewhere`"), "{outcome:?}");
    }
}

#[test]
fn tests_see_the_items_that_macros_make() {
    let page = "```rust\nthread_local!(static TERM: u32 = 1);\nmacro_rules! say { () => { println!() } }\nsay!();\n\
        #[test] fn it() { TERM.with(|_| ()); }\n```\n\
        ```rust\nmacro_rules! make { ($name:ident) => { fn $name() {} } }\nmake!(f);\nprintln!();\n#[test] fn it() { f() }\n```\n";
    let outcome = tested(&Fixture::new(&[("src/p.md", page)]));
    assert_eq!((outcome.passed, outcome.problems), (4, Vec::new()));
}

#[test]
#[ignore = "slow"]
fn a_snippet_that_hangs_is_stopped_and_the_others_are_judged() {
    let page =
        "```rust\nloop { std::thread::park(); }\n```\n```rust\npanic!();\n```\n```rust\n```\n";
    let Outcome { passed, problems, .. } = tested(&Fixture::new(&[("src/p.md", page)]));
    assert_eq!((passed, problems[0].line), (1, Some(4)));
    assert!(
        problems[1].to_string().starts_with("src/p.md:1: this snippet was stopped"),
        "{problems:?}"
    );
}

#[test]
fn the_tests_of_an_algorithm_are_left_to_cargo() {
    let page = "```rust\n{{#include ../code/examples/x.rs:1}}\n```\n";
    let example = "fn f() {}\nuse notebook::prelude::*;\n#[test] fn it() {}\n";
    let outcome = tested(&Fixture::new(&[("src/p.md", page), ("code/examples/x.rs", example)]));
    assert_eq!((outcome.passed, outcome.problems, outcome.skipped), (1, Vec::new(), Vec::new()));
}

#[test]
fn code_for_an_older_rand_is_told_the_notebook_s_version() {
    let snippets =
        snippets_of(&notes::document::Document::of("```rust\nrand::thread_rng();\n```\n"));
    let report = "---- snippets.md - snippet_0 (line 2) stdout ----\nerror[E0425]: cannot find function `thread_rng` in crate `rand`";
    assert!(failures(report, &snippets)[0].what.contains("rand 0.10"));
    let manifest = shell::read_text(Project::find().unwrap().code().join("Cargo.toml")).unwrap();
    assert!(manifest.contains("rand = { version = \"0.10."), "update NEWER_RAND");
}

#[test]
fn an_included_file_keeps_the_hashes_in_its_strings_and_may_still_hide_code() {
    let whole = "const TEXT: &str = r\"\n# one\n  ## two\n#\n\";\n/*\n# a comment\n*/\n";
    let check = r#"assert_eq!(TEXT, "\n# one\n  ## two\n#\n");"#;
    let blocks = [
        "> ```rust\n> {{#include whole.rs}}\n> CHECK\n> ```",
        "```rust,continue,editable\nCHECK\n```",
        "```rust\n{{#rustdoc_include whole.rs:3}}\nCHECK\n```",
        "```rust\n# {{#include whole.rs}}\nCHECK\n```",
        "```\n{{#include whole.rs}}\nCHECK\n```",
        "```rust\n{{#include hiding.rs}}\n```",
    ];
    let hiding = "# let text = \"\n## one\";\nassert_eq!(text, \"\\n# one\");\n";
    let fixture = Fixture::new(&[
        ("src/p.md", &blocks.join("\n\n").replace("CHECK", check)),
        ("src/whole.rs", whole),
        ("src/hiding.rs", hiding),
    ]);
    let outcome = tested(&fixture);
    assert_eq!((outcome.passed, outcome.problems), (blocks.len(), vec![]));
    let page = fixture.pages()[0].with_includes(fixture.project());
    let sent = crate::run_buttons::programs(fixture.project(), &page);
    assert!(sent[..4].iter().all(|program| program.code.starts_with(whole)));
    assert!(page.fences()[4].code.starts_with(whole), "mdBook shows this block as it is");
}
