// Takes the picture of README and that of the link previews, both from the front page of a built notebook:
//
//     node screenshots.mjs ../../target/book
import { resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { launch } from "./chromium.mjs";

/** Leaves only the title, the first sentences and the pictures of twelve labs. */
const PREVIEW = `
    .sidebar, #mdbook-menu-bar, .nav-wrapper, .nav-wide-wrapper, .ways, main > :not(h1, .lede, :has(.gallery)), :has(> .gallery) > p,
    .gallery a > :not(svg), .gallery li:is(:nth-child(-n + 9):nth-child(even), :nth-child(n + 18), :nth-child(15)) { display: none !important; }
    .page-wrapper { margin: 0 !important; transition: none !important; }
    .content main { max-width: 1080px !important; }
    .content main > h1 { max-width: none !important; margin-top: 64px !important; font-size: 70px !important; }
    .content .lede > p { max-width: none !important; font-size: 28px !important; }
    .content ul.gallery { grid-template-columns: repeat(6, 1fr) !important; margin-top: 40px !important; }
    .gallery svg { max-height: none !important; margin: 0 !important; padding: 16px 8px !important; }`;

const folder = process.argv[2];
if (!folder) {
    console.error("usage: node screenshots.mjs FOLDER, where FOLDER is the one that `cargo book build` names");
    process.exit(2);
}
const inRepository = (/** @type {string} */ path) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));

const browser = await launch("screenshots");
const page = await browser.newPage({ viewport: { width: 1280, height: 1400 }, colorScheme: "light" });
await page.goto(pathToFileURL(resolve(folder, "index.html")).href);
// The shop plays by itself, until it shows its result.
await page.locator("#start output", { hasText: "paid twice" }).waitFor({ timeout: 120_000 });
await page.locator(".lab-live").getByRole("button", { name: "Replay" }).waitFor({ timeout: 120_000 });
await page.screenshot({ path: inRepository("code/tools/book/front-page.png") });

await page.setViewportSize({ width: 1200, height: 630 });
await page.addStyleTag({ content: PREVIEW });
await page.screenshot({ path: inRepository("src/preview.png") });
await browser.close();
