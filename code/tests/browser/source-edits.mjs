// The changes that are found in an edit. These tests need no page. experiments.mjs lists them.
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./programs.mjs";

/** @typedef {{ from: number, to: number }} Span */
/** @typedef {Span & { insert: string, kind: "print" | "change" | "layout" }} Patch */

/** @param {string} path */
const read = (path) => readFileSync(join(ROOT, "code", path), "utf8");
const SCRIPTS = ["libraries", "source-passages", "source-changes", "source-edit", "partial-edit"].map((name) => read(`web/edit/${name}.js`));
const { editorLibraries, SourceEdit, PartialEdit } = new Function(`${SCRIPTS.join("\n")}\nreturn { editorLibraries, SourceEdit, PartialEdit };`)();
/** Edits of each file. */
const ROUNDS = process.env.DISTSYS_FULL ? 5 : 1;
/** @type {Record<string, string>} */
const MISTAKES = { "<": "<=", "<=": "<", ">": ">=", ">=": ">", "==": "!=", "!=": "==", "+=": "-=", "&&": "||", "||": "&&", 0: "1", 1: "2", all: "any", max: "min" };

/** Returns all nodes of a file's syntax tree. @param {string} text @returns {any[]} */
function nodesOf(text) {
    const cursor = editorLibraries.rustLanguage.parser.parse(text).cursor();
    const nodes = [];
    while (cursor.next()) nodes.push(cursor.node);
    return nodes;
}

/** @param {string} text */
const countErrors = (text) => nodesOf(text).filter(({ type }) => type.isError).length;
/**
 * Removes comments, white space and trailing commas, without the scripts under test.
 * @param {string} text
 */
const bare = (text) => text.replace(/("(?:\\[^]|[^"\\])*")|\/\/.*|\/\*[^]*?\*\//g, "$1").replace(/\s/g, "").replace(/,(?=[)\]}>])/g, "");
/** @param {string} text @param {number} offset */
const lineAt = (text, offset) => text.slice(0, offset).split("\n").length;
/** @param {string} text @param {Patch[]} patches */
const patched = (text, patches) => patches.toSorted((a, b) => b.from - a.from || b.to - a.to).reduce((done, { from, to, insert }) => done.slice(0, from) + insert + done.slice(to), text);

/** Compares two versions of a file. @param {string} before @param {string} after */
function compared(before, after) {
    const files = [{ tab: "a.rs", text: before }];
    const edit = new SourceEdit(files, [{ tab: "a.rs", text: after }]);
    /** @type {any[][]} */
    const changes = edit.changes;
    const partOf = (/** @type {any[]} */ hunks) => new PartialEdit(files, edit, hunks);
    return { changes, partOf, textOf: (/** @type {any[]} */ hunks) => partOf(hunks).files[0].text };
}

/**
 * Returns one harmful patch and some harmless ones, most of them close to it.
 * @param {string} text @param {any[]} nodes @param {<T>(all: T[]) => T} pick
 */
