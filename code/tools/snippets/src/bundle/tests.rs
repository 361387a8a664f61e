use std::fs;
use std::process::Command;

use front::course::is_of_the_course;
use front::project::Project;
use notes::fixture::Fixture;
use notes::page::Page;

use super::*;
use crate::externs::{self, Externs};
use crate::program::{for_playground, unhidden};
use crate::run_buttons::{Breadth, Buttons, programs, runnable};

/// A crate of two crates.
pub(crate) const CRATE: [(&str, &str); 5] = [
    (
        "code/src/lib.rs",
        "//! The crate.\npub use algorithms::*;\npub use contract::node;\n\
         #[cfg(feature = \"check\")]\npub use checker as check;\n",
    ),
    ("code/src/checker/lib.rs", "pub struct Checker;"),
    ("code/src/contract/lib.rs", "pub mod node;\npub trait Value {}\nimpl<T> Value for T {}\n"),
    (
        "code/src/contract/node.rs",
        "/// A node.\n#[derive(Clone, Serialize)]\npub struct Node(pub u32);\n\
         impl Node {\n    pub fn next(&self) -> Self { Self(self.0 + STEP) }\n    pub fn last() {}\n}\n\
         impl From<u32> for Node { fn from(n: u32) -> Self { Node(n) } }\n\
         const STEP: u32 = 1;\nconst OTHER: u32 = 2;\n",
    ),
    (
        "code/src/algorithms/lib.rs",
        "pub mod link {\n    use contract::node::Node;\n    use serde::Serialize;\n    pub struct Fifo(pub Node);\n\
         \n    pub struct Lifo;\n    #[cfg(test)]\n    mod tests {}\n}\n",
    ),
];

/// Returns the code of a snippet's bundle from [`CRATE`].
fn bundle_of(snippet: &str) -> String {
    let fixture = Fixture::new(&CRATE);
    let sources = Sources::read(&fixture.project().code()).unwrap();
    Library::new(&sources.tree().unwrap()).bundle(snippet).unwrap().text()
}

/// Returns the bundle of a snippet for a library that has only this crate, named `sim`.
fn bundle_from(source: &str, snippet: &str) -> String {
    let fixture = Fixture::new(&[
        ("code/src/lib.rs", "pub use simulator as sim;"),
        ("code/src/simulator/lib.rs", source),
    ]);
    let sources = Sources::read(&fixture.project().code()).unwrap();
    Library::new(&sources.tree().unwrap()).bundle(snippet).unwrap().text()
}

#[test]
fn a_bundle_has_what_the_snippet_reaches_as_it_is_written() {
    let expected = "#[allow(warnings)] mod distsys { \
        pub use crate::distsys::algorithms::*; pub use crate::distsys::contract::node; \
        pub mod algorithms { pub mod link { use crate::distsys::contract::node::Node; pub struct Fifo(pub Node); } } \
        pub mod contract { pub mod node { #[derive(Clone)] pub struct Node(pub u32); \
        impl Node { pub fn next(&self) -> Self { Self(self.0 + STEP) } } \
        impl From<u32> for Node { fn from(n: u32) -> Self { Node(n) } } const STEP: u32 = 1; } } } ";
    assert_eq!(
        bundle_of("use distsys::link::Fifo;\nfn f(x: Fifo) { x.0.next(); }").replace('\n', " "),
        expected
    );
    assert_eq!(bundle_of("fn main() {}"), "");
}

#[test]
fn a_path_in_an_attribute_of_serde_leads_into_the_bundle() {
    let source = "pub struct A { #[serde(default = \"crate::one\")] a: u8 }\nfn one() -> u8 { 1 }";
    let bundle = bundle_from(source, "serde_json::from_str::<distsys::sim::A>(\"{}\");");
    assert!(
        bundle.contains("\"crate::distsys::simulator::one\"") && bundle.contains("fn one"),
        "{bundle}"
    );
}

#[test]
fn a_page_gets_the_widest_bundle_that_has_no_secret() {
    let fixture = Fixture::new(&CRATE);
    let has = |breadth, file: &str, line| {
        let secrets = [(fixture.project().code().join("src").join(file), [line].into())].into();
        let buttons = Buttons::new(fixture.project()).withholding(secrets);
        let bundle = buttons
            .sent("", "use distsys::link::Fifo;", breadth)
            .unwrap()
            .bundle
            .unwrap_or_default();
        ["struct Fifo", "fn last", "struct Lifo"].map(|it| bundle.contains(it))
    };
    assert_eq!(has(Breadth::Modules, "lib.rs", 1), [true, true, true]);
    assert_eq!(has(Breadth::Types, "lib.rs", 1), [true, true, false]);
    assert_eq!(has(Breadth::Modules, "algorithms/lib.rs", 6), [true, true, false]);
    assert_eq!(has(Breadth::Modules, "contract/node.rs", 6), [true, false, false]);
    assert_eq!(has(Breadth::Modules, "algorithms/lib.rs", 4), [false, false, false]);
}

