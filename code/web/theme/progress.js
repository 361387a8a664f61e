// @ts-check
// Tracks the sections read and the exercises solved, marks them in the sidebar, and adds a resume link to the first page. All
// data stays in the browser. After Back or a reload, it returns the reader to their paragraph.

/**
 * @typedef {object} Progress
 * @property {1} version
 * @property {Record<string, number>} read when each page was read: `ch04-broadcast/4.1-logical-time`
 * @property {Record<string, Begun>} begun pages that were not read to their end
 * @property {Record<string, { page: string, at: number }>} solved the exercises by their numbers, or by `page#number` if a number counts only on its page
 * @property {Record<string, Typed>} answers the forms that were filled in, each by its page and its name
 * @property {Record<string, string>} labs the pages of the labs that were seen
 * @property {Record<string, Known>} cards how well the questions of the review are known
 * @property {{ page: string, id: string, title: string, at: number } | null} last where the reader stopped
 * @property {number | null} next when the next review question is due
 */

/** A partly read page: the headings seen, and the milliseconds spent on it. @typedef {{ seen: string[], spent: number }} Begun */

/** The text of each field of a form, and when the last was typed. @typedef {{ texts: string[], at: number }} Typed */

const notebookProgress = (() => {
    const KEY = "notebook-progress";
    /** @returns {Progress} */
    const nothing = () => ({ version: 1, read: {}, begun: {}, solved: {}, answers: {}, labs: {}, cards: {}, last: null, next: null });
    /** The fallback for browsers without storage. */
    let inMemory = nothing();
    let isKept = true;

    /** Reads the current progress, which other tabs may have changed. @returns {Progress} */
    const get = () => {
        if (!isKept) return inMemory;
        try {
            const found = JSON.parse(localStorage.getItem(KEY) ?? "{}");
            // Data from a newer edition of the notebook at the same address must not be overwritten.
            isKept = !(found?.version > 1);
            return isKept ? { ...nothing(), ...(found?.version === 1 && found) } : inMemory;
        } catch (error) {
            // Unparsable data is overwritten. A browser without storage throws a different error.
            isKept = error instanceof SyntaxError;
            return isKept ? nothing() : inMemory;
        }
    };

    /** Updates the progress and its display. @param {(progress: Progress) => void} change */
    const set = (change) => {
        const progress = get();
        change(progress);
        try {
            if (isKept) localStorage.setItem(KEY, JSON.stringify(progress));
        } catch {
            isKept = false;
        }
        if (!isKept) inMemory = progress;
        dispatchEvent(new Event("notebook-progress"));
    };

    const root = new URL(path_to_root || "./", location.href);
    /** Returns the storage key of the page at an address. @param {string} address */
    const pageOf = (address) => {
        const { origin, pathname } = new URL(address);
        const isOurs = origin === root.origin && pathname.startsWith(root.pathname);
        return isOurs ? decodeURIComponent(pathname.slice(root.pathname.length)).replace(/\.html$/, "") : "";
    };

    /**
     * Fills the fields of a form with the reader's answers, and stores whatever is typed into them.
     * @param {string} name unique on this page @param {HTMLInputElement[]} fields
     */
    const keepAnswers = (name, fields) => {
        const key = `${pageOf(location.href)} ${name}`;
        const stored = get().answers[key]?.texts ?? [];
        for (const [index, field] of fields.entries()) {
            field.value = stored[index] ?? "";
            field.addEventListener("input", () => set(({ answers }) => {
                // Another tab may have filled in other fields.
                const texts = fields.map((_, other) => answers[key]?.texts[other] ?? "");
                answers[key] = { texts: texts.with(index, field.value), at: Date.now() };
            }));
        }
    };

    /** Returns the solved challenges by lab. The labs store them themselves. */
    const challenges = () => {
        /** @type {Record<string, string[]>} */
        const met = {};
        try {
            for (const key of Object.keys(localStorage)) {
                // `lab-dragged` is a note of the pictures, and no list of challenges.
                if (!key.startsWith("lab-") || key === "lab-dragged") continue;
                const names = JSON.parse(localStorage.getItem(key) ?? "");
                if (Array.isArray(names) && names.length > 0) met[key.slice("lab-".length)] = names.map(String);
            }
        } catch {
            // The storage is unavailable, or an entry is not JSON.
        }
        return met;
    };

    /** Adds challenges that were met in another browser. @param {Record<string, string[]>} more */
    const meet = (more) => {
        const met = challenges();
        try {
            for (const [lab, names] of Object.entries(more)) {
                localStorage.setItem(`lab-${lab}`, JSON.stringify([...new Set([...(met[lab] ?? []), ...names])]));
            }
        } catch {
            // Without browser storage, the challenges are not saved.
        }
        dispatchEvent(new Event("notebook-progress"));
    };

    /** Returns whether the browser stores the progress. */
    const keeps = () => {
        get();
        return isKept;
    };

    let hasAsked = false;
    /** Asks the browser, once, not to delete the progress by itself. Firefox asks the reader, so this must follow a click. */
    const protect = () => {
        if (hasAsked) return;
        hasAsked = true;
        navigator.storage?.persist?.().catch(() => false);
    };

    /** The key of the time at which the progress was last saved to a file. */
    const SAVED = "notebook-progress-saved";
    const WEEK = 7 * 86_400_000;
    /** Notes that the progress is in a file now. */
    const noteSaved = () => {
        try {
            localStorage.setItem(SAVED, String(Date.now()));
        } catch {
            // Without browser storage, there is no reminder either.
        }
        dispatchEvent(new Event("notebook-progress"));
    };

    /** Returns whether there is progress that no file has, unless one was saved within the last week. */
    const needsSaving = () => {
        if (!keeps()) return false;
        const { read, solved, answers, cards } = get();
        const saved = Number(localStorage.getItem(SAVED));
        const times = [...Object.values(read), ...[...Object.values(solved), ...Object.values(answers)].map(({ at }) => at), ...Object.values(cards).map((known) => Date.parse(known.last_review ?? ""))];
        return Math.abs(Date.now() - saved) > WEEK && times.some((time) => time > saved || saved > Date.now());
    };

    /** The notice for a browser that does not store the progress. */
    const NOT_KEPT = "This browser does not store your progress, so it is forgotten when you leave this page.";
    return { root, pageOf, get, set, keepAnswers, challenges, meet, keeps, nothing, protect, noteSaved, needsSaving, NOT_KEPT };
})();

