// Python on a site of stock `mdbook build`, which downloads no Pyodide. The CDN is a stand-in with the files of a built site.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { serveFiles } from "./judged-edits.mjs";
import { skip } from "./needs.mjs";
import { copyOfNotebook, execute, program } from "./programs.mjs";
import { grade } from "./python.mjs";

const PROBLEM = "practice/4-atomic-commit";
const VIOLATION = /(commits|aborts) the swap/;

/** Builds one problem in a copy of the notebook, with a value of DISTSYS_PYODIDE. */
async function build(copy, setting) {
    writeFileSync(join(copy, "src/SUMMARY.md"), `- [Problem](${PROBLEM}.md)\n`);
    // The copy has an empty target folder, so it borrows the compiled preprocessor.
    const pages = await program("pages");
    const env = { ...process.env, DISTSYS_PYODIDE: setting, MDBOOK_PREPROCESSOR__NOTEBOOK__COMMAND: `'${pages}'` };
    env.MDBOOK_PREPROCESSOR__CHAPTER_TITLES__COMMAND = `'${pages}' titles`;
    Object.assign(env, { CARGO_MANIFEST_DIR: join(copy, "code/tools/pages"), CARGO_TARGET_DIR: join(copy, "target") });
    const { stderr } = await execute("mdbook", ["build"], { cwd: copy, env });
    assert.doesNotMatch(stderr, /download/i);
}

export async function testStockPython({ newPage, test, folder: site }) {
    if (spawnSync("mdbook", ["--version"]).error) return skip("Python under mdbook build", "it needs mdBook on the PATH");
    await test("Python: a site of stock mdBook gets Pyodide from a CDN, a mirror or an earlier download", async () => {
        const pyodide = readdirSync(join(site, "python")).find((name) => name.startsWith("pyodide-"));
        const cdn = `https://cdn.jsdelivr.net/npm/${pyodide.replace("-", "@")}`;
        await using folder = await copyOfNotebook();
        const copy = folder.path;
        const [server, page] = [await serveFiles(join(copy, "book")), await newPage()];
        const asked = [];
        /** Changes the stand-in's answers. Without a result, there is no network. */
        let answer = (bytes) => bytes;
        // No request for another site leaves the browser.
        await page.context().route((url) => !url.href.startsWith(server.url), (route) => {
            const address = route.request().url();
            asked.push(address.slice(0, address.lastIndexOf("/")));
            const body = answer(readFileSync(join(site, "python", pyodide, basename(address))), basename(address));
            return body ? route.fulfill({ body, headers: { "Access-Control-Allow-Origin": "*" } }) : route.abort();
        });
        const open = async () => {
            asked.length = 0;
            await page.goto(`${server.url}${PROBLEM}.html`);
            await page.getByRole("button", { name: "Open the design of (b)" }).click();
            assert.deepEqual(asked, [], "a page that is only read asks no other site");
        };
        const run = () => grade(page, "", "Run");
        await build(copy, "");
        await open();
        answer = () => undefined;
        assert.match(await run(), /cannot be loaded from https:\/\/cdn\.jsdelivr\.net.*Check your connection.*Download/);
        answer = (bytes, name) => (name === "pyodide.mjs" ? Buffer.from(bytes).fill(" ", 0, 1) : bytes);
        assert.match(await run(), /pyodide\.mjs is not the file that this notebook was tested with/);
        answer = (bytes, name) => (name === "pyodide.mjs" ? Buffer.concat([bytes, bytes]) : bytes);
        assert.match(await run(), /pyodide\.mjs is not the file/);
        answer = (bytes) => bytes;
        assert.match(await run(), VIOLATION);
        assert.deepEqual([...new Set(asked)], [cdn]);

        // Python has started from a CDN, so of a mirror only the address is left to test.
        await build(copy, "https://mirror.example/pyodide/");
        await open();
        answer = () => undefined;
        assert.match(await run(), /cannot be loaded from https:\/\/mirror\.example/);
        assert.deepEqual([...new Set(asked)], ["https://mirror.example/pyodide"]);

        cpSync(join(site, "python", pyodide), join(copy, "target/tools", pyodide, "package"), { recursive: true });
        for (const [setting, verdict] of [["", VIOLATION], ["none", /has no Pyodide.*Press Download/]]) {
            await build(copy, setting);
            await open();
            assert.match(await run(), verdict);
            assert.deepEqual(asked, []);
        }
        server.stop();
    });
}
