// Mutants of the shared maps and texts of chapter 8.

use super::{Mutant, Topic};

/// The topic.
pub(super) const TOPIC: Topic = Topic { name: "shared-data", mutants: MUTANTS };

const MUTANTS: &[Mutant] = mutants! {
    in "crdt/operation_map.rs" of "operation-map" {
        "map-last-to-arrive-wins" breaks "shared_map::convergence": "a node keeps the update that arrives last, and ignores the timestamps",
            - "        if previous.is_none_or(|(earlier, _)| *earlier < t) {
            self.values.insert(key.clone(), (t, value));
        }"
            + "        self.values.insert(key.clone(), (t, value));";
        "map-ties-by-arrival" breaks "shared_map::convergence": "timestamps are compared without the nodes' names, so the later arrival wins a tie",
            - "|(earlier, _)| *earlier < t)"
            + "|(earlier, _)| earlier.0 <= t.0)";
        "map-clock-not-raised" breaks "shared_map::overwritten": "a node counts only its own updates, so its next timestamp may be smaller than one that it has seen",
            - "self.clock = self.clock.max(t.0);"
            + "";
        "map-clock-of-the-wall" breaks "shared_map::overwritten": "a node takes its timestamps from its time-of-day clock, which may be behind another node's",
            - "                self.clock += 1;"
            + "                self.clock = ctx.clock().latest;";
        "map-own-not-counted" breaks "shared_map::overwritten": "a node does not increase its clock for an update, so two updates can have the same timestamp",
            - "                self.clock += 1;
                let t = (self.clock, ctx.me);"
            + "                let t = (self.clock, ctx.me);";
        "map-value-of-another-key" breaks "shared_map::no_creation": "a read returns the value of the first key, whichever key was asked for",
            - "let value = self.values.get(&key).map(|(_, value)| value.clone());"
            + "let value = self.values.values().next().map(|(_, value)| value.clone());";
    }
    in "crdt/state_map.rs" of "state-map" {
        "state-taken-for-newer" breaks "shared_map::convergence_without_crash": "a node replaces its state by the one that arrives, instead of merging the two",
            - "self.values = merge(before.clone(), msg);"
            + "self.values = msg;";
        "state-only-known-keys" breaks "shared_map::convergence_without_crash": "a node merges only the keys that it already has",
            - "if merged.get(&key).is_none_or(|(earlier, _)| *earlier < t) {"
            + "if merged.get(&key).is_some_and(|(earlier, _)| *earlier < t) {";
        "state-older-wins" breaks "shared_map::overwritten": "the merge keeps the value with the smaller timestamp",
            - "(earlier, _)| *earlier < t)"
            + "(earlier, _)| *earlier > t)";
        "state-clock-not-raised" breaks "shared_map::overwritten": "a node does not raise its clock when it merges, so its next timestamp may be smaller than one that it has seen",
            - "self.clock = self.clock.max(latest.unwrap_or(0));"
            + "let _ = latest;";
    }
    in "crdt/multi_value_map.rs" of "multi-value-map" {
        "multi-value-newest-only" breaks "shared_map::all_kept": "a key keeps only the newest of several concurrent values",
            - "        values.insert(t, value);"
            + "        values.insert(t, value);
        while values.len() > 1 {
            values.pop_first();
        }";
        "multi-value-nothing-replaced" breaks "shared_map::overwritten": "an update adds its value, but does not remove the values that it replaces",
            - "values.retain(|earlier, _| !replaces.contains(earlier));"
            + "let _ = replaces;";
        "multi-value-replaces-whatever-is-there" breaks "shared_map::convergence": "an update replaces all values that the receiver holds, not those that its author held",
            - "values.retain(|earlier, _| !replaces.contains(earlier));"
            + "let _ = replaces;
        values.clear();";
        "multi-value-not-causal" breaks "shared_map::convergence": "the broadcast is not causal, so a value can arrive after the update that replaced it, and then it stays",
            - "type Uses = CausalBroadcast<Set<K, V>>;"
            + "type Uses = crate::service::ReliableBroadcast<Set<K, V>>;";
    }
    in "crdt/text.rs" of "text" {
        "text-identifier-used-again" breaks "shared_text::convergence": "a node does not count its insertions, so it can give two characters the same identifier",
            - "        self.inserted += 1;"
            + "";
        "text-equal-positions" breaks "shared_text::own_edits": "a character that is inserted between two equal positions gets that position, too",
            - "    if p1 == p2 {
        // Two nodes chose the same fraction, so the new position goes one step below the first.
        position.extend(before.get(same).cloned());
        (p1, p2) = (fraction(before, same + 1), None);
    }
