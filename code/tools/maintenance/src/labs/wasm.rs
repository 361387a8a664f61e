//! The sections and functions of a WebAssembly module.

use anyhow::{Result, ensure};
use wasmparser::{Parser, Payload};

/// Removes the custom sections, which do not affect execution. The names of functions alone are a third of a module.
pub(super) fn without_custom_sections(wasm: &[u8]) -> Result<Vec<u8>> {
    let (mut bare, mut start) = (Vec::new(), 0);
    for payload in Parser::new(0).parse_all(wasm) {
        let payload = payload?;
        let end = match (&payload, payload.as_section()) {
            (Payload::Version { range, .. }, _) => usize::try_from(range.end)?,
            (_, Some((_, range))) => usize::try_from(range.end)?,
            (_, None) => continue,
        };
        if !matches!(payload, Payload::CustomSection(_)) {
            bare.extend(wasm.get(start..end).unwrap_or_default());
        }
        start = end;
    }
    Ok(bare)
}

/// A module, cut at its functions.
pub(super) struct Module<'a> {
    /// All that precedes the length of the first function.
    pub(super) before: &'a [u8],
    /// The functions, without their lengths.
    pub(super) functions: Vec<&'a [u8]>,
    /// All that follows the last function.
    pub(super) after: &'a [u8],
}

impl<'a> Module<'a> {
    pub(super) fn parse(wasm: &'a [u8]) -> Result<Self> {
        let (mut functions, mut start, mut end) = (Vec::new(), 0, 0);
        for payload in Parser::new(0).parse_all(wasm) {
            match payload? {
                Payload::CodeSectionStart { unchecked_range, size, .. } => {
                    end = usize::try_from(unchecked_range.end)?;
                    start = end - usize::try_from(size)?;
                }
                Payload::CodeSectionEntry(body) => functions.push(body.as_bytes()),
                _ => {}
            }
        }
        // The page restores each length in the shortest form, which has seven bits a byte.
        let stored =
            |function: &&[u8]| function.len() + function.len().max(1).ilog(128) as usize + 1;
        ensure!(
            functions.iter().map(stored).sum::<usize>() == end - start,
            "the length of a function is padded"
        );
        Ok(Module { before: &wasm[..start], functions, after: &wasm[end..] })
    }
}

/// Returns a module with these functions, followed by a custom section with `data`.
#[cfg(test)]
pub(super) fn module_of(functions: &[Vec<u8>], data: &[u8]) -> Vec<u8> {
    let sized = |bytes: &[u8]| match bytes.len() {
        short @ ..128 => [&[short as u8], bytes].concat(),
        long => [&[long as u8 | 0x80, (long >> 7) as u8], bytes].concat(),
    };
    let code = [functions.len() as u8].into_iter().chain(functions.iter().flat_map(|it| sized(it)));
    let (code, custom) = (sized(&code.collect::<Vec<_>>()), sized(&[&[0], data].concat()));
    let types = sized(&[vec![functions.len() as u8], vec![0; functions.len()]].concat());
    [&b"\0asm\x01\0\0\0"[..], &[3], &types, &[10], &code, &[0], &custom].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn custom_sections_are_removed_and_nothing_else() {
        let bare = [&b"\0asm\x01\0\0\0"[..], &[1, 1, 0], &[3, 1, 0]].concat();
        let custom = [0, 3, 1, b'n', 7];
        let module = [&bare[..11], &custom, &bare[11..], &custom].concat();
        assert_eq!(without_custom_sections(&module).unwrap(), bare);
        assert!(without_custom_sections(&module[..module.len() - 1]).is_err());
    }

    #[test]
    fn a_padded_length_is_refused_because_the_page_would_shorten_it() {
        let module = |code: &[u8]| {
            [b"\0asm\x01\0\0\0", &[3, 2, 1, 0, 10, code.len() as u8][..], code].concat()
        };
        assert_eq!(Module::parse(&module(&[1, 2, 0, 11])).unwrap().functions, [[0, 11]]);
        assert!(Module::parse(&module(&[1, 0x82, 0, 0, 11])).is_err());
    }
}