(() => {
    const { root, pageOf } = notebookProgress;
    const main = document.querySelector("main");
    const page = pageOf(location.href);
    const isStart = ["", "index", "introduction"].includes(page);
    if (!main || page === "print") return;

    /** @param {keyof HTMLElementTagNameMap} tag @param {string} name @param {...(Node | string)} children */
    const element = (tag, name, ...children) => {
        const made = document.createElement(tag);
        made.className = name;
        made.append(...children);
        return made;
    };
    /** @param {number} count @param {string} one @param {string} [more] */
    const counted = (count, one, more = `${one}s`) => `${count} ${count === 1 ? one : more}`;

    /** Returns the links of the sidebar to pages, in their order. @returns {HTMLAnchorElement[]} */
    const links = () => [...document.querySelectorAll(/** @type {"a"} */ ("#mdbook-sidebar .chapter-link-wrapper > a[href]:not(.header-in-summary)"))];

    /** Adds a mark after a link, with `says` as its description. @param {Element} link @param {string} text @param {string} says */
    const mark = (link, text, says) => {
        const old = link.querySelector(".progress-mark");
        if (old?.textContent === text) return;
        old?.remove();
        if (!text) return;
        const made = element("span", "progress-mark", text);
        made.title = says;
        made.setAttribute("role", "img");
        made.setAttribute("aria-label", `(${says})`);
        link.append(made);
    };

    const showMarks = () => {
        const { read, solved, labs, next } = notebookProgress.get();
        const met = notebookProgress.challenges();
        /** @type {HTMLAnchorElement[]} */
        const inTables = isStart ? [...main.querySelectorAll(/** @type {"a"} */ ("td > a[href]"))] : [];
        const isSection = (/** @type {HTMLAnchorElement} */ link) => !link.hash && /^\d+\.\d/.test(link.textContent ?? "");
        for (const link of inTables.filter((link) => link.hash.startsWith("#exercise-"))) {
            const number = link.hash.slice("#exercise-".length);
            // An owner's answer is ticked under its page, and the course's exercise under the number alone.
            const isOwn = link.closest("tr")?.previousElementSibling?.firstElementChild?.textContent === number;
            mark(link, (isOwn ? `${pageOf(link.href)}#${number}` : number) in solved ? "✓" : "", "solved");
        }
        for (const link of [...links(), ...inTables.filter(isSection)]) {
            const to = pageOf(link.href);
            const exercises = Object.values(solved).filter((exercise) => exercise.page === to).length;
            const challenges = Object.keys(met).filter((lab) => labs[lab] === to).flatMap((lab) => met[lab]).length;
            const marks = [
                [to in read, "✓", "read"],
                [exercises > 0, `✎${exercises}`, `${counted(exercises, "exercise")} solved`],
                [challenges > 0, `★${challenges}`, `${counted(challenges, "challenge")} met`],
                [to === "review" && next !== null && next <= Date.now(), "●", "there are questions for you"],
            ].filter(([is]) => is);
            mark(link, marks.map(([, text]) => text).join(" "), marks.map(([, , says]) => says).join(", "));
        }
    };

    /** Creates a checkbox that is bound to the progress. @param {string} text @param {(progress: Progress) => boolean} is @param {(progress: Progress, is: boolean) => void} change */
    const tick = (text, is, change) => {
        const box = document.createElement("input");
        box.type = "checkbox";
        const notice = element("span", "progress-notice");
        notice.setAttribute("role", "status");
        box.addEventListener("change", () => {
            notebookProgress.set((progress) => change(progress, box.checked));
            notebookProgress.protect();
            notice.textContent = notebookProgress.keeps() ? "" : ` ${notebookProgress.NOT_KEPT}`;
        });
        const show = () => { box.checked = is(notebookProgress.get()); };
        addEventListener("notebook-progress", show);
        show();
        return element("p", "progress-tick", element("label", "", box, ` ${text}`), notice);
    };

    /** The summaries and the problems, which have no questions and do not count as sections. */
    const FOR_REVISION = /^ch\d\d-[^/]*\/summary$|^practice\/(craft$|\d-)/;

    /** @param {Progress} progress @param {boolean} is */
    const setRead = (progress, is) => {
        if (!is) delete progress.read[page];
        else if (!(page in progress.read)) {
            progress.read[page] = Date.now();
            delete progress.begun[page];
            // The page's questions have not been asked yet, so they are due now.
            progress.next = 0;
        }
    };

    /** Returns the headings of this page that are not folded away. @returns {HTMLElement[]} */
    const headings = () => [...main.querySelectorAll(/** @type {"h2"} */ ("h2[id], h3[id]"))].filter((heading) => !heading.closest("details, .only-lectures .beyond-folded"));

    /** Marks the section as read once all headings down to the questions have been visible and enough time has passed. */
    const watchReading = () => {
        const questions = document.getElementById("check-yourself");
        const { read, begun } = notebookProgress.get();
        if (!questions || page in read) return;
        let { seen, spent } = begun[page] ?? { seen: [], spent: 0 };
        // A reader may skip what is beyond the course.
        const sections = headings().filter((heading) => heading.matches("h2:not(.beyond)") && !(questions.compareDocumentPosition(heading) & Node.DOCUMENT_POSITION_FOLLOWING));
        const text = [...main.querySelectorAll("p, li")].filter((part) => !part.closest("details, .only-lectures .beyond-folded")).map((part) => part.textContent).join(" ");
        // People read about 250 words a minute. At four times this speed, a reader has only scrolled through.
        const needed = text.split(/\s+/).length * 60_000 / 1000;
        let since = Date.now();
        let isShown = !document.hidden;
        let timer = 0;
        const look = () => {
            const now = Date.now();
            if (isShown) spent += Math.max(0, now - since);
            since = now;
            isShown = !document.hidden;
            clearTimeout(timer);
            if (sections.some(({ id }) => !seen.includes(id))) return;
            if (spent < needed) {
                if (isShown) timer = setTimeout(look, needed - spent);
                return;
            }
            observer.disconnect();
            document.removeEventListener("visibilitychange", look);
            notebookProgress.set((progress) => setRead(progress, true));
        };
        const observer = new IntersectionObserver((entries) => {
            const shown = entries.filter(({ isIntersecting }) => isIntersecting).map(({ target }) => target.id);
            seen = [...new Set([...seen, ...shown])];
            look();
        });
        sections.forEach((heading) => observer.observe(heading));
        document.addEventListener("visibilitychange", look);
        // The rest may be read on another day.
        addEventListener("pagehide", () => {
            look();
            notebookProgress.set(({ read, begun }) => { if (!(page in read)) begun[page] = { seen, spent }; });
        });
    };

    /** Adds a checkbox below each exercise to mark it as solved. */
    const addExercises = () => {
        for (const anchor of main.querySelectorAll("[id^='exercise-']")) {
            const heading = anchor.closest("h1, h2, h3, h4, h5, h6");
            const number = String(Number(heading?.textContent?.match(/^\s*exercise\s+(\d+)/i)?.[1]));
            if (!heading || anchor.id !== `exercise-${number}`) continue;
            const isEnd = (/** @type {Element} */ it) => it.matches(".own-page, #check-yourself") || (/^H\d$/.test(it.tagName) && it.tagName <= heading.tagName);
            const parts = [heading];
            for (let next = heading.nextElementSibling; next && !isEnd(next); next = next.nextElementSibling) parts.push(next);
            const end = parts.findLast((part) => part.matches("details.hint, details.solution")) ?? parts.at(-1);
            const key = heading.querySelector(".own-number") ? `${page}#${number}` : number;
            end?.after(tick(`I have solved exercise ${number}.`, ({ solved }) => key in solved, ({ solved }, is) => {
                if (is) solved[key] = { page, at: Date.now() };
                else delete solved[key];
            }));
        }
    };

    /** Records where the reader stopped. */
    const noteStop = () => {
        const above = headings().filter((heading) => heading.getBoundingClientRect().top < innerHeight / 2).at(-1);
        // Looking at the top of a page does not count as reading.
        if (!above) return;
        notebookProgress.set((progress) => {
            progress.last = { page, id: above.id, title: above.textContent?.trim() ?? "", at: Date.now() };
        });
    };

    const lesson = () => {
        addExercises();
        const last = [...main.querySelectorAll("details.check")].filter((question) => !question.parentElement?.closest("details")).at(-1);
        const text = `I have read this section.${main.querySelector("details.check") ? " (The review then asks its questions.)" : ""}`;
        (last ?? main.querySelector(".own-page"))?.after(tick(text, ({ read }) => page in read, setRead));
        watchReading();
        const labs = [...main.querySelectorAll(/** @type {"div"} */ ("[data-lab]"))].map(({ dataset }) => dataset.lab ?? "");
        if (labs.some((lab) => notebookProgress.get().labs[lab] !== page)) {
            notebookProgress.set((progress) => labs.forEach((lab) => { progress.labs[lab] = page; }));
        }
        addEventListener("pagehide", noteStop);
        document.addEventListener("visibilitychange", () => document.hidden && noteStop());
    };

    /** The box with the resume link on the first page. */
    const start = element("div", "progress-start");
    const showStart = () => {
        const { read, solved, last, next } = notebookProgress.get();
        // The table of the sections also has the pages that the notebook's owner has added.
        const table = [...main.querySelectorAll("table")].find((table) => table.rows[0]?.cells[1]?.textContent === "Section");
        const sections = [...table?.querySelectorAll("a") ?? []].map((link) => pageOf(link.href));
        const isLesson = (/** @type {string} */ path) => (/^ch\d\d-/.test(path) || sections.includes(path)) && !FOR_REVISION.test(path);
        const isShown = (/** @type {HTMLAnchorElement} */ link) => !link.closest(".only-lectures .beyond-folded") || pageOf(link.href) === last?.page;
        const lessons = links().filter((link) => isLesson(pageOf(link.href)) && isShown(link));
        const challenges = Object.values(notebookProgress.challenges()).flat().length;
        const exercises = Object.keys(solved).length;
        const parts = [];
        // An owner may have dropped the review.
        const hasReview = document.querySelector(".sidebar a[href$='review.html']") !== null;
        const at = last ? lessons.findIndex((link) => pageOf(link.href) === last.page) : -1;
        if (last && at >= 0) {
            // A reader who has reached the questions of a section continues with the next one.
            const isDone = last.page in read && /^(check-yourself|further-reading)$/.test(last.id) && at + 1 < lessons.length;
            const link = document.createElement("a");
            const to = lessons[isDone ? at + 1 : at];
            link.href = isDone ? to.href : `${to.href}#${last.id}`;
            const name = /** @type {Element} */ (to.cloneNode(true));
            name.querySelector(".progress-mark")?.remove();
            const title = name.textContent?.trim() ?? "";
            link.textContent = isDone || title.endsWith(last.title) ? title : `${title}: ${last.title}`;
            parts.push(element("p", "", "Go on where you stopped: ", link));
        }
        const done = lessons.filter((link) => pageOf(link.href) in read).length;
        if (done + exercises + challenges > 0) {
            const counts = [`${done} of ${counted(lessons.length, "section")} read`];
            if (exercises > 0) counts.push(`${counted(exercises, "exercise")} solved`);
            if (challenges > 0) counts.push(`${counted(challenges, "challenge")} of the live labs met`);
            const review = document.createElement("a");
            review.href = new URL("review.html", root).href;
            review.textContent = next !== null && next <= Date.now() ? "The review has questions for you." : "Review";
            parts.push(element("p", "", `${counts.join(", ")}. `, hasReview ? review : ""));
        }
        if (hasReview && notebookProgress.needsSaving()) {
            const save = document.createElement("a");
            save.href = new URL("review.html", root).href;
            save.textContent = "Save your progress to a file";
            parts.push(element("p", "", save, ", because browsers may delete it."));
        }
        start.replaceChildren(...parts);
        start.hidden = parts.length === 0;
    };

    if ((/^ch\d\d-/.test(page) && !FOR_REVISION.test(page)) || main.querySelector(".own-page, details.check")) lesson();
    if (isStart) {
        main.querySelector("h1")?.after(start);
        for (const event of ["notebook-progress", "notebook-lectures", "DOMContentLoaded"]) addEventListener(event, showStart);
        showStart();
    }
    addEventListener("notebook-progress", showMarks);
    // Another tab has changed the progress.
    addEventListener("storage", () => dispatchEvent(new Event("notebook-progress")));
    showMarks();
})();

