//! A layer on top of another one, which together are a layer again. Layers interact only here and in `beside.rs`.

use crate::layer::*;
pub use crate::queue::Queue;
use crate::service::AtLeast;
use serde::{Deserialize, Serialize};

/// The layer `upper` on top of the layer `lower`. Built by [`Layer::over`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Stack<U: Layer, L: Layer> {
    /// The upper layer, which uses `lower`.
    pub upper: U,
    /// The lower layer, which uses the service below the stack.
    pub lower: L,
    up: Queue<U>,
    down: Queue<L>,
}

/// Number of effects that two layers may exchange in one event before the run ends in an error.
pub const ENDLESS: u32 = 1 << 20;

#[derive(Clone, Copy)]
enum Side {
    Upper,
    Lower,
}

impl<U, L> Stack<U, L>
where
    U: Layer,
    L: Layer,
    L::Implements: AtLeast<U::Uses>,
{
    /// Puts `upper` on top of `lower`.
    pub fn new(upper: U, lower: L) -> Self {
        Stack { upper, lower, up: Queue::default(), down: Queue::default() }
    }

    /// Runs a handler of the upper layer, then passes effects between the layers.
    fn in_upper(&mut self, ctx: &mut Context<Self>, handle: impl FnOnce(&mut U, &mut Context<U>)) {
        self.up.run(ctx.env, |ctx| handle(&mut self.upper, ctx));
        self.settle(Side::Upper, ctx);
    }

    /// Runs a handler of the lower layer, then passes effects between the layers.
    fn in_lower(&mut self, ctx: &mut Context<Self>, handle: impl FnOnce(&mut L, &mut Context<L>)) {
        self.down.run(ctx.env, |ctx| handle(&mut self.lower, ctx));
        self.settle(Side::Lower, ctx);
    }

    /// Passes effects between the layers until none are left.
    ///
    /// The effects of each layer keep their order. Apart from that, all consequences of an effect
    /// in the other layer come before the next effect, as if the layers called each other, but no
    /// handler is entered while it is running.
    fn settle(&mut self, mut turn: Side, ctx: &mut Context<Self>) {
        for _ in 0..ENDLESS {
            if ctx.env.endless || (self.up.is_empty() && self.down.is_empty()) {
                break;
            }
            turn = match turn {
                Side::Upper => self.settle_upper(ctx),
                Side::Lower => self.settle_lower(ctx),
            };
        }
        if !self.up.is_empty() || !self.down.is_empty() {
            ctx.env.endless = true;
            self.up = Queue::default();
            self.down = Queue::default();
        }
    }

    /// Carries out the next effect of the upper layer. Returns the layer whose turn is next.
    fn settle_upper(&mut self, ctx: &mut Context<Self>) -> Side {
        let Some(effect) = self.up.next_for(ctx) else { return Side::Lower };
        match effect {
            Effect::Request(request) => {
                let request = <L::Implements as AtLeast<U::Uses>>::request(request);
                #[cfg(feature = "lines")]
                crate::lines::enter("on_request");
                self.down.run(ctx.env, |ctx| self.lower.on_request(request, ctx));
                return Side::Lower;
            }
            Effect::Indicate(indication) => ctx.indicate(indication),
            Effect::Store(change) => ctx.store(Either::First(change)),
            Effect::SetTimer(timer, after) => ctx.set_timer(Either::First(timer), after),
            Effect::CancelTimer(timer) => ctx.cancel_timer(Either::First(timer)),
        }
        Side::Upper
    }

    /// Carries out the next effect of the lower layer. Returns the layer whose turn is next.
    fn settle_lower(&mut self, ctx: &mut Context<Self>) -> Side {
        let Some(effect) = self.down.next_for(ctx) else { return Side::Upper };
        match effect {
            Effect::Request(request) => ctx.request(request),
            Effect::Indicate(indication) => {
                let indication = <L::Implements as AtLeast<U::Uses>>::indication(indication);
                #[cfg(feature = "lines")]
                crate::lines::enter("on_receive");
                self.up.run(ctx.env, |ctx| self.upper.on_receive(indication, ctx));
                return Side::Upper;
            }
            Effect::Store(change) => ctx.store(Either::Second(change)),
            Effect::SetTimer(timer, after) => ctx.set_timer(Either::Second(timer), after),
            Effect::CancelTimer(timer) => ctx.cancel_timer(Either::Second(timer)),
        }
        Side::Lower
    }
}

impl<U, L> Layer for Stack<U, L>
where
    U: Layer,
    L: Layer,
    L::Implements: AtLeast<U::Uses>,
{
    type Implements = U::Implements;
    type Uses = L::Uses;
    type Timer = Either<U::Timer, L::Timer>;
    type Stable = (U::Stable, L::Stable);
    const MODEL: Model = U::MODEL.meet(L::MODEL);

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        self.in_lower(ctx, L::on_start);
        self.in_upper(ctx, U::on_start);
    }
    fn on_request(&mut self, request: Request<U::Implements>, ctx: &mut Context<Self>) {
        self.in_upper(ctx, |upper, ctx| upper.on_request(request, ctx));
    }
    fn on_receive(&mut self, indication: Indication<L::Uses>, ctx: &mut Context<Self>) {
        self.in_lower(ctx, |lower, ctx| lower.on_receive(indication, ctx));
    }
    fn on_timeout(&mut self, timer: Self::Timer, ctx: &mut Context<Self>) {
        match timer {
            Either::First(timer) => self.in_upper(ctx, |upper, ctx| upper.on_timeout(timer, ctx)),
            Either::Second(timer) => self.in_lower(ctx, |lower, ctx| lower.on_timeout(timer, ctx)),
        }
    }
    fn on_recovery(fresh: Self, stable: Self::Stable, ctx: &mut Context<Self>) -> Self {
        let (mut up, mut down) = (Queue::<U>::default(), Queue::<L>::default());
        let lower = down.run(ctx.env, |ctx| L::on_recovery(fresh.lower, stable.1, ctx));
        let upper = up.run(ctx.env, |ctx| U::on_recovery(fresh.upper, stable.0, ctx));
        let mut stack = Stack { upper, lower, up, down };
        stack.settle(Side::Lower, ctx);
        stack
    }
    fn facts(&self) -> Vec<Fact> {
        let mut facts = self.upper.facts();
        facts.extend(self.lower.facts());
        facts
    }
    fn outline(&self) -> Vec<Fact> {
        let mut facts = self.upper.outline();
        facts.extend(self.lower.outline());
        facts
    }

    fn fits_among(&self, nodes: u32) -> bool {
        self.upper.fits_among(nodes) && self.lower.fits_among(nodes)
    }

    const RECOGNISES_RETRIES: bool = U::RECOGNISES_RETRIES;
    fn refusal(
        &self,
        request: &<U::Implements as Service>::Request,
    ) -> Option<crate::service::Refusal> {
        self.upper.refusal(request)
    }
}

/// A timer, message, change or other value of one of two layers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Either<A, B> {
    /// Value of the upper or left layer.
    First(A),
    /// Value of the lower or right layer.
    Second(B),
}

impl<A, B> Either<A, B> {
    /// Returns the value if it belongs to the first layer.
    pub fn first(&self) -> Option<&A> {
        match self {
            Either::First(first) => Some(first),
            Either::Second(_) => None,
        }
    }
    /// Returns the value if it belongs to the second layer.
    pub fn second(&self) -> Option<&B> {
        match self {
            Either::First(_) => None,
            Either::Second(second) => Some(second),
        }
    }
}
