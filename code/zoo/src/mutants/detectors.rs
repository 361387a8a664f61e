// Mutants of failure detectors.

use super::{Mutant, Topic};

/// The topic.
pub(super) const TOPIC: Topic = Topic { name: "detectors", mutants: MUTANTS };

const MUTANTS: &[Mutant] = mutants! {
    in "detector/heartbeat.rs" of "failure-detector-perfect" {
        "detector-only-the-way" breaks "failure_detector::strong_accuracy": "the detector waits for one period plus the maximum packet delay, as if nodes never paused",
            - "let patience = self.timeout[node] + 1;"
            + "let patience = self.timeout[node].min(self.period + 200 * MILLIS) + 1;";
        "detector-one-heartbeat" breaks "failure_detector::strong_accuracy": "a node sends one heartbeat, and then no more",
            - "        ctx.set_timer(Timer::Beat, self.period..self.period + 1);\n"
            + "";
        "detector-waits-once-heard" breaks "failure_detector::strong_completeness": "the detector watches only nodes from which it has received a heartbeat",
            - "        for node in self.others(ctx.me) {
            self.wait_for(node, ctx);
        }
"
            + "";
        "detector-any-heartbeat" breaks "failure_detector::strong_completeness": "the detector takes a heartbeat from one node as a sign that all nodes are alive",
            - "        self.wait_for(from, ctx);"
            + "        for node in self.others(ctx.me) {
            self.wait_for(node, ctx);
        }";
        "detector-says-it-again" breaks "failure_detector::turns": "the detector keeps watching a node that it suspects, and suspects it again",
            - "                ctx.indicate(Suspicion::Suspect(node));"
            + "                ctx.indicate(Suspicion::Suspect(node));
                self.wait_for(node, ctx);";
    }
    in "detector/heartbeat.rs" of "failure-detector" {
        "detector-never-restores" breaks "failure_detector::eventual_strong_accuracy": "the detector never withdraws a suspicion",
            - "            ctx.indicate(Suspicion::Restore(from));"
            + "            self.suspected.insert(from);";
        "detector-fixed-timeout" breaks "failure_detector::eventual_strong_accuracy": "the detector does not wait longer after a false suspicion",
            - "            self.timeout[from] += self.growth;\n"
            + "";
        "detector-no-second-look" breaks "failure_detector::strong_completeness": "the detector stops watching a node that it has suspected once",
            - "            ctx.indicate(Suspicion::Restore(from));
        }
        self.wait_for(from, ctx);"
            + "            ctx.indicate(Suspicion::Restore(from));
        } else {
            self.wait_for(from, ctx);
        }";
    }
};
