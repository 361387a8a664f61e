// Lamport clocks: a counter on every event and every message.
/* global LAB_TOPICS, LAB_CLOCK */

LAB_TOPICS["lamport-clock"] = {
    ...LAB_CLOCK,
    title: "Lamport clock",
    bugs: [["lamport-no-maximum", "Skip the maximum"], ["lamport-no-increment", "Skip the increment"], ["lamport-sender-wins", "The sender always wins"]],
};
