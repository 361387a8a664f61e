//! The imports and declarations of a source file.
//!
//! The parsing relies on the line breaks and indentation that rustfmt produces. A parser of Rust
//! would take longer to compile than all the rest of `cargo book new`.

/// The contents of a file or of an inline module.
#[derive(Default)]
pub(super) struct Module {
    /// The imported paths, each with the name that it gets: `*` for a glob.
    pub(super) imports: Vec<(String, String)>,
    pub(super) items: Vec<Item>,
}

/// A declaration, an `impl` block, or a member of one.
pub(super) struct Item {
    /// Its doc comment and attributes.
    above: Vec<String>,
    lines: Vec<String>,
}

impl Module {
    pub(super) fn of(source: &str) -> Module {
        let mut module = Module::default();
        for item in items(source.lines()) {
            match item.kind() {
                "use" => module.import("", &item.lines.concat()),
                "services!" => module.items.extend(Module::of(&services(&item)).items),
                _ => module.items.push(item),
            }
        }
        module
    }

    /// Adds the paths of a tree such as `use a::{b, c::{d, *}};`.
    fn import(&mut self, prefix: &str, tree: &str) {
        let tree = tree.split_once("use ").map_or(tree, |(_, tree)| tree);
        let tree = tree.trim().trim_end_matches(';');
        if let Some((path, list)) = tree.strip_suffix('}').and_then(|it| it.split_once('{')) {
            let mut depth = 0;
            let parts = list.split(|c| {
                depth += i32::from(c == '{') - i32::from(c == '}');
                c == ',' && depth == 0
            });
            parts.for_each(|part| self.import(&format!("{prefix}{path}"), part));
        } else if !tree.is_empty() {
            let (path, alias) = tree.split_once(" as ").unzip();
            let path = format!("{prefix}{}", path.unwrap_or(tree));
            let path = path.trim_end_matches("::self");
            let name = alias.or(path.rsplit("::").next()).unwrap_or_default();
            self.imports.push((path.to_owned(), name.to_owned()));
        }
    }
}

/// Splits lines into the items that begin without indentation.
fn items<'a>(lines: impl Iterator<Item = &'a str>) -> Vec<Item> {
    let is_remark = |line: &str| line.starts_with("//") && !line.starts_with("///");
    let mut lines = lines.filter(|line| !line.is_empty() && !is_remark(line.trim_start()));
    let (mut items, mut above) = (Vec::new(), Vec::new());
    while let Some(first) = lines.next() {
        let is_attribute = first.starts_with('#');
        let ends: &[char] = if is_attribute { &[']'] } else { &[';', '}'] };
        let goes_on = |line: &String| line.starts_with(' ') || !line.ends_with(ends);
        let mut own = vec![first.to_owned()];
        while !first.starts_with("///")
            && own.last().is_some_and(goes_on)
            && let Some(line) = lines.next()
        {
            own.push(line.to_owned());
        }
        if is_attribute || first.starts_with("///") {
            above.extend(own);
        } else {
            items.push(Item { above: std::mem::take(&mut above), lines: own });
        }
    }
    items
}

/// Returns the types that a call of the macro `services!` defines, as source text.
fn services(call: &Item) -> String {
    let expanded = call.lines.iter().map(|line| line.trim()).filter_map(|line| {
        if line.starts_with("///") {
            return Some(format!("{line}\n"));
        }
        let (name, rest) = line.split_once('(')?;
        let (request, indication) = rest.split_once(')')?.0.split_once(" -> ")?;
        Some(format!(
            "pub struct {name}<M>(PhantomData<M>);\nimpl<M: Value> Service for {name}<M> {{\n    \
             type Request = {request}<M>;\n    type Indication = {indication}<M>;\n}}\n"
        ))
    });
    expanded.collect()
}

/// Returns the identifier with which a text begins.
fn first_word(text: &str) -> &str {
    text.split(|c: char| !c.is_alphanumeric() && !"_!".contains(c)).next().unwrap_or_default()
}

impl Item {
    /// Returns the first line from its keyword on.
    fn head(&self) -> &str {
        let line = self.lines[0].as_str();
        let line = line.split_once(' ').filter(|_| line.starts_with("pub")).map_or(line, |it| it.1);
        if line.starts_with("const fn ") { &line["const ".len()..] } else { line }
    }

    /// Returns its keyword, or the name of the macro that it calls.
    pub(super) fn kind(&self) -> &str {
        first_word(self.head())
    }

    /// Returns the name that it declares, which is empty for an `impl` block.
    pub(super) fn name(&self) -> &str {
        let rest = self.head().split_once(' ').filter(|_| self.kind() != "impl");
        rest.map_or("", |(_, rest)| first_word(rest))
    }

