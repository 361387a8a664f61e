//! Problem 7: tablets move between the replicas of a maintenance log.

use crate::given::Given;
use crate::problem::{Problem, Traced, broken_at};
use crate::runs::{self, Drawing, SCENE, hunt};
use crate::trouble::{SETTLING, Trouble, settling_time};
use distsys::harness::{Events, Workload};
use distsys::layer::{Links, MILLIS, Model, NodeId, Nodes, PerNode, SECONDS, Timing};
use distsys::scenarios::{Definition, Parameter, Parameters, Run, Scenario};
use distsys::sim::What;
use distsys::spec::{Kind, Verdict};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::VecDeque;
use std::fmt;

/// The names of the tablets and the depots.
pub const NAMES: &[&str] = &["tablet 1", "tablet 2", "north", "south", "west"];
/// The first nodes are the tablets, and the others are the depots.
pub const TABLETS: u32 = 2;
const DEPOTS: [NodeId; 3] = [NodeId(2), NodeId(3), NodeId(4)];

/// A note in the log.
pub type Note = char;

/// A request to a tablet, with the depot that it is visiting. The tablet begins it once it has answered the previous one.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Serialize)]
pub enum Ask {
    /// The inspector writes a note.
    Write(Note, NodeId),
    /// The inspector wants to see the log.
    Read(NodeId),
}

/// Names the depot, as reports do everywhere else.
impl fmt::Debug for Ask {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        match *self {
            Ask::Write(note, depot) => write!(f, "Write({note:?}, {})", name(depot)),
            Ask::Read(depot) => write!(f, "Read({})", name(depot)),
        }
    }
}

/// The answer of a tablet.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Deserialize)]
pub enum Answer {
    /// It confirms a write.
    Wrote(Note),
    /// It shows the log.
    Shows(Vec<Note>),
}

impl Ask {
    fn depot(self) -> NodeId {
        let (Ask::Write(_, depot) | Ask::Read(depot)) = self;
        depot
    }
}

impl Answer {
    fn notes(&self) -> &[Note] {
        match self {
            Answer::Wrote(note) => std::slice::from_ref(note),
            Answer::Shows(notes) => notes,
        }
    }
}

fn name(node: NodeId) -> &'static str {
    NAMES[node.0 as usize]
}

/// Checks G1: a tablet shows the notes that it has written.
pub fn shows_own_notes(events: &Events<Ask, Answer>) -> Result<(), String> {
    keeps(events, |earlier| matches!(earlier, Answer::Wrote(_)), "written")
}

/// Checks G2: a tablet shows the notes that it has shown before.
pub fn never_goes_back(events: &Events<Ask, Answer>) -> Result<(), String> {
    keeps(events, |earlier| matches!(earlier, Answer::Shows(_)), "shown")
}

/// Checks that a tablet shows the notes of those of its earlier answers that count.
fn keeps(
    events: &Events<Ask, Answer>,
    counts: fn(&&Answer) -> bool,
    verb: &str,
) -> Result<(), String> {
    for tablet in NodeId::all(TABLETS) {
        let answers = events.indications_at(tablet);
        for (index, answer) in answers.iter().enumerate() {
            let mut known = answers[..index].iter().filter(counts).flat_map(Answer::notes);
            if let Answer::Shows(notes) = answer
                && let Some(note) = known.find(|note| !notes.contains(note))
            {
                let tablet = name(tablet);
                return Err(format!(
                    "{tablet} shows a log without note {note}, which it has {verb}"
                ));
            }
        }
    }
    Ok(())
}

/// Checks G3: a note is shown only with those that its author knew.
pub fn shows_causes(events: &Events<Ask, Answer>) -> Result<(), String> {
    for author in NodeId::all(TABLETS) {
        let answers = events.indications_at(author);
        let asks = events.requests().filter(|(node, _)| *node == author);
        // Another tablet may show a note before its author has the confirmation.
        for (index, (_, ask)) in asks.take(answers.len() + 1).enumerate() {
            let Ask::Write(note, _) = ask else { continue };
            for (reader, shown) in events.indications() {
                let mut known = answers[..index].iter().flat_map(Answer::notes);
                if let Answer::Shows(notes) = shown
                    && notes.contains(note)
                    && let Some(cause) = known.find(|it| !notes.contains(it))
                {
                    let (reader, author) = (name(reader), name(author));
                    return Err(format!(
                        "{reader} shows note {note} without note {cause}, which {author} knew when it wrote {note}"
                    ));
                }
            }
        }
    }
    Ok(())
}

/// A request with its answer. Records stand for times.
struct Exchange<'a> {
    tablet: NodeId,
    ask: Ask,
    /// The record of the request, or of the tablet's previous answer if that is later.
    begun: usize,
    answer: Option<(&'a Answer, usize)>,
}

