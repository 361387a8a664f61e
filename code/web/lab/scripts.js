// Loads scripts and styles from the folder of the labs. Several parts of a page may load this file, and ask for the same others.
/* global path_to_root */
/* exported labFiles, labLoad */

/** Returns the files that each kind of box needs, in the order of loading. A kind is one of the box's `data-` attributes. */
function labFiles() {
    return {
        chapter: ["dom", "pace", "shapes", "unpack", "engine"],
        lab: ["diagram.css", "picture", "diagram", "lettering", "stage", "run", "exhibit", "menu", "hands", "steps", "story", "modes", "hunt", "guess", "editors", "panels", "challenges", "verdicts", "place", "lab"],
        program: ["program"],
        explorer: ["explorer.css", "place", "explorer"],
        puzzle: ["explorer.css", "place", "puzzle"],
    };
}

/** @type {Map<string, Promise<unknown>> | undefined} */
var labLoading;

/** Loads each file once. Scripts are named without ".js", and run in this order. @param {string[]} names */
function labLoad(names) {
    const loading = (labLoading ??= new Map());
    for (const name of names.filter((it) => !loading.has(it))) {
        const element = name.endsWith(".css")
            ? Object.assign(document.createElement("link"), { rel: "stylesheet", href: `${path_to_root}lab/${name}` })
            : Object.assign(document.createElement("script"), { async: false, src: `${path_to_root}lab/${name}.js` });
        loading.set(name, new Promise((onload, onerror) => document.head.append(Object.assign(element, { onload, onerror }))));
    }
    return Promise.all(names.map((name) => loading.get(name)));
}
