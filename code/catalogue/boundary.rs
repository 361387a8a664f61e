//! Where an edited file of the course is cut from its scenario, so that the two can be compiled apart.
//!
//! A [`Place`](crate::Place) has an expression that puts the file into the scenario, with the file's
//! constructor as one argument. The reader's module gets that argument, and the judge of a published
//! page gets the rest. `live/judge/README.md` explains both.

use std::ops::Range;

/// Describes a boundary by the arguments of the constructor, the service that the layer implements,
/// and the one that it uses, with `_` for each type of the reader's. Further fields may follow.
macro_rules! boundary {
    ($arguments:tt $implements:ty, over $uses:ty $(, $field:ident: $value:expr)*) => {
        Some($crate::Boundary {
            arguments: stringify!($arguments),
            implements: stringify!($implements),
            uses: stringify!($uses),
            $($field: $value,)*
            ..$crate::Boundary::USUAL
        })
    };
}

/// The names that the types of a boundary need.
pub const IMPORTS: &str = "use distsys::{beside::Both, layer::*, service::*};";

/// Stands for the module of the edited file in an expression.
const MUTANT: &str = "{mutant}";

/// The types that cross between one file and the judge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Boundary {
    /// The types of the constructor's arguments, in brackets.
    pub(crate) arguments: &'static str,
    /// The service that the layer implements.
    pub implements: &'static str,
    /// The service that it uses, with `_` for each type of the reader's.
    pub uses: &'static str,
    /// Whether the constructor returns a `Vec` with all nodes.
    pub(crate) makes_all_nodes: bool,
    /// A statement that writes what a guarantee reads from the reader's values at `a` and `b`.
    pub(crate) reads: &'static str,
}

impl Boundary {
    pub(crate) const USUAL: Boundary =
        Boundary { arguments: "()", implements: "", uses: "", makes_all_nodes: false, reads: "" };

    /// Returns a tuple of all types that cross.
    pub fn types(&self) -> String {
        let Boundary { arguments, implements, uses, .. } = self;
        format!("({arguments}, {implements}, {uses})")
    }

    /// Returns the judge's side: `made_by`, with a constructor that asks the reader's module. It has `{place}` for
    /// the file and the scenario.
    pub fn for_judge(&self, made_by: &str) -> String {
        let constructor = constructor_in(made_by);
        // The reader's types in a turbofish are inferred here.
        let (function, _) = made_by.split_once('(').unwrap_or_default();
        let plain = function.split("::<").next().unwrap_or(function);
        let names = self.argument_names();
        let [implements, uses] = [self.implements, self.uses].map(|it| filled(it, "Handle"));
        let new = if self.makes_all_nodes { "all" } else { "one" };
        let (before, after) =
            (&made_by[function.len()..constructor.start], &made_by[constructor.end..]);
        format!(
            "{plain}{before}|{names}| Remote::<{implements}, {uses}>::{new}({{place}}, &({names})){after}"
        )
    }

    /// Returns the reader's side, as a `guest::node::Placement`. `module` is the path of the edited file's module.
    pub fn for_guest(&self, made_by: &str, module: &str) -> String {
        let Boundary { arguments, uses: below, reads, .. } = self;
        let (constructor, names) = (&made_by[constructor_in(made_by)], self.argument_names());
        let [implements, uses] = [self.implements, self.uses].map(|it| filled(it, "Opaque"));
        let tuple = if names.is_empty() { "()".into() } else { arguments.replace(')', ",)") };
        let made = format!("new({names})");
        let nodes = if self.makes_all_nodes { made } else { format!("vec![{made}]") };
        let new = format!(
            "|| {{ let new: fn{arguments} -> _ = {constructor}; let ({names}) = <{tuple}>::take(); {nodes} }}"
        );
        format!(
            "|operation, a, b| Boundary::<{implements}, {uses}, {below}>::operate((operation, a, b), {new}, |a, b| {{ {reads} }})"
        )
        .replace(MUTANT, module)
    }

    /// Returns the constructor in `made_by` as a closure that takes a tuple of its arguments.
    pub fn constructor(&self, made_by: &str, module: &str) -> String {
        let (arguments, names) = (self.arguments, self.argument_names());
        let constructor = made_by[constructor_in(made_by)].replace(MUTANT, module);
        format!("|({names})| {{ let new: fn{arguments} -> _ = {constructor}; new({names}) }}")
    }

    /// Returns a name for each argument, followed by a comma.
    fn argument_names(&self) -> String {
        let count = if self.arguments == "()" { 0 } else { self.arguments.split(',').count() };
        (0..count).map(|index| format!("argument_{index},")).collect()
    }
}

/// Puts a name in the place of each `_` in a type.
fn filled(service: &str, name: &str) -> String {
    let compact = service.replace(char::is_whitespace, "");
    compact.replace("<_", &format!("<{name}")).replace(",_", &format!(",{name}"))
}

/// Returns the bytes of the first argument that names the edited file, in an expression that begins with a call.
fn constructor_in(made_by: &str) -> Range<usize> {
    let first = made_by.find('(').map_or(0, |open| open + 1);
    let (mut start, mut depth, mut is_in_parameters) = (first, 0, false);
    for (at, letter) in made_by.char_indices().skip(first) {
        match letter {
            '|' => is_in_parameters = !is_in_parameters,
            ',' | ')' if depth == 0 && !is_in_parameters => {
                if made_by[start..at].contains(MUTANT) {
                    return start..at;
                }
                start = at + 1;
            }
            '(' | '<' | '{' => depth += 1,
            ')' | '>' | '}' => depth -= 1,
            _ => {}
        }
    }
    panic!("no argument of `{made_by}` names the edited file")
}

#[cfg(test)]
mod tests {
    use crate::Place;

    #[test]
    fn each_side_gets_its_part_of_an_expression() {
        let made_by =
            "a::b::<_, {mutant}::P>({name}, C::<D, E>::f, |n, w| {mutant}::G::new(n, w), h).i()";
        let boundary = Place::of("link/retransmit.rs", "reliable-link").unwrap().boundary.unwrap();
        let names = "argument_0,argument_1,";
        let remote = "Remote::<ReliableLink<String>, FairLossLink<Handle>>";
        assert_eq!(
            boundary.for_judge(made_by),
            format!(
                "a::b({{name}}, C::<D, E>::f,|{names}| {remote}::one({{place}}, &({names})), h).i()"
            )
        );
        let guest = boundary.for_guest(made_by, "crate::own");
        assert!(guest.contains("fn(u32, u64) -> _ =  |n, w| crate::own::G::new(n, w);"), "{guest}");
    }
}
