// Starts the browser for tests and benchmarks. CHROMIUM names it; otherwise it is looked for on the PATH.
// @ts-check
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { skip } from "./needs.mjs";

/** The shell comes first, because it builds no window around each page. */
const NAMES = ["chromium-headless-shell", "chromium", "google-chrome"];

/** Returns the browser, or ends the program with a line that says what is missing. @param {string} purpose */
export async function launch(purpose) {
    /** @param {string} why @returns {never} */
    const giveUp = (why) => {
        skip(purpose, why);
        process.exit(0);
    };
    const folders = (process.env.PATH ?? "").split(delimiter);
    const usual = NAMES.flatMap((name) => folders.map((folder) => join(folder, name)));
    const executablePath = (process.env.CHROMIUM ? [process.env.CHROMIUM] : usual).find(existsSync);
    if (!executablePath) giveUp("no Chromium was found (CHROMIUM names one)");
    const { chromium } = await import("playwright-core").catch(() => giveUp("run `npm ci` first"));
    return chromium.launch({ executablePath, args: ["--disable-gpu", "--disable-quic", "--disable-sync"] });
}
