// Design: version vectors; a set applies locally at once, and replaces the values that it dominates.

use distsys::layer::*;
use distsys::service::*;
use std::collections::BTreeMap;

type Version = BTreeMap<NodeId, u64>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MultiValueMap<K: Ord, V> {
    seen: Version,
    values: BTreeMap<K, BTreeMap<(NodeId, u64), V>>,
}

impl<K: Value + Ord, V: Value> MultiValueMap<K, V> {
    pub fn new() -> Self {
        MultiValueMap { seen: Version::new(), values: BTreeMap::new() }
    }

    fn apply(
        &mut self,
        from: NodeId,
        (key, value, version): (K, V, Version),
        ctx: &mut Context<Self>,
    ) {
        self.seen.insert(from, version[&from]);
        let values = self.values.entry(key.clone()).or_default();
        values.retain(|(node, number), _| version.get(node) < Some(number));
        values.insert((from, version[&from]), value);
        self.tell(key, ctx);
    }

    fn tell(&self, key: K, ctx: &mut Context<Self>) {
        let values = self.values.get(&key).into_iter().flat_map(|it| it.values().cloned());
        ctx.indicate(Holds { values: values.collect(), key });
    }
}

impl<K: Value + Ord, V: Value> Layer for MultiValueMap<K, V> {
    type Implements = SharedMap<K, V>;
    type Uses = CausalBroadcast<(K, V, Version)>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, request: MapRequest<K, V>, ctx: &mut Context<Self>) {
        match request {
            MapRequest::Read { key } => self.tell(key, ctx),
            MapRequest::Set { key, value } => {
                *self.seen.entry(ctx.me).or_default() += 1;
                let update = (key, value, self.seen.clone());
                ctx.broadcast(update.clone());
                self.apply(ctx.me, update, ctx);
            }
        }
    }

    fn on_receive(
        &mut self,
        Deliver { from, msg }: Deliver<(K, V, Version)>,
        ctx: &mut Context<Self>,
    ) {
        if from != ctx.me {
            self.apply(from, msg, ctx);
        }
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
