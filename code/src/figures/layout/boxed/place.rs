//! Places the labels in a box, the important ones first, and each in the longest wording that finds a clear place.

use super::columns::{EDGE, Plan, Wording, name_width};
use super::spots::{Event, Spot, level_spots, lifelines_under, on_arrow};
use super::{times, wordings};
use crate::layout::fit::wrapped;
use crate::layout::measure::{Direction, Letters, Point, Room};
use crate::layout::place::Placer;
use crate::layout::rows::Moment;
use crate::layout::texts::{gaps_of, links, links_text};
use crate::layout::{Arrow, Label, Layout, Look, Place, Tip};
use simulator::trace::What;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The heights of the names: in one row, or in two if they would touch.
const NAMES: (i32, [i32; 2]) = (22, [9, 24]);

/// What a reader loses without a label, in points. A shortened label loses a quarter of that.
mod worth {
    pub(super) const MARKED: i32 = 2000;
    /// A request, an indication or a fault.
    pub(super) const EVENT: i32 = 160;
    pub(super) const PACKET: i32 = 24;
    pub(super) const NOTE: i32 = 24;
    /// That a label stands right at its event.
    pub(super) const NEARNESS: i32 = 12;
    pub(super) const ROUTINE: i32 = 4;
}

/// The labels that a layout has shortened or left out.
#[derive(Default)]
pub(super) struct Losses {
    pub(super) points: i32,
    /// The records whose labels might gain by more room.
    pub(super) cramped: Vec<usize>,
}

/// Returns the layout with this additional space above each moment.
pub(super) fn all(plan: &Plan, moments: &[Moment], extra: &[i32]) -> (Layout, Losses) {
    let rows = plan.frame.rows(moments, extra);
    let placer = Placer::new(&plan.frame, &rows, moments);
    let mut filler = Filler { plan, placer, losses: Losses::default() };
    filler.names();
    if plan.frame.gutter > 0 {
        times::place(&mut filler.placer, moments);
    }
    filler.events(moments);
    filler.links(moments);
    filler.folds();
    filler.packets();
    let layout = filler.placer.finish(moments);
    (Layout { width: plan.frame.width, ..layout }, filler.losses)
}

struct Filler<'a> {
    plan: &'a Plan<'a>,
    placer: Placer<'a>,
    losses: Losses,
}

