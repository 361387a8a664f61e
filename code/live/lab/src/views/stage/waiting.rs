//! The messages that a node holds and has not delivered yet.

use distsys::draw::story::Story;
use distsys::node::NodeId;
use distsys::sim::What;
use distsys::sim::printed::Printed;

/// A message that a node was asked to send.
struct Message<'a> {
    /// Its text in the trace, with quotes.
    quoted: &'a str,
    word: String,
    /// Its destination, unless it is a broadcast.
    to: Option<NodeId>,
    delivered_at: Vec<NodeId>,
}

/// Follows the messages of a run from record to record.
#[derive(Default)]
pub(super) struct Waiting<'a>(Vec<Message<'a>>);

impl<'a> Waiting<'a> {
    /// Updates the messages that wait at the node of this record.
    pub(super) fn update(&mut self, story: &Story<'a>, index: usize, waits: &mut Vec<String>) {
        let record = &story.trace.records[index];
        let text = match &record.what {
            What::Request { request, .. } => {
                self.0.extend(message(request));
                request
            }
            What::Receive { packet: text, .. } | What::Deliver { indication: text } => text,
            _ => return,
        };
        for message in self.0.iter_mut().filter(|it| text.contains(it.quoted)) {
            // A node that has recovered may deliver a message again.
            let is_due =
                !message.delivered_at.contains(&record.node) || story.held_until(index).is_some();
            if matches!(record.what, What::Deliver { .. }) {
                message.delivered_at.push(record.node);
                waits.retain(|word| *word != message.word);
            } else if is_due
                && message.to.is_none_or(|to| to == record.node)
                && !waits.contains(&message.word)
                && !delivers(story, index, message.quoted)
            {
                waits.push(message.word.clone());
            }
        }
    }
}

fn message(request: &str) -> Option<Message<'_>> {
    let request = Printed::parse(request).ok()?;
    let to = request.field("to").and_then(|to| to.text().parse().ok());
    let message = request.field("msg")?;
    Some(Message { quoted: message.text(), word: message.string()?, to, delivered_at: Vec::new() })
}

/// Whether this event delivers the message at once.
fn delivers(story: &Story, event: usize, quoted: &str) -> bool {
    let records = &story.trace.records;
    records[event..].iter().take_while(|it| it.at == records[event].at).any(|it| {
        it.cause == Some(event as u64)
            && matches!(&it.what, What::Deliver { indication } if indication.contains(quoted))
    })
}
