//! Versions of a value that several nodes have written.

use distsys::clock::VectorTime;

// ANCHOR: newest
/// Returns the versions that no other version has overwritten.
pub fn newest(versions: &[VectorTime]) -> Vec<&VectorTime> {
    let is_overwritten = |old: &VectorTime| versions.iter().any(|new| old < new);
    versions.iter().filter(|version| !is_overwritten(version)).collect()
}
// ANCHOR_END: newest

#[cfg(test)]
mod tests {
    use super::*;
    use distsys::node::PerNode;

    #[test]
    fn concurrent_versions_both_stay() {
        let versions = [[1, 0], [2, 0], [1, 1]].map(|it| VectorTime(PerNode(it.into())));
        assert_eq!(newest(&versions), [&versions[1], &versions[2]]);
    }
}
