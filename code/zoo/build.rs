//! Makes the modules of the mutants: the sources of the algorithms with their changes.
//!
//! Nearly every mutant changes the inside of one function. With the feature `shared`, all such mutants of a module share
//! one copy of it, whose functions ask which mutant is active. The other mutants, and those whose types the scenarios
//! name, have a copy of their own.
//!
//! If a reader has changed an algorithm, the text that a mutant replaces may be gone. Such a mutant is left out, and
//! says so when it is asked for; the others are made. A mutant whose text is still there may no longer compile, as after
//! a renaming. So with the feature `cautious`, all mutants of an edited module are left out.
#![expect(clippy::disallowed_methods, reason = "a build script is told its folders in variables")]

/// The tables of the library.
mod src {
    #[allow(unreachable_pub, reason = "the library exports it")]
    pub(crate) mod mutants;
}

use catalogue::Place;
use src::mutants::{HARMLESS, Mutant, NAMED, TOPICS, Topic, UNSEEN};
use std::collections::BTreeMap;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::{env, fs};

fn main() {
    if let Err(error) = make() {
        println!("cargo::error={}", error.replace('\n', " "));
    }
}

fn make() -> Result<(), String> {
    println!("cargo::rerun-if-changed=src/mutants");
    let source = Path::new(&variable("CARGO_MANIFEST_DIR")?).join("../src/algorithms");
    let mut zoo = Zoo { out: PathBuf::from(variable("OUT_DIR")?), ..Zoo::default() };
    #[cfg(feature = "cautious")]
    {
        zoo.originals = stamp::Stamp::parse(&read(Path::new("originals.txt"))?);
    }
    let mut modules = BTreeMap::new();
    for (number, topic, mutant) in numbered().filter(|(_, topic, mutant)| is_wanted(topic, mutant))
    {
        if !modules.contains_key(mutant.module) {
            modules.insert(mutant.module, Module::read(&source, mutant.module)?);
        }
        zoo.add(number, topic, mutant, &modules[mutant.module])?;
    }
    zoo.write()
}

/// The text of the library, as far as it is made here.
#[derive(Default)]
struct Zoo {
    out: PathBuf,
    /// The stamp of the library, if edited modules get no mutants.
    #[cfg(feature = "cautious")]
    originals: stamp::Stamp,
    /// Declarations of modules that belong to a single mutant.
    modules: String,
    /// Those that many share.
    shared: shared::Modules,
    scenarios: Scenarios,
    /// Why some mutants do not fit, as arms of a `match`.
    misfits: String,
}

impl Zoo {
    fn add(
        &mut self,
        number: u32,
        topic: &Topic,
        mutant: &'static Mutant,
        original: &Module,
    ) -> Result<(), String> {
        let apart = mutant.name.replace('-', "_");
        let place = self.place_of(mutant, original);
        // The labs name a topic's function even if all its mutants are left out.
        let made = self.scenarios.entry(topic.name.replace('-', "_")).or_default();
        let (place, new) = match place {
            Ok(place) => without_same_lines(mutant, place),
            Err(why) => {
                self.misfits += &format!("{:?} => {why:?},\n", mutant.name);
                if NAMED.contains(&mutant.name) {
                    // Code that names the types of this module gets the original ones.
                    let path = original.public_path(mutant.module);
                    self.modules += &format!("pub use distsys::{path} as {apart};\n");
                }
                return Ok(());
            }
        };
        // Only now, because the tests of an edited algorithm ask every mutant whether it still fits.
        if cfg!(feature = "only_named") && !NAMED.contains(&mutant.name) {
            return Ok(());
        }
        let is_shared = self.shared.add(original, mutant.module, (number, place.clone(), new))?;
        if !is_shared || NAMED.contains(&mutant.name) {
            self.modules += &original.with(mutant.module, place, new).write(&self.out, &apart)?;
        }
        let module = if is_shared { format!("shared::{}", original.name) } else { apart };
        made.entry(scenario(topic, mutant, &module)?).or_default().push((number, mutant.name));
        Ok(())
    }

