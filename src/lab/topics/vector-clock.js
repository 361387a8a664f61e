// Vector clocks: two vectors, compared entry by entry.
/* global LAB_TOPICS, LAB_CLOCK, LAB_VECTOR_BUGS */

LAB_TOPICS["vector-clock"] = { ...LAB_CLOCK, title: "Vector clock", bugs: LAB_VECTOR_BUGS };
