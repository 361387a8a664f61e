// Takes the drafts in Rust, the places in the labs and the settings out of the browser's storage, and puts them back.
// edit/drafts.js and lab/place.js describe their keys.
/* global path_to_root */
/* exported StoredWork */

/**
 * @typedef {object} Work
 * @property {Record<string, { text: string, original?: string }>} rust by `edit PATH` or `draft MAIN MODULE`, which are the same on every site
 * @property {Record<string, string>} places by the names of the labs
 * @property {Record<string, string>} settings by their keys
 */

class StoredWork {
    static #SETTINGS = ["mdbook-theme", "notebook-course-only", "notebook-language", "lab-dragged"];
    static #PLACE = "notebook-place ";

    /** @returns {Work} */
    static read() {
        const stored = StoredWork.#entries();
        /** @type {Work} */
        const work = { rust: {}, places: {}, settings: {} };
        for (const [key, text] of stored) {
            const [, kind, site, file] = /^notebook-rust-(edit|draft) (\S+) (.*)$/.exec(key) ?? [];
            if (site === StoredWork.#site()) work.rust[`${kind} ${file}`] = { text, original: stored.get(`notebook-rust-original ${key}`) };
            if (key.startsWith(StoredWork.#PLACE)) work.places[key.slice(StoredWork.#PLACE.length)] = text;
            if (StoredWork.#SETTINGS.includes(key)) work.settings[key] = text;
        }
        return work;
    }

    /** Returns the names of the files of which this browser has another draft. @param {Work} work */
    static differing({ rust }) {
        const here = StoredWork.read().rust;
        const names = Object.keys(rust).filter((name) => Object.hasOwn(here, name) && here[name].text !== rust[name].text);
        return [...new Set(names.map((name) => /[^/ ]+\.rs/.exec(name)?.[0] ?? name))];
    }

    /**
     * Stores the work of a file, and then calls `alongside`. If either throws, the storage is as it was.
     * @param {Work} work @param {boolean} replaces whether the file's drafts replace different ones @param {() => void} alongside
     */
    static merge({ rust, places, settings }, replaces, alongside) {
        const before = StoredWork.#entries();
        const drafts = Object.entries(rust).flatMap(([name, { text, original }]) => {
            const key = `notebook-rust-${name.replace(" ", () => ` ${StoredWork.#site()} `)}`;
            return before.has(key) && !replaces ? [] : [[key, text], [`notebook-rust-original ${key}`, original]];
        });
        const entries = /** @type {[string, string | undefined][]} */ ([
            ...drafts,
            ...Object.entries(places).map(([lab, place]) => [StoredWork.#PLACE + lab, place]).filter(([key]) => !before.has(key)),
            ...Object.entries(settings).filter(([key]) => StoredWork.#SETTINGS.includes(key)),
        ]);
        try {
            StoredWork.#write(entries);
            alongside();
        } catch (error) {
            // Removing first makes room for the earlier texts.
            StoredWork.#write(entries.map(([key]) => [key, undefined]));
            StoredWork.#write(entries.map(([key]) => [key, before.get(key)]));
            throw error;
        }
        // This page follows its settings as it does those of another tab. mdBook changes its theme only by its menu.
        dispatchEvent(new StorageEvent("storage"));
        document.getElementById(`mdbook-theme-${settings["mdbook-theme"]}`)?.click();
    }

    /** @param {[string, string | undefined][]} entries */
    static #write(entries) {
        try {
            for (const [key, text] of entries) {
                if (text === undefined) localStorage.removeItem(key);
                else localStorage.setItem(key, text);
            }
        } catch {
            throw new Error("this browser cannot store its drafts and settings");
        }
    }

    /** @returns {Map<string, string>} */
    static #entries() {
        try {
            return new Map(Object.entries(localStorage));
        } catch {
            // The browser's storage is switched off.
            return new Map();
        }
    }

    static #site() {
        return new URL(path_to_root || ".", location.href).pathname;
    }
}
