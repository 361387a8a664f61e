//! Partial orders, as a set of bits for each element.

/// Partial order of elements with small numbers.
#[derive(Clone)]
pub(crate) struct Order {
    words: usize,
    after: Vec<u64>,
}

impl Order {
    /// Creates an order of `number` elements, none of which comes after another.
    pub(crate) fn of(number: usize) -> Self {
        let words = number.div_ceil(64);
        Order { words, after: vec![0; words * number] }
    }

    /// Returns whether `b` comes after `a`.
    pub(crate) fn has(&self, a: usize, b: usize) -> bool {
        (self.after[a * self.words + b / 64] >> (b % 64)) & 1 == 1
    }

    /// Puts `b` after `a`, with all that follows from it; returns `false` if `b` must come before
    /// `a`.
    pub(crate) fn add(&mut self, a: usize, b: usize) -> bool {
        if a == b || self.has(b, a) {
            return false;
        }
        if self.has(a, b) {
            return true;
        }
        let words = self.words;
        let mut later = self.after[b * words..(b + 1) * words].to_vec();
        later[b / 64] |= 1 << (b % 64);
        for earlier in 0..self.after.len() / words {
            if earlier == a || self.has(earlier, a) {
                let after = &mut self.after[earlier * words..(earlier + 1) * words];
                after.iter_mut().zip(&later).for_each(|(word, more)| *word |= more);
            }
        }
        true
    }
}
