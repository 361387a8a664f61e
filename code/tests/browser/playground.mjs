// A stand-in for the Rust Playground on this machine, with its limits and the crate that snippets need. It answers
// `/evaluate.json` and `/compile` as the Playground does, refusals included. Only the limit on time
// is left to budget.mjs, because a verdict must not depend on the speed or the load of the machine.
// @ts-check
import { spawn } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { execute } from "./programs.mjs";
import { compileToWasm } from "./wasm-compiler.mjs";

/** The proxy in front of the Playground takes no more, and its refusal lacks the header that would let a page read it. */
const MOST_BYTES = 1024 * 1024;
/** Stops a program that hangs. A request with an endless one may ask for less, with `?seconds=`. */
const SECONDS_OF_HANG = 300;
/** The bytes of stdout, and those of stderr. Beyond this limit or that on time, the answer has none of the output. */
export const MOST_OUTPUT = 640 * 1024;
const SECONDS_BETWEEN_LOOKS = 0.1;
const MOST_MEMORY = 512 * 1024 * 1024;
/** Linux's flag of a new process that has yet to start its program. It reports its parent's memory, which must not count twice. */
const FORKED_WITHOUT_EXEC = 0x40;

const MANIFEST = `[package]
name = "playground"
version = "0.0.1"
edition = "2024"
[dependencies]
rand = "0.10"
[profile.dev]
codegen-units = 1
incremental = false
[workspace]
`;

/** @typedef {{ path?: string, bytes: number, seconds: number, memory: number, reply?: string }} Used what a program took */

/**
 * Starts it. `lock` is a Cargo.lock with the versions to use.
 * @param {string} folder
 * @param {string} lock
 */
export async function startPlayground(folder, lock) {
    mkdirSync(join(folder, "src"), { recursive: true });
    writeFileSync(join(folder, "Cargo.toml"), MANIFEST);
    writeFileSync(join(folder, "Cargo.lock"), readFileSync(lock));
    writeFileSync(join(folder, "src/main.rs"), "fn main() {}\n");
    // The crates are there before the first program, as in the Playground.
    await execute("cargo", ["build", "--quiet"], { cwd: folder, env: environment(folder) });

    /** The time and memory of each program, in order. @type {Used[]} */
    const used = [];
    /** One program at a time. @type {Promise<unknown>} */
    let turn = Promise.resolve();
    /** Several sites send the same programs, which are compiled only once. @type {Map<string, Promise<any>>} */
    const runs = new Map();
    const server = createServer(async (request, response) => {
        const headers = { "Access-Control-Allow-Origin": "*", "Access-Control-Allow-Headers": "content-type" };
        if (request.method === "OPTIONS") return response.writeHead(200, headers).end();
        /** @type {Buffer[]} */
        const chunks = [];
        for await (const chunk of request) chunks.push(chunk);
        const body = Buffer.concat(chunks);
        if (body.length > MOST_BYTES) return response.writeHead(413).end("<html>Request Entity Too Large</html>");
        const asked = JSON.parse(body.toString());
        const { code, tests } = asked;
        const key = JSON.stringify([request.url, code, tests]);
        const mostSeconds = Number(new URL(request.url ?? "/", "http://x").searchParams.get("seconds") ?? SECONDS_OF_HANG);
        /** @type {() => Promise<any>} */
        const compile = () => compileToWasm(join(folder, "wasm"), asked, (command, cwd, env) => limited(command, cwd, mostSeconds, env));
        let run = runs.get(key);
        if (!run) {
            run = turn.then(() => (request.url === "/compile" ? compile() : evaluate(folder, code, mostSeconds, tests)));
            runs.set(key, run);
            turn = run;
        }
        const { answer, seconds, memory } = await run;
        used.push({ path: request.url, bytes: Buffer.byteLength(code), seconds, memory, reply: answer.code });
        const status = "result" in answer || "success" in answer ? 200 : 500;
        response.writeHead(status, { ...headers, "Content-Type": "application/json" }).end(JSON.stringify(answer));
    });
    await new Promise((done) => server.listen(0, "127.0.0.1", () => done(undefined)));
    const address = /** @type {import("node:net").AddressInfo} */ (server.address());
    return { url: `http://127.0.0.1:${address.port}`, used, stop: () => server.close() };
}

