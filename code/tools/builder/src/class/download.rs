//! Reads a folder or a zip file into a list of files. Zip files are opened in memory, and appear as folders.

use super::duplicates;
use super::source::{Language, extension, file_name};
use anyhow::{Context, Result, anyhow};
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{Cursor, Read, Seek};
use std::path::Path;
use zip::{CompressionMethod, SUPPORTED_COMPRESSION_METHODS, ZipArchive};

/// The file in which Gradescope names the students.
pub(super) const METADATA: &str = "submission_metadata.yml";

const MB: u64 = 1_000_000;
/// The greatest size of a file of code.
const CODE_BYTES: u64 = MB;
/// The number of bytes that are read for one file of the download, including all that is packed in it.
const BUDGET: u64 = 500 * MB;
/// The cost of a packed file beyond its contents, which limits the number of files.
const BYTES_PER_FILE: u64 = 5_000;
/// The greatest number of zip files inside each other, without the download.
const DEPTH: u32 = 3;

/// A file, or a folder that was not entered.
#[derive(Clone, Debug)]
pub(super) struct Entry {
    /// The path in the download, with `/` on every system.
    pub(super) path: String,
    pub(super) content: Content,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Content {
    /// Code, or a file that may name students.
    Read(Vec<u8>),
    /// A file that might hold a solution, but cannot be read.
    Refused(Refusal),
    /// A hidden file, or the product of a tool.
    Generated,
    /// A folder or a zip file with nothing in it.
    Empty,
    Other,
}

type Refusal = &'static str;
const UNREADABLE: Refusal = "damaged, encrypted or unreadable: ask for another copy";
const TOO_LARGE: Refusal = "larger than the limit of 1 MB for a file of code, or of 500 MB and \
    100,000 files for a zip file: unpack any zip file, and keep only the code";
const TOO_DEEP: Refusal =
    "more than three zip files inside each other: unpack them and grade again";
const LINK: Refusal = "a symbolic link: replace it by a copy";
const ARCHIVE: Refusal = "an archive other than zip: unpack it and grade again";
const OUTSIDE: Refusal = "its path leads out of the zip file";
const DUPLICATE: Refusal = "different files have this name: unpack the zip file, and keep one";
const METHOD: Refusal = "an unsupported compression method: unpack the zip file and grade again";

impl Entry {
    fn new(path: &str, content: Content) -> Self {
        Entry { path: path.into(), content }
    }

