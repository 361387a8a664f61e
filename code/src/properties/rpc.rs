//! The guarantees of remote calls (notes, section 1.3, and exercise 3).
//!
//! If several calls of a client have the same arguments, the functions compare their numbers.

use crate::Verdict;
use crate::calls::{Asked, Calls, Ended};
use contract::layer::Value;
use contract::service::{Call, CallEvent};
use simulator::trace::{Terms, Trace};

// ANCHOR: no_creation
/// No creation: the server executes only calls that a client has made, and the result of a call
/// comes from executing that very call.
pub fn no_creation<V, C: Value, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Call<C>, Indication = CallEvent<C, T>>,
{
    let calls = Calls::of(trace);
    for run in &calls.executions {
        if calls.times_called(run.client, run.args, run.place.record) == 0 {
            let what = format!("executed {:?}, which {} had not called", run.args, run.client);
            return Err(run.place.violates(&what, &[]));
        }
    }
    for end in &calls.ended {
        let (Some(call), Ok(result)) = (calls.call(end.op), end.result) else { continue };
        let (client, now) = (call.place.node, end.place.record);
        let answered = calls.times_answered(client, call.args, now);
        let executed = calls.executed(client, call.args, now);
        // There is one execution for each result, and one of them had this result.
        if executed.count() <= answered
            || !calls.executed(client, call.args, now).any(|run| run.result == result)
        {
            let what = format!(
                "received the result {result:?} for its call {:?}, but that call did not produce it",
                call.args
            );
            return Err(end.place.violates(&what, &[call.place.record]));
        }
    }
    Ok(())
}
// ANCHOR_END: no_creation

/// At most once: at any moment, a call has been executed no more often than its client has made it,
/// however often requests were repeated and nodes crashed.
pub fn at_most_once<V, C: Value, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Call<C>, Indication = CallEvent<C, T>>,
{
    let calls = Calls::of(trace);
    for run in &calls.executions {
        let now = run.place.record;
        let called = calls.times_called(run.client, run.args, now);
        let earlier: Vec<_> =
            calls.executed(run.client, run.args, now).map(|run| run.place.record).collect();
        if called > 0 && earlier.len() >= called {
            let what = format!(
                "executed {:?} for {} more times than {} had requested it",
                run.args, run.client, run.client
            );
            return Err(run.place.violates(&what, &earlier));
        }
    }
    Ok(())
}

/// One answer: no call ends twice, and only calls that were made can end.
pub fn one_answer<V, C: Value, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Call<C>, Indication = CallEvent<C, T>>,
{
    let calls = Calls::of(trace);
    for end in &calls.ended {
        let Some(call) = calls.call(end.op) else {
            return Err(end.place.violates("got an answer to a call that it had not made", &[]));
        };
        let earlier =
            |other: &&Ended<T>| other.op == end.op && other.place.record < end.place.record;
        if let Some(first) = calls.ended.iter().find(earlier) {
            let what = format!("received a second response to {:?}", call.args);
            return Err(end.place.violates(&what, &[call.place.record, first.place.record]));
        }
    }
    Ok(())
}

/// Termination: a call ends, with a result or without one, if its client does not crash.
///
/// A liveness property: check it only when faults have stopped and the run has ended.
pub fn termination<V, C: Value, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Call<C>, Indication = CallEvent<C, T>>,
{
    let calls = Calls::of(trace);
    ends_if(&calls, |call| calls.stays_up(call.place.node, call.place.record))
}

/// Termination for a client that never gives up: a call ends if its client does not crash, and the
/// server is up in the end. So must be the servers of its earlier calls, for which it may wait.
///
/// A liveness property.
pub fn termination_if_server_up<V, C: Value, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Call<C>, Indication = CallEvent<C, T>>,
{
    let calls = Calls::of(trace);
    ends_if(&calls, |call| {
        let mut so_far = calls.asked.iter().filter(|other| {
            other.place.node == call.place.node && other.place.record <= call.place.record
        });
        calls.stays_up(call.place.node, call.place.record) && so_far.all(|it| calls.is_up(it.to))
    })
}

/// Termination for nodes that do not recover: a call ends if neither node crashes.
///
/// A liveness property.
pub fn termination_if_nobody_crashes<V, C: Value, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Call<C>, Indication = CallEvent<C, T>>,
{
    let calls = Calls::of(trace);
    ends_if(&calls, |call| {
        let record = call.place.record;
        calls.stays_up(call.place.node, record) && calls.stays_up(call.to, record)
    })
}

/// Result: a call ends with its result, unless the server crashed after the call.
pub fn result<V, C: Value, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Call<C>, Indication = CallEvent<C, T>>,
{
    let calls = Calls::of(trace);
    for end in &calls.ended {
        if let (Some(call), Err(failure)) = (calls.call(end.op), end.result)
            && !calls.crashes_after(call.to, call.place.record)
        {
            let what = format!(
                "got {failure:?} for {:?}, although {} had not crashed",
                call.args, call.to
            );
            return Err(end.place.violates(&what, &[call.place.record]));
        }
    }
    Ok(())
}

/// Checks that each call ends for which `required` holds.
fn ends_if<C: Value, T: Value>(
    calls: &Calls<C, T>,
    required: impl Fn(&Asked<C>) -> bool,
) -> Verdict {
    for call in calls.asked.iter().filter(|call| required(call)) {
        let ends = |end: &Ended<T>| end.op == call.op && end.place.record > call.place.record;
        if !calls.ended.iter().any(ends) {
            let (node, args, to) = (call.place.node, call.args, call.to);
            let what = format!(
                "called {args:?} on {to}, and the run ended before {node} received a response"
            );
            return Err(call.place.violates(&what, &[]));
        }
    }
    Ok(())
}
