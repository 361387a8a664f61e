//! Packs the picture files that a card shows, because Anki cannot load them from the notebook.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use front::course::markdown::decoded;
use front::project::clean;
use stamp::sha256;

use crate::tree::{Node, parse, write};

/// The files of a deck: the name of each in Anki, and its content.
pub(super) type Media = BTreeMap<String, Vec<u8>>;

/// Adds the pictures below `src` that this HTML shows to `media`, and returns the HTML with their new names.
pub(super) fn packed(html: String, src: &Path, media: &mut Media) -> String {
    if !html.contains("<img ") {
        return html;
    }
    let mut nodes = parse(&html);
    pack_all(&mut nodes, src, media);
    write(&nodes)
}

fn pack_all(nodes: &mut [Node], src: &Path, media: &mut Media) {
    for node in nodes {
        let Node::Element(element) = node else { continue };
        pack_all(&mut element.children, src, media);
        let address = element.attribute("src");
        if element.name == "img"
            && let Some(name) = pack(address, src, media)
        {
            element.attributes = element
                .attributes
                .replace(&format!("src=\"{address}\""), &format!("src=\"{name}\""));
        }
    }
}

/// Adds the file at this address, if the site has it. Its name depends on its content, so a new picture changes its card.
fn pack(address: &str, src: &Path, media: &mut Media) -> Option<String> {
    let address = notes::html::attributes(&format!("<img src=\"{address}\">"), &["src"]).concat();
    let file = clean(&src.join(decoded(address.split(['?', '#']).next()?)));
    if !file.starts_with(src) {
        return None;
    }
    let content = fs::read(&file).ok()?;
    let extension = file.extension()?.to_str()?.replace(|c: char| !c.is_ascii_alphanumeric(), "");
    let name = format!("distributed-systems-file-{}.{extension}", sha256(&content, 16));
    media.insert(name.clone(), content);
    Some(name)
}
