//! The built pages on disk. Full builds alternate between two folders; edited pages are also rebuilt individually.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use site::mdbook::Build;

/// A function that builds pages. It returns false if it stopped early because they were out of date.
pub type BuildPages = dyn Fn(&Build<'_>) -> Result<bool> + Send + Sync;

/// A builder that alternates between two folders, so that the old pages stay intact during a build and after a failed
/// one.
pub(super) struct Builder {
    /// The next build goes into the first one; the second one is shown.
    folders: [PathBuf; 2],
    /// The folder for pages that are built individually.
    single: PathBuf,
    build: Box<BuildPages>,
}

impl Builder {
    /// Creates a builder that uses folders below `folder`.
    pub(super) fn new(folder: &Path, build: Box<BuildPages>) -> Self {
        let folders = [folder.join("a"), folder.join("b")];
        Builder { folders, single: folder.join("single"), build }
    }

    /// Builds all pages; returns the folder in which they are now, or nothing if files have changed meanwhile.
    pub(super) fn build(&mut self, is_outdated: &dyn Fn() -> bool) -> Result<Option<PathBuf>> {
        let build = Build { folder: &self.folders[0], only: None, is_outdated };
        if !(self.build)(&build)? {
            return Ok(None);
        }
        self.folders.swap(0, 1);
        Ok(Some(self.folders[1].clone()))
    }

    /// Builds these pages and puts them among the others. `first` is the one that is also index.html.
    pub(super) fn build_only(&self, pages: &[String], first: Option<&str>) -> Result<()> {
        (self.build)(&Build { folder: &self.single, only: Some(pages), is_outdated: &|| false })?;
        let mut files: Vec<_> = pages
            .iter()
            .map(|page| PathBuf::from(::pages::paths::address(page)).with_extension("html"))
            .collect();
        if pages.iter().any(|page| Some(page.as_str()) == first) {
            files.push("index.html".into());
        }
        self.add_new_files()?;
        // A page that SUMMARY.md does not name has not been built.
        for file in files.iter().filter(|file| self.single.join(file).is_file()) {
            // A reader gets the old page or the new one, never a part of it.
            fs::rename(self.single.join(file), self.folders[1].join(file))
                .with_context(|| file.display().to_string())?;
        }
        Ok(())
    }

    /// Shows the files that the edited pages have begun to use, such as a new picture.
    fn add_new_files(&self) -> Result<()> {
        let mut files = Vec::new();
        shell::list_files(&self.single, &mut files);
        for (file, ..) in files {
            let shown = self.folders[1].join(file.strip_prefix(&self.single)?);
            if !shown.exists() && file.extension().is_none_or(|ending| ending != "html") {
                fs::create_dir_all(shown.with_file_name(""))
                    .and_then(|()| fs::rename(&file, &shown))
                    .with_context(|| shown.display().to_string())?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::Arc;
    use std::sync::atomic::{AtomicBool, Ordering};

    #[test]
    fn a_failed_build_leaves_the_old_pages_in_place() {
        let folder = tempfile::tempdir().unwrap();
        let is_broken = Arc::new(AtomicBool::new(false));
        let flag = Arc::clone(&is_broken);
        let build = move |build: &Build<'_>| {
            fs::create_dir_all(build.folder).unwrap();
            fs::write(build.folder.join("index.html"), "").unwrap();
            if flag.load(Ordering::SeqCst) { Err(anyhow::anyhow!("broken")) } else { Ok(true) }
        };
        let mut builder = Builder::new(folder.path(), Box::new(build));
        let mut build = || builder.build(&|| false);
        let (first, second) = (build().unwrap().unwrap(), build().unwrap().unwrap());
        assert_ne!(first, second);
        is_broken.store(true, Ordering::SeqCst);
        // Broken builds go into the folder that is not shown, however often they are repeated.
        for _ in 0..2 {
            fs::remove_dir_all(&first).unwrap();
            assert!(build().is_err());
            assert!(first.exists() && second.exists());
        }
    }

    #[test]
    fn an_edited_page_takes_its_place_among_the_others() {
        let folder = tempfile::tempdir().unwrap();
        // Like mdBook with the preprocessor: pages that are not asked for are empty.
        let build = |build: &Build<'_>| {
            fs::create_dir_all(build.folder.join("sub")).unwrap();
            for (file, page) in [("index", "a.md"), ("a", "a.md"), ("sub/b", "sub/b.md")] {
                let is_wanted = |only: &[String]| only.iter().any(|wanted| wanted == page);
                let text =
                    build.only.map_or("old", |only| if is_wanted(only) { "new" } else { "" });
                fs::write(build.folder.join(file).with_extension("html"), text).unwrap();
            }
            if build.only.is_some() {
                fs::write(build.folder.join("sub/picture.png"), "new").unwrap();
            }
            Ok(true)
        };
        let mut builder = Builder::new(folder.path(), Box::new(build));
        let shown = builder.build(&|| false).unwrap().unwrap();
        let read = |page: &str| fs::read_to_string(shown.join(page)).unwrap();
        builder.build_only(&["sub/b.md".into()], Some("a.md")).unwrap();
        assert_eq!(["index.html", "a.html", "sub/b.html"].map(read), ["old", "old", "new"]);
        assert_eq!(read("sub/picture.png"), "new");
        builder.build_only(&["a.md".into()], Some("a.md")).unwrap();
        assert_eq!(
            ["index.html", "a.html"].map(read),
            ["new", "new"],
            "the first page is there twice"
        );
    }
}
