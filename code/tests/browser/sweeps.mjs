// The long sweeps, which repeat one test for every lab, lesson, theme, server or input. `.ci/run` runs a sample of each
// and all other tests, and `.ci/run all` also the remainder.

/** The end of the name of a test that only `.ci/run all` runs. */
const MARK = " [sweep]";

/** Returns the name for a test of a sweep. @param {string} name @param {boolean} [isSample] whether it runs at every change */
export const sweep = (name, isSample = false) => (isSample ? name : name + MARK);

/** Returns whether a test is in the part that the variable PART names: `sample`, `sweeps`, or both if it is not set. @param {string} name */
export function isInPart(name) {
    return !process.env.PART || name.endsWith(MARK) === (process.env.PART === "sweeps");
}
