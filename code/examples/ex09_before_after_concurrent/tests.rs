// The tests of this folder's answer.

use super::*;

#[test]
fn each_case_occurs_and_excludes_the_others() {
    let before = happens_before(EVENTS);
    assert_eq!(cases(&before, 0, 5), ["→"]);
    assert_eq!(cases(&before, 5, 0), ["←"]);
    assert_eq!(cases(&before, 0, 3), ["||"]);
}

#[test]
fn concurrency_is_not_transitive() {
    let before = happens_before(EVENTS);
    assert_eq!(
        [(0, 3), (3, 1), (0, 1)].map(|(a, b)| cases(&before, a, b)),
        [["||"], ["||"], ["→"]]
    );
}
