//! The files of a built notebook, as a reader can open them.

use std::fs;
use std::io::Read as _;
use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, Result, anyhow};
use flate2::read::GzDecoder;
use walkdir::WalkDir;

/// The program that extracts the text of a PDF.
pub(super) const PDF_READER: &str = "pdftotext";

/// The first bytes of a file that gzip has packed.
const GZIP: &[u8] = b"\x1f\x8b\x08";

/// A file's path in the site, and its content.
pub(super) type File = (String, Vec<u8>);

/// Returns every file below a folder, in the order of their paths.
pub(super) fn all(folder: &Path) -> Result<Vec<File>> {
    let mut files = Vec::new();
    for entry in WalkDir::new(folder).follow_links(true) {
        let entry = entry?;
        if !entry.file_type().is_dir() {
            let path = entry.path();
            let name = path.strip_prefix(folder)?.to_string_lossy().replace('\\', "/");
            files.push((name, fs::read(path).with_context(|| path.display().to_string())?));
        }
    }
    files.sort();
    Ok(files)
}

/// Returns every file of a site, the files in its deck, the grader of the Python download, and the texts of its chapters' PDFs.
pub(super) fn unpacked(site: &Path) -> Result<Vec<File>> {
    let mut files = Vec::new();
    for (name, bytes) in all(site)? {
        if name == site::offers::DECK {
            let inside = crate::deck::archive::read(&bytes)
                .with_context(|| format!("{name} cannot be unpacked"))?;
            files.extend(inside.into_iter().map(|it| (format!("{name}/{}", it.0), it.1)));
        } else if bytes.starts_with(GZIP) {
            let mut inside = Vec::new();
            let read = GzDecoder::new(&*bytes).read_to_end(&mut inside);
            read.with_context(|| format!("{name} cannot be unpacked"))?;
            files.extend([(name.clone(), bytes), (name, inside)]);
        } else if name.starts_with("pdf/ch") && name.ends_with(".pdf") {
            files.push((name.clone(), text_of_pdf(&site.join(name))?));
        } else {
            files.push((name, bytes));
        }
    }
    Ok(files)
}

fn text_of_pdf(pdf: &Path) -> Result<Vec<u8>> {
    // `-raw` keeps the order in which the text was written, so that the cells of a table stay in their rows.
    let output =
        Command::new(PDF_READER).args(["-raw", "-enc", "UTF-8"]).arg(pdf).arg("-").output();
    let output = output.with_context(|| format!("cannot start {PDF_READER}"))?;
    if output.status.success() && !output.stdout.is_empty() {
        return Ok(output.stdout);
    }
    Err(anyhow!("{PDF_READER} finds no text in {}", pdf.display()))
}
