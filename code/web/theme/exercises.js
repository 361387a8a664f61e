// Puts the question of each exercise into one element: all that stands between its heading and its hint or solution.

(() => {
    const END = "h1, h2, h3, h4, details:not(.other-ways), blockquote:has(> details), .progress-tick, .moved, .lecture, .own-page";
    for (const heading of document.querySelectorAll("main :is(h2, h3, h4):is([id^='exercise-'], :has([id^='exercise-']))")) {
        const task = Object.assign(document.createElement("div"), { className: "task" });
        while (heading.nextElementSibling && !heading.nextElementSibling.matches(END)) task.append(heading.nextElementSibling);
        heading.after(task);
    }
})();