/// Pairs the requests of each tablet with its answers, in order. The error is the record of an answer without a request.
fn exchanges(trace: &Traced<Ask, Answer>) -> Result<Vec<Exchange<'_>>, usize> {
    let (mut all, mut open) = (Vec::new(), PerNode::new(trace.nodes, VecDeque::new()));
    for (index, record) in trace.records.iter().enumerate() {
        let (tablet, open) = (record.node, &mut open[record.node]);
        match &record.what {
            What::Request { request, .. } => {
                let begun = if open.is_empty() { index } else { usize::MAX };
                open.push_back(all.len());
                all.push(Exchange { tablet, ask: *request, begun, answer: None });
            }
            What::Deliver { indication } => {
                all[open.pop_front().ok_or(index)?].answer = Some((indication, index));
                if let Some(&next) = open.front() {
                    all[next].begun = index;
                }
            }
            _ => {}
        }
    }
    Ok(all)
}

/// Checks what the question takes for granted: a tablet answers what it was asked, and talks only to the depot that it is
/// visiting.
fn asks_its_depot(trace: &Traced<Ask, Answer>) -> Verdict {
    let all = match exchanges(trace) {
        Ok(all) => all,
        Err(record) => {
            let node = name(trace.records[record].node);
            return broken_at(record, format!("{node} answers, although no request is open there"));
        }
    };
    for it in &all {
        match (it.ask, it.answer) {
            (Ask::Write(note, _), Some((Answer::Wrote(written), _))) if note == *written => {}
            (Ask::Read(_), Some((Answer::Shows(_), _))) | (_, None) => {}
            (_, Some((_, record))) => {
                let tablet = name(it.tablet);
                return broken_at(
                    record,
                    format!("the answer of {tablet} does not fit its request"),
                );
            }
        }
    }
    for (index, record) in trace.records.iter().enumerate().filter(|(_, it)| it.node.0 < TABLETS) {
        let What::Send { id, .. } = record.what else { continue };
        // In the event in which one request ends and the next begins, the tablet is at both depots.
        let event = record.cause.unwrap_or(0) as usize;
        let own = || all.iter().filter(|it| it.tablet == record.node);
        let visits = [own().rfind(|it| it.begun <= event), own().rfind(|it| it.begun <= index)];
        if !visits.iter().flatten().any(|it| it.ask.depot() == id.to) && id.to != record.node {
            let (tablet, to) = (name(record.node), name(id.to));
            return broken_at(index, format!("{tablet} sends to {to}, which it is not visiting"));
        }
    }
    Ok(())
}

/// Follows the causes of each answer back to its request. During a visit, they must not lead through another depot.
fn serves_visitors(trace: &Traced<Ask, Answer>) -> Verdict {
    let all = exchanges(trace).unwrap_or_default();
    for (index, it) in all.iter().enumerate() {
        let (depot, previous) =
            (it.ask.depot(), all[..index].iter().rfind(|x| x.tablet == it.tablet));
        let Some((_, answer)) = it.answer else { continue };
        let causes =
            std::iter::successors(Some(answer), |&at| Some(trace.records[at].cause? as usize));
        let is_other_depot = |node: &NodeId| node.0 >= TABLETS && *node != depot;
        // The packet for which a depot waits may have been sent before the request.
        let sender = |at: usize| match trace.records[at].what {
            What::Receive { id, .. } => Some(id.from),
            _ => None,
        };
        let mut senders = causes.take_while(|at| *at > it.begun).filter_map(sender);
        if previous.is_some_and(|it| it.ask.depot() == depot)
            && let Some(other) = senders.find(is_other_depot)
        {
            let (depot, tablet, other) = (name(depot), name(it.tablet), name(other));
            let explanation = format!(
                "{depot} has answered {tablet} before, and now keeps it waiting for {other}"
            );
            return broken_at(answer, explanation);
        }
    }
    Ok(())
}

fn all_are_answered(trace: &Traced<Ask, Answer>) -> Result<(), String> {
    let all = exchanges(trace).unwrap_or_default();
    let Some(it) = all.iter().find(|it| it.answer.is_none()) else { return Ok(()) };
    let (tablet, depot) = (name(it.tablet), name(it.ask.depot()));
    Err(match it.ask {
        Ask::Write(note, _) => format!("{tablet} never confirms the write of {note} at {depot}"),
        Ask::Read(_) => format!("{tablet} never shows the log at {depot}"),
    })
}

