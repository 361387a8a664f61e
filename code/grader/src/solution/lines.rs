//! Finds the lines of the builder's code that ask for effects, in Rust and in other languages.

use distsys::lines::{Line, Noted, traced};
use serde::{Deserialize, Serialize};
use std::backtrace::Backtrace;
use std::cell::RefCell;
use std::path::Path;

/// The place in the builder's code that asks for an effect.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Origin {
    /// The line, as in `src/lib.rs:84` or `line 84`.
    pub(crate) line: String,
    /// The line that has called the function, unless that is a handler.
    pub(crate) caller: Option<String>,
    /// The call in the builder's language, unless that is Rust.
    pub(crate) call: Option<String>,
}

thread_local! {
    /// The origins that a node in another language has noted; `None` unless they are wanted.
    static FOREIGN: RefCell<Option<Vec<Origin>>> = const { RefCell::new(None) };
}

/// Returns whether a node in another language should call [`note_origins`], which slows it down.
pub fn wants_origins() -> bool {
    FOREIGN.with_borrow(Option::is_some)
}

/// Notes the origins of a handler's effects, in order.
pub fn note_origins(origins: &[Origin]) {
    FOREIGN.with_borrow_mut(|all| all.iter_mut().for_each(|all| all.extend_from_slice(origins)));
}

/// Returns whether the layer with this type name is the builder's, and not one of the library.
pub(crate) fn is_own(layer: &str) -> bool {
    let library = ["algorithms::", "contract::", "description::", "scenarios::", "simulator::"];
    !library.iter().any(|name| layer.starts_with(name))
        && !layer.starts_with("problems::sequencer::")
}

/// Runs `act`, and returns the effects that all layers ask for. Those of the builder's layers, and of the layer `own`,
/// have their origins.
pub fn with_origins(own: Option<&str>, act: impl FnOnce()) -> Vec<(Noted, Option<Origin>)> {
    FOREIGN.set(Some(Vec::new()));
    let ((), notes) = traced(act);
    let mut foreign = FOREIGN.take().unwrap_or_default().into_iter();
    let mut effects = Vec::new();
    for (note, stack) in notes {
        let mut origin = None;
        if is_own(note.layer) || own == Some(note.layer) {
            origin = Some(foreign.next().unwrap_or_else(|| in_rust(note.line, &stack)));
        }
        effects.push((note, origin));
    }
    effects
}

fn in_rust(line: Line, stack: &Backtrace) -> Origin {
    // The compiler names the files of a project by their relative paths, which an editor can open.
    let file = Path::new(line.file);
    let file = if file.is_absolute() { name_of(file) } else { line.file.replace('\\', "/") };
    let caller = caller(line, &stack.to_string());
    Origin { line: format!("{file}:{}", line.number), caller, call: None }
}

fn name_of(file: &Path) -> String {
    file.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

/// A call in a printed backtrace, which has a row for the function and a row `at FILE:LINE:COLUMN` for each.
struct Frame<'a> {
    function: &'a str,
    file: &'a Path,
    line: u32,
}

impl<'a> Frame<'a> {
    fn parse((function, place): (&'a str, &'a str)) -> Option<Self> {
        let (rest, last) = place.trim_start().strip_prefix("at ")?.rsplit_once(':')?;
        // Some systems give no column.
        let with_column = rest.rsplit_once(':').filter(|(_, line)| line.parse::<u32>().is_ok());
        let (file, line) = with_column.unwrap_or((rest, last));
        Some(Frame { function, file: Path::new(file), line: line.parse().ok()? })
    }
}

/// Returns the line that has called the function with this line. Without line tables, there is none.
fn caller(line: Line, stack: &str) -> Option<String> {
    let frames = stack.lines().zip(stack.lines().skip(1)).filter_map(Frame::parse);
    let frames: Vec<Frame> = frames
        .skip_while(|it| it.line != line.number || name_of(it.file) != name_of(line.file.as_ref()))
        .take_while(|it| !it.file.ends_with("simulator/erased.rs"))
        .collect();
    let file = frames.first()?.file;
    let own = frames.iter().filter(|it| it.file.parent() == file.parent());
    // A closure belongs to the function around it.
    let caller = own.skip_while(|it| it.function.contains("{closure")).nth(1)?;
    if caller.file == file {
        return Some(format!("line {}", caller.line));
    }
    Some(format!("{}:{}", name_of(caller.file), caller.line))
}