#[test]
fn names_are_found_by_every_way_that_leads_to_them() {
    for snippet in [
        "distsys::node::Node(1);",
        "use distsys::node::{self, Node as N};",
        "use distsys::node::*; Node(1);",
        "use distsys::contract; contract::node::Node(1);",
    ] {
        assert!(bundle_of(snippet).contains("struct Node"), "{snippet}");
    }
    assert!(!bundle_of("use distsys::link::Lifo;").contains("struct Node"));
}

#[test]
fn an_impl_without_a_called_function_is_left_out() {
    assert!(!bundle_of("distsys::node::Node(1);").contains("impl Node"));
    assert!(bundle_of("distsys::node::Node::last();").contains("impl Node"));
}

/// A crate with all that bundling could change: names in strings, macros, `Debug`, and the message of an assertion.
const WORDY: &str = r#"
#[derive(Clone, Debug, PartialEq, Eq, Hash)] pub struct Counter { pub counter_value: usize }
#[derive(Clone, Debug, PartialEq, Eq, Hash)] #[repr(C)] pub struct Pair(pub Counter, pub Counter);
macro_rules! counters { ($($counter_value:expr),*) => { $crate::Pair($($crate::Counter { counter_value: $counter_value }),*) } }
macro_rules! copy { ($name:ident) => { impl Copy for $crate::$name {} } }
copy!(Counter);
pub fn pair(counter_value: usize) -> Pair { counters!(counter_value, counter_value + 1) }
pub fn padded(counter_value: usize, padded_width: usize) -> String { format!("{counter_value:0padded_width$}") }
pub fn check(counter_value: usize, padded_width: usize) {
    assert!(counter_value > padded_width + padded_width + padded_width + padded_width);
}
"#;

#[test]
fn bundling_changes_nothing_that_a_program_prints() {
    let snippet = "use distsys::sim::{check, padded, pair};\n\
        eprintln!(\"{:?} {}\", pair(1), padded(7, 3)); check(0, 0);";
    let bundle = bundle_from(WORDY, snippet);
    let printed = compile(&format!("fn main() {{ {snippet} }}\n{bundle}"));
    let expected = "Pair(Counter { counter_value: 1 }, Counter { counter_value: 2 }) 007\n";
    assert!(printed.starts_with(expected), "{printed}");
    assert!(printed.contains("assertion failed: counter_value > padded_width"), "{printed}");
}

#[test]
fn a_module_may_shadow_one_from_a_glob() {
    let source = "pub mod new { pub mod inner { pub struct New; } }\n\
        pub mod old { pub use crate::new::*; pub use inner::Old; pub mod inner { pub struct Old; } }";
    let snippet = "distsys::sim::old::Old; distsys::sim::new::inner::New;";
    let bundle = bundle_from(source, snippet);
    assert_eq!(compile(&format!("fn main() {{ {snippet} }}\n{bundle}")), "");
}

#[test]
fn a_bundle_does_not_depend_on_earlier_ones() {
    let project = Project::find().unwrap();
    let sources = Sources::read(&project.code()).unwrap();
    let tree = sources.tree().unwrap();
    let (snippet, library) = ("distsys::sim::World::new(1, vec![]).run();", Library::new(&tree));
    library.bundle("distsys::link::Retransmit::new(2).on_request();").unwrap();
    assert!(
        library.bundle(snippet).unwrap().text()
            == Library::new(&tree).bundle(snippet).unwrap().text()
    );
}

/// Compiles and runs a program, and returns its errors. Panics if it does not compile, or fails without a message.
fn compile(code: &str) -> String {
    let fixture = Fixture::new(&[]);
    let program = Externs::default().compile_program(fixture.project().root(), code).unwrap();
    let output = Command::new(program).output().unwrap();
    assert!(output.status.success() || !output.stderr.is_empty(), "{}", output.status);
    String::from_utf8(output.stderr).unwrap()
}

