//! Captions that lead from cause to harm, for the lessons' figures in which a property's verdict does not explain the run.
//! They are written by hand, so compare a caption with its figure whenever that changes.

/// The name of a mutant, and the text that follows the description of its bug.
const STORIES: [(&str, &str); 18] = [
    (
        "framing-one-message-a-piece",
        "A sends alfa and bravo in one chunk, each after four bytes that give its length. B delivers alfa, but never bravo.",
    ),
    (
        "sale-forgets-the-refund",
        "The shop gets no response to six requests, so it asks for a refund and calls off the order. One of those requests arrives only \
         after that, and the customer pays for an order that is never dispatched.",
    ),
    (
        "oral-any-name",
        "The traitor C sends B a retreat in D's name, so B ignores D's real report. C's own report is missing, which also \
         counts as retreat. These two outvote A's order to attack. Only the reports to B are shown.",
    ),
    (
        "durable-confirm-before-store",
        "B confirms alfa and crashes. After recovering, B reports that it has delivered no message (back 0), but A no \
         longer has alfa to resend.",
    ),
    (
        "ntp-forgets-the-servers-work",
        "The server B holds the request for 87 ms, so the packets travel for only 23 ms. A takes all 110 ms as the delay δ, \
         and concludes that it is θ = 45 ms behind, although the clocks agree.",
    ),
    (
        "entropy-removed-for-good",
        "A's removal overtakes its write, so B takes the late write for a new one. At 500 ms the replicas compare their \
         data, and A gets back the value that it had removed.",
    ),
    (
        "last-writer-no-name",
        "Both writes have the timestamp t1, so each replica keeps the value that it saw first: A keeps 1, while B and C keep 2.",
    ),
    (
        "quorum-write-one",
        "C's write of 3 completes as soon as C's own replica has it. C then reads, and the first two responses come from A \
         and B, which have no value yet.",
    ),
    (
        "repair-new-timestamp",
        "While A is writing 1, C reads nothing, and writes that result back. Its new timestamp (t1C) is greater than A's \
         (t1), so the replicas discard the 1, and A's own read finds nothing.",
    ),
    (
        "sum-with-a-limit",
        "A adds 101, and B adds 102. Each then refuses the other's update, which would make 203, so their sums stay different.",
    ),
    (
        "position-loser-forgotten",
        "Both a1 and b1 are proposed for position 1, which consensus instance 1 gives to a1. B does not propose b1 for \
         position 2, so no node ever delivers it.",
    ),
    ("raft-vote-in-memory", "B votes for both A and C, so term 1 has two leaders."),
    (
        "two-phase-tells-before-it-writes",
        "A commits, but the coordinator recovers without that decision, and makes B abort.",
    ),
    (
        "raft-reads-without-waiting",
        "The leader A commits x = 5 as its second entry, but the heartbeat that says so is lost. For a later read, B asks A \
         and hears that two entries are committed. B answers before it has delivered the second, and so misses the write.",
    ),
    (
        "abd-no-write-back",
        "So far, A's write has reached only A's own replica. B's first read hears from A and B, and returns 1. Its second \
         read hears from B and C, and returns nothing: a later read has seen an older state.",
    ),
    (
        "swap-get-is-local",
        "A's compare-and-swap has set x to 1 and returned. B reads before the update reaches it, and so misses a completed write.",
    ),
    (
        "commit-half-the-wait",
        "A picks the timestamp 7.72, but commits at 5 ms, when that time is still in the future. B begins afterwards, and \
         yet gets the smaller timestamp 6.",
    ),
    (
        "snapshot-does-not-wait",
        "A's snapshot at timestamp 3.73 must include B's write of y, which has the timestamp 2.49. But that write is still \
         in its commit wait when A's request arrives, and B answers that y has no value.",
    ),
];

/// Returns the story of this mutant's run in a lesson, if it has one.
pub(super) fn of(mutant: &str) -> Option<&'static str> {
    STORIES.iter().find(|(name, _)| *name == mutant).map(|(_, story)| *story)
}