"
            + "";
        "text-as-in-the-lecture" breaks "shared_text::own_edits": "a character is identified by its position and its node alone, as in the lecture",
            - "                let position = between(&before, &after, tag);"
            + "                let middle = Fraction::halfway(&before[0].0, &after[0].0);
                let position = vec![(middle, Some((ctx.me, 0)))];";
        "text-no-names" breaks "shared_text::convergence": "a character is identified by its position alone, so of two characters at one position only the first is kept",
            - "                self.chars.insert((position, value));"
            + "                let plain = |p: &Position| p.iter().map(|(p, _)| p.clone()).collect::<Vec<_>>();
                if self.chars.iter().all(|(other, _)| plain(other) != plain(&position)) {
                    self.chars.insert((position, value));
                }";
        "text-character-lost" breaks "shared_text::nothing_lost": "a new character pushes out any other whose position begins with the same fraction",
            - "                self.chars.insert((position, value));"
            + "                self.chars.retain(|(other, _)| other[0].0 != position[0].0);
                self.chars.insert((position, value));";
        "text-not-causal" breaks "shared_text::convergence": "the broadcast is not causal, so a deletion can arrive before the insertion, and finds nothing to delete",
            - "type Uses = CausalBroadcast<TextChange>;"
            + "type Uses = crate::service::ReliableBroadcast<TextChange>;";
    }
    in "transform/server_order.rs" of "transformation" {
        "transformation-mine-first" breaks "shared_text::convergence_without_crash": "the rule for two insertions at the same index ignores names, so each node puts a different one first",
            - "        (*op, *other) = (transform(*op, *other), transform(*other, *op));"
            + "        let nobody = |it: Operation| match it {
            Operation::Insert(i, value, _) => Operation::Insert(i, value, NodeId(0)),
            other => other,
        };
        let name = |it: Operation, to: Operation| match (it, to) {
            (Operation::Insert(i, value, _), Operation::Insert(_, _, node)) => Operation::Insert(i, value, node),
            (it, _) => it,
        };
        let (one, two) = (nobody(*op), nobody(*other));
        (*op, *other) = (name(transform(one, two), *op), name(transform(two, one), *other));";
        "transformation-not-rewritten" breaks "shared_text::convergence_without_crash": "a node applies the edits of other nodes without transforming their indexes",
            - "            rewrite(&mut op, &mut self.pending);"
            + "";
        "transformation-no-total-order" breaks "shared_text::convergence_without_crash": "the broadcast gives FIFO order only, so each node transforms the edits in a different order",
            - "type Uses = FifoTotalOrderBroadcast<Edited>;"
            + "type Uses = crate::service::FifoBroadcast<Edited>;";
        "transformation-own-edit-twice" breaks "shared_text::convergence_without_crash": "a node applies its own edit again when the broadcast delivers it",
            - "            self.pending.pop_front();"
            + "            self.pending.pop_front();
            self.show(op, ctx);";
        "transformation-end-one-too-near" breaks "shared_text::own_edits": "a character that is typed at the end of the text goes before the last character",
            - "Operation::Insert(index as usize, value, ctx.me)"
            + "Operation::Insert((index as usize).min(self.text.len().saturating_sub(1)), value, ctx.me)";
    }
    in "crdt/fugue.rs" of "sequence" {
        "sequence-in-order-of-arrival" breaks "shared_text::one_order": "characters that were typed after the same character appear in the order in which they arrive",
            - "    pub fn apply(&mut self, change: TreeChange) {
"
            + "    pub fn apply(&mut self, change: TreeChange) {
        // Names that grow with each arrival put a later one behind.
        let change = match change {
            TreeChange::Insert { id, parent, side: Side::Right, value }
                if self.elements.get(&parent).is_some_and(|it| !it.right.is_empty()) =>
            {
                let side = Side::Right;
                let parent = self.elements[&parent].right.last().copied();
                TreeChange::Insert { id, parent, side, value }
            }
            other => other,
        };
";
        "sequence-no-tombstones" breaks "shared_text::nothing_lost": "a deleted character leaves no tombstone, so its children in the tree lose their place",
            - "self.elements.entry(Some(id)).and_modify(|element| element.value = None);"
            + "self.elements.insert(Some(id), Element::default());";
        "sequence-deleted-comes-back" breaks "shared_text::convergence": "the broadcast is not causal, so a character comes back if its insertion arrives after its deletion",
            - "type Uses = CausalBroadcast<TreeChange>;"
            + "type Uses = crate::service::ReliableBroadcast<TreeChange>;";
        "sequence-always-to-the-right" breaks "shared_text::own_edits": "a new character always becomes a right child of the one before it, even if that character already has right children",
            - "        if self.elements[&order[before]].right.is_empty() {
            return TreeChange::Insert { id, parent: order[before], side: Side::Right, value };
        }
        TreeChange::Insert { id, parent: order[before + 1], side: Side::Left, value }"
            + "        TreeChange::Insert { id, parent: order[before], side: Side::Right, value }";
    }
};
