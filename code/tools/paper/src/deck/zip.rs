//! Writes a ZIP archive, and recognises one that it wrote.

/// The version of the format, flags, the method (deflate), and the first of January 1980, 0:00.
const COMMON: [u8; 10] = [20, 0, 0, 0, 8, 0, 0, 0, 0x21, 0];
/// The compression level, low enough to be fast in an unoptimised build.
const LEVEL: u8 = 1;

/// Returns an archive with these files: their names and contents.
pub(super) fn archive(files: &[(String, Vec<u8>)]) -> Vec<u8> {
    let (mut archive, mut directory) = (Vec::new(), Vec::new());
    for (name, content) in files {
        let packed = miniz_oxide::deflate::compress_to_vec(content, LEVEL);
        let sizes = [crc32fast::hash(content), size(packed.len()), size(content.len())];
        let mut entry = COMMON.to_vec();
        entry.extend(sizes.into_iter().flat_map(u32::to_le_bytes));
        // The length of the name, and of further fields.
        entry.extend([name.len() as u8, 0, 0, 0]);
        directory.extend([b"PK\x01\x02\x14\x00", &entry[..], &[0; 10]].concat());
        directory.extend(size(archive.len()).to_le_bytes());
        directory.extend(name.as_bytes());
        archive.extend([b"PK\x03\x04", &entry[..], name.as_bytes(), &packed].concat());
    }
    let count = (files.len() as u16).to_le_bytes();
    let (length, start) = (size(directory.len()), size(archive.len()));
    archive.extend(directory);
    archive.extend([b"PK\x05\x06\0\0\0\0", &count[..], &count].concat());
    archive.extend([length.to_le_bytes(), start.to_le_bytes()].concat());
    archive.extend([0, 0]);
    archive
}

/// Returns the content of the first file, if the archive begins as those of [`archive`] do and the file has this name.
pub(super) fn first(archive: &[u8], name: &str) -> Option<Vec<u8>> {
    let entry = archive.strip_prefix(b"PK\x03\x04")?.strip_prefix(&COMMON)?;
    let packed = entry.get(16..)?.strip_prefix(name.as_bytes())?;
    miniz_oxide::inflate::decompress_to_vec_with_limit(packed, 1 << 26).ok()
}

/// Converts a size to the format's 32 bits. A deck is far below the limit of 4 GiB.
fn size(size: usize) -> u32 {
    u32::try_from(size).unwrap_or(u32::MAX)
}