/**
 * Returns the reader to their paragraph after Back or a reload. A browser restores only a distance
 * from the top, which is wrong once folds have closed and labs have become pictures again.
 * A script that scrolls to what the address names must first ask `hasReturned`.
 */
const notebookReturn = (() => {
    /**
     * The open folds, and the parts in the window with the positions of their tops, all by name.
     * @typedef {{ folds: string[], tops: [string, number][] }} Left
     */
    const PARTS = "main :is(h1, h2, h3, h4, h5, h6, p, li, tr, summary, .lab, .beyond-toggle):not(.lab *)";
    /** The number of letters by which a part without an id is recognised. */
    const NAME_LENGTH = 60;
    /** Where the reader left this entry of the history, if they have returned to it. @type {Left | null} */
    let left = null;
    /** Returns a part, and where its top belongs. @typedef {() => { part: Element, top: number } | undefined} Locate */
    /** What is held in its place, and the page's offset meanwhile. @type {{ locate: Locate, offset: number } | undefined} */
    let held;

    // Some browsers do not name the entries of the history, so the address must do.
    const key = () => `notebook-left ${window.navigation?.currentEntry?.key ?? location.href}`;
    const topOf = (/** @type {Element} */ part) => part.getBoundingClientRect().top;

    /** Returns the parts of the page by name. Their positions would not do, because scripts add parts at any time. */
    const named = () => {
        /** @type {Map<string, Element>} */
        const parts = new Map();
        /** @type {Map<string, number>} */
        const counts = new Map();
        for (const part of document.querySelectorAll(PARTS)) {
            const text = part.id || part.textContent.slice(0, NAME_LENGTH);
            const count = (counts.get(text) ?? 0) + 1;
            counts.set(text, count);
            parts.set(`${count} ${text}`, part);
        }
        return parts;
    };

    const save = () => {
        const shown = [...named()].filter(([, part]) => part.checkVisibility());
        const folds = shown.filter(([, part]) => part.matches("details[open] > summary, [aria-expanded=true]")).map(([name]) => name);
        const tops = shown.map(([name, part]) => /** @type {[string, number]} */ ([name, topOf(part)]));
        // A long listing may fill the window, so the last part above it is the fallback.
        const above = tops.filter(([, top]) => top < 0).slice(-1);
        const inWindow = tops.filter(([, top]) => top >= 0 && top < innerHeight);
        try {
            sessionStorage.setItem(key(), JSON.stringify({ folds, tops: [...inWindow, ...above] }));
        } catch {
            // Without storage, the browser restores what it can.
        }
    };

    /** @returns {Left | null} */
    const saved = () => {
        try {
            return JSON.parse(sessionStorage.getItem(key()) ?? "null");
        } catch {
            return null;
        }
    };

    /** Finds the first part that the reader saw, and that the page has by now. @type {Locate} */
    const paragraph = () => {
        const parts = named();
        for (const [name, top] of left?.tops ?? []) {
            const part = parts.get(name);
            if (part?.checkVisibility()) return { part, top };
        }
        return undefined;
    };

    /** Holds a part in its place until the reader acts, because labs, editors and fonts come late. @param {Locate} locate */
    const hold = (locate) => {
        const place = locate();
        if (!place) return;
        // Without the browser's own corrections, any other offset is the reader's doing.
        document.documentElement.style.overflowAnchor = "none";
        scrollBy({ top: topOf(place.part) - place.top, behavior: "instant" });
        held = { locate, offset: scrollY };
    };
    const isHolding = () => {
        if (!held) return false;
        // A page that shrinks may no longer reach the offset.
        const end = document.documentElement.scrollHeight - document.documentElement.clientHeight;
        return Math.abs(scrollY - Math.min(held.offset, end)) < 1;
    };
    const release = () => {
        held = undefined;
        document.documentElement.style.overflowAnchor = "";
    };
    new ResizeObserver(() => held && isHolding() && hold(held.locate)).observe(document.body);
    addEventListener("scroll", () => held && !isHolding() && release());
    for (const kind of ["pointerdown", "keydown"]) addEventListener(kind, release, { capture: true });

    const restore = () => {
        const parts = named();
        for (const fold of left?.folds.flatMap((name) => parts.get(name) ?? []) ?? []) {
            if (fold.matches("summary")) fold.parentElement?.setAttribute("open", "");
            // lectures.js unfolds what is beyond the course.
            if (fold instanceof HTMLButtonElement && fold.ariaExpanded === "false") fold.click();
            else fold.dispatchEvent(new Event("notebook-reveal", { bubbles: true }));
        }
        hold(paragraph);
    };

    /** @param {Left | null} place */
    const returnTo = (place) => {
        left = place;
        release();
        if (left) restore();
    };

    const [arrival] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
    if (arrival?.type === "reload" || arrival?.type === "back_forward") left = saved();
    if (left) {
        // By then, lectures.js has added its buttons. Some forms add their folds later.
        document.addEventListener("DOMContentLoaded", restore);
        addEventListener("load", () => (isHolding() || history.scrollRestoration === "auto") && restore());
    }
    // The browser may keep the whole page for Back, but not its offset.
    addEventListener("pageshow", ({ persisted }) => persisted && returnTo(saved()));
    try {
        // The browser would scroll to its own offset, and must be told so before the page is left.
        if (sessionStorage && window.navigation?.currentEntry) history.scrollRestoration = "manual";
    } catch {
        // As in `save`.
    }
    addEventListener("pagehide", save);
    // A phone may discard a hidden page without another event.
    document.addEventListener("visibilitychange", () => document.hidden && save());

    // Links and Back within the page change only the address.
    let isGoingBack = false;
    window.navigation?.addEventListener("navigate", ({ navigationType }) => {
        if (navigationType === "replace") return;
        isGoingBack = navigationType === "traverse";
        save();
    });
    addEventListener("hashchange", () => {
        returnTo(isGoingBack ? saved() : null);
        isGoingBack = false;
    });

    return { hasReturned: () => left !== null, hold, isHolding };
})();