function randomPatches(text, nodes, pick) {
    const source = (/** @type {Span} */ { from, to }) => text.slice(from, to);
    const isWithin = (/** @type {Span} */ inner, /** @type {Span} */ outer) => inner.from >= outer.from && inner.to <= outer.to;
    const statements = nodes.filter(({ parent, type }) => parent.name === "Block" && (type.is("Statement") || type.name === "MacroInvocation"));
    const statementOf = (/** @type {Span} */ node) => statements.findLast((statement) => isWithin(node, statement));
    /** @type {(node: Span, insert: string) => Patch} */
    const change = ({ from, to }, insert) => ({ from, to, insert, kind: "change" });
    /** @type {(at: number, insert: string, kind?: Patch["kind"]) => Patch} */
    const insertion = (at, insert, kind = "layout") => ({ from: at, to: at, insert, kind });

    const removable = statements.filter((node) => node.name === "ExpressionStatement" && [";", "}"].includes(text[node.to - 1]));
    const mistakes = nodes.filter((node) => Object.hasOwn(MISTAKES, source(node)) && /Op$|Integer|FieldIdentifier/.test(node.name) && statementOf(node));
    const harmful = pick([
        ...mistakes.map((node) => change(node, MISTAKES[source(node)])),
        ...removable.map((node) => change(node, pick(["", `/* ${source(node)} */`, `${source(node).replace(/^/gm, "// ")}\n`]))),
    ]);
    if (!harmful) return [];
    const near = (/** @type {any[]} */ some) => pick(some.toSorted((a, b) => Math.abs(a.from - harmful.from) - Math.abs(b.from - harmful.from)).slice(0, pick([2, 6, Infinity])));
    const untouched = nodes.filter((node) => !isWithin(node, harmful));
    const survivors = statements.filter((node) => node.from <= harmful.from || node.from >= harmful.to);
    const finished = survivors.filter((node) => text[node.to - 1] === ";");
    // Within one statement, a line is the unit of change.
    const fields = untouched.filter((node) => node.name === "FieldExpression" && !["CallExpression", "GenericFunction"].includes(node.parent.name) && statementOf(node) && statementOf(node) !== statementOf(harmful));
    const brackets = untouched.filter(({ name }) => ["(", ",", "{", ";"].includes(name));
    const lastArguments = untouched.filter((node) => node.parent.name === "ArgList" && node.type.is("Expression") && node.nextSibling.name === ")");
    const lineBreaks = untouched.filter((node) => ["{", ";"].includes(node.name) && text[node.to] === "\n");
    /** @type {[any[], (node: Span, number: number) => Patch][]} */
    const harmless = [
        [survivors, ({ from }, number) => insertion(from, `println!("print ${number}; // {{");${pick([" ", "\n"])}`, "print")],
        [finished, ({ to }, number) => insertion(to, `${pick([" ", "\n"])}${pick(["eprintln", "dbg"])}!(\n"print ${number};");`, "print")],
        [fields, ({ to }) => insertion(to, ".clone()", "change")],
        [brackets, ({ to }) => insertion(to, pick(["\n", "\n\n  ", " /* a(); { */ ", " /* b\n} */", " // c(); }\n"]))],
        [lastArguments, ({ to }) => insertion(to, ",\n")],
        [lineBreaks, ({ to }) => ({ from: to, to: to + 1, insert: " ", kind: "layout" })],
    ];
    const patches = [harmful];
    for (const [number, [places, make]] of [...harmless, ...harmless.slice(0, 2), harmless[3]].entries()) {
        const patch = places.length > 0 && pick([true, true, false]) && make(near(places), number);
        if (patch && !patches.some(({ from, to }) => from === patch.from && to === patch.to)) patches.push(patch);
    }
    return patches;
}

/** @param {string} before @param {Patch[]} patches */
function checkEdit(before, patches) {
    const after = patched(before, patches);
    const { changes, textOf } = compared(before, after);
    const made = patches.filter(({ kind }) => kind !== "layout");
    assert.equal(changes.length, made.length, "the number of changes");
    const alone = changes.map(textOf);
    const errors = countErrors(before);
    assert.ok(alone.every((text) => countErrors(text) <= errors), "each change parses alone");
    const found = alone.map(bare);
    for (const patch of made) {
        // Beside a deleted statement, a print alone may stand on either side of it.
        const isPrint = (/** @type {string} */ code) => code.includes(bare(patch.insert)) && code.replace(bare(patch.insert), "") === bare(before);
        const index = patch.kind === "print" ? found.findIndex(isPrint) : found.indexOf(bare(patched(before, [patch])));
        assert.ok(index >= 0, `no change is ${JSON.stringify(patch)}`);
        if (patch.insert === "") continue;
        const above = patches.filter((other) => other !== patch && other.to <= patch.from);
        const line = lineAt(patched(before.slice(0, patch.from), above) + patch.insert, patched(before.slice(0, patch.from), above).length + patch.insert.search(/\S/));
        assert.ok(changes[index].some(({ place }) => place.line <= line && line <= (place.last ?? place.line)), `line ${line} is not named`);
    }
    assert.equal(bare(textOf(changes.flat())), bare(after), "all changes give the edit");
    assert.equal(textOf([]), before);
}

