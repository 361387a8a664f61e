//! Short hashes that stay the same on every system and in every release.

use sha2::{Digest, Sha256};

/// Returns the first 16 hexadecimal digits of the SHA-256 hash.
pub(super) fn fingerprint(bytes: impl AsRef<[u8]>) -> String {
    Sha256::digest(bytes).iter().take(8).map(|byte| format!("{byte:02x}")).collect()
}
