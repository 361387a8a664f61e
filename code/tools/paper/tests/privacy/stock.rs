//! Stock mdBook, which reads the stage instead of `src/`.

use std::io::{BufRead as _, BufReader};
use std::process::Stdio;
use std::thread;

use super::*;

#[needs::tools(mdbook)]
#[test]
fn its_site_has_every_marker_and_no_secret_in_any_folder() {
    for (seed, command) in (0..4).zip(["mdbook build", "mdbook build -d elsewhere"].repeat(2)) {
        search_the_site(command, seed + seed / 2);
    }
}

#[needs::tools(mdbook)]
#[test]
fn there_is_no_site_without_the_preprocessor_or_without_a_stage() {
    let notebook = Notebook::new(0);
    let real = Project::find().unwrap().root().join("book.toml");
    assert!(!fs::read_to_string(real).unwrap().contains("optional"));
    for setting in
        [("MDBOOK_PREPROCESSOR__NOTEBOOK__COMMAND", "not-installed"), ("MDBOOK_BOOK__SRC", "src")]
    {
        assert!(
            !notebook.run("mdbook build", &[setting]).0 && !notebook.root().join("book").exists()
        );
    }
}

#[needs::tools(mdbook)]
#[test]
fn its_server_follows_edits_and_never_has_a_secret() {
    let notebook = Notebook::new(1);
    let port = book::serve::free_port().unwrap();
    let mut server = notebook.command(&format!("mdbook serve --hostname 127.0.0.1 --port {port}"));
    let mut server = server.stderr(Stdio::piped()).spawn().unwrap();
    let mut said = BufReader::new(server.stderr.take().unwrap()).lines().map(Result::unwrap);
    let (folder, mut secrets) = (notebook.root().join("book"), Vec::new());
    let mut edit_and_watch = |page: &str, end: &str| {
        thread::scope(|scope| {
            let rebuild = scope.spawn(|| said.any(|line| line.contains(end)));
            // The server misses an edit that comes before its first look at the files.
            for round in (0..).take_while(|_| !rebuild.is_finished()) {
                if round % 50 == 0 {
                    notebook.write("src/place5/a.md", page);
                }
                let files = WalkDir::new(&folder).into_iter().flatten();
                let texts =
                    files.map(|file| (file.path().display().to_string(), text_of(file.path())));
                secrets.extend(having("zsecret", &texts.collect()));
            }
            assert!(rebuild.join().unwrap(), "the server has ended");
        });
        text_of(&folder.join("place5/a.html"))
    };
    edit_and_watch("First", "Watching for changes");
    let edited = edit_and_watch("Second %%zsecret%%", "HTML book written");
    let after_a_failure = edit_and_watch("Third %%zsecret", "failed to build");
    server.kill().and_then(|()| server.wait()).unwrap();
    assert!(edited.contains("Second") && after_a_failure.contains("Second"));
    assert_eq!(secrets, [""; 0]);
}

#[needs::tools(mdbook)]
#[test]
fn an_edit_link_leads_to_the_page_in_src() {
    let notebook = Notebook::new(0);
    let template = ("MDBOOK_OUTPUT__HTML__EDIT_URL_TEMPLATE", "https://example.org/edit/{path}");
    let search = ("MDBOOK_OUTPUT__HTML__SEARCH", r#"{"chapter": {"place5": {"enable": false}}}"#);
    notebook.succeeds("mdbook build", &[template, search]);
    for page in ["place5/a", "glossary"] {
        let html = text_of(&notebook.root().join(format!("book/{page}.html")));
        let link = html.split("https://example.org/").nth(1).unwrap().split('"').next().unwrap();
        assert_eq!(front::project::clean(link.as_ref()), Path::new(&format!("edit/src/{page}.md")));
    }
}

#[needs::tools(mdbook)]
#[test]
#[cfg(unix)]
fn other_preprocessors_get_the_public_pages_in_mdbook_s_order() {
    let notebook = Notebook::new(0);
    notebook.write("src/place5/a.md", "STEP {{#include part.txt}}\n");
    notebook.write("src/place5/part.txt", "STEP");
    // Each adds its name to every STEP that it sees, and answers with the book of `[context, book]`.
    let script = r#"tee "$1.json" | sed 's/.*,{"items":/{"items":/; s/]$//; s/STEP/STEP-'$1/g"#;
    notebook.write("step.sh", script);
    let mut book = text_of(&notebook.root().join("book.toml"));
    for (name, after) in [("first", "[]"), ("middle", "['links']"), ("zlast", "['links']")] {
        book += &format!(
            "[preprocessor.{name}]\ncommand = 'sh step.sh {name}'\nafter = {after}\nrenderers = ['html']\n"
        );
    }
    notebook.write("book.toml", &book);
    notebook.succeeds("mdbook build", &[]);
    let page = text_of(&notebook.root().join("book/place5/a.html"));
    assert!(page.contains("STEP-zlast-middle-first STEP-zlast-middle<"), "{page}");
    assert!(!text_of(&notebook.root().join("first.json")).contains("zsecret0x"));
    assert_eq!(having("zsecret", &notebook.texts("book")), [""; 0]);
}