function randomEdits() {
    let seed = 1;
    /** @type {<T>(all: T[]) => T} */
    const pick = (all) => all[(seed = (seed * 48271) % 0x7fffffff) % all.length];
    const paths = globSync("src/algorithms/**/*.rs", { cwd: join(ROOT, "code") }).filter((path) => !path.includes("tests")).sort();
    let count = 0;
    for (const path of paths) {
        const text = read(path);
        const nodes = nodesOf(text);
        for (let round = 0; round < ROUNDS; round += 1) {
            const patches = randomPatches(text, nodes, pick);
            count += Number(patches.length > 1);
            try {
                checkEdit(text, patches);
            } catch (cause) {
                throw new Error(`${path}: ${cause}: ${JSON.stringify(patches.map((patch) => ({ line: lineAt(text, patch.from), ...patch })))}`, { cause });
            }
        }
    }
    assert.ok(count >= paths.length / 2, `only ${count} edits`);
}

const CAUSAL = read("src/algorithms/broadcast/causal.rs");
const [COPY, OWN, SEND, COUNT] = ["let mut deps = self.delivered.clone();", "deps[ctx.me] = self.send_seq;", "ctx.broadcast((msg, deps));", "self.send_seq += 1;"];
const ANY = [".all(", ".any("];

/**
 * Returns the changes of an edit of causal broadcast, each as the code that it adds, or else
 * removes.
 * @param {string[][]} edits
 */
function changesOf(...edits) {
    const after = edits.reduce((text, [old, insert]) => (assert.ok(text.includes(old), old), text.replace(old, insert)), CAUSAL);
    const { changes, textOf } = compared(CAUSAL, after);
    assert.equal(bare(textOf(changes.flat())), bare(after));
    for (const change of changes) assert.equal(countErrors(textOf(change)), 0, textOf(change));
    const code = (/** @type {{ text: string }[]} */ tokens) => tokens.map(({ text }) => text).join("");
    return changes.map((change) => change.map(({ removed, added }) => code(added) || `-${code(removed)}`).join(" "));
}

function separateChanges() {
    assert.deepEqual(changesOf([COUNT, `println!("sent"); ${COUNT}`], ANY), ['println!("sent");', "deps.iter().any(|(node,&number)|number<=self.delivered[node])"]);
    assert.deepEqual(changesOf([OWN, `/* ${OWN} */`], ["(msg, deps));", "(msg.clone(), deps));"]), [`-${bare(OWN)}`, "ctx.broadcast((msg.clone(),deps));"]);
    assert.deepEqual(changesOf([`${SEND}\n        ${COUNT}`, "ctx.broadcast((msg.clone(), deps)); self.send_seq += 2;"]), ["ctx.broadcast((msg.clone(),deps));", "self.send_seq+=2;"]);
    assert.deepEqual(changesOf([COUNT, 'println!("{}", self.send_seq + 1);']), [`-${bare(COUNT)}`, 'println!("{}",self.send_seq+1);']);
    assert.deepEqual(changesOf([COUNT, "drop(0);\ndbg!(1);"]), ["drop(0);", "dbg!(1);"]);
    assert.deepEqual(changesOf([COUNT, "/* a; */ self.send_seq\n+= 1;"], ["Vec::new() }", "Vec::new(), // d\n}"]), []);
    assert.equal(compared("type A = (B,);", "type A = (B);").changes.length, 1, "the comma of a tuple");
    // A variable that shadows another is not needed.
    assert.equal(changesOf([OWN, `${OWN} let msg = msg;`], ["(msg, deps));", "(msg.clone(), deps));"]).length, 2);
}

function dependentHunks() {
    assert.deepEqual(changesOf(["use ", "const STEP: u64 = 1;\nuse "], [COUNT, "self.send_seq += STEP;"]), ["constSTEP:u64=1; self.send_seq+=STEP;"]);
    assert.deepEqual(changesOf(["    send_seq: SeqNo,", "    send_seq: SeqNo, spare: u8,"], ["send_seq: 0,", "send_seq: 0, spare: 0,"]).length, 1);
    assert.deepEqual(changesOf([COUNT, "let sent = &mut self.send_seq; *sent += 1;"]), ["letsent=&mutself.send_seq; *sent+=1;"]);
    assert.deepEqual(changesOf([COPY, `let old = 1; ${COPY}`], [COUNT, `${COUNT} println!("{old}");`]), ['letold=1; println!("{old}");']);
    assert.deepEqual(changesOf([COUNT, ""], [COPY, `${COUNT} ${COPY}`]), [`${bare(COUNT)} -${bare(COUNT)}`]);
    assert.equal(changesOf([SEND, ""], [COUNT, `${COUNT} let both = (msg, deps); ctx.broadcast(both);`], ANY).length, 2, "moved and reworded");
    assert.deepEqual(changesOf([COUNT, `if true { return; } ${COUNT}`]), ["iftrue{return;}"]);
    assert.deepEqual(changesOf([COUNT, `if true { dbg!(1); ${COUNT} }`]), ["iftrue{ }", "dbg!(1);"]);
    assert.deepEqual(changesOf([COUNT, "if self.send_seq < 9 { self.send_seq += 2; }"], ANY).slice(0, -1), ["ifself.send_seq<9{ self.send_seq+=2; }"]);
    assert.deepEqual(changesOf(["self.delivered[node])\n", "self.delivered[node]); true\n"]).length, 1);
}

