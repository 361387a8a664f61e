// Turns the starter on a project's page into an editor. Python itself is loaded only when the reader presses Grade.
/* global labLoad, PythonProject */

(async () => {
    const box = document.querySelector(".python-project");
    if (!(box instanceof HTMLElement) || location.pathname.endsWith("/print.html")) return;
    const own = ["python.css", "../edit/code.css", "../edit/libraries", "../edit/links", "../edit/code", "drafts", "editor", "files", "sandbox", "lines", "run", "result", "project"];
    const report = ["../edit/report.css", "../edit/interruption", "../edit/report", "../edit/report-cause", "../edit/run-states", "../edit/run-view"];
    try {
        await labLoad(["dom", ...report, ...own.map((name) => `../python/${name}`)]);
    } catch {
        return box.prepend("The editor cannot be loaded. Try to load the page again.");
    }
    new PythonProject(box);
})();
