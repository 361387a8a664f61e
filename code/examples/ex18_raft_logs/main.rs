// Exercise 18: Raft's rules for commits, votes and repair, applied to the three logs.

/// A message, and the term in which it was appended.
type Entry = (&'static str, u64);

const A: &[Entry] = &[("m1", 1), ("m2", 1)];
const B: &[Entry] = &[("m1", 1), ("m4", 2), ("m5", 2), ("m6", 2)];
const C: &[Entry] = &[("m1", 1), ("m4", 2), ("m7", 3)];
const LOGS: [&[Entry]; 3] = [A, B, C];
const QUORUM: usize = 2;

fn last_term(log: &[Entry]) -> u64 {
    log.last().map_or(0, |&(_, term)| term)
}

/// (b) An entry can be committed only if a quorum has it.
fn most_committed(log: &[Entry]) -> usize {
    let copies = |length| LOGS.iter().filter(|other| other.starts_with(&log[..length])).count();
    (1..=log.len()).take_while(|&length| copies(length) >= QUORUM).count()
}

/// (c) A voter compares the last terms, and only then the lengths.
fn votes_for(candidate: &[Entry]) -> usize {
    let rank = |log: &[Entry]| (last_term(log), log.len());
    LOGS.iter().filter(|voter| rank(candidate) >= rank(voter)).count()
}

/// (d) The leader shortens the prefix until the follower has it. Returns that length.
fn repair(leader: &[Entry], follower: &[Entry]) -> usize {
    let mut prefix_len = leader.len();
    loop {
        let (prefix, suffix) = leader.split_at(prefix_len);
        let prefix_term = last_term(prefix);
        let log_ok = follower.get(..prefix_len).is_some_and(|own| last_term(own) == prefix_term);
        let ack = if log_ok { prefix_len + suffix.len() } else { 0 };
        println!("  prefix_len {prefix_len}, prefix_term {prefix_term}, suffix {suffix:?}");
        println!("    success {log_ok}, ack {ack}");
        if log_ok {
            return prefix_len;
        }
        prefix_len -= 1;
    }
}

pub(crate) fn main() {
    println!("   (b) commit_length  (c) votes in term 4");
    for (name, log) in ['A', 'B', 'C'].into_iter().zip(LOGS) {
        println!("{name}  at most {:<9}  {} of 3", most_committed(log), votes_for(log));
    }
    if votes_for(B) < QUORUM {
        return println!("(d) B cannot win term 4, so it repairs no log.");
    }
    println!("(d) B's requests, and C's responses:");
    let kept = repair(B, C);
    println!("C keeps {:?}, and appends {:?}.", &C[..kept], &B[kept..]);
}
