//! Turns the tree of `syn` into [`Item`]s.

use crate::{Attribute, Import, Item, Kind};
use proc_macro2::{Delimiter, TokenStream, TokenTree};
use quote::ToTokens;
use std::fmt;

/// A syntax error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error {
    line: usize,
    message: String,
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.message)
    }
}

impl std::error::Error for Error {}

/// Returns the items of a source file.
pub fn parse(source: &str) -> Result<Vec<Item>, Error> {
    // `syn::parse_file` would cut off a byte order mark, and so shift all ranges.
    match syn::parse_str::<syn::File>(source) {
        Ok(file) => Ok(file.items.iter().map(item).collect()),
        Err(error) => Err(Error { line: error.span().start().line, message: error.to_string() }),
    }
}

fn item(item: &syn::Item) -> Item {
    use syn::Item::{Const, Enum, Fn, Impl, Macro, Mod, Static, Struct, Trait, Type, Union, Use};
    let (kind, name) = match item {
        Fn(it) => function(&it.sig),
        Struct(it) => (Kind::Struct, Some(&it.ident)),
        Trait(it) => (Kind::Trait, Some(&it.ident)),
        Impl(it) => {
            let of_trait = it.trait_.as_ref().map(|(of_trait, _)| path(of_trait));
            (Kind::Impl { of_trait, of_type: path_of_type(&it.self_ty) }, None)
        }
        Type(it) => (Kind::Type(path_of_type(&it.ty)), Some(&it.ident)),
        Mod(it) => (Kind::Module, Some(&it.ident)),
        Use(it) => (Kind::Use(imports("", &it.tree)), None),
        Macro(it) if it.ident.is_some() => (Kind::MacroRules, it.ident.as_ref()),
        Macro(it) => (Kind::MacroCall(path(&it.mac.path)), None),
        Const(it) => (Kind::Other, Some(&it.ident)),
        Enum(it) => (Kind::Other, Some(&it.ident)),
        Static(it) => (Kind::Other, Some(&it.ident)),
        Union(it) => (Kind::Other, Some(&it.ident)),
        _ => (Kind::Other, None),
    };
    Item { members: members(item), ..located(item, kind, name) }
}

fn members(of: &syn::Item) -> Vec<Item> {
    match of {
        syn::Item::Struct(it) => it.fields.iter().map(field).collect(),
        syn::Item::Trait(it) => it.items.iter().map(member_of_trait).collect(),
        syn::Item::Impl(it) => it.items.iter().map(member_of_impl).collect(),
        syn::Item::Mod(it) => it.content.iter().flat_map(|(_, items)| items).map(item).collect(),
        _ => Vec::new(),
    }
}

fn field(field: &syn::Field) -> Item {
    // In `pub (A, B)`, the parentheses are a type and restrict nothing.
    let is_public = matches!(field.vis, syn::Visibility::Public(_));
    Item { is_public, ..located(field, Kind::Other, field.ident.as_ref()) }
}

fn member_of_trait(member: &syn::TraitItem) -> Item {
    let (kind, name) = match member {
        syn::TraitItem::Fn(it) => function(&it.sig),
        syn::TraitItem::Type(it) => (Kind::Type(String::new()), Some(&it.ident)),
        syn::TraitItem::Const(it) => (Kind::Other, Some(&it.ident)),
        _ => (Kind::Other, None),
    };
    located(member, kind, name)
}

fn member_of_impl(member: &syn::ImplItem) -> Item {
    let (kind, name) = match member {
        syn::ImplItem::Fn(it) => function(&it.sig),
        syn::ImplItem::Type(it) => (Kind::Type(path_of_type(&it.ty)), Some(&it.ident)),
        syn::ImplItem::Const(it) => (Kind::Other, Some(&it.ident)),
        _ => (Kind::Other, None),
    };
    located(member, kind, name)
}

fn function(signature: &syn::Signature) -> (Kind, Option<&syn::Ident>) {
    let returns = match &signature.output {
        syn::ReturnType::Default => None,
        syn::ReturnType::Type(_, returned) => Some(leaves(returned.to_token_stream())),
    };
    (Kind::Function { is_const: signature.constness.is_some(), returns }, Some(&signature.ident))
}

/// Returns the tokens at any depth, without the delimiters of groups.
fn leaves(tokens: TokenStream) -> Vec<String> {
    let of_tree = |tree| match tree {
        TokenTree::Group(group) => leaves(group.stream()),
        leaf => vec![leaf.to_string()],
    };
    tokens.into_iter().flat_map(of_tree).collect()
}

