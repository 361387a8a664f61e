// What the scripts in code/web/edit use of highlight.js, which mdBook ships, and of tools/snippets/src/run.js.

declare const hljs: { highlightBlock(code: HTMLElement): void };

interface ProgramRunner {
    token?: string;
    programs: Record<string, EditableProgram>;
    playground: string;
    /** Recorded verdicts, packed, by their keys. */
    verdicts?: Record<string, string>;
    masked(code: string): string;
    load(bundle: string): Promise<string>;
    /** The sentence with which a refusal recommends `cargo book serve`. */
    advice: string;
    withModules(code: string, bundle: string): string;
}
