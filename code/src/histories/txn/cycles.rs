//! Strongly connected components and shortest paths, from which `survey.rs` makes cycles.

use super::edge::Kind;
use super::graph::{Graph, Link};
use crate::basics::Value;
use std::collections::{BTreeMap, VecDeque};

/// Marks a transaction outside all strongly connected components.
pub(super) const NONE: u32 = u32::MAX;

/// Replaces the edges of a cycle of two transactions with a read-write edge by edges of one key, if there are any,
/// because they show a lost update. Returns all other cycles unchanged.
pub(super) fn of_one_key<K: Value + Ord, V: Value + Ord>(
    graph: &Graph<K, V>,
    links: Vec<u32>,
) -> Vec<u32> {
    let overwrites = |link: &u32| matches!(graph.link(*link).kind, Kind::ReadWrite(..));
    let [first, second] = links.as_slice() else { return links };
    if !links.iter().any(overwrites) {
        return links;
    }
    let by_key = |link: u32| {
        let (from, to) = (graph.link(link).from, graph.link(link).to);
        let alike = graph.from(from).iter().filter(|link| graph.link(**link).to == to);
        let alike = alike.filter_map(|link| match graph.link(*link).kind {
            Kind::ReadWrite(key, _) | Kind::WriteWrite(key, ..) => Some((key, *link)),
            Kind::WriteRead(..) | Kind::RealTime => None,
        });
        alike.collect::<BTreeMap<_, u32>>()
    };
    let there = by_key(*first);
    let back = by_key(*second).into_iter().find_map(|(key, back)| Some([*there.get(key)?, back]));
    back.map_or(links, |found| found.to_vec())
}

/// Selection of the edges. Each transaction is one place. If no two anti-dependencies may follow each other
/// (`is_apart`), it is two places: one is reached by such an edge, the other by any other edge.
pub(super) struct View<'g, 'a, K, V> {
    pub(super) graph: &'g Graph<'a, K, V>,
    pub(super) is_wanted: &'g dyn Fn(&Link<'a, K, V>) -> bool,
    pub(super) is_apart: bool,
}

impl<K: Value + Ord, V: Value + Ord> View<'_, '_, K, V> {
    fn len(&self) -> usize {
        self.graph.len() << u32::from(self.is_apart)
    }

    /// Returns the place behind a link and the number of the link, which is at index `next` among the links from
    /// `place`. Returns `Err` if the link may not be used, and `None` if there are no more links.
    fn step(&self, place: u32, next: usize) -> Option<Result<(u32, u32), ()>> {
        let node = place >> u32::from(self.is_apart);
        let number = *self.graph.from(node).get(next)?;
        let link = self.graph.link(number);
        let overwrites = link.is_anti();
        let is_open = (self.is_wanted)(link) && !(self.is_apart && overwrites && place & 1 == 1);
        Some(match (is_open, self.is_apart) {
            (false, _) => Err(()),
            (true, false) => Ok((link.to, number)),
            (true, true) => Ok(((link.to << 1) | u32::from(overwrites), number)),
        })
    }

    /// Returns the strongly connected components with at least two places (Tarjan's algorithm).
    fn knots(&self) -> Vec<Vec<u32>> {
        let all = self.len();
        let (mut found, mut low) = (vec![0u32; all], vec![0u32; all]);
        let (mut knots, mut stack, mut count) = (Vec::new(), Vec::new(), 0u32);
        // A place in a finished component cannot lower any other.
        const DONE: u32 = u32::MAX;
        let mut open: Vec<(u32, usize)> = Vec::new();
        for start in 0..all as u32 {
            if found[start as usize] != 0 {
                continue;
            }
            open.push((start, 0));
            while let Some((place, next)) = open.last_mut() {
                let (place, at) = (*place, *next);
                *next += 1;
                if at == 0 {
                    count += 1;
                    (found[place as usize], low[place as usize]) = (count, count);
                    stack.push(place);
                }
                match self.step(place, at) {
                    Some(Err(())) => {}
                    Some(Ok((to, _))) if found[to as usize] == 0 => open.push((to, 0)),
                    Some(Ok((to, _))) => {
                        low[place as usize] = low[place as usize].min(low[to as usize]);
                    }
                    None => {
                        open.pop();
                        let lowest = low[place as usize];
                        if let Some((before, _)) = open.last() {
                            low[*before as usize] = low[*before as usize].min(lowest);
                        }
                        if lowest == found[place as usize] {
                            let knot = knot_of(place, &mut stack);
                            knot.iter().for_each(|place| low[*place as usize] = DONE);
                            knots.extend(Some(knot).filter(|knot| knot.len() > 1));
                        }
                    }
                }
            }
        }
        knots
    }

    /// Returns the number of the strongly connected component of each place, or [`NONE`].
    pub(super) fn knot_of(&self) -> Vec<u32> {
        let mut knot_of = vec![NONE; self.len()];
        for (number, knot) in (0..).zip(self.knots()) {
            knot.into_iter().for_each(|place| knot_of[place as usize] = number);
        }
        knot_of
    }
}

/// Removes this place and all later ones from the stack, and returns them.
fn knot_of(place: u32, stack: &mut Vec<u32>) -> Vec<u32> {
    let begin = stack.iter().rposition(|other| *other == place);
    stack.split_off(begin.unwrap_or_default())
}

/// Last step of a search to a place.
#[derive(Clone, Copy, Default)]
struct Reached {
    link: u32,
    before: u32,
    /// Number of the search, from 1.
    search: u32,
}

/// Searches for shortest paths with a limit on the work.
pub(super) struct Ways<'v, 'g, 'a, K, V> {
    view: &'v View<'g, 'a, K, V>,
    reached: Vec<Reached>,
    searches: u32,
    /// Number of edges that all searches have looked at.
    pub(super) looked: u64,
}

impl<'v, 'g, 'a, K: Value + Ord, V: Value + Ord> Ways<'v, 'g, 'a, K, V> {
    pub(super) fn through(view: &'v View<'g, 'a, K, V>) -> Self {
        let reached = vec![Reached::default(); view.len()];
        Ways { view, reached, searches: 0, looked: 0 }
    }

    /// Returns the links on a shortest path of at least one link. Gives up after looking at about `limit` edges.
    pub(super) fn shortest(
        &mut self,
        from: u32,
        to: u32,
        is_in: &dyn Fn(u32) -> bool,
        limit: u64,
    ) -> Option<Vec<u32>> {
        let end = self.looked.saturating_add(limit);
        self.searches += 1;
        let mut open = VecDeque::from([from]);
        while let Some(place) = open.pop_front().filter(|_| self.looked < end) {
            for next in 0.. {
                let Some(step) = self.view.step(place, next) else { break };
                self.looked += 1;
                let Ok((target, link)) = step else { continue };
                let reached = &mut self.reached[target as usize];
                if reached.search == self.searches || !is_in(target) {
                    continue;
                }
                *reached = Reached { link, before: place, search: self.searches };
                if target == to {
                    return Some(self.back(from, to));
                }
                open.push_back(target);
            }
        }
        None
    }

    /// Returns the path that led to `to`.
    fn back(&self, from: u32, to: u32) -> Vec<u32> {
        let mut links = Vec::new();
        let mut place = to;
        loop {
            let Reached { link, before, .. } = self.reached[place as usize];
            links.push(link);
            place = before;
            if place == from {
                break;
            }
        }
        links.reverse();
        links
    }
}
