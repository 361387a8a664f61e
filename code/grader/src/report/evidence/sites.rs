//! Finds the function that is responsible for an effect, or for a change of a field.

use super::case::{Case, Cause, Effect, Event};
use super::source::{Function, Site, only};

/// The greatest number of calls in a row that the compiler is assumed to have turned into jumps.
const MOST_MISSING: usize = 4;

impl Case<'_> {
    pub(super) fn function(&self, site: Site) -> &Function {
        &self.source.functions[site.function]
    }

    /// Returns the handler of an event, and the text that selects the arms of its `match`.
    pub(super) fn handler(&self, event: &Event) -> Option<(usize, String)> {
        let (name, text) = match event.cause {
            _ if !event.heard.is_empty() && event.cause != Cause::Request => {
                ("on_receive", event.heard.join(" "))
            }
            Cause::Request => ("on_request", event.text.clone()),
            Cause::Packet(_) => ("on_receive", event.text.clone()),
            Cause::Timer => ("on_timeout", event.text.clone()),
            Cause::Recovery => ("on_recovery", String::new()),
        };
        Some((self.source.handler(name)?, text))
    }

    /// Returns the functions that may run in an event.
    pub(super) fn reachable(&self, event: &Event) -> Vec<usize> {
        let handler = self.handler(event);
        handler.map(|(handler, text)| self.source.reachable(handler, &text)).unwrap_or_default()
    }

    /// Returns the builder's lines on the call stack of an effect, the outermost first.
    pub(super) fn frames(&self, effect: &Effect) -> Vec<Site> {
        let text = format!("{:#}", effect.stack);
        let places = text.lines().rev().filter_map(|line| line.trim_start().strip_prefix("at "));
        let site = |place: &str| {
            let (rest, last) = place.rsplit_once(':')?;
            // Some systems give no column.
            let with_column = rest.rsplit_once(':').filter(|(_, line)| line.parse::<u32>().is_ok());
            let (file, line) = with_column.unwrap_or((rest, last));
            self.source.at(file, line.parse().ok()?)
        };
        places.filter_map(site).collect()
    }

    /// Returns the calls that lead to an effect, the outermost first. An optimised call may leave no frame; such a gap
    /// is filled if the source allows only one way.
    pub(super) fn stack(&self, event: &Event, effect: &Effect) -> Option<Vec<Site>> {
        let (handler, text) = self.handler(event)?;
        let asked = self.source.at(effect.noted.line.file, effect.noted.line.number)?;
        let mut stack: Vec<Site> = Vec::new();
        for site in self.frames(effect).into_iter().chain([asked]) {
            match stack.last().copied() {
                Some(last) if last.function == site.function => drop(stack.pop()),
                Some(last) => {
                    let calls = self.source.calls(last.function, &text);
                    let near = calls.iter().filter(|(_, line)| *line == last.line);
                    if !calls.iter().any(|(called, _)| *called == site.function)
                        || near.clone().count() == 1
                    {
                        let ways = near.flat_map(|(it, _)| self.ways(*it, site.function, &text, 0));
                        stack.extend(only(ways).unwrap_or_default());
                    }
                }
                None if self.function(site).name.starts_with("on_rec")
                    && site.function != handler => {}
                None => stack.extend(only(self.ways(handler, site.function, &text, 0))?),
            }
            stack.push(site);
        }
        Some(stack)
    }

    /// Returns all short chains of calls from one function to another.
    fn ways(&self, from: usize, to: usize, text: &str, depth: usize) -> Vec<Vec<Site>> {
        if from == to || depth == MOST_MISSING {
            return if from == to { vec![Vec::new()] } else { Vec::new() };
        }
        let mut ways = Vec::new();
        for (called, line) in self.source.calls(from, text) {
            for rest in self.ways(called, to, text, depth + 1) {
                ways.push([vec![Site { function: from, line }], rest].concat());
            }
        }
        ways
    }

    /// Returns the line that decided on an effect: the innermost one in a function that has a condition and only one
    /// caller. A function that is called in several places does what it is told.
    pub(super) fn decider(&self, event: &Event, effect: &Effect) -> Option<Site> {
        let stack = self.stack(event, effect)?;
        let decides = |site: &&Site| {
            self.function(**site).decides() && self.source.callers(site.function).len() <= 1
        };
        stack.iter().rev().find(decides).or(stack.first()).copied()
    }

    /// Returns the line that leads to an effect in the only function that chooses between this effect and none. A
    /// function that serves several callers and is given no node cannot be meant to choose for one sender.
    pub(super) fn gate(&self, event: &Event, effect: &Effect) -> Option<Site> {
        let (handler, text) = self.handler(event)?;
        let chooses = |site: &Site| {
            let function = self.function(*site);
            // The first `match` of a handler only tells the kinds of event apart.
            let dispatches = site.function == handler && function.line_of(&["match"]).is_some();
            function.branches(&text) > usize::from(dispatches)
                && (self.source.callers(site.function).len() <= 1 || function.takes("NodeId"))
        };
        only(self.stack(event, effect)?.into_iter().filter(chooses))
    }

    /// Returns the functions with a Boolean result that are called before a line, in its function.
    pub(super) fn conditions(&self, site: Site) -> Vec<usize> {
        let calls = self.source.calls(site.function, "").into_iter();
        let mut called: Vec<_> =
            calls.filter(|(_, line)| *line <= site.line).map(|it| it.0).collect();
        called.retain(|it| self.source.functions[*it].returns("bool"));
        called.sort_unstable();
        called.dedup();
        called
    }

    /// Does the same as [`Case::decider`], unless another function computes a part of the condition.
    pub(super) fn sole_decider(&self, event: &Event, effect: &Effect) -> Option<Site> {
        self.decider(event, effect).filter(|site| self.conditions(*site).is_empty())
    }

    /// Returns the lines that may change a field in an event, one for each function.
    pub(super) fn writers(&self, event: &Event, field: &str) -> Vec<Site> {
        let text = self.handler(event).map(|(_, text)| text).unwrap_or_default();
        let writes = |function: usize| {
            Some(Site { function, line: self.source.functions[function].changes(field, &text)? })
        };
        self.reachable(event).into_iter().filter_map(writes).collect()
    }

    /// Returns the line that changes one of these fields in an event, if only one function can.
    pub(super) fn writer<'a>(
        &self,
        event: &Event,
        fields: impl IntoIterator<Item = &'a str>,
    ) -> Option<Site> {
        let mut all: Vec<_> = fields.into_iter().flat_map(|it| self.writers(event, it)).collect();
        all.sort_by_key(|site| site.function);
        all.dedup_by_key(|site| site.function);
        only(all)
    }

    /// Returns the line with one of these words, if only one function that may run in the event has any.
    pub(super) fn caller_of(&self, event: &Event, methods: &[&str]) -> Option<Site> {
        only(self.reachable(event).into_iter().filter_map(|function| {
            let code = &self.source.functions[function];
            let line = methods.iter().find_map(|method| code.line_of(&[".", method, "("]))?;
            Some(Site { function, line })
        }))
    }
}
