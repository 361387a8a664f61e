//! The program that the Playground compiles to WebAssembly for the judge of a published page: the reader's files of the
//! course, the contract, and the package `guest`. `live/judge/README.md` explains the design.

use std::cell::OnceCell;

use anyhow::{Context as _, Result, anyhow};
use front::project::Project;

use super::files::{File, Program};
use crate::bundle::tokens::{Token, tokens};
use crate::bundle::{Library, Sources};
use crate::run_buttons::Buttons;

/// The folder of the package `guest`, from the root of the notebook.
pub const FOLDER: &str = "code/live/guest";

/// The modules of that package that every guest needs.
const MODULES: [&str; 5] = ["forms", "held", "host", "node", "operation"];

/// The names that the expressions of placements use, besides those of their types.
const IMPORTS: &str = "use crate::guest::{forms::Form, held::{Opaque, value}, node::Boundary}; use std::collections::BTreeMap;";

/// The ways in which the judge puts a program's files into scenarios.
pub struct Placements {
    /// The `use` lines that the other two fields need.
    pub imports: &'static str,
    /// A `guest::node::Placement` for each.
    pub expressions: Vec<String>,
    /// The types that cross in each.
    pub types: Vec<String>,
}

/// The text that a page adds to the reader's files.
pub struct Guest {
    /// The file that takes the place of the one with `main`, unless that describes an `Algorithm`.
    pub root: Option<String>,
    /// The package `guest` and the placements, which follow the joined files.
    pub own: String,
    /// The part of the library that all of these use.
    pub bundle: String,
}

/// A maker of guests. It reads the library when it first needs it.
pub struct Guests<'a> {
    project: &'a Project,
    library: OnceCell<Result<Library<'static, 'static>>>,
}

impl<'a> Guests<'a> {
    /// Creates a maker that has read nothing yet.
    pub fn new(project: &'a Project) -> Self {
        Guests { project, library: OnceCell::new() }
    }

    /// Returns the guest of a program with these placements, unless it needs the code of a hidden solution. It has the
    /// files for which `is_judged` holds.
    pub fn of(
        &self,
        program: &Program,
        is_judged: &dyn Fn(&File) -> bool,
        placements: &Placements,
        buttons: &Buttons<'_>,
    ) -> Result<Option<Guest>> {
        let mut program = program.clone();
        let root = root(&program, is_judged)?;
        program.files[0].text.clone_from(&root);
        let guest = self.around(&program, (&MODULES, ""), placements, buttons)?;
        Ok(guest.map(|guest| Guest { root: Some(root), ..guest }))
    }

    /// Returns the guest of a program that describes an `Algorithm`. Its second placement is the unedited program, which
    /// the judge does not have.
    pub fn of_algorithm(&self, program: &Program, buttons: &Buttons<'_>) -> Result<Option<Guest>> {
        let unedited = text_of(&tokens(&program.joined())?).replace("crate::", "crate::unedited::");
        let unedited =
            format!("mod unedited {{ {unedited}\npub fn describe() {{ _ = main(); }} }}\n");
        let placement = |main| {
            format!(
                "|operation, a, b| {{ thread_local!(static PLACE: Described = Described::default()); \
                 PLACE.with(|place| place.operate({main}, (operation, a, b))) }}"
            )
        };
        let placements = Placements {
            imports: "use crate::guest::described::Described; use distsys::{layer::*, service::*};",
            expressions: ["|| _ = crate::main()", "crate::unedited::describe"]
                .map(placement)
                .into(),
            types: vec!["FairLossLink<()>".into()],
        };
        self.around(
            program,
            (&[&MODULES[..], &["described"]].concat(), &unedited),
            &placements,
            buttons,
        )
    }

    /// Returns a guest with these modules of the package `guest`, and with some `further` code.
    fn around(
        &self,
        program: &Program,
        (modules, further): (&[&str], &str),
        Placements { imports, expressions, types }: &Placements,
        buttons: &Buttons<'_>,
    ) -> Result<Option<Guest>> {
        let own = format!(
            "extern crate self as program;\n{further}mod guest {{{}}}\nmod boundary {{ {imports} {IMPORTS}\n\
             #[unsafe(no_mangle)] extern \"C\" fn call(operation: u32, a: u32, b: u32) -> u32 {{\n\
             crate::guest::node::call(&[{}], operation, a, b) }} }}\n",
            self.modules(modules)?,
            expressions.join(",\n"),
        );
        let library = self.library()?;
        let types =
            format!("{imports} impl Service for Crossing {{}} type All = ({},);", types.join(", "));
        let (needed, crossing) =
            (library.bundle(&(program.joined() + &own))?, library.bundle(&types)?);
        let public =
            [needed.clone().with_contract(), needed].into_iter().find(|it| buttons.may_send(it));
        Ok(public.map(|bundle| Guest {
            root: None,
            own,
            bundle: bundle.text_with_forms(&crossing),
        }))
    }

    fn library(&self) -> Result<&Library<'static, 'static>> {
        let read = || {
            // The library borrows both for the rest of the build, with which the process ends.
            let sources = Box::leak(Box::new(Sources::read(&self.project.code())?));
            let stand_ins = self.project.root().join(FOLDER).join("stand_ins");
            Ok(Library::new(Box::leak(Box::new(sources.tree_for_guests(&stand_ins)?))))
        };
        self.library.get_or_init(read).as_ref().map_err(|error| anyhow!("{error:#}"))
    }

    /// Returns some modules of the package `guest`, without their comments.
    fn modules(&self, names: &[&str]) -> Result<String> {
        let module = |name| {
            let path = format!("{FOLDER}/{name}.rs");
            let text = shell::read_text(self.project.root().join(&path)).context(path)?;
            Ok(format!("\npub mod {name} {{\n{}\n}}", text_of(&tokens(&text)?)))
        };
        names.iter().map(module).collect()
    }
}

fn text_of(tokens: &[Token<'_>]) -> String {
    tokens.iter().flat_map(|token| [token.gap, token.text]).collect()
}

/// Returns the modules of the file with `main` that lead to judged files, and those that it spells out, by which these
/// files find each other.
fn root(program: &Program, is_judged: &dyn Fn(&File) -> bool) -> Result<String> {
    let tokens = tokens(&program.files[0].text)?;
    let (mut root, mut at) = ("use distsys::*;".to_owned(), 0);
    while at < tokens.len() {
        if let [keyword, name, body, ..] = &tokens[at..]
            && keyword.is("mod")
        {
            let file = program.files.iter().find(|it| it.module == format!("::{}", name.text));
            if file.is_none_or(is_judged) {
                root += &format!("\n{}", text_of(&tokens[at..=body.close.max(at + 2)]).trim());
            }
        }
        at = tokens[at].close.max(at) + 1;
    }
    Ok(root + "\n")
}
