// @ts-check
// On a phone, pictures are made as small as the screen. Where their text gets too small to read, the run in words opens.

(() => {
    const LEGIBLE = 660;
    if (!window.matchMedia("(max-width: 30rem)").matches) return;
    for (const words of document.querySelectorAll("figure.run > details")) {
        const picture = words.parentElement?.querySelector(".run-box > svg");
        if (words instanceof HTMLDetailsElement && Number(picture?.getAttribute("width")) > LEGIBLE) words.open = true;
    }
})();
