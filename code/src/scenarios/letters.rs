//! Distinct characters, for the keys and texts of workloads.

/// Returns `a` to `z`, and then Chinese characters, of which there are enough.
pub(crate) fn letter(number: u64) -> char {
    let first = if number < 26 { u64::from('a') } else { 0x4E00 };
    u32::try_from(first + number).ok().and_then(char::from_u32).unwrap_or('?')
}
