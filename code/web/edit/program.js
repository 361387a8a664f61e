// Joins the files of a program for the compiler, and leads the compiler's messages back to their lines.
/* exported JoinedProgram */

/**
 * @typedef {object} ProgramFile
 * @property {string} tab the label of its tab; empty if the editor does not show it
 * @property {string} module the path of its module, such as `::course::log`; empty for the file with `main`
 * @property {string} text
 *
 * @typedef {{ tab: string, line: number }} ProgramPlace
 */

class JoinedProgram {
    /** The lines in which cargo and rustc say nothing about the program. */
    static #NOISE = /^(?: +(?:Compiling|Finished|Running) .*(?:playground|target).*|error: (?:could not compile|aborting due).*|note: run with `RUST_BACKTRACE.*|.* ended with exit (?:status|code): 1\W*)\n?/gm;

    /** The macros that hand what an algorithm prints to its judge, which shows it below the event. They need `print_for_judge`. */
    static #PRINTING = [
        ...["print", "eprint"].flatMap((name) => [
            `macro_rules! ${name} { ($($all:tt)*) => { crate::print_for_judge(format_args!($($all)*)) } }`,
            `macro_rules! ${name}ln { () => { print!("\\n") }; ($($all:tt)*) => { print!("{}\\n", format_args!($($all)*)) } }`,
        ]),
        'macro_rules! dbg { ($($it:expr),* $(,)?) => { ($(match $it { it => { println!("{} = {:?}", stringify!($it), &it); it } }),*) } }',
    ].join(" ");
    static #PRINTS_IN_HARNESS = "fn print_for_judge(all: std::fmt::Arguments) { distsys::harness::print_text(&std::fmt::format(all)) }";
    static #PRINTS_IN_GUEST = "use guest::host::print as print_for_judge;";

    /** The signs of a program that plays quick runs, by a `Harness` or by an `Algorithm`. */
  static #QUICK_RUNS = [
    [/\bdistsys\b/, /\bharness\b/, /\bHarness\b/, /\.check\(\)/],
    [/\bdistsys\b/, /\bAlgorithm\b/, /\.main\(\)/],
  ];

    /** The modules that a reader's stored draft of a harness may name, although no harness has them. @type {ProgramFile[]} */
    static #RETIRED = [{ tab: "", module: "::terms", text: "pub use distsys::spec::raft_elections::no_outdated_elections;" }];

    /** The first statement of `main`, which makes each harness print its verdict as data. */
    static #FOR_PAGE = " distsys::harness::run_for_page(|| std::process::Termination::report(main()));";

    /** A harness uses only a part of an algorithm's file, and warnings about the rest would bury its report. */
    #lines = ["#![allow(warnings)]"];
    /** The origin of each line. @type {(ProgramPlace | undefined)[]} */
    #places = [undefined];
    #files;
    #masked;

    /**
     * @param {ProgramFile[]} files the one with `main` first
     * @param {(code: string) => string} masked blanks the comments and strings of some code
     * @param {{ judge?: "quick" | "local" | "page" }} [options] the judge for which the files are joined; the local one adds its own macros
     */
    constructor(files, masked, { judge = "quick" } = {}) {
        this.#files = files;
        this.#masked = masked;
        /** A file with a stray bracket, which is compiled alone, because the compiler would blame the next file. */
        this.unbalanced = files.find((file) => !JoinedProgram.#isBalanced(masked(file.text)));
        const code = files.map(({ text }) => masked(text)).join("\n");
        const isHarness = judge === "quick" && !this.unbalanced && JoinedProgram.#QUICK_RUNS.some((signs) => signs.every((it) => it.test(code)));
        this.#add(this.unbalanced ?? (isHarness ? this.#forPage(files[0]) : files[0]));
        if (isHarness) this.#addPrinting(JoinedProgram.#PRINTS_IN_HARNESS);
        if (judge === "page") this.#addPrinting(JoinedProgram.#PRINTS_IN_GUEST);
        this.code = this.#lines.join("\n");
    }

    /** Returns the origin of a line of `code`, counted from 1. @param {number} line @returns {ProgramPlace | undefined} */
    placeOf(line) {
        return this.#places[line - 1];
    }

    /** Returns the file with `main`, switched to verdicts as data. No line moves. @param {ProgramFile} file */
    #forPage(file) {
        const main = /\bfn\s+main\s*\(\s*\)[^{]*\{(?:\s*#!\[.*\])*/.exec(this.#masked(file.text));
        if (!main) return file;
        const end = main.index + main[0].length;
        return { ...file, text: file.text.slice(0, end) + JoinedProgram.#FOR_PAGE + file.text.slice(end) };
    }

    /** Inserts the macros for printing, after any inner attributes and documentation. @param {string} printer defines `print_for_judge` */
    #addPrinting(printer) {
        const first = this.#lines.findIndex((line) => !/^\s*(#!\[|\/\/(?!\/)|$)/.test(line));
        this.#lines.splice(first, 0, `${JoinedProgram.#PRINTING} ${printer}`);
        this.#places.splice(first, 0, undefined);
    }

    /** @param {string} code */
    static #isBalanced(code) {
        const open = [];
        for (const [bracket] of code.matchAll(/[()[\]{}"]|\/\*/g)) {
            if ("([{".includes(bracket)) open.push(bracket);
            else if (!["()", "[]", "{}"].includes(open.pop() + bracket)) return false;
        }
        return open.length === 0;
    }

    /** Adds a file, with the text of each module in the place of its `mod …;`. @param {ProgramFile} file */
    #add(file) {
        const code = this.#masked(file.text).split("\n");
        file.text.split("\n").forEach((text, index) => {
            const place = file.tab ? { tab: file.tab, line: index + 1 } : undefined;
            let [start, closing] = [0, ""];
            for (const match of code[index].matchAll(/\bmod\s+([^\s;]+)\s*;/g)) {
                const inner = [...this.#files, ...JoinedProgram.#RETIRED].find(({ module }) => module === `${file.module}::${match[1]}`);
                if (!inner || this.unbalanced) continue;
                const end = match.index + match[0].length;
                this.#push(`${closing}${text.slice(start, end - 1)} {`, place);
                this.#add(inner);
                [start, closing] = [end, "}"];
            }
            this.#push(closing + text.slice(start), place);
        });
    }

    /** @param {string} text @param {ProgramPlace | undefined} place */
    #push(text, place) {
        this.#lines.push(text);
        this.#places.push(place);
    }

    /** Returns what the compiler or the program has said, with the files and lines of the editor. @param {string} said */
    explained(said) {
        let isQuoting = false;
        const explain = (/** @type {string} */ text) => {
            const named = text.replace(/(?:src[/\\]main|snippet)\.rs:(\d+):(\d+)/g, (_, line, column) => {
                const place = this.placeOf(Number(line));
                return place ? `${place.tab}:${place.line}:${column}` : "distsys";
            });
            if (/^ *(-->|:::) /.test(text)) isQuoting = named !== text;
            else if (/^help: /.test(text)) isQuoting = true;
            else if (!text) isQuoting = false;
            if (!isQuoting) return named;
            return named.replace(/^ *\d+ *(?= [|+~-])/, (number) => String(this.placeOf(Number(number))?.line ?? "").padStart(number.length));
        };
        return said.replace(JoinedProgram.#NOISE, "").replaceAll(JoinedProgram.#FOR_PAGE, "").split("\n").map(explain).join("\n").replace(/^\n+/, "").trimEnd();
    }
}