    /// Returns the place of the text that the mutant changes, or why it is left out.
    #[cfg_attr(not(feature = "cautious"), expect(clippy::unused_self, reason = "no stamp"))]
    fn place_of(&self, mutant: &Mutant, module: &Module) -> Result<Range<usize>, String> {
        #[cfg(feature = "cautious")]
        if module.is_edited(mutant.module, &self.originals) {
            let why = "its algorithm has been edited since code/zoo/originals.txt was written";
            return Err(format!("the mutant {} is left out, because {why}", mutant.name));
        }
        place_of(mutant, module.text_of(mutant.module))
    }

    fn write(self) -> Result<(), String> {
        let Zoo { out, mut modules, shared, scenarios, misfits, .. } = self;
        modules += "/// The modules that mutants share.\npub mod shared {\n";
        for module in shared.switched() {
            modules += &module.write(&out.join("shared"), &module.name)?;
        }
        modules += "}\n";
        modules += &makers(&scenarios);
        modules += &format!(
            "fn misfit(name: &str) -> Option<&'static str> {{\nSome(match name {{\n{misfits}_ => return None,\n}})\n}}\n"
        );
        write(&out.join("zoo.rs"), &modules)
    }
}

/// Whether the mutant is to be made: if its topic is, and if no other one was asked for by name.
fn is_wanted(topic: &Topic, mutant: &Mutant) -> bool {
    println!("cargo::rerun-if-env-changed={ONLY}");
    let feature = match topic.name.trim_end_matches("-harmless") {
        "authenticated" => "auth",
        "broadcasts" => "broadcast",
        "clocks" | "logical" => "clock",
        "detectors" => "detector",
        "links" => "link",
        "raft-beyond" | "raft-logs" => "raft",
        "registers" => "quorum",
        "replicated" | "stores" => "replication",
        "shared-data" => "crdt",
        "transactions" => "spanner",
        name if name.starts_with("unseen") || name.starts_with("unmet") => "unseen",
        name => name,
    };
    let feature = feature.replace('-', "_").to_uppercase();
    env::var_os(format!("CARGO_FEATURE_{feature}")).is_some()
        && env::var(ONLY).ok().is_none_or(|only| only == mutant.name)
}

/// The variable that names the only mutant to make. `cargo book exercise 4 --zoo NAME` sets it, so
/// that readers do not wait for the others, and a mutant that no longer fits does not get in the way.
const ONLY: &str = "DISTSYS_ONLY_MUTANT";

/// All mutants, the harmless ones too, each with its number and its topic.
fn numbered() -> impl Iterator<Item = (u32, &'static Topic, &'static Mutant)> {
    let topics = TOPICS.iter().chain(HARMLESS).chain(UNSEEN).chain(Topic::UNMET);
    let mutants = topics.flat_map(|topic| topic.mutants.iter().map(move |mutant| (topic, mutant)));
    (1..).zip(mutants).map(|(number, (topic, mutant))| (number, topic, mutant))
}