#[test]
fn conditions_are_those_of_a_build_with_all_topics() {
    for (condition, holds) in [
        ("test", false),
        ("not(doc)", true),
        (r#"feature = "raft""#, true),
        (r#"not(feature = "raft")"#, false),
        (r#"all(doc, feature = "raft")"#, false),
        (r#"all(not(doc), feature = "raft",)"#, true),
        (r#"all(not(doc), feature = "txn")"#, false),
        (r#"any(feature = "txn", feature = "raft")"#, true),
        (r#"any(not(feature = "raft"), test)"#, false),
    ] {
        let bundle =
            bundle_from(&format!("#[cfg({condition})] pub struct Gated;"), "distsys::sim::Gated;");
        assert_eq!(bundle.contains("Gated"), holds, "{condition}");
    }
}

#[test]
fn a_missing_file_is_named() {
    let fixture = Fixture::new(&[("code/src/lib.rs", "mod absent;")]);
    let sources = Sources::read(&fixture.project().code()).unwrap();
    let error = sources.tree().err().unwrap().to_string();
    assert!(error.contains("absent"), "{error}");
}

/// A snippet with a Run button.
struct Snippet {
    page: String,
    /// The program that is sent to the Playground.
    program: String,
    compiles: bool,
}

fn snippets(project: &Project) -> Vec<Snippet> {
    let (buttons, mut snippets) = (Buttons::new(project), Vec::<Snippet>::new());
    for page in Page::all(project).unwrap().iter().filter(|page| is_of_the_course(&page.name)) {
        let whole = page.with_includes(project);
        let failing = runnable(&whole).into_iter().filter(|fence| fence.says("compile_fail"));
        let failing = failing.map(|fence| (unhidden(&fence.code), Breadth::Modules, false));
        let sent = programs(project, &whole).into_iter().filter(|it| !it.is_local);
        let others = sent.map(|it| (it.code, it.breadth, true));
        for (code, breadth, compiles) in others.chain(failing) {
            let bundle = buttons.sent(&page.name, &code, breadth).unwrap().bundle;
            let program =
                for_playground(&code, &bundle.unwrap_or_else(|why| panic!("{}: {why}", page.name)));
            if snippets.iter().all(|it| it.program != program) {
                snippets.push(Snippet { page: page.name.clone(), program, compiles });
            }
        }
    }
    snippets
}

/// Returns Raft's *Try it* with ordinary edits, and a snippet that needs what serde derives for the library.
fn edited(project: &Project, snippets: &[Snippet]) -> [Snippet; 2] {
    let is_raft =
        |it: &&Snippet| it.page.ends_with("6.2-raft.md") && it.program.contains("let mut world");
    let edits = "fn edits(world: distsys::sim::World<distsys::raft::course::Raft<u8>>) {
        use distsys::{layer::names::E, sim::{Delay, Fault, FaultMenu, Network, Rate, Script}};
        let network = Network { loss: Rate::percent(5), delay: Delay::Fixed(1), ..Network::fair_loss() };
        let mut world = world.with_network(network).with_script(Script::calm()).with_menu(&FaultMenu::default());
        world.fault_at(world.now() + distsys::layer::MICROS, Fault::Pause(E));
        println!(\"{} {:?} {:?}\", world.trace().text(), world.step(), world.stable(E));
    }";
    let json = "let _: (distsys::sim::Script, distsys::sim::Trace<distsys::sim::Text>) = serde_json::from_str(\"\").unwrap();";
    let bundle = Buttons::new(project).sent("", json, Breadth::Modules).unwrap().bundle.unwrap();
    [snippets.iter().find(is_raft).unwrap().program.clone() + edits, for_playground(json, &bundle)]
        .map(|program| Snippet { page: "an edited page".into(), program, compiles: true })
}

/// Returns the compiler's arguments for the shared build's crates that the Playground has, too.
pub(crate) fn crates_of_the_playground(project: &Project) -> Externs {
    let artifacts = externs::compile(project, &externs::LIBRARY).unwrap();
    let add = |crates: Externs, name| crates.with(name, &artifacts).unwrap();
    ["rand", "serde", "serde_json"].into_iter().fold(Externs::default(), add)
}

/// Type-checks programs with the crates of the Playground.
fn check(project: &Project, snippets: &[Snippet]) {
    let crates = crates_of_the_playground(project).arguments();
    let folder = Fixture::new(&[]);
    let folder = folder.project().root();
    for Snippet { page, program, compiles } in snippets {
        fs::write(folder.join("main.rs"), program).unwrap();
        let mut rustc = Project::rustc();
        rustc.current_dir(folder).args(["main.rs", "--edition=2024", "--emit=metadata"]);
        let output = rustc.args(&crates).output().unwrap();
        let errors = String::from_utf8_lossy(&output.stderr);
        assert_eq!(output.status.success(), *compiles, "a snippet in {page}:\n{errors}");
    }
}

#[test]
fn sampled_snippets_compile_with_the_crates_of_the_playground() {
    let project = Project::find().unwrap();
    let snippets = snippets(&project);
    let edited = edited(&project, &snippets);
    check(&project, &support::sample::of(snippets).chain(edited).collect::<Vec<_>>());
}
