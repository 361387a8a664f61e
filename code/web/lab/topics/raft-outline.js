// The known run of "Early commit" in a few sentences. Told vote by vote, its four elections would hide the bug.
/* exported labRaftOutline */

/** Returns the remarks on that run up to the fourth election, with or without the bug, or nothing for any other run. @param {LabRun} run */
function labRaftOutline({ subject, events, view: { state } }) {
    const BUG = "raft-commits-old-terms";
    /** The milliseconds of the run's faults, by which it is recognised. */
    const FAULTS = "515,560,600,900,1025,1025,1045,1060,1480,2055,2055";
    const { faults, fates = {} } = /** @type {{ script?: { faults?: [number, unknown][], fates?: object } }} */ (state.run).script ?? {};
    const isEdited = state.hand || state.interventions?.length || Object.keys(fates).length > 0;
    if (state.run.subject !== BUG || isEdited || faults?.map(([at]) => at / 1e6).join() !== FAULTS) return undefined;
    /** @type {[number, string, Remark["tone"]?][]} */
    const steps = [
        [530, "A leads term 1 and appends a1. Its links to C, D and E have failed, so only B gets a copy.", "wait"],
        [1030, "A has crashed and restarted. E wins term 2 and appends e1, but is cut off before any node gets a copy.", "wait"],
        [1450, "A wins term 3 and copies its old entry a1 to C and D, so a majority now has a1."],
        subject === BUG ? [1460, "A commits a1 too early: a1 is from term 1, so E’s log, which ends in term 2, can still win an election.", "harm"]
            : [1460, "A does not commit a1, because no entry from its own term 3 is on a majority yet.", "wait"],
        [2055, "A has crashed again, and E is reconnected."],
        [2080, "B, C and D vote for E, because E’s log ends in term 2, and theirs end in the older term 1."],
        subject === BUG ? [2090, "E wins term 4 without the committed entry a1, so it can overwrite a message that was already delivered.", "harm"]
            : [2090, "E becomes the leader of term 4 without a1, which does no harm, because a1 was never committed.", "good"],
    ];
    const remarks = steps.map(([millis, says, tone]) => ({ record: events.findIndex(({ at }) => at === millis * 1e6), says, tone }));
    return { remarks: remarks.filter(({ record }) => record >= 0), until: 2090e6 };
}
