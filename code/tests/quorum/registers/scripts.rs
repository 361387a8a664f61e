//! Scripts for the three quorum registers: crashes and repeated requests, which few random runs reveal.

use distsys::layer::names::{A, B, C};
use distsys::layer::*;
use distsys::quorum::{Abd, AbdMultiWriter, Quorum};
use distsys::service::{Invoke, OpId, RegisterOp, RegisterResult, Registers};
use distsys::sim::{Fault, Script, What, WorldOf};
use tests::golden;

type World = WorldOf<Registers<u64>>;

const PATIENCE: Time = 100 * MILLIS;

/// Returns a world of three replicas on a calm network for each register, the one for many writers last.
fn worlds() -> [World; 3] {
    let worlds = [
        World::new(0, vec![Quorum::new([A, B, C], PATIENCE); 3]),
        World::new(0, vec![Abd::new([A, B, C], PATIENCE); 3]),
        World::new(0, vec![AbdMultiWriter::new([A, B, C], PATIENCE); 3]),
    ];
    worlds.map(|world| world.with_script(Script::calm()))
}

/// Lets A begin an operation in this second.
fn ask(world: &mut World, second: u64, call: RegisterOp<u64>) {
    world.request_at(
        second * SECONDS,
        A,
        Invoke { op: OpId { client: second as u32, number: 0 }, call },
    );
}

/// Crashes all nodes in this second, and lets them recover.
fn restart(world: &mut World, second: u64) {
    for node in [A, B, C] {
        world.fault_at(second * SECONDS, Fault::Crash(node));
        world.fault_at(second * SECONDS + MILLIS, Fault::Recover(node));
    }
}

/// Returns the packets of this kind that A has sent to a node, as text.
fn sent(world: &World, to: NodeId, kind: &str) -> Vec<String> {
    let packets = world.trace().text().records.into_iter().filter_map(|record| match record.what {
        What::Send { id, packet } if (id.from, id.to) == (A, to) => Some(packet),
        _ => None,
    });
    packets.filter(|packet| packet.starts_with(kind)).collect()
}

#[test]
fn values_and_counters_survive_a_crash_of_all_nodes() {
    use RegisterResult::{Done, Got};
    for mut world in worlds() {
        ask(&mut world, 1, RegisterOp::Set('x', 1));
        restart(&mut world, 2);
        ask(&mut world, 3, RegisterOp::Set('x', 2));
        restart(&mut world, 4);
        ask(&mut world, 5, RegisterOp::Get('x'));
        world.run().unwrap();
        let results = world.trace().records.into_iter().filter_map(|record| match record.what {
            What::Deliver { indication } => Some(indication.result),
            _ => None,
        });
        assert_eq!(results.collect::<Vec<_>>(), [Done, Done, Got(Some(2))]);
    }
}

#[test]
fn one_of_many_writers_uses_no_number_twice_even_if_no_replica_reports_it() {
    let [.., mut world] = worlds();
    ask(&mut world, 1, RegisterOp::Set('x', 1));
    restart(&mut world, 2);
    ask(&mut world, 3, RegisterOp::Set('y', 2));
    world.run().unwrap();
    let sets = sent(&world, B, "Set");
    assert!(sets[0].contains("Timestamp(1, 0)") && sets[1].contains("Timestamp(2, 0)"), "{sets:?}");
}

#[test]
fn a_get_asks_again_only_the_replicas_that_have_not_answered() {
    for mut world in worlds() {
        world.fault_at(MILLIS, Fault::Crash(B));
        world.fault_at(MILLIS, Fault::Crash(C));
        ask(&mut world, 1, RegisterOp::Get('x'));
        world.run_until(SECONDS + 5 * PATIENCE / 2).unwrap();
        golden::pin([A, B].map(|to| sent(&world, to, "Get").len()), [1, 3]);
        assert!(sent(&world, B, "Get").len() > 1, "B is asked again");
    }
}
