//! The format of a packed module. `code/web/lab/unpack.js` reads it.
//!
//! The same function has different bytes in two modules, because the linker fills in the numbers of the functions that
//! it calls and the addresses of its data. So these *relocations* are first moved out of the code, into lists. The
//! result is compressed with LZMA: gzip, which browsers unpack themselves, would be a third larger.

use std::io::Write as _;

use anyhow::Result;
use lzma_rust2::{LzmaOptions, LzmaWriter};

use super::wasm::Module;

/// A rare byte that stands in the code for the next entry of a list. The entry 0 stands for this byte itself.
const MARK: u8 = 0xe7;

/// The instruction `call`.
const CALL: u8 = 0x10;

/// The instruction `end`, which is also the last byte of each function.
const END: u8 = 0x0b;

/// WebAssembly, separated from its relocations. The byte before a mark chooses the list.
#[derive(Default)]
struct Unlinked {
    code: Vec<u8>,
    /// After [`END`], one byte: 1 if a function ends here. This compresses better than the lengths of the functions.
    ends: Vec<u8>,
    /// After [`CALL`], two bytes, the highest first.
    calls: Vec<u8>,
    /// After any other byte, three bytes.
    addresses: Vec<u8>,
}

impl Unlinked {
    fn add(&mut self, mut rest: &[u8]) {
        while let [byte, ..] = *rest {
            let (list, width, limit) = match self.code.last() {
                Some(&END) => (&mut self.ends, 1, 0),
                Some(&CALL) => (&mut self.calls, 2, 1 << 16),
                _ => (&mut self.addresses, 3, 1 << 24),
            };
            let number = relocation(rest).filter(|number| (1..limit).contains(number));
            let is_mark = number.is_some() || byte == MARK;
            if is_mark {
                list.extend(&number.unwrap_or(0).to_be_bytes()[4 - width..]);
            }
            self.code.push(if is_mark { MARK } else { byte });
            rest = &rest[if number.is_some() { 5 } else { 1 }..];
        }
    }

    fn add_function(&mut self, function: &[u8]) {
        self.add(function);
        self.code.push(MARK);
        self.ends.push(1);
    }
}

/// Returns a function without its relocations, as it occurs in every [`unlinked`] module that contains it.
pub(super) fn unlinked_function(function: &[u8]) -> Vec<u8> {
    let mut unlinked = Unlinked::default();
    unlinked.add_function(function);
    unlinked.code
}

/// Returns the offset of the first function, the lengths of the code and of two lists, the code, and the three lists.
pub(super) fn unlinked(module: &Module) -> Result<Vec<u8>> {
    let mut unlinked = Unlinked::default();
    unlinked.add(module.before);
    module.functions.iter().for_each(|function| unlinked.add_function(function));
    unlinked.add(module.after);
    let Unlinked { code, ends, calls, addresses } = unlinked;
    let lengths = [length(module.before)?, length(&code)?, length(&ends)?, length(&calls)?];
    Ok([lengths.concat(), code, ends, calls, addresses].concat())
}

/// Reads a number that is padded to five bytes, as the compiler leaves it for the linker: seven bits a byte, the
/// lowest first.
fn relocation(bytes: &[u8]) -> Option<u32> {
    let [digits @ .., 0] = *bytes.first_chunk::<5>()? else { return None };
    let number = || digits.iter().rfold(0, |number, byte| number << 7 | u32::from(byte & 0x7f));
    digits.iter().all(|byte| byte & 0x80 != 0).then(number)
}

/// Returns the length of `bytes`, followed by their LZMA stream, which may copy from `dictionary`.
pub(super) fn compressed(bytes: &[u8], dictionary: Vec<u8>) -> Result<Vec<u8>> {
    let window = u32::try_from(dictionary.len() + bytes.len())?;
    let options = LzmaOptions {
        dict_size: window.max(lzma_rust2::DICT_SIZE_MIN),
        preset_dict: (!dictionary.is_empty()).then_some(dictionary),
        // The decoder knows only these three.
        lc: 3,
        lp: 0,
        pb: 0,
        nice_len: LzmaOptions::NICE_LEN_MAX,
        depth_limit: 512,
        ..LzmaOptions::with_preset(9)
    };
    let mut writer = LzmaWriter::new_no_header(length(bytes)?.to_vec(), &options, false)?;
    writer.write_all(bytes)?;
    Ok(writer.finish()?)
}

fn length(bytes: &[u8]) -> Result<[u8; 4]> {
    Ok(u32::try_from(bytes.len())?.to_be_bytes())
}
