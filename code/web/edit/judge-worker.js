// A worker of page-judge.js. Its first message is the judge's module.
/* global JudgeInstance */

(() => {
    /** @type {any} */ (self).importScripts("judge-instance.js");

    /** @type {WebAssembly.Module} */
    let judge;
    /** @type {JudgeInstance} */
    let instance;
    const tell = (/** @type {VerdictProgress | undefined} */ progress) => progress && postMessage({ news: ["judging", progress] });

    /** @type {Record<string, (...given: any[]) => unknown>} */
    const methods = {
        assemble: (text) => JudgeInstance.assemble(judge, text),
        load(guest, placements) {
            instance = Object.assign(JudgeInstance.start({ judge, guest, placements }), { onOrder: tell });
            return true;
        },
        plan: (planned) => instance.result({ Plan: planned }),
        play: (index) => instance.result({ Play: index }),
        judge(/** @type {{ answer: string }[]} */ played) {
            const verdict = instance.result({ Judge: played.map(({ answer }) => answer) });
            tell(instance.progress());
            return verdict;
        },
    };

    onmessage = ({ data }) => {
        if (!data.question) return void (judge = data);
        const [method, ...given] = data.question;
        try {
            postMessage({ reply: { ok: methods[method](...given) } });
        } catch (error) {
            postMessage({ reply: { error: error instanceof Error ? error.message : String(error) } });
        }
    };
})();
