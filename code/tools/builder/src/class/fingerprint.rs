//! Short hashes that stay the same on every system and in every release.

/// Returns the first 16 hexadecimal digits of the SHA-256 hash.
pub(super) fn fingerprint(bytes: impl AsRef<[u8]>) -> String {
    stamp::sha256(bytes, 16)
}
