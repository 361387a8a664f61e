// Python on a site of stock `mdbook build`, which downloads no Pyodide. The CDN is a stand-in with the files of a built site.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { serveFiles } from "./judged-edits.mjs";
import { grade } from "./python.mjs";

const PROBLEM = "practice/4-atomic-commit";
const VIOLATION = /(commits|aborts) the swap/;

/** Returns a copy of the notebook with one problem, and a function that builds it with a value of DISTSYS_PYODIDE. */
function smallNotebook(root) {
    const copy = mkdtempSync(join(tmpdir(), "stock-python-"));
    const filter = (path) => !["target", "node_modules", ".git"].includes(basename(path));
    cpSync(root, copy, { recursive: true, filter });
    writeFileSync(join(copy, "src/SUMMARY.md"), `- [Problem](${PROBLEM}.md)\n`);
    // The copy has an empty target folder, so it borrows the compiled preprocessor.
    const options = ["build", "--message-format=json", "--bin", "pages", "--example", "library_for_snippets"];
    const { stdout } = spawnSync("cargo", options, { cwd: join(root, "code"), encoding: "utf8", maxBuffer: 1 << 26 });
    const { executable } = stdout.trim().split("\n").map((line) => JSON.parse(line)).findLast((message) => message.executable);
    const build = (setting) => {
        const env = { ...process.env, DISTSYS_PYODIDE: setting, MDBOOK_PREPROCESSOR__NOTEBOOK__COMMAND: `'${executable}'` };
        env.MDBOOK_PREPROCESSOR__CHAPTER_TITLES__COMMAND = `'${executable}' titles`;
        Object.assign(env, { CARGO_MANIFEST_DIR: join(copy, "code/tools/pages"), CARGO_TARGET_DIR: join(copy, "target") });
        const { status, stderr } = spawnSync("mdbook", ["build"], { cwd: copy, env, encoding: "utf8" });
        assert.ok(status === 0 && !/download/i.test(stderr), stderr);
    };
    return { copy, build };
}

export async function testStockPython({ root, browser, test, site }) {
    if (spawnSync("mdbook", ["--version"]).error) return console.log("skipped Python under mdbook build: it needs mdBook on the PATH");
    await test("Python: a site of stock mdBook gets Pyodide from a CDN, a mirror or an earlier download", async () => {
        const pyodide = readdirSync(join(site, "python")).find((name) => name.startsWith("pyodide-"));
        const cdn = `https://cdn.jsdelivr.net/npm/${pyodide.replace("-", "@")}`;
        const { copy, build } = smallNotebook(root);
        const [server, context] = [await serveFiles(join(copy, "book")), await browser.newContext()];
        const asked = [];
        /** Changes the stand-in's answers. Without a result, there is no network. */
        let answer = (bytes) => bytes;
        // No request for another site leaves the browser.
        await context.route((url) => !url.href.startsWith(server.url), (route) => {
            const address = route.request().url();
            asked.push(address.slice(0, address.lastIndexOf("/")));
            const body = answer(readFileSync(join(site, "python", pyodide, basename(address))), basename(address));
            return body ? route.fulfill({ body, headers: { "Access-Control-Allow-Origin": "*" } }) : route.abort();
        });
        const page = await context.newPage();
        const open = async () => {
            asked.length = 0;
            await page.goto(`${server.url}${PROBLEM}.html`);
            await page.getByRole("button", { name: "Open the design of (b)" }).click();
            assert.deepEqual(asked, [], "a page that is only read asks no other site");
        };
        const run = () => grade(page, "", "Run");
        try {
            build("");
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

            build("https://mirror.example/pyodide/");
            await open();
            assert.match(await run(), VIOLATION);
            assert.deepEqual([...new Set(asked)], ["https://mirror.example/pyodide"]);

            cpSync(join(site, "python", pyodide), join(copy, "target/tools", pyodide, "package"), { recursive: true });
            for (const [setting, verdict] of [["", VIOLATION], ["none", /has no Pyodide.*Press Download/]]) {
                build(setting);
                await open();
                assert.match(await run(), verdict);
                assert.deepEqual(asked, []);
            }
        } finally {
            await context.close();
            server.stop();
            rmSync(copy, { recursive: true });
        }
    });
}
