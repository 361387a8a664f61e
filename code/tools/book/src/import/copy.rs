//! Brings the copy of a folder up to date. No file is deleted, and only one that is still as it was imported is replaced.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, bail};
use front::project::Project;
use pages::index::public::held_back::make_private_folder;
use pages::index::public::says_it_is_private;
use pages::paths::PRIVATE_ATTACHMENTS;
use tempfile::NamedTempFile;

use super::record::{self, Hashes, hash};
use super::selection::{self, Selection};
use super::{files_below, key, summary, tree};

struct Import<'a> {
    from: &'a Path,
    src: PathBuf,
    /// The name of the copy below `src/`.
    name: &'a str,
    hashes: &'a mut Hashes,
    report: &'a mut Vec<String>,
}

/// Copies a folder to `src/name`, and follows its renamed pages in SUMMARY.md.
pub(super) fn run(
    project: &Project,
    from: &Path,
    name: &str,
    held_back: &BTreeSet<String>,
    report: &mut Vec<String>,
) -> Result<()> {
    let Selection { mut files, for_preview } =
        selection::files(project, from, name, held_back, report)?;
    let to = project.src().join(name);
    if !files.iter().any(|file| is_page(file)) {
        bail!("{} has no page: a page's name ends in .md", from.display());
    }
    if !for_preview.is_empty() {
        make_private_folder(project)?;
    }
    for file in &for_preview {
        replace(&from.join(file), &project.root().join(PRIVATE_ATTACHMENTS).join(name).join(file))?;
    }
    let mut orphans = if to.exists() { files_below(&to, &mut Vec::new())? } else { Vec::new() };
    orphans.retain(|file| !from.join(file).exists());
    let contents =
        fs::read_to_string(project.src().join("SUMMARY.md")).context("src/SUMMARY.md")?;
    record::update(project, from, |hashes| {
        let mut import = Import { from, src: project.src(), name, hashes, report };
        for (orphan, file) in import.pairs(&orphans, &files)? {
            if import.hashes.contains_key(&key(&file)) && !import.hashes.contains_key(&key(&orphan))
            {
                let (old, new) = (import.page(&file), import.page(&orphan));
                import.report.push(format!(
                    "warning: src/{old} is not copied again, because it seems to be src/{new} now: rename the original too"
                ));
                files.retain(|it| *it != file);
            } else {
                let is_named = summary::names(&contents, &import.page(&orphan));
                let is_public = [is_named, !held_back.contains(&key(&file))];
                import.follow(&orphan, &file, is_public)?;
            }
        }
        let new = files.iter().filter(|file| !to.join(file).exists()).count();
        files.iter().try_for_each(|file| import.update(file))?;
        for orphan in orphans.iter().map(|it| key(it)).filter(|it| hashes.contains_key(it)) {
            report.push(format!(
                "warning: src/{name}/{orphan} is kept, although its original is gone, so a commit and the site may still get it: delete it and any line for it in SUMMARY.md if you no longer need it"
            ));
        }
        hashes.retain(|file, _| to.join(file).exists() || from.join(file).exists());
        report.extend((new > 0).then(|| format!("New files in {}: {new}.", to.display())));
        Ok(())
    })
}