    pub(super) fn is_public(&self) -> bool {
        let has = |attribute: &str| self.above.iter().any(|line| line == attribute);
        (self.lines[0].starts_with("pub ") || has("#[macro_export]")) && !has("#[doc(hidden)]")
    }

    /// Returns the trait of an `impl` block, if it has one, and the name of its type.
    pub(super) fn implements(&self) -> Option<(Option<String>, String)> {
        let header = self.header().join(" ");
        let mut depth = 0;
        let outside = header.strip_prefix("impl")?.replace("->", "");
        let outside = outside.chars().filter(|&c| {
            depth += i32::from(c == '<') - i32::from(c == '>');
            depth == 0 && c != '>'
        });
        let outside: String = outside.collect();
        match outside.split_whitespace().collect::<Vec<_>>()[..] {
            [name, "for", of, ..] => Some((Some(name.to_owned()), of.to_owned())),
            [of, ..] => Some((None, of.to_owned())),
            [] => None,
        }
    }

    /// Returns the lines up to the brace that opens the body.
    fn header(&self) -> &[String] {
        let opens = |line: &String| !line.starts_with(' ') && line.ends_with('{');
        self.lines.iter().position(opens).map_or(&self.lines, |last| &self.lines[..=last])
    }

    /// Returns the lines between the braces, with one level of indentation less.
    pub(super) fn body(&self) -> impl Iterator<Item = &str> {
        let rest = &self.lines[self.header().len()..];
        rest.iter().filter_map(|line| line.strip_prefix("    "))
    }

    /// Returns the doc comment and the derived traits.
    fn documentation(&self) -> Vec<String> {
        let is_shown = |line: &&String| {
            line.starts_with("///") || line.starts_with("#[derive(") && line.ends_with(']')
        };
        self.above.iter().filter(is_shown).cloned().collect()
    }

    /// Returns the doc comment and the header, with `…` for the body.
    pub(super) fn outline(&self) -> Vec<String> {
        let header = self.header().join("\n");
        let header = header.strip_suffix(" {}").map_or(header.clone(), |it| format!("{it} {{"));
        let end = if header.ends_with('{') { " … }" } else { "" };
        [self.documentation(), vec![header + end]].concat()
    }

    /// Returns the declaration without bodies, without private parts, and without the members for
    /// whose name `omit` holds.
    pub(super) fn declaration(&self, omit: &dyn Fn(&str) -> bool) -> Vec<String> {
        let members = |is_shown: &dyn Fn(&Item) -> bool| {
            let members = items(self.body()).into_iter();
            let members = members.filter(|it| is_shown(it) && !omit(it.name()));
            self.around(members.flat_map(|it| it.declaration(omit)).collect())
        };
        match (self.kind(), self.implements()) {
            ("fn" | "macro_rules!", _) => self.outline(),
            ("trait", _) => members(&|_| true),
            ("struct", _) => self.public_fields(),
            (_, Some((None, _))) => members(&Item::is_public),
            (_, Some(_)) => members(&|it| it.kind() == "type" || !it.documentation().is_empty()),
            _ => self.whole(),
        }
    }

    /// Returns the doc comment and the header with this body.
    fn around(&self, body: Vec<String>) -> Vec<String> {
        if body.is_empty() {
            return if self.kind() == "impl" { self.outline() } else { self.whole() };
        }
        let indented = |line: String| format!("    {}", line.replace('\n', "\n    "));
        let body = body.into_iter().map(indented).collect();
        [self.documentation(), self.header().to_vec(), body, vec!["}".to_owned()]].concat()
    }

    fn whole(&self) -> Vec<String> {
        [self.documentation(), self.lines.clone()].concat()
    }

    fn public_fields(&self) -> Vec<String> {
        if let Some((start, fields)) = self.lines[0].split_once('(')
            && fields.ends_with(");")
            && !fields.starts_with("pub ")
        {
            return [self.documentation(), vec![format!("{start}(/* private */);")]].concat();
        }
        let (mut shown, mut field, mut has_private) = (Vec::new(), Vec::new(), false);
        for line in self.body().filter(|line| !line.starts_with('#')) {
            field.push(line.to_owned());
            if line.ends_with(',') && !line.starts_with([' ', '/']) {
                let is_public = field.iter().any(|line| line.starts_with("pub "));
                shown.extend(field.drain(..).filter(|_| is_public));
                has_private |= !is_public;
            }
        }
        shown.extend(has_private.then(|| "// private fields".to_owned()));
        self.around(shown)
    }
}
