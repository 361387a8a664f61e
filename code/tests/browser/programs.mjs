// The notebook's own programs, and copies of the notebook for them to work on.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { cp, mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { AT_LENGTH } from "./clock.mjs";

export const ROOT = fileURLToPath(new URL("../../..", import.meta.url));
const GENERATED = ["target", "node_modules", ".git"];
/** The beginning of the folders in which other builds, such as the server's, are at work. */
const STAGED = join(ROOT, ".staged/for-");

/** Runs a program to its end while other tests go on, and rejects if it fails. */
export const execute = promisify(execFile);

/** Returns the path of a program of the workspace. @param {string} name @returns {Promise<string>} */
export async function program(name) {
    // With this example and without -p, Cargo takes the crates that the tests have compiled.
    const build = ["build", "--message-format=json-render-diagnostics", "--bin", name, "--example", "library_for_snippets"];
    const { stdout } = await execute("cargo", build, { cwd: join(ROOT, "code"), maxBuffer: Infinity });
    const messages = stdout.trim().split("\n").map((line) => JSON.parse(line));
    return messages.find(({ target, executable }) => executable && target.name === name).executable;
}

/**
 * Starts a server, and waits for the address that it prints.
 * @param {string} command @param {string[]} words @param {Record<string, string>} [variables]
 */
export async function startServer(command, words, variables) {
    // The programs of live labs have a limit in wall time, which a busy machine must not reach.
    const env = { ...process.env, LIVE_PATIENCE: String(AT_LENGTH.timeout / 1000), ...variables };
    // All of its output passes through here. A server that outlived the tests would otherwise hold
    // their output open, and a program that reads this output to its end would wait for ever.
    const server = spawn(command, words, { cwd: ROOT, env, stdio: ["ignore", "pipe", "pipe"] });
    const ended = once(server, "exit");
    server.stderr.pipe(process.stderr, { end: false });
    process.on("exit", () => server.kill());
    for await (const line of createInterface({ input: server.stdout })) {
        const url = /at (http:\S+\/)/.exec(line)?.[1];
        if (url) return { url, stop: () => (server.kill("SIGINT"), ended) };
    }
    throw new Error(`${command} ended before it gave its address`);
}

/** Starts `cargo book serve`. */
export const serveNotebook = () => startServer("cargo", ["book", "serve", "--port", "0"]);

/** Copies the notebook's sources into a temporary folder. */
export async function copyOfNotebook() {
    const copy = await mkdtempDisposable(join(tmpdir(), "notebook-"));
    await cp(ROOT, copy.path, { recursive: true, filter: (path) => !GENERATED.includes(basename(path)) && !path.startsWith(STAGED) });
    return copy;
}
