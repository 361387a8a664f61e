// What the scripts in src/edit use of highlight.js, which mdBook ships, and of tools/snippets/src/run.js.

declare const hljs: { highlightBlock(code: HTMLElement): void };

interface ProgramRunner {
    token?: string;
    programs: Record<string, EditableProgram>;
    masked(code: string): string;
}
