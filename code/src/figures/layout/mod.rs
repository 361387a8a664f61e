//! Layout of a space-time diagram: a list of shapes with integer coordinates. Time flows down, and nodes are columns.

#[cfg(feature = "runs")]
mod arrows;
#[cfg(feature = "pages")]
pub(crate) mod boxed;
#[cfg(feature = "runs")]
pub(crate) mod clocks;
#[cfg(feature = "pages")]
pub(crate) mod crosses;
pub(crate) mod cuts;
#[cfg(feature = "runs")]
mod finish;
#[cfg(feature = "pages")]
pub(crate) mod fit;
pub mod measure;
pub(crate) mod occupancy;
#[cfg(feature = "runs")]
mod place;
#[cfg(feature = "runs")]
mod rows;
#[cfg(feature = "runs")]
mod run;
pub(crate) mod settle;
#[cfg(feature = "runs")]
mod shapes;
pub(crate) mod spots;
#[cfg(feature = "runs")]
mod texts;

use self::measure::{Direction, Point, Room};
#[cfg(feature = "runs")]
pub(super) use rows::is_drawn;

/// Greatest number of nodes that are drawn. Events at other nodes are not shown.
pub const COLUMNS: u32 = 64;

/// A complete layout.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Layout {
    /// Total width.
    pub width: i32,
    /// Total height.
    pub height: i32,
    /// Positions of the lifelines, from the left.
    pub columns: Vec<i32>,
    /// Sections of the lifelines, and the bands beside them.
    pub spans: Vec<Span>,
    /// Arrows of the packets. After them comes a second, open one for each packet that a cut has stopped in front of
    /// another node than its receiver: the way that it would have taken.
    pub arrows: Vec<Arrow>,
    /// Marks of events on the lifelines.
    pub marks: Vec<Mark>,
    /// Heights at which the time axis is shortened.
    pub breaks: Vec<i32>,
    /// All texts.
    pub labels: Vec<Label>,
    /// Number of labels that did not fit and were left out.
    pub left_out: usize,
    /// Number of labels that cover the arrow of another packet.
    pub crossed: usize,
}

/// A vertical section of a lifeline, band or bar.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    /// Record that began it, if there is one.
    pub index: Option<usize>,
    /// Horizontal position.
    pub x: i32,
    /// Upper end.
    pub top: i32,
    /// Lower end.
    pub bottom: i32,
    /// Meaning.
    pub kind: SpanKind,
}

/// Meaning of a [`Span`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SpanKind {
    /// The node is up.
    Up,
    /// The node is down.
    Down,
    /// The node is paused.
    Paused,
    /// A message is buffered.
    Held,
    /// A message has been received and is never delivered.
    Never,
    /// Links that cross this line are cut.
    Cut,
    /// The node is leader, candidate or in doubt.
    Standing(Standing),
    /// The interval that contains the time, according to the node's clock.
    Interval,
}

/// Standing of a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Standing {
    /// None of the others.
    #[default]
    Plain,
    /// The node is a candidate.
    Candidate,
    /// The node is a leader.
    Leader,
    /// The node must wait for a decision of other nodes.
    InDoubt,
}

/// Arrow of a packet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arrow {
    /// Record of the `Send` or the `Duplicate`.
    pub index: usize,
    /// Record of its end.
    pub end: Option<usize>,
    /// Point at which it was sent.
    pub from: Point,
    /// Point at which it ended.
    pub to: Point,
    /// Shape of its end.
    pub tip: Tip,
    /// Whether it is a duplicate.
    pub copy: bool,
    /// Whether it is drawn faintly.
    pub quiet: bool,
    /// Side on which it loops back to its sender, -1 or 1; 0 if it goes to another node.
    pub loops: i32,
}

/// Shape of an arrow's end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tip {
    /// Arrow head, at the receiver.
    Head,
    /// Cross, because the packet was lost.
    Cross,
    /// Open end, because the run ended first.
    Open,
}

/// Mark of an event on a lifeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    /// Record of the event.
    pub index: usize,
    /// Position.
    pub at: Point,
    /// Side of its label: -1 or 1; 0 if it has none.
    pub side: i32,
    /// Kind of event.
    pub kind: MarkKind,
}

/// Kind of event that a [`Mark`] shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// A request from the application, drawn as an arrow from the label.
    Request,
    /// A delivery to the application, drawn as a dot and an arrow to the label.
    Deliver,
    /// A write to stable storage.
    Store,
    /// A timeout, or the beginning of a pause.
    Tick,
    /// A free choice, or facts.
    Note,
    /// A crash, or an error that ends the run.
    Crash,
    /// A recovery, or the end of a pause.
    Back,
}

/// A text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Label {
    /// Record that it describes.
    pub index: Option<usize>,
    /// Content, which may have several lines.
    pub text: String,
    /// Appearance.
    pub look: Look,
    /// Position.
    pub place: Place,
}

/// Position of a label.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    /// Centre of the text.
    pub centre: Point,
    /// Part of the text with a fixed position, independent of the width in the actual font.
    pub anchor: Anchor,
    /// Direction of the text.
    pub along: Direction,
    /// Space that it occupies.
    pub room: Room,
}

/// Part of a text that stays in place if the text is narrower than expected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    /// Left end.
    Start,
    /// Middle.
    Middle,
    /// Right end.
    End,
}

/// Appearance of a label.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    /// The name of a node.
    Name,
    /// A point in time.
    Time,
    /// The duration of a time span that is left out.
    Break,
    /// The label of an arrow.
    Packet,
    /// The label of a faint arrow.
    Quiet,
    /// A request.
    Request,
    /// A delivery.
    Deliver,
    /// Another text beside a lifeline.
    Note,
    /// A crash, an error or a cut.
    Fault,
}
