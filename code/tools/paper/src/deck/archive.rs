//! Writes the deck's ZIP archive, and recognises one that it wrote.

use std::io::{Cursor, Read as _, Write as _};

use zip::result::ZipResult;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, DateTime, ZipArchive, ZipWriter};

/// The compression level, low enough to be fast in an unoptimised build.
const LEVEL: i64 = 1;
/// The most bytes that are read of a file in an archive.
const LARGEST: u64 = 1 << 26;

/// Returns an archive with these files: their names and contents. It has no date, so equal decks are equal files.
pub(super) fn write(files: &[(String, Vec<u8>)]) -> ZipResult<Vec<u8>> {
    let options = SimpleFileOptions::default()
        .compression_method(CompressionMethod::Deflated)
        .compression_level(Some(LEVEL))
        .last_modified_time(DateTime::default());
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in files {
        archive.start_file(name, options)?;
        archive.write_all(content)?;
    }
    Ok(archive.finish()?.into_inner())
}

/// Returns the content of the first file, if it has this name and, like those of [`write()`], no date.
pub(super) fn first(archive: &[u8], name: &str) -> Option<Vec<u8>> {
    let mut archive = ZipArchive::new(Cursor::new(archive)).ok()?;
    let index = archive.index_for_name(name).filter(|index| *index == 0)?;
    let file = archive.by_index(index).ok()?;
    if file.last_modified() != Some(DateTime::default()) {
        return None;
    }
    let mut content = Vec::new();
    file.take(LARGEST).read_to_end(&mut content).ok()?;
    Some(content)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_archive_that_begins_like_a_deck_is_recognised() {
        let archive = write(&[("a".into(), b"one".into()), ("b".into(), b"two".into())]).unwrap();
        assert_eq!(first(&archive, "a").unwrap(), b"one");
        assert_eq!(first(&archive, "b"), None);
        assert_eq!(first(b"a text", "a"), None);

        let date = DateTime::from_date_and_time(2020, 1, 1, 0, 0, 0).unwrap();
        let mut export = ZipWriter::new(Cursor::new(Vec::new()));
        export.start_file("a", SimpleFileOptions::default().last_modified_time(date)).unwrap();
        assert_eq!(first(export.finish().unwrap().get_ref(), "a"), None);
    }
}
