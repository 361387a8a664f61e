//! Unique characters for a shared text.
//!
//! Readers type the same letter many times, but properties follow single characters. So in the run, each character is
//! replaced by a unique one. The page shows the original letters.

use super::{Edited, Typed};
use distsys::draw::{Text, Trace};
use distsys::node::Time;
use distsys::service::Edit;
use distsys::sim::{Fault, What};

/// The first stand-in, and how many there are: ideographs, which `{:?}` writes as they are.
const FIRST: u32 = 0x4E00;
pub(super) const ROOM: usize = 0x5000;

/// Returns the number of the edit that inserted this stand-in.
pub(super) fn edit_of(letter: char) -> Option<u32> {
    u32::from(letter).checked_sub(FIRST)
}

impl Typed {
    /// Returns the requests: the edits, each with a unique character.
    pub(super) fn requests(&self) -> Vec<Edited> {
        let make_unique = |(number, &(at, node, edit)): (u32, &Edited)| match edit {
            Edit::Insert { index, .. } => {
                let value = char::from_u32(FIRST + number).unwrap_or('?');
                (at, node, Edit::Insert { index, value })
            }
            edit => (at, node, edit),
        };
        (0..).zip(&self.edits).map(make_unique).collect()
    }

    /// The character that was typed, if this stands for one.
    fn typed(&self, letter: char) -> Option<char> {
        let number = edit_of(letter)?;
        match self.edits.get(number as usize)?.2 {
            Edit::Insert { value, .. } => Some(value),
            Edit::Delete { .. } => None,
        }
    }

    /// Whether a text has, side by side, a letter of one node between two that another typed in a row. All three must
    /// have been typed between the same two of these cuts and heals.
    pub(super) fn is_interleaved(&self, text: &str, faults: &[(Time, Fault)]) -> bool {
        let origin = |letter: char| {
            let number = edit_of(letter)?;
            let (at, node, _) = self.edits.get(number as usize)?;
            let phase = faults.iter().filter(|(time, _)| time <= at).count();
            matches!(faults.get(phase.checked_sub(1)?)?.1, Fault::Cut(..))
                .then_some((phase, *node, number))
        };
        let origins: Vec<_> = text.chars().map(origin).collect();
        origins.windows(3).any(|letters| match letters {
            [Some(a), Some(b), Some(c)] => a.0 == b.0 && a.1 != b.1 && *c == (a.0, a.1, a.2 + 1),
            _ => false,
        })
    }

    /// A text of the run as readers typed it.
    pub(crate) fn plain(&self, text: &str) -> String {
        text.chars().map(|letter| self.typed(letter).unwrap_or(letter)).collect()
    }

    /// Replaces the unique characters in `{:?}` output by the original letters.
    pub(crate) fn debugged(&self, text: &str) -> String {
        let mut restored = String::with_capacity(text.len());
        for letter in text.chars() {
            match self.typed(letter) {
                None => restored.push(letter),
                // Each kind of quotes needs no escape within the other.
                Some('"') if restored.ends_with('\'') => restored.push('"'),
                Some('\'') if !restored.ends_with('\'') => restored.push('\''),
                Some(typed) => restored.extend(typed.escape_debug()),
            }
        }
        restored
    }

    /// Puts the letters back into a run.
    pub(crate) fn restore(&self, trace: &mut Trace<Text>) {
        for record in &mut trace.records {
            match &mut record.what {
                What::Request { request: text, .. }
                | What::Deliver { indication: text }
                | What::Send { packet: text, .. }
                | What::Receive { packet: text, .. } => *text = self.debugged(text),
                _ => {}
            }
        }
    }
}