impl Import<'_> {
    /// Returns the path of a file's copy below `src/`.
    fn page(&self, file: &Path) -> String {
        format!("{}/{}", self.name, key(file))
    }

    fn copy(&self, file: &Path) -> PathBuf {
        self.src.join(self.name).join(file)
    }

    fn can_list(&self, file: &Path, content: &[u8]) -> bool {
        tree::obstacle(&self.src, &self.page(file), str::from_utf8(content).ok()).is_none()
    }

    /// Pairs copies that have no original with originals that have no copy, wherever the match is unambiguous.
    fn pairs(&self, orphans: &[PathBuf], files: &[PathBuf]) -> Result<Vec<(PathBuf, PathBuf)>> {
        let (mut equal, mut similar) = (Vec::new(), Vec::new());
        let orphans = orphans.iter().filter(|it| is_page(it));
        let orphans = orphans.map(|it| Ok((it, self.hashes.get(&key(it)), read(&self.copy(it))?)));
        let orphans = orphans.collect::<Result<Vec<_>>>()?;
        for file in files.iter().filter(|it| is_page(it) && !self.copy(it).exists()) {
            let original = read(&self.from.join(file))?;
            if original.is_empty() || !self.can_list(file, &original) {
                continue;
            }
            let (new, is_known) = (hash(&original), self.hashes.contains_key(&key(file)));
            for (orphan, imported, copy) in &orphans {
                if *copy == original || *imported == Some(&new) {
                    equal.push((*orphan, file));
                } else if imported.is_some() != is_known
                    && is_similar(copy, &original)
                    && (is_private(copy) || !is_private(&original))
                {
                    similar.push((*orphan, file));
                }
            }
        }
        let rivals = |all: &[(&PathBuf, &PathBuf)], pair: &(&PathBuf, &PathBuf)| {
            all.iter().filter(|it| it.0 == pair.0 || it.1 == pair.1).count()
        };
        similar.retain(|pair| rivals(&equal, pair) == 0);
        let all = [equal, similar].concat();
        let pairs = all.iter().filter(|pair| rivals(&all, pair) == 1);
        Ok(pairs.map(|&(orphan, file)| (orphan.clone(), file.clone())).collect())
    }

    /// Follows a renamed page, given whether SUMMARY.md has its old name, and whether it may be listed under the new one.
    fn follow(&mut self, orphan: &Path, file: &Path, is_public: [bool; 2]) -> Result<()> {
        match is_public {
            // The copy would take its line in SUMMARY.md along, and so publish the private original and its name.
            [true, false] => return Ok(()),
            [false, true] if !is_private(&read(&self.from.join(file))?) => self.report.push(format!(
                "warning: src/{} was not published as src/{}, but nothing holds it back under its new name.",
                self.page(file),
                self.page(orphan)
            )),
            _ => {}
        }
        self.rename(orphan, file)
    }

    /// Moves a copy, with any edits, to the new name of its original.
    fn rename(&mut self, orphan: &Path, file: &Path) -> Result<()> {
        let (old, new, path) = (self.page(orphan), self.page(file), self.src.join("SUMMARY.md"));
        let text = fs::read_to_string(&path).context("src/SUMMARY.md")?;
        fs::create_dir_all(self.copy(file).with_file_name(""))
            .and_then(|()| fs::rename(self.copy(orphan), self.copy(file)))
            .with_context(|| format!("cannot rename src/{old}"))?;
        fs::write(path, summary::renamed(&text, &old, &new)).context("src/SUMMARY.md")?;
        // A page that is merely similar may be a different note, so it must not replace the copy.
        let original = hash(&read(&self.from.join(file))?);
        let imported = self.hashes.remove(&key(orphan)).filter(|it| *it == original);
        self.hashes.insert(key(file), imported.unwrap_or_default());
        self.report.push(format!("Renamed src/{old} to src/{new}."));
        Ok(())
    }

    /// Follows a page's title in SUMMARY.md, because words that its author has withdrawn would otherwise stay in the sidebar.
    fn retitle(&self, page: &str, versions: [&[u8]; 2]) -> Result<()> {
        let [old, new] = versions.map(|text| tree::title(page, &String::from_utf8_lossy(text)));
        if old != new {
            let path = self.src.join("SUMMARY.md");
            let text = fs::read_to_string(&path).context("src/SUMMARY.md")?;
            fs::write(path, summary::retitled(&text, page, &old, &new))
                .context("src/SUMMARY.md")?;
        }
        Ok(())
    }

    /// Copies a file if it is new, or if only the original has changed.
    fn update(&mut self, file: &Path) -> Result<()> {
        let (from, to, page) = (self.from.join(file), self.copy(file), self.page(file));
        let (original, imported) = (read(&from)?, self.hashes.get(&key(file)));
        let new = hash(&original);
        match to.exists().then(|| read(&to)).transpose()? {
            None => replace(&from, &to)?,
            Some(copy) if copy == original || imported == Some(&new) => {}
            Some(copy) if self.can_list(file, &copy) && !self.can_list(file, &original) => {
                self.report.push(format!(
                    "warning: src/{page} is not replaced, because its original can no longer be a page"
                ));
                return Ok(());
            }
            Some(copy) if imported == Some(&hash(&copy)) => {
                replace(&from, &to)?;
                if is_page(file) {
                    self.retitle(&page, [&copy, &original])?;
                }
                self.report.push(format!("Updated src/{page}."));
            }
            Some(_) => {
                self.report.push(format!(
                    "warning: src/{page} is not replaced, because it may have text that {} lacks: \
                     add any such text to the original, delete the copy, and import again",
                    from.display()
                ));
                return Ok(());
            }
        }
        self.hashes.insert(key(file), new);
        Ok(())
    }
}

fn is_page(file: &Path) -> bool {
    file.extension().is_some_and(|it| it == "md")
}

/// Returns whether a page's front matter keeps it private. A public copy must not take the name of such a page.
fn is_private(page: &[u8]) -> bool {
    says_it_is_private(&String::from_utf8_lossy(page))
}

fn read(path: &Path) -> Result<Vec<u8>> {
    fs::read(path).with_context(|| format!("cannot read {}", path.display()))
}

/// Returns whether the lines that two pages share make up more than half of each.
pub(super) fn is_similar(a: &[u8], b: &[u8]) -> bool {
    let [ours, theirs] = [a, b].map(|it| it.split(|byte| *byte == b'\n').collect::<BTreeSet<_>>());
    2 * ours.intersection(&theirs).map(|line| line.len()).sum::<usize>() > a.len().max(b.len())
}

/// Copies a file by way of a temporary one, so that a failure leaves the old copy intact.
fn replace(from: &Path, to: &Path) -> Result<()> {
    let folder = to.with_file_name("");
    let copied = fs::create_dir_all(&folder).and_then(|()| {
        let temporary = NamedTempFile::new_in(&folder)?.into_temp_path();
        fs::copy(from, &temporary)?;
        Ok(temporary.persist(to)?)
    });
    copied.with_context(|| format!("cannot copy {}", from.display()))
}