/// Returns an item without members. Attributes, visibility and braces look the same in the tokens of every kind.
fn located(node: &impl ToTokens, kind: Kind, name: Option<&syn::Ident>) -> Item {
    let tokens: Vec<_> = node.to_token_stream().into_iter().collect();
    let (mut rest, mut attributes) = (tokens.as_slice(), Vec::new());
    while let [TokenTree::Punct(sign), TokenTree::Group(group), after @ ..] = rest
        && sign.as_char() == '#'
    {
        let content = group.stream().to_string().split_whitespace().collect();
        let range = sign.span().byte_range().start..group.span().byte_range().end;
        attributes.push(Attribute { content, range });
        rest = after;
    }
    let is_public = match rest {
        [TokenTree::Ident(word), next, ..] => word == "pub" && !matches!(next, TokenTree::Group(_)),
        _ => false,
    };
    let bytes = |token: Option<&TokenTree>| token.map_or(0..0, |it| it.span().byte_range());
    let (first, last) = (bytes(rest.first()), bytes(rest.last()));
    let has_body =
        matches!(rest.last(), Some(TokenTree::Group(it)) if it.delimiter() == Delimiter::Brace);
    let body = has_body.then(|| last.start + 1..last.end - 1);
    let name = name.map_or_default(ToString::to_string);
    let range = first.start..last.end;
    Item { kind, name, is_public, attributes, range, body, members: Vec::new() }
}

fn path(path: &syn::Path) -> String {
    path.segments.iter().map(|it| it.ident.to_string()).collect::<Vec<_>>().join("::")
}

fn path_of_type(of: &syn::Type) -> String {
    if let syn::Type::Path(it) = of { path(&it.path) } else { String::new() }
}

fn imports(prefix: &str, tree: &syn::UseTree) -> Vec<Import> {
    let import = |name: &dyn fmt::Display, alias| Import { path: format!("{prefix}{name}"), alias };
    match tree {
        syn::UseTree::Path(it) => imports(&format!("{prefix}{}::", it.ident), &it.tree),
        syn::UseTree::Group(it) => it.items.iter().flat_map(|it| imports(prefix, it)).collect(),
        syn::UseTree::Name(it) => vec![import(&it.ident, None)],
        syn::UseTree::Rename(it) => vec![import(&it.ident, Some(it.rename.to_string()))],
        syn::UseTree::Glob(_) => vec![import(&"*", None)],
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::functions;

    /// Returns the name and the body of each function.
    fn bodies(source: &str) -> Vec<(String, &str)> {
        let body = |it: &Item| (it.name.clone(), &source[it.body_lines(source).unwrap()]);
        functions(&parse(source).unwrap()).map(body).collect()
    }

    #[test]
    fn a_body_is_found_in_any_layout() {
        for (before, body, after) in [
            ("fn f() {\n", "    1\n", "}\n"),
            ("fn f() {", " 1 ", "}"),
            ("fn f() {\n", "", "}"),
            ("impl A {\n\tfn f(\n\ta: u8)\n\t\t{\n", "1\n", "  }}"),
            ("fn f() {\r\n", "    1\r\n", "}\r\n"),
            ("\u{feff}// Größe …\nfn f() {\n", "    'ß'\n", "}\n"),
            ("fn f() {\n", "    \"\n}\nfn g() {\n\"; '}' // }\n    /*\n}\n*/\n", "}\n"),
            ("fn f() {\n", "    fn g() {\n    }\n    g()\n", "}\n"),
            (
                "#[cfg(any(\nunix,\n))]\npub(in crate::a) async fn f() -> [u8; {\n1\n}] {\n",
                "[1]\n",
                "}",
            ),
            ("trait A {\n    fn g();\n    fn f() {\n", "        1\n", "    }\n}\n"),
        ] {
            let source = [before, body, after].concat();
            assert_eq!(bodies(&source), [("f".to_owned(), body)], "{source}");
        }
    }

    #[test]
    fn attributes_are_apart_from_their_item() {
        let source = "//! File.\n/// Doc.\n#[doc(\n  hidden\n)] pub use a::{b as c, d::{self, *}};";
        let [item] = &*parse(source).unwrap() else { panic!("there is one item") };
        let texts: Vec<_> = item.attributes.iter().map(|it| &source[it.range.clone()]).collect();
        assert_eq!(texts, ["/// Doc.", "#[doc(\n  hidden\n)]"]);
        assert!(item.has_attribute("doc(hidden)") && item.is_public);
        assert_eq!(source[..item.whole().start], *"//! File.\n");
        assert_eq!(source[item.range.clone()], *"pub use a::{b as c, d::{self, *}};");
        let Kind::Use(imports) = &item.kind else { panic!("{item:?}") };
        let imports: Vec<_> = imports.iter().map(|it| (&*it.path, it.alias.as_deref())).collect();
        assert_eq!(imports, [("a::b", Some("c")), ("a::d::self", None), ("a::d::*", None)]);
    }

    #[test]
    fn only_an_unrestricted_pub_is_public() {
        let items = parse("pub(crate) struct A(pub (u8, u8), pub(super) u8, u8);").unwrap();
        let public: Vec<_> = crate::with_members(&items).iter().map(|it| it.is_public).collect();
        assert_eq!(public, [false, true, false, false]);
    }

    #[test]
    fn an_error_names_its_line() {
        let error = parse("fn f() {}\n\nfn g() { let = 1; }\n").unwrap_err();
        assert!(error.to_string().starts_with("line 3: "), "{error}");
    }
}
