// Exercise 14: each task compares two readings, and only one kind of clock gets it right.

/// How far B's time of day is behind A's. All times are in seconds.
const SKEW: i64 = 20;

/// The three clocks of a computer.
#[derive(Clone, Copy)]
struct Clocks {
    time_of_day: i64,
    monotonic: i64,
    logical: i64,
}

const A: Clocks = Clocks { time_of_day: 50_000, monotonic: 900, logical: 7 };
const B: Clocks = Clocks { time_of_day: A.time_of_day - SKEW, monotonic: 300, logical: 2 };

impl Clocks {
    fn wait(self, time: i64) -> Self {
        Clocks { time_of_day: self.time_of_day + time, monotonic: self.monotonic + time, ..self }
    }
    fn ntp_step(self, step: i64) -> Self {
        Clocks { time_of_day: self.time_of_day + step, ..self }
    }
    fn reboot(self) -> Self {
        Clocks { monotonic: 0, ..self }
    }
    fn receive(self, sender: Clocks) -> Self {
        Clocks { logical: self.logical.max(sender.logical) + 1, ..self }
    }
    /// Returns how much later than A's first reading this one is, by each clock.
    fn since_start(self) -> [i64; 3] {
        [self.time_of_day - A.time_of_day, self.monotonic - A.monotonic, self.logical - A.logical]
    }
}

/// Returns each task's question, with the second of its two readings.
fn tasks() -> [(&'static str, Clocks); 3] {
    [
        ("(a, b) Have 5 s passed, while NTP stepped back?", A.wait(5).ntp_step(-8)),
        ("(c, e) B got A's value, and wrote. Is that later?", B.wait(4).receive(A)),
        ("(d) Has a day passed, with a reboot?", A.wait(86_000).reboot().wait(400)),
    ]
}

pub(crate) fn main() {
    println!("{:50}  time of day  monotonic  logical", "Second reading minus first reading");
    for (question, clocks) in tasks() {
        let [time_of_day, monotonic, logical] = clocks.since_start();
        println!("{question:50}  {time_of_day:11}  {monotonic:9}  {logical:7}");
    }
}
