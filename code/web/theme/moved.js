// @ts-check
// Redirects the old addresses of headings, exercises and labs that have moved to another page.
//
// Each of them leaves a link with its old id, in an element of the class "moved":
//
//     <div class="moved">… <a id="exercise-4" href="2.4-fifo-links.md#exercise-4">exercise 4</a> …</div>
//
// The id of a live lab is lab-NAME. An address with a state of the lab, #lab=NAME:…, takes it along.
// The same goes for an editor, with edit-NAME and #edit=NAME&….

(() => {
    const follow = () => {
        const [, kind, lab] = /^#(lab|edit)=([\w-]+)/.exec(location.hash) ?? [];
        const link = document.getElementById(lab ? `${kind}-${lab}` : location.hash.slice(1));
        // Older browsers do not open a fold for an address that points into it.
        const fold = link?.parentElement?.closest("details:not([open], .solution)");
        fold?.setAttribute("open", "");
        if (fold) link?.scrollIntoView();
        if (!(link instanceof HTMLAnchorElement) || !link.closest(".moved")) return;
        location.replace(lab ? link.href.split("#")[0] + location.hash : link.href);
    };
    follow();
    addEventListener("hashchange", follow);
})();
