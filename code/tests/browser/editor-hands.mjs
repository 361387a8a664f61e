// What tests do with the editor of Rust and Python. A box is any element around one editor.
import assert from "node:assert/strict";

/** @typedef {import("playwright-core").Locator} Locator */

/** @param {Locator} box @param {string} name */
export const press = (box, name) => box.getByRole("button", { name, exact: true }).first().click();

/** Presses the button of an `.editable-program`, and waits for its editor. @param {Locator} box */
export async function opened(box) {
    await box.locator("> button").click();
    await box.locator(".cm-content").waitFor();
    return box;
}

/** Returns the whole text, of which the page has only a part, and the selection. @param {Locator} box @returns {Promise<{ text: string, from: number, to: number }>} */
export const stateOf = (box) => box.locator(".cm-editor").evaluate((element) => {
    const { doc, selection } = /** @type {any} */ (window).editorLibraries.EditorView.findFromDOM(element).state;
    return { text: doc.toString(), from: selection.main.from, to: selection.main.to };
});

/** @param {Locator} box */
export const codeOf = async (box) => (await stateOf(box)).text;

/** Selects a text in the editor, types another over it, and returns the number of its line. @param {Locator} box @param {string} old @param {string} text */
export async function retype(box, old, text) {
    const code = await codeOf(box);
    const anchor = code.indexOf(old);
    assert.ok(anchor >= 0, `the editor lacks ${old}`);
    await box.locator(".cm-editor").evaluate((element, selection) => {
        const view = /** @type {any} */ (window).editorLibraries.EditorView.findFromDOM(element);
        view.dispatch({ selection, scrollIntoView: true });
        view.focus();
    }, { anchor, head: anchor + old.length });
    await box.page().keyboard.insertText(text);
    return code.slice(0, anchor).split("\n").length;
}

/** Waits until the middle of an element can be seen, without scrolling to it. @param {Locator} locator */
export async function inView(locator) {
    const outcome = await locator.page().waitForFunction((element) => {
        if (!element?.isConnected) return "replaced";
        const { x, y, width, height } = element.getBoundingClientRect();
        return document.elementsFromPoint(x + width / 2, y + height / 2).some((it) => element.contains(it));
    }, await locator.elementHandle());
    // CodeMirror may replace the element of a line when it draws the line again.
    if (await outcome.jsonValue() === "replaced") await inView(locator);
}
