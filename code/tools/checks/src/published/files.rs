//! The files of a built notebook, as a reader can open them.

use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, Result, anyhow};

/// The program that extracts the text of a PDF.
pub(super) const PDF_READER: &str = "pdftotext";

/// A file's path in the site, and its content.
pub(super) type File = (String, Vec<u8>);

/// Returns every file below a folder, in the order of their paths.
pub(super) fn all(folder: &Path) -> Result<Vec<File>> {
    let named = || folder.display().to_string();
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).with_context(named)? {
        let entry = entry.with_context(named)?;
        let (name, path) = (entry.file_name().to_string_lossy().into_owned(), entry.path());
        if path.is_dir() {
            files.extend(all(&path)?.into_iter().map(|it| (format!("{name}/{}", it.0), it.1)));
        } else {
            files.push((name, fs::read(path).with_context(named)?));
        }
    }
    files.sort();
    Ok(files)
}

/// Returns every file of a site, the files in its deck, and the texts of its chapters' PDFs.
pub(super) fn unpacked(site: &Path) -> Result<Vec<File>> {
    let mut files = Vec::new();
    for (name, bytes) in all(site)? {
        if name == book::offers::DECK {
            let inside = unzipped(&bytes).with_context(|| format!("{name} cannot be unpacked"))?;
            files.extend(inside.into_iter().map(|it| (format!("{name}/{}", it.0), it.1)));
        } else if name.starts_with("pdf/ch") && name.ends_with(".pdf") {
            files.push((name.clone(), text_of_pdf(&site.join(name))?));
        } else {
            files.push((name, bytes));
        }
    }
    Ok(files)
}

/// Returns the files in a ZIP archive whose entries are deflated and state their sizes.
fn unzipped(mut archive: &[u8]) -> Option<Vec<File>> {
    let mut files = Vec::new();
    while archive.starts_with(b"PK\x03\x04") {
        let (header, rest) = archive.split_at_checked(30)?;
        let number = |bytes: &[u8]| bytes.iter().rfold(0, |sum, &it| sum << 8 | usize::from(it));
        let (name, rest) = rest.split_at_checked(number(&header[26..28]))?;
        let rest = rest.get(number(&header[28..30])..)?;
        let (packed, rest) = rest.split_at_checked(number(&header[18..22]))?;
        let content = miniz_oxide::inflate::decompress_to_vec(packed).ok()?;
        files.push((String::from_utf8_lossy(name).into_owned(), content));
        archive = rest;
    }
    archive.starts_with(b"PK\x01\x02").then_some(files)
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
