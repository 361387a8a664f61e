//! The model checker finds the mutants of the FIFO link. The tests of `model_checker` explore the original.

use distsys::layer::Layer;
use distsys::layer::names::{A, B};
use distsys::link::Retransmit;
use distsys::service::SendTo;
use distsys::spec::{fifo_link, reliable_link};
use model_checker::Explored;

/// Returns the length of the shortest run with two messages in which the mutant `$mutant` of the FIFO link breaks the
/// property, after the simulator has confirmed the run.
macro_rules! shortest_of_mutant {
    ($mutant:ident, $property:literal) => {{
        let system = || {
            let fifo = zoo::broken::$mutant::Fifo::new(2).over(Retransmit::new(2).with_window(2));
            Explored::new(vec![fifo; 2])
                .asking(A, SendTo { to: B, msg: 'x' })
                .asking(A, SendTo { to: B, msg: 'y' })
                .always("order", |_, now| fifo_link::order(&now.seen).is_ok())
                .always("delivery", |all, now| all.ends_with(now, reliable_link::delivery))
        };
        let run = system().shortest($property).expect("the checker finds a run that breaks it");
        system().replay(&run).expect("the simulator does the same");
        run.len()
    }};
}

#[test]
fn recorded_mutants_of_the_fifo_link_die_in_the_exhaustive_search() {
    assert_eq!(shortest_of_mutant!(fifo_higher_number, "order"), 3);
    assert_eq!(shortest_of_mutant!(fifo_on_arrival, "order"), 3);
    assert_eq!(shortest_of_mutant!(fifo_early_dropped, "delivery"), 3);
    assert_eq!(shortest_of_mutant!(fifo_if_for_while, "delivery"), 3);
}