    pub(super) fn bytes(&self) -> Option<&[u8]> {
        if let Content::Read(bytes) = &self.content { Some(bytes) } else { None }
    }
}

/// Returns all files of a download, in the order of their paths.
pub(super) fn read(download: &Path) -> Result<Vec<Entry>> {
    let entries = if download.is_dir() {
        read_folder(download, "")
    } else {
        read_zip(File::open(download)?, "", None)
    };
    let entries = entries.map_err(|refusal| anyhow!("it is {refusal}"));
    let mut entries = entries.with_context(|| format!("cannot read {}", download.display()))?;
    entries.sort_by(|a, b| a.path.cmp(&b.path));
    Ok(entries)
}

fn read_folder(folder: &Path, prefix: &str) -> Result<Vec<Entry>, Refusal> {
    let mut entries = Vec::new();
    for child in fs::read_dir(folder).or(Err(UNREADABLE))? {
        let child = child.or(Err(UNREADABLE))?;
        let (file, path) = (child.path(), format!("{prefix}{}", child.file_name().display()));
        let found = if is_generated(&path, |name| file.join(name).exists()) {
            Ok(vec![Entry::new(&path, Content::Generated)])
        } else if file.is_symlink() {
            Err(LINK)
        } else if file.is_dir() {
            read_folder(&file, &format!("{path}/"))
        } else if let Some(Ok(reader)) = file.is_file().then(|| File::open(&file)) {
            read_file(reader, &path, &mut Budget::new())
        } else {
            Err(UNREADABLE)
        };
        entries.extend(at_least_one(found, &path));
    }
    Ok(entries)
}

/// Makes sure that a file or folder appears in the list, even if nothing was read from it.
fn at_least_one(found: Result<Vec<Entry>, Refusal>, path: &str) -> Vec<Entry> {
    match found {
        Ok(entries) if entries.is_empty() => vec![Entry::new(path, Content::Empty)],
        Ok(entries) => entries,
        Err(refusal) => vec![Entry::new(path, Content::Refused(refusal))],
    }
}

fn read_file(reader: impl Read, path: &str, budget: &mut Budget) -> Result<Vec<Entry>, Refusal> {
    let content = match extension(path).as_str() {
        "zip" => {
            let zip = Cursor::new(budget.read(reader, BUDGET)?);
            budget.depth = budget.depth.checked_sub(1).ok_or(TOO_DEEP)?;
            let entries = read_zip(zip, &format!("{path}/"), Some(budget));
            budget.depth += 1;
            return entries;
        }
        "tar" | "gz" | "tgz" | "bz2" | "xz" | "7z" | "rar" => return Err(ARCHIVE),
        "txt" => budget.read(reader, CODE_BYTES).map_or(Content::Other, Content::Read),
        _ if Language::of(path).is_some() => Content::Read(budget.read(reader, CODE_BYTES)?),
        _ if file_name(path) == METADATA => Content::Read(budget.read(reader, BUDGET)?),
        _ => Content::Other,
    };
    Ok(vec![Entry::new(path, content)])
}

/// Reads a zip file. The download itself has no shared budget, so that no student can use up another's.
fn read_zip(
    mut zip: impl Read + Seek,
    prefix: &str,
    mut shared: Option<&mut Budget>,
) -> Result<Vec<Entry>, Refusal> {
    let duplicates = duplicates::find(&mut zip).or(Err(UNREADABLE))?;
    let mut zip = ZipArchive::new(zip).or(Err(UNREADABLE))?;
    let names = (0..zip.len()).map(|index| name_in(&mut zip, index));
    let names = names.collect::<Result<Vec<_>, _>>()?;
    let all: BTreeSet<_> = names.iter().map(String::as_str).collect();
    let (mut entries, mut generated) = (Vec::new(), BTreeSet::new());
    for (index, name) in names.iter().enumerate() {
        let mut own = Budget::new();
        let budget = shared.as_deref_mut().unwrap_or(&mut own);
        budget.bytes = budget.bytes.checked_sub(BYTES_PER_FILE).ok_or(TOO_LARGE)?;
        let path = format!("{prefix}{}", name.trim_matches('/'));
        let has_files = all.range(name.as_str()..).nth(1).is_some_and(|it| it.starts_with(name));
        let found = if name.is_empty() || name.ends_with('/') && has_files {
            continue;
        } else if name.split('/').any(|part| part == "..") {
            Err(OUTSIDE)
        } else if let Some(part) = generated_part(name, &all) {
            generated.insert(format!("{prefix}{part}"));
            continue;
        } else {
            match zip.by_index(index) {
                Ok(file) if file.is_symlink() => Err(LINK),
                Ok(file) if file.is_dir() => Ok(Vec::new()),
                Ok(_) if duplicates.contains(&index) => Err(DUPLICATE),
                Ok(file) if !can_unpack(file.compression()) => Err(METHOD),
                Ok(file) => read_file(file, &path, budget),
                Err(_) => Err(UNREADABLE),
            }
        };
        entries.extend(at_least_one(found, &path));
    }
    entries.extend(generated.iter().map(|path| Entry::new(path, Content::Generated)));
    Ok(entries)
}

/// The library's list lacks LZMA, although it can read that.
fn can_unpack(method: CompressionMethod) -> bool {
    SUPPORTED_COMPRESSION_METHODS.contains(&method) || method == CompressionMethod::LZMA
}

/// Returns the path of a packed file. macOS writes UTF-8 without saying so, and PowerShell writes backslashes.
fn name_in(zip: &mut ZipArchive<impl Read + Seek>, index: usize) -> Result<String, Refusal> {
    let file = zip.by_index_raw(index).or(Err(UNREADABLE))?;
    let name = str::from_utf8(file.name_raw()).map(Into::into).or_else(|_| file.name());
    let name = name.or(Err(UNREADABLE))?.replace('\\', "/");
    Ok(name.trim_start_matches("./").trim_start_matches('/').into())
}

/// Returns the shortest start of a path in a zip file that names a generated file or folder.
fn generated_part<'a>(path: &'a str, all: &BTreeSet<&str>) -> Option<&'a str> {
    let mut parts = path.match_indices('/').map(|(end, _)| &path[..end]).chain([path]);
    parts.find(|part| is_generated(part, |name| all.contains(&*format!("{part}/{name}"))))
}

