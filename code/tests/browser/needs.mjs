// What happens to tests whose tool is missing.

/**
 * Says that tests are skipped, or ends the run as failed if DISTSYS_NO_SKIPS is set.
 * @param {string} what @param {string} why
 */
export function skip(what, why) {
    if (!process.env.DISTSYS_NO_SKIPS) return console.log(`skipped: ${what}: ${why}`);
    console.log(`FAILED  ${what}: ${why}`);
    process.exit(1);
}
