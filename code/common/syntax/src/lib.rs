//! Finds the items of a Rust source, for the tools that cut or patch its text.
//!
//! [`parse()`] returns byte ranges, so a tool can copy the text around them with its comments and layout. [`switch()`] puts
//! many patches into one source, and lets the running program choose among them.

mod parse;
mod switch;

pub use parse::{Error, parse};
pub use switch::{Patch, Switched, switch, switchable_body};

use std::ops::Range;

/// An item, a member of a trait or an `impl` block, or a field of a struct.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Item {
    /// The kind of item.
    pub kind: Kind,
    /// The name that it declares, or an empty string.
    pub name: String,
    /// Whether it is `pub` without a restriction.
    pub is_public: bool,
    /// Its outer attributes and doc comments.
    pub attributes: Vec<Attribute>,
    /// Its text without the outer attributes.
    pub range: Range<usize>,
    /// The text between its braces, if it ends with a brace. The text before them is its signature.
    pub body: Option<Range<usize>>,
    /// Its members or fields, or the items of an inline module. Items inside a function are just part of its body.
    pub members: Vec<Item>,
}

/// The kinds of items that some tool tells apart.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A function or a method.
    Function {
        /// Whether it is a `const fn`.
        is_const: bool,
        /// The tokens of its return type, without parentheses and brackets.
        returns: Option<Vec<String>>,
    },
    /// A struct.
    Struct,
    /// A trait.
    Trait,
    /// An `impl` block. Its paths have no generic arguments.
    Impl {
        /// The path of the trait, if it implements one.
        of_trait: Option<String>,
        /// The path of the type, or an empty string for a type such as a tuple.
        of_type: String,
    },
    /// A type alias or an associated type, with the path that it stands for, or an empty string.
    Type(String),
    /// A module, inline or in a file of its own.
    Module,
    /// A `use` declaration.
    Use(Vec<Import>),
    /// The definition of a macro.
    MacroRules,
    /// A call of the macro with this path.
    MacroCall(String),
    /// Any other item, or a field.
    Other,
}

/// An attribute or a doc comment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attribute {
    /// The text between its brackets without white space, such as `doc(hidden)`. A doc comment begins with `doc=`.
    pub content: String,
    /// Its whole text.
    pub range: Range<usize>,
}

/// One path of a `use` declaration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Import {
    /// The whole path, which may end with `*` or `self`.
    pub path: String,
    /// The name after `as`.
    pub alias: Option<String>,
}

impl Item {
    /// Returns its text with the outer attributes.
    pub fn whole(&self) -> Range<usize> {
        self.attributes.first().map_or(self.range.start, |first| first.range.start)..self.range.end
    }

    /// Returns whether it has an attribute whose [content](Attribute::content) begins with this text.
    pub fn has_attribute(&self, start: &str) -> bool {
        self.attributes.iter().any(|attribute| attribute.content.starts_with(start))
    }

    /// Returns its body without the rest of the line of the opening brace and the indentation of the closing one, as
    /// far as these are blank.
    pub(crate) fn body_lines(&self, source: &str) -> Option<Range<usize>> {
        let body = self.body.clone()?;
        let text = &source[body.clone()];
        let is_blank = |text: &str| text.trim().is_empty();
        let start = text.find('\n').filter(|&at| is_blank(&text[..at])).map_or(0, |at| at + 1);
        let end = text.rfind('\n').filter(|&at| is_blank(&text[at..]));
        Some(body.start + start..body.start + end.map_or(text.len(), |at| at + 1))
    }

    /// Returns the white space at the start of the line in which it begins.
    pub fn indentation<'a>(&self, source: &'a str) -> &'a str {
        let line = source[..self.range.start].rsplit('\n').next().unwrap_or_default();
        &line[..line.len() - line.trim_start().len()]
    }
}

/// Returns these items and their members at any depth, in the order of the source.
pub fn with_members(items: &[Item]) -> Vec<&Item> {
    items.iter().flat_map(|item| [vec![item], with_members(&item.members)].concat()).collect()
}

/// Returns the functions that have a body, among these items and their members.
pub fn functions(items: &[Item]) -> impl Iterator<Item = &Item> {
    let is_defined = |it: &&Item| matches!(it.kind, Kind::Function { .. }) && it.body.is_some();
    with_members(items).into_iter().filter(is_defined)
}
