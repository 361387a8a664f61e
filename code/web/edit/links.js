// Addresses of editors: `#edit=NAME` opens one, `&find=TEXT` selects a text in it, `&put=TEXT` replaces that text, and
// `&code=…` carries edited files.
//
// The code is the JSON `{ "version": 1, "files": { MODULE: TEXT } }`, deflated and in base64url. The main file is the
// module "". Browsers do not send this part of an address to the server.
/* global editorLibraries, fill, make */
/* exported EditLink */

class EditLink {
    static DAMAGED = "The code in this link cannot be opened: the link is incomplete, or comes from another version of the notebook.";
    /** The edit of the front page's *Break it*. It is the notebook's own, so it needs no warning. */
    static #INVITATION = { edit: "fifo_link", find: "while let", put: "if let" };
    /** A short link could otherwise inflate to gigabytes. */
    static #MOST_BYTES = 1_000_000;

    /** Returns the fragment of an address that carries these files. @param {string} name @param {Record<string, string>} files */
    static fragment(name, files) {
        const editor = `#edit=${encodeURIComponent(name)}`;
        if (Object.keys(files).length === 0) return editor;
        /** @type {Uint8Array} */
        const bytes = editorLibraries.deflateSync(new TextEncoder().encode(JSON.stringify({ version: 1, files })));
        const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
        return `${editor}&code=${base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "")}`;
    }

    /** @param {string} fragment @returns {{ find: string | null, put: string | null, files?: Map<string, string>, isDamaged: boolean }} */
    static read(fragment) {
        const parts = new URLSearchParams(fragment.slice(1));
        const code = parts.has("edit") ? parts.get("code") : null;
        const files = code === null ? undefined : EditLink.#filesIn(code);
        return { find: parts.get("find"), put: parts.get("put"), files, isDamaged: code !== null && !files };
    }

    /** Returns whether an address carries the front page's edit, and nothing else. @param {string} fragment */
    static isInvitation(fragment) {
        return String(new URLSearchParams(fragment.slice(1))) === String(new URLSearchParams(EditLink.#INVITATION));
    }

    /** @param {string} code @returns {Map<string, string> | undefined} */
    static #filesIn(code) {
        try {
            const bytes = Uint8Array.from(atob(code.replaceAll("-", "+").replaceAll("_", "/")), (it) => it.charCodeAt(0));
            const inflated = editorLibraries.inflateSync(bytes, { out: new Uint8Array(EditLink.#MOST_BYTES) });
            const { version, files } = JSON.parse(new TextDecoder().decode(inflated));
            const entries = Object.entries(files);
            if (version !== 1 || entries.some(([, text]) => typeof text !== "string")) return undefined;
            return new Map(entries.map(([module, text]) => [module, text.replace(/\r\n?/g, "\n")]));
        } catch {
            return undefined;
        }
    }

    /** Puts edited files into the page's address, so that a reload shows them. @param {string} name @param {Record<string, string>} files */
    static remember(name, files) {
        history.replaceState(history.state, "", EditLink.fragment(name, files));
    }

    /** Removes the code from the page's address, so that a reload shows the reader's draft. */
    static forget() {
        if (/&(code|put)=/.test(location.hash)) history.replaceState(history.state, "", location.hash.replace(/&(code|put)=[^&]*/g, ""));
    }

    /**
     * Copies a link to the clipboard, and says so in `notice`. Without a clipboard, it shows the link there.
     * @param {string} name @param {Record<string, string>} files @param {HTMLElement} notice
     */
    static async copy(name, files, notice) {
        const address = new URL(EditLink.fragment(name, files), location.href).href;
        try {
            await navigator.clipboard.writeText(address);
            fill(notice, "Copied a link to this code.");
        } catch {
            const field = make("input", { readOnly: true, value: address });
            fill(notice, make("label", {}, "Copy this link: ", field));
            field.select();
        }
    }
}