impl Filler<'_> {
    fn names(&mut self) {
        let Plan { names, frame, .. } = self.plan;
        let all = || names.iter().zip(&frame.columns);
        let touch = all().zip(all().skip(1)).any(|((one, left), (other, right))| {
            (name_width(one) + name_width(other)) / 2 + EDGE > right - left
        });
        for (number, (name, &x)) in all().enumerate() {
            let y = if touch { NAMES.1[number % 2] } else { NAMES.0 };
            let place = Place::level(Point::at(x, y), name_width(name));
            self.placer.occupancy.add(Label {
                index: None,
                text: name.clone(),
                look: Look::Name,
                place,
            });
        }
    }

    /// Places the labels beside the lifelines.
    fn events(&mut self, moments: &[Moment]) {
        let (plan, rows) = (self.plan, self.placer.rows);
        let frame = &plan.frame;
        let of_nodes = moments.iter().filter(|moment| !moment.of_links);
        let records =
            of_nodes.flat_map(|moment| moment.records.iter().map(move |&it| (it, moment)));
        let mut labelled: Vec<_> = records
            .filter_map(|(index, moment)| Some((index, moment, frame.side_text(index)?.1)))
            .collect();
        let worth_of = |index: usize, look| match look {
            _ if frame.style.marked.contains(&index) => worth::MARKED,
            Look::Note => worth::NOTE,
            _ => worth::EVENT,
        };
        labelled.sort_by_key(|&(index, _, look)| Reverse(worth_of(index, look)));
        for (index, moment, look) in labelled {
            let Some(x) = frame.column(moment.node) else { continue };
            let (letters, distance) = plan.setting(index, look);
            let event =
                Event { node: moment.node, at: Point::at(x, rows.y[&index]), letters, distance };
            let spots =
                |text: &str| event.places(plan, text).into_iter().map(|it| (index, it)).collect();
            let labels = self.placer.occupancy.labels.len();
            self.put(index, &plan.beside[&index], look, worth_of(index, look), &spots);
            if self
                .placer
                .occupancy
                .labels
                .get(labels)
                .is_some_and(|it| !event.is_right_at(&it.place))
            {
                self.losses.points += worth::NEARNESS;
                self.losses.cramped.push(index);
            }
        }
    }

    /// Places the labels of cuts and healed links, as near to the first of these links as they fit.
    fn links(&mut self, moments: &[Moment]) {
        let (plan, rows) = (self.plan, self.placer.rows);
        let frame = &plan.frame;
        for (moment, &y) in moments.iter().zip(&rows.starts).filter(|(it, _)| it.of_links) {
            let (first, links) = (moment.records[0], links(frame.story, &moment.records));
            let (from, to) = links[0];
            let last = to.0 as usize - usize::from(from < to);
            let gap = gaps_of(&links, frame.columns.len()).first().copied().unwrap_or(last);
            let Some(&[left, right]) = frame.columns.get(gap..gap.saturating_add(2)) else {
                continue;
            };
            let text = links_text(frame.story, frame.style, &moment.records);
            let verb =
                if text.ends_with("cut") || text.ends_with("cut off") { "cut" } else { "healed" };
            let look = if verb == "cut" { Look::Fault } else { Look::Note };
            let broken = wrapped(&text, plan.letters.as_usual(frame.width / 2));
            let wordings = [(text, false), (broken, false), (verb.to_string(), true)]
                .map(|(text, is_shortened)| Wording { text, is_shortened });
            let middle = i32::midpoint(left, right);
            let spots = |text: &str| {
                level_spots(first, Point::at(middle, y), text, plan.letters, frame.width)
            };
            self.put(first, &wordings, look, worth::EVENT, &spots);
        }
    }

    /// Places the labels of folded repetitions.
    fn folds(&mut self) {
        let (frame, rows) = (&self.plan.frame, self.placer.rows);
        for &(y, record) in &rows.folds {
            let text = frame.story.folds[&record].text();
            let x = frame.column(frame.story.trace.records[record].node).unwrap_or(0);
            let wordings = [Wording { text, is_shortened: false }];
            let spots = |text: &str| {
                level_spots(record, Point::at(x, y), text, Letters::USUAL, frame.width)
            };
            self.put(record, &wordings, Look::Break, worth::EVENT, &spots);
        }
    }

    /// Places the labels of packets. Routine packets get theirs only if all others are whole.
    fn packets(&mut self) {
        let plan = self.plan;
        let is_marked = |arrow: &Arrow| {
            plan.frame.story.flight(arrow.index).is_some_and(|it| plan.is_marked(it))
        };
        let worth_of = |fan: &[Arrow]| match fan[0] {
            _ if fan.iter().any(is_marked) => worth::MARKED,
            Arrow { quiet: true, .. } | Arrow { copy: true, .. } => worth::ROUTINE,
            _ => worth::PACKET,
        };
        let mut fans = self.fans();
        fans.sort_by_key(|fan| Reverse(worth_of(fan)));
        let mut are_others_whole = true;
        for fan in fans {
            let (first, worth) = (fan[0], worth_of(&fan));
            let look = if first.quiet || first.copy { Look::Quiet } else { Look::Packet };
            let wordings = &plan.on_arrow[&first.index];
            let spots = |text: &str| fan.iter().flat_map(|&it| on_arrow(plan, it, text)).collect();
            if worth != worth::ROUTINE {
                are_others_whole &= self.put(first.index, wordings, look, worth, &spots);
            } else if plan.space.labels_routine && are_others_whole {
                self.put(first.index, wordings, look, worth, &spots);
            } else if plan.space.labels_routine {
                self.losses.points += worth;
            }
        }
    }

    /// Groups equal packets that leave a node together in one direction, and so share a label. Those that arrive come first.
    fn fans(&self) -> Vec<Vec<Arrow>> {
        let frame = &self.plan.frame;
        let mut fans: BTreeMap<_, Vec<Arrow>> = BTreeMap::new();
        for &arrow in &self.placer.occupancy.arrows {
            let (Some(flight), Some(text)) =
                (frame.story.flight(arrow.index), frame.arrow_text(arrow.index))
            else {
                continue;
            };
            let direction = flight.id.to.cmp(&flight.id.from);
            let wording = wordings::of_packet(text).remove(0);
            fans.entry((arrow.from.y, arrow.from.x, direction, wording)).or_default().push(arrow);
        }
        for fan in fans.values_mut() {
            fan.sort_by_key(|it| Reverse((it.tip == Tip::Head, (it.to.x - it.from.x).abs())));
        }
        fans.into_values().collect()
    }

    /// Places the first wording that has a clear spot, notes the loss, and returns whether the label is whole.
    fn put(
        &mut self,
        index: usize,
        wordings: &[Wording],
        look: Look,
        worth: i32,
        spots: &dyn Fn(&str) -> Vec<Spot>,
    ) -> bool {
        let found = wordings.iter().enumerate().find_map(|(rank, wording)| {
            let spot = spots(&wording.text).into_iter().find(|spot| self.is_clear(spot))?;
            Some((rank, wording, spot))
        });
        let Some((rank, wording, (owner, place))) = found else {
            self.placer.homeless.push(index);
            self.losses.points += worth;
            self.losses.cramped.extend((!wordings.is_empty()).then_some(index));
            return false;
        };
        let text = wording.text.clone();
        self.placer.occupancy.add(Label { index: Some(owner), text, look, place });
        if wording.is_shortened {
            self.losses.points += worth / 4;
            self.losses.cramped.extend((rank > 0).then_some(index));
        }
        !wording.is_shortened
    }

    /// Returns whether a label would lie within the picture, and cover no label, no other arrow and no mark.
    fn is_clear(&self, (index, place): &Spot) -> bool {
        let (frame, occupancy) = (&self.plan.frame, &self.placer.occupancy);
        let (left, right, ..) = place.room.bounds();
        left > frame.gutter
            && right < frame.width
            && occupancy.is_free(place)
            && !occupancy.covers_a_line(&place.room, *index)
            && !lifelines_under(&frame.columns, place).any(|node| self.has_event(node, &place.room))
    }

    /// Returns whether a node has an event with a mark within this room.
    fn has_event(&self, node: usize, room: &Room) -> bool {
        let (frame, rows) = (&self.plan.frame, self.placer.rows);
        rows.y.iter().any(|(&index, &y)| {
            let record = &frame.story.trace.records[index];
            record.node.0 as usize == node
                && !matches!(record.what, What::Cut { .. } | What::Heal { .. })
                && room.overlaps(&Room::around(
                    Point::at(frame.columns[node], y),
                    14,
                    10,
                    Direction::LEVEL,
                ))
        })
    }
}
