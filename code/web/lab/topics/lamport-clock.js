// Lamport clocks: a counter on every event and every message.
/* global LAB_TOPICS, LAB_CLOCK */

LAB_TOPICS["lamport-clock"] = {
    ...LAB_CLOCK,
    title: "Lamport clock",
    opensAtEnd: true,
    bugs: [
        ["lamport-no-maximum", "Skip the maximum", "A receiver now ignores the message's timestamp: watch a receipt get no greater timestamp than its send."],
        ["lamport-no-increment", "Skip the increment", "A receiver now takes the maximum without adding 1: watch both ends of an arrow get the same timestamp."],
        ["lamport-sender-wins", "The sender always wins", "A receiver now ignores its own counter: watch two events at C get the same timestamp."],
    ],
};
