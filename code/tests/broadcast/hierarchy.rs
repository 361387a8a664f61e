//! Figures of 4.2: the layers, and the hierarchy, which is drawn from the implications that the compiler enforces.

use distsys::draw::figure::framed;
use distsys::draw::hierarchy;
use tests::golden;

#[test]
fn the_four_operations_are_drawn_between_their_layers() {
    let mut svg = "<svg class=\"run-svg\" width=\"340\" height=\"190\" viewBox=\"0 0 340 190\" role=\"img\" \
                   aria-label=\"Two nodes, each with an application above a broadcast protocol, and a network below both\">\n"
        .to_string();
    for (x, y, width, text) in [
        (5, 5, 150, "application at A"),
        (185, 5, 150, "application at B"),
        (5, 80, 150, "broadcast protocol"),
        (185, 80, 150, "broadcast protocol"),
        (5, 155, 330, "network"),
    ] {
        svg += &format!(
            "<path class=\"run-note\" d=\"M{x} {y}h{width}v30h-{width}Z\"/><text x=\"{}\" y=\"{}\">{text}</text>\n",
            x + width / 2,
            y + 20
        );
    }
    let arrows = [
        (50, 35, 80, "broadcast"),
        (50, 110, 155, "send"),
        (230, 155, 110, "receive"),
        (230, 80, 35, "deliver"),
    ];
    for (x, from, to, text) in arrows {
        let back = if from < to { -9 } else { 9 };
        svg += &format!(
            "<g class=\"run-arrow\"><path class=\"run-way\" d=\"M{x} {from}V{to}\"/><path class=\"run-head\" d=\"M{x} {to}l-4 {back}h8Z\"/></g>\
             <text class=\"run-start run-packet\" x=\"{}\" y=\"{}\">{text}</text>\n",
            x + 10,
            (from + to) / 2 + 4
        );
    }
    let caption = "A message on its way from A to B. Applications broadcast and deliver, whereas the protocol sends and \
                   receives. Between receiving and delivering, the message may wait in a buffer.";
    golden::check("broadcast-layers.html", &framed("broadcast-layers", &(svg + "</svg>"), caption));
}

#[test]
fn the_picture_of_the_hierarchy_is_of_what_the_compiler_enforces() {
    let services = distsys::service::hierarchy();
    let caption = "Each arrow leads from a service to a weaker one, which it implies. For example, every causal broadcast is \
                   also a FIFO broadcast. The arrow from FIFO-total order to causal order holds if no node crashes, or if no \
                   node skips a message (the prefix property).";
    let figure = hierarchy::figure("broadcast-hierarchy", caption, &services, "Broadcast");
    golden::check("broadcast-hierarchy.html", &figure);
    for arrow in [
        "reliable implies best effort",
        "FIFO implies reliable",
        "causal implies FIFO",
        "total order implies reliable",
        "FIFO-total order implies causal",
        "FIFO-total order implies total order",
    ] {
        assert!(figure.contains(arrow), "{arrow}");
    }
    assert_eq!(figure.matches("implies ").count(), 6, "six arrows");
}
