package io.biplane.junit.sim;

import io.biplane.recovery.changefeed.StoredFeed;
import io.biplane.runner.api.StepOutcome;
import io.biplane.scenario.timeline.ApplicationFault;
import io.biplane.scenario.timeline.VerbFacts;
import io.biplane.sqlserver.record.JobStatus;
import io.biplane.testbed.cluster.SimCluster;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Lists and restarts the changefeeds of a test's clusters. */
@NullMarked
final class Changefeeds {
    /**
     * A restart waits so long for the rows that are committed, since it repeats only what was sent.
     * Our choice: several batches, and less than a checkpoint trails the present.
     */
    static final long SENDING_NANOS = 1_000_000_000L;

    private static final VerbFacts RESTART = ConnectionSteps.factsOf("restart_changefeed");
    private static final String RESTARTED = "changefeed.restarted";

    private Changefeeds() {}

    /** Without those whose job's row has no running replica. */
    static List<StoredFeed> all(RunningTest test) {
        return test.run().clusters().all().stream()
                .map(SimCluster::storedTables)
                .flatMap(stores -> stores.tenants().flatMap(tenant -> stores.jobsOf(tenant.id())))
                .flatMap(job -> StoredFeed.of(job).stream())
                .toList();
    }

    static List<StoredFeed> running(RunningTest test) {
        return all(test).stream()
                .filter(feed -> feed.job().status() == JobStatus.RUNNING)
                .toList();
    }

    /** A new job's row may still be an intent, but its statement has tried the sink. */
    static boolean mayRun(RunningTest test) {
        return test.run().clusters().kafka().exists() || test.run().count("changefeed.started") > 0;
    }

    /** Restarts the running feeds as a step, which fires when time next passes. */
    static Fault restart(RunningTest test, String id) {
        List<StoredFeed> feeds = running(test);
        List<Long> jobs = feeds.stream().map(feed -> feed.job().id()).distinct().toList();
        jobs.forEach(test.run().clusters().all().getFirst()::restartChangefeed);
        String detail = feeds.isEmpty()
                ? "no changefeed was running"
                : feeds.stream()
                        .flatMap(feed -> feed.topics().stream())
                        .distinct()
                        .collect(Collectors.joining(", "));
        test.beginStep(
                id, new ApplicationFault(RESTART, !feeds.isEmpty(), detail), OptionalLong.empty());
        test.run().excuse(id, StepOutcome.Ending.NO_EFFECT);
        return new Restart(test.run().count(RESTARTED) + jobs.size());
    }

    /** @param count of restarts in the run when it is over */
    private record Restart(long count) implements Fault {
        @Override
        public boolean isOver() {
            return RunningTest.here().run().count(RESTARTED) >= count;
        }

        @Override
        public void heal() {
            // The feed goes on by itself.
        }
    }
}
