package io.biplane.testbed.changefeed;

import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.recovery.change.ChangefeedChange;
import io.biplane.recovery.changefeed.FeedOracle;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.kafka.Kafka;
import io.biplane.testbed.result.FeedCourse;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.verdict.Finding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Follows every changefeed job of a simulation, from its first coordinator on. */
public final class FeedWatch {
    private final SimClusters clusters;
    private final Simulation simulation;

    /** In the order of their starts. */
    private final List<Feed> feeds = new ArrayList<>();

    /** @param guarantees the finding of {@code changefeed_guarantees} */
    public record Results(List<FeedCourse> courses, Finding guarantees) {}

    public FeedWatch(SimClusters clusters, Simulation simulation) {
        this.clusters = clusters;
        this.simulation = simulation;
        simulation.trace().onRareMeasurement((host, measurement) -> {
            if (measurement instanceof FeedOracle oracle) {
                onCoordinator(host, oracle);
            }
        });
        simulation.trace().onStateChange(event -> {
            if (!feeds.isEmpty() && event instanceof TraceEvent.StateChanged changed) {
                onChange(changed);
            }
        });
        clusters.kafka().onStored(this::onStored);
    }

    private void onCoordinator(String host, FeedOracle oracle) {
        if (feed(host, oracle.job()).isEmpty()) {
            SimCluster cluster = clusters.on(host).orElseThrow();
            feeds.add(new Feed(cluster, oracle));
        }
    }

    private void onChange(TraceEvent.StateChanged changed) {
        if (changed.change() instanceof ChangefeedChange change) {
            feed(changed.host(), change.job())
                    .ifPresent(feed -> feed.onChange(change, simulation.nowNanos()));
        } else if (changed.change() instanceof SqlServerChange.JobStatusChanged status) {
            feed(changed.host(), status.job())
                    .ifPresent(feed -> feed.onStatus(status, simulation.nowNanos()));
        }
    }

    private void onStored(Kafka.Stored stored) {
        feeds.stream()
                .filter(feed -> feed.oracle().job() == stored.job())
                .forEach(feed -> feed.onStored(stored, simulation.nowNanos()));
    }

    private Optional<Feed> feed(String host, long job) {
        return feeds.stream()
                .filter(feed -> feed.oracle().job() == job && feed.cluster().has(host))
                .findFirst();
    }

    /**
     * The feeds so far, without their delays, which only {@link #results} has.
     *
     * @param zeroNanos the run's zero
     */
    public List<FeedCourse> courses(long zeroNanos) {
        RunClock clock = clock(zeroNanos, simulation.nowNanos() - zeroNanos);
        return feeds.stream().map(feed -> feed.course(clock, feeds, List.of())).toList();
    }

    /**
     * The check includes what happened after the run's end, and the courses do not.
     *
     * @param endNanos of the run, since its zero
     */
    public Results results(long zeroNanos, long endNanos) {
        RunClock clock = clock(zeroNanos, endNanos);
        List<FeedCourse> courses = new ArrayList<>();
        List<Finding> findings = new ArrayList<>();
        for (Feed feed : feeds) {
            // A message names its job, but not its cluster.
            boolean isAmbiguous = feeds.stream()
                    .anyMatch(other -> other != feed
                            && other.oracle().job() == feed.oracle().job());
            Optional<Guarantees> check = feed.owed()
                    .filter(_ -> !isAmbiguous)
                    .map(owed -> new Guarantees(owed, feed.stored(), feed.marks(), clock));
            FeedCourse course =
                    feed.course(clock, feeds, check.map(Guarantees::changes).orElse(List.of()));
            if (!course.lag().isEmpty()) {
                courses.add(course);
            }
            Finding found = check.map(Guarantees::finding)
                    .orElseGet(() -> Finding.unknown(
                            "not checked, because " + whyUnchecked(feed, isAmbiguous)));
            findings.add(found.reworded(course.name() + ": " + found.detail()));
        }
        return new Results(courses, together(findings));
    }

    private static String whyUnchecked(Feed feed, boolean isAmbiguous) {
        if (!feed.oracle().isIntoKafka()) {
            return "null:// keeps no messages";
        }
        return isAmbiguous
                ? "another cluster has a job of the same id"
                : "'data' filled its table after the set-up; create the feed in a step";
    }

    /** One feed with evidence decides the check. The detail names those without. */
    private static Finding together(List<Finding> findings) {
        String details = findings.isEmpty()
                ? "no changefeed job has started"
                : findings.stream().map(Finding::detail).collect(Collectors.joining("; "));
        return Finding.worst(findings)
                .filter(found -> found.outcome() == Outcome.BROKEN)
                .orElseGet(() -> findings.stream().anyMatch(one -> one.outcome() == Outcome.HELD)
                        ? Finding.held(details)
                        : Finding.unknown(details));
    }

    private RunClock clock(long zeroNanos, long endNanos) {
        return new RunClock(zeroNanos, simulation.wallEpochNanos() + zeroNanos, endNanos);
    }
}
