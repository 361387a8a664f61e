// Types of the review: the cards as code/tools/pages/src/output/cards.rs writes them, and the part of ts-fsrs that is used.

/** A question of the pages. */
interface Card {
    id: string;
    /** Whether it goes beyond the course of 2021/22. */
    beyond: boolean;
    section: string;
    exercise: number | null;
    question: string;
    answer: string;
    link: string;
    lab: string | null;
    picture: string | null;
}

/** How well a question is known: the card of FSRS, and when it was first asked. */
interface Known {
    due: string;
    last_review?: string;
    stability: number;
    difficulty: number;
    scheduled_days: number;
    learning_steps: number;
    reps: number;
    lapses: number;
    state: number;
    first: number;
}

declare const notebookCards: {
    version: number;
    sections: { id: string; title: string; pages: string[]; chapter: string | null }[];
    cards: Card[];
};

declare const FSRS: {
    fsrs(parameters: { learning_steps: string[]; relearning_steps: string[] }): { repeat(card: unknown, now: Date): Record<number, { card: unknown }> };
    createEmptyCard(now: Date): unknown;
};