fn is_generated(path: &str, contains: impl Fn(&str) -> bool) -> bool {
    let name = file_name(path);
    // A student's own folder may be called `distsys`, too, so the contents decide.
    let signs = ["pyvenv.cfg", "CACHEDIR.TAG", "grader.wasm.gz"];
    let has_sign = signs.into_iter().any(&contains) || name == "distsys" && contains("services.py");
    name.starts_with('.')
        || ["__MACOSX", "__pycache__", "Thumbs.db", "desktop.ini"].contains(&name)
        || has_sign && !["main.py", "lib.rs", "src/lib.rs"].into_iter().any(&contains)
}

/// The remaining limits for one file of the download.
struct Budget {
    bytes: u64,
    depth: u32,
}

impl Budget {
    fn new() -> Self {
        Budget { bytes: BUDGET, depth: DEPTH }
    }

    /// Counts the bytes that arrive, because a zip file may understate its sizes.
    fn read(&mut self, reader: impl Read, limit: u64) -> Result<Vec<u8>, Refusal> {
        let (limit, mut bytes) = (limit.min(self.bytes), Vec::new());
        let outcome = reader.take(limit + 1).read_to_end(&mut bytes);
        self.bytes = self.bytes.saturating_sub(bytes.len() as u64);
        if outcome.or(Err(UNREADABLE))? as u64 > limit { Err(TOO_LARGE) } else { Ok(bytes) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::class::tests::zip;

    fn opened(zip: &[u8], mut budget: Budget) -> Vec<Entry> {
        at_least_one(read_file(zip, "a.zip", &mut budget), "a.zip")
    }

    #[test]
    fn a_zip_file_is_read_only_within_the_limits() {
        let small = zip(&[("main.py", b"pass")]);
        let nested = (0..DEPTH).fold(small.clone(), |inner, _| zip(&[("a.zip", &inner)]));
        for (file, bytes, refusal) in [
            (zip(&[("main.py", &vec![0; CODE_BYTES as usize + 1])]), BUDGET, TOO_LARGE),
            (zip(&[("main.py", &[0; 20_000])]), 20_000, TOO_LARGE),
            (small, BYTES_PER_FILE, TOO_LARGE),
            (nested, BUDGET, TOO_DEEP),
            (zip(&[("..\\main.py", b"pass")]), BUDGET, OUTSIDE),
            (b"no zip".into(), BUDGET, UNREADABLE),
        ] {
            let entries = opened(&file, Budget { bytes, depth: DEPTH });
            assert_eq!(entries[0].content, Content::Refused(refusal));
        }
    }

    /// 7-Zip has packed each file with the method in its name, as in `7z a -mm=LZMA methods.zip LZMA.py`.
    #[test]
    fn the_usual_compression_methods_are_read_and_another_is_named_as_the_cause() {
        let entries = opened(include_bytes!("tests/methods.zip"), Budget::new());
        let code = Content::Read(b"grade(Good)\n".repeat(50));
        assert_eq!(
            entries.iter().map(|it| (file_name(&it.path), &it.content)).collect::<Vec<_>>(),
            [
                ("BZip2.py", &code),
                ("Deflate64.py", &code),
                ("LZMA.py", &code),
                ("PPMd.py", &Content::Refused(METHOD)),
            ]
        );
    }

    #[test]
    fn a_damaged_zip_file_never_yields_other_code() {
        let mut random = fastrand::Rng::with_seed(1);
        let whole = zip(&[("a/main.py", b"grade(Fifo)")]);
        for _ in 0..500 {
            let mut damaged = whole.clone();
            damaged[random.usize(..whole.len())] = random.u8(..);
            let entries = opened(&damaged, Budget::new());
            assert!(entries.iter().filter_map(Entry::bytes).all(|it| it == b"grade(Fifo)"));
        }
    }
}