/** @param {string} folder */
function environment(folder) {
    const { CARGO_TARGET_DIR, CARGO_INCREMENTAL, RUST_BACKTRACE, ...rest } = process.env;
    return { ...rest, CARGO_TARGET_DIR: join(folder, "target") };
}

/** Compiles and runs a program. @param {string} folder @param {string} code @param {number} mostSeconds @param {boolean} [tests] */
async function evaluate(folder, code, mostSeconds, tests) {
    writeFileSync(join(folder, "src/main.rs"), code);
    const { status, stdout, stderr, refusal, seconds, memory } = await limited(["cargo", tests ? "test" : "run"], folder, mostSeconds);
    if (refusal) return { answer: { error: refusal }, seconds, memory };
    const result = status === 0 ? stdout : stderr + stdout;
    return { answer: { result, error: status === 0 ? null : result }, seconds, memory };
}

/** Runs a command within the Playground's limits. @param {string[]} command @param {string} folder @param {number} mostSeconds @param {Record<string, string>} [env] */
async function limited([program, ...words], folder, mostSeconds, env) {
    const child = spawn(program, words, { cwd: folder, env: { ...environment(folder), ...env }, detached: true });
    /** @type {string | undefined} */
    let refusal;
    const kill = (/** @type {string | undefined} */ why) => {
        refusal ??= why;
        try {
            if (child.pid) process.kill(-child.pid, "SIGKILL");
        } catch {
            // It has ended by itself.
        }
    };
    const output = { stdout: "", stderr: "" };
    for (const stream of /** @type {const} */ (["stdout", "stderr"])) {
        let bytes = 0;
        child[stream].setEncoding("utf8").on("data", (text) => {
            output[stream] += text;
            bytes += Buffer.byteLength(text);
            if (bytes > MOST_OUTPUT) kill(`Generated ${bytes} bytes of output, exiting`);
        });
    }
    let [seconds, memory] = [0, 0];
    const limit = setTimeout(() => kill("The operation timed out"), mostSeconds * 1000);
    const watch = setInterval(() => {
        const now = family(child.pid ?? 0);
        seconds = Math.max(seconds, now.seconds);
        memory = Math.max(memory, now.memory);
        // The kernel ends such a program, so the Playground sees an ordinary failure.
        if (memory > MOST_MEMORY) kill(undefined);
    }, SECONDS_BETWEEN_LOOKS * 1000);
    const status = await new Promise((done) => child.on("close", done));
    clearTimeout(limit);
    clearInterval(watch);
    return { status, ...output, refusal, seconds, memory };
}

/** The processor time of a process and of all below it, and the memory that they have now. @param {number} root */
function family(root) {
    /** @type {Map<number, { parent: number, seconds: number, memory: number }>} */
    const all = new Map();
    for (const name of readdirSync("/proc").filter((name) => /^\d+$/.test(name))) {
        try {
            const text = readFileSync(`/proc/${name}/stat`, "utf8");
            const fields = text.slice(text.lastIndexOf(")") + 2).split(" ").map(Number);
            const ticks = fields.slice(11, 15).reduce((sum, part) => sum + part);
            const pages = (fields[6] ?? 0) & FORKED_WITHOUT_EXEC ? 0 : (fields[21] ?? 0);
            all.set(Number(name), { parent: fields[1] ?? 0, seconds: ticks / 100, memory: pages * 4096 });
        } catch {
            // It has ended meanwhile.
        }
    }
    const sum = { seconds: 0, memory: 0 };
    for (const [id, { seconds, memory }] of all) {
        let above = id;
        while (above !== root && above > 1) above = all.get(above)?.parent ?? 0;
        if (above !== root) continue;
        sum.seconds += seconds;
        sum.memory += memory;
    }
    return sum;
}