fn notes_spread(trace: &Traced<Ask, Answer>) -> Verdict {
    let (all, time) = (exchanges(trace).unwrap_or_default(), |at: usize| trace.records[at].at);
    let settling = settling_time(trace);
    for it in &all {
        let Some((Answer::Shows(notes), record)) = it.answer else { continue };
        let Some(settled) = time(it.begun).checked_sub(settling) else { continue };
        let missing = all.iter().find_map(|it| match it.answer {
            Some((Answer::Wrote(note), at)) if time(at) <= settled => {
                (!notes.contains(note)).then_some(note)
            }
            _ => None,
        });
        if let Some(note) = missing
            && Trouble::of(trace, SECONDS).is_calm(settled, time(it.begun))
        {
            let depot = name(it.ask.depot());
            return broken_at(record, format!("note {note} never reaches {depot}"));
        }
    }
    Ok(())
}

const PARAMETERS: &[Parameter] = &[runs::nodes(5, 5), runs::one_of(SCENE, "the requests", 4)];

/// Adds a read at each depot long after these requests.
fn with_ending(mut requests: Workload<Ask>) -> Workload<Ask> {
    let late = requests.last().map_or(0, |it| it.0) + SETTLING + 10 * SECONDS;
    requests.extend(DEPOTS.map(|depot| (late, NodeId(depot.0 % TABLETS), Ask::Read(depot))));
    requests
}

fn workload(parameters: &Parameters) -> Workload<Ask> {
    let [north, south, west] = DEPOTS;
    let write =
        |at: u64, tablet, note, depot| (at * MILLIS, NodeId(tablet), Ask::Write(note, depot));
    let read = |at: u64, tablet, depot| (at * MILLIS, NodeId(tablet), Ask::Read(depot));
    match parameters.get(SCENE) {
        0 => with_ending(vec![write(1, 0, 'a', north), read(100, 0, north)]),
        1 => vec![write(1, 1, 'b', south), write(8, 0, 'a', north), read(50, 0, south)],
        // An inspector reads a note at one depot, and replies to it at the next.
        2 => vec![
            write(1, 0, 'a', north),
            read(50, 1, north),
            write(100, 1, 'b', south),
            read(150, 1, south),
        ],
        // The second tablet has seen neither note.
        _ => vec![
            write(1, 0, 'a', north),
            write(50, 0, 'b', south),
            read(120, 1, west),
            read(170, 1, south),
        ],
    }
}

fn drawn(_: u32, seed: u64) -> Workload<Ask> {
    let mut it = Drawing::new(seed);
    let (length, mut depots, mut notes) = (4 + it.below(9), [DEPOTS[0], DEPOTS[1]], 'a'..='z');
    let request = |_| {
        let tablet = it.below(TABLETS);
        if it.below(3) > 0 {
            depots[tablet as usize] = it.pick(&DEPOTS);
        }
        let depot = depots[tablet as usize];
        let note = if it.below(2) == 0 { notes.next() } else { None };
        let ask = note.map_or(Ask::Read(depot), |note| Ask::Write(note, depot));
        (it.next_time(&[(0, 20), (20, 80)]), NodeId(tablet), ask)
    };
    let requests = (0..length).map(request).collect();
    if seed.is_multiple_of(4) { with_ending(requests) } else { requests }
}

fn hunts(scenario: &Scenario) -> Vec<Run> {
    (1..4).map(|scene| hunt(scenario, scene, "reorder=40% spikes=20%")).collect()
}

fn given(parameters: &Parameters, me: NodeId) -> Given {
    Given {
        requests: &["Write(note: str, depot: node)", "Read(depot: node)"],
        answers: &["Wrote(note: str)", "Shows(notes: set)"],
        constants: json!({ "depots": NAMES[TABLETS as usize..] }),
        takes_one_request: me.0 < TABLETS,
        ..Given::of(NAMES, parameters)
    }
}

/// Returns the problem.
pub fn problem() -> Problem<Ask, Answer> {
    let definition = Definition::new("depot-log", "A maintenance log on the move")
        .named(NAMES)
        .drawing(drawn)
        .allowing(|it| *it = it.without_crashes());
    let model =
        Model { links: Links::Reliable, nodes: Nodes::CrashStop, timing: Timing::Asynchronous };
    let scenes = |scenario: &_| runs::scenes(scenario, 0..4);
    Problem { definition, model, parameters: PARAMETERS, workload, scenes, hunts, given }
        .safety("G1", "a read shows every note that the same tablet has written before", shows_own_notes)
        .safety("G2", "a read shows every note that the same tablet has shown before", never_goes_back)
        .safety(
            "G3",
            "a read that shows a note also shows every note that the author's tablet had written or shown before",
            shows_causes,
        )
        .guarantee(
            Kind::Safety,
            "requests",
            "a tablet writes or reads by sending a request to the depot that it is visiting",
            asks_its_depot,
        )
        .guarantee(
            Kind::Safety,
            "visits",
            "once a depot has answered a tablet, it serves it for the rest of the visit without waiting for another depot",
            serves_visitors,
        )
        .eventually("answers", "every request is eventually answered", SECONDS, all_are_answered)
        .guarantee(Kind::Liveness, "notes", "every note eventually reaches every depot", notes_spread)
}
