//! The annotations of chapter 5, and of sections 7.2 and 7.3.
//!
//! Most of these runs have a client in the first column, so the replica that a figure calls A is
//! the node B.

use contract::node::NodeId;
use contract::node::names::{A, B, C, D, E, F};
use figures::annotations::{Annotations, Events};
use simulator::printed::Printed;

pub(super) fn of(id: &str, run: &Events) -> Option<Annotations> {
    match id {
        "R5.1" => retried_increment(run),
        "R5.2" => retried_like(run),
        "R5.3a" => lost_removal(run),
        "R5.3b" => lost_addition(run),
        "R5.4" => tombstone(run),
        "R5.5" => anti_entropy(run),
        "R5.6" => concurrent_writes(run),
        "R5.7" => one_replica(run),
        "R5.8" => two_of_three(run),
        "R5.9" => read_repair(run),
        "R5.10" => commit_order(run),
        "R7.2" => Some(operations_take_time(run)),
        "R7.5" => stale_read(run),
        "R7.7" => write_back(run),
        "R7.8" => Some(partition(run)),
        _ => None,
    }
}

/// Shows the counter after each increment.
fn retried_increment(run: &Events) -> Option<Annotations> {
    let (requests, database) = (run.at(A).sends(), run.at(B));
    let annotations = Annotations::new()
        .label(&run.requests(), "one like")
        .label(&requests.nth(0), "increment")
        .label(&requests.nth(1), "increment (retry)")
        .label(&database.sends().nth(0), "ack")
        .omit(&database.sends().last())
        .omit(&run.deliveries())
        .wrong(&database.stores().last());
    with_posts(annotations, &database, like_count)
}

/// Shows the set after each update, and names the updates as the text does.
fn retried_like(run: &Events) -> Option<Annotations> {
    let (adds, database) = (run.at(A).sends(), run.at(B));
    let (ack, news) = (database.sends().nth(0), database.sends().nth(1));
    let annotations = Annotations::new()
        .label(&adds.nth(0), "f: add c")
        .label(&adds.nth(1), "f: add c (retry)")
        .label(&run.at(C).sends(), "g: remove c")
        .label(&ack, "ack")
        .label(&news, &likers(&news)?)
        .omit(&database.sends().without(&ack).without(&news))
        .omit(&run.requests())
        .omit(&run.deliveries())
        .wrong(&database.stores().last());
    with_posts(annotations, &database, likers)
}

fn lost_removal(run: &Events) -> Option<Annotations> {
    let removals = run.sends().containing("Unlike");
    Some(two_sets(run)?.label(&removals, "remove x"))
}

fn lost_addition(run: &Events) -> Option<Annotations> {
    let untouched = run.at(B).nth(0);
    Some(two_sets(run)?.record(&untouched, "{ }").label(&run.on_link(A, B), ""))
}

/// Shows the sets of two replicas, without the acknowledgements.
fn two_sets(run: &Events) -> Option<Annotations> {
    let annotations = Annotations::new()
        .label(&run.at(A).sends(), "add x")
        .omit(&run.sends().containing("Ack"))
        .omit(&run.requests())
        .omit(&run.deliveries());
    let annotations = with_posts(annotations, &run.at(B), likers)?;
    with_posts(annotations, &run.at(C), likers)
}

/// Shows the records of both replicas, the last of which is the tombstone.
fn tombstone(run: &Events) -> Option<Annotations> {
    let mut annotations = Annotations::new().omit(&run.requests()).omit(&run.deliveries());
    for write in run.sends().each() {
        let verb = if pair(&write)?.contains(TOMBSTONE) { "remove" } else { "add" };
        annotations = annotations.label(&write, &format!("{}: {verb} x", timestamp(&write)?));
    }
    let removal = run.at(B).stores().last();
    let annotations = annotations.record(&removal, &format!("tombstone {}", entry(&removal)?));
    let additions = run.stores().without(&run.at(A)).without(&removal);
    with_each(annotations, &additions, Annotations::record, entry)
}

/// Shows the records before and after the exchange, without the hashes that lead to it.
fn anti_entropy(run: &Events) -> Option<Annotations> {
    let (older, newer) = (run.sends().containing("Ours"), run.sends().containing("Theirs"));
    let annotations = Annotations::new()
        .omit(&run.sends().containing("Hashes"))
        .omit(&run.deliveries())
        .record(&run.at(A).timeouts().nth(0), &entry(&newer)?)
        .record(&older, &entry(&older)?)
        .label(&older, &pair(&older)?)
        .label(&newer, &pair(&newer)?)
        .instant(&run.at(A).receipts(), &ignored(&older, &newer)?)
        .record(&run.stores(), &entry(&run.stores())?);
    Some(annotations)
}

