//! The service of section 5.1: a post with likes on a remote server.

use crate::layer::Service;
use crate::node::NodeId;
use crate::service::AtLeast;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

// ANCHOR: post
/// A change to a post.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Act {
    /// Adds one to the counter: not idempotent.
    Increment,
    /// Adds this person to the set: idempotent.
    Like(char),
    /// Removes this person from the set: idempotent, too.
    Unlike(char),
}

/// A post.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Post {
    /// The number of likes, if they are only counted.
    pub count: u64,
    /// The people who like the post. The number of likes is the size of this set.
    pub likers: BTreeSet<char>,
}

impl Post {
    /// Applies a change.
    pub fn apply(&mut self, act: Act) {
        match act {
            Act::Increment => self.count += 1,
            Act::Like(person) => _ = self.likers.insert(person),
            Act::Unlike(person) => _ = self.likers.remove(&person),
        }
    }
}
// ANCHOR_END: post

/// Indications about likes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum LikesEvent {
    /// At a client: its request has this number and will be executed.
    Asked(u64),
    /// At a server: the request with this number of this client was executed, and led to this post.
    Did(NodeId, u64, Post),
    /// At an observer: the current post.
    Sees(Post),
}

/// A post with likes.
#[derive(Clone, Copy, Debug)]
pub struct Likes;
impl Service for Likes {
    type Request = Act;
    type Indication = LikesEvent;
}
impl AtLeast<Likes> for Likes {
    fn request(request: Self::Request) -> Self::Request {
        request
    }
    fn indication(indication: Self::Indication) -> Self::Indication {
        indication
    }
}
