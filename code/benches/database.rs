//! A simulated database with concurrent clients, which makes histories of transactions for the benchmark and the tests.

use histories::txn::{Action, Outcome, Store, Transaction};

/// History of transactions on numbered keys.
pub type History = Vec<Transaction<u32, u32>>;

/// Random numbers that are the same in every run (SplitMix64).
pub struct Draws(pub u64);

impl Draws {
    /// Returns the next number that is less than `bound`.
    pub fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = self.0;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((mixed ^ (mixed >> 31)) % bound as u64) as usize
    }
}

/// Way in which the database executes transactions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Engine {
    /// All at once, at some moment between request and response: strictly serializable.
    Serial,
    /// The same, but a transaction that only reads gets an old snapshot: serializable.
    Lagging,
    /// On a snapshot, and of two concurrent writers of a key the second fails: snapshot isolation.
    Snapshots,
    /// Each read sees the latest commits: read committed.
    Latest,
    /// Each write is visible at once, and is taken back if its transaction fails: no isolation.
    InPlace,
}

/// Database and workload.
#[derive(Clone, Copy, Debug)]
pub struct Shape {
    /// Kind of the values: lists or registers.
    pub store: Store,
    /// Isolation that the database provides.
    pub engine: Engine,
    /// Number of transactions in the history.
    pub transactions: usize,
    /// Number of concurrent clients.
    pub clients: usize,
    /// Number of keys in use at a time. The first ones are used most.
    pub keys: usize,
    /// Number of writes after which a new key replaces a key.
    pub writes: u32,
    /// One of this many transactions fails, and one has an unknown outcome.
    pub trouble: usize,
}

/// Transaction of a client that has not got its response yet.
#[derive(Clone, Copy)]
struct Open {
    index: usize,
    /// Number of commits when it started.
    snapshot: usize,
    /// Number of its steps so far: the start, one for each action, the commit, and the response.
    steps: usize,
}

struct Database {
    shape: Shape,
    draws: Draws,
    history: History,
    /// For each key, its values, each with the number of commits before it.
    logs: Vec<Vec<(usize, u32)>>,
    commits: usize,
    /// The keys in use, each with the number of its writes.
    keys: Vec<(u32, u32)>,
}

/// Returns a history of transactions with one to four actions. Half of the actions are writes.
pub fn history(shape: Shape, seed: u64) -> History {
    let keys = (0..shape.keys as u32).map(|key| (key, 0)).collect();
    let (draws, logs) = (Draws(seed), vec![Vec::new(); shape.keys]);
    let mut database = Database { shape, draws, history: Vec::new(), logs, commits: 0, keys };
    let mut clients: Vec<Option<Open>> = vec![None; shape.clients];
    let mut clock = 0;
    while database.history.len() < shape.transactions || clients.iter().any(Option::is_some) {
        clock += 1;
        let client = &mut clients[database.draws.below(shape.clients)];
        *client = match *client {
            Some(open) => database.step(open, clock),
            None if database.history.len() < shape.transactions => Some(database.request(clock)),
            None => None,
        };
    }
    database.history
}

impl Database {
    fn request(&mut self, invoked: u64) -> Open {
        let actions = (0..=self.draws.below(4)).map(|_| self.action()).collect();
        let outcome = Outcome::Committed;
        self.history.push(Transaction { actions, outcome, invoked, returned: None });
        Open { index: self.history.len() - 1, snapshot: 0, steps: 0 }
    }

    fn action(&mut self) -> Action<u32, u32> {
        let among = 1 + self.draws.below(self.shape.keys + 1).min(self.shape.keys - 1);
        let (key, writes) = &mut self.keys[self.draws.below(among)];
        if self.draws.below(2) == 0 {
            return Action::Read(*key, Vec::new());
        }
        if *writes == self.shape.writes {
            (*key, *writes) = (self.logs.len() as u32, 0);
            self.logs.push(Vec::new());
        }
        *writes += 1;
        Action::Write(*key, *writes)
    }

    /// Takes the next step of a transaction. Returns `None` after the last.
    fn step(&mut self, mut open: Open, clock: u64) -> Option<Open> {
        let actions = self.history[open.index].actions.len();
        match (open.steps, self.shape.engine) {
            (0, _) => open.snapshot = self.commits,
            (step, _) if step == actions + 1 => self.commit(open),
            (step, _) if step > actions => {
                self.respond(open.index, clock);
                return None;
            }
            (_, Engine::Serial | Engine::Lagging) => {}
            (step, Engine::Snapshots) => self.execute(open.index, step - 1, open.snapshot),
            (step, _) => self.execute(open.index, step - 1, usize::MAX),
        }
        Some(Open { steps: open.steps + 1, ..open })
    }

    /// Executes one action on the state after this number of commits.
    fn execute(&mut self, index: usize, at: usize, snapshot: usize) {
        let is_in_place = self.shape.engine == Engine::InPlace;
        let (before, rest) = self.history[index].actions.split_at_mut(at);
        match &mut rest[0] {
            Action::Write(key, value) if is_in_place => self.logs[*key as usize].push((0, *value)),
            Action::Write(..) => {}
            Action::Read(key, content) => {
                let log = &self.logs[*key as usize];
                let log = &log[..log.partition_point(|(commit, _)| *commit < snapshot)];
                let own = writes(before).filter(|(other, _)| other == key && !is_in_place);
                let mut values = log.iter().map(|it| it.1).chain(own.map(|it| it.1));
                *content = match self.shape.store {
                    Store::Lists => values.collect(),
                    Store::Registers => values.next_back().into_iter().collect(),
                };
            }
        }
    }

    fn commit(&mut self, Open { index, snapshot, .. }: Open) {
        let engine = self.shape.engine;
        let written: Vec<(u32, u32)> = writes(&self.history[index].actions).collect();
        if matches!(engine, Engine::Serial | Engine::Lagging) {
            let is_old = engine == Engine::Lagging && written.is_empty();
            let snapshot =
                self.commits.saturating_sub(if is_old { self.draws.below(20) } else { 0 });
            (0..self.history[index].actions.len()).for_each(|at| self.execute(index, at, snapshot));
        }
        let last = |(key, _): &(u32, u32)| self.logs[*key as usize].last();
        let is_second = written.iter().filter_map(last).any(|(commit, _)| *commit >= snapshot);
        if (engine == Engine::Snapshots && is_second) || self.draws.below(self.shape.trouble) == 0 {
            self.history[index].outcome = Outcome::Aborted;
            for (key, value) in written.into_iter().filter(|_| engine == Engine::InPlace) {
                self.logs[key as usize].retain(|(_, other)| *other != value);
            }
            return;
        }
        for (key, value) in written.into_iter().filter(|_| engine != Engine::InPlace) {
            self.logs[key as usize].push((self.commits, value));
        }
        self.commits += 1;
    }

    fn respond(&mut self, index: usize, clock: u64) {
        let transaction = &mut self.history[index];
        match self.draws.below(self.shape.trouble) {
            0 => transaction.outcome = Outcome::Unknown,
            _ => transaction.returned = Some(clock),
        }
        if transaction.outcome != Outcome::Committed {
            transaction.actions.retain(|action| matches!(action, Action::Write(..)));
        }
    }
}

/// Returns the keys and values that these actions write.
pub fn writes(actions: &[Action<u32, u32>]) -> impl DoubleEndedIterator<Item = (u32, u32)> {
    actions.iter().filter_map(|action| match action {
        Action::Write(key, value) => Some((*key, *value)),
        Action::Read(..) => None,
    })
}
