// The long sweeps, which repeat one test for every lab, lesson or theme. `.ci/run browser` runs a sample of each and all
// other tests, and `.ci/run sweeps` the remainder.

/** The names of each sweep's tests, and those of its sample. @type {[RegExp, RegExp?][]} */
const SWEEPS = [
    [/the three things that a visitor tries first/, /^(fifo-link|raft):/],
    [/legible and true to its trace at every moment/, /^fifo-link: .* 1280 |^raft: .* 390 /],
    [/no packet crosses a drawn cut/, /^(causal-broadcast|raft):/],
    [/all abilities, one after the other/, /^(fifo-link|raft):/],
    [/everybody can use its labs/, /6\.2-raft/],
    [/picture and sentence answer the reader/, / 390 /],
    [/opens without errors, and all can read it|all can read the front page and the manual/, /\((light|navy)\)/],
    [/Tab leads through/, /5\.2-quorums/],
    [/^review: fresh-/, /fresh-lamport/],
    [/has short lines, large labels/, /4\.1-logical-time|6\.2-raft /],
    [/^an owner's site /, / with folded chapters/],
    [/^editor: every listing/, /6\.2-five-bugs/],
    [/^editor: all can use/, /\(navy\)/],
    [/^no figure of a lesson scrolls/],
];

/** Returns whether a test is in the part that the variable PART names: `sample`, `sweeps`, or both if it is not set. @param {string} name */
export function isInPart(name) {
    const isSweep = SWEEPS.some(([sweep, sample]) => sweep.test(name) && !sample?.test(name));
    return !process.env.PART || isSweep === (process.env.PART === "sweeps");
}
