// Loads scripts and styles from the folder of the labs. Several parts of a page may load this file, and ask for the same others.
/* global path_to_root */
/* exported labLoad */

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
