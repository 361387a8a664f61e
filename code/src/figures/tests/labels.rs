//! Labels of values whose types are not those of the course.

use figures::label;

#[test]
fn own_fields_stay_even_if_the_course_has_fields_of_their_names() {
    assert_eq!(label("Edit { op: Add(2), base: 7 }"), "Edit Add(2) 7");
    assert_eq!(label("Alive { incarnation: 3, node: B }"), "Alive 3 B");
    assert_eq!(label("Ack { incarnation: 3, number: 1 }"), "Ack 1 (life 4)");
    assert_eq!(label("Ask { op: OpId { client: 0, number: 5 }, key: 'x' }"), "Ask x");
}

#[test]
fn hand_written_output_is_shown_as_it_is() {
    for text in ["3 of 5", "a, b", "<1|2>", "[1 2 3]", "x -> (y", "12:30", ":-)"] {
        assert_eq!(label(text), text);
    }
    let packet = "First(Data { incarnation: 0, base: 1, number: 2, msg: 3 of 5 })";
    assert_eq!(label(packet), "Data 2: 3 of 5");
}
