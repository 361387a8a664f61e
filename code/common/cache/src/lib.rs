//! Results that are kept on one machine until what they have read changes.
//!
//! A [`Store`] keeps each result under a key, which is a [`hash`] of its arguments and of the
//! [`Contents`] of its files. Prepared pages, passes of tests and outputs of programs are all kept
//! this way. Files that are committed use the package `stamp` instead.

mod contents;
mod kept;

use std::cmp::Reverse;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};

pub use contents::{Contents, hash_of_file};
pub use kept::Kept;

/// Returns a hash that is valid only on this machine, because another compiler may choose another one.
pub fn hash(value: &(impl Hash + ?Sized)) -> String {
    hash_of(&|mut hasher| value.hash(&mut hasher))
}

/// This is not generic, so that the hasher is optimised with this crate, unlike the callers.
fn hash_of(write: &dyn Fn(&mut dyn Hasher)) -> String {
    let mut hasher = DefaultHasher::new();
    write(&mut hasher);
    format!("{:016x}", hasher.finish())
}

/// A folder of results. Deleting it does no harm.
#[derive(Clone, Debug)]
pub struct Store(pub PathBuf);

impl Store {
    /// Returns the result with this name, if it was saved under this key.
    pub fn load<T: Kept>(&self, name: &str, key: &str) -> Option<T> {
        let stored = fs::read_to_string(self.file(name)).ok()?;
        let mut rest = stored.as_str();
        (String::read(&mut rest)? == key).then(|| T::read(&mut rest))?
    }

    /// Replaces the result with this name. One that cannot be saved is made again.
    pub fn save(&self, name: &str, key: &str, result: &impl Kept) {
        let mut text = String::new();
        key.to_owned().write(&mut text);
        result.write(&mut text);
        let _ = shell::replace(&self.file(name), text);
    }

    /// Removes the stores in a folder, apart from this many of the newest.
    pub fn keep_newest(folder: &Path, count: usize) {
        let mut stores: Vec<_> = fs::read_dir(folder).into_iter().flatten().flatten().collect();
        stores.sort_by_cached_key(|store| {
            Reverse(store.metadata().and_then(|metadata| metadata.modified()).ok())
        });
        for store in stores.iter().skip(count) {
            // A leftover folder does no harm.
            let _ = fs::remove_dir_all(store.path());
        }
    }

    fn file(&self, name: &str) -> PathBuf {
        self.0.join(hash(name))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_result_is_found_only_under_its_key_and_only_whole() {
        let store = Store(std::env::temp_dir().join(format!("store-{}", std::process::id())));
        let result = vec!["a b".to_owned(), "ä".to_owned()];
        store.save("name", "key", &result);
        assert_eq!(store.load("name", "key"), Some(result));
        assert_eq!(store.load::<Vec<String>>("name", "other"), None);
        let whole = fs::read(store.file("name")).unwrap();
        for length in 0..whole.len() {
            fs::write(store.file("name"), &whole[..length]).unwrap();
            assert_eq!(store.load::<Vec<String>>("name", "key"), None, "{length}");
        }
        fs::remove_dir_all(store.0).unwrap();
    }
}
