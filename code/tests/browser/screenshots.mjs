// Takes the picture of README and that of the link previews, from a running `cargo book serve`:
//
//     node screenshots.mjs http://127.0.0.1:3000/
import { fileURLToPath } from "node:url";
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

/** Pixels around the editor and its report. */
const MARGIN = 8;

const address = process.argv[2];
if (!address) {
    console.error("usage: node screenshots.mjs ADDRESS, where ADDRESS is the one that `cargo book serve` prints");
    process.exit(2);
}
const inRepository = (/** @type {string} */ path) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));

const browser = await launch("screenshots");
const page = await browser.newPage({ viewport: { width: 1280, height: 3000 }, colorScheme: "light" });
// README's three steps.
await page.goto(new URL("ch02-models/2.4-fifo-links.html", address).href);
const solution = page.locator("details.solution").first();
await solution.locator("> summary").click();
await solution.locator(".algorithm .hljs-keyword", { hasText: "while" }).dblclick();
await solution.locator(".cm-focused").waitFor();
await page.keyboard.type("if");
await solution.locator(".program-run").click();
const picture = solution.locator(".report[data-outcome=broken] .run-view-pictures:visible");
await picture.waitFor({ timeout: 600_000 });
await solution.locator(".program-panel").evaluate((panel) => panel.scrollIntoView({ behavior: "instant" }));
const [panel, line, end] = await Promise.all([solution.locator(".program-panel"), solution.locator(".cm-line", { hasText: "fn on_receive" }), picture].map((it) => it.boundingBox()));
if (!panel || !line || !end) throw new Error("the editor or its report is not shown");
const clip = { x: panel.x - MARGIN, y: line.y, width: panel.width + 2 * MARGIN, height: end.y + end.height - line.y + MARGIN };
await page.screenshot({ path: inRepository("code/tools/book/edit-and-run.png"), clip });

await page.goto(address);
await page.setViewportSize({ width: 1200, height: 630 });
await page.addStyleTag({ content: PREVIEW });
await page.screenshot({ path: inRepository("src/preview.png") });
await browser.close();
