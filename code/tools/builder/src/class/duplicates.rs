//! Finds different files with the same name in a zip file.
//!
//! The crate `zip` lists only the last of them and does not report the others, so this module reads the zip file's central
//! directory itself. Section 4.3.12 of PKWARE's APPNOTE.TXT describes its records.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Read, Seek, SeekFrom};
use zip::ZipArchive;
use zip::result::ZipResult;

const SIGNATURE: [u8; 4] = *b"PK\x01\x02";
/// The size of a record without the name, the extra field and the comment, which follow in this order.
const HEADER_BYTES: usize = 46;
const CHECKSUM_AT: usize = 16;
const NAME_LENGTH_AT: usize = 28;
const EXTRA_LENGTH_AT: usize = 30;
const COMMENT_LENGTH_AT: usize = 32;

/// A file in the central directory.
struct Record {
    position: u64,
    name: Vec<u8>,
    checksum: [u8; 4],
}

/// Returns the index in `ZipArchive` of each file that hides an earlier file with other contents.
pub(super) fn find(reader: &mut (impl Read + Seek)) -> ZipResult<BTreeSet<usize>> {
    let mut zip = ZipArchive::new(&mut *reader)?;
    let mut index_at = BTreeMap::new();
    for index in 0..zip.len() {
        index_at.insert(zip.by_index_raw(index)?.central_header_start(), index);
    }
    let start = zip.central_directory_start();
    reader.seek(SeekFrom::Start(start))?;

    let mut hidden_checksums = BTreeMap::<_, Vec<_>>::new();
    let mut duplicates = BTreeSet::new();
    while let Some(record) = next_record(reader)? {
        let hidden = hidden_checksums.entry(record.name).or_default();
        match index_at.get(&record.position) {
            None => hidden.push(record.checksum),
            Some(index) if hidden.iter().any(|it| *it != record.checksum) => {
                duplicates.insert(*index);
            }
            Some(_) => {}
        }
    }
    Ok(duplicates)
}

/// Reads a record, unless the central directory ends here.
fn next_record(reader: &mut (impl Read + Seek)) -> io::Result<Option<Record>> {
    let position = reader.stream_position()?;
    let mut header = [0; HEADER_BYTES];
    let (signature, fields) = header.split_at_mut(SIGNATURE.len());
    reader.read_exact(signature)?;
    if signature != SIGNATURE {
        return Ok(None);
    }
    reader.read_exact(fields)?;
    let mut name = vec![0; length_at(&header, NAME_LENGTH_AT).into()];
    reader.read_exact(&mut name)?;
    reader.seek_relative(length_at(&header, EXTRA_LENGTH_AT).into())?;
    reader.seek_relative(length_at(&header, COMMENT_LENGTH_AT).into())?;
    let checksum = std::array::from_fn(|byte| header[CHECKSUM_AT + byte]);
    Ok(Some(Record { position, name, checksum }))
}

fn length_at(header: &[u8], offset: usize) -> u16 {
    u16::from_le_bytes([header[offset], header[offset + 1]])
}
