//! Makes a module of each solution, and of each solution with each of its patches. `src/lib.rs` describes the files.

#[allow(
    dead_code,
    unexpected_cfgs,
    unreachable_pub,
    reason = "only one of the zoo's tables is needed"
)]
#[path = "../../zoo/src/mutants/mod.rs"]
mod mutants;

use std::error::Error;
use std::path::{Path, PathBuf};
use std::{env, fs};
use templates::{TEMPLATES, Template};

type Failed = Box<dyn Error>;

/// A solution, or a solution with a patch.
struct Variant {
    template: &'static Template,
    /// The path of the solution or the patch, below this package and without its extension.
    name: String,
    /// The file with the whole source.
    file: PathBuf,
    /// The lines of the patch above its first hunk.
    head: String,
    /// The expression that makes its scenario.
    scenario: String,
}

fn main() -> Result<(), Failed> {
    let here = PathBuf::from(env::var("CARGO_MANIFEST_DIR")?);
    let out = PathBuf::from(env::var("OUT_DIR")?);
    println!("cargo::rerun-if-changed=.");
    println!("cargo::rerun-if-changed=../../src/algorithms");
    let mut variants = Vec::new();
    for template in TEMPLATES {
        if env::var_os(format!("CARGO_FEATURE_{}", template.feature().to_uppercase())).is_some() {
            for file in files(&here.join(template.name), "rs") {
                variants.extend(with_patches(template, &file, &out)?);
            }
            variants.extend(unseen(template, &here.join("../.."), &out)?);
            for diff in files(&here.join(template.name), "diff") {
                variants.push(changed_worked(template, &diff, &here.join("../.."), &out)?);
            }
        }
    }
    let modules: String = variants.iter().map(Variant::module).collect();
    let entries: String = variants.iter().map(|variant| variant.entry(&here)).collect();
    // With a constant, each crate that uses the list would compile all solutions once more.
    let list = format!("/// All solutions.\npub static SOLUTIONS: &[Solution] = &[\n{entries}];\n");
    fs::write(out.join("solutions.rs"), modules + &list)?;
    Ok(fs::write(out.join("tests.rs"), variants.iter().map(Variant::test).collect::<String>())?)
}

/// Returns the files in a folder that have this extension, in order.
fn files(folder: &Path, extension: &str) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
    let mut files: Vec<_> =
        entries.filter(|path| path.extension().is_some_and(|it| it == extension)).collect();
    files.sort();
    files
}

fn read(file: &Path) -> Result<String, Failed> {
    Ok(fs::read_to_string(file)?.replace("\r\n", "\n"))
}

fn with_patches(
    template: &'static Template,
    file: &Path,
    out: &Path,
) -> Result<Vec<Variant>, Failed> {
    let stem = |path: &Path| path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
    let (name, source) = (format!("{}/{}", template.name, stem(file)), read(file)?);
    let patches = files(&file.with_extension(""), "patch");
    // The compiler looks for the modules of an included file beside that file.
    let write = |name: String, source: &str, head: &str| -> Result<Variant, Failed> {
        let module = identifier(&name);
        let file = out.join(format!("{module}.rs"));
        fs::write(&file, source)?;
        let scenario = if source.contains("pub fn scenario()") {
            format!("{module}::scenario")
        } else {
            format!("|| {{ use distsys::scenarios::*; {} }}", template.made_of(&module))
        };
        Ok(Variant { template, name, file, head: head.to_owned(), scenario })
    };
    let mut variants = vec![write(name.clone(), &source, "")?];
    for patch in patches {
        let (name, text) = (format!("{name}/{}", stem(&patch)), read(&patch)?);
        let (head, diff) = text.split_at(text.find("--- a/").ok_or(format!("{name}: no diff"))?);
        let patched = diffy::apply(&source, &diffy::Patch::from_str(diff)?);
        let patched = patched.map_err(|error| format!("{name}: {error}"))?;
        // Only a cluster needs these derives, which take half of the time to compile a solution.
        let patched = patched.replace(", Serialize, Deserialize)]", ")]");
        variants.push(write(name, &patched, head)?);
    }
    Ok(variants)
}

/// Returns the worked solution with each of the zoo's unseen mistakes. The zoo's own copies have no line tables, and
/// several mistakes in one function. A mistake that no longer fits changes nothing, so its test fails.
fn unseen(template: &'static Template, code: &Path, out: &Path) -> Result<Vec<Variant>, Failed> {
    let all = mutants::UNSEEN.iter().flat_map(|topic| topic.mutants);
    let variant = |mutant: &mutants::Mutant| {
        let edit = |path: &str, text: String| {
            if path.ends_with(mutant.module) {
                text.replacen(mutant.old, mutant.new, 1)
            } else {
                text
            }
        };
        let name = format!("unseen/{}", mutant.name);
        let module = identifier(&name);
        let file = out.join(format!("{module}.rs"));
        fs::write(&file, template.filled_in(code, edit)?)?;
        let scenario = format!("|| {{ use distsys::scenarios::*; {} }}", template.made_of(&module));
        Ok(Variant { template, name, file, head: format!("Function: {}", mutant.breaks), scenario })
    };
    all.filter(|mutant| mutant.scenario == template.scenario).map(variant).collect()
}

/// Returns the worked solution with a correct change that a page shows.
fn changed_worked(
    template: &'static Template,
    diff: &Path,
    code: &Path,
    out: &Path,
) -> Result<Variant, Failed> {
    let name = format!("{}/{}", template.name, diff.file_stem().unwrap_or_default().display());
    let source = diffy::apply(
        &template.filled_in(code, |_, text| text)?,
        &diffy::Patch::from_str(&read(diff)?)?,
    )?;
    let module = identifier(&name);
    let file = out.join(format!("{module}.rs"));
    fs::write(&file, source)?;
    let scenario = format!("|| {{ use distsys::scenarios::*; {} }}", template.made_of(&module));
    Ok(Variant { template, name, file, head: "Source: the worked solution".into(), scenario })
}

fn identifier(name: &str) -> String {
    name.replace(['/', '-'], "_")
}

impl Variant {
    fn field(&self, name: &str) -> Option<&str> {
        self.head.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(": "))
    }

    /// Returns the attribute that hides a patched copy from clippy and rustdoc, which would only read its original again.
    fn condition(&self) -> &'static str {
        if self.head.is_empty() { "" } else { "#[cfg(not(any(clippy, doc)))] " }
    }

    fn module(&self) -> String {
        let allowed = if self.head.is_empty() {
            // Solutions keep the style of their authors, within clippy's usual lints.
            "dead_code, missing_docs, unreachable_pub, clippy::pedantic"
        } else {
            "warnings, unreachable_pub"
        };
        format!("{}#[allow({allowed})]\nmod {};\n", self.condition(), identifier(&self.name))
    }

    fn entry(&self, here: &Path) -> String {
        let Variant { template, name, file, scenario, .. } = self;
        let unreached = read(&here.join(format!("{name}.unreached"))).unwrap_or_default();
        format!(
            "{}Solution {{ name: {name:?}, template: {:?}, file: {file:?}, faulty: {:?}, unreached: &{:?}, \
             scenario: {scenario} }},\n",
            self.condition(),
            template.name,
            self.field("Function"),
            unreached.lines().collect::<Vec<_>>(),
        )
    }

    fn test(&self) -> String {
        format!("#[test]\nfn {}() {{ check({:?}) }}\n", identifier(&self.name), self.name)
    }
}
