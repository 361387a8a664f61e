// @ts-check
//
// Runs the snippets of a page in the place of mdBook's own script, which gives up after 6 s and sends
// a snippet without the crate `distsys`. On pages of `cargo book serve` a snippet goes to that server,
// which has the crate. On a published site, a snippet as it was published shows its recorded output,
// which the class `recorded-…` names. An edited one goes to the Rust Playground, together with the part
// of the crate that the snippet uses. That part is a script of its own, which is loaded when Run is
// pressed: the class `library-…` names it. With the class `local-only`, the Playground cannot run the
// snippet, and each class `needs-…` names a crate that it must have (`playground.rs`).
//
// The script has to run before mdBook's book.js, which asks the Playground for its list of crates as
// soon as it is loaded.

/**
 * @typedef {object} Notebook
 * @property {string} [token] put there by `cargo book serve`: proves to the server that the page is its own
 * @property {Record<string, string>} [bundles] parts of the crate, by their names
 * @property {Record<string, { text: string, lacks: string[] }>} [narrow] for each part, what the unedited code uses of it, and the names of the rest
 * @property {Record<string, string>} [recorded] outputs of snippets, by their hashes
 * @property {string} [playground] the address of the compiler; a setting may have put it there
 * @property {boolean} [runs] whether this script has already run: print.html holds it many times
 *
 * @typedef {{ edit(code: Element): { getValue(): string, originalCode?: string } }} Ace the editor; mdBook adds the code as it was
 *
 * @typedef {object} Reply what the server and the Playground answer
 * @property {string} [result]
 * @property {string | null} [error] set unless the program has exited with status 0
 */

