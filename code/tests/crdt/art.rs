//! The example of the lesson on text: A and B edit "art" at the same time.

use distsys::broadcast::Causal;
use distsys::crdt::Text;
use distsys::draw::Style;
use distsys::draw::annotations::{Annotations, Events};
use distsys::layer::{Layer, MILLIS};
use distsys::lectures::arrivals;
use distsys::lectures::shared_data::{ByIndex, Sequenced, Unfailing, shared_label};
use distsys::node::names::{A, B};
use distsys::service::{Edit, SharedText};
use distsys::sim::printed::Printed;
use distsys::sim::{Network, Node, What, World};
use distsys::transform::{Operation, ServerOrder, transform};
use tests::golden;

/// Draws the run of two such nodes with the annotations of `annotate`, and returns their final texts.
fn draw(
    name: &str,
    caption: &str,
    node: impl Node<Implements = SharedText>,
    annotate: impl Fn(&Events) -> Annotations,
) -> [String; 2] {
    let script = arrivals(&[
        (A, A, 1, Some(10)),
        (A, B, 1, Some(40)),
        (B, A, 1, Some(43)),
        (B, B, 1, Some(43)),
    ]);
    let mut world = World::new(0, vec![node; 2]).with_network(Network::calm()).with_script(script);
    world.request_at(10 * MILLIS, A, Edit::Insert { index: 0, value: 'c' });
    world.request_at(13 * MILLIS, B, Edit::Insert { index: 3, value: 's' });
    world.run().unwrap();
    let style = Style { label: shared_label, width: 34, ..Style::default() };
    let trace = world.trace().text();
    golden::check_figure(name, caption, &trace, &style, &annotate(&Events::of(&trace)));

    let mut texts = [String::new(), String::new()];
    for record in world.trace().records {
        if let What::Deliver { indication } = record.what {
            texts[record.node.0 as usize] = indication.text;
        }
    }
    texts
}

/// Shows the state with which both nodes start.
fn starting_with(run: &Events, state: &str) -> Annotations {
    Annotations::new().record(&run.at(A).nth(0), state).record(&run.at(B).nth(0), state)
}

#[test]
fn recorded_plain_indexes_diverge() {
    let caption = "When B's edit reaches A, index 3 is no longer the end of the text.";
    let node = ByIndex::holding("art").over(Unfailing::new(2));
    let annotate =
        |run: &Events| starting_with(run, "\"art\"").wrong(&run.at(A).deliveries().last());
    assert_eq!(draw("art-by-index", caption, node, annotate), ["carst", "carts"]);
}

#[test]
fn recorded_transformation_converges() {
    let caption = "A moves the incoming s from index 3 to 4, so both nodes end up with \"carts\".";
    let node = ServerOrder::holding(2, "art").over(Sequenced);
    let (c, s) = (Operation::Insert(0, 'c', A), Operation::Insert(3, 's', B));
    let transformed = |incoming, own| match transform(incoming, own) {
        Operation::Insert(index, value, _) => format!("T gives: insert {value} at {index}"),
        other => panic!("{other:?}"),
    };
    assert_eq!(transformed(s, c), "T gives: insert s at 4");
    let annotate = |run: &Events| {
        starting_with(run, "\"art\"")
            .omit(&run.on_link(A, A))
            .omit(&run.on_link(B, B))
            .instant(&run.on_link(B, A).receipts(), &transformed(s, c))
            .instant(&run.on_link(A, B).receipts(), &transformed(c, s))
    };
    assert_eq!(draw("art-transformed", caption, node, annotate), ["carts"; 2]);
}

#[test]
fn recorded_positions_converge() {
    let caption = "The messages carry positions, which mean the same on both nodes, so neither edit has to be adjusted.";
    let node = Text::holding("art").over(Causal::new(2).over(Unfailing::new(2)));
    let letters = node.upper.chars().filter(|(_, value)| value.is_alphabetic());
    let placed: Vec<_> =
        letters.map(|(position, value)| format!("{value} {}", position[0].0)).collect();
    let annotate = |run: &Events| {
        let inserted = |node| {
            let packet = Printed::parse(run.at(node).sends().value().unwrap()).unwrap();
            let number = packet.first(&|part: &Printed| part.text().starts_with("0."));
            let letter = packet.first(&|part: &Printed| part.text().starts_with('\''));
            format!("{} {}", letter.unwrap().text().trim_matches('\''), number.unwrap().text())
        };
        let before = placed.join(", ");
        let after = format!("{}, {before}, {}", inserted(A), inserted(B));
        assert_eq!(after, "c 0.25, a 0.5, r 0.75, t 0.875, s 0.9375");
        starting_with(run, &before)
            .record(&run.at(A).receipts(), &after)
            .record(&run.at(B).receipts(), &after)
    };
    assert_eq!(draw("art-positions", caption, node, annotate), ["carts"; 2]);
}
