//! Stands in for the crate of this name, from which handlebars derives builders that mdBook never uses.

use proc_macro::TokenStream;

/// Derives nothing.
#[proc_macro_derive(Builder, attributes(builder))]
pub fn builder(_: TokenStream) -> TokenStream {
    TokenStream::new()
}
