// An owner drops pages, renames the book and sets mdBook's options. The site must still build, and turn its pages.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { ask } from "./search.mjs";
import { sweep } from "./sweeps.mjs";

/** Each site has the lines of SUMMARY.md that it drops, and its keys of `[output.html]`. */
const SITES = {
    "with folded chapters": {
        dropped: /\((ch0[3-8]|practice|python|zoo|your-own|engine|for-real)|glossary/,
        options: { "fold.enable": true, "no-section-label": true, "print.page-break": false },
    },
    "without the course": {
        dropped: /\((ch0|practice)|^# The course/,
        options: {
            "print.enable": false, "search.enable": false, "playground.editable": false, "playground.copy-js": false,
            "hash-files": false, "sidebar-header-nav": false, "smart-punctuation": false, "definition-lists": false,
            admonitions: false, "input-404": "",
        },
    },
    "with only the course": {
        dropped: /\((?!ch0)[^)]+\.md\)|^# (Going|Study)/,
        options: {
            "fold.enable": true, "fold.level": 1, "default-theme": "ayu", "preferred-dark-theme": "coal", "mathjax-support": true,
            "playground.runnable": false, "playground.copyable": false, "playground.line-numbers": false, "site-url": "/notes/",
            "git-repository-url": "https://example.org/a", "git-repository-icon": "fas-code-fork", cname: "example.org",
            "edit-url-template": "https://example.org/{path}", "code.hidelines": { python: "~" }, redirect: { "/old.html": "index.html" },
            search: { "limit-results": 5, "teaser-word-count": 9, "boost-title": 3, expand: false, "heading-split-level": 1, "copy-js": false },
        },
    },
    "with only their page": { dropped: /\((?!my-code)[^)]*\)|^# [^S]/, options: { theme: "code/my_code" } },
};

/** Returns the program behind `cargo book build`. */
function publisher(root) {
    const options = ["build", "--message-format=json", "--bin", "paper", "--example", "library_for_snippets"];
    const { stdout } = spawnSync("cargo", options, { cwd: join(root, "code"), encoding: "utf8", maxBuffer: 1 << 26 });
    return stdout.trim().split("\n").map((line) => JSON.parse(line)).findLast((it) => it.executable).executable;
}

/** Builds a copy of the notebook in a folder, and returns the folder of its site. */
function build(root, copy, { dropped, options }) {
    const filter = (path) => !["target", "node_modules", ".git"].includes(basename(path));
    cpSync(root, copy, { recursive: true, filter });
    const summary = join(copy, "src/SUMMARY.md");
    let lines = readFileSync(summary, "utf8").split("\n").filter((line) => !dropped.test(line));
    if (!lines.some((line) => line.startsWith("- "))) lines = lines.map((line) => line.trim());
    writeFileSync(summary, `${lines.join("\n")}\n[Birds](birds.md)\n`);
    writeFileSync(join(copy, "src/birds.md"), "# Birds\n\nA cormorant dives.\n");
    const env = { ...process.env, DISTSYS_PYODIDE: "none", MDBOOK_BOOK__TITLE: "Notes of Ann" };
    Object.assign(env, { CARGO_MANIFEST_DIR: join(copy, "code/tools/paper"), CARGO_TARGET_DIR: join(copy, "target") });
    for (const [key, value] of Object.entries(options)) {
        env[`MDBOOK_OUTPUT__HTML__${key.replaceAll(".", "__").replaceAll("-", "_").toUpperCase()}`] = JSON.stringify(value);
    }
    const { status, stderr } = spawnSync(publisher(root), ["build"], { cwd: copy, env, encoding: "utf8" });
    assert.ok(status === 0 && !/warn/i.test(stderr), stderr);
    return join(copy, "target/book");
}

/** Follows the arrow to the next page from the first one, and returns the number of pages. */
async function turnAllPages(page, site) {
    const [seen, troubles] = [new Set(), []];
    page.on("pageerror", (error) => troubles.push(`${page.url()}: ${error}`));
    await page.route(/^https?:/, (route) => route.abort());
    for (let next = pathToFileURL(join(site, "index.html")).href; next; ) {
        assert.ok(!seen.has(next), `${page.url()} leads back to ${next}`);
        seen.add(next);
        await page.goto(next);
        // The front page adds a link once its counterexample is drawn.
        await page.locator("#counterexample:not(.lab-live)").waitFor({ state: "detached" });
        const links = await page.locator("main a[href]").evaluateAll((all) => all.map((link) => String(link.href)));
        const dead = links.filter((link) => link.startsWith("file:") && !existsSync(fileURLToPath(link)));
        troubles.push(...dead.map((link) => `${page.url()} links to ${link}`));
        assert.equal(await page.locator(".fold ~ .chapter-fold-toggle").count(), 0, "a chapter has two arrows");
        next = await page.evaluate(() => document.querySelector("nav > a.next")?.href);
    }
    assert.deepEqual(troubles, []);
    return seen.size;
}

export async function testOwnSite({ root, browser, test }) {
    for (const [name, changes] of Object.entries(SITES)) {
        await test(sweep(`an owner's site ${name} builds and turns its pages`, name === "with folded chapters"), async () => {
            const [copy, page] = [mkdtempSync(join(tmpdir(), "own-site-")), await browser.newPage()];
            try {
                const site = build(root, copy, changes);
                assert.equal(await turnAllPages(page, site), readFileSync(join(copy, "src/SUMMARY.md"), "utf8").match(/\.md\)/g).length);
                if (changes.options["search.enable"] !== false && !changes.options.search) {
                    const [first] = await ask(page, "cormorants");
                    assert.equal(fileURLToPath(new URL(first, page.url())), join(site, "birds.html"));
                }
                const print = join(site, "print.html");
                if (changes.options["print.enable"] !== false) assert.match(readFileSync(print, "utf8"), /<title>Notes of Ann</);
            } finally {
                await page.close();
                rmSync(copy, { recursive: true });
            }
        });
    }
}
