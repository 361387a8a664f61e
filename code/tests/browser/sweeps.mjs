// The long sweeps, which repeat one test for every lab, lesson, theme, server or input. Every change
// runs a sample of each and all other tests. With DISTSYS_FULL=1, the remainder runs too.

/** The end of the name of a test that needs DISTSYS_FULL. */
const MARK = " [sweep]";

/** Returns the name for a test of a sweep. @param {string} name @param {boolean} [isSample] whether it runs at every change */
export const sweep = (name, isSample = false) => (isSample ? name : name + MARK);

/** Returns whether a test belongs to the tier of this run. @param {string} name */
export const isInTier = (name) => Boolean(process.env.DISTSYS_FULL) || !name.endsWith(MARK);
