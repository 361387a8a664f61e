// Vector clocks: two vectors, compared entry by entry.
/* global LAB_TOPICS, LAB_CLOCK */

LAB_TOPICS["vector-clock"] = {
    ...LAB_CLOCK,
    title: "Vector clock",
    opensAtEnd: true,
    bugs: [
        ["vector-only-sender-entry", "Merge only one entry", "A receiver now merges only the sender's entry: watch C miss what A knew about B."],
        ["vector-overwritten", "Overwrite the vector", "A receiver now replaces its vector with the message's: watch A's own entry go backwards."],
        ["vector-forgets-own-entry", "Skip the increment", "A receiver no longer adds 1 to its own entry: watch both ends of an arrow get the same vector."],
    ],
    runs: { "vector-forgets-own-entry": { parameters: { messages: 1, pattern: 0 }, script: { calm: true, without: [0, 2] } } },
};
