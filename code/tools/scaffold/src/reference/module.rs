//! The imports and declarations of a source file.

use syntax::Kind;

/// The contents of a file or of an inline module.
#[derive(Clone, Default)]
pub(super) struct Module {
    /// The imported paths, each with the name that it gets: `*` for a glob.
    pub(super) imports: Vec<(String, String)>,
    pub(super) items: Vec<Item>,
}

/// A declaration, an `impl` block, or a member of one. Its texts have no indentation, blank lines or plain comments.
#[derive(Clone)]
pub(super) struct Item {
    pub(super) kind: Kind,
    /// The name that it declares, which is empty for an `impl` block.
    pub(super) name: String,
    pub(super) is_public: bool,
    /// The lines of its doc comment, and its derived traits.
    documentation: String,
    text: String,
    /// The text up to the brace that opens the body, if it has one.
    header: Option<String>,
    /// Its members or fields, or the contents of an inline module.
    pub(super) inside: Module,
}

impl Module {
    pub(super) fn parse(source: &str) -> Result<Module, syntax::Error> {
        Module::of(source, &syntax::parse(source)?)
    }

    fn of(source: &str, items: &[syntax::Item]) -> Result<Module, syntax::Error> {
        let mut module = Module::default();
        for item in items.iter().filter(|item| !item.has_attribute("cfg(test)")) {
            match &item.kind {
                Kind::Use(imports) => module.imports.extend(imports.iter().map(with_name)),
                Kind::MacroCall(name) if name == "services" => {
                    module
                        .items
                        .extend(Module::parse(&services(&source[item.range.clone()]))?.items);
                }
                _ => module.items.push(Item::of(source, item)?),
            }
        }
        Ok(module)
    }
}

/// Returns an imported path and the name that it gets.
fn with_name(import: &syntax::Import) -> (String, String) {
    let path = import.path.trim_end_matches("::self");
    let name = import.alias.as_deref().or(path.rsplit("::").next()).unwrap_or_default();
    (path.to_owned(), name.to_owned())
}

/// Returns the types that a call of the macro `services!` defines, as source text.
fn services(call: &str) -> String {
    let expanded = call.lines().map(str::trim).filter_map(|line| {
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

/// Returns the text without this indentation, blank lines and plain comments.
fn tidied(text: &str, indentation: &str) -> String {
    let is_comment = |line: &str| line.starts_with("//") && !line.starts_with("///");
    let lines = text.lines().filter(|line| !line.is_empty() && !is_comment(line.trim_start()));
    lines.map(|line| line.strip_prefix(indentation).unwrap_or(line)).collect::<Vec<_>>().join("\n")
}

impl Item {
    fn of(source: &str, item: &syntax::Item) -> Result<Item, syntax::Error> {
        let text = |range| tidied(&source[range], item.indentation(source));
        let is_shown = |it: &&syntax::Attribute| {
            source[it.range.clone()].starts_with("///") || it.content.starts_with("derive(")
        };
        let shown = item.attributes.iter().filter(is_shown);
        let is_exported = item.is_public || item.has_attribute("macro_export");
        Ok(Item {
            kind: item.kind.clone(),
            name: item.name.clone(),
            is_public: is_exported && !item.has_attribute("doc(hidden)"),
            documentation: shown.map(|it| text(it.range.clone()) + "\n").collect(),
            text: text(item.range.clone()),
            header: item.body.as_ref().map(|body| text(item.range.start..body.start)),
            inside: Module::of(source, &item.members)?,
        })
    }

    /// Returns whether it declares a module that has a file of its own.
    pub(super) fn is_in_own_file(&self) -> bool {
        self.kind == Kind::Module && self.header.is_none()
    }

    /// Returns the trait of an `impl` block, if it has one, and the name of its type.
    pub(super) fn implements(&self) -> Option<(Option<&str>, &str)> {
        let Kind::Impl { of_trait, of_type } = &self.kind else { return None };
        Some((of_trait.as_deref(), of_type))
    }

    /// Returns the doc comment and the header, with `…` for the body.
    pub(super) fn outline(&self) -> String {
        match &self.header {
            Some(header) => format!("{}{header} … }}", self.documentation),
            None => self.whole(),
        }
    }

    /// Returns the declaration without bodies, without private parts, and without the members for
    /// whose name `omit` holds.
    pub(super) fn declaration(&self, omit: &dyn Fn(&str) -> bool) -> String {
        let members = |is_shown: fn(&Item) -> bool| {
            let members = self.inside.items.iter().filter(|it| is_shown(it) && !omit(&it.name));
            self.around(&members.map(|it| it.declaration(omit)).collect::<Vec<_>>())
        };
        match self.kind {
            Kind::Function { .. } | Kind::MacroRules => self.outline(),
            Kind::Trait => members(|_| true),
            Kind::Struct => self.public_fields(),
            Kind::Impl { of_trait: None, .. } => members(|it| it.is_public),
            Kind::Impl { .. } => {
                members(|it| matches!(it.kind, Kind::Type(_)) || !it.documentation.is_empty())
            }
            _ => self.whole(),
        }
    }

    /// Returns the doc comment and the header with these members as its body.
    fn around(&self, members: &[String]) -> String {
        match &self.header {
            Some(header) if !members.is_empty() => {
                let body = members.join("\n").replace('\n', "\n    ");
                format!("{}{header}\n    {body}\n}}", self.documentation)
            }
            _ if self.implements().is_some() => self.outline(),
            _ => self.whole(),
        }
    }

    fn whole(&self) -> String {
        format!("{}{}", self.documentation, self.text)
    }

    fn public_fields(&self) -> String {
        let fields = &self.inside.items;
        if self.header.is_none()
            && fields.first().is_some_and(|first| !first.is_public)
            && let Some((start, _)) = self.text.split_once('(')
        {
            return format!("{}{start}(/* private */);", self.documentation);
        }
        let public = fields.iter().filter(|field| field.is_public);
        let mut shown: Vec<_> = public.map(|field| field.whole() + ",").collect();
        if shown.len() < fields.len() {
            shown.push("// private fields".to_owned());
        }
        self.around(&shown)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn declarations_do_not_depend_on_the_layout() {
        let source = "/// A.\n#[cfg_attr(\nunix,\nmust_use)] pub struct A { pub a: u8, b: u8 }\n\
                      impl A {\n  pub fn f() -> &'static str {\n\"\n}\npub fn g() {\"\n  }\n  fn h() {}\n}";
        let module = Module::parse(source).unwrap();
        let shown: Vec<_> = module.items.iter().map(|it| it.declaration(&|_| false)).collect();
        let fields = "/// A.\npub struct A {\n    pub a: u8,\n    // private fields\n}";
        assert_eq!(shown, [fields, "impl A {\n    pub fn f() -> &'static str { … }\n}"]);
    }
}