function places() {
    const linesOf = (/** @type {string} */ before, /** @type {string} */ after) => compared(`fn f() {\n${before}\n}`, `fn f() {\n${after}\n}`).changes.flat().map(({ place }) => place.line - 1);
    assert.deepEqual(linesOf("a();\n// Why.\nb();\nc();", "a();\n// Why.\ndbg!(1);\n// b();\nc();"), [3, 4]);
    assert.deepEqual(linesOf("a();\nb();\nc();", "a();\nc();"), [2]);
    assert.deepEqual(linesOf("a.iter()\n.map(b)\n.sum();", "a.iter().rev()\n.map(c)\n.sum();"), [1, 2]);
    assert.deepEqual(linesOf("a.iter()\n.skip(b)\n.sum();", "a.iter()\n.sum();"), [2]);
    assert.deepEqual(linesOf("if a {\nb();\n}", "if a {\nb();\n}\nelse {\nc();\n}"), [4]);
    assert.deepEqual(linesOf("match a {\nB => c(),\n}", "match a {\nB => {\ndbg!(1);\nc()\n}\n}"), [2]);
    const [[{ around }]] = compared("fn f() {\na();\n}", "fn f() {}").changes;
    assert.deepEqual([around[0].text, around[1].text], ["{", "}"], "what is left of the line");
}

/** A trial has other lines than the editor, also if it leaves the file as it was. */
function linesOfTrials() {
    const { changes, partOf } = compared("fn f() {\na(1);\nb(1);\nc();\n}", "// Why.\nfn f() {\n\na(2);\ndbg!(0); b(2);\n/*\n*/ c();\n}");
    for (const hunks of [[], ...changes]) {
        const part = partOf(hunks);
        const [{ tab, text }] = part.files;
        const places = ["a(", "b(", "c("].map((call) => ({ tab, line: lineAt(text, text.indexOf(call)) }));
        assert.deepEqual(part.inEditor({ places }).places, [4, 5, 7].map((line) => ({ tab, line })));
        assert.deepEqual(part.undoneAt(places), [changes[0], changes[2]].filter((change) => change !== hunks).flat());
    }
}

/** The editor's text need not be Rust. */
function brokenEdits() {
    const scraps = ["a();", "if c {", "}", "// d", "/*", "*/", "f(", "g,", ");", '"', "let i = 1;", "fn j() {", "dbg!(1);", "else", "?", "é"];
    let seed = 1;
    const below = (/** @type {number} */ limit) => (seed = (seed * 48271) % 0x7fffffff) % limit;
    for (let round = 0; round < 200; round += 1) {
        const after = Array.from({ length: below(8) }, () => scraps[below(scraps.length)]).join("\n");
        const { changes, textOf } = compared("fn j() {\nlet i = 1;\nif c {\na();\n}\n}", after);
        assert.ok(changes.length > 0, after);
        if (!after.includes("/*") && !after.includes('"')) assert.equal(bare(textOf(changes.flat())), bare(after), after);
    }
}

export const SOURCE_EDITS = {
    "the changes found in a random edit of an algorithm are those that were made": randomEdits,
    "statements are changes of their own, whatever their lines and comments": separateChanges,
    "hunks that share a declaration, a bracket or moved code are one change": dependentHunks,
    "a change is named with the line at which the reader has typed": places,
    "the lines of a trial lead back to the editor's": linesOfTrials,
    "an edit that does not parse has changes, too": brokenEdits,
};
