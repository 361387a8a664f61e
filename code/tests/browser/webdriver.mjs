// Drives Firefox or WebKit over WebDriver, because Playwright drives only its own builds of them.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";

const TIMEOUT_MS = Number(process.env.PATIENCE ?? 300_000);
/** The program and the capabilities of each driver. Firefox does not call home during a test. */
const DRIVERS = {
    firefox: ["geckodriver", { "moz:firefoxOptions": { args: ["-headless"], prefs: { "network.dns.disabled": true } } }],
    webkit: ["WebKitWebDriver", {}],
};

/** Polls until the answer is truthy, and returns it. */
async function waitFor(what, ask) {
    for (const end = performance.now() + TIMEOUT_MS; performance.now() < end; await sleep(200)) {
        const answer = await ask();
        if (answer) return answer;
    }
    assert.fail(`timed out waiting for ${what}`);
}

/** WebKit's driver cannot choose a free port itself. */
async function freePort() {
    const probe = createServer();
    await once(probe.listen(0, "127.0.0.1"), "listening");
    const { port } = probe.address();
    await once(probe.close(), "close");
    return port;
}

/** A browser with one page. */
export class Session {
    #driver;
    #address;

    /** Starts "firefox" or "webkit". */
    static async start(browser) {
        const [program, alwaysMatch] = DRIVERS[browser] ?? assert.fail(`there is no driver for ${browser}`);
        const port = await freePort();
        const session = new Session();
        session.#driver = spawn(program, ["--host=127.0.0.1", `--port=${port}`], { stdio: "ignore" });
        process.on("exit", () => session.#driver.kill());
        session.#address = `http://127.0.0.1:${port}`;
        await waitFor("the driver", () => session.#send("GET", "/status").catch(() => assert.equal(session.#driver.exitCode, null, "the driver has exited")));
        const { sessionId } = await session.#send("POST", "/session", { capabilities: { alwaysMatch } });
        session.#address += `/session/${sessionId}`;
        await session.#send("POST", "/window/rect", { width: 1280, height: 900 });
        return session;
    }

    async #send(method, path, body) {
        const response = await fetch(this.#address + path, { method, headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) });
        const { value } = await response.json();
        assert.ok(response.ok, `${path}: ${value?.error}: ${value?.message}`);
        return value;
    }

    /** Loads a page anew, even if only its fragment differs. */
    async open(url) {
        await this.#send("POST", "/url", { url: "about:blank" });
        await this.#send("POST", "/url", { url });
    }

    reload() {
        return this.#send("POST", "/refresh", {});
    }

    /** Runs a function in the page. */
    evaluate(script, ...args) {
        return this.#send("POST", "/execute/sync", { script: `return (${script})(...arguments)`, args });
    }

    /** Runs a function in the page until its result is truthy. */
    until(what, script, ...args) {
        return waitFor(what, () => this.evaluate(script, ...args));
    }

    /** Waits for a visible element that contains a text, scrolls to it, and returns its text. */
    async sees(selector, text = "") {
        return this.evaluate((element) => element.textContent, await this.#find(selector, text));
    }

    async click(selector, text = "") {
        const [id] = Object.values(await this.#find(selector, text));
        await this.#send("POST", `/element/${id}/click`, {});
    }

    async type(selector, keys) {
        const [id] = Object.values(await this.#find(selector, ""));
        await this.#send("POST", `/element/${id}/value`, { text: keys });
    }

    #find(selector, text) {
        return this.until(`${selector} ${text}`, (selector, text) => {
            const found = [...document.querySelectorAll(selector)].find((element) => element.checkVisibility() && element.textContent.includes(text));
            found?.scrollIntoView({ block: "center", behavior: "instant" });
            return found;
        }, selector, text);
    }

    async stop() {
        await this.#send("DELETE", "").catch(console.error);
        this.#driver.kill();
    }
}
