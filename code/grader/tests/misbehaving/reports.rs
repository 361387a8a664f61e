//! Tests that a report says what has happened, and blames nothing else.

use crate::{Test, WHICH, again, project, says};
use distsys::layer::*;
use distsys::scenarios::{Run, Scenario, stores};
use distsys::service::*;
use std::collections::BTreeMap;

pub(crate) const TESTS: &[(&str, Test)] = &[
    #[cfg(unix)]
    ("report_limits_each_run_by_itself", |test| {
        says(again("metered", test).arg("--grade"), &["Your solution kept every guarantee"], 0)
    }),
    #[cfg(unix)]
    ("report_names_the_endless_event", endless),
    ("report_sums_up_a_flood", flood),
    ("report_shows_the_write_that_a_replica_lacks", differ),
    ("report_tells_removed_from_never_written", removed),
    ("report_shows_a_quiet_timer_and_the_end", quiet_timer),
    ("report_says_how_long_the_grader_waited", |test| {
        let expected =
            ["no node reports that it leads", "no packet is in flight and no timer is set"];
        says(again("leaderless", test).arg("--grade"), &expected, 1)
            && says(again("store that forgets", test).arg("--grade"), &["go on until 4"], 1)
    }),
    ("report_is_not_repeated_by_hints", hints),
    ("report_has_all_events_on_request", whole),
];

/// A store that tells no other node of its writes. [`WHICH`] adds another mistake.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Careless {
    peers: Vec<NodeId>,
    values: BTreeMap<char, Option<u64>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Timer {
    Beat,
    Forget,
}

fn is(kind: &str) -> bool {
    std::env::var(WHICH).is_ok_and(|which| which == kind)
}

impl Layer for Careless {
    type Implements = SharedMap<char, Option<u64>>;
    type Uses = FairLossLink<()>;
    type Timer = Timer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        if is("store that forgets") || is("store that loops") || is("store that floods") {
            ctx.set_timer(Timer::Beat, 100 * MILLIS..100 * MILLIS);
            ctx.set_timer(Timer::Forget, 5050 * MILLIS..5050 * MILLIS);
        }
    }
    fn on_request(&mut self, request: MapRequest<char, Option<u64>>, ctx: &mut Context<Self>) {
        let (MapRequest::Read { key } | MapRequest::Set { key, .. }) = request;
        if let MapRequest::Set { value, .. } = request {
            self.values.insert(key, value);
        }
        ctx.indicate(Holds { key, values: self.values.get(&key).copied().into_iter().collect() });
    }
    fn on_receive(&mut self, Deliver { from, .. }: Deliver<()>, ctx: &mut Context<Self>) {
        if is("store that floods") {
            ctx.send(from, ());
        }
    }
    fn on_timeout(&mut self, timer: Timer, ctx: &mut Context<Self>) {
        match timer {
            Timer::Beat => {
                self.peers.iter().for_each(|&peer| ctx.send(peer, ()));
                ctx.set_timer(Timer::Beat, 100 * MILLIS..100 * MILLIS);
            }
            #[cfg(unix)]
            Timer::Forget if is("store that loops") => {
                use rustix::process::{Signal, getpid, kill_process};
                println!("before the loop");
                // The system would send this signal after some seconds of an endless loop.
                kill_process(getpid(), Signal::XCPU).expect("a process can signal itself");
            }
            Timer::Forget => self.values.clear(),
        }
    }
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

/// Returns the scenario of a kind that belongs to these tests.
pub(crate) fn scenario(kind: &str) -> Option<Scenario> {
    #[cfg(unix)]
    if kind == "metered" {
        return Some(metered());
    }
    let node = |peers, _| Careless { peers, ..Careless::default() };
    kind.starts_with("store").then(|| stores::last_writer("anti-entropy", node))
}

/// Returns a correct link whose runs fail if a worker has not renewed its limit since the run before.
#[cfg(unix)]
fn metered() -> Scenario {
    use distsys::scenarios::links;
    use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
    const MARK: Option<u64> = Some(999);
    links::fifo("fifo-link", distsys::link::Fifo::new, links::retransmit).with_worlds(&[], |open| {
        let limit = getrlimit(Resource::Cpu);
        if std::env::args().all(|it| it != "--grade") {
            assert_ne!(limit.current, MARK, "two runs share a limit");
            setrlimit(Resource::Cpu, Rlimit { current: MARK, ..limit }).expect("it can be set");
        }
        open()
    })
}

fn output(kind: &str, test: &str, option: &str) -> String {
    let output = again(kind, test).arg(option).output().expect("it can be started");
    String::from_utf8_lossy(&output.stdout).into_owned()
}

#[cfg(unix)]
fn endless(test: &str) -> bool {
    let event = "goes wrong at this event:\n  5050 ms: the timer Forget at node A\n";
    let expected = ["an endless loop?\n", " receives ", event, "before the loop"];
    says(again("store that loops", test).arg("--text"), &expected, 1)
        && says(again("store that loops", test).arg("--grade"), &expected[..3], 1)
}

fn flood(test: &str) -> bool {
    let expected = ["because of a flood of events", "like the one at", "✗ 1."];
    let run = project(test).join("target/grade/run.json");
    says(again("store that floods", test).arg("--grade"), &expected, 1)
        && says(again("store that floods", test).arg("--replay").arg(run), &expected[..2], 1)
        && says(again("store that floods", test).arg("--hint"), &["round in circles"], 0)
}

fn differ(test: &str) -> bool {
    let expected = [
        " is asked to ",
        ": indicate Holds",
        "values: {} → {'",
        "no timer is set\n",
        "In the browser: ",
    ];
    let whole = || std::fs::read_to_string(project(test).join("target/grade/report.txt"));
    says(again("store that is mute", test).arg("--grade"), &expected, 1)
        && whole().is_ok_and(|it| {
            it.contains("All events of your nodes:") && it.contains("The whole run:")
        })
}

fn removed(_: &str) -> bool {
    let request = MapRequest::Set { key: 'a', value: None::<u64> };
    let store = scenario("store").and_then(|it| it.asked_for(vec![(0, names::A, request)]));
    let report = store
        .and_then(|it| Some(Run::new(&it, 0).verdict(&it).ok()?.report(&it)))
        .expect("it can be run");
    let said = &report.breaks("shared_map::convergence").expect("B never learns of it").explanation;
    said.contains("node A has a tombstone") && said.contains("never written")
}

fn quiet_timer(test: &str) -> bool {
    let report = output("store that forgets", test, "--grade");
    let has_timer = report.lines().any(|it| it.contains("5050 ms") && it.contains("timer Forget"));
    has_timer
        && report.lines().count() <= 60
        && report.contains("} → {}\n")
        && !report.contains("more events\n\n")
        && !report.contains("never happens")
}

fn hints(test: &str) -> bool {
    let [report, first, second] =
        ["--grade", "--hint", "--hint"].map(|it| output("store that is mute", test, it));
    let mut lines = first.lines().chain(second.lines()).filter(|it| !it.is_empty());
    first.contains("  values: {'")
        && second.contains("`: ")
        && lines.all(|it| report.lines().all(|line| line.trim() != it.trim()))
}

fn whole(test: &str) -> bool {
    let [part, all] = ["--text", "--all"].map(|it| output("raft", test, it));
    let events: Vec<_> = all.lines().filter(|it| it.contains(" ms ")).collect();
    part.contains(&format!("Add --all to print all {} events", events.len()))
        && events.last().is_some_and(|last| part.contains(last))
}
