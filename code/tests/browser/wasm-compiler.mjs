// The stand-in's `/compile` with the target `wasm`. It follows the Playground's source at d098ad7d: the request and the reply of
// `public_http_api.rs`, the manifest without dependencies of `coordinator.rs`, and the two commands of `cargo-wasm`.
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { fileURLToPath } from "node:url";

const TARGET = "wasm32-unknown-unknown";
/** Where `.ci/run` installs `wasm-tools`. */
const TOOLS = join(process.env.CARGO_TARGET_DIR ?? fileURLToPath(new URL("../../target", import.meta.url)), "tools");
const PATH = [process.env.PATH, join(TOOLS, "bin")].join(delimiter);

const PROFILE = "codegen-units = 1\nincremental = false";
const FIELDS = { target: "string", channel: "string", mode: "string", crateType: "string", tests: "boolean", code: "string" };

/** @typedef {{ status: number | null, stdout: string, stderr: string, refusal?: string, seconds: number, memory: number }} Limited */

/** Returns what this machine lacks to compile as the Playground does, if anything. */
export function lacksWasm() {
    const output = (/** @type {string} */ program, /** @type {string[]} */ ...words) => spawnSync(program, words, { env: { ...process.env, PATH }, encoding: "utf8" }).stdout?.trim();
    if (!existsSync(output("rustc", "--print=target-libdir", `--target=${TARGET}`) ?? "")) return `it needs \`rustup target add ${TARGET}\``;
    return output("wasm-tools", "--version") ? undefined : "it needs `cargo install wasm-tools`";
}

/**
 * Answers a request.
 * @param {string} folder @param {Record<string, any>} request
 * @param {(command: string[], folder: string, env: Record<string, string>) => Promise<Limited>} limited runs a command within the Playground's limits
 */
export async function compileToWasm(folder, request, limited) {
    const missing = Object.entries(FIELDS).find(([name, type]) => typeof request[name] !== type);
    if (missing || request.target !== "wasm") return { answer: { error: `Unable to deserialize request: ${missing?.[0] ?? "target"}` }, seconds: 0, memory: 0 };
    const { code, mode, edition, crateType } = request;
    mkdirSync(join(folder, "src"), { recursive: true });
    writeFileSync(join(folder, "src/lib.rs"), code);
    writeFileSync(join(folder, "Cargo.toml"), [
        `[package]\nname = "playground"\nversion = "0.0.1"\nedition = "${edition}"\n[lib]\ncrate-type = ["${crateType}"]`,
        `[profile.dev]\n${PROFILE}\n[profile.release]\n${PROFILE}\nlto = true\n[workspace]\n`,
    ].join("\n"));
    const [flag, profile] = mode === "release" ? ["--release", "release"] : ["", "debug"];
    const script = `cargo build --target=${TARGET} --lib ${flag} && wasm-tools demangle target/${TARGET}/${profile}/playground.wasm -t -o compilation`;
    const { status, stdout, stderr, refusal, seconds, memory } = await limited(["sh", "-c", script], folder, { PATH });
    if (refusal) return { answer: { error: refusal }, seconds, memory };
    const text = status === 0 ? readFileSync(join(folder, "compilation"), "utf8") : "";
    return { answer: { success: status === 0, exitDetail: `Exited with status ${status}`, code: text, stdout, stderr }, seconds, memory };
}
