// The parts of ts-fsrs that the review uses.
export { createEmptyCard, fsrs } from "ts-fsrs";