/// For each topic, the expressions that make the scenarios, each with the mutants that it makes and their numbers.
type Scenarios = BTreeMap<String, BTreeMap<String, Vec<(u32, &'static str)>>>;

/// Writes for each topic a function that makes the scenarios of its mutants, and one for all: a program that needs one
/// topic does not link the others.
fn makers(scenarios: &Scenarios) -> String {
    let signature = "(name: &'static str) -> Option<distsys::scenarios::Scenario>";
    let mut text = String::new();
    for (topic, scenarios) in scenarios {
        let (mut numbers, mut arms) = (String::new(), String::new());
        for (made_by, mutants) in scenarios {
            let names: Vec<_> = mutants.iter().map(|(_, name)| format!("{name:?}")).collect();
            numbers.extend(mutants.iter().map(|(number, name)| format!("{name:?} => {number},\n")));
            arms += &format!("{} => {made_by},\n", names.join(" | "));
        }
        text += &format!(
            "pub fn {topic}{signature} {{\n\
             let part = zoo::part(match name {{\n{numbers}_ => return None,\n}});\n\
             // Some parts of a mutant are made here.\n\
             part.play();\n\
             let scenario: distsys::scenarios::Scenario = match name {{\n{arms}_ => return None,\n}};\n\
             Some(scenario.with_mutant(part))\n}}\n"
        );
    }
    let calls = scenarios.keys().map(|topic| format!(".or_else(|| {topic}(name))"));
    text + &format!("fn open{signature} {{\nNone{}\n}}\n", calls.collect::<String>())
}

fn variable(name: &str) -> Result<String, String> {
    env::var(name).map_err(|e| format!("{name}: {e}"))
}

fn write(file: &Path, text: &str) -> Result<(), String> {
    fs::write(file, text).map_err(|e| format!("cannot write {}: {e}", file.display()))
}

/// Returns the place of the text that the mutant changes, which must occur in the module exactly once.
fn place_of(mutant: &Mutant, text: &str) -> Result<Range<usize>, String> {
    match *text.match_indices(mutant.old).collect::<Vec<_>>() {
        [(start, old)] => Ok(start..start + old.len()),
        ref all => Err(format!(
            "the mutant {} does not fit code/src/algorithms/{} as it is now: the text that it changes occurs {} \
             times, not once",
            mutant.name,
            mutant.module,
            all.len()
        )),
    }
}

/// Narrows a patch to the place after its unchanged first lines, and returns the new text for this place. Such a line
/// may be the head of a function, and a patch that touched it would need a module of its own.
fn without_same_lines(mutant: &Mutant, place: Range<usize>) -> (Range<usize>, &'static str) {
    let lines = mutant.old.split_inclusive('\n').zip(mutant.new.split_inclusive('\n'));
    let same: usize = lines.take_while(|(old, new)| old == new).map(|(old, _)| old.len()).sum();
    (place.start + same..place.end, &mutant.new[same..])
}

/// The expression that makes a scenario of the mutant, whose name is `name` in it: the stack of the original,
/// with the mutant in its place.
fn scenario(topic: &Topic, mutant: &Mutant, module: &str) -> Result<String, String> {
    let Mutant { name, module: file, scenario, .. } = mutant;
    let place = Place::of(file, scenario).ok_or_else(|| {
        format!("mutant {name}: code/catalogue has no place for {file} in {scenario}")
    })?;
    let made_by = if topic.name.ends_with("-in-projects") { place.graded() } else { place.made_by };
    Ok(made_by.replace("{name}", "name").replace("{mutant}", module))
}

fn file_name(path: &str) -> &str {
    path.rsplit_once('/').map_or(path, |(_, file)| file)
}

/// The text of an algorithm: a file, or a folder of files that need one another.
#[derive(Clone)]
struct Module {
    name: String,
    /// The file from which the compiler begins.
    main: String,
    /// All of them, by name.
    files: BTreeMap<String, String>,
}

impl Module {
    /// The module to which the file `path` belongs.
    fn read(source: &Path, path: &str) -> Result<Self, String> {
        let text = read(&source.join(path))?;
        let (folder, file) = path.rsplit_once('/').unwrap_or(("", path));
        if file != "mod.rs" && !text.contains("use super::") {
            let name = path.trim_end_matches(".rs").replace('/', "_");
            let files = [(file.to_owned(), text)].into();
            return Ok(Module { name, main: file.to_owned(), files });
        }
        let name = folder.replace('/', "_");
        let folder = source.join(folder);
        let listed = fs::read_dir(&folder).map_err(|e| format!("{}: {e}", folder.display()))?;
        let mut files = BTreeMap::new();
        for entry in listed {
            let path = entry.map_err(|e| format!("{}: {e}", folder.display()))?.path();
            let name = path.file_name().unwrap_or_default().to_string_lossy();
            if name.ends_with(".rs") && !name.starts_with('.') {
                files.insert(name.into_owned(), read(&path)?);
            }
        }
        Ok(Module { name, main: "mod.rs".to_owned(), files })
    }

    /// Returns its path in `distsys`, given that of any of its files.
    fn public_path(&self, path: &str) -> String {
        let file = if self.main == "mod.rs" { &format!("/{}", file_name(path)) } else { ".rs" };
        // `raft` exports all of this private module.
        path.trim_end_matches(file).trim_end_matches("/beyond").replace('/', "::")
    }

    /// Whether one of its files differs from the `originals`. `path` is that of any of them.
    #[cfg(feature = "cautious")]
    fn is_edited(&self, path: &str, originals: &stamp::Stamp) -> bool {
        let folder = path.trim_end_matches(file_name(path));
        let mut files = self.files.iter();
        files.any(|(file, text)| originals.is_edited(&format!("algorithms/{folder}{file}"), text))
    }

    /// The text of the file of that path.
    fn text_of(&self, path: &str) -> &str {
        self.files.get(file_name(path)).map_or("", String::as_str)
    }

    /// The module with another text at this place of that file.
    fn with(&self, path: &str, place: Range<usize>, text: &str) -> Self {
        let mut changed = self.clone();
        if let Some(file) = changed.files.get_mut(file_name(path)) {
            file.replace_range(place, text);
        }
        changed
    }

    /// Writes it below `parent` as a module with this name, and returns its declaration. The compiler looks for the
    /// modules of an included file beside that file.
    fn write(&self, parent: &Path, name: &str) -> Result<String, String> {
        let to = parent.join(name);
        fs::create_dir_all(&to).map_err(|e| format!("cannot make {}: {e}", to.display()))?;
        for (file, text) in &self.files {
            let file = if *file == self.main { "mod.rs" } else { file };
            write(&to.join(file), &text.replace("crate::", "distsys::"))?;
        }
        Ok(format!("pub mod {name};\n"))
    }
}

/// A file, which is to be read again when it changes.
fn read(path: &Path) -> Result<String, String> {
    println!("cargo::rerun-if-changed={}", path.display());
    let text =
        fs::read_to_string(path).map_err(|e| format!("cannot read {}: {e}", path.display()))?;
    Ok(text.replace("\r\n", "\n"))
}

/// A mutant's number, the place that it changes, and its text for this place.
type Change = (u32, Range<usize>, &'static str);

#[cfg(feature = "shared")]
mod shared {
    use super::{Change, Module, file_name};
    use std::collections::BTreeMap;
    use std::collections::btree_map::Entry;
    use syntax::{Item, Patch};

    /// The modules that mutants share, by name, each with its patched files by path.
    #[derive(Default)]
    pub(super) struct Modules(BTreeMap<String, (Module, BTreeMap<&'static str, File>)>);

    struct File {
        items: Vec<Item>,
        patches: Vec<Patch<'static>>,
    }

    impl Modules {
        /// Adds a change to the file `path` of a module. Returns `false` if it needs a module of its own.
        pub(super) fn add(
            &mut self,
            module: &Module,
            path: &'static str,
            (number, range, text): Change,
        ) -> Result<bool, String> {
            let entry = self.0.entry(module.name.clone());
            let (_, files) = entry.or_insert_with(|| (module.clone(), BTreeMap::new()));
            let source = module.text_of(path);
            let file = match files.entry(path) {
                Entry::Occupied(file) => file.into_mut(),
                Entry::Vacant(file) => {
                    let items = syntax::parse(source)
                        .map_err(|e| format!("code/src/algorithms/{path}, {e}"))?;
                    file.insert(File { items, patches: Vec::new() })
                }
            };
            let fits = syntax::switchable_body(source, &file.items, &range).is_some();
            file.patches.extend(fits.then_some(Patch { number: number as usize, range, text }));
            Ok(fits)
        }

        /// Returns the modules, in which every changed function asks which mutant is active.
        pub(super) fn switched(self) -> impl Iterator<Item = Module> {
            let all = self.0.into_values();
            let used = all.filter(|(_, files)| files.values().any(|it| !it.patches.is_empty()));
            used.map(|(mut module, files)| {
                for (path, File { items, patches }) in files {
                    let made =
                        syntax::switch(module.text_of(path), &items, "zoo::acting()", &patches);
                    module.files.insert(file_name(path).to_owned(), made.text);
                }
                module
            })
        }
    }
}

#[cfg(not(feature = "shared"))]
mod shared {
    use super::{Change, Module};

    /// Without a parser, every mutant needs a module of its own.
    #[derive(Default)]
    pub(super) struct Modules;

    #[expect(clippy::unused_self, reason = "the same methods as with the feature")]
    impl Modules {
        pub(super) fn add(&mut self, _: &Module, _: &str, _: Change) -> Result<bool, String> {
            Ok(false)
        }

        pub(super) fn switched(self) -> impl Iterator<Item = Module> {
            std::iter::empty()
        }
    }
}