/// Shows that one replica overwrites the older write, and the other ignores it.
fn concurrent_writes(run: &Events) -> Option<Annotations> {
    let (late, kept) = (run.on_link(A, B).receipts(), run.at(B).stores());
    let annotations = Annotations::new()
        .omit(&run.requests())
        .omit(&run.deliveries())
        .instant(&late, &ignored(&late, &kept)?);
    let write = |send: &Events| Some(format!("set x to {}", pair(send)?));
    let annotations = with_each(annotations, &run.sends(), Annotations::label, write)?;
    let stores = run.stores().without(&run.at(A)).without(&run.at(D));
    with_each(annotations, &stores, Annotations::record, pair)
}

fn one_replica(run: &Events) -> Option<Annotations> {
    Some(quorum_operations(run)?.wrong(&run.deliveries().last()))
}

fn two_of_three(run: &Events) -> Option<Annotations> {
    let (write, ack) = (run.on_link(A, C).sends().nth(0), run.on_link(C, A).sends().nth(0));
    let annotations = quorum_operations(run)?.label(&write, "").label(&ack, "");
    Some(annotations.instant(&run.at(C).receipts().last(), "in both quorums"))
}

/// Shows the record of the stale replica before and after the repair.
fn read_repair(run: &Events) -> Option<Annotations> {
    let repairs = run.sends().containing("Set(");
    let up_to_date = run.at(C).sends();
    let annotations = quorum_operations(run)?
        .record(&run.at(C).nth(0), &pair(&up_to_date)?)
        .label(&repairs, &format!("repair {}", pair(&repairs)?))
        .omit(&run.sends().containing("Ok("));
    Some(annotations)
}

/// Shows the operations of one client, the records that they write, and the stale record of the
/// first replica.
fn quorum_operations(run: &Events) -> Option<Annotations> {
    let stale = run.at(B).sends().containing("Answer");
    let annotations = with_bars(Annotations::new(), &run.at(A))
        .fade(&run.sends().containing("Get("))
        .record(&run.at(B).nth(0), &pair(&stale)?);
    let pairs = run.sends().containing("Stamped");
    let annotations = with_each(annotations, &pairs, Annotations::label, pair)?;
    let annotations = annotations.label(&run.on_link(A, B).sends().nth(0), "");
    with_each(annotations, &run.stores().containing("Has"), Annotations::record, pair)
}

/// Shows the order in which transactions begin, and the order in which they commit.
fn commit_order(run: &Events) -> Option<Annotations> {
    let name = |event: &Events| number_in(&parsed(event)?);
    let begins = |event: &Events| Some(format!("begin T{}", name(event)?));
    let commits = |event: &Events| Some(format!("commit T{}", name(event)?));
    let writes = |event: &Events| Some(format!("writes of T{}", name(event)?));
    let annotations = Annotations::new()
        .omit(&run.requests())
        .omit(&run.timeouts())
        .omit(&run.deliveries().containing("Done"))
        .fade(&run.sends().containing("Ok("))
        .label(&run.sends().containing("Ok("), "ok");
    let annotations = with_each(annotations, &run.at(C).receipts(), Annotations::instant, begins)?;
    let annotations =
        with_each(annotations, &run.on_link(C, D).sends(), Annotations::label, writes)?;
    with_each(annotations, &run.deliveries().containing("Committed"), Annotations::label, commits)
}

/// Shows two operations as bars, with their messages in the background.
fn operations_take_time(run: &Events) -> Annotations {
    let (starts, finishes) = (run.requests(), run.deliveries());
    Annotations::new()
        .operation(&starts.nth(0), &finishes.nth(0), "write")
        .operation(&starts.nth(1), &finishes.nth(1), "read")
        .fade(&run.sends())
        .omit(&run.on_link(A, B).sends().nth(0))
        .omit(&run.on_link(A, D).sends().last())
}

/// Shows the responses to both reads, of which the second is stale, and the write's late arrival.
fn stale_read(run: &Events) -> Option<Annotations> {
    let answers = run.sends().containing("Answer");
    let late = run.at(C).stores();
    let annotations =
        slow_write(run, &answers)?.record(&late, &value(&late)?).wrong(&run.at(F).deliveries());
    with_each(annotations, &answers, Annotations::label, value)
}

/// Shows the write-back, and the records that it leaves for the next read.
fn write_back(run: &Events) -> Option<Annotations> {
    let writes_back = run.at(E).sends().containing("Set(");
    let annotations = slow_write(run, &writes_back)?
        .label(&writes_back.nth(0), &format!("write back {}", value(&writes_back)?))
        .label(&writes_back.nth(1), "")
        .label(&run.on_link(D, E).sends(), "ok")
        .omit(&run.on_link(C, E).sends().last());
    let answers = run.sends().containing("Answer");
    let annotations = with_each(annotations, &answers, Annotations::label, value)?;
    with_each(annotations, &run.stores().containing("Has"), Annotations::record, value)
}

