package libraries;

import io.biplane.junit.sim.App;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.SimClock;

/** The faults that the locks and schedulers should survive. None stalls an instance for longer than its lease. */
final class Faults {
    private Faults() {}

    /** Injects one fault, chosen by the seed, and ends it after two seconds. A dead instance starts again. */
    static void strike(Chaos chaos, SimClock clock, App<?> app) {
        chaos.oneOf(
                () -> chaos.kill(app),
                () -> chaos.powerOff(app),
                () -> chaos.pause(app),
                () -> chaos.isolate(app),
                () -> chaos.beforeCommit(2).kill(app),
                () -> chaos.afterCommit(2).kill(app),
                () -> chaos.beforeCommit(2).pause(app),
                () -> chaos.loseCommitReply(4),
                () -> chaos.failCommit(4),
                () -> chaos.dropConnection(4),
                () -> chaos.kill("any_node"));
        clock.run("2s");
        chaos.healAll();
    }
}
