use distsys::scenarios;
use distsys::sim::marks;
use tests::hunts::Trial;

tests::trials! {
    quorums: Trial {
        scenarios: scenarios::quorums::scenarios,
        seeds: (10, 250),
        marks: &[
            marks::LOST,
            marks::DUPLICATE,
            marks::OVERTAKEN,
            marks::CUT,
            marks::CRASH,
            marks::CRASH_WITHIN,
            marks::RECOVERY,
            marks::LOST_AT_DEAD,
            marks::PAUSE,
        ],
        ..Trial::USUAL
    };
    registers: Trial {
        scenarios: || {
            scenarios::registers::scenarios()
                .into_iter()
                .filter(|it| it.name.starts_with("abd"))
                .collect()
        },
        seeds: (15, 500),
        marks: &[marks::OVERTAKEN, marks::PAUSE],
        ..Trial::USUAL
    };
}
