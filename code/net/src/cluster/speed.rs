//! Throughput of a cluster, with and without fsync, with one client and with many, compared to the
//! simulator.
//!
//! `net/measured/speed.md`, which a page shows, is the output of `cargo book cluster raft --speed`.

use super::algorithms::raft;
use super::client::Client;
use super::options::Options;
use super::view::{facts, leader};
use contract::facts::Fact;
use contract::layer::*;
use contract::service::{Invoke, OpId};
use histories::formats::{Datum, Kind};
use histories::history::objects::MapCall;
use simulator::World;
use std::net::SocketAddr;
use std::path::Path;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering::Relaxed};
use std::time::{Duration, Instant};

/// Number of concurrent clients in the second of the two measurements.
pub const MANY: u32 = 64;
/// Duration of each measurement.
const TIME: Duration = Duration::from_secs(3);

/// Throughput in operations per second.
#[derive(Clone, Copy, Debug)]
pub struct Speed {
    /// With one client.
    pub one: f64,
    /// With [`MANY`].
    pub many: f64,
}

/// Measures all configurations and prints a table.
pub fn report(program: &Path, options: &Options) -> Result<(), String> {
    println!("| operations a second | 1 client | {MANY} clients |");
    println!("| --- | --: | --: |");
    let row = |name, Speed { one, many }| println!("| {name} | {one:.0} | {many:.0} |");
    row("on disk before anything is said (fsync)", measure(program, options, true, TIME)?);
    row("with the operating system only", measure(program, options, false, TIME)?);
    row("in the simulator", Speed { one: simulated(1)?, many: simulated(MANY)? });
    Ok(())
}

/// Starts a cluster and measures it for `time` with one client, then for `time` with many.
pub fn measure(
    program: &Path,
    options: &Options,
    sync: bool,
    time: Duration,
) -> Result<Speed, String> {
    let mut options = options.clone();
    options.disk.sync = sync;
    options.folder =
        options.folder.map(|folder| folder.join(if sync { "sync" } else { "no-sync" }));
    let (cluster, folder) = super::start(program.to_path_buf(), &options)?;
    let addresses = cluster.addresses.clone();
    let leader = wait_for_leader(&addresses, &folder)?;
    let speed = |clients| load(&addresses, &folder, leader, clients, time);
    Ok(Speed { one: speed(1)?, many: speed(MANY)? })
}

/// Waits for a leader and returns it.
pub fn wait_for_leader(addresses: &[SocketAddr], folder: &Path) -> Result<NodeId, String> {
    let mut client = Client::new(addresses.to_vec(), folder)?;
    let begin = Instant::now();
    while begin.elapsed() < Duration::from_secs(60) {
        if let Some((node, _)) = leader(&facts(&mut client, addresses.len())) {
            return Ok(node);
        }
        std::thread::sleep(Duration::from_millis(50));
    }
    Err("no node leads after a minute".to_string())
}

/// Lets this number of clients write for `time`, and returns the operations per second.
fn load(
    addresses: &[SocketAddr],
    folder: &Path,
    node: NodeId,
    clients: u32,
    time: Duration,
) -> Result<f64, String> {
    let (done, over) = (AtomicU64::new(0), AtomicBool::new(false));
    let begin = Instant::now();
    std::thread::scope(|scope| {
        let client = |number: u32| {
            let mut client = Client::new(addresses.to_vec(), folder)?;
            client.turn_to(node);
            while !over.load(Relaxed) {
                let put = Datum::List(vec![Datum::Int(number.into()), Datum::Int(1)]);
                let outcome = client.ask("put", put).map_err(|error| error.to_string())?;
                done.fetch_add(u64::from(outcome.kind == Kind::Ok), Relaxed);
            }
            Ok(())
        };
        let threads: Vec<_> =
            (0..clients).map(|number| scope.spawn(move || client(number))).collect();
        std::thread::sleep(time);
        over.store(true, Relaxed);
        let ended =
            threads.into_iter().map(|it| it.join().unwrap_or(Err("a client panicked".to_string())));
        ended.collect::<Result<Vec<()>, String>>()
    })?;
    Ok(done.load(Relaxed) as f64 / begin.elapsed().as_secs_f64())
}

/// Returns the operations per second of the same nodes in the simulator, where packets cost no real
/// time.
fn simulated(clients: u32) -> Result<f64, String> {
    let mut world = World::new(1, vec![raft(3); 3]).untraced();
    let failed = |error: simulator::RunError| error.to_string();
    world.run_until(5 * SECONDS).map_err(failed)?;
    let leads = |node: &NodeId| {
        world.node(*node).is_some_and(|state| state.facts().iter().any(Fact::is_leader))
    };
    let leader = world.nodes().find(leads).ok_or("no node leads in the simulator")?;
    let begin = Instant::now();
    let mut done = 0;
    while begin.elapsed() < TIME / 3 {
        let returned = world.delivered() + u64::from(clients);
        for client in 0..clients {
            let op = OpId { client, number: done };
            let call = MapCall::Put(Datum::Int(client.into()), Datum::Int(1));
            world.request(leader, Invoke { op, call });
        }
        while world.delivered() < returned && world.step().map_err(failed)? {}
        done += u64::from(clients);
    }
    Ok(done as f64 / begin.elapsed().as_secs_f64())
}
