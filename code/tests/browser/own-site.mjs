// An owner drops pages, renames the book and sets mdBook's options. The site must still build, and turn its pages.
import assert from "node:assert/strict";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { copyOfNotebook, execute, program } from "./programs.mjs";
import { ask } from "./search.mjs";
import { sweep } from "./sweeps.mjs";

/** Each site has the lines of SUMMARY.md that it drops, and its keys of `[output.html]`. */
const SITES = {
    "with folded chapters": {
        dropped: /\((ch0[2-8]|practice|python|zoo|your-own|engine|for-real|manual)|glossary/,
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

/** Builds a copy of the notebook as `cargo book build` does, and returns the folder of its site. */
async function build(copy, { dropped, options }) {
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
    const { stderr } = await execute(await program("paper"), ["build"], { cwd: copy, env });
    assert.doesNotMatch(stderr, /warn/i);
    return join(copy, "target/book");
}

/** Follows the arrow to the next page from the first one, and returns the number of pages. */
async function turnAllPages(page, site) {
    const [seen, troubles] = [new Set(), []];
    page.on("pageerror", (error) => troubles.push(`${page.url()}: ${error}`));
    await page.context().route(/^https?:/, (route) => route.abort());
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

export async function testOwnSite({ newPage, test }) {
    for (const [name, changes] of Object.entries(SITES)) {
        await test(sweep(`an owner's site ${name} builds and turns its pages`, name === "with folded chapters"), async () => {
            await using copy = await copyOfNotebook();
            const [site, page] = [await build(copy.path, changes), await newPage()];
            assert.equal(await turnAllPages(page, site), readFileSync(join(copy.path, "src/SUMMARY.md"), "utf8").match(/\.md\)/g).length);
            if (changes.options["search.enable"] !== false && !changes.options.search) {
                const [first] = await ask(page, "cormorants");
                assert.equal(fileURLToPath(new URL(first, page.url())), join(site, "birds.html"));
            }
            const print = join(site, "print.html");
            if (changes.options["print.enable"] !== false) assert.match(readFileSync(print, "utf8"), /<title>Notes of Ann</);
        });
    }
}