(() => {
    const page = /** @type {Window & { notebook?: Notebook, playground_text?: (block: Element) => string, ace?: Ace }} */ (window);
    const notebook = (page.notebook ??= {});
    if (notebook.runs) return;
    Object.assign(notebook, { runs: true, execute, masked, load, withModules });

    const PUBLIC_PLAYGROUND = "https://play.rust-lang.org";
    const PLAYGROUND = (notebook.playground ??= PUBLIC_PLAYGROUND);
    /** The timeout for the Playground, which gives up after 10 s but may add delays before and after. */
    const LIMIT_OF_PLAYGROUND = 20_000;
    /** The timeout for the notebook's server, which gives up earlier by itself (`Limits` in `evaluate.rs`). */
    const LIMIT_OF_SERVER = 330_000;
    /** The size limit: the Playground accepts 1 MiB in all. An edited snippet stays far below it. */
    const MOST = 1_000_000;
    const ADVICE = "`cargo book serve` runs snippets on your own machine.";
    notebook.advice = ADVICE;
    const LOCAL_ONLY = "The Rust Playground cannot run the snippet above.";
    const SLOW = "The snippet above is large, so the Rust Playground may give up on it after an edit.";
    const RECORDED = "This output was recorded.";
    const EDIT = "Edit the snippet, and Run has the Rust Playground compile it.";
    /** The line that cargo prints once a program has compiled. */
    const RUNNING = /^ +Running `target.*\n/m;
    const send = window.fetch.bind(window);

    window.fetch = async (resource, options) => {
        if (resource !== `${PUBLIC_PLAYGROUND}/meta/crates`) return send(resource, options);
        // mdBook then hides Run from every snippet with `extern crate`, and `look.css` shows it again.
        return Response.json({ crates: [] });
    };

    document.addEventListener("DOMContentLoaded", () => notebook.token || void warn());

    /** Says below each snippet that the Playground cannot run that this is so. */
    async function warn() {
        const say = (/** @type {Element} */ code, /** @type {string} */ text) => {
            const note = Object.assign(document.createElement("p"), { className: "quiet-note", textContent: text });
            note.append(" It runs under ", Object.assign(document.createElement("code"), { textContent: "cargo book serve" }), ".");
            const block = code.closest(".playground");
            (block?.nextElementSibling?.matches(".recorded") ? block.nextElementSibling : block)?.after(note);
        };
        document.querySelectorAll("code.local-only:not([class*=' recorded-']:not(.editable), .no_run)").forEach((code) => say(code, LOCAL_ONLY));
        document.querySelectorAll("code.slow:not(.local-only)").forEach((code) => say(code, SLOW));
        const others = document.querySelectorAll("code[class*=' needs-']");
        if (others.length === 0) return;
        /** @type {{ crates?: { id: string, version: string }[] }} */
        const { crates } = await send(`${PLAYGROUND}/meta/crates`, { method: "POST" }).then((it) => it.json()).catch(() => ({}));
        for (const code of crates ? others : []) {
            for (const [, name, series] of code.className.matchAll(/ needs-(\w+)(?:@([\d.]+))?/g)) {
                const version = crates?.find(({ id }) => id === name)?.version;
                if (version && (!series || `${version}.`.startsWith(`${series}.`))) continue;
                // With another version, the snippet might print something that no test has seen.
                code.classList.add("local-only");
                const lack = version ? `has ${name} ${version} instead of ${series}` : `lacks the crate ${name}`;
                say(code, `The Rust Playground ${lack}, which the snippet above needs.`);
                break;
            }
        }
    }

    // Captures the button and the editor's shortcut before mdBook's own listeners get them.
    document.addEventListener("click", (event) => take(event, ".play-button"), true);
    document.addEventListener("keydown", (event) => event.ctrlKey && event.key === "Enter" && take(event, ".ace_editor"), true);

    /** @param {Event} event @param {string} selector */
    function take(event, selector) {
        const target = event.target instanceof Element ? event.target.closest(selector) : null;
        const block = target?.closest(".playground");
        if (!block) return;
        event.preventDefault();
        event.stopImmediatePropagation();
        void run(block);
    }

    /** Runs the snippet in this block and shows the result below it. @param {Element} block */
    async function run(block) {
        const box = block.querySelector(".result") ?? document.createElement("code");
        // A second press is ignored while the first request is pending.
        if (box.ariaBusy === "true") return;
        box.className = "result hljs language-bash";
        block.append(box);
        if (block.nextElementSibling?.matches(".recorded")) block.nextElementSibling.remove();
        const recorded = recordingOf(block);
        if (recorded !== undefined && !notebook.token) {
            return show(box, recorded, `${RECORDED} ${isLocalOnly(block) ? ADVICE : EDIT}`);
        }
        box.ariaBusy = "true";
        const start = performance.now();
        const wait = () => {
            const seconds = Math.floor((performance.now() - start) / 1000);
            const progress = seconds ? `Running... ${seconds} s` : "Running...";
            if (recorded === undefined) show(box, progress);
            else show(box, recorded, `${progress} Until then, this is the recorded output.`);
        };
        wait();
        const clock = setInterval(wait, 1000);
        const text = await answer(block).catch((error) => `This snippet could not be sent: ${error}`);
        clearInterval(clock);
        box.ariaBusy = "false";
        show(box, text);
    }

    /** Shows an output, with an optional note above it. @param {Element} box @param {string} text @param {string} [note] */
    function show(box, text, note) {
        box.classList.toggle("result-no-output", !text.trim());
        box.textContent = text.trim() ? text : "No output";
        if (note) {
            const line = document.createElement("span");
            line.className = "note";
            line.textContent = note;
            box.prepend(line);
        }
        if (!notebook.token && text.includes(ADVICE)) {
            const link = document.createElement("a");
            link.href = `${path_to_root}reading.html#on-your-own-machine`;
            link.textContent = "How to set that up";
            box.append(" ", link);
        }
        // A long output scrolls within its box, by keyboard too.
        if (box.scrollHeight > box.clientHeight || box.scrollWidth > box.clientWidth) box.setAttribute("tabindex", "0");
        else box.removeAttribute("tabindex");
    }

    /** Returns the recorded output of a snippet, unless it was edited. @param {Element} block */
    function recordingOf(block) {
        const code = block.querySelector("code");
        const hash = /\brecorded-(\w+)/.exec(code?.className ?? "")?.[1];
        if (!code || !hash) return undefined;
        const editor = code.classList.contains("ace_editor") ? page.ace?.edit(code) : undefined;
        const isEdited = editor && editor.getValue() !== editor.originalCode;
        return isEdited ? undefined : notebook.recorded?.[hash];
    }

    /** Returns whether the Playground cannot run a snippet. @param {Element} block */
    function isLocalOnly(block) {
        return block.querySelector("code.local-only") !== null;
    }

    /** @param {Element} block @returns {Promise<string>} */
    async function answer(block) {
        let text = page.playground_text?.(block) ?? "";
        // The `main` that mdBook adds fits neither tests nor a `Result`.
        if (block.querySelector("code.unwrapped:not(.editable)")) text = text.replace(/^ ?fn main\(\) \{$([^]*)\}\s*$/m, "$1");
        const tests = hasOnlyTests(text);
        const code = tests ? text : withMain(text);
        // mdBook adds the book's edition to a block that names none.
        const edition = /\bedition(\d+)/.exec(block.querySelector("code")?.className ?? "")?.[1] ?? "2024";
        const execution = await execute({ code, tests, edition }, block.querySelector("code")?.className ?? "");
        const isSilent = execution.end === "failed" && !execution.text.trim();
        return isSilent ? "The program was stopped before it printed anything. Does it run for ever, and fill the memory?" : execution.text;
    }

    /**
     * Compiles and runs a program, and says how it ended. code/web/edit/playground.js calls this, too.
     * @param {{ code: string, tests: boolean, edition: string }} program
     * @param {string | null} words the classes that describe its part of the crate; `null` to send it as it is
     * @param {AbortSignal} [signal]
     * @param {boolean} [isWide] whether to send all of that part, even if the code seems to use less
     * @returns {Promise<Execution>}
     */
    async function execute({ code, tests, edition }, words, signal, isWide = false) {
        if (notebook.token) {
            const lost = "The notebook's server does not answer: is `cargo book serve` still running?";
            const headers = { "X-Notebook-Token": notebook.token };
            return post("/evaluate.json", headers, { code, tests, edition }, LIMIT_OF_SERVER, lost, signal);
        }
        if (!navigator.onLine) return refused(`You are offline. ${ADVICE}`);
        if (words?.includes("local-only")) return refused(`${LOCAL_ONLY} ${ADVICE}`);
        let [bundle, isNarrow] = ["", false];
        const crate = /\bdistsys\b|\bmy_code(?=::)/.exec(masked(code))?.[0];
        if (words !== null && crate) {
            const name = /\blibrary-(\w+)/.exec(words)?.[1];
            if (edition !== "2024") return refused(`On the Rust Playground, \`${crate}\` needs the edition 2024. ${ADVICE}`);
            if (!name) return refused(`This snippet was published without \`${crate}\`. ${ADVICE}`);
            bundle = await load(name);
            if (!bundle) return refused(`The part of \`distsys\` that this snippet uses cannot be loaded: reload the page.`);
            const [narrow, used] = [notebook.narrow?.[name], new Set(masked(code).match(/\w+/g))];
            isNarrow = !isWide && Boolean(narrow) && !narrow.lacks.some((word) => used.has(word));
            if (isNarrow) bundle = narrow.text;
        }
        const lost = `The Rust Playground cannot be reached. ${ADVICE}`;
        // Appended, so that the snippet's own lines keep their numbers.
        const whole = bundle ? `${withModules(code, bundle)}\n${bundle}` : code;
        if (new Blob([whole]).size > MOST) return refused(`This snippet is too long for the Rust Playground. ${ADVICE}`);
        const { end, text: said } = await post(`${PLAYGROUND}/evaluate.json`, {}, { code: whole, tests, edition }, LIMIT_OF_PLAYGROUND, lost, signal);
        const lacks = bundle && /error\[E0432\]|could not find `\w+` in `|not found in `|`[^`]*(Ser|Deser)ialize.*not satisfied/.test(said);
        // A known name may have been used for another item, or a trait without its name.
        if (isNarrow && !RUNNING.test(said) && /error\[E0(277|4\d\d|599)\]/.test(said)) return execute({ code, tests, edition }, words, signal, true);
        const note = `If that is in \`distsys\`: the Playground gets only the part that the published code uses. ${ADVICE}`;
        const text = lacks ? `${said}\n${note}` : ofFailedRun(said, code.split("\n").length, whole);
        return { end: end === "failed" && !RUNNING.test(said) ? "invalid" : end, text };
    }

    /** @param {string} text why a program was not run @returns {Execution} */
    function refused(text) {
        return { end: "refused", text };
    }

    /**
     * Rewrites the Playground's answer for a program that compiled and then failed: its output comes before its panic,
     * and cargo's lines go.
     * @param {string} said @param {number} own the number of the reader's lines @param {string} whole all that was sent
     */
    function ofFailedRun(said, own, whole) {
        const [, after] = said.split(RUNNING);
        if (after === undefined) return said;
        const [panic = "", line] = /^\n?thread .* panicked at (?:src\/main\.rs:(\d+))?[^]*?\nnote: run with `RUST_BACKTRACE.*\n/.exec(after) ?? [];
        const inside = Number(line) > own ? `That line is in \`distsys\`: ${whole.split("\n")[line - 1]}\n` : "";
        return after.slice(panic.length) + panic.replace(/note: run with.*\n$/, "") + inside;
    }

    /** Returns code with blanks in the place of its comments, strings and characters. @param {string} code */
    function masked(code) {
        const literal = /\/\/.*|\/\*|\b[bc]?r(#*)"[^]*?"\1|"(?:\\[^]|[^"\\])*"|'(?:\\.[^'\n]*|[^'\\\n])'/gu;
        let result = "";
        for (let match; (match = literal.exec(code)); ) {
            if (match[0] === "/*") literal.lastIndex = endOfComment(code, match.index);
            if (literal.lastIndex === 0) break;
            result += code.slice(result.length, match.index) + code.slice(match.index, literal.lastIndex).replace(/[^\n]/g, " ");
        }
        return result + code.slice(result.length);
    }

    /** Returns the end of a comment, which may contain others; 0 if it has none. @param {string} code @param {number} start */
    function endOfComment(code, start) {
        let depth = 0;
        for (const { 0: mark, index } of code.slice(start).matchAll(/\/\*|\*\//g)) {
            depth += mark === "/*" ? 1 : -1;
            if (depth === 0) return start + index + 2;
        }
        return 0;
    }

    /** Loads a part of the crate as a script, because a page opened from disk cannot use `fetch`. @param {string} name @returns {Promise<string>} */
    function load(name) {
        const loaded = () => notebook.bundles?.[name] ?? "";
        if (loaded()) return Promise.resolve(loaded());
        return new Promise((resolve) => {
            const script = document.createElement("script");
            script.src = `${path_to_root}bundles/${name}.js`;
            script.onload = script.onerror = () => resolve(loaded());
            document.head.append(script);
        });
    }

    /**
     * Posts a program, and returns its output or the reason why it did not run.
     * @param {string} url
     * @param {Record<string, string>} headers
     * @param {{ code: string, tests: boolean, edition: string }} program
     * @param {number} limit in milliseconds
     * @param {string} lost the message to show if there is no answer
     * @param {AbortSignal} [signal]
     * @returns {Promise<Execution>}
     */
    async function post(url, headers, program, limit, lost, signal) {
        const timeout = AbortSignal.timeout(limit);
        try {
            const response = await send(url, {
                method: "POST",
                headers: { "Content-Type": "application/json", ...headers },
                body: JSON.stringify({ version: program.code.includes("#![feature") ? "nightly" : "stable", optimize: "0", ...program }),
                // Safari before 17.4 cannot combine signals.
                signal: signal ? (AbortSignal.any?.([signal, timeout]) ?? signal) : timeout,
            });
            const text = await response.text();
            const { result, error } = replyIn(text);
            // Something else has answered, such as a network's login page.
            if (response.ok && result === undefined && !error) return refused(lost);
            if (response.ok) return { end: error ? "failed" : "exited", text: result || error || "" };
            const reason = error || text.trim();
            return { end: endOf(reason), text: `${inWords(reason, response.status)} ${ADVICE}` };
        } catch {
            return refused(timeout.aborted ? `There was no answer within ${limit / 1000} s: try again later. ${ADVICE}` : lost);
        }
    }

    /** Classifies an error of the Playground, which gives all of them the status 500. @param {string} reason */
    function endOf(reason) {
        if (/timed out/i.test(reason)) return "timeout";
        return /bytes of output/.test(reason) ? "too much output" : "refused";
    }

    /** Explains why a program was not run. @param {string} reason @param {number} status */
    function inWords(reason, status) {
        if (endOf(reason) === "timeout") return "The Rust Playground gave up: it has 10 s to compile and run a snippet. Try again.";
        if (status === 413) return "This snippet is too long.";
        if (status === 429) return "The Rust Playground has too much to do: try again in a minute.";
        // An HTML error page is useless as a message.
        const why = reason && !reason.startsWith("<") ? reason : `status ${status}`;
        return `This snippet was refused: ${why.replace(/[^.!?]$/, "$&.")}`;
    }

    /** Parses a reply, tolerating refusals in plain text. @param {string} text @returns {Reply} */
    function replyIn(text) {
        try {
            return JSON.parse(text);
        } catch {
            return {};
        }
    }

    /** Adapts code to a bundle, whose crates are modules, as `program.rs` does. @param {string} code @param {string} bundle */
    function withModules(code, bundle) {
        const crates = bundle.endsWith("use distsys::my_code;\n") ? "{distsys, my_code}" : "distsys";
        const plain = code.replaceAll(/extern crate (distsys|my_code);/g, "use {};");
        const [opensModule, parts] = [[], []];
        let copied = 0;
        for (const { 0: brace, index } of masked(plain).matchAll(/\bmod\s+[^\s;{]+\s*\{|[{}]/g)) {
            if (brace !== "}") opensModule.push(brace !== "{");
            else if (opensModule.pop()) parts.push(plain.slice(copied, (copied = index)));
        }
        return [...parts, plain.slice(copied)].join(`#[allow(unused)] use crate::${crates}; `);
    }

    /** Returns whether the code has tests but no `main`. @param {string} code */
    function hasOnlyTests(code) {
        return /#\[test\]/.test(code) && !/\bfn\s+main\s*\(/.test(code);
    }

    /**
     * Puts code without a main function into one, as rustdoc does: inner attributes stay outside,
     * and no line moves.
     * @param {string} code
     */
    function withMain(code) {
        if (/\bfn\s+main\s*\(/.test(code)) return code;
        const attributes = /^(?:\s*(?:#!\[[^\]]*\]|\/\/.*$))*/m.exec(code)?.[0] ?? "";
        const result = code.trimEnd().endsWith("(())") ? "-> Result<(), impl std::fmt::Debug> " : "";
        return `${attributes} fn main() ${result}{ ${code.slice(attributes.length)}\n}`;
    }
})();
