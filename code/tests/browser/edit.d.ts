// What the scripts in src/edit use of Ace, which mdBook ships, and of tools/snippets/src/run.js.

interface AceSession {
    doc: { setValue(text: string): void };
    getValue(): string;
    on(event: "change", listener: () => void): void;
    setAnnotations(annotations: { row: number; text: string; type: string }[]): void;
    setOptions(options: object): void;
}

interface AceEditor {
    commands: { addCommand(command: object): void; removeCommands(names: string[]): void };
    focus(): void;
    getValue(): string;
    gotoLine(line: number, column: number): void;
    resize(force?: boolean): void;
    scrollToLine(row: number, center: boolean, animate: boolean): void;
    setOptions(options: object): void;
    setSession(session: AceSession): void;
    setTheme(name: string): void;
}

declare const ace: {
    createEditSession(text: string, mode: string): AceSession;
    edit(element: HTMLElement): AceEditor;
};

interface ProgramRunner {
    token?: string;
    programs: Record<string, EditableProgram>;
    evaluate(program: { code: string; tests: boolean; edition: string }, words: string | null): Promise<string>;
    masked(code: string): string;
}
