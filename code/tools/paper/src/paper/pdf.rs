//! The PDF of each chapter.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, Error, Result};
use front::compile::compile;
use front::course::{Chapter, Course};
use front::programs::tool_arguments;
use front::project::Project;
use site::offers::{PDFS, pdf_of};

use super::chromium::Chromium;
use super::document;
use super::light::FoldedCode;
use super::{read, write};

/// Makes the PDFs of these chapters in the built notebook `book`, and returns their paths.
pub(crate) fn make(
    project: &Project,
    browser: &Chromium,
    book: &Path,
    course: &Course,
    chapters: &[&Chapter],
) -> Result<Vec<PathBuf>> {
    let numberer = compile(project, &tool_arguments("page_numbers"), &[]).map_err(Error::msg)?;
    let (documents, links) = read(book, course, FoldedCode::Printed)?;
    let legend =
        documents.iter().map(document::legend).find(|it| !it.is_empty()).unwrap_or_default();
    let sections = document::sections(&documents);
    let folder = book.join(PDFS);
    fs::create_dir_all(&folder).with_context(|| folder.display().to_string())?;
    let mut made = Vec::new();
    let progress = shell::Progress::new("PDFs", chapters.len() as u64);
    for document in documents {
        let chapter = chapters.iter().find(|chapter| Some(chapter.number) == document.number);
        if let Some(chapter) = chapter {
            let pdf = book.join(pdf_of(chapter));
            let html = document::chapter(document, legend.clone(), &links, &sections);
            print(browser, &numberer, book, &html, &pdf)?;
            made.push(pdf);
            progress.advance();
        }
    }
    Ok(made)
}

/// Prints a document twice, because the headings' page numbers have to be read from the first PDF, by `numberer`.
fn print(browser: &Chromium, numberer: &Path, book: &Path, html: &str, pdf: &Path) -> Result<()> {
    // The document goes beside the pages, because it uses the same files.
    let page = book.join("paper.html");
    write(&page, html)?;
    browser.print(&page, pdf, book)?;
    let printed = shell::output_of(Command::new(numberer).arg(pdf));
    let numbers = serde_json::from_str(&printed.with_context(|| pdf.display().to_string())?)?;
    write(&page, &document::with_numbers(html, &numbers))?;
    browser.print(&page, pdf, book)?;
    fs::remove_file(&page).with_context(|| page.display().to_string())
}
