//! Writes the deck's ZIP archive, and recognises one that it wrote.

use std::io::{Read as _, Write as _};

use anyhow::Result;
use flate2::Compression;
use flate2::bufread::DeflateDecoder;
use flate2::write::DeflateEncoder;
use rawzip::{
    CompressionMethod, ZipArchive, ZipArchiveWriter, ZipFileHeaderRecord, ZipSliceArchive,
};

/// The most bytes that are read of a file in an archive.
const LARGEST: u64 = 1 << 26;
/// The year of a file without a date, which is the earliest that an archive can state.
const NO_YEAR: u16 = 1980;

/// Returns an archive with these files: their names and contents. It has no date, so equal decks are equal files.
pub(super) fn write(files: &[(String, Vec<u8>)]) -> Result<Vec<u8>> {
    let mut archive = ZipArchiveWriter::new(Vec::new());
    for (name, content) in files {
        let file = archive.new_file(name).compression_method(CompressionMethod::DEFLATE);
        let (mut entry, checksum) = file.start()?;
        // A higher level would be slow in an unoptimised build.
        let mut writer = checksum.wrap(DeflateEncoder::new(&mut entry, Compression::fast()));
        writer.write_all(content)?;
        let (encoder, descriptor) = writer.finish()?;
        encoder.finish()?;
        entry.finish(descriptor)?;
    }
    Ok(archive.finish()?)
}

/// Returns the names and contents of the files in an archive of [`write()`].
pub(crate) fn read(archive: &[u8]) -> Result<Vec<(String, Vec<u8>)>> {
    let archive = ZipArchive::from_slice(archive)?;
    let (mut entries, mut files) = (archive.entries(), Vec::new());
    while let Some(entry) = entries.next_entry()? {
        let name = String::from_utf8_lossy(entry.file_path().as_bytes()).into_owned();
        files.push((name, content(&archive, &entry, u64::MAX)?));
    }
    Ok(files)
}

/// Returns the content of the first file, if it has this name and, like those of [`write()`], no date.
pub(super) fn first(archive: &[u8], name: &str) -> Option<Vec<u8>> {
    let archive = ZipArchive::from_slice(archive).ok()?;
    let entry = archive.entries().next_entry().ok()??;
    if entry.file_path().as_bytes() != name.as_bytes() || entry.last_modified().year() != NO_YEAR {
        return None;
    }
    content(&archive, &entry, LARGEST).ok()
}

/// Returns at most this many bytes of a file.
fn content(
    archive: &ZipSliceArchive<&[u8]>,
    entry: &ZipFileHeaderRecord<'_>,
    most: u64,
) -> Result<Vec<u8>> {
    let mut content = Vec::new();
    let packed = archive.get_entry(entry.wayfinder())?;
    packed
        .verifying_reader(DeflateDecoder::new(packed.data()))
        .take(most)
        .read_to_end(&mut content)?;
    Ok(content)
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use zip::write::SimpleFileOptions;
    use zip::{DateTime, ZipWriter};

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

        // The last release wrote its decks with this library.
        let mut released = ZipWriter::new(Cursor::new(Vec::new()));
        let undated = SimpleFileOptions::default().last_modified_time(DateTime::default());
        released.start_file("a", undated).unwrap();
        released.write_all(b"one").unwrap();
        assert_eq!(first(released.finish().unwrap().get_ref(), "a").unwrap(), b"one");
    }
}