/// Shows two reads during a write that at first reaches only one replica. All packets but the
/// prominent ones are faint, and those that affect no result are left out.
fn slow_write(run: &Events, prominent: &Events) -> Option<Annotations> {
    let sent = |from: NodeId, to: NodeId| run.on_link(from, to).sends().nth(0);
    let annotations = Annotations::new()
        .fade(&run.sends().without(prominent))
        .omit(&sent(E, D))
        .omit(&sent(F, B))
        .omit(&sent(A, D))
        .omit(&sent(D, A))
        .record(&run.at(B).stores(), &value(&run.at(B).stores())?);
    Some([A, E, F].into_iter().fold(annotations, |all, client| with_bars(all, &run.at(client))))
}

/// Shows how long the isolated node waits, without the packets that nodes send to themselves.
fn partition(run: &Events) -> Annotations {
    let isolated = run.at(C);
    let annotations = Annotations::new()
        .wait(&isolated.requests(), &isolated.deliveries(), "waits")
        .fade(&run.sends().containing("Get(").without(&isolated));
    [A, B, C].into_iter().fold(annotations, |all, node| all.omit(&run.on_link(node, node).sends()))
}

/// How the lecture writes the value of a tombstone.
const TOMBSTONE: &str = "false";

/// Gives each event a mark, with a text that is computed from the event.
fn with_each(
    annotations: Annotations,
    events: &Events,
    mark: fn(Annotations, &Events, &str) -> Annotations,
    text: impl Fn(&Events) -> Option<String>,
) -> Option<Annotations> {
    events.each().try_fold(annotations, |all, event| Some(mark(all, &event, &text(&event)?)))
}

/// Draws each operation of a client as a bar.
fn with_bars(annotations: Annotations, client: &Events) -> Annotations {
    let (starts, finishes) = (client.requests(), client.deliveries());
    let operations = starts.each().zip(finishes.each());
    operations.fold(annotations, |all, (start, finish)| all.operation(&start, &finish, ""))
}

/// Shows a database's post after each update. The indication that follows a store has the post.
fn with_posts(
    annotations: Annotations,
    database: &Events,
    text: fn(&Events) -> Option<String>,
) -> Option<Annotations> {
    let (stores, posts) = (database.stores(), database.deliveries());
    let mut updates = stores.each().zip(posts.each());
    updates.try_fold(annotations, |all, (store, post)| Some(all.record(&store, &text(&post)?)))
}

/// Returns the counter of a post, such as "12,301 likes".
fn like_count(event: &Events) -> Option<String> {
    let post = parsed(event)?;
    let count = number_in(post.find_field("count")?)?;
    Some(format!("{},{:03} likes", count / 1_000, count % 1_000))
}

/// Returns the set of a post, such as "{ c }".
fn likers(event: &Events) -> Option<String> {
    let post = parsed(event)?;
    let names = post.find_field("likers")?.parts().iter().filter_map(Printed::string);
    Some(format!("{{ {}}}", names.map(|name| name + " ").collect::<String>()))
}

/// Returns the reason why a replica ignores a write, such as "ignored, since t1 < t2".
fn ignored(older: &Events, newer: &Events) -> Option<String> {
    let older = timestamp(older)?;
    Some(format!("ignored, since {older} < {}", timestamp(newer)?))
}

/// Returns the record of x in a packet or a store, such as "x: (t1, true)".
fn entry(event: &Events) -> Option<String> {
    Some(format!("x: {}", pair(event)?))
}

/// Returns the timestamp and the value in a packet or a store, such as "(t1, v1)".
fn pair(event: &Events) -> Option<String> {
    let timestamp = timestamp(event)?;
    Some(format!("({timestamp}, {})", value(event)?))
}

fn timestamp(event: &Events) -> Option<String> {
    let record = parsed(event)?;
    let stamp = record.find_field("stamp")?;
    Some(format!("t{}", number_in(stamp)?))
}

fn value(event: &Events) -> Option<String> {
    let record = parsed(event)?;
    let value = record.find_field("value")?.inside("Some");
    value.map_or_else(|| Some(TOMBSTONE.to_string()), Printed::string)
}

/// Returns the first number in a value, at any depth.
fn number_in(value: &Printed) -> Option<u64> {
    value.first(&|part| part.number::<u64>().is_some())?.number()
}

fn parsed<'a>(event: &Events<'a>) -> Option<Printed<'a>> {
    Printed::parse(event.value()?).ok()
}
