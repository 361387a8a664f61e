// Mutants of Physical clocks, chapter 3.

use super::{Mutant, Topic};

/// The topic.
pub(super) const TOPIC: Topic = Topic { name: "clocks", mutants: MUTANTS };

const MUTANTS: &[Mutant] = mutants! {
    in "clock/ntp.rs" of "ntp" {
        "ntp-forgets-the-servers-work" breaks "clock_sync::half_the_delay": "the client counts the server's processing time as network delay",
            - "        difference(self.t4, self.t1) - difference(self.t3, self.t2)"
            + "        difference(self.t4, self.t1)";
        "ntp-whole-delay" breaks "clock_sync::half_the_delay": "the client adds the whole delay to the server's time, instead of half of it",
            - "self.t3.saturating_add_signed(self.delay() / 2)"
            + "self.t3.saturating_add_signed(self.delay())";
        "ntp-no-delay" breaks "clock_sync::half_the_delay": "the client ignores that the answer took some time to arrive",
            - "self.t3.saturating_add_signed(self.delay() / 2)"
            + "self.t3";
        "ntp-wrong-sign" breaks "clock_sync::half_the_delay": "the client calculates how far the server is behind, instead of how far its own clock is behind",
            - "        difference(self.server_time(), self.t4)"
            + "        difference(self.t4, self.server_time())";
        "ntp-believes-one-server" breaks "clock_sync::error_is_bounded": "the client trusts the first server that responds, and does not compare it with the others",
            - "match combine(&self.samples, self.servers.len())"
            + "match combine(&self.samples[..self.samples.len().min(1)], 1)";
        "ntp-gives-up" breaks "clock_sync::corrected_in_the_end": "the client waits for answers that were lost, and never asks again",
            - "                self.repeated += 1;
                self.begin_round(ctx);
"
            + "";
    }
    in "clock/discipline.rs" of "ntp" {
        "discipline-wrong-sign" breaks "clock_sync::error_is_bounded": "the node corrects its clock in the wrong direction, so a clock that is behind falls even further behind",
            - "                let correction = self.clock.correct(counter, skew);"
            + "                let correction = self.clock.correct(counter, -skew);";
        "discipline-always-slews" breaks "clock_sync::correction_by_the_rule": "the node slews every skew, however large, which would take twelve weeks for an hour",
            - "        STEP_FROM..PANIC_FROM => Correction::Step,"
            + "        STEP_FROM..PANIC_FROM => Correction::Slew,";
        "discipline-never-panics" breaks "clock_sync::correction_by_the_rule": "the node steps its clock even if the skew is so large that a human should look at it",
            - "        PANIC_FROM.. => Correction::Panic,"
            + "        PANIC_FROM.. => Correction::Step,";
        "discipline-slews-the-limit" breaks "clock_sync::correction_by_the_rule": "the node slews a skew of exactly 125 ms, which it should step",
            - "        0..STEP_FROM => Correction::Slew,
        STEP_FROM..PANIC_FROM => Correction::Step,"
            + "        0..=STEP_FROM => Correction::Slew,
        0..PANIC_FROM => Correction::Step,";
        "discipline-slews-at-once" breaks "clock_sync::monotonic_keeps_its_rate": "the node removes a small skew at once, so that both of its clocks jump",
            - "        let slewed = self.slew.clamp(-most, most);"
            + "        let _ = most;
        let slewed = if elapsed == 0 { 0 } else { self.slew };";
        "discipline-steps-the-monotonic-clock" breaks "clock_sync::monotonic_keeps_its_rate": "the node steps its monotonic clock together with the time of day",
            - "                self.time_of_day = self.time_of_day.saturating_add_signed(skew);"
            + "                self.monotonic = self.monotonic.saturating_add_signed(skew);
                self.time_of_day = self.time_of_day.saturating_add_signed(skew);";
        "discipline-forgets-drift" breaks "clock_sync::error_is_bounded": "the node claims that its clock is as accurate as just after the last correction, and forgets the drift",
            - "        Some(error + drift(age) + self.clock.to_slew(counter).unsigned_abs())"
            + "        let _ = age;
        Some(error + self.clock.to_slew(counter).unsigned_abs())";
        "discipline-forgets-what-is-left" breaks "clock_sync::error_is_bounded": "the node claims that its clock is correct while it is still being slewed",
            - "        Some(error + drift(age) + self.clock.to_slew(counter).unsigned_abs())"
            + "        Some(error + drift(age))";
    }
};
